"""Who routes each network, the networks that only switches and arrays are on, and what prevents loops.

The core network is not modelled. These are the proposals that the documents and the runbook share (docs/networks.md).
"""

from enum import StrEnum

from designer.infrastructure.topology.carriers import is_between_fabrics, management_network, switch_ends
from designer.infrastructure.topology.site_networks import networks_at
from designer.infrastructure.two_clusters.links import replica_links
from designer.model.design import Design
from designer.model.link import LinkProtocol, Network, NetworkLink, NetworkRole
from designer.model.replica import ReplicaProduct
from designer.planning.network.traffic import take_vlan
from designer.planning.network.vm_networks import guest_vlans, vlan_avoiding

TRANSIT, ARRAY_REPLICATION = "derived-transit", "derived-array-replication"
"""Ids of networks that are no elements of the design."""
REPLICATION_TRANSIT = "derived-replication-transit"
"""Routed replication on circuits of its own cannot share the routes' transit VLAN, which would form a loop."""
TRANSITS = {TRANSIT: "Transit", REPLICATION_TRANSIT: "Replication transit"}
_TRANSIT_VLAN, _ARRAY_REPLICATION_VLAN = 90, 60
_JUMBO = 9000


class Router(StrEnum):
    """Who holds a network's gateway address, with a first-hop redundancy protocol such as VRRP.

    ``CORE``: the client's routers, over the uplinks; a stretched subnet needs one at each site. ``SWITCHES``: each
    site's pair of switches, which reach the other site and the core over the transit network.
    """

    NONE = "none"
    CORE = "core"
    SWITCHES = "switches"


def router_of(design: Design, network: Network) -> Router:
    # The client's WAN joins the two clusters.
    if design.replica and not any(link.switches for link in design.network_links):
        is_listed = any(network.id in link.networks for link in design.network_links)
        return Router.CORE if network.gateway or network.is_for_vms or is_listed else Router.NONE
    if network.id == TRANSIT or network.is_for_vms or (network.gateway and network.stretched):
        return Router.CORE
    if network.is_routed and design.switches and transits_of(design, network):
        return Router.SWITCHES
    return Router.CORE if network.gateway or (network.is_routed and not design.switches) else Router.NONE


def core_wan_mbit(design: Design) -> int:
    """Return the bandwidth of the WAN between two clusters; 0 if none is behind the core."""
    return max((link.rate_mbit for link in replica_links(design) if design.replica and not link.switches), default=0)


def moves_at_failover(design: Design, network: Network) -> bool:
    """Whether the network's subnet follows replicas that keep their addresses to the standby site."""
    return design.replica is not None and not design.replica.changes_addresses and network.is_for_vms


def transits_of(design: Design, network: Network) -> tuple[str, ...]:
    """Return the transit networks that a routed network needs: to the other site first, then to the core."""
    if any(_lists(link, network) for link in design.network_links):
        return (TRANSIT,)
    if NetworkRole.REPLICATION in network.roles and any(switch_ends(design, link) for link in design.replication_links):
        return (REPLICATION_TRANSIT, TRANSIT) if network.gateway else (REPLICATION_TRANSIT,)
    return ()


def routed_by(design: Design, router: Router) -> list[Network]:
    return [network for network in planned_networks(design) if router_of(design, network) is router]


def planned_networks(design: Design) -> tuple[Network, ...]:
    """Return the design's networks, then those of the arrays' replication and of routing, where they are needed."""
    vlans = {network.vlan for network in design.networks}

    def planned(key: str, name: str, role: NetworkRole, usual_vlan: int, *, mtu: int) -> Network:
        stated = design.cluster.requirements.network(key)
        vlan = take_vlan(stated.vlan or vlan_avoiding(usual_vlan, guest_vlans(design)), vlans)
        return Network(**stated.model_dump(exclude={"vlan"}), name=name, roles=(role,), vlan=vlan, mtu=mtu)

    derived = []
    has_array_network = any(NetworkRole.REPLICATION in network.roles for network in design.networks)
    if not has_array_network and _replicate_over_ethernet(design):
        role = NetworkRole.REPLICATION
        derived.append(planned(ARRAY_REPLICATION, "Array replication", role, _ARRAY_REPLICATION_VLAN, mtu=_JUMBO))
    routed = [network for network in design.networks if router_of(design, network) is Router.SWITCHES]
    for transit, name in TRANSITS.items():
        if mtus := [network.mtu for network in routed if transit in transits_of(design, network)]:
            derived.append(planned(transit, name, NetworkRole.MANAGEMENT, _TRANSIT_VLAN, mtu=max(mtus)))
    return (*design.networks, *derived)


def planned_ids_at(design: Design, site_id: str) -> tuple[str, ...]:
    """Return the ids of the planned networks that the site has."""
    own = networks_at(design, site_id)
    return tuple(net.id for net in planned_networks(design) if net in own or net.id not in design.by_id)


def planned_network(design: Design, network_id: str) -> Network:
    return next(network for network in planned_networks(design) if network.id == network_id)


def carried_roles(design: Design, network: Network) -> tuple[NetworkRole, ...]:
    """Return the roles that are in use. Hyper-V Replica runs over the management network, whatever the roles say."""
    is_hyper_v = design.replica is not None and design.replica.product is ReplicaProduct.HYPER_V
    if not is_hyper_v or network == management_network(design):
        return network.roles
    return tuple(role for role in network.roles if role is not NetworkRole.REPLICATION)


def array_replication_networks(design: Design) -> tuple[Network, ...]:
    """Return the networks on which arrays replicate over Ethernet."""
    networks = planned_networks(design) if _replicate_over_ethernet(design) else ()
    return tuple(network for network in networks if NetworkRole.REPLICATION in network.roles)


def trunked(design: Design, networks: tuple[Network, ...]) -> tuple[str, ...]:
    """Return the ids of what a cable to another site carries for these networks.

    A transit network stands for those that the switches route.
    """
    ids = (transits_of(design, net)[0] if router_of(design, net) is Router.SWITCHES else net.id for net in networks)
    return tuple(dict.fromkeys(ids))


def has_ring(design: Design) -> bool:
    """Whether routes and peer links form a loop, so that the routes must be one bundle between two MLAG pairs."""
    pair_of = {switch: peers[0] for peers in design.peer_links for switch in peers}
    ends = [frozenset(pair_of.get(switch, switch) for switch in link.switches) for link in design.routes]
    return len(set(ends)) < len(ends)


def _lists(link: NetworkLink, network: Network) -> bool:
    return not link.networks or network.id in link.networks


def _replicate_over_ethernet(design: Design) -> bool:
    links = (link for link in design.replication_links if link.protocol not in {LinkProtocol.SMB, LinkProtocol.FC})
    return bool(design.switches) and any(not is_between_fabrics(design, link) for link in links)
