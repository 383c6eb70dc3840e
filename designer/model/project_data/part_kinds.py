"""The kinds under which servers, arrays and switches are priced. Projects store them, so their form is fixed."""

from designer.model.array import Array, model_name
from designer.model.design import Design
from designer.model.node import Node
from designer.model.surroundings import ExternalBox
from designer.model.switch import Switch

MIRRORING = "mirroring"
"""The last word in the kind of an array whose price includes its active-active replication."""


def spelled_kind(*specification: object) -> str:
    return "/".join("" if value is None else str(value) for value in specification)


def server_kind(design: Design, node: Node) -> str:
    processors = node.cpu_family, f"{node.sockets}x{node.cores_per_socket}"
    hbas = f"{node.hbas}x{node.hba_rate_mbit}" if node.hbas else None
    nics = "+".join(map(str, ethernet_rates(node)))
    drives = f"{node.drives}x{node.drive_gib}" if node.drives and node.id in design.pool_by_node else None
    return spelled_kind("server", *processors, node.memory_mib, hbas, nics, drives)


def array_kind(array: Array, capacity_gib: int) -> str:
    return spelled_kind("array", model_name(array), array.storage_processors, capacity_gib)


def switch_kind(switch: Switch) -> str:
    return spelled_kind("switch", switch.ports, "pfc" if switch.pfc else None, *filter(None, (switch.model,)))


def box_kind(box: ExternalBox) -> str:
    """Identify a box across the variants. Its price is on the box, so the list never holds this kind."""
    return spelled_kind("box", box.id, box.name)


def named_cost_kind(design_id: str, position: int) -> str:
    """The id is empty for a cost of all variants. The list never holds this kind either."""
    return spelled_kind("named-cost", design_id, position)


def named_cost_place(kind: str) -> tuple[str, int] | None:
    """Invert :func:`named_cost_kind`; None for any other kind."""
    head, *place = kind.split("/")
    return (place[0], int(place[1])) if head == "named-cost" else None


def ethernet_rates(node: Node) -> tuple[int, ...]:
    """Return the speeds of the node's physical ports in Mbit/s, ascending. Without ports, each adapter is one."""
    return tuple(sorted([port.rate_mbit for port in node.ports] or [nic.rate_mbit for nic in node.nics]))
