"""Choose and simulate the one live migration that the documents and the acceptance tests use as their example."""

from collections.abc import Sequence
from itertools import chain

from designer.base.errors import SimulationRefused
from designer.base.texts import Message, msg
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import run
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.site import SiteRole
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import can_receive, share_out, unfit_vms
from designer.resilience.cluster.host_fit import misfit, possible_hosts
from designer.resilience.failover.options import choose_node_apart, designed_neighbours


def typical_migration(design: Design) -> Scenario | None:
    """Choose the live migration that the documents show and test.

    It moves the first clustered VM of the primary site that fits on the target node, or the first VM if none fits.
    """
    cluster = each_cluster(design)[0]
    primary, secondary = cluster.site_with_role(SiteRole.PRIMARY), cluster.site_with_role(SiteRole.SECONDARY)
    if primary is None or secondary is None:
        return None
    return _migration(cluster, cluster.nodes_in(primary.id), cluster.nodes_in(secondary.id))


def local_migration(cluster: Design) -> Scenario | None:
    """Choose the live migration that tests a cluster at one site: to its last node, from any other."""
    return _migration(cluster, cluster.nodes[:-1], cluster.nodes[-1:])


def _migration(design: Design, sources: Sequence[Node], targets: Sequence[Node]) -> Scenario | None:
    homes = {node.id for node in sources}
    vms = [vm for vm in design.vms if vm.is_vm and vm.node in homes and design.group_of(vm.id) is not None]
    if not vms or not targets:
        return None
    unfit = unfit_vms(design)
    vm = next((vm for vm in vms if vm.id not in unfit and _fits(design, targets[0], vm)), vms[0])
    alternatives = (node.id for node in targets[1:] if node in possible_hosts(design, vm) and _fits(design, node, vm))
    target = choose_node_apart(design, vm, chain([targets[0].id], alternatives), designed_neighbours(design))
    assert target is not None
    migration = Action(kind=ActionKind.MIGRATE, target=vm.id, to=target)
    return Scenario(id="document-migration", name="Live Migration", sequence=(migration,))


def _fits(design: Design, target: Node, vm: VirtualMachine) -> bool:
    """Whether the target can receive the VM with its currently assigned memory."""
    if misfit(design, target, vm):
        return False
    held = {share.vm: share.assigned_mib for share in share_out(design.node(vm.node), design.vms_on(vm.node))}
    return can_receive(target, design.vms_on(target.id), vm, held[vm.id])


def simulate_migration(design: Design) -> tuple[Timeline | None, Message | None]:
    """Return the run of the typical migration, or why there is none."""
    scenario = typical_migration(design)
    if scenario is None:
        return None, msg("The design has no clustered VM at the primary site, or no server at the secondary site.")
    return try_migration(design, scenario)


def try_migration(design: Design, scenario: Scenario) -> tuple[Timeline | None, Message | None]:
    try:
        return run(design, scenario), None
    except SimulationRefused as refused:
        return None, refused.message
