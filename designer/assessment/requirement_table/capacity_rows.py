"""The rows for memory, CPU and disk. A part that a rule finds too small is missed, whatever its target."""

from collections.abc import Iterator
from copy import replace
from math import ceil

from designer.analysis.headroom import lacking_with_stranded_vms_mib, nodes_short_of_headroom
from designer.analysis.headroom_texts import after_growth
from designer.assessment.assess import Assessment
from designer.assessment.assumed_targets import assumed_fact_id
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.row import (
    NOT_AGREED,
    RequirementRow,
    RowId,
    Status,
    marked_as_assumed,
)
from designer.base.texts import Message, as_message, msg, msg_in, with_semicolons
from designer.base.units import MIB_PER_GIB, gib_text
from designer.editing.requirements.table import DATA_REDUCTION
from designer.model.design import Design
from designer.model.requirements import CONFIRMED_REDUCTION
from designer.resilience.cluster.host_fit import Misfit

SUFFICIENT = msg_in("requirement", "sufficient")
CAPACITY_SUBJECTS = {
    RowId.MEMORY: msg("Free memory after a failure"),
    RowId.CPU: msg("vCPUs per core after a failure"),
    RowId.DISK: msg("Disk space used"),
}
_PARTS = (
    (RowId.MEMORY, "headroom", "memory-size"),
    (RowId.CPU, "vcpu-ratio", "cpu-size"),
    (RowId.DISK, "disk-space", "volumes-size"),
)
"""Each row with the id of its target, and the id of the check for a rule that finds it too small."""
_ORDER = {RowId.MEMORY: actions.ORDER_MEMORY, RowId.CPU: actions.ORDER_CORES, RowId.DISK: actions.ORDER_STORAGE}
_CONFIRM = {RowId.MEMORY: actions.CONFIRM_HEADROOM, RowId.CPU: actions.CONFIRM_CPU_RATIO}


def capacity_rows(variant: Assessment) -> Iterator[RequirementRow]:
    """Yield a row for each part that has a target or a shortage."""
    check_ids = {check.id for check in variant.checks}
    for row_id, target_id, shortage_id in _PARTS:
        subject = CAPACITY_SUBJECTS[row_id]
        row = _target_row(variant, row_id, subject, target_id)
        if row_id is RowId.MEMORY:
            row = _with_squeezed_vms(variant, row, subject)

        if shortage_id in check_ids or (row_id is RowId.MEMORY and _leaves_vms_off(variant)):
            too_small = msg("too little")
            row = row or RequirementRow(row_id, subject, SUFFICIENT, too_small)
            detail = _shortage_text(row_id) if row.status in {Status.MET, Status.OPEN} else row.detail
            row = replace(row, status=Status.MISSED, action=_ORDER[row_id], detail=detail, kind="short")
            if row_id is RowId.MEMORY:
                row = _with_lacking_memory(variant, row)
        if row is not None and row_id is RowId.MEMORY:
            row = _with_stranded_vms(variant.design, row)
        if row is not None and row.action == actions.ORDER_MEMORY:
            row = replace(row, action=actions.add_memory(variant.design, nodes_short_of_headroom(variant.design)))
        if row is not None:
            yield row
    yield from _data_reduction(variant.design)


def _with_lacking_memory(variant: Assessment, row: RequirementRow) -> RequirementRow:
    """Give the amount that the VMs lack in place of a free share of none."""
    room = variant.headroom
    lacking_mib = 0 if room is None else room.grown.wanted_mib - room.grown.available_mib
    if lacking_mib <= 0:
        return row
    result = msg("{memory} too little", memory=gib_text(ceil(lacking_mib / MIB_PER_GIB)))
    return replace(row, result=after_growth(variant.design, result), detail=None)


def _with_stranded_vms(design: Design, row: RequirementRow) -> RequirementRow:
    """Add the memory that is lacking once the VMs without a second copy have one. The result leaves those out."""
    lacking_mib = lacking_with_stranded_vms_mib(design)
    if not lacking_mib:
        return row
    lacking = msg("{memory} too little once all VMs have a copy", memory=gib_text(ceil(lacking_mib / MIB_PER_GIB)))
    return replace(row, detail=with_semicolons(row.detail, lacking))


def _data_reduction(design: Design) -> Iterator[RequirementRow]:
    """Yield the row for the ratio that the arrays are sized with. It is open until their vendor confirms it."""
    requirements = design.cluster.requirements
    if not design.arrays or requirements.data_reduction == 1:
        return
    ratio = as_message(DATA_REDUCTION.text(requirements.data_reduction))
    row = RequirementRow(RowId.DATA_REDUCTION, DATA_REDUCTION.title, ratio, msg("confirmed by the vendor"), Status.MET)
    if CONFIRMED_REDUCTION not in requirements.confirmed:
        row = replace(row, result=marked_as_assumed(ratio), status=Status.OPEN, action=actions.CONFIRM_REDUCTION)
    yield row


def _target_row(variant: Assessment, row_id: RowId, subject: Message, target_id: str) -> RequirementRow | None:
    check = next((check for check in variant.checks if check.id == target_id), None)
    if check is None or check.target is None:
        return None

    fact = assumed_fact_id(variant.design, check)
    required = marked_as_assumed(check.target) if fact else check.target
    row = RequirementRow(row_id, subject, required, check.result, Status.MET, assumed_facts=(fact,) if fact else ())
    if check.is_met is None:
        return replace(row, status=Status.OPEN, action=actions.CONFIRM_SIZES, detail=msg("some VM sizes are assumed"))
    if check.is_met:
        return row
    if fact:
        has_no_reserve = row_id is RowId.MEMORY and variant.headroom is not None and variant.headroom.percent <= 0
        return replace(row, status=Status.OPEN, action=(_ORDER if has_no_reserve else _CONFIRM)[row_id])
    return replace(row, status=Status.MISSED, action=_ORDER[row_id])


def _with_squeezed_vms(variant: Assessment, row: RequirementRow | None, subject: Message) -> RequirementRow | None:
    """Say that the VMs fit only with less memory each. That needs a row even without a target."""
    room = variant.headroom
    if room is None or not room.is_squeezed:
        return row
    row = row or RequirementRow(RowId.MEMORY, subject, NOT_AGREED, room.text)
    return replace(row, detail=msg("the VMs run with less memory"), kind="squeezed")


def _leaves_vms_off(variant: Assessment) -> bool:
    """Whether a target is missed because VMs find no memory."""
    failures = [check.effect for check in variant.checks if check.is_met is False and check.effect]
    return any(Misfit.MEMORY in effect.misfits for effect in failures)


def _shortage_text(row_id: RowId) -> Message:
    """Explain a miss beside a figure that reads well, such as an average that hides the fullest server."""
    return msg("a volume or its storage is too small") if row_id is RowId.DISK else msg("not every VM fits")
