"""Whether the cluster keeps running during a piece of work, and after it.

While a server is drained, the others must have quorum, and each of its VMs must have a server to live-migrate to: one
that it can reach, that can use its disks, has the memory for it, and has a CPU that is not known to be older. After the
work, the cluster must have quorum, and every VM that runs today must be able to run where it then is.
"""

from collections.abc import Iterable

from msgspec import Struct

from designer.analysis.figures.migration_estimate import moves_of
from designer.base.ids import replace_by_id
from designer.comparison.plan.tasks import PlanTask
from designer.comparison.plan.work import Work
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import each_cluster, has_only_single_hosts, voting_clusters
from designer.model.design import Design
from designer.model.health import has_failed_witness
from designer.model.node import Node, NodeCondition
from designer.model.policy import QuorumMode
from designer.model.reference.cpu_generations import CpuOrder, cpu_order
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, held_mib, in_start_order
from designer.resilience.cluster.condition import at_start, case_of_loss
from designer.resilience.cluster.cpu_compatibility import cpu_obstacle
from designer.resilience.cluster.votes import count_votes, initial_quorum, settled_votes
from designer.resilience.failover.options import options
from designer.resilience.failover.placement import choose_option
from designer.resilience.network.migration_path import path_between


class StepOutage(Struct, frozen=True):
    """What stops. The ``homeless`` VMs have no server to run on, and the work itself needs the ``restarted`` off.

    ``has_other_cpus`` means that a server could not take the homeless VMs because of its CPU.
    """

    loses_quorum: bool = False
    homeless: frozenset[str] = frozenset()
    restarted: frozenset[str] = frozenset()
    has_other_cpus: bool = False

    def __bool__(self) -> bool:
        return self.is_avoidable or bool(self.restarted)

    def __or__(self, other: StepOutage) -> StepOutage:
        loses_quorum = self.loses_quorum or other.loses_quorum
        has_other_cpus = self.has_other_cpus or other.has_other_cpus
        return StepOutage(
            loses_quorum, self.homeless | other.homeless, self.restarted | other.restarted, has_other_cpus
        )

    @property
    def is_avoidable(self) -> bool:
        """Whether the same work might need no such outage at another time."""
        return self.loses_quorum or bool(self.homeless)


def outage_in(state: Design, off_today: frozenset[str]) -> StepOutage:
    """Return what does not run in this state of the cluster, apart from the VMs that cannot run today either."""
    clusters = () if has_only_single_hosts(state) else voting_clusters(state)
    loses_quorum = not all(initial_quorum(cluster).winners for cluster in clusters)
    return StepOutage(loses_quorum, at_start(state).idle - off_today)


def outage_of_drain(state: Design, node_id: str) -> StepOutage:
    """Return what stops while the server is drained and switched off."""
    cluster = next(cluster for cluster in each_cluster(state) if node_id in cluster.node_ids)
    if cluster.node(node_id).condition is NodeCondition.DOWN:
        return StepOutage()
    loses_quorum = len(cluster.nodes) > 1 and not _keeps_quorum_without(cluster, node_id)
    homeless = _unable_to_leave(cluster, node_id).intersection(vm.id for vm in state.vms)
    has_other_cpus = bool(homeless) and not all(fits_cpu(cluster.node(node_id), node) for node in cluster.nodes)
    return StepOutage(loses_quorum, homeless, has_other_cpus=has_other_cpus)


def restarts_of(task: PlanTask, before: Design, after: Design) -> StepOutage:
    """Return the VMs that the work itself needs to be shut down, in any order of the plan."""
    vms: Iterable[VirtualMachine] = ()
    changed = [vm for vm in map(before.find, task.ids) if isinstance(vm, VirtualMachine)]
    match task.work:
        case Work.REINSTALL | Work.VM_VERSION | Work.SAN_PROTOCOL | Work.REBUILD:
            vms = before.vms
        case Work.ARCHITECTURE if not before.is_single_site:
            vms = before.vms
        case Work.VM_HARDWARE:
            vms = changed
        case Work.COMPATIBILITY:
            vms = [vm for node_id in task.ids for vm in before.vms_on(node_id) if vm.is_vm]
        case Work.MOVE_VMS | Work.SPREAD_VMS:
            vms = [
                vm for vm in changed if not _can_migrate(after, after.node(vm.node), after.node(after.vm(vm.id).node))
            ]
    return StepOutage(restarted=frozenset(vm.id for vm in vms))


def _keeps_quorum_without(cluster: Design, node_id: str) -> bool:
    """Count the votes after a clean shutdown, during which dynamic quorum takes the server's vote away."""
    absent = frozenset({node_id, *(node.id for node in cluster.nodes if node.condition is NodeCondition.DOWN)})
    members = tuple(node.id for node in cluster.nodes if node.id not in absent)
    host = cluster.witness_host
    # A clustered VM takes the witness share along when it is live-migrated.
    is_host_clustered = host is not None and cluster.group_of(host.id) is not None
    if host is not None and is_host_clustered and members and cluster.vm(host.id).node in absent:
        moved_host = cluster.vm(host.id).evolve(node=members[0])
        cluster = cluster.evolve(vms=replace_by_id(cluster.vms, moved_host))
    down = Down(nodes=absent, witness=has_failed_witness(cluster))
    votes = settled_votes(cluster, members, down)
    has_voter = votes.of(members) > 0 or cluster.cluster.quorum.mode is QuorumMode.DISK_ONLY
    return has_voter and bool(count_votes(cluster, votes, down).winners)


def _unable_to_leave(cluster: Design, node_id: str) -> frozenset[str]:
    """Live-migrate the server's VMs one at a time, and return those that no other server takes."""
    start, source = at_start(cluster), cluster.node(node_id)
    running: dict[str, list[str]] = {node.id: [] for node in cluster.nodes}
    for vm_id, place in start.vms:
        if place is not None:
            running[place].append(vm_id)
    others = (node for node in cluster.nodes if node.id != node_id and node.condition is NodeCondition.UP)
    targets = tuple(node.id for node in others if _can_migrate(cluster, source, node))
    at_same_site = tuple(target for target in targets if cluster.site_by_node[target] == source.site)

    case, loads, held = case_of_loss(cluster, start, start.down), Loads(cluster, running.items()), held_mib(cluster)
    moves = moves_of(cluster)
    staying = set()
    for vm in in_start_order(cluster, cluster.vms_by_id(running[node_id])):
        needed_mib = max(vm.memory.startup_mib, held[vm.id]) + vm.memory.overhead_mib
        chosen = None
        if cluster.group_of(vm.id) is not None:
            chosen = choose_option(cluster, vm, (options(case, vm, at_same_site),), loads, mib=needed_mib)
            if chosen is None and (not vm.is_vm or moves.across(vm) is not None):
                chosen = choose_option(cluster, vm, (options(case, vm, targets),), loads, mib=needed_mib)
        if chosen is None:
            staying.add(vm.id)
        else:
            loads.add(vm, chosen.node)
    return frozenset(staying)


def _can_migrate(design: Design, source: Node, target: Node) -> bool:
    """Whether a network joins the two servers, and no known difference of their CPUs keeps a running VM from moving."""
    if source is target:
        return True
    return fits_cpu(source, target) and path_between(design, Down(), None, ends=(source, target)) is not None


def fits_cpu(source: Node, target: Node) -> bool:
    """What is unknown about the CPUs gets no verdict, and so is no obstacle."""
    is_unknown = source.cpu_vendor is target.cpu_vendor and cpu_order(source, target) is CpuOrder.UNKNOWN
    return is_unknown or cpu_obstacle(source, target) is None
