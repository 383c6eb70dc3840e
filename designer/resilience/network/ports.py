"""The firewall ports that a design needs between its nodes, for the rules, their fix, the runbook and the document."""

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import nodes_replicate
from designer.model.design import Design
from designer.model.link import NetworkLink, NetworkRole, PortUse
from designer.model.reference.limits import PORTS
from designer.model.replica import ReplicaAuthentication, ReplicaProduct

MANAGEMENT_PORTS = msg(
    "For installation and failover, also open WinRM and RPC between the sites: {ports}.",
    ports=tuple(PORTS[use][1].value for use in (PortUse.WINRM, PortUse.RPC, PortUse.DYNAMIC)),
)
"""The procedures of Hyper-V Replica manage both clusters from one node."""

PURPOSES = {
    PortUse.HEARTBEAT: msg("Cluster heartbeat"),
    PortUse.JOIN: msg("Cluster service, when a server joins"),
    PortUse.RPC: msg("RPC endpoint mapper, for cluster management"),
    PortUse.NETBIOS: msg("NetBIOS name service"),
    PortUse.DYNAMIC: msg("Dynamic RPC ports"),
    PortUse.DYNAMIC_UDP: msg("Dynamic ports of the Cluster service"),
    PortUse.SMB: msg("SMB: shared volumes, file share witness and administration"),
    PortUse.ICMP: msg("Cluster validation"),
    PortUse.REPLICA_HTTP: msg("Hyper-V Replica"),
    PortUse.REPLICA_HTTPS: msg("Hyper-V Replica"),
    PortUse.WINRM: msg("WS-Management, for managing the storage"),
    PortUse.LIVE_MIGRATION: msg("Live Migration"),
}
_REPLICA_PORTS = {
    ReplicaAuthentication.KERBEROS: PortUse.REPLICA_HTTP,
    ReplicaAuthentication.CERTIFICATE: PortUse.REPLICA_HTTPS,
}


def needed_ports(design: Design, link: NetworkLink | None = None) -> tuple[PortUse, ...]:
    """Return the ports that the nodes use, or those that they use over one link."""
    if link is not None and design.replica is not None:
        is_known = design.replica.product is ReplicaProduct.HYPER_V
        return (_REPLICA_PORTS[design.replica.authentication],) if is_known else ()
    migration = {network.id for network in design.networks if NetworkRole.LIVE_MIGRATION in network.roles}
    if link is not None and link.networks:
        migration &= set(link.networks)
    is_used = {PortUse.LIVE_MIGRATION: bool(migration), PortUse.WINRM: nodes_replicate(design)}
    return tuple(use for use in PortUse if is_used.get(use, use not in _REPLICA_PORTS.values()))


def smb_direct_note(design: Design) -> Message | None:
    """Name the port that depends on the adapters' kind of RDMA, which a design need not record (S161)."""
    return msg("SMB Direct on iWARP adapters also needs TCP 5445.") if nodes_replicate(design) else None
