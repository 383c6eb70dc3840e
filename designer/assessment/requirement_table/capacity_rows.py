"""The rows for memory, CPU and disk. A part that a rule finds too small is missed, whatever its target."""

from collections.abc import Iterator
from copy import replace

from designer.analysis.headroom import checked_headroom, nodes_short_of_headroom
from designer.assessment.assess import Assessment
from designer.assessment.assumed_targets import assumed_fact_id
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.memory_row import memory_result_row, memory_subject
from designer.assessment.requirement_table.row import (
    NO_TARGET,
    RequirementRow,
    RowId,
    Status,
    marked_as_assumed,
)
from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, as_message, msg, msg_in, with_semicolons
from designer.editing.requirements.table import DATA_REDUCTION
from designer.model.design import Design
from designer.model.requirements import CONFIRMED_REDUCTION
from designer.resilience.cluster.host_fit import Misfit

SUFFICIENT = msg_in("requirement", "sufficient")
_PARTS = (
    (RowId.MEMORY, "headroom", "memory-size"),
    (RowId.CPU, "vcpu-ratio", "cpu-size"),
    (RowId.DISK, "disk-space", "volumes-size"),
)
"""Each row with the id of its target, and the id of the check for a rule that finds it too small."""
_ORDER = {RowId.MEMORY: actions.ORDER_MEMORY, RowId.CPU: actions.ORDER_CORES, RowId.DISK: actions.ORDER_STORAGE}
_DEMANDS = {
    RowId.MEMORY: msg("the VMs need more memory"),
    RowId.CPU: msg("the VMs need more cores"),
    RowId.DISK: msg("the VMs need more disk space"),
}


def capacity_subjects(design: Design) -> dict[RowId, Message]:
    return {
        RowId.MEMORY: memory_subject(design),
        RowId.CPU: msg("vCPUs per core after a failure"),
        RowId.DISK: msg("Space used on the fullest volume"),
    }


def capacity_rows(variant: Assessment) -> Iterator[RequirementRow]:
    """Yield the row for memory, and one for each other part that has a target or a shortage."""
    design = variant.design
    checks = {check.id: check for check in variant.checks}
    for row_id, target_id, shortage_id in _PARTS:
        check = checks.get(target_id)
        has_target = check is not None and check.target is not None
        is_short = shortage_id in checks or (row_id is RowId.MEMORY and _leaves_vms_off(variant))
        if row_id is RowId.MEMORY:
            row = memory_result_row(design)
        elif has_target or is_short:
            result = check.result if check and has_target else msg("too little")
            row = RequirementRow(row_id, capacity_subjects(design)[row_id], NO_TARGET, result)
        else:
            continue

        if check is not None and has_target:
            row = _with_target(design, row, check)
        if is_short:
            row = _as_too_small(design, row)
        if row.action == actions.ORDER_MEMORY:
            row = replace(row, action=actions.add_memory(design, nodes_short_of_headroom(design)))
        yield row
    yield from _data_reduction(design)


def _with_target(design: Design, row: RequirementRow, check: TargetCheck) -> RequirementRow:
    row_id, required = RowId(row.id), check.target or NO_TARGET
    demand = _DEMANDS[row_id]
    if row_id is RowId.MEMORY:
        required = msg("{share} free", share=required)
        demand = msg("{share} of memory must stay free", share=check.target or "")
    if fact := assumed_fact_id(design, check):
        row = replace(row, assumed_facts=(fact,))
        required = marked_as_assumed(required)
    row = replace(row, required=required)

    if check.is_met is None:
        detail = with_semicolons(row.detail, msg("some VM sizes are assumed"))
        return replace(row, status=Status.OPEN, action=actions.CONFIRM_SIZES, detail=detail)
    if check.is_met:
        return replace(row, status=Status.MET)
    return replace(row, status=Status.MISSED, action=_ORDER[row_id], demand=demand)


def _as_too_small(design: Design, row: RequirementRow) -> RequirementRow:
    """Mark the row as missed. Its figure may read well, as an average does that hides the fullest server."""
    row_id = RowId(row.id)
    if row_id is RowId.MEMORY:
        room = checked_headroom(design)
        if room is None or (room.percent > 0 and row.status is not Status.MISSED):
            row = replace(row, result=msg("not every VM fits"), detail=None if room is None else row.detail)
    elif row.status in {Status.MET, Status.OPEN}:
        cause = msg("a volume or its storage is too small") if row_id is RowId.DISK else msg("not every VM fits")
        row = replace(row, detail=cause)
    required = SUFFICIENT if row.required == NO_TARGET else row.required
    demand = _DEMANDS[row_id]
    return replace(row, required=required, status=Status.MISSED, action=_ORDER[row_id], demand=demand, kind="short")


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


def _leaves_vms_off(variant: Assessment) -> bool:
    """Whether a target is missed because VMs find no memory."""
    failures = [check.effect for check in variant.checks if check.is_met is False and check.effect]
    return any(Misfit.MEMORY in effect.misfits for effect in failures)
