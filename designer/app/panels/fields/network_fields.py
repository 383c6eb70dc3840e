"""The fields of switches, ports, adapters, networks and routes (docs/networks.md)."""

from copy import replace
from functools import lru_cache, partial

from designer.app.panels.fields.field_spec import EditorKind, Entries, FieldSpec, SectionSpec
from designer.app.panels.fields.model_form import ModelForm
from designer.base import quantities as q
from designer.base.texts import Message, msg
from designer.infrastructure.topology.carriers import as_carried, carriers_of
from designer.model.addresses import subnets_in
from designer.model.design import Design, Element
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink
from designer.model.node import Nic, Node
from designer.model.site import SiteRole
from designer.model.switch import Port, Switch
from designer.planning.network.addresses import address_plan
from designer.planning.network.routing import planned_network


def switch_options(design: Design, site_id: str | None = None) -> tuple[tuple[str, str], ...]:
    """Return the ids and names of the site's switches, or of all."""
    return tuple((switch.id, switch.name) for switch in design.switches if site_id in {None, switch.site})


_SWITCH = ModelForm(Switch)
_PORT = ModelForm(Port, switch=switch_options)
_ADAPTER = ModelForm(Nic)
_NETWORK = ModelForm(Network)
TEAM_FIELDS = ModelForm(Node).field("virtual_switch"), ModelForm(Node).field("teaming")


def switch_sections(design: Design, switch: Switch) -> tuple[SectionSpec, ...]:
    others = tuple(option for option in switch_options(design, switch.site) if option[0] != switch.id)
    peer = FieldSpec("peer", EditorKind.REFERENCE, entries=others, is_optional=True, scope=switch.id)
    speed = FieldSpec("speed", EditorKind.COMPUTED, q.RATE, label=msg("Port speed"), computed=_speed)
    speeds = (speed,) if _speed(design, switch) else ()
    mtu = _SWITCH.field("mtu", quantity=q.MTU)
    return (
        _SWITCH.section(msg("Identity"), "name", _SWITCH.field("model", is_optional=True)),
        _SWITCH.section(msg("Network"), *speeds, "ports automatic_ports", mtu, "pfc", peer),
    )


def network_sections() -> tuple[SectionSpec, ...]:
    return (
        _NETWORK.section(msg("Identity"), "name roles"),
        _NETWORK.section(
            msg("Network"),
            _NETWORK.field("vlan", quantity=q.VLAN, unset=msg("untagged")),
            _NETWORK.field("mtu", quantity=q.MTU),
            "rdma",
            _subnet_field("subnet", SiteRole.PRIMARY),
            _subnet_field("secondary_subnet", SiteRole.SECONDARY),
            "gateway",
            _NETWORK.field("gateway_address", proposal=_proposed_gateways),
            "stretched",
        ),
    )


def route_fields(design: Design, link: NetworkLink) -> tuple[FieldSpec, ...]:
    """Return the choice of the switches at the link's two ends; nothing unless both sites have switches."""
    pairs = tuple(
        ((first, second), f"{first_name} – {second_name}")
        for first, first_name in switch_options(design, link.a)
        for second, second_name in switch_options(design, link.b)
    )
    entries: Entries = (((), msg("Any switch")), *pairs)
    return (FieldSpec("switches", EditorKind.CHOICE, entries=entries, scope=f"{link.a} {link.b}"),) if pairs else ()


def adapter_columns(design: Design) -> tuple[FieldSpec, ...]:
    """Return for each network the adapter's port, or its speed on nodes without ports, and its address."""
    unused = set()
    if not any(node.ports for node in design.nodes):
        unused |= {"port", "teaming"}
    if all(node.ports for node in design.nodes):
        unused.add("rate_mbit")
    connected = {nic.network for node in design.nodes for nic in node.nics}
    columns: list[FieldSpec] = []
    for network in design.networks:
        if network.id in connected:
            columns += _adapter_fields(network.id, network.name)
    return tuple(spec for spec in (*columns, *TEAM_FIELDS) if spec.path.rpartition(".")[2] not in unused)


def adapter_field(node: Node, column: FieldSpec) -> FieldSpec:
    """Return the node's field in a column of :func:`adapter_columns`, whose ``scope`` is the network.

    If the node has no such field, the path leads past its last adapter.
    """
    name = column.path.rpartition(".")[2]
    networks = [nic.network for nic in node.nics]
    unused_name = "rate_mbit" if node.ports else "port"
    has_field = column.scope in networks and name != unused_name
    index = networks.index(column.scope) if has_field else len(networks)
    field = replace(column, path=f"nics.{index}.{name}")
    if name != "port":
        return field
    entries: list[tuple[object, Message | str]] = [("", msg("Team"))]
    for port in node.ports:
        title = msg("Team, preferring {port}", port=port.name) if port.teamed else port.name
        entries.append((port.name, title))
    return replace(field, entries=tuple(entries))


def port_fields(index: int, name: Message | str) -> tuple[FieldSpec, ...]:
    """Return the fields of a node's port, labelled with ``name``."""
    fields = (
        _PORT.field("switch", label=msg("{port} switch", port=name), unset=msg("no cable")),
        _PORT.field("rate_mbit", label=msg("{port} speed", port=name)),
        _PORT.field("card", label=msg("{port} card", port=name)),
        _PORT.field("teamed", label=msg("{port} in the team", port=name)),
    )
    return tuple(replace(spec, path=f"ports.{index}.{spec.path}") for spec in fields)


def carried_fields() -> tuple[FieldSpec, ...]:
    """Return what a replication link gets from the routes that carry it, and its own limit."""
    link = ModelForm(ReplicationLink)

    def carried(name: str) -> FieldSpec:
        figure = FieldSpec(f"carried.{name}", EditorKind.COMPUTED, link.field(name).quantity, source_ids=_route_ids)
        return replace(figure, computed=partial(_carried_figure, name), source=msg("From the routes"))

    limit = link.field("rate_mbit", label=msg("Bandwidth limit"), scope="limit")
    return carried("rate_mbit"), carried("rtt_us"), carried("paths"), limit


def address_fields(design: Design, element: Element) -> tuple[FieldSpec, ...]:
    """Return the address of an array, a witness or a mediator, if the address plan has one for it."""
    is_planned = any(device.owner == element.id for device in address_plan(design).devices)
    return (FieldSpec("address", EditorKind.TEXT, proposal=_proposed_device, scope=element.id),) * is_planned


def wwpn_field(element: Element) -> FieldSpec:
    return FieldSpec("wwpns", EditorKind.TEXT_LIST, is_optional=True, scope=element.id)


@lru_cache(maxsize=256)  # so that an unchanged column stays equal, which a new ``partial`` would not
def _adapter_fields(network_id: str, network: str) -> tuple[FieldSpec, ...]:
    proposal = partial(_proposed_address, network_id)
    fields = (
        _ADAPTER.choice("port", (), label=msg("Adapter: {network}", network=network)),
        _ADAPTER.field("rate_mbit", label=msg("Speed: {network}", network=network)),
        _ADAPTER.field("address", label=msg("IP address: {network}", network=network), proposal=proposal),
    )
    return tuple(replace(spec, path=f"nics.{network_id}.{spec.path}", scope=network_id) for spec in fields)


def _speed(design: Design, switch: Element) -> int:
    """Return the speed of the fastest node port on the switch; 0 if there is none."""
    return max((port.rate_mbit for node in design.nodes for port in node.ports if port.switch == switch.id), default=0)


def _carried_figure(name: str, design: Design, link: Element) -> int:
    assert isinstance(link, ReplicationLink)
    return int(getattr(as_carried(design, link), name))


def _route_ids(design: Design, link: Element) -> list[str]:
    assert isinstance(link, ReplicationLink)
    return [route.id for route in carriers_of(design, link)]


def _path_rate(_design: Design, path: Element) -> int:
    assert isinstance(path, SanLink)
    return path.rate_mbit


def _path_node_ids(_design: Design, path: Element) -> list[str]:
    assert isinstance(path, SanLink)
    return [path.node]


ISCSI_RATE = FieldSpec(
    "iscsi.rate_mbit",
    EditorKind.COMPUTED,
    q.RATE,
    computed=_path_rate,
    source=msg("From the server's ports"),
    source_ids=_path_node_ids,
)


def _subnet_field(path: str, role: SiteRole) -> FieldSpec:
    return _NETWORK.field(path, proposal=partial(_proposed_subnet, role), check=_check_subnets)


def _check_subnets(text: str) -> Message | None:
    if not text.strip() or len(subnets_in(text)) == max(1, text.count("/")):
        return None
    return msg("Enter a value such as {example}.", example="10.0.20.0/24")


def _proposed_address(network_id: str, design: Design, node: Element) -> str:
    planned = address_plan(design).addresses.get((network_id, node.id))
    return str(planned.address) if planned and planned.is_proposed and planned.address else ""


def _proposed_device(design: Design, owner: Element) -> str:
    own = (device.planned for device in address_plan(design).devices if (device.owner, device.port) == (owner.id, ""))
    return next((str(planned.address) for planned in own if planned.is_proposed and planned.address), "")


def _proposed_gateways(design: Design, network: Element) -> str:
    routers = address_plan(design).routers
    return ", ".join(dict.fromkeys(str(routers[key]) for key in routers if key[0] == network.id))


def _proposed_subnet(role: SiteRole, design: Design, network: Element) -> str:
    site = design.site_with_role(role)
    if site is None or (role is SiteRole.SECONDARY and planned_network(design, network.id).stretched):
        return ""
    planned = address_plan(design).subnets.get((network.id, site.id))
    return str(planned.subnet) if planned and planned.is_proposed else ""
