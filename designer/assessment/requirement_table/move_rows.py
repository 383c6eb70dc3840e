"""The rows for planned moves: one VM moves to the other site, and a whole site is emptied. Both are simulated."""

from copy import replace

from designer.analysis.figures.survivors import site_loss_ids
from designer.analysis.headroom import nodes_without_room
from designer.assessment.assess import Assessment
from designer.assessment.evacuation import SiteEmptying, hardest_evacuation, time_to_empty_site
from designer.assessment.event_result import ReplayableResult, vms_of_tiers
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.link_rows import check_of, judged
from designer.assessment.requirement_table.row import NO_TARGET, RequirementRow, RowId, Status
from designer.base.texts import Message, msg, msg_n, with_semicolons
from designer.base.units import duration_text, exact_duration_text, microseconds
from designer.editing.requirements.table import EVACUATION
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.requirements import FactOrigin

SITE_SWITCH = SiteText(msg("A VM moves to the other site"), msg("A VM moves to the other rack"))
_EVACUATION = SiteText(msg("Evacuating a site"), msg("Evacuating a rack"))


def site_switch_row(variant: Assessment) -> RequirementRow | None:
    """Give the longest pause of a VM that is moved on purpose. A stretched cluster simulates the move for that."""
    design, check = variant.design, check_of(variant, "blackout")
    switch = variant.site_switch if design.vms and not variant.idle_count else None
    row = RequirementRow(RowId.SITE_SWITCH, worded_for(SITE_SWITCH, design), NO_TARGET, msg("not possible"))

    if switch is not None and switch.downtime_s is not None:
        time = duration_text(microseconds(switch.downtime_s))
        if switch.is_live:
            result, detail, kind = msg("it keeps running"), msg("with a pause of up to {time}", time=time), "live"
        else:
            result, detail, kind = (
                msg("it is shut down and started again"),
                msg("down for up to {time}", time=time),
                "restart",
            )
        row = replace(row, result=result, detail=detail, kind=kind)
        if switch.move is not None:
            row = replace(row, shown_by=ReplayableResult((switch.move,), vms_of_tiers(design, ()), switch.downtime_s))
        if switch.staying_count:
            staying = msg_n("{n} of the VMs cannot move", "{n} of the VMs cannot move", switch.staying_count)
            row = replace(row, detail=with_semicolons(detail, staying))
    if check is None or check.target is None or not design.vms:
        return None if switch is None else row

    row = replace(row, required=msg("a pause of at most {time}", time=check.target))
    row = replace(row, demand=msg("a move may pause a VM for at most {time}", time=check.target))
    return judged(row, is_met=bool(check.is_met))


def has_evacuation_target(design: Design) -> bool:
    return EVACUATION.origin(design) is FactOrigin.STATED


def evacuation_row(variant: Assessment) -> RequirementRow | None:
    """Give the time for emptying the site that is hardest to empty; None where no VM can move between the sites."""
    design = variant.design
    planned = None if variant.idle_count or not design.vms else time_to_empty_site(design)
    if planned is None:
        return None
    row = _evacuation_result(design, planned)
    if not has_evacuation_target(design):
        return row

    allowed_s = design.cluster.requirements.planned_evacuation_s
    allowed = exact_duration_text(microseconds(allowed_s))
    demand = msg("a site must be empty within {time}", time=allowed)
    row = replace(row, required=msg("within {time}", time=allowed), demand=demand)
    if not planned.has_room:
        short = nodes_without_room(design, site_loss_ids(design))
        return replace(row, status=Status.MISSED, action=actions.add_memory(design, short))
    return judged(row, is_met=planned.time_s is not None and planned.time_s <= allowed_s)


def _evacuation_result(design: Design, planned: SiteEmptying) -> RequirementRow:
    """Word the simulated time. The planned one is added if a target is checked against it, or stands in for it."""
    evacuation = hardest_evacuation(design)
    at_planned_load = msg("only at quiet times")
    if planned.time_s is not None:
        at_planned_load = msg("up to {time} at the planned load", time=duration_text(microseconds(planned.time_s)))

    details: list[Message] = []
    if count := evacuation.result.off_count:
        details.append(
            msg_n("{n} VM cannot move and must be stopped", "{n} VMs cannot move and must be stopped", count)
        )
    if not planned.has_room:
        result, details = msg("not possible"), [msg("too little memory for all VMs")]
    elif evacuation.time_s is None:
        result = at_planned_load
    else:
        time = duration_text(microseconds(evacuation.time_s))
        result = msg("{site} evacuates in {time}", time=time, site=design.name_of(evacuation.site))
        if has_evacuation_target(design) or planned.time_s is None:
            details.append(at_planned_load)

    detail = with_semicolons(*details) if details else None
    subject = worded_for(_EVACUATION, design)
    return RequirementRow(RowId.EVACUATION, subject, NO_TARGET, result, detail=detail, shown_by=evacuation.result)
