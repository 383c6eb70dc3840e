"""Help texts for the network layouts and for the fields of switches, ports and VLANs."""

from designer.base.texts import Message, msg, sentences
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_help import Meaning
from designer.model.reference.limits import Standing
from designer.model.switch import NetworkLayout

LAYOUT_MEANINGS: dict[NetworkLayout | None, Message] = {
    None: msg("Switches, ports and cables are not part of the design."),
    NetworkLayout.CONVERGED: msg("Two teamed ports carry all LAN traffic."),
    NetworkLayout.SEPARATE_STORAGE: msg("Two more ports carry storage, replication or cluster traffic."),
    NetworkLayout.SEPARATE_ALL: msg("Only management and VMs share the team."),
}

NETWORK_MEANINGS: dict[str, Meaning] = {
    "Switch.model": Meaning(msg("The maker and model, for the bill of materials and the low-level design.")),
    "Switch.ports": Meaning(
        msg(
            "The number of ports. Servers, arrays, the peer link, the uplink and the links between the sites use them."
        ),
        standing=Standing.JUDGEMENT,
    ),
    "Switch.automatic_ports": Meaning(msg("The switch has the smallest usual size that leaves two ports free.")),
    "Switch.mtu": Meaning(
        msg("The largest frame that the switch forwards, in bytes. It must be at least the MTU of every network."),
        standing=Standing.JUDGEMENT,
    ),
    "Switch.pfc": Meaning(msg("PFC and ETS are configured on the ports. RoCE needs both; iWARP does not."), ("S240",)),
    "Switch.peer": Meaning(msg("The switch at the other end of the peer link, which carries every VLAN.")),
    "Port.switch": Meaning(msg("The switch that the port is cabled to. Cable a team to two different switches.")),
    "Port.rate_mbit": Meaning(
        msg("The link speed of the port. All ports of a SET team must have the same speed."),
        ("S240",),
        Standing.JUDGEMENT,
    ),
    "Port.card": Meaning(msg("The number of the adapter card that has this port. Ports of one card fail together.")),
    "Port.teamed": Meaning(msg("The port belongs to the team under the virtual switch.")),
    "Node.teaming": Meaning(
        msg(
            "Switch Embedded Teaming (SET) is available from Windows Server 2016 on, and LBFO from 2012 on. Earlier "
            "versions need the adapter's driver. Only SET supports RDMA."
        ),
        ("S240",),
    ),
    "Nic.port": Meaning(msg("A virtual adapter on the team, or a port outside the team that carries this network.")),
    "wwpns": Meaning(
        msg("The Fibre Channel port names in the order of the ports, separated by commas. The SAN zoning lists them.")
    ),
    "Array.host_ports": Meaning(
        msg("The ports for hosts, divided among the Fibre Channel fabrics or iSCSI networks."),
        standing=Standing.JUDGEMENT,
    ),
    "Network.vlan": Meaning(
        msg("The VLAN ID. Empty: the traffic is untagged. VMs that name their own networks keep their VLANs.")
    ),
    "Network.mtu": Meaning(msg("The largest packet, in bytes: 1500, or 9000 for jumbo frames.")),
    "Network.rdma": Meaning(
        msg("The RDMA protocol for SMB Direct. RoCE needs PFC and ETS on every switch; iWARP does not."), ("S240",)
    ),
    "NetworkLink.switches": Meaning(msg("The switches at the two ends of the link. It fails with either of them.")),
}
"""Keyed like the help texts of the other elements."""


def layout_name(layout: NetworkLayout | None) -> Message | str:
    return msg("No switches") if layout is None else name_of_choice(layout)


def layout_meaning(layout: NetworkLayout | None, *, on_iscsi: bool) -> Message:
    meaning = LAYOUT_MEANINGS[layout]
    return sentences(meaning, msg("iSCSI uses two more ports.")) if on_iscsi else meaning
