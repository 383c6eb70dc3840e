"""Build steps for the network of nodes that have ports: team, adapters, VLANs, RDMA and addresses."""

from collections.abc import Iterable, Iterator, Sequence
from functools import partial

from designer.base.texts import Message, as_message, msg, sentences
from designer.base.units import rate_text
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts
from designer.model.design import Design
from designer.model.era import Era
from designer.model.labels.network_names import name_service_texts
from designer.model.node import Node
from designer.model.switch import Port, Teaming
from designer.planning.network.hosts import STANDARD_MTU, HostAdapter, HostNetwork, host_networks
from designer.planning.network.qos import QOS_SOURCE, traffic_classes
from designer.runbook.dialect import Dialect
from designer.runbook.provisioning import host_commands as lines
from designer.runbook.provisioning.checklists import merged
from designer.runbook.provisioning.host_commands import on_each
from designer.runbook.steps import EVERY_CONSOLE, EVERY_NODE, RunbookCommand, RunbookStep, StaffRole

_AT_CONSOLE = msg(
    "The server is off the network from this step until its addresses are assigned. Use its console or management "
    "controller, not a remote session."
)
_AGAIN = msg(
    "If a server's commands stop with an error, correct the cause and run them again. A change restarts the adapter, "
    "so first drain a server that is in service."
)
_NO_ATC = msg(
    "Build does not use Network ATC. If you want it, decide now: it conflicts with a virtual switch and traffic "
    "classes that were made by hand."
)


def host_network_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the steps between the installation of Hyper-V and the domain join."""
    hosts = host_networks(design)
    if not hosts:
        return
    ports = ((host.node.name, _port(design, host.node, port)) for host in hosts for port in host.node.ports)
    yield RunbookStep(
        msg("Name the servers and their ports"),
        points=(*merged(ports), *_preparation(design)),
        notes=(msg("Name each server and port as designed, and restart the server. Later commands use these names."),),
        owner=StaffRole.NETWORK,
        runs_on=EVERY_NODE,
    )
    yield from _scripted_steps(design, hosts) if dialect.knows_hyper_v_cmdlets else _manual_steps(design, hosts)


def _port(design: Design, node: Node, port: Port) -> Message:
    on_card = [other for other in node.ports if other.card == port.card]
    return sentences(
        msg(
            "{port} is port {number} of card {card}, at {rate}.",
            port=port.name,
            number=on_card.index(port) + 1,
            rate=rate_text(port.rate_mbit),
            card=port.card,
        ),
        msg("It is cabled to {switch}.", switch=design.name_of(port.switch)) if port.switch else None,
    )


def _preparation(design: Design) -> Iterator[Message]:
    yield msg("Install the adapter vendor's driver and firmware, the same on every server.")
    if has_only_single_hosts(design):
        yield msg("Disable unused ports and the management controller's USB adapter.")
    else:
        yield msg("Disable unused ports and the management controller's USB adapter; the cluster would use them.")
    if traffic_classes(design):
        yield msg("If the driver has a DCBX mode, set it so that the host is in charge.")


def _team_notes(design: Design, hosts: Sequence[HostNetwork], text: str) -> Iterator[Message]:
    yield from (_AT_CONSOLE, _AGAIN)
    if all(host.node.os is Era.W2025 for host in hosts):
        yield _NO_ATC
    if "-MinimumBandwidthWeight" in text:
        yield msg("The bandwidth weights are proposals. They apply only while the team is congested.")
    if "Set-NetAdapter " in text:
        yield msg("If a driver refuses -VlanID, leave that port untagged and make the VLAN native on its switch port.")
        if traffic_classes(design):
            yield msg("A port with RoCE must be tagged, because the tag carries its priority.")


def _scripted_steps(design: Design, hosts: Sequence[HostNetwork]) -> Iterator[RunbookStep]:
    adapters = on_each(hosts, lines.adapter_lines)
    yield from _console_step(
        msg("Create the team, the virtual switch and the adapters"),
        (on_each(hosts, lines.team_lines), adapters),
        msg("Get-NetAdapter lists every enabled adapter as Up."),
        tuple(_team_notes(design, hosts, adapters)),
        points=merged(_driver_teams(host for host in hosts if host.teaming is Teaming.VENDOR)),
    )
    yield from _console_step(
        msg("Enable jumbo frames"),
        (on_each(hosts, lines.jumbo_lines),),
        msg("Get-NetIPInterface shows the designed MTU for every adapter."),
        (msg("The value includes the Ethernet header. If a driver refuses it, use the nearest value that it offers."),),
    )
    enabling, disabling = on_each(hosts, lines.rdma_lines), on_each(hosts, partial(lines.no_rdma_lines, design))
    rdma_state = sentences(
        msg("Get-SmbClientNetworkInterface lists the enabled adapters as RDMA capable.") if enabling else None,
        msg("RDMA is off on every adapter that reaches the other site.") if disabling else None,
    )
    rdma_commands = (on_each(hosts, partial(lines.qos_lines, design)), enabling, disabling)
    yield from _console_step(msg("Configure RDMA"), rdma_commands, rdma_state, references=("S60", QOS_SOURCE, "S245"))
    addresses = "\n".join((lines.name_guard(hosts), *lines.address_lines(hosts)))
    yield from _console_step(
        msg("Assign the IP addresses"),
        (addresses, on_each(hosts, lines.route_lines), on_each(hosts, partial(lines.dns_lines, design))),
        msg("Every server resolves the domain's name."),
        ()
        if design.cluster.requirements.dns_addresses
        else (msg("Replace <DNS 1> and <DNS 2> with the addresses of the domain's DNS servers."),),
    )
    yield from _console_step(
        msg("Test every network with packets of full size"),
        (on_each(hosts, partial(lines.ping_lines, design, hosts)),),
        msg("Every address answers."),
        (msg("If only a smaller packet gets through, a switch port, router or link on its way has too low an MTU."),),
    )


def _console_step(
    title: Message,
    texts: Iterable[str],
    seen: Message,
    notes: tuple[Message, ...] = (),
    *,
    points: Iterable[Message] = (),
    references: tuple[str, ...] = ("S60",),
) -> Iterator[RunbookStep]:
    """The script never runs these commands, because they would cut off its own session."""
    if commands := tuple(RunbookCommand(text, references, by_hand=True) for text in texts if text):
        yield RunbookStep(
            title,
            commands,
            seen=seen,
            points=tuple(points),
            notes=notes,
            owner=StaffRole.NETWORK,
            runs_on=EVERY_CONSOLE,
        )


def _driver_teams(hosts: Iterable[HostNetwork]) -> Iterator[tuple[str, Message]]:
    for host in hosts:
        if ports := tuple(port.name for port in host.node.team):
            text = msg("first team {ports} as {team} with the adapter vendor's software.", ports=ports, team=lines.TEAM)
            yield host.node.name, text


def _manual_steps(design: Design, hosts: Sequence[HostNetwork]) -> Iterator[RunbookStep]:
    """Windows Server 2008 R2 has neither teaming nor network cmdlets, and one virtual adapter for each switch."""
    adapters = ((host.node.name, _adapter(adapter)) for host in hosts for adapter in host.adapters)
    switches = []
    for host in hosts:
        if host.node.team:
            instruction = msg(
                "in Hyper-V Manager, create the external virtual switch {switch} on the team's interface for VMs.",
                switch=lines.switch_name(host.node),
            )
            switches.append((host.node.name, instruction))
    yield RunbookStep(
        msg("Create the team, the virtual switch and the adapters"),
        points=tuple(merged((*_driver_teams(hosts), *adapters, *switches))),
        notes=(_AT_CONSOLE,),
        owner=StaffRole.NETWORK,
        runs_on=EVERY_CONSOLE,
    )
    addresses = []
    for host in hosts:
        assigned = tuple(f"{adapter.network.name} {adapter.interface or 'DHCP'}" for adapter in host.adapters)
        addresses.append((host.node.name, as_message(assigned)))
    routes = (
        (host.node.name, msg("route {subnet} through {router}.", subnet=str(route), router=str(adapter.router)))
        for host in hosts
        for adapter in host.adapters
        for route in adapter.routes
    )
    yield RunbookStep(
        msg("Assign the IP addresses"),
        seen=msg("Every server reaches the other servers of its site on each network, and resolves the domain's name."),
        points=(*merged((*addresses, *routes)), *name_service_texts(design)),
        owner=StaffRole.NETWORK,
        runs_on=EVERY_CONSOLE,
    )


def _adapter(adapter: HostAdapter) -> Message:
    network = adapter.network
    return sentences(
        msg("{network} is an interface of the team.", network=network.name)
        if adapter.is_virtual
        else msg("{network} is on {port}.", network=network.name, port=adapter.port),
        msg("VLAN: {vlans}.", vlans=str(network.vlan)) if network.vlan else None,
        msg("MTU: {mtu}.", mtu=str(network.mtu)) if network.mtu != STANDARD_MTU else None,
        None if adapter.registers_in_dns else msg("Turn off its DNS registration."),
    )
