"""The few risks that a director is told of. Any other way to lose data is at least named."""

from designer.assessment.assess import Assessment
from designer.assessment.risks import Risk, main_risks
from designer.base.record import record
from designer.base.texts import Message
from designer.report.sections.by_architecture.lookup import writer_of

MOST_RISKS = 3


@record
class ToldRisks:
    risks: tuple[Risk, ...]
    other_data_losses: Message | None


def told_risks(assessment: Assessment, count: int = MOST_RISKS) -> ToldRisks:
    risks = [risk for risk in assessment.risks if not risk.is_repetition]
    # Where one fits, it is the greatest, since the losses of data are named anyway.
    told = main_risks(risks, count) if count > 1 else tuple(risks[:1])
    causes = [risk.cause for risk in risks if risk.data_rank and risk not in told]
    if not causes:
        return ToldRisks(told, None)
    return ToldRisks(told, writer_of(assessment.design).other_data_losses(causes))
