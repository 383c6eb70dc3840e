"""The few figures by which a director compares the variants: a table in the summary, and one on a slide."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import targets_label
from designer.assessment.effect import WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.failure_rating import rate_worst
from designer.assessment.outcome_words import lost_data_note
from designer.assessment.target_texts import target_names
from designer.assessment.targets import rto_text
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.comparison.ranking.order import can_be_ranked, ranked
from designer.comparison.summary import answers
from designer.comparison.summary.key_rows import cost_reference
from designer.costs.bill import excluded_text
from designer.report.content import Cell, Tone
from designer.report.left_out import bill_may_list_more, left_out_of_bill
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.restore_cells import restore_cells
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.price import indicative_budget
from designer.report.terms import JUDGEMENT
from designer.requirements.equipment_texts import uncounted_cost_text
from designer.storage.failover_table import DataLoss
from designer.storage.racks import SiteText, is_campus_among_sites, worded_for

_MOST_VARIANTS = 4
_MOST_EXTRAS = 3


class VariantFigures:
    """``variants`` are the chosen one and then the best others, among which its steps down and up have a place."""

    def __init__(self, advice: ClientAdvice) -> None:
        evidence, chosen = advice.evidence, advice.chosen
        step_ids = {step.design for step in advice.steps}
        rankable = [variant.assessment for variant in evidence.designs if can_be_ranked(variant.assessment)]
        rivals = [variant for variant in ranked(rankable) if variant is not chosen]
        steps_first = sorted(rivals, key=lambda rival: rival.design.id not in step_ids)
        shown_ids = {rival.design.id for rival in steps_first[: _MOST_VARIANTS - 1]}
        self.variants: Sequence[Assessment] = (chosen, *(rival for rival in rivals if rival.design.id in shown_ids))
        self._chosen = chosen
        self._has_budget = indicative_budget(evidence) is not None
        self._reference = (cost_reference(evidence.compared) if evidence.is_comparison else None) or chosen

    @property
    def _has_costs(self) -> bool:
        """A single variant has nothing to be compared with, so it needs a price for every part."""
        return len(self.variants) > 1 or self._is_priced

    @property
    def _is_priced(self) -> bool:
        return self._chosen.cost is not None and not self._chosen.total.is_estimated

    @property
    def cost_title(self) -> Message:
        if not self._has_costs:
            return msg("Servers")
        title = msg_n("Cost, {n} year", "Cost, {n} years", self._chosen.total.years)
        if len(self.variants) > 1 and any(variant.total.is_estimated for variant in self.variants):
            return msg("{value} ({origin})", value=title, origin=msg("estimated"))
        return title

    @property
    def site_loss_title(self) -> Message:
        designs = [variant.design for variant in self.variants]
        return worded_for(SiteText(msg("A site is lost"), msg("A rack is lost")), *designs)

    @property
    def notes(self) -> tuple[Message, ...]:
        """Say what the times and the costs cover."""
        design = self._chosen.design
        notes = [writer_of(design).phrases(design).times_note]
        designs = [variant.design for variant in self.variants]
        if campuses := tuple(shown.label for shown in designs if is_campus_among_sites(shown, designs)):
            notes.append(msg("For {labels}, the lost site is one rack, not the campus.", labels=campuses))
        if not self._has_costs and not self._has_budget:
            return tuple(notes)
        cost = next((variant.cost for variant in self.variants if variant.cost), None)
        if cost is not None and cost.is_example:
            notes.append(msg("{title}.", title=msg("Example prices")))
        if cost is not None and (uncounted := uncounted_cost_text([variant.design for variant in self.variants])):
            notes.append(uncounted)
        if excluded := excluded_text(self._chosen.cost):
            notes.append(excluded)
        if self._is_priced or self._has_budget:
            notes.append(_extras_note(self._chosen))
        return tuple(notes)

    def cost(self, variant: Assessment) -> Cell:
        """Give the whole cost or a percentage, never the typed part of a total."""
        if not self._has_costs:
            return Cell(msg("{value}", value=variant.hardware.nodes))
        return Cell(answers.cost(variant, self._reference, self.variants).text)


def _extras_note(chosen: Assessment) -> Message:
    if bill_may_list_more(chosen):
        return msg("Items outside the bill are extra.")
    return msg("Items such as {item} are extra.", item=left_out_of_bill(chosen)[:_MOST_EXTRAS])


def server_failure_cell(variant: Assessment) -> Cell:
    return _outcome(variant, FailureKind.NODE, with_count=True)


def site_loss_cell(variant: Assessment) -> Cell:
    return _outcome(variant, FailureKind.SITE, with_count=False)


def targets_cell(variant: Assessment) -> Cell:
    text = targets_label(variant)
    if variant.missed_targets and not variant.idle_count:
        names = target_names(variant.design, variant.missed_targets, plainly=True)
        text = msg("Missed: {targets}", targets=names)
    if not variant.meets_targets:
        return Cell(text, Tone.BAD)
    return Cell(text, Tone.CAUTION if variant.errors else Tone.PLAIN)


def _outcome(variant: Assessment, kind: FailureKind, *, with_count: bool) -> Cell:
    """The colour is Compare's, where only what is doubtful or bad has one."""
    worst = variant.singles.worst_case(kind)
    if worst is None or not worst.rto_s:
        return Cell("–")
    tone = JUDGEMENT[rate_worst(variant.design, worst.effects).tone]
    return Cell(_outcome_text(worst, with_count=with_count), Tone.PLAIN if tone is Tone.GOOD else tone)


def _outcome_text(worst: WorstCase, *, with_count: bool) -> Message:
    if restore := worst.deciding_restore:
        if not restore.is_possible:
            return restore.clause
        outage, loss = restore_cells(restore)
        return msg("restore, {time}, {loss}", time=outage.text, loss=loss.text)
    if worst.off_count:
        off = max(len(effect.left_off) + effect.planned_off_count for effect in worst.effects)
        return msg_n("{n} VM stays off", "{n} VMs stay off", off)
    effect = worst.gravest
    if not effect.is_automatic:
        how = msg_in("recovery", "manual")
    elif with_count:
        how = msg_n("{n} VM", "{n} VMs", effect.stopped_count)
    else:
        how = msg_in("recovery", "automatic")
    text = msg("{first}, {second}", first=how, second=rto_text(worst.slowest))
    if worst.lossiest.data_loss is DataLoss.INTERVAL:
        return msg("{first}, {second}", first=text, second=lost_data_note(worst.rpo_s))
    if worst.rpo_s:
        return msg("{first}, {second}", first=text, second=msg("data may be lost"))
    return text
