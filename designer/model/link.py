"""Networks and links: replication between arrays, IP between sites, SAN within a site, and witness paths."""

from enum import StrEnum
from typing import Annotated

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText
from designer.model.addresses import Address, AddressText, Subnet, addresses_in, subnets_in
from designer.model.value_kind import SetValues

_STANDARD_MTU, _FRAME_OVERHEAD = 1500, 22

RENTED_MBIT = (100, 200, 500, 1000, 2000, 5000, 10_000, 25_000, 40_000, 100_000)
"""The usual rates of a rented Ethernet circuit."""


class NetworkRole(StrEnum):
    """What a cluster network carries."""

    CLIENT = "client"
    HEARTBEAT = "heartbeat"
    LIVE_MIGRATION = "live-migration"
    CSV = "csv"
    MANAGEMENT = "management"
    VM = "vm"
    STORAGE = "storage"
    REPLICATION = "replication"
    ISCSI = "iscsi"


class Rdma(StrEnum):
    """Remote direct memory access for SMB on a network."""

    NONE = "none"
    ROCE = "roce"
    IWARP = "iwarp"


class SanProtocol(StrEnum):
    """How nodes reach arrays."""

    FC = "fc"
    ISCSI = "iscsi"


class Network(Frozen):
    """A network with its roles; without a ``vlan`` it is untagged.

    ``stretched`` says that ``subnet`` spans both sites. Otherwise the secondary site has ``secondary_subnet``.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    roles: tuple[NetworkRole, ...] = Field(min_length=1)
    subnet: str = Field(default="", max_length=80)
    secondary_subnet: str = Field(default="", max_length=80)
    gateway: Annotated[bool, INDIVIDUAL] = False
    stretched: bool = True
    vlan: Annotated[int | None, INDIVIDUAL] = Field(default=None, ge=1, le=4094)
    mtu: int = Field(default=_STANDARD_MTU, ge=1280, le=9216)
    rdma: Rdma = Rdma.NONE
    gateway_address: AddressText = ""
    """The gateway in each of its subnets; where there is none, the first free address is proposed."""

    @property
    def subnets(self) -> tuple[Subnet, ...]:
        """The entered subnets that are in use."""
        return subnets_in(self.subnet) if self.stretched else self.listed_subnets

    @property
    def listed_subnets(self) -> tuple[Subnet, ...]:
        """All entered subnets, also one that only other variants use."""
        return subnets_in(f"{self.subnet} {self.secondary_subnet}")

    @property
    def gateways(self) -> tuple[Address, ...]:
        return addresses_in(self.gateway_address)

    @property
    def switch_mtu(self) -> int:
        """The least MTU of a switch that may count header, tag and checksum. Every switch passes standard frames."""
        return self.mtu + _FRAME_OVERHEAD if self.mtu > _STANDARD_MTU else self.mtu

    @property
    def is_for_vms(self) -> bool:
        """Whether only guests use the network, so that nodes need no adapter on it."""
        return set(self.roles) == {NetworkRole.VM}

    @property
    def is_routed(self) -> bool:
        """Whether each site has a subnet with a route to the other's. Storage traffic is never routed."""
        return not self.stretched and not set(self.roles) <= {NetworkRole.STORAGE, NetworkRole.ISCSI}

    @property
    def is_clustered(self) -> bool:
        """Whether the cluster uses the network, and so sends heartbeats over it."""
        return not set(self.roles) <= {NetworkRole.VM, NetworkRole.REPLICATION, NetworkRole.ISCSI}


class LinkProtocol(StrEnum):
    """Transport of a replication link (docs/model/links.md)."""

    FC = "fc"
    FCIP = "fcip"
    ISCSI = "iscsi"
    SRDF_GIGE = "srdf-gige"
    SMB = "smb"
    IP = "ip"


PLAIN_IP_PROTOCOLS = frozenset({LinkProtocol.ISCSI, LinkProtocol.SMB, LinkProtocol.IP})
"""Transports whose link is an ordinary IP network, which carries the others of them too."""

IP_PROTOCOLS = PLAIN_IP_PROTOCOLS | {LinkProtocol.FCIP, LinkProtocol.SRDF_GIGE}
"""Transports that can run over an inter-site IP link."""


class PortUse(StrEnum):
    """Cluster traffic that a firewall between the sites must allow."""

    HEARTBEAT = "heartbeat"
    JOIN = "join"
    RPC = "rpc"
    NETBIOS = "netbios"
    DYNAMIC = "dynamic"
    DYNAMIC_UDP = "dynamic-udp"
    SMB = "smb"
    ICMP = "icmp"
    REPLICA_HTTP = "replica-http"
    REPLICA_HTTPS = "replica-https"
    WINRM = "winrm"
    LIVE_MIGRATION = "live-migration"


class ReplicationLink(Frozen):
    """All replication paths between two arrays. ``rate_mbit`` is the total bandwidth over ``paths`` independent paths.

    ``shares_host_fabric`` means that the replication ports are on the host fabrics (ST25); with switches the cables
    decide that. ``carried_by`` names the IP link that carries this one (any but Fibre Channel); they share bandwidth
    and failures. None means a dedicated link; dedicated links in a common cable path share a ``route``. With switches,
    the routes that carry a replication network carry the link too: see
    :mod:`designer.infrastructure.topology.carriers`. Arrays need no such network: ``shares_routes`` puts their IP
    replication on the routes. ``host_isl_mbit`` is the generated speed of the inter-switch links that Fibre Channel
    hosts need beside IP replication; None is that of their adapters.

    ``round_trips`` is per mirrored write; None uses the protocol's minimum. The link is sized for peak writes plus
    the workload's growth and ``safety_percent``, at ``utilisation_percent``; ``compression`` is the gateways' ratio
    (docs/model/links.md).
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    a: IdText
    b: IdText
    rate_mbit: int = Field(default=4000, ge=1, le=10_000_000)
    rtt_us: int = Field(default=1000, ge=0, le=10_000_000)
    distance_km: int = Field(default=0, ge=0, le=40_000)
    paths: int = Field(default=2, ge=1, le=64)
    protocol: LinkProtocol = LinkProtocol.FC
    shares_host_fabric: bool = False
    route: str = Field(default="", max_length=120)
    carried_by: IdText | None = None
    shares_routes: bool = False
    host_isl_mbit: int | None = Field(default=None, ge=1, le=10_000_000)
    round_trips: int | None = Field(default=None, ge=1, le=8)
    safety_percent: int = Field(default=20, ge=0, le=1000)
    utilisation_percent: int = Field(default=80, ge=1, le=100)
    compression: float = Field(default=1.0, ge=1, le=100)
    owned: Annotated[bool, INDIVIDUAL] = False
    set_values: SetValues = ()

    @property
    def carrier(self) -> str | None:
        """Id of the IP link that carries this one; always None for Fibre Channel."""
        return self.carried_by if self.protocol in IP_PROTOCOLS else None


class NetworkLink(Frozen):
    """An inter-site IP link and the cluster networks that it carries. ``route`` names a shared cable path.

    ``open_ports`` lists the allowed ports and applies only if ``firewalled`` is set. ``switches`` are those at its
    ends ``a`` and ``b``; a link without them is reached from every switch of its sites.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    a: IdText
    b: IdText
    networks: tuple[IdText, ...] = ()
    rate_mbit: int = Field(default=1000, ge=1, le=10_000_000)
    rtt_us: int = Field(default=1000, ge=0, le=10_000_000)
    distance_km: int = Field(default=0, ge=0, le=40_000)
    route: str = Field(default="", max_length=120)
    firewalled: bool = False
    open_ports: tuple[PortUse, ...] = ()
    switches: tuple[()] | tuple[IdText, IdText] = ()
    owned: Annotated[bool, INDIVIDUAL] = False
    set_values: SetValues = ()


class SanLink(Frozen):
    """A node's host paths to an array through the fabrics of its site; ``paths`` counts host adapter × fabric paths.

    ``carried_by`` names the replication link whose fibres carry paths to the other site's array; they fail with it.
    iSCSI paths run over the routes instead.
    """

    id: IdText
    node: IdText
    array: IdText
    paths: int = Field(default=2, ge=1, le=64)
    rate_mbit: int = Field(default=8000, ge=1, le=1_000_000)
    carried_by: IdText | None = None


class WitnessPath(Frozen):
    """A site's path to the witness, independent of the inter-site link; carries witness traffic only."""

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    site: IdText
    rtt_us: int = Field(default=5000, ge=0, le=10_000_000)
