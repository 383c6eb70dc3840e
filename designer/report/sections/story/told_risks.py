"""The few risks that a director is told of. Any other way to lose data, or single failure, is at least named."""

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.risks import Risk, main_risks
from designer.assessment.stopped_replication import lone_replicators_text
from designer.base.record import record
from designer.base.texts import Message, msg, sentences
from designer.report.sections.by_architecture.lookup import writer_of

ATTACK = msg("ransomware encrypts the data")
MAIN_FAILURES = (FailureKind.NODE, FailureKind.SITE)
_MOST_RISKS = 3


@record
class ToldRisks:
    risks: tuple[Risk, ...]
    remarks: Message | None


def told_risks(assessment: Assessment) -> ToldRisks:
    risks = [risk for risk in assessment.risks if not risk.is_repetition]
    told = main_risks(risks, _MOST_RISKS)
    remarks = []
    if causes := [risk.cause for risk in risks if risk.data_rank and risk not in told]:
        remarks.append(writer_of(assessment.design).other_data_losses(causes))
    singles = [risk for risk in risks if risk.kind not in {None, *MAIN_FAILURES} and risk not in told]
    remarks += [msg("VMs also stay down if {cause}.", cause=risk.cause) for risk in singles if not risk.data_rank]
    if exposure := lone_replicators_text(assessment.design, assessment.singles.of()):
        remarks.append(exposure)
    if any(risk.other_tiers for risk in told):
        remarks.append(msg("In all these cases, the other tiers can be down for longer."))
    return ToldRisks(told, sentences(*remarks) if remarks else None)
