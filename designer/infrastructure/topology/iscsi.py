"""The iSCSI fabrics: one network each, on a port of every node and on a switch at every array (docs/networks.md)."""

from designer.model.design import Design
from designer.model.link import Network, NetworkRole


def iscsi_networks(design: Design) -> tuple[Network, ...]:
    """Return the network of each fabric; none with Fibre Channel."""
    return tuple(network for network in design.networks if NetworkRole.ISCSI in network.roles and design.uses_iscsi)


def target_switch(design: Design, array_id: str, fabric: int) -> str | None:
    """Return the switch on which the array has its ports of the fabric with this index; None if its site has none."""
    switches = design.switches_in(design.array(array_id).site)
    return switches[fabric % len(switches)].id if switches else None


def target_networks(design: Design, array_id: str) -> tuple[Network, ...]:
    """Return the networks on which the array has a port. Its host ports are dealt round the fabrics."""
    return iscsi_networks(design)[: design.array(array_id).host_ports]


def storage_network_name(design: Design) -> str:
    """Name the kind of network over which the nodes reach their arrays."""
    return "iSCSI" if iscsi_networks(design) else "Fibre Channel"
