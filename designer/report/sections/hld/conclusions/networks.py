"""What the network achieves: whether the VMs notice the failure of a switch, or of a link between the sites."""

from designer.assessment.assess import Assessment
from designer.assessment.by_architecture import REPLICATION_STOPS
from designer.assessment.effects import FailureKind
from designer.assessment.failure_names import happening
from designer.assessment.link_pauses import shorter_equipment_pause
from designer.base.texts import Message, msg
from designer.infrastructure.storage.racks import SiteText
from designer.infrastructure.two_clusters.links import site_links
from designer.resilience.cluster.fault_syntax import parse_target


def network_conclusion(assessment: Assessment) -> Message | None:
    """Return None where no VM runs, or the design has neither switches nor links."""
    design = assessment.design
    failures = assessment.singles.worst_case(FailureKind.LINK)
    if failures is None or not design.vms or assessment.idle_count:
        return None
    if harmful := [effect for effect in failures.effects if effect.stopped_count]:
        gravest = max(harmful, key=lambda effect: effect.gravity)
        cause = happening(design, [parse_target(gravest.event, design)])
        return msg("The network is not fully redundant: VMs are interrupted if {cause}.", cause=cause)

    if not design.switches:
        failure = SiteText(msg("one link between the sites fails"), msg("one link between the racks fails"))
    elif site_links(design):
        failure = SiteText(
            msg("one switch or one link between the sites fails"), msg("one switch or one link between the racks fails")
        )
    else:
        failure = SiteText(msg("one switch fails"), msg("one switch fails"))
    pausing = [effect for effect in failures.effects if effect.io_pause_s]
    if pausing and all(effect.protection_note == REPLICATION_STOPS for effect in pausing):
        return msg(
            "All VMs keep running when {failure}. Only if replication is cut can their disk I/O pause, for {time}.",
            failure=failure.in_document(design),
            time=failures.io_pause_text,
        )
    if pausing:
        failures = shorter_equipment_pause(design, failures) or failures
        return msg(
            "All VMs keep running when {failure}, although their disk I/O can pause for {time}.",
            failure=failure.in_document(design),
            time=failures.io_pause_text,
        )
    return msg("All VMs keep running when {failure}.", failure=failure.in_document(design))
