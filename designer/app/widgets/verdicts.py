"""Failure outcomes as table cells and tooltips: words and colour role."""

from collections.abc import Mapping
from types import MappingProxyType

from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell
from designer.assessment.failure_rating import rate_verdict
from designer.assessment.outcome_words import (
    Judgement,
    data_loss_note,
    impact_of,
    joined,
    left_out_note,
    outcome_impact,
    planned_off_count,
)
from designer.base.texts import Message, msg, with_label
from designer.base.units import duration_text
from designer.comparison.criterion import CriterionValue
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.summary import Verdict

TONE_ROLES: Mapping[Judgement, Role] = MappingProxyType(
    {Judgement.GOOD: Role.ONLINE, Judgement.DOUBTFUL: Role.PENDING, Judgement.BAD: Role.FAILED}
)


def verdict_cell(
    context: AppContext, design: Design, event: str, verdict: Verdict | None, *, key: str = ""
) -> FactCell:
    """Return the cell for an event in a design; a dash if the event does not apply.

    The tooltip gives all qualifiers, the reason, the RTO, the data loss and the VMs that do not start.
    """
    if verdict is None:
        hint = context.text(msg("This event does not apply to this variant."))
        return FactCell("–", Role.FAINT, hint=hint, key=key)
    impact, rating = impact_of(design, verdict), rate_verdict(design, event, verdict)
    lines = (joined(impact.text, rating.remark), verdict.reason, *hint_facts(design, verdict))
    hint = "\n".join(context.text(line) for line in lines if line is not None)
    role = TONE_ROLES[rating.tone]
    note = context.text(joined(*impact.notes[:1], rating.remark) or "")
    return FactCell(context.text(impact.label), role, hint=hint, background=role, key=key, wraps=True, note=note)


def outcome_cell(context: AppContext, figure: CriterionValue) -> FactCell:
    """Return the cell for a criterion whose value is an outcome."""
    plain = outcome_impact(Outcome(str(figure.value)))
    label, role = context.text(figure.display_text or plain.label), TONE_ROLES[figure.judgement or plain.tone]
    return FactCell(label, role, hint=f"{label}\n{context.text(figure.reason)}", background=role, wraps=True)


def hint_facts(design: Design, verdict: Verdict) -> tuple[Message, ...]:
    """Return one line each for the RTO, the data loss and the VMs that do not start, even if there are none."""
    if verdict.rto_us is None:
        time = msg("RTO: until repair")
    else:
        time = msg("RTO: {time}", time=duration_text(verdict.rto_us))
    names = tuple(design.name_of(vm_id) for vm_id in verdict.not_started)
    all_start = msg("All VMs start.") if has_only_vms(design) else msg("All roles start.")
    if verdict.left_out:
        all_start = left_out_note(len(verdict.left_out), planned_off_count(design, verdict))
    off = msg("Not started: {vms}", vms=names) if names else all_start
    return time, msg("Data: {loss}", loss=data_loss_note(design, verdict) or msg("no data lost")), off


def verdict_facts(design: Design, verdict: Verdict) -> tuple[Message, ...]:
    """Return the details of a verdict as short phrases."""
    facts = [impact_of(design, verdict).text]
    outage_us = verdict.outage_us
    if outage_us is None:
        facts.append(msg("until repair"))
    elif outage_us:
        facts.append(msg("recovered after {time}", time=duration_text(outage_us)))
    if verdict.not_started:
        names = tuple(design.name_of(vm_id) for vm_id in verdict.not_started)
        facts.append(msg("no server can start {vms}", vms=names))
    for side, branch in verdict.branches:
        winner = msg("if the primary site wins") if side == "primary" else msg("if the secondary site wins")
        facts.append(with_label(winner, impact_of(design, branch).text))
    return tuple(facts)
