"""Rules for hosts that cannot run a VM whatever their memory; see :mod:`designer.resilience.cluster.host_fit`."""

from collections.abc import Iterator

from designer.analysis.figures.survivors import after_losses, left_out_for, settled
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.outage_causes import incompatibility_remedy
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import multimap
from designer.base.texts import msg
from designer.model.design import Design
from designer.model.tiers import is_from_backup
from designer.resilience.cluster.host_fit import incompatibility, lowered_version, possible_hosts
from designer.resilience.cluster.misfit_texts import incompatibility_text
from designer.resilience.evaluation.name_lists import named


def incompatible_hosts(design: Design) -> Iterator[Observation]:
    """ME12: a host needs a logical processor for each vCPU of a VM, and must accept its configuration version.

    It is only a warning if another node can take the VM after every node or site failure.
    """
    # Most VMs suit every node, and one node of each class shows that.
    distinct_nodes = [design.node(node_id) for node_id in design.classes.nodes.members]
    restricted = [vm for vm in design.reduced.vms if any(incompatibility(design, node, vm) for node in distinct_nodes)]
    refusals = multimap(
        (misfit, (vm, node))
        for vm in restricted
        for node in possible_hosts(design, vm)
        if node.site == design.node(vm.node).site or not is_from_backup(design, vm)
        if (misfit := incompatibility(design, node, vm))
    )
    for misfit, pairs in refusals.items():
        placements = (settled(design), *after_losses(design))
        off = {vm.id for placement in placements for vm in left_out_for(design, placement, misfit)}
        hosts = multimap((vm.id, node) for vm, node in pairs)
        alike = multimap(
            ((ids(hosts[first]), vm_id in off), vm_id)
            for vm_id, first in design.classes.vms.of.items()
            if first in hosts
        )
        for (node_ids, stays_off), vm_ids in alike.items():
            widest = max(design.vms_by_id(vm_ids), key=lambda vm: vm.vcpus)
            yield Observation(
                (*node_ids, *vm_ids),
                msg(
                    "{vms} cannot run on {nodes}: {reason}.",
                    vms=named(design, vm_ids),
                    nodes=named(design, node_ids),
                    reason=incompatibility_text(design, design.node(node_ids[0]), widest) or "",
                ),
                incompatibility_remedy(misfit),
                None if stays_off else Severity.WARNING,
            )


def lowered_configuration_version(design: Design) -> Iterator[Observation]:
    """ME13: a VM that may run on an older host must be created at a configuration version that the host accepts."""
    by_version = multimap((version, vm.id) for vm in design.vms if (version := lowered_version(design, vm)))
    for version, vm_ids in by_version.items():
        text = msg(
            "The older servers accept {vms} only up to configuration version {version}, which is below the default "
            "for a new VM. The results assume that version.",
            vms=named(design, vm_ids),
            version=version,
        )
        remedy = msg(
            "Upgrade the older servers, or create the VMs with New-VM -Version {version}, as the runbook does, and do "
            "not run Update-VMVersion. An existing VM cannot be downgraded.",
            version=version,
        )
        yield Observation(tuple(vm_ids), text, remedy)


RULES: tuple[Rule, ...] = (
    Rule("ME12", Severity.ERROR, msg("Host cannot run a VM"), incompatible_hosts, ("S420", "S421")),
    Rule("ME13", Severity.WARNING, msg("Older VM configuration version"), lowered_configuration_version, ("S420",)),
)
