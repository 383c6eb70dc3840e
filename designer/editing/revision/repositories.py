"""Keep the boxes of the backup repositories as the policy has them, whatever an edit does."""

from designer.base.errors import EditRefused
from designer.editing.layout.repository_places import repository_sites, with_repositories_placed
from designer.editing.layout.settling import kept_apart, kept_still
from designer.editing.revision.following import has_same_inputs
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


def with_shown_drawing_kept_still(edited: Project, followed: Project, shown: str) -> Project:
    """Draw the repositories of the variant that is ``shown`` so that nothing else moves when they come, go or move.

    ``edited`` is the project before its automatic values have followed the edit.
    """
    old = next((design for design in edited.designs if design.id == shown), None)
    if old is None:
        return followed
    new = with_repository_boxes(followed.design(shown))
    old_sites, new_sites = repository_sites(old), repository_sites(new)
    if old_sites == new_sites:
        return followed

    # Following has made room for the default places, so start again from the layout that the user saw.
    moved_ids = {key for key, _site_id in old_sites.items() - new_sites.items()}
    gone_ids = old.by_id.keys() - new.by_id.keys()
    new = new.evolve(layout=old.layout.without(frozenset(moved_ids | gone_ids)))
    return followed.with_design(kept_still(old, with_repositories_placed(old, new, {}), ()))


def refuse_edited_repositories(before: Project, after: Project) -> None:
    """Raise ``EditRefused`` if an edit of the drawing alone has deleted or changed one, since that would not last."""
    old_by_id = {design.id: design for design in before.designs}
    for design in after.designs:
        old = old_by_id.get(design.id, design)
        is_edited = repository_boxes(old) != repository_boxes(design)
        if is_edited and has_same_inputs(old, design) and with_repository_boxes(design) is not design:
            raise EditRefused("repository-is-generated", FOLLOWS_POLICY)
