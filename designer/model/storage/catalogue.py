"""One record for each storage product (docs/storage).

Most code reads a product's record instead of asking which product it is. The vendors' commands in the runbook are keyed
by product, and some modules name an array family or a Cluster Enabler, such as ``blueprint`` for its default arrays.
"""

from copy import replace

from designer.base.texts import msg, msg_in
from designer.model.architecture import Architecture
from designer.model.array import (
    MIRRORVIEW_FAMILIES,
    SRDF_FAMILIES,
    ArrayFamily,
    PairState,
    ReplicationLicence,
    ReplicationMode,
    ReplicationTechnology,
)
from designer.model.era import Era
from designer.model.link import LinkProtocol
from designer.model.policy import EnablerProduct, WithoutMediator
from designer.model.reference import limits
from designer.model.reference.limits import Limit, Standing
from designer.model.site import SiteRole
from designer.model.storage.product import Arbitration, HostPaths, StorageProduct, Switching, Vocabulary

_ASSUMED, _VERIFY = Standing.JUDGEMENT, Standing.TO_VERIFY
_SYNC, _ASYNC = ReplicationMode.SYNC, ReplicationMode.ASYNC
_SRDF_LICENCES = ((_SYNC, ReplicationLicence.SRDF_S), (_ASYNC, ReplicationLicence.SRDF_A))
_PAIR = Vocabulary(msg_in("replicated unit", "pair"), "R1", "R2")
_PREFERRED, _OTHER = msg_in("side of a volume", "Preferred"), msg_in("side of a volume", "Non-preferred")
_SOURCE, _DESTINATION = msg_in("side of a volume", "Source"), msg_in("side of a volume", "Destination")


def _states(synchronized: str, copying: str, stopped: str) -> tuple[tuple[PairState, str], ...]:
    """Name all pair states for a product that distinguishes only three."""
    named = {
        PairState.SYNCHRONIZED: synchronized,
        PairState.CONSISTENT: synchronized,
        PairState.SYNC_IN_PROGRESS: copying,
        PairState.R1_UPDATING: copying,
    }
    return tuple((state, named.get(state, stopped)) for state in PairState)


CLASSIC_ARRAY = (ArrayFamily.CLARIION, "CX4-240")
"""The array of the classic 2008 R2 cluster. A product names only a family."""

MIRRORVIEW_CE = StorageProduct(
    id="mirrorview-ce",
    label="MirrorView/CE",
    technology=ReplicationTechnology.ARRAY,
    switching=Switching.ENABLER,
    words=_PAIR,
    sources=("S33", "S37"),
    families=MIRRORVIEW_FAMILIES,
    array=(ArrayFamily.CLARIION, "CX4"),
    enabler=EnablerProduct.MIRRORVIEW_CE,
    max_rtt_us=limits.MIRRORVIEW_SYNC_RTT_US,
    max_async_rtt_us=limits.MIRRORVIEW_ASYNC_RTT_US,
    licences=((_SYNC, ReplicationLicence.MIRRORVIEW_S), (_ASYNC, ReplicationLicence.MIRRORVIEW_A)),
    uses_csv=False,
    usual_era=Era.W2012R2,
    ip_protocol=LinkProtocol.ISCSI,
)

SRDF_CE = StorageProduct(
    id="srdf-ce",
    label="SRDF/CE",
    technology=ReplicationTechnology.ARRAY,
    switching=Switching.ENABLER,
    words=_PAIR,
    sources=("S28", "S32"),
    families=SRDF_FAMILIES,
    array=(ArrayFamily.POWERMAX, "PowerMax"),
    enabler=EnablerProduct.SRDF_CE,
    licences=_SRDF_LICENCES,
    ip_protocol=LinkProtocol.SRDF_GIGE,
    uses_csv=False,
)

STORAGE_REPLICA = StorageProduct(
    id="storage-replica",
    label="Storage Replica",
    technology=ReplicationTechnology.STORAGE_REPLICA,
    switching=Switching.CLUSTER,
    words=Vocabulary(
        msg_in("replicated unit", "replication group"),
        _SOURCE,
        _DESTINATION,
        _states("Continuously Replicating", "Initial Block Copy", "Waiting for Destination"),
    ),
    sources=("S56",),
    array=(ArrayFamily.OTHER, "SAN"),
    protocol=LinkProtocol.SMB,
    max_rtt_us=limits.STORAGE_REPLICA_SYNC_RTT_US,
    resumes=True,
    first_era=Era.W2016,
)

SRDF_METRO = StorageProduct(
    id="srdf-metro",
    label="SRDF/Metro",
    technology=ReplicationTechnology.SRDF_METRO,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(
        msg_in("replicated unit", "pair"),
        "R1",
        "R2",
        ((PairState.SYNCHRONIZED, "ActiveActive"),),
        unmediated=((PairState.SYNCHRONIZED, "ActiveBias"),),
    ),
    sources=("S28", "S36"),
    families=frozenset({ArrayFamily.VMAX, ArrayFamily.POWERMAX}),
    array=(ArrayFamily.POWERMAX, "PowerMax"),
    arbitration=Arbitration("SRDF/Metro Witness", io_pause_s=Limit(15, (), _ASSUMED)),
    max_rtt_us=limits.SRDF_METRO_RTT_US,
    licences=((_SYNC, ReplicationLicence.SRDF_METRO),),
    ip_protocol=LinkProtocol.SRDF_GIGE,
)

VPLEX_METRO = StorageProduct(
    id="vplex-metro",
    label="VPLEX Metro",
    technology=ReplicationTechnology.VPLEX_METRO,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(
        msg_in("replicated unit", "consistency group"), _PREFERRED, _OTHER, _states("In sync", "Rebuilding", "Detached")
    ),
    sources=("S41",),
    array=(ArrayFamily.OTHER, "VPLEX"),
    arbitration=Arbitration(
        "VPLEX Witness",
        io_pause_s=Limit(15, (), _ASSUMED),
        waits_for_lost_mediator=True,  # S187
    ),
    max_rtt_us=limits.VPLEX_RTT_US,
    has_iscsi=False,
    resumes=True,
)

ACTIVECLUSTER = StorageProduct(
    id="activecluster",
    label="Pure ActiveCluster",
    short_label="ActiveCluster",
    technology=ReplicationTechnology.ACTIVECLUSTER,
    mirror_creates_copy=True,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(msg_in("replicated unit", "pod"), _PREFERRED, _OTHER, _states("Online", "Resyncing", "Offline")),
    sources=("S80", "S81"),
    families=frozenset({ArrayFamily.FLASHARRAY}),
    array=(ArrayFamily.FLASHARRAY, "FlashArray"),
    arbitration=Arbitration(
        "Mediator",
        io_pause_s=Limit(30, (), _VERIFY),
        races=True,
        may_lack_preference=True,
        keeps_preference=True,
        in_cloud=True,
    ),
    max_rtt_us=Limit(11_000, ("S81",), _VERIFY),
    resumes=True,
)

PEER_PERSISTENCE = StorageProduct(
    id="peer-persistence",
    label="HPE Peer Persistence",
    short_label="Peer Persistence",
    technology=ReplicationTechnology.PEER_PERSISTENCE,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(
        msg_in("replicated unit", "Remote Copy group"),
        msg_in("side of a volume", "Primary"),
        msg_in("side of a volume", "Secondary"),
        _states("Synced", "Syncing", "Stopped"),
    ),
    sources=("S82", "S83"),
    families=frozenset({ArrayFamily.ALLETRA}),
    array=(ArrayFamily.ALLETRA, "Alletra"),
    arbitration=Arbitration(
        "Quorum Witness",
        io_pause_s=Limit(30, (), _VERIFY),
        serves_both=False,
        resumes_after_failover=False,  # S182
        host_paths=(HostPaths.UNIFORM,),
    ),
    max_rtt_us=Limit(10_000, (), _VERIFY),
    resumes=True,
)

SNAPMIRROR_ACTIVE_SYNC = StorageProduct(
    id="snapmirror-active-sync",
    label="NetApp SnapMirror active sync",
    short_label="SnapMirror",
    technology=ReplicationTechnology.SNAPMIRROR_ACTIVE_SYNC,
    mirror_creates_copy=True,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(
        msg_in("replicated unit", "consistency group"),
        _PREFERRED,
        _OTHER,
        _states("InSync", "Transferring", "OutOfSync"),
    ),
    sources=("S84", "S85"),
    families=frozenset({ArrayFamily.ONTAP}),
    array=(ArrayFamily.ONTAP, "ONTAP"),
    protocol=LinkProtocol.IP,
    tcp_ports=(443, 3260, 11104, 11105),
    arbitration=Arbitration(
        "ONTAP Mediator",
        io_pause_s=Limit(15, ("S85",)),
        in_cloud=True,
        max_mediator_rtt_us=Limit(125_000, ("S84",)),
        mediator_port=31784,
        prefer_needs_mediator=True,  # S180
    ),
    max_rtt_us=Limit(10_000, ("S84",)),
    resumes=True,
)

POWERSTORE_METRO = StorageProduct(
    id="powerstore-metro",
    label="Dell PowerStore Metro",
    short_label="PowerStore",
    technology=ReplicationTechnology.POWERSTORE_METRO,
    mirror_creates_copy=True,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(
        msg_in("replicated unit", "metro volume"),
        _PREFERRED,
        _OTHER,
        _states("Active-Active", "Synchronizing", "Fractured"),
    ),
    sources=("S86",),
    families=frozenset({ArrayFamily.POWERSTORE}),
    array=(ArrayFamily.POWERSTORE, "PowerStore"),
    arbitration=Arbitration("PowerStore Witness", io_pause_s=Limit(15, (), _ASSUMED)),
    max_rtt_us=Limit(5000, (), _VERIFY),
    resumes=True,
)

ACTIVE_ACTIVE = StorageProduct(
    id="active-active",
    label="Generic active-active",
    short_label="active-active",
    plain_words=msg_in("unnamed product", "active-active replication"),
    technology=ReplicationTechnology.ACTIVE_ACTIVE,
    switching=Switching.BOTH_ACTIVE,
    words=Vocabulary(
        msg_in("replicated unit", "consistency group"),
        _PREFERRED,
        _OTHER,
        _states("Synchronized", "Synchronizing", "Suspended"),
    ),
    sources=(),
    array=(ArrayFamily.OTHER, "SAN"),
    arbitration=Arbitration(
        "Mediator",
        io_pause_s=Limit(30, (), _ASSUMED),
        without_mediator=Limit(WithoutMediator.PREFERRED_CONTINUES, (), _ASSUMED),
        may_lack_preference=True,
    ),
    max_rtt_us=Limit(5000, (), _ASSUMED),
    resumes=True,
)
"""Arrays of any other maker, with the longest pause and the lowest latency limit of the arrays above.

``product_of`` replaces these assumptions with what the design states.
"""

UNKNOWN_STORAGE = replace(
    ACTIVE_ACTIVE,
    id="unknown",
    label="Unknown storage",
    short_label="",
    translated_label=msg("Unknown storage"),
    plain_words=msg_in("unnamed product", "unknown storage"),
    array=(ArrayFamily.OTHER, ""),
    uses_csv=False,
)
"""The placeholder for existing storage that nobody has named. A simulation takes it for active-active arrays."""

S2D_CAMPUS = StorageProduct(
    id="s2d-campus",
    label="Storage Spaces Direct campus",
    short_label="S2D campus",
    technology=ReplicationTechnology.S2D_CAMPUS,
    switching=Switching.POOL,
    words=Vocabulary(msg("volume"), "", "", _states("Healthy", "In Service", "Degraded")),
    sources=("S87", "S88"),
    protocol=None,
    max_rtt_us=Limit(1000, ("S87", "S88")),
    resumes=True,
    first_era=Era.W2025,
)

S2D_STRETCH = replace(
    STORAGE_REPLICA,
    id="s2d-stretch",
    label="Storage Spaces Direct stretch",
    short_label="S2D stretch",
    technology=ReplicationTechnology.S2D_STRETCH,
    switching=Switching.CLUSTER_POOLS,
    sources=("S56", "S87", "S200"),
    array=None,
    first_era=Era.W2025,
)

RECOVERPOINT = StorageProduct(
    id="recoverpoint",
    label="RecoverPoint",
    technology=ReplicationTechnology.RECOVERPOINT,
    switching=Switching.EXTERNAL,
    words=_PAIR,
    sources=("S70",),
)

OTHER_ARRAYS = StorageProduct(
    id="other-arrays",
    label="Array-based replication",
    technology=ReplicationTechnology.ARRAY,
    switching=Switching.ENABLER,
    words=_PAIR,
    sources=(),
)
"""Arrays of a family whose replication product is unknown."""

NO_REPLICATION = StorageProduct(
    id="none",
    label="No replication",
    technology=ReplicationTechnology.ARRAY,
    translated_label=msg("No replication"),
    switching=Switching.NONE,
    words=Vocabulary(msg("volume"), "", ""),
    sources=(),
    array=(ArrayFamily.OTHER, "SAN"),
    protocol=None,
    architecture=Architecture.ONE_SITE,
)
"""One array at a single site."""

HYPER_V_REPLICA = replace(
    NO_REPLICATION,
    id="hyper-v-replica",
    label="Hyper-V Replica",
    translated_label=None,
    label_suffix=" Replica",
    sources=("S270",),
    first_era=Era.W2012,
    architecture=Architecture.TWO_CLUSTERS,
)
"""A cluster at each site, each on unreplicated storage. The hosts replicate VMs, so no volume has this product."""

OTHER_REPLICATION = replace(
    HYPER_V_REPLICA,
    id="other-replication",
    label="Third-party replication",
    translated_label=msg("Third-party replication"),
    label_suffix=" DR",
    sources=(),
    first_era=Era.W2008R2,
)
"""The same with backup software or asynchronous arrays, which the design names."""

OFFERED: tuple[StorageProduct, ...] = (
    ACTIVE_ACTIVE,
    ACTIVECLUSTER,
    PEER_PERSISTENCE,
    SNAPMIRROR_ACTIVE_SYNC,
    POWERSTORE_METRO,
    SRDF_METRO,
    VPLEX_METRO,
    STORAGE_REPLICA,
    S2D_CAMPUS,
    S2D_STRETCH,
    SRDF_CE,
    MIRRORVIEW_CE,
)
"""The products that a new stretched cluster can have. The first is the default, and names no vendor."""

NEUTRAL_PRODUCTS: tuple[StorageProduct, ...] = (ACTIVE_ACTIVE, STORAGE_REPLICA, S2D_CAMPUS, S2D_STRETCH)
"""Those of them that name no array vendor, which Propose variants tries. The active-active one is first."""

STORED_DEFAULT_ID = ACTIVECLUSTER.id
"""The product of a stored platform that names none. The fingerprints of issued versions rest on it."""

CHOICES: tuple[StorageProduct, ...] = (*OFFERED, HYPER_V_REPLICA, OTHER_REPLICATION, NO_REPLICATION)
"""All that a new design can have, in the order of the choice lists."""


PLACEHOLDERS: tuple[StorageProduct, ...] = (UNKNOWN_STORAGE,)
"""What a design can be on although nobody can choose it."""


def _on_pools(product: StorageProduct, *roles: SiteRole) -> StorageProduct:
    keeps_array = product.replicates_vms and len(roles) == 1
    return replace(
        product,
        id=f"{product.id}-s2d-{roles[0]}" if keeps_array else f"{product.id}-s2d",
        translated_label=msg("{product} with S2D", product=product.title) if product.replicates_vms else None,
        label=product.label if product.replicates_vms else "Storage Spaces Direct",
        array=product.array if keeps_array else None,
        first_era=Era.W2016,
        pooled_sites=frozenset(roles),
    )


ON_POOLS: tuple[StorageProduct, ...] = (
    _on_pools(NO_REPLICATION, SiteRole.PRIMARY),
    *(
        _on_pools(product, *roles)
        for product in (HYPER_V_REPLICA, OTHER_REPLICATION)
        for roles in ((SiteRole.PRIMARY, SiteRole.SECONDARY), (SiteRole.PRIMARY,), (SiteRole.SECONDARY,))
    ),
)
"""The unstretched choices with Storage Spaces Direct as the storage of a site, or of both."""

PRODUCTS: tuple[StorageProduct, ...] = (*OFFERED, RECOVERPOINT, OTHER_ARRAYS)

BETWEEN_POOLS = frozenset(product.technology for product in PRODUCTS if product.switching is Switching.CLUSTER_POOLS)
"""The technologies that can replicate a volume of a pool."""
