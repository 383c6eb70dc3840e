"""The way from a node's VMs to their clients (docs/model/failures.md).

VMs reach the network through the node's virtual switch, whose *uplink* is one or more adapters with their cables. Where
the ports are drawn, it is the team. Elsewhere it is the adapter on the VMs' network, such as "Client". This module says
which parts those are, and ``Links.has_uplink`` whether they work.
"""

from designer.model.design import Design
from designer.model.link import NetworkRole
from designer.model.node import Nic, Node
from designer.model.vlans import guest_networks


def uplink_adapters(design: Design, node: Node) -> tuple[Nic, ...]:
    """Return the node's adapters of which its VMs need one; none if the design has no network for VMs or clients."""
    guest_network_ids = {network.id for network in guest_networks(design)}
    if not guest_network_ids:
        return ()
    if node.team:
        # The host's virtual adapters share the team with the VMs, so the team has failed once they all have.
        usable = shared = tuple(nic for nic in node.nics if node.ports_of(nic) == node.team)
    else:
        usable = node.nics
        shared = tuple(nic for nic in usable if NetworkRole.CLIENT in design.network(nic.network).roles)
    on_guest_network = tuple(nic for nic in usable if nic.network in guest_network_ids)
    return on_guest_network or shared or node.nics


def uplink_switches(node: Node, nic: Nic | None = None) -> tuple[str, ...]:
    """Return the switches that the team is cabled to. For a node without a team, return those of this adapter."""
    ports = node.team or (node.ports_of(nic) if nic else ())
    return tuple(port.switch for port in ports if port.switch is not None)
