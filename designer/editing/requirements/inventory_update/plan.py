"""Bring the VMs of every variant up to date with a newer inventory (docs/importing.md)."""

from collections.abc import Iterator, Sequence
from copy import replace
from functools import partial
from math import inf

from msgspec import Struct

from designer.base.errors import DesignerError
from designer.base.texts import Message, Translator, msg
from designer.editing.requirements.inventory_update.identity import with_known_vms
from designer.editing.requirements.inventory_update.reading_notes import with_reading_notes
from designer.editing.requirements.inventory_update.vm_update import (
    VmChanges,
    VmUpdate,
    with_bare_names,
    with_last_sizes,
    with_struck_vms,
)
from designer.editing.requirements.update import last_import_of
from designer.editing.requirements.vms import can_hold_vms
from designer.editing.support.lookups import in_design
from designer.editing.undo.command import BaseCommand
from designer.editing.undo.command_sharing import Sharing
from designer.importing.column_mapping import ColumnChoices
from designer.importing.current_state import listed_in, summarise
from designer.importing.draft import Draft, ImportOptions, Reading
from designer.importing.formats import EstateReading
from designer.importing.import_warnings import warnings_for
from designer.importing.inventory import Inventory, Subject
from designer.importing.missing_sizes import require_answers
from designer.importing.questions import Question
from designer.importing.remembered import selection_in
from designer.importing.selection import chosen, with_guests
from designer.importing.target.demand import demand_of
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.estate import EstateSummary, LeftOutReason
from designer.model.project_data.last_import import SELECTION, ImportAnswers, LastImport
from designer.planning.platforms import platform_of


class InventoryUpdate(Struct, frozen=True):
    """The updated ``designs``, the ``notes`` on how the inventory was read, and its ``estate``.

    ``estate`` is None if the inventory holds nothing new.
    """

    designs: tuple[Design, ...]
    changes: VmChanges
    estate: EstateSummary | None
    notes: tuple[Message, ...]
    warnings: tuple[Message, ...]
    questions: tuple[Question, ...] = ()


class UpdateFromInventory(BaseCommand, frozen=True):
    """Apply an update to the project that it was planned for. Texts are stored in the first of the ``languages``."""

    update: InventoryUpdate
    languages: Sequence[Translator]

    sharing = Sharing(makes_choices=False)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Update from inventory")

    def apply(self, project: Project) -> Project:
        if (estate := self.update.estate) is None:
            return project
        changed = project.evolve(designs=self.update.designs)
        return with_reading_notes(changed, self.update.notes, estate.source, self.languages).evolve(estate=estate)


def why_not_updatable(project: Project) -> Message | None:
    if project.estate is not None and not project.estate.file:
        return msg("The names were replaced with numbers on import, so the VMs cannot be matched. Import anew.")
    return None if any(map(can_hold_vms, project.designs)) else msg("No variant has a server to run the VMs.")


def remembered_tiers(project: Project) -> ColumnChoices:
    """Return the last import's column of tiers, and the order that the tiers have now."""
    last = last_import_of(project)
    ranks: dict[str, int] = {}
    if design := max(project.designs, key=lambda design: len(design.vms), default=None):
        ranks |= design.cluster.requirements.tier_ranks
        # A tier that the user has renamed or deleted has the place of its VMs.
        present = {vm.id: vm.tier for vm in design.vms}
        for listed in last.vms:
            if listed.vm in present:
                ranks.setdefault(listed.tier, ranks.get(present[listed.vm], ranks[""]))
    names = sorted(filter(None, ranks), key=lambda name: ranks[name])
    return ColumnChoices(last_tier_column=last.answers.tier_column, project_tiers=tuple(names))


def plan_update(project: Project, reading: Reading, answers: ImportAnswers) -> InventoryUpdate:
    """Take the VMs that the ``answers`` select. Raises ``DesignerError``."""
    if (reason := why_not_updatable(project)) is not None:
        raise DesignerError("update-refused", reason)
    guests = ImportOptions(guests=answers.guests)
    if not isinstance(reading, EstateReading) or not (read := with_guests(reading.estate, guests)).machines:
        raise DesignerError("update-no-vms", msg("An update needs a list of VMs, and this file has none."))
    last, designs = last_import_of(project), list(filter(can_hold_vms, project.designs))
    read, struck = with_struck_vms(with_bare_names(read, last), last, project)
    options = selection_in(read, answers)
    read = with_known_vms(read, options, project)
    whole = with_last_sizes(read, last)
    part = _in_last_order(chosen(whole, options))
    demand = demand_of(part, options, platform_of(designs[0]).era)
    lines = (line for line in demand.lines if line.subject is Subject.VM)
    as_read = _in_last_order(chosen(read, options)).machines
    machines = [vm for vm, line in zip(as_read, lines, strict=False) if line.element_id]
    require_answers(read, machines)
    vms, changed = VmUpdate(project, last, demand, machines), project
    for design in designs:
        changed = in_design(changed, design.id, partial(vms.applied_to, order=part.tiers))
    draft = Draft(read.origin, changed.design(designs[0].id), demand.lines)
    estate = summarise(whole, part, draft, options, file=reading.name)
    answers = reading.answers.with_fields_of(answers, SELECTION)
    changes, warnings = vms.changes(designs[0], draft.design), warnings_for(part, options, draft.design)
    listed = tuple(vm.evolve(vm=vms.ids[vm.vm]) for vm in listed_in(part, draft))
    estate = estate.evolve(last_import=LastImport(answers=answers, vms=listed, counts=changes.counts))
    is_same = changed is project and answers == last.answers and _is_same_inventory(estate, project.estate)
    notes = (*part.warnings, *read.assumptions, *demand.assumptions)
    if staying := tuple(vm.name for vm in machines if vm.name in struck):
        warnings += (
            msg("VMs that are now struck through stay in the design until you delete them: {vms}.", vms=staying),
        )
    warnings += (*_doubts(project, changes, last), *_scope_doubts(project.estate, estate))
    return InventoryUpdate(changed.designs, changes, None if is_same else estate, notes, warnings, part.open_questions)


def _in_last_order(estate: Inventory) -> Inventory:
    """Undo another order of the rows, which would count a shared disk with another of its VMs. New VMs come last."""
    machines = sorted(estate.machines, key=lambda vm: inf if vm.listed_at is None else vm.listed_at)
    return replace(estate, machines=tuple(machines))


def _is_same_inventory(estate: EstateSummary, old: EstateSummary | None) -> bool:
    if old is None or estate.with_fields_of(old, ("left_out", "last_import")) != old:
        return False
    # The VMs' identities are news too.
    return old.last_import is None or (estate.last_import is not None and estate.last_import.vms == old.last_import.vms)


def _scope_doubts(before: EstateSummary | None, after: EstateSummary) -> Iterator[Message]:
    """A remembered scope leaves out the VMs with a new value, and lapses with its column."""
    old, new = (
        sum(it.vms for it in (estate.left_out if estate else ()) if it.reason is LeftOutReason.OUT_OF_SCOPE)
        for estate in (before, after)
    )
    if 0 < old != new:
        yield msg("Rows out of scope: {new}; in the last import: {old}.", new=new, old=old)


def _doubts(project: Project, changes: VmChanges, last: LastImport) -> Iterator[Message]:
    if (estate := project.estate) is None:
        return
    if 2 * len(changes.removed) > len(last.vms):
        yield msg("Warning: most VMs of the last import are removed. Check that this is the right file.")
    by_choice = {LeftOutReason.NOT_CHOSEN, LeftOutReason.HOST_SKIPPED}
    if changes.added and estate.last_import is None and any(group.reason in by_choice for group in estate.left_out):
        yield msg("Warning: the last import left out VMs, but did not record which. Check the added ones.")
