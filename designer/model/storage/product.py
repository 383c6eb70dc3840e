"""The record that describes a storage product. The records themselves are in ``catalogue``."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, capitalised
from designer.model.architecture import Architecture
from designer.model.array import ArrayFamily, PairState, ReplicationLicence, ReplicationMode, ReplicationTechnology
from designer.model.era import Era
from designer.model.link import LinkProtocol
from designer.model.policy import EnablerProduct, WithoutMediator
from designer.model.reference.limits import Limit
from designer.model.site import SiteRole

_PREFERRED_CONTINUES = Limit(WithoutMediator.PREFERRED_CONTINUES)


class Switching(StrEnum):
    """Who makes a volume writable at the other site.

    ``ENABLER``: a Cluster Enabler resource swaps the arrays' roles. ``CLUSTER``: the nodes replicate, and the direction
    follows the volume's owner. ``BOTH_ACTIVE``: nobody, because both arrays present the volume. ``POOL``: nobody,
    because the copies lie on the nodes' own drives in one pool. ``CLUSTER_POOLS``: as ``CLUSTER``, between a pool at
    each site. ``EXTERNAL``: a product outside the cluster. ``NONE``: nobody, because the volume has one copy.
    """

    ENABLER = "enabler"
    CLUSTER = "cluster"
    BOTH_ACTIVE = "both-active"
    POOL = "pool"
    CLUSTER_POOLS = "cluster-pools"
    EXTERNAL = "external"
    NONE = "none"


class HostPaths(StrEnum):
    """Whether each node has paths to both arrays or only to the one at its site."""

    UNIFORM = "uniform"
    LOCAL = "local"


class Arbitration(Struct, frozen=True):
    """How two active arrays decide which one continues when they lose contact.

    ``mediator`` is the vendor's name for the arbiter, and ``in_cloud`` whether it is also offered as a cloud service.
    With ``races``, the first array to reach the mediator wins and the preference is only a head start. With
    ``may_lack_preference``, a volume can have no preferred side, so that either array can win. With
    ``keeps_preference`` the preference outlasts a failover; otherwise the survivor becomes the preferred array.
    ``serves_both`` is false where the paths to the other array only stand by. ``io_pause_s`` is how long I/O stops
    during the arbitration, and ``mediator_port`` the mediator's TCP port, if known.

    Without ``resumes_after_failover``, an administrator must restart replication once the other array has taken over.
    With ``prefer_needs_mediator``, the preferred array can be changed only through the mediator.

    With every product, an array stops if it loses its peer and the mediator at once, because the peer may have taken
    over. No vendor confirms this without contradiction, so it is presented as an assumption. ``without_mediator``
    applies to arrays that never had a mediator or lost it earlier. With ``waits_for_lost_mediator``, it applies only
    to the first of those: arrays that have lost their mediator keep relying on it, until an administrator disables it.

    NetApp's failure scenarios (S85) let the preferred site continue without the mediator, whereas its troubleshooting
    page (S84) has the volume wait for an administrator. The first is followed if the mediator was lost earlier, and
    otherwise the second, which is more cautious.

    Pure's preference is a setting of the pod (S80), and is taken to hold again after a failover. NetApp's survivor
    becomes the preferred array (S85). That is assumed for the other products too, because it is the more cautious
    result: until an administrator moves the preference back, the cluster and the arrays prefer different sites.
    """

    mediator: str
    io_pause_s: Limit[int]
    races: bool = False
    serves_both: bool = True
    in_cloud: bool = False
    host_paths: tuple[HostPaths, ...] = (HostPaths.UNIFORM, HostPaths.LOCAL)
    max_mediator_rtt_us: Limit[int] | None = None
    keeps_preference: bool = False
    mediator_port: int | None = None
    resumes_after_failover: bool = True
    without_mediator: Limit[WithoutMediator] = _PREFERRED_CONTINUES
    may_lack_preference: bool = False
    prefer_needs_mediator: bool = False
    waits_for_lost_mediator: bool = False

    @property
    def needs_mediator(self) -> bool:
        """Whether an array continues alone only with the mediator's consent, even if it is preferred."""
        return self.without_mediator.value is WithoutMediator.BOTH_STOP

    @property
    def falls_back_to_preference(self) -> bool:
        """Whether arrays that lose their mediator agree that the preferred one continues if they are separated."""
        return not (self.needs_mediator or self.waits_for_lost_mediator)


class Vocabulary(Struct, frozen=True):
    """The product's own words: for the unit that is replicated, for the two roles, and for the pair states.

    States that ``states`` does not list keep their SRDF names. ``unmediated`` lists those whose name differs if the
    arrays have no mediator.
    """

    unit: Message | str
    source: Message | str
    target: Message | str
    states: tuple[tuple[PairState, str], ...] = ()
    unmediated: tuple[tuple[PairState, str], ...] = ()

    def state(self, state: PairState) -> str:
        return dict(self.states).get(state, state.value)


class StorageProduct(Struct, frozen=True):
    """Everything that the program knows about one way of keeping a volume at two sites.

    ``id`` is the value of ``new --storage``. ``families`` are the arrays that offer it; empty means any. ``array`` is
    the family and model of the arrays in a new design, and ``protocol`` the transport of its replication link; a pool
    has neither. ``max_rtt_us`` applies to synchronous replication. ``licences`` gives the array licence for each mode.
    ``resumes`` is whether replication restarts automatically when the link returns. ``uses_csv`` is whether a new
    design puts its VMs on Cluster Shared Volumes.
    """

    id: str
    label: str
    technology: ReplicationTechnology
    switching: Switching
    words: Vocabulary
    sources: tuple[str, ...]
    families: frozenset[ArrayFamily] = frozenset()
    array: tuple[ArrayFamily, str] | None = None
    protocol: LinkProtocol | None = LinkProtocol.FC
    enabler: EnablerProduct = EnablerProduct.NONE
    arbitration: Arbitration | None = None
    max_rtt_us: Limit[int] | None = None
    max_async_rtt_us: Limit[int] | None = None
    licences: tuple[tuple[ReplicationMode, ReplicationLicence], ...] = ()
    resumes: bool = False
    uses_csv: bool = True
    first_era: Era = Era.W2008R2
    usual_era: Era = Era.W2025
    """The Windows version of a new design, unless the user names one."""
    tcp_ports: tuple[int, ...] = ()
    """The ports that must be open between the arrays, in both directions; empty if none is known."""
    has_iscsi: bool = True
    """Whether nodes can reach its arrays, if it has any, over iSCSI."""
    ip_protocol: LinkProtocol = LinkProtocol.IP
    """The transport that takes the place of Fibre Channel in a design with iSCSI."""
    architecture: Architecture = Architecture.STRETCHED
    translated_label: Message | None = None
    label_suffix: str = ""
    """What follows the node counts in the label of a variant."""
    pooled_sites: frozenset[SiteRole] = frozenset()
    """The sites of an unstretched design whose cluster has Storage Spaces Direct in place of an array."""
    mirror_creates_copy: bool = False
    """Whether the runbook's step that mirrors a volume also creates it on the other array."""
    short_label: str = ""
    """What names it in the label of a variant, where ``label`` is too long for that."""
    plain_words: Message | None = None
    """What the client reads instead of ``label``, where that is our own name for any vendor's product."""

    @property
    def name(self) -> Message | str:
        """What the documents call it within a sentence."""
        return self.plain_words or self.label

    @property
    def opening_name(self) -> Message | str:
        """What the documents call it at the start of a sentence or a cell."""
        return capitalised(self.plain_words) if self.plain_words else self.label

    @property
    def plain_id(self) -> str:
        """The id of the same product on arrays."""
        return self.id.partition("-s2d")[0]

    @property
    def replicates_vms(self) -> bool:
        """Whether VMs are replicated to a second cluster, and no volume has a second copy."""
        return self.architecture is Architecture.TWO_CLUSTERS

    @property
    def is_for_one_site(self) -> bool:
        return self.architecture is Architecture.ONE_SITE

    @property
    def title(self) -> Message | str:
        """The label, translated unless it is a product's name."""
        return self.translated_label or self.label

    @property
    def is_identified(self) -> bool:
        """Whether the label names a product; array-based replication on an unknown family does not."""
        return self.technology is not ReplicationTechnology.ARRAY or bool(self.families)

    def licence(self, mode: ReplicationMode) -> ReplicationLicence | None:
        """Return the licence that an array needs to replicate in this mode, or None."""
        return dict(self.licences).get(mode)

    def longest_rtt_us(self, mode: ReplicationMode) -> Limit[int] | None:
        """Return the highest supported latency; None if no limit is known."""
        return self.max_async_rtt_us if mode is ReplicationMode.ASYNC and not self.arbitration else self.max_rtt_us
