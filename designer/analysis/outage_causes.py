"""Why a failure harms a VM, and the remedy. Findings and the risks that remain share both."""

from enum import Enum, auto

from designer.base.texts import Message, msg
from designer.infrastructure.storage.failover_table import NO_COPY_ROW, DataLoss
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome, VmVerdict
from designer.resilience.evaluation.summary import Verdict


class Cause(Enum):
    """Why a VM stays down or loses writes."""

    NOT_CLUSTERED = auto()
    NO_NODE = auto()
    QUORUM = auto()
    MEMORY = auto()
    NO_OWNER = auto()
    NO_RESTART = auto()
    TIMEOUT = auto()
    DOMINO = auto()
    SHARED_STORAGE = auto()
    NO_STORAGE = auto()
    STALE_COPY = auto()
    SUSPENDED = auto()
    MANUAL_FAILOVER = auto()
    SPLIT_BRAIN = auto()
    DISCONNECTED = auto()
    PROCESSORS = auto()
    VERSION = auto()
    NO_COPY = auto()


def cause_of(design: Design, verdict: Verdict, vm: VmVerdict) -> Cause:
    """Return the first obstacle, in the evaluator's order."""
    lack = Cause[(vm.misfit or Misfit.MEMORY).name]
    if vm.outcome in {Outcome.M_T, Outcome.QT} and design.replica is not None:
        return Cause.MANUAL_FAILOVER if vm.started else lack
    if not design.is_stretched and (cause := _of_lost_site(design, verdict, vm)) is not None:
        return cause
    is_clustered = design.group_of(vm.vm) is not None
    is_stale = vm.data_loss in {DataLoss.SECONDS, DataLoss.SINCE_SUSPEND}
    obstacles = (
        (vm.disconnected, Cause.DISCONNECTED),
        (not is_clustered, Cause.NOT_CLUSTERED),
        (not verdict.quorum.standings, Cause.NO_NODE),
        (vm.row == NO_COPY_ROW, Cause.NO_COPY),
        (not verdict.quorum.winners and (design.is_stretched or vm.outcome is not Outcome.O), Cause.QUORUM),
        (vm.tied or (vm.outcome is Outcome.O and _may_not_follow_its_disks(design, verdict, vm)), Cause.NO_OWNER),
        (vm.broken, Cause.TIMEOUT),
        (vm.halted, Cause.DOMINO),
        (vm.bound, Cause.SHARED_STORAGE),
        (vm.outcome is Outcome.O, Cause.NO_STORAGE),
        (vm.outcome in AUTOMATIC and vm.has_no_room, lack),
        (vm.outcome is Outcome.T_SPLIT, Cause.SPLIT_BRAIN),
        (vm.over_limit or vm.by_settings, Cause.NO_RESTART),
        (vm.row == "D16", Cause.SUSPENDED),
        (vm.row in {"D7", "D12"} or (is_stale and vm.outcome in AUTOMATIC), Cause.STALE_COPY),
    )
    return next((cause for applies, cause in obstacles if applies), Cause.MANUAL_FAILOVER)


def _may_not_follow_its_disks(design: Design, verdict: Verdict, vm: VmVerdict) -> bool:
    """Whether copies of the VM's disks survive, but only at a site where it has no possible owner."""
    group = design.group_of(vm.vm)
    if group is None or group.hosts is None:
        return False
    owner_sites = {design.node(node_id).site for node_id in group.hosts}
    for lun_id in design.vm(vm.vm).luns:
        surviving = design.lun(lun_id).arrays - verdict.after.down.arrays
        copy_sites = {array.site for array in design.arrays if array.id in surviving}
        if copy_sites and copy_sites.isdisjoint(owner_sites):
            return True
    return False


def _of_lost_site(design: Design, verdict: Verdict, vm: VmVerdict) -> Cause | None:
    """Where the VM's site has no node or no array left, neither votes nor a clustered role would help."""
    workload, down = design.vm(vm.vm), verdict.after.down
    if all(node.id in down.nodes for node in design.nodes_in(design.node(workload.node).site)):
        return Cause.NO_NODE
    return Cause.NO_STORAGE if any(design.lun(key).arrays <= down.arrays for key in workload.luns) else None


_AT_ONE_SITE = {
    Cause.NO_NODE: msg("Plan to restore from backup on other servers."),
    Cause.QUORUM: msg("Give the cluster a voting witness that keeps working when a server fails."),
    Cause.NO_STORAGE: msg("Give every server redundant paths to the storage, and keep backups on separate storage."),
    Cause.MANUAL_FAILOVER: msg("Rehearse the manual failover."),
}


def remedy_for(cause: Cause, design: Design | None = None) -> Message:
    """Return the remedy that fits ``design``, by default a stretched cluster."""
    if design is None or design.is_stretched or cause not in _AT_ONE_SITE:
        return _remedy(cause)
    if cause is Cause.NO_STORAGE and each_cluster(design)[0].pools:
        return msg("Give every server the same drives and redundant networks, and keep backups outside the pool.")
    return _AT_ONE_SITE[cause]


def incompatibility_remedy(misfit: Misfit) -> Message:
    if misfit is Misfit.VERSION:
        return msg("Upgrade Windows Server on the older servers.")
    return msg("Use servers with more cores, or give the largest VMs fewer vCPUs.")


def _remedy(cause: Cause) -> Message:  # noqa: C901, PLR0911, PLR0912 - one return per cause
    match cause:
        case Cause.NOT_CLUSTERED:
            return msg("Make these VMs clustered roles.")
        case Cause.NO_NODE:
            return msg("Add a server at another site.")
        case Cause.QUORUM:
            return msg(
                "Place a voting witness at a third site, and connect every site to it. Assign the votes so that the "
                "servers that survive a failure keep a majority."
            )
        case Cause.MEMORY:
            return msg("Add memory to the servers that take over, or lower the VMs' startup memory.")
        case Cause.PROCESSORS | Cause.VERSION:
            return incompatibility_remedy(Misfit[cause.name])
        case Cause.NO_OWNER:
            return msg("Add possible owners that survive this failure.")
        case Cause.NO_RESTART:
            return msg(
                "Let these roles start automatically. Set their failover threshold and restart action so that they "
                "can fail over."
            )
        case Cause.TIMEOUT:
            return msg("Raise the resource's pending timeout above the time that it needs to come online.")
        case Cause.DOMINO:
            return msg(
                "Disable domino mode, unless you would rather stop the VMs than let them write without a second copy."
            )
        case Cause.SHARED_STORAGE:
            return msg("Give VMs that share storage the same possible owners, or give each its own LUN.")
        case Cause.NO_STORAGE:
            return msg(
                "Provide a second server that survives this failure and can reach a current copy of the storage."
            )
        case Cause.NO_COPY:
            return msg("Connect the sites with a link that carries replication.")
        case Cause.STALE_COPY:
            return msg("Replicate synchronously and keep the pairs synchronized.")
        case Cause.SUSPENDED:
            return msg(
                "Give both arrays their own path to a mediator at a third site, and keep a server with a path to the "
                "preferred array."
            )
        case Cause.MANUAL_FAILOVER:
            return msg(
                "Make failover between sites automatic, or provide a server that can run the VMs at the same site."
            )
        case Cause.DISCONNECTED:
            return msg("Team two ports, and cable them to different switches.")
        case Cause.SPLIT_BRAIN:
            return msg("Add an inter-site LAN link over a diverse route, so that one failure cannot split the cluster.")
