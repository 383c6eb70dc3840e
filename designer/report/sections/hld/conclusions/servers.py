"""The paragraph that opens the chapter on servers: the failure that decides their memory."""

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.racks import SiteText
from designer.model.unknowns import Unknown
from designer.planning.assumed_sizes import unknown_values
from designer.resilience.evaluation.reasons import never_running_text


def servers_conclusion(assessment: Assessment) -> Message:
    design, hardest = assessment.design, assessment.headroom
    if not design.vms:
        return msg("The design has no VMs, so the size of the servers is not checked against a workload.")
    if values := unknown_values(design, {Unknown.HOST_MEMORY, Unknown.HOST_CORES}):
        return msg("Whether the servers are large enough cannot be assessed without {values}.", values=values)
    if assessment.idle_count:
        return never_running_text(assessment.idle_count)
    if hardest is None:
        return msg("No server can take over the workload after a failure.")
    reserve = msg(
        "A cluster needs spare capacity: after a failure, the remaining servers must run their own VMs and those of "
        "the failed servers. We therefore check that the servers are large enough for the worst failure, not just for "
        "a normal day."
    )
    if hardest.lost in design.node_ids:
        return sentences(reserve, msg("Memory is tightest after the failure of one server."))
    site_loss = SiteText(
        msg("Memory is tightest after the loss of a site."), msg("Memory is tightest after the loss of a rack.")
    )
    return sentences(reserve, site_loss.in_document(design))
