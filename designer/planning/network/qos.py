"""Data Center Bridging: the traffic classes that nodes and switches need for RoCE.

The values are those of Microsoft's host network requirements for Azure Local (S240), which Network ATC applies too.
"""

from enum import StrEnum

from msgspec import Struct

from designer.model.design import Design
from designer.model.link import Rdma
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.switch import Port

QOS_SOURCE = "S240"
_SMB_PERCENT = limits.SMB_SHARE_PERCENT.value
_SLOW_MBIT = 10_000


class Traffic(StrEnum):
    """What a traffic class carries."""

    CLUSTER = "cluster"
    SMB_DIRECT = "smb-direct"
    DEFAULT = "default"


class TrafficClass(Struct, frozen=True):
    """``priority`` is the IEEE 802.1p value, ``percent`` the ETS reservation, and ``pfc`` makes the class lossless."""

    traffic: Traffic
    priority: int
    percent: int
    pfc: bool


def roce_ports(design: Design, node: Node) -> tuple[Port, ...]:
    """Return the node's ports that can carry RoCE, and so need the traffic classes."""
    networks = {network.id for network in design.networks if network.rdma is Rdma.ROCE}
    return tuple(dict.fromkeys(port for nic in node.nics if nic.network in networks for port in node.ports_of(nic)))


def traffic_classes(design: Design) -> tuple[TrafficClass, ...]:
    """Return the classes for the slowest RoCE port; none without RoCE, since iWARP and TCP do not need them."""
    rates = [port.rate_mbit for node in design.nodes for port in roce_ports(design, node)]
    if not rates:
        return ()
    heartbeat = 2 if min(rates) <= _SLOW_MBIT else 1
    return (
        TrafficClass(Traffic.CLUSTER, 7, heartbeat, pfc=False),
        TrafficClass(Traffic.SMB_DIRECT, 3, _SMB_PERCENT, pfc=True),
        TrafficClass(Traffic.DEFAULT, 0, 100 - _SMB_PERCENT - heartbeat, pfc=False),
    )
