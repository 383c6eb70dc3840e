"""The mechanisms by which a design protects its VMs, for a document that explains them.

Each function reads the values that also decide the behaviour, and returns None if no single mechanism describes the
design, as with half of its volumes replicated asynchronously. The document then prints no explanation.
"""

from enum import Enum, auto

from designer.analysis.lookups import cluster_sites
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.recovery import Means
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.two_clusters.clusters import clusters_of, is_single_host
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.link import Network, NetworkRole
from designer.model.unknowns import has_unknown_failover
from designer.resilience.cluster.second_site import lacks_replication_path


class Copying(Enum):
    """How the VMs' data reaches the second site."""

    SYNCHRONOUS = auto()
    ASYNCHRONOUS = auto()
    REPLICAS = auto()  # whole VMs are copied to a second cluster


class ServerRecovery(Enum):
    """How the VMs of a failed server come back."""

    AT_OWN_SITE = auto()
    AT_OTHER_SITE = auto()
    AT_BOTH_SITES = auto()
    FROM_REPLICAS = auto()
    AFTER_FORCED_QUORUM = auto()


class SiteQuorum(Enum):
    """How the servers that outlast a site come to be allowed to run its VMs."""

    OWN_MAJORITY = auto()
    WITH_WITNESS = auto()
    FORCED = auto()


class Addresses(Enum):
    """What becomes of the VMs' IP addresses at the other site."""

    KEPT = auto()
    SUBNET_MOVED = auto()
    CHANGED = auto()


def copying_of(design: Design) -> Copying | None:
    if design.is_single_site or has_unknown_failover(design) or lacks_replication_path(design):
        return None
    if design.replica is not None:
        return Copying.REPLICAS if clusters_of(design).copied else None
    modes = {lun.mode for lun in protected_volumes(design)}
    if len(modes) != 1:
        return None
    return Copying.ASYNCHRONOUS if ReplicationMode.ASYNC in modes else Copying.SYNCHRONOUS


def has_uncopied_vms(design: Design) -> bool:
    """Whether some VMs have their disks at one site only."""
    if design.replica is not None:
        return len(clusters_of(design).copied) < len(design.vms)
    protected_ids = {lun.id for lun in protected_volumes(design)}
    return any(not vm.luns or not protected_ids.issuperset(vm.luns) for vm in design.vms)


def mirroring_kind(design: Design) -> type[StorageKind] | None:
    """Return the kind of storage that copies the volumes of a stretched cluster."""
    if copying_of(design) not in {Copying.SYNCHRONOUS, Copying.ASYNCHRONOUS}:
        return None
    kinds = {type(kind_of(design, lun)) for lun in protected_volumes(design)}
    return kinds.pop() if len(kinds) == 1 else None


def server_recovery(design: Design, failure: Effect) -> ServerRecovery | None:
    """Return None too if some of the VMs stay off."""
    means = failure.recovery.of_vms.means
    if failure.left_out or failure.off_as_configured or failure.paused_count or not failure.stopped_count:
        return None
    if means is Means.MANUAL and design.replica is not None and is_single_host(clusters_of(design).primary):
        return ServerRecovery.FROM_REPLICAS
    if means is Means.MANUAL and design.replica is None and failure.loses_quorum:
        return ServerRecovery.AFTER_FORCED_QUORUM
    if means >= Means.MANUAL:
        return None
    if failure.moved_count and failure.on_site_count:
        return ServerRecovery.AT_BOTH_SITES
    return ServerRecovery.AT_OTHER_SITE if failure.moved_count else ServerRecovery.AT_OWN_SITE


def site_quorum(variant: Assessment, site_loss: Effect) -> SiteQuorum | None:
    """Return None for two clusters, each of which has a quorum of its own."""
    if variant.design.replica is not None:
        return None
    if site_loss.loses_quorum:
        return SiteQuorum.FORCED
    votes = next(after.votes for after in variant.after_site_losses if after.effect.event == site_loss.event)
    if votes.left - votes.reaches_witness >= votes.need:
        return SiteQuorum.OWN_MAJORITY
    return SiteQuorum.WITH_WITNESS if votes.left >= votes.need else None


def addresses_of(design: Design) -> Addresses | None:
    if design.replica is not None:
        if design.replica.changes_addresses:
            return Addresses.CHANGED
        return Addresses.SUBNET_MOVED if clusters_of(design).moves_subnet else Addresses.KEPT
    networks = vm_networks(design)
    if not networks:
        return None
    return Addresses.KEPT if all(network.stretched for network in networks) else Addresses.CHANGED


def client_networks(design: Design) -> list[Network]:
    """Return the networks on which clients reach a stretched cluster."""
    if len(cluster_sites(design)) < 2:
        return []
    return [network for network in design.networks if NetworkRole.CLIENT in network.roles]


def vm_networks(design: Design) -> list[Network]:
    """Return the networks on which clients reach the VMs of a stretched cluster."""
    clients = client_networks(design)
    if clients and design.switches:
        return [network for network in design.networks if network.is_for_vms] or clients
    return clients
