"""The few risks that a director is told of. Any other way to lose data is at least named."""

from designer.assessment.assess import Assessment
from designer.assessment.risks import Risk, main_risks
from designer.assessment.stopped_replication import lone_replicators_text
from designer.base.record import record
from designer.base.texts import Message, msg, sentences
from designer.report.sections.by_architecture.lookup import writer_of

_MOST_RISKS = 3


@record
class ToldRisks:
    risks: tuple[Risk, ...]
    other_data_losses: Message | None


def told_risks(assessment: Assessment) -> ToldRisks:
    risks = [risk for risk in assessment.risks if not risk.is_repetition]
    told = main_risks(risks, _MOST_RISKS)
    losses = []
    if causes := [risk.cause for risk in risks if risk.data_rank and risk not in told]:
        losses.append(writer_of(assessment.design).other_data_losses(causes))
    if exposure := lone_replicators_text(assessment.design, assessment.singles.of()):
        losses.append(exposure)
    if assessment.encryption:
        losses += [msg("Ransomware can encrypt the data."), assessment.encryption.sentence]
    return ToldRisks(told, sentences(*losses) if losses else None)
