"""Keep a box in the drawing for each repository of the backup policy.

The policy gives a box its site, name and size. Only its position is the architect's. The names are stored in English,
and ``box_name`` translates them.
"""

from designer.base.ids import replace_by_id
from designer.infrastructure.backup.plan import BackupPlan, Repository, backup_plan
from designer.model.defaults.names import REPOSITORY_NAMES
from designer.model.design import Design
from designer.model.surroundings import BoxIcon, ExternalBox


def repository_boxes(design: Design) -> list[ExternalBox]:
    return [box for box in design.boxes if box.is_repository]


def with_repository_boxes(design: Design) -> Design:
    """Return the very same design if its boxes are in step. A box that changes its site loses its position."""
    present = {box.id: box for box in repository_boxes(design)}
    wanted = {}
    if plan := backup_plan(design):
        wanted = {repository.id: _box(plan, repository) for repository in plan.repositories}
    if present == wanted:
        return design

    gone = present.keys() - wanted.keys()
    moved = {box.id for box in wanted.values() if box.id in present and box.site != present[box.id].site}
    loose_arrows = {arrow.id for arrow in design.arrows if {arrow.a, arrow.b} & gone}
    gone |= loose_arrows
    detached_notes = [note.evolve(about=None) for note in design.notes if note.about in gone]
    others = [box for box in design.boxes if not box.is_repository and box.id not in wanted]
    return design.evolve(
        boxes=(*others, *wanted.values()),
        arrows=tuple(arrow for arrow in design.arrows if arrow.id not in gone),
        notes=replace_by_id(design.notes, *detached_notes),
        layout=design.layout.without(frozenset(gone | moved)),
    )


def _box(plan: BackupPlan, repository: Repository) -> ExternalBox:
    first_name, copy_name, off_site_name = REPOSITORY_NAMES
    if repository.site is None:
        copy_name = off_site_name
    return ExternalBox(
        id=repository.id,
        name=copy_name if repository.is_copy else first_name,
        detail=f"{plan.ordered_tib(repository)}\u00a0TiB",
        icon=BoxIcon.BACKUP,
        site=repository.site,
        is_repository=True,
    )
