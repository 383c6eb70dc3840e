"""What the client is advised and asked to approve, as the summary and the slides both say it.

The reason is the architect's. Nothing here argues against the choice: its shortcomings are its open points.
"""

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import every_target
from designer.assessment.requirement_table.failure_rows import site_loss_results
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.assessment.review.causes import MISSING_VALUE, review_causes
from designer.base.lazy import cached_property
from designer.base.texts import Message, as_message, capitalised, msg, msg_n, sentences, with_full_stop, with_label
from designer.comparison.plan.steps import work_subjects
from designer.comparison.requirements import cheaper_without_support, is_alone_in_meeting_targets, is_least_costly
from designer.editing.requirements.out_of_date import quoted_labels
from designer.model.unknowns import DECIDE_FAILOVER
from designer.planning.assumed_sizes import unknown_values
from designer.report.evidence import Evidence
from designer.report.sections.story.need import lacks_time_limit, need_text
from designer.report.sections.story.questions import ClientQuestion, client_questions
from designer.report.sections.story.recommendation import recommendation_headline


def site_losses_text(today: Assessment) -> Message | None:
    """Say what the loss of each site does, since a grown cluster often survives only one of them."""
    if values := unknown_values(today.design, DECIDE_FAILOVER):
        return msg("What the loss of a site does cannot be assessed without {values}.", values=values)
    results = [
        with_full_stop(with_label(capitalised(msg("{site} is lost", site=site)), result))
        for site, result in site_loss_results(today)
    ]
    return sentences(*results) if len(results) > 1 else None


def _todays_site_loss(today: Assessment) -> Message | None:
    row = judged_table(today).overall(RowId.SITE)
    if row is None or row.status is not Status.MISSED:
        return None
    result = row.result if row.detail is None else with_label(row.result, row.detail)
    return msg("If a site is lost today, {result}.", result=result)


def _gains(today: Assessment, planned: RequirementTable) -> Message | None:
    """Name the requirements that Today misses and the planned variant meets, which is what the work is for."""
    missed_ids = dict.fromkeys(row.id for row in judged_table(today).rows if row.status is Status.MISSED)
    met = [row for row in map(planned.overall, missed_ids) if row is not None and row.status is Status.MET]
    if not met:
        return None
    return msg_n(
        "Afterwards, the cluster passes the check {subjects}, which it fails today.",
        "Afterwards, the cluster passes the checks {subjects}, which it fails today.",
        len(met),
        subjects=tuple(msg("“{title}”", title=row.subject) for row in met),
    )


class ClientAdvice:
    """The advice on the documented variant."""

    def __init__(self, evidence: Evidence) -> None:
        self.evidence = evidence
        self.chosen: Assessment = evidence.chosen.assessment

    def own_text(self, text: str) -> str:
        """Return one of the architect's texts in the document's language."""
        return self.evidence.translator.render(text.strip())

    @property
    def need(self) -> Message | str:
        return self.own_text(self.evidence.project.document.summary) or need_text(self.chosen.design)

    @property
    def sizing_caveat(self) -> Message | None:
        """What the client reads before the advice, if a variant is out of date."""
        out_of_date = self.evidence.out_of_date
        if not out_of_date:
            return None
        if len(out_of_date) == len(self.evidence.designs):
            return msg("The sizing is out of date, so costs and advice may change.")
        labels = quoted_labels(out_of_date)
        return msg("The sizing of {variants} is out of date, so costs and advice may change.", variants=labels)

    @property
    def headline(self) -> Message:
        """The summary's first line, which has no full stop."""
        design = self.chosen.design
        if design.is_today:
            return self._state
        if self.evidence.is_recommended and design.vms:
            return recommendation_headline(design)
        return msg("This document describes variant {label}", label=design.label)

    @property
    def _state(self) -> Message:
        causes = review_causes(self.chosen)
        if any(cause.is_present_fault and cause.is_serious for cause in causes):
            return msg("The cluster has faults that need repair now")
        if causes and all(cause.key == MISSING_VALUE for cause in causes):
            return msg("We need more information to assess the cluster")
        if causes:
            return msg("The cluster has weak points that need attention")
        return msg("We found nothing in the cluster that needs attention")

    @property
    def reason(self) -> Message | None:
        """The architect's reason for the starred variant. Without one, Today's state, the changes, or the low cost."""
        if self._is_architects_choice and (own := self.own_text(self.evidence.project.recommendation_reason)):
            return as_message(own)
        today, design = self.evidence.today, self.chosen.design
        if design.is_today:
            return site_losses_text(self.chosen)
        if today is not None and design.changes_today and (subjects := work_subjects(today.design, design)):
            work = msg("This design calls for {changes}.", changes=subjects)
            return sentences(_todays_site_loss(today.assessment), work, _gains(today.assessment, self.requirements))
        missed = self._missed_titles
        if not missed:
            return self._advantage(every_target(self.chosen))
        advantage = self._advantage(msg("every other target"))
        titles = tuple(msg("“{title}”", title=title) for title in dict.fromkeys(missed))
        exception = msg_n(
            "One target is still missed: {titles}.",
            "These targets are still missed: {titles}.",
            len(titles),
            titles=titles,
        )
        return None if advantage is None else sentences(exception, advantage)

    @property
    def is_reason_qualified(self) -> bool:
        """Whether the reason for a new design begins with the targets that it still misses."""
        design = self.chosen.design
        return bool(self._missed_titles) and not design.is_today and not design.changes_today

    @property
    def _missed_titles(self) -> tuple[Message, ...]:
        return tuple(row.title for row in self.requirements.rows if row.is_target and row.status is Status.MISSED)

    def _advantage(self, targets: Message) -> Message | None:
        """Say that the variant is the only one, or the cheapest, that meets these targets; None if it is neither."""
        variants = [variant.assessment for variant in self.evidence.designs]
        count = sum(not variant.design.is_today for variant in variants)
        if is_alone_in_meeting_targets(self.chosen, variants):
            return msg(
                "We compared {count} designs, and this is the only one that meets {targets}.",
                count=count,
                targets=targets,
            )
        if not is_least_costly(self.chosen, variants):
            return None
        cheapest = msg(
            "We compared {count} designs. By our estimates, this is the cheapest one that meets {targets}.",
            count=count,
            targets=targets,
        )
        labels = tuple(rival.design.label for rival in cheaper_without_support(self.chosen, variants))
        if not labels:
            return cheapest
        return msg(
            "We compared {count} designs. By our estimates, this is the cheapest supported one that meets {targets}. "
            "{labels} would cost less, but is an option only if the server vendor confirms its support in writing.",
            count=count,
            targets=targets,
            labels=labels,
        )

    @cached_property
    def requirements(self) -> RequirementTable:
        return self.evidence.requirements

    @property
    def questions(self) -> list[ClientQuestion]:
        return client_questions(self.evidence.assumptions, lacks_time_limit=lacks_time_limit(self.chosen.design))

    @property
    def _is_architects_choice(self) -> bool:
        return self.evidence.project.recommended == self.chosen.design.id

    @property
    def request(self) -> Message | str:
        """The decision that is asked for, in the architect's words if there are any."""
        return self.own_text(self.evidence.project.document.decision_asked) or self.approval

    @property
    def approval(self) -> Message:
        if not self.chosen.design.vms:
            return msg("None yet, since the design has no VMs.")
        if self.requirements.open_points and self.evidence.assumptions:
            return msg("Approve this design once the open points are settled and our questions are answered.")
        if self.requirements.open_points:
            return msg("Approve this design once the open points are settled.")
        if self.evidence.assumptions:
            return msg("Approve this design once you have answered our questions.")
        return msg("Approve this design as the basis for the low-level design.")
