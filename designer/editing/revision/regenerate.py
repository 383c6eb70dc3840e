"""The commands that update, keep or release the values of whole variants."""

from collections.abc import Callable

from designer.base.ids import replace_by_id
from designer.base.texts import Message, msg
from designer.editing.quick_fixes.capacity import overfull_arrays
from designer.editing.requirements.first_sizing import with_first_sizing
from designer.editing.requirements.out_of_date import can_be_sized
from designer.editing.support.lookups import in_design
from designer.editing.undo.command import BaseCommand
from designer.editing.undo.command_sharing import Sharing
from designer.model.design import Design
from designer.model.node import HostSize
from designer.model.project import Project
from designer.model.set_values import PLACEMENT, SIZES, as_automatic, automatic_values, with_automatic, with_set
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from designer.planning.kept_values import with_kept_values


class Regenerate(BaseCommand, frozen=True):
    """Generate every automatic value anew. With ``releases_sizes``, set sizes and placement become automatic first.

    ``releases_interval`` does the same for the replication interval, which ``update --resize`` leaves alone.
    """

    design_ids: tuple[str, ...]
    releases_sizes: bool = False
    releases_interval: bool = False

    sharing = Sharing(makes_choices=False, shares_rates=False)

    def label(self, project: Project) -> Message:
        return msg("Use automatic values for {what}", what=_labels(project, self.design_ids))

    def apply(self, project: Project) -> Project:
        if self.releases_sizes:
            project = with_first_sizing(project, self.design_ids)
        return _in_each(project, self.design_ids, self._generated)

    def _generated(self, design: Design) -> Design:
        if self.releases_interval:
            design = with_automatic(design, [ValueKind.INTERVAL])
        return _released(design) if self.releases_sizes else generate(design)


class KeepValues(BaseCommand, frozen=True):
    """Set the automatic values that are out of date. With ``sets_all``, also all sizes, placement and interval."""

    design_ids: tuple[str, ...]
    sets_all: bool = False

    sharing = Sharing(shares_rates=False)

    def label(self, project: Project) -> Message:
        return msg("Keep the previous sizes of {what}", what=_labels(project, self.design_ids))

    def apply(self, project: Project) -> Project:
        return _in_each(project, self.design_ids, self._kept)

    def _kept(self, design: Design) -> Design:
        if self.sets_all:
            design = with_set(design, automatic_values(design, (*SIZES, *PLACEMENT, ValueKind.INTERVAL)))
        return with_kept_values(design) if can_be_sized(design) else design


def _labels(project: Project, design_ids: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(design.label for design in project.designs if design.id in design_ids)


def _in_each(project: Project, design_ids: tuple[str, ...], change: Callable[[Design], Design]) -> Project:
    for design_id in design_ids:
        if not project.design(design_id).is_today:
            project = in_design(project, design_id, change)
    return project


def _released(design: Design) -> Design:
    arrays = tuple(as_automatic(array, *SIZES) for array in design.arrays)
    released = with_automatic(design, (*SIZES, *PLACEMENT)).evolve(arrays=arrays)
    # The size of a host that exists is for the architect to enter.
    unknown = []
    for node in design.nodes:
        unknown += [(node.id, ValueKind(size)) for size in HostSize if node.is_unknown(size)]
    return _with_room_in_arrays(generate(with_set(released, unknown)))


def _with_room_in_arrays(design: Design) -> Design:
    """An entered capacity is that of a quoted array. It grows if the volumes need more, and never shrinks."""
    for array_id, needed_gib in overfull_arrays(design).items():
        array = design.array(array_id)
        if not array.owned:
            design = design.evolve(arrays=replace_by_id(design.arrays, array.evolve(usable_gib=needed_gib)))
    return design
