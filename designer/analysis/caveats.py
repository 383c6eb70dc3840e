"""Simplifications that flatter a design's figures, and cautious assumptions where the vendors leave a result open.

Each is shown beside the figures that it affects, once in a document, and only for designs it applies to.
"""

from collections.abc import Callable
from enum import Enum, auto

from msgspec import Struct

from designer.analysis.rules.vm_limits import start_obstacles
from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.storage.pool_quorum import copies_per_node, has_four_copies
from designer.infrastructure.storage.racks import spans_racks
from designer.infrastructure.storage.selection import arbitrated_volumes, array_volumes, replica_volumes
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.link import Rdma
from designer.model.policy import MigrationTransport
from designer.model.products import mediator_of
from designer.model.replica import ReplicaProduct
from designer.model.services import services_of
from designer.model.unknowns import Unknown, has_unknown_witness, unknowns_of
from designer.resilience.cluster.storage_affinity import storage_affinity_of
from designer.resilience.failover.replica_failover import network_change_us
from designer.resilience.failover.resync import full_copies
from designer.resilience.network.migration_options import saving_percent, transport_of
from designer.resilience.network.migration_path import adapter_mbit, migration_order

_COMPRESSION_GAINS_UP_TO_MBIT = 10_000


class Result(Enum):
    """The figures that a caveat can affect. ``SURVIVAL`` is whether the VMs can run at all."""

    RECOVERY = auto()
    MIGRATION = auto()
    AVAILABILITY = auto()
    RESYNC = auto()
    SURVIVAL = auto()


def _times_include_network_change(design: Design) -> bool:
    return design.replica is not None and network_change_us(clusters_of(design)) > 0


def _changes_addresses(design: Design) -> bool:
    """With switches the VMs have networks of their own; otherwise they are where the gateway is."""
    own = [network for network in design.networks if network.is_for_vms and design.switches]
    return not all(network.stretched for network in own or (it for it in design.networks if it.gateway))


def _compresses_on_fast_network(design: Design) -> bool:
    """Whether compression is credited with a gain on a network where practitioners advise SMB instead (S534)."""
    if not design.vms or transport_of(design) is not MigrationTransport.COMPRESSION or not saving_percent(design):
        return False
    networks = migration_order(design, None)
    if not networks:
        return False
    fastest_mbit = max(adapter_mbit(node, Down(), networks[0].id) for node in design.nodes)
    return networks[0].rdma is not Rdma.NONE or fastest_mbit > _COMPRESSION_GAINS_UP_TO_MBIT


def has_synchronous_replica(design: Design) -> bool:
    return any(lun.mode is ReplicationMode.SYNC for lun in replica_volumes(design))


class Caveat(Struct, frozen=True):
    """One simplification, the results that it flatters, and the test for the designs that it concerns."""

    id: str
    affects: tuple[Result, ...]
    applies: Callable[[Design], bool]
    text: Message


_FAILOVER = (Result.RECOVERY, Result.AVAILABILITY)

CAVEATS: tuple[Caveat, ...] = (
    Caveat(
        "unknown-storage",
        (*_FAILOVER, Result.MIGRATION, Result.SURVIVAL),
        lambda design: Unknown.STORAGE in unknowns_of(design),
        msg(
            "The storage is unknown. These figures assume two arrays that mirror every volume synchronously and can "
            "both write to it. The real storage may behave quite differently."
        ),
    ),
    Caveat(
        "unknown-replication-mode",
        (*_FAILOVER, Result.MIGRATION, Result.SURVIVAL),
        lambda design: Unknown.REPLICATION_MODE in unknowns_of(design),
        msg(
            "The replication mode is unknown. These figures assume synchronous replication. With asynchronous "
            "replication, a failover to the other site can lose data."
        ),
    ),
    Caveat(
        "unknown-memory",
        (*_FAILOVER, Result.MIGRATION, Result.SURVIVAL),
        lambda design: Unknown.HOST_MEMORY in unknowns_of(design),
        msg("The memory of some servers is unknown. These figures assume the placeholder that Properties shows."),
    ),
    Caveat(
        "unknown-witness-type",
        (*_FAILOVER, Result.SURVIVAL),
        has_unknown_witness,
        msg("It is not known whether the cluster has a witness. These figures assume that it has none."),
    ),
    Caveat(
        "unknown-witness",
        (*_FAILOVER, Result.SURVIVAL),
        lambda design: Unknown.WITNESS_LOCATION in unknowns_of(design),
        msg("The location of the witness is unknown. These figures assume that it is outside both sites."),
    ),
    Caveat(
        "application-start",
        _FAILOVER,
        lambda design: bool(design.vms) and not _times_include_network_change(design),
        msg(
            "Recovery times end when the guest has booted. Add the time that applications and databases need to start."
        ),
    ),
    Caveat(
        "application-start-after-network-change",
        _FAILOVER,
        lambda design: bool(design.vms) and _times_include_network_change(design),
        msg(
            "Recovery times end when the guest has booted or, after a failover to the other site, when clients can "
            "reach it there. Add the time that applications and databases need to start."
        ),
    ),
    Caveat(
        "services",
        _FAILOVER,
        lambda design: bool(services_of(design)),
        msg("The times of a service's takeover are assumptions, and count in neither simulations nor annual downtime."),
    ),
    Caveat(
        "vm-limits",
        (*_FAILOVER, Result.MIGRATION, Result.SURVIVAL),
        lambda design: any(start_obstacles(design)),
        msg(
            "Some VMs cannot run as they are entered; see the findings. The results assume that this is resolved "
            "before the VMs are created, as the runbook requires."
        ),
    ),
    Caveat(
        "dns-update",
        _FAILOVER,
        lambda design: design.is_stretched and _changes_addresses(design),
        msg("The client network is not stretched: the time to re-address VMs and for DNS caches to expire is extra."),
    ),
    Caveat(
        "replica-times",
        _FAILOVER,
        lambda design: design.replica is not None and design.replica.product is ReplicaProduct.HYPER_V,
        msg(
            "The times to fail over and re-address a replica are assumptions. VMs are failed over one after another, "
            "and have no common recovery point."
        ),
    ),
    Caveat(
        "other-replication",
        _FAILOVER,
        lambda design: design.replica is not None and design.replica.product is ReplicaProduct.OTHER,
        msg(
            "The times to fail over and re-address the replicas are entered or assumed, not the vendor's figures. The "
            "replication product's own servers, ports and limits are not modelled; see its documentation."
        ),
    ),
    Caveat(
        "storage-replica",
        _FAILOVER,
        lambda design: bool(replica_volumes(design)),
        msg(
            "Storage Replica is assumed to fail over as fast as SAN replication. The I/O pause of a volume move is "
            "an assumption too."
        ),
    ),
    Caveat(
        "replica-partition",
        (Result.RECOVERY,),
        has_synchronous_replica,
        msg(
            "When all inter-site links fail, a Storage Replica source is assumed to acknowledge writes alone until its "
            "site loses quorum. This is the cautious result: Microsoft states that synchronous replication loses no "
            "data, but also that a source continues without its destination, and does not describe this interval. "
            "Test it before production."
        ),
    ),
    Caveat(
        "metro-arbitration",
        _FAILOVER,
        lambda design: bool(arbitrated_volumes(design)),
        msg(
            "A race between the arrays is assumed to go to the preferred one, and their I/O pause not to delay the "
            "restart of VMs."
        ),
    ),
    Caveat(
        "metro-isolated-array",
        _FAILOVER,
        lambda design: mediator_of(design) is not None and bool(arbitrated_volumes(design)),
        msg(
            "An array that loses its peer and the mediator at once is assumed to stop, even the preferred one. This is "
            "the cautious result; not every vendor confirms it."
        ),
    ),
    Caveat(
        "metro-no-preference",
        _FAILOVER,
        lambda design: any(lacks_preference(lun) for lun in design.luns),
        msg(
            "Either array can win a volume without a preferred side. The figures assume that the array away from the "
            "site that normally keeps quorum wins. That is the worse ending, unless the site with quorum fails next: a "
            "volume stops whenever the winner's site fails before the copies are in sync again."
        ),
    ),
    Caveat(
        "campus-loss",
        (Result.AVAILABILITY,),
        spans_racks,
        msg(
            "The availability counts the two racks as independent sites. It does not cover a power failure or a "
            "disaster that strikes the whole campus."
        ),
    ),
    Caveat(
        "pool-repair",
        (Result.AVAILABILITY,),
        lambda design: bool(design.pools),
        msg(
            "Failures of single drives are not counted, and a server that returns is assumed to have current copies "
            "at once. In reality the pool has fewer copies until its repair ends."
        ),
    ),
    Caveat(
        "pool-four-copies",
        (*_FAILOVER, Result.SURVIVAL),
        lambda design: has_four_copies(design) and copies_per_node(design) == 1,
        msg(
            "Four copies are taken to survive a rack and then one drive or server, as Microsoft states. Its general "
            "rule of pool quorum disagrees, and one laboratory had to force quorum on the last server and bring the "
            "volumes online by hand. Test this before production."
        ),
    ),
    Caveat(
        "rack-tie-break",
        (*_FAILOVER, Result.SURVIVAL),
        spans_racks,
        msg(
            "Neither rack can be preferred. Where votes are tied, the rack with the core group is assumed to continue; "
            "in reality it may be the other."
        ),
    ),
    Caveat(
        "pool-nested-mirror",
        (*_FAILOVER, Result.SURVIVAL),
        lambda design: spans_racks(design) and copies_per_node(design) > 1,
        msg(
            "Four copies on 1+1 are taken as a nested two-way mirror that survives a server and one more drive, as "
            "Microsoft describes it. Its campus deployment guide covers only 2+2. Test this before production."
        ),
    ),
    Caveat(
        "redirected-access",
        _FAILOVER,
        lambda design: any(lun.csv for lun in array_volumes(design)),
        msg("Redirected CSV access counts as no impact, although it slows I/O and loads the cluster network."),
    ),
    Caveat(
        "shared-storage",
        _FAILOVER,
        lambda design: bool(storage_affinity_of(design).users),
        msg(
            "Storage that several VMs share and only one site can write is assumed to stay with the first VM. In a "
            "real cluster a later failover can take it away from running VMs."
        ),
    ),
    Caveat(
        "other-causes",
        (Result.AVAILABILITY,),
        lambda design: bool(design.vms),
        msg("Downtime from administrator errors, guest patching, applications and attacks is not included."),
    ),
    Caveat(
        "saturated-link",
        (Result.RESYNC,),
        lambda design: any(copy.is_saturated for copy in full_copies(design, [lun.id for lun in design.luns])),
        msg(
            "VM writes saturate the replication link, so the resync time cannot be predicted. The simulation assumes "
            "that a tenth of the bandwidth is left for it."
        ),
    ),
    Caveat(
        "compression-speed",
        (Result.MIGRATION,),
        _compresses_on_fast_network,
        msg(
            "Above 10\u00a0Gbit/s or with RDMA, compression may save less than assumed, and SMB Direct is usually "
            "faster."
        ),
    ),
    Caveat(
        "idle-network",
        (Result.MIGRATION,),
        lambda design: bool(design.vms),
        msg(
            "Migration times assume that no guest or backup traffic uses the same links, and that the VM dirties "
            "memory at a steady rate."
        ),
    ),
)


def caveats(design: Design, result: Result | None = None) -> tuple[Caveat, ...]:
    """Return the caveats that apply to the design, all of them or those of one result."""
    return tuple(
        caveat for caveat in CAVEATS if (result is None or result in caveat.affects) and caveat.applies(design)
    )


def caveats_note(design: Design, result: Result) -> Message | None:
    """Return the sentences that belong beside a result, or None if no caveat applies."""
    applying = caveats(design, result)
    return sentences(*(caveat.text for caveat in applying)) if applying else None
