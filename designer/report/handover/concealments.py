"""The architect may hide an error, a missed target or a loss of data from the client, but Export says so."""

from collections.abc import Iterator, Sequence

from designer.assessment.assess import Assessment
from designer.assessment.recovery import LostData
from designer.assessment.requirement_table.row import Status
from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import Message, msg
from designer.model.project import Project
from designer.report.sections.story.main_failure import main_row_id
from designer.report.sections.story.risks import ATTACK_KEY, leading_risks, offered_risks
from designer.report.wording.names import name_in_document
from designer.report.wording.notices import quoted
from designer.report.wording.states import PassageState

ON_ERRORS = frozenset(
    {
        "control/open-errors",
        "summary/open-points",
        "registers/targets",
        "variants/comparison",
        "architecture/no-second-copy",
        "architecture/open-findings",
        "storage/no-second-copy",
        "availability/errors",
        "findings/open-findings",
        "slides/decision/open-points",
    }
)
ON_TARGETS = frozenset(
    {
        "summary/open-points",
        "summary/downtime",
        "summary/decision",
        "registers/targets",
        "variants/comparison",
        "architecture/open-findings",
        "capacity/headroom",
        "failures/failure-modes",
        "findings/open-findings",
        "slides/decision/open-points",
    }
)
ON_DATA_LOSS = frozenset(
    {
        "summary/other-risks",
        "registers/targets",
        "variants/comparison",
        "variants/behaviour",
        "criteria/failures",
        "outages/failures",
        "single-points/single-points",
        "failures/single-points",
        "failures/failure-modes",
        "backup/restores",
    }
)
"""The passages that inform the client of a design's errors, missed targets and losses of data, if it has any."""
ON_TOTAL_LOSS = frozenset(
    {"summary/open-points", "registers/targets", "variants/comparison", "slides/decision/open-points"}
)
"""The passages that say that all data can be lost, which is an open point even where it misses no target."""
ON_MAIN_FAILURE = frozenset({"summary/data-loss", "summary/tiers"})


def concealments(project: Project, chosen: Assessment, states: Sequence[PassageState]) -> Iterator[tuple[str, Message]]:
    """Yield the name of each hidden passage that reports an error, a missed target or a loss of data, and a notice."""
    hidden = [state for state in states if state.is_hidden and not state.is_hidden_with_long]
    if not hidden and project.document.leading_risks is None:
        return
    lossy_risks = [risk for risk in offered_risks(project, chosen) if risk.loses_data]
    on_data_loss = {f"summary/risk-{risk.key}" for risk in lossy_risks}
    on_data_loss |= {f"slides/risks/{risk.key}" for risk in lossy_risks}
    if any(risk.key != ATTACK_KEY for risk in lossy_risks):
        on_data_loss |= ON_DATA_LOSS
    if _main_failure_loses_data(chosen):
        on_data_loss |= ON_MAIN_FAILURE
    rows = judged_table(chosen).rows
    if any(row.is_total_loss and row.is_open_point for row in rows):
        on_data_loss |= ON_TOTAL_LOSS
    misses_target = any(row.status is Status.MISSED and row.is_target for row in rows)
    for state in hidden:
        name = name_in_document(state.name)
        parts = {"name": state.name, "text": quoted(state.passage.generated)}
        if chosen.errors and name in ON_ERRORS:
            yield state.name, msg("You have hidden {name} (“{text}”), and the design has an error.", **parts)
        elif misses_target and name in ON_TARGETS:
            yield state.name, msg("You have hidden {name} (“{text}”), and the design misses a target.", **parts)
        elif name in on_data_loss:
            yield state.name, msg("You have hidden {name} (“{text}”), which tells of a loss of data.", **parts)

    # Any other loss of data that does not lead is still named among the further risks.
    if chosen.attack and all(risk.key != ATTACK_KEY for risk in leading_risks(project, chosen)):
        yield "summary/risks", msg("The summary and the slides do not tell what ransomware would do to the data.")


def _main_failure_loses_data(chosen: Assessment) -> bool:
    """Whether any tier or service can lose data in the failure that the summary's figures describe."""
    for row in judged_table(chosen).of(main_row_id(chosen.design)):
        if row.figures is None:
            continue
        if row.figures.recovery is None:
            return True
        for recovery in row.figures.recoveries:
            if recovery.loss is not LostData.NONE or any(takeover.loss_s for takeover in recovery.takeovers):
                return True
    return False
