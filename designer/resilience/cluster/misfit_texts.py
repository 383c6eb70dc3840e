"""The words for each reason why a host cannot run a VM."""

from collections import Counter
from collections.abc import Iterable

from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.model.era import facts
from designer.model.node import Node
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.host_fit import Misfit, incompatibility

LACKS = {
    Misfit.MEMORY: msg("The remaining servers do not have enough free memory."),
    Misfit.PROCESSORS: msg("The remaining servers have too few logical processors."),
    Misfit.VERSION: msg("The remaining servers do not accept the VM configuration version."),
}


def incompatibility_text(design: Design, node: Node, vm: VirtualMachine) -> Message | None:
    """Return a clause that says why no amount of memory lets the node run the VM; None if it is compatible."""
    match incompatibility(design, node, vm):
        case Misfit.PROCESSORS:
            return msg(
                "{vm} has more vCPUs ({vcpus}) than {node} has logical processors ({processors})",
                vm=vm.name,
                vcpus=vm.vcpus,
                node=node.name,
                processors=node.logical_processors,
            )
        case Misfit.VERSION:
            return msg(
                "{os} on {node} does not accept the configuration version of {vm}",
                os=facts(node.os).label,
                node=node.name,
                vm=vm.name,
            )
    return None


def replicas_off_text(misfits: Iterable[Misfit]) -> Message | None:
    """Count the replicas that stay off, given the reason for each."""
    texts = [_replicas_off(misfit, count) for misfit, count in sorted(Counter(misfits).items())]
    return sentences(*texts) if texts else None


def _replicas_off(misfit: Misfit, count: int) -> Message:
    if misfit is Misfit.MEMORY:
        return msg_n("{n} replica finds no memory there.", "{n} replicas find no memory there.", count)
    return sentences(msg_n("{n} replica cannot start.", "{n} replicas cannot start.", count), LACKS[misfit])
