"""The cells of the overview that quote a variant's table of requirements."""

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import meets_every_target, status_sentence
from designer.assessment.effect import Effect
from designer.assessment.failure_answers import DOES_NOT_APPLY, OverviewAnswer, blank_answer
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.recovery_texts import outage_cell
from designer.assessment.requirement_table.failure_rows import LAGGING_LOSS
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status, gravity_of
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.base.texts import Message, msg, msg_in, sentence_of, sentences, with_full_stop, with_label
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import tier_title
from designer.model.unknowns import DECIDE_FAILOVER, DECIDE_RESTARTS
from designer.planning.assumed_sizes import has_assumed_sizes, unknown_sentence

TONES = {None: None, Status.MET: Judgement.GOOD, Status.OPEN: Judgement.DOUBTFUL, Status.MISSED: Judgement.BAD}
_MOST_SUBJECTS = 2


def verdict(variant: Assessment, table: RequirementTable) -> OverviewAnswer:
    """Say whether the variant has missed or open points. The explanation lists them."""
    points, status = table.open_points, table.status
    if status is None:
        return blank_answer(msg("No targets are set."))
    if not points:
        return OverviewAnswer(msg("All met"), status_sentence(variant), None, Judgement.GOOD)

    gravest = [row for point in points if point.status is status for row in point.rows]
    subjects = tuple(dict.fromkeys(row.subject for row in gravest))
    note = joined(*subjects[:_MOST_SUBJECTS], msg("and more") if len(subjects) > _MOST_SUBJECTS else None)
    if variant.idle_count or table.cannot_fail_over:
        text = msg("Cannot work")
    elif status is Status.MISSED:
        text = msg("Missed points")
    elif meets_every_target(variant) and not has_assumed_sizes(variant.design):
        text = msg("Targets met, points open")
    else:
        text = msg("Open points")
    return OverviewAnswer(text, sentences(*point_texts(table)), note, TONES[status], _event(gravest[0]))


def quote(variant: Assessment, table: RequirementTable, row_id: RowId) -> OverviewAnswer:
    """Give the subject's one result. The explanation has what is required and what to do, for each tier."""
    row = table.overall(row_id)
    if row is None:
        return blank_answer(DOES_NOT_APPLY)
    rows = table.of(row_id)
    actions = dict.fromkeys(sentence_of(own.action) for own in rows if own.action)
    reason = sentences(*(own.sentence for own in rows), *actions)
    note = joined(row.detail, tiers_note(row) if row_id is RowId.SITE else None)

    # The result of a race is its worse ending, which the architect should know.
    race = next((effect for effect in variant.singles.of() if effect.is_race and effect.event == _event(row)), None)
    if race is not None and not row.cannot_work:
        note, reason = joined(note, race.impact.label), sentences(reason, race.explanation)
    return OverviewAnswer(row.result, reason, note, TONES[row.status], _event(row))


def tiers_note(row: RequirementRow) -> Message | None:
    """Name the tiers for which a result holds, unless that is all VMs."""
    if row.figures is None or not row.figures.tiers or row.cannot_work:
        return None
    return msg("for {tiers}", tiers=tuple(map(tier_title, row.figures.tiers)))


def error_rows(table: RequirementTable) -> list[RequirementRow]:
    return [row for row in table.rows if row.id.startswith("error-")]


def errors(table: RequirementTable) -> OverviewAnswer:
    """Give the gravest row of an error, and name all."""
    rows = error_rows(table)
    if not rows:
        return blank_answer(msg("No errors"))
    gravest = max(rows, key=lambda row: gravity_of(row.status))
    reason = sentences(*(row.sentence for row in rows))
    text = msg("design error") if gravest.kind == "error" and gravest.detail is None else gravest.result
    return OverviewAnswer(text, reason, joined(*(row.subject for row in rows)), TONES[gravest.status])


def point_texts(table: RequirementTable) -> list[Message]:
    """Word each open point: its rows, and then its action."""
    return [
        sentences(*(row.sentence for row in table.summed_up(point)), sentence_of(point.action))
        for point in table.open_points
    ]


def unknown_answer(design: Design, *, is_of_server: bool = False) -> OverviewAnswer | None:
    """Return what stands in place of a failure's result that depends on something unknown; None if it does not."""
    reason = unknown_sentence(design, DECIDE_RESTARTS if is_of_server else DECIDE_FAILOVER)
    if reason is None:
        return None
    return OverviewAnswer(msg_in("result", "Unknown"), reason, None, Judgement.DOUBTFUL)


def failover_answer(table: RequirementTable, effect: Effect) -> OverviewAnswer | None:
    """Return what the rows say instead of this failure's own figures; None unless those rest on a missed row."""
    needs_copy = effect.changes_site or effect.case is FailureCase.SITE
    if not needs_copy or effect.recovery.needs_backup:
        return None
    causes = [
        row for point in table.open_points for row in point.rows if row.status is Status.MISSED and not row.figures
    ]
    reason = sentences(*(row.sentence for row in causes))
    if table.cannot_fail_over:
        return OverviewAnswer(msg("Cannot work"), reason, None, Judgement.BAD, effect.event)
    if table.has_lagging_replicas and effect.changes_site:
        note = joined(outage_cell(effect.recovery), LAGGING_LOSS)
        return OverviewAnswer(effect.impact.label, reason, note, Judgement.DOUBTFUL, effect.event, loss=LAGGING_LOSS)
    return None


def backup_advice(variant: Assessment) -> Message | None:
    """Return the remedy for a slow or impossible restore after ransomware. No ranking shows it."""
    row = judged_table(variant).overall(RowId.RANSOMWARE)
    if row is None or row.action is None:
        return None
    return sentences(with_full_stop(with_label(row.title, row.result)), sentence_of(row.action))


def _event(row: RequirementRow) -> str:
    return row.figures.event if row.figures else ""
