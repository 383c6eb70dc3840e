"""The SMB bandwidth limit, which keeps live migrations from crowding out a pool's traffic on the same RDMA ports.

The shares are those of Microsoft's example for converged ports (S240): SMB has half of their bandwidth, and live
migration 29 % of that half. Two ports of 25 Gbit/s thus give a limit of 7.25 Gbit/s. The runbook sets the limit, and
estimates and simulations keep to it. A cluster in service is not built by the runbook, and so has no such limit.
"""

from designer.model.design import Design
from designer.model.era import facts
from designer.model.link import NetworkRole, Rdma
from designer.model.node import Nic, Node
from designer.model.policy import MigrationTransport
from designer.model.reference import limits


def smb_limit_mbit(design: Design, node: Node) -> int | None:
    """Return the most that all of the node's live migrations together may send over SMB; None without a limit."""
    is_chosen = design.cluster.migration.transport is MigrationTransport.SMB
    if design.is_in_service or not (is_chosen and all(facts(era).migration_transports for era in design.eras)):
        return None
    converged_mbit = _converged_mbit(design, node)
    if not converged_mbit:
        return None
    smb_mbit = converged_mbit * limits.SMB_SHARE_PERCENT.value // 100
    return max(smb_mbit * limits.MIGRATION_SHARE_PERCENT.value // 100, 1)


def smb_limits_mbit(design: Design) -> dict[str, int]:
    """Return the limit of each node that has one, by the node's id."""
    found = {}
    for node in design.nodes:
        if (limit_mbit := smb_limit_mbit(design, node)) is not None:
            found[node.id] = limit_mbit
    return found


def _converged_mbit(design: Design, node: Node) -> int:
    """Return the bandwidth of the ports that carry both live migration and storage traffic with RDMA."""
    migration: list[Nic] = []
    storage: list[Nic] = []
    for nic in node.nics:
        network = design.network(nic.network)
        if NetworkRole.LIVE_MIGRATION in network.roles:
            migration.append(nic)
        if NetworkRole.STORAGE in network.roles and network.rdma is not Rdma.NONE:
            storage.append(nic)

    if not node.ports:  # without a network layout, each adapter is a port of its own
        return sum(nic.rate_mbit for nic in migration if nic in storage)
    migration_ports = {port for nic in migration for port in node.ports_of(nic)}
    storage_ports = {port for nic in storage for port in node.ports_of(nic)}
    return sum(port.rate_mbit for port in migration_ports & storage_ports)
