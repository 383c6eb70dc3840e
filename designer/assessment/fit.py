"""Whether a variant fits the requirements, by its assessment.

A variant that misses a target is *too small* if a size is to blame: one that is set or owned, or a stored one that is
out of date. Otherwise its fault lies in its choices, such as the node count.

For example, the nodes' memory is set, and after more growth the survivors of a failure lack some: the variant is too
small. A variant with one site misses a target for a lost site at any size, so it *misses*.
"""

from copy import replace
from enum import Enum, auto

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import (
    targets_verdict,
    unassessed_sentence,
)
from designer.assessment.fixed_sizes import fixed_shortages, is_better
from designer.assessment.requirement_table.row import Status
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.assessment.shortages import vms_without_copy
from designer.assessment.targets_verdict import targets_verdict_of
from designer.base.texts import Message, msg, msg_n, sentence_of, with_aside, with_full_stop
from designer.editing.quick_fixes.capacity import enlargements
from designer.editing.requirements.equipment_texts import unused_equipment_text
from designer.editing.requirements.out_of_date import brought_up_to_date, can_be_sized
from designer.infrastructure.storage.selection import protected_volumes
from designer.model.design import Design
from designer.model.tiers import is_from_backup
from designer.planning.sizing.primary_room import primary_outlasts_components
from designer.planning.storage_plans import plan_of


class FitState(Enum):
    UNFINISHED = auto()
    FITS = auto()
    FITS_WITH_ERRORS = auto()
    TOO_SMALL = auto()
    OPEN = auto()
    """No target is missed, but some results are unknown."""
    MISSES = auto()


class VariantFit(Struct, frozen=True):
    """``lines`` are the text of the variant's card. ``meets_targets`` is None while a target is not assessed."""

    state: FitState
    lines: tuple[Message, ...]
    meets_targets: bool | None = False
    errors: tuple[Message, ...] = ()


def fit_of(variant: Assessment) -> VariantFit:
    """Judge one variant of an upgraded project. The first line is the verdict that Compare gives."""
    design = variant.design
    if not can_be_sized(design):
        return VariantFit(FitState.UNFINISHED, (msg("The design is not finished."),))

    generated = brought_up_to_date(design)
    table = judged_table(variant)
    verdict = targets_verdict_of(variant, table)
    # What is missed is said by the rows below.
    note = None if verdict.status is Status.MISSED else verdict.note
    lines = [with_full_stop(verdict.text if note is None else with_aside(verdict.text, note))]
    if verdict.status is Status.MET:
        state = FitState.FITS_WITH_ERRORS if variant.errors else FitState.FITS
    elif verdict.status is not Status.MISSED:
        state = FitState.OPEN
    elif too_small := _too_small_lines(variant, generated):
        state = FitState.TOO_SMALL
        lines += too_small
    else:
        state = FitState.MISSES
        if variant.short_parts or variant.idle_count:
            lines.append(msg("Larger parts alone do not help."))

    # Today's findings are many and long, and Problems lists them.
    rows = tuple(row for row in table.rows if not (design.is_today and row.is_finding))
    lines += _point_lines(replace(table, rows=rows))
    lines += filter(None, (unassessed_sentence(variant), _unconfined_text(generated), unused_equipment_text(design)))
    return VariantFit(state, tuple(lines), targets_verdict(variant), variant.errors)


def _point_lines(table: RequirementTable) -> list[Message]:
    """Quote the rows that are missed or open. The action for a miss is left to Compare, which tries remedies."""
    lines = []
    for point in table.open_points:
        if all(row.awaits_witness for row in point.rows):  # that is asked once, for all variants
            continue
        lines += [row.sentence for row in table.summed_up(point)]
        if point.status is Status.OPEN:
            lines.append(sentence_of(point.action))
    return lines


def _too_small_lines(variant: Assessment, generated: Design) -> list[Message]:
    """Say which set or owned sizes are too small; nothing if no size is to blame."""
    up_to_date = variant
    if generated is not variant.design:
        up_to_date = variant.of_other_design(generated)
    fixed = fixed_shortages(up_to_date)
    is_outgrown = is_better(up_to_date, variant) and _would_grow(variant.design, generated)
    return [msg("Too small."), *fixed] if fixed or is_outgrown else []


def _would_grow(design: Design, generated: Design) -> bool:
    """Whether generating enlarges a part or gives a VM its second copy, rather than only moves VMs or shrinks parts."""
    return any(enlargements(design, generated)) or bool(vms_without_copy(design))


def _unconfined_text(design: Design) -> Message | None:
    """Say why a sized cluster still has room at both sites for VMs that are restored from backup."""
    mirrored_ids = {lun.id for lun in protected_volumes(design)}
    from_backup = [vm for vm in design.vms if is_from_backup(design, vm)]
    unconfined = [vm for vm in from_backup if not vm.kept_local and mirrored_ids.intersection(vm.luns)]
    if not unconfined:
        return None
    if reason := plan_of(design).reason_for_both_sites():
        why = reason
    elif primary_outlasts_components(design):
        why = msg("no room at the primary site with a server down, or a fixed placement")
    else:
        why = msg("the primary site depends on a single server, switch or route")
    return msg_n(
        "{n} VM that is restored from backup keeps both sites: {why}.",
        "{n} VMs that are restored from backup keep both sites: {why}.",
        len(unconfined),
        why=why,
    )
