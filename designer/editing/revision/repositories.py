"""Keep the boxes of the backup repositories as the policy has them, whatever an edit does."""

from designer.base.errors import EditRefused
from designer.editing.layout import bounds
from designer.editing.layout.settling import kept_apart
from designer.editing.layout.shifting import with_places
from designer.editing.revision.following import has_same_inputs
from designer.model.design import Design
from designer.model.project import Project
from designer.model.surroundings import FOLLOWS_POLICY
from designer.planning.repository_boxes import repository_boxes, with_repository_boxes


def with_drawn_repositories(project: Project) -> Project:
    """Bring the boxes in step, even in a variant whose sizes do not follow."""
    for design in project.designs:
        drawn = with_repository_boxes(design)
        if drawn is not design:
            project = project.with_design(kept_apart(design, drawn))
    return project


def with_arrays_kept_still(before: Project, after: Project, shown: str) -> Project:
    """Place the repositories of the variant that is ``shown`` so that no array moves when they come, go or move."""
    old, new = (next((design for design in it.designs if design.id == shown), None) for it in (before, after))
    if old is None or new is None or _repository_sites(old) == _repository_sites(new):
        return after

    former, planned = bounds.places(old), bounds.places(new)
    arrays = {array.id: former[array.id] for array in new.arrays if array.id in former}
    if all(planned[key] == place for key, place in arrays.items()):
        return after
    around_locked = bounds.places(with_places(new, [place.evolve(locked=True) for place in arrays.values()]))
    return after.with_design(kept_apart(new, with_places(new, list((around_locked | arrays).values()))))


def refuse_edited_repositories(before: Project, after: Project) -> None:
    """Raise ``EditRefused`` if an edit of the drawing alone has deleted or changed one, since that would not last."""
    old_by_id = {design.id: design for design in before.designs}
    for design in after.designs:
        old = old_by_id.get(design.id, design)
        is_edited = repository_boxes(old) != repository_boxes(design)
        if is_edited and has_same_inputs(old, design) and with_repository_boxes(design) is not design:
            raise EditRefused("repository-is-generated", FOLLOWS_POLICY)


def _repository_sites(design: Design) -> dict[str, str | None]:
    return {box.id: box.site for box in repository_boxes(design)}
