"""The risks that Compare lists below its overview."""

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.recovery import LostData
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.assessment.risks import Risk, main_risks
from designer.model.policy import FailureCase

_MOST_RISKS = 3


def further_risks(variant: Assessment) -> tuple[Risk, ...]:
    """Return the risks for which the table of requirements has no row, and whose figures rest on no missed one."""
    table = judged_table(variant)
    return tuple(risk for risk in variant.risks if not _has_row(risk) and not _rests_on_missed_row(risk, table))


def worst_further_risks(variant: Assessment) -> tuple[Risk, ...]:
    """Return the few that a short comparison names, and that the document's table of failures must therefore hold."""
    return main_risks(further_risks(variant), _MOST_RISKS)


def _has_row(risk: Risk) -> bool:
    is_site_or_storage = risk.effect is not None and risk.effect.case is FailureCase.SITE
    return is_site_or_storage or risk.kind is FailureKind.NODE or risk.key == "site-then-server"


def _rests_on_missed_row(risk: Risk, table: RequirementTable) -> bool:
    if risk.effect is None or risk.recovery is None or not risk.effect.changes_site:
        return False
    return table.cannot_fail_over or (table.has_lagging_replicas and risk.recovery.loss is LostData.TIMED)
