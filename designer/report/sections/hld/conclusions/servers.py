"""The sentence that opens the chapter on servers: the failure that decides their memory."""

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg
from designer.base.units import memory_text
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.set_values import is_fixed
from designer.model.unknowns import Unknown
from designer.model.value_kind import ValueKind
from designer.planning.assumed_sizes import unknown_values
from designer.planning.sizing.listed import listed_servers
from designer.planning.sizing.nodes import fitted_node, node_needs, size_of, with_sized_nodes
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
    if _has_derived_sizes(design) and (reason := _sized_for_local_restart(design)):
        return reason
    if hardest.lost in design.node_ids:
        return msg("For the servers' memory, the hardest case is the failure of one server.")
    return SiteText(
        msg("For the servers' memory, the hardest case is the loss of a site."),
        msg("For the servers' memory, the hardest case is the loss of a rack."),
    ).in_document(design)


def _has_derived_sizes(design: Design) -> bool:
    """Whether nobody has set the sizes, and sizing would give the same today."""
    if any(is_fixed(node, kind) for node in design.nodes for kind in (ValueKind.MEMORY, ValueKind.CPU)):
        return False
    return list(map(size_of, design.nodes)) == list(map(size_of, with_sized_nodes(design).nodes))


def _sized_for_local_restart(design: Design) -> Message | None:
    """Return None unless the servers have more memory so that a failed one's VMs can stay at their site."""
    needs = node_needs(design, with_local_restart=False)
    listed = listed_servers(design)
    enough_mib = max(fitted_node(node, needs[node.id], listed).memory_mib for node in design.nodes)
    memory_mib = max(node.memory_mib for node in design.nodes)
    if enough_mib >= memory_mib:
        return None
    sizes = {"memory": memory_text(memory_mib), "enough": memory_text(enough_mib)}
    return SiteText(
        msg(
            "The servers have {memory} instead of {enough}, so that the VMs of a failed one can restart at their own "
            "site.",
            **sizes,
        ),
        msg(
            "The servers have {memory} instead of {enough}, so that the VMs of a failed one can restart in their own "
            "rack.",
            **sizes,
        ),
    ).in_document(design)
