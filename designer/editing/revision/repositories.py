"""Keep the boxes of the backup repositories as the policy has them, whatever an edit does."""

from designer.base.errors import EditRefused
from designer.editing.layout.settling import kept_apart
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


def refuse_edited_repositories(before: Project, after: Project) -> None:
    """Raise ``EditRefused`` if an edit of the drawing alone has deleted or changed one, since that would not last."""
    old_by_id = {design.id: design for design in before.designs}
    for design in after.designs:
        old = old_by_id.get(design.id, design)
        is_edited = repository_boxes(old) != repository_boxes(design)
        if is_edited and has_same_inputs(old, design) and with_repository_boxes(design) is not design:
            raise EditRefused("repository-is-generated", FOLLOWS_POLICY)
