"""The fields of switches, ports, adapters, networks and routes (docs/networks.md)."""

from functools import lru_cache, partial

from designer.app.panels.fields.field_spec import EditorKind, FieldSpec, SectionSpec
from designer.base import quantities as q
from designer.base.replace import replace
from designer.base.texts import Message, msg
from designer.infrastructure.topology.carriers import as_carried
from designer.model.addresses import subnets_in
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, NetworkRole, Rdma, ReplicationLink
from designer.model.node import Node
from designer.model.site import SiteRole
from designer.model.switch import Switch, Teaming
from designer.planning.network.addresses import address_plan
from designer.planning.network.routing import planned_network

_NAME = FieldSpec("name", EditorKind.TEXT)
_MTU = FieldSpec("mtu", EditorKind.QUANTITY, q.MTU)
_SWITCH_FIELDS = (
    FieldSpec("ports", EditorKind.QUANTITY),
    FieldSpec("automatic_ports", EditorKind.YES_NO),
    _MTU,
    FieldSpec("pfc", EditorKind.YES_NO),
)
TEAM_FIELDS = FieldSpec("virtual_switch", EditorKind.TEXT), FieldSpec("teaming", EditorKind.CHOICE, choices=Teaming)


def switch_options(design: Design, site_id: str | None = None) -> tuple[tuple[str, str], ...]:
    """Return the ids and names of the site's switches, or of all."""
    return tuple((switch.id, switch.name) for switch in design.switches if site_id in {None, switch.site})


def switch_sections(design: Design, switch: Switch) -> tuple[SectionSpec, ...]:
    others = tuple(option for option in switch_options(design, switch.site) if option[0] != switch.id)
    peer = FieldSpec("peer", EditorKind.REFERENCE, entries=others, is_optional=True, scope=switch.id)
    model = FieldSpec("model", EditorKind.TEXT, is_optional=True)
    speed = FieldSpec("speed", EditorKind.COMPUTED, q.RATE, label=msg("Port speed"), computed=_speed, is_settable=True)
    fields = (*(speed,) * bool(_speed(design, switch)), *_SWITCH_FIELDS, peer)
    return SectionSpec(msg("Identity"), (_NAME, model)), SectionSpec(msg("Network"), fields)


def network_sections() -> tuple[SectionSpec, ...]:
    return (
        SectionSpec(msg("Identity"), (_NAME, FieldSpec("roles", EditorKind.SEVERAL, choices=NetworkRole))),
        SectionSpec(
            msg("Network"),
            (
                FieldSpec("vlan", EditorKind.QUANTITY, q.VLAN, is_optional=True, unset=msg("untagged")),
                _MTU,
                FieldSpec("rdma", EditorKind.CHOICE, choices=Rdma),
                _subnet_field("subnet", SiteRole.PRIMARY),
                _subnet_field("secondary_subnet", SiteRole.SECONDARY),
                FieldSpec("gateway", EditorKind.YES_NO),
                FieldSpec("gateway_address", EditorKind.TEXT, proposal=_proposed_gateways),
                FieldSpec("stretched", EditorKind.YES_NO),
            ),
        ),
    )


def route_fields(design: Design, link: NetworkLink) -> tuple[FieldSpec, ...]:
    """Return the choice of the switches at the link's two ends; nothing unless both sites have switches."""
    pairs = tuple(
        ((first, second), f"{first_name} – {second_name}")
        for first, first_name in switch_options(design, link.a)
        for second, second_name in switch_options(design, link.b)
    )
    entries: tuple[tuple[object, Message | str], ...] = (((), msg("Any switch")), *pairs)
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
    path = f"ports.{index}"
    return (
        FieldSpec(
            f"{path}.switch",
            EditorKind.REFERENCE,
            options=switch_options,
            label=msg("{port} switch", port=name),
            is_optional=True,
            unset=msg("no cable"),
        ),
        FieldSpec(f"{path}.rate_mbit", EditorKind.QUANTITY, q.RATE, label=msg("{port} speed", port=name)),
        FieldSpec(f"{path}.card", EditorKind.QUANTITY, label=msg("{port} card", port=name)),
        FieldSpec(f"{path}.teamed", EditorKind.YES_NO, label=msg("{port} in the team", port=name)),
    )


def carried_fields() -> tuple[FieldSpec, ...]:
    """Return what a replication link gets from the routes that carry it, and its own limit."""

    def carried(name: str, quantity: q.Quantity) -> FieldSpec:
        computed = partial(_carried_figure, name)
        return FieldSpec(f"carried.{name}", EditorKind.COMPUTED, quantity, computed=computed)

    limit = FieldSpec("rate_mbit", EditorKind.QUANTITY, q.RATE, label=msg("Bandwidth limit"), scope="limit")
    return carried("rate_mbit", q.RATE), carried("rtt_us", q.LATENCY), carried("paths", q.COUNT), limit


def address_fields(design: Design, element: Element) -> tuple[FieldSpec, ...]:
    """Return the address of an array, a witness or a mediator, if the address plan has one for it."""
    is_planned = any(device.owner == element.id for device in address_plan(design).devices)
    return (FieldSpec("address", EditorKind.TEXT, proposal=_proposed_device, scope=element.id),) * is_planned


def wwpn_field(element: Element) -> FieldSpec:
    return FieldSpec("wwpns", EditorKind.TEXT_LIST, is_optional=True, scope=element.id)


@lru_cache(maxsize=256)  # so that an unchanged column stays equal, which a new ``partial`` would not
def _adapter_fields(network_id: str, network: str) -> tuple[FieldSpec, ...]:
    field = partial(FieldSpec, scope=network_id)
    path = f"nics.{network_id}"
    return (
        field(f"{path}.port", EditorKind.CHOICE, label=msg("Adapter: {network}", network=network)),
        field(f"{path}.rate_mbit", EditorKind.QUANTITY, q.RATE, label=msg("Speed: {network}", network=network)),
        field(
            f"{path}.address",
            EditorKind.TEXT,
            label=msg("IP address: {network}", network=network),
            proposal=partial(_proposed_address, network_id),
        ),
    )


def _speed(design: Design, switch: Element) -> int:
    """Return the speed of the fastest node port on the switch; 0 if there is none."""
    return max((port.rate_mbit for node in design.nodes for port in node.ports if port.switch == switch.id), default=0)


def _carried_figure(name: str, design: Design, link: Element) -> int:
    assert isinstance(link, ReplicationLink)
    return int(getattr(as_carried(design, link), name))


def _subnet_field(path: str, role: SiteRole) -> FieldSpec:
    return FieldSpec(path, EditorKind.TEXT, proposal=partial(_proposed_subnet, role), check=_check_subnets)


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
