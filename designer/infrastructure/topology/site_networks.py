"""Which networks a site has where only one of two sites has a pool (docs/networks.md)."""

from designer.model.design import Design
from designer.model.link import Network, NetworkRole


def is_needed_at(design: Design, network: Network, site_id: str) -> bool:
    """Whether the site needs the network.

    If only one site has a pool, the storage networks stay at that site, and iSCSI at a site with arrays.
    """
    if len(design.pools) != 1 or design.pool is not None:
        return True
    if design.pools[0].site == site_id:
        return network.roles != (NetworkRole.ISCSI,) or bool(design.arrays_in(site_id))
    return network.roles != (NetworkRole.STORAGE,)


def networks_at(design: Design, site_id: str) -> tuple[Network, ...]:
    """Return the networks that the site needs, and any other that one of its nodes is on or a VM migrates over."""
    used = {nic.network for node in design.nodes_in(site_id) for nic in node.nics}
    used.update(key for vm in design.vms for key in vm.migration_networks)
    is_alone = len(design.nodes_in(site_id)) == 1
    crossing = {key for link in design.network_links for key in link.networks or design.by_id}

    def is_idle(network: Network) -> bool:
        """Whether the network stays within the site, and has nothing to join there."""
        if network.id in crossing:
            return False
        if network.roles == (NetworkRole.ISCSI,):
            return is_alone and not design.arrays_in(site_id)
        return is_alone and _joins_only_local_nodes(network)

    return tuple(
        network
        for network in design.networks
        if network.id in used or (is_needed_at(design, network, site_id) and not is_idle(network))
    )


def _joins_only_local_nodes(network: Network) -> bool:
    between_nodes = {NetworkRole.HEARTBEAT, NetworkRole.CSV, NetworkRole.LIVE_MIGRATION}
    return (
        bool(network.roles) and between_nodes.issuperset(network.roles) and not (network.stretched or network.gateway)
    )
