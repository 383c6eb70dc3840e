"""Steps that connect the nodes to the arrays over iSCSI: MPIO, the initiator, and a session for each path."""

from collections.abc import Iterator
from functools import partial

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.link import NetworkRole
from designer.planning.network.addresses import DeviceAddress, address_plan
from designer.planning.network.array_ports import array_ports
from designer.planning.network.hosts import HostAdapter, HostNetwork, host_networks
from designer.runbook.dialect import Dialect
from designer.runbook.loops import repeated, when
from designer.runbook.provisioning.checklists import merged
from designer.runbook.provisioning.host_commands import on_each, ping
from designer.runbook.quoting import quoted
from designer.runbook.steps import EVERY_ARRAY, EVERY_CONSOLE, EVERY_NODE, RunbookCommand, RunbookStep, StaffRole

_SOURCES = ("S60", "S262")
_INITIATOR = (
    "Install-WindowsFeature Multipath-IO",
    "Enable-MSDSMAutomaticClaim -BusType iSCSI",
    "Set-Service -Name MSiSCSI -StartupType Automatic",
    "Start-Service -Name MSiSCSI",
    "(Get-InitiatorPort).NodeAddress",
)
_ENDS = "-TargetPortalAddress $Portal -InitiatorPortalAddress $Own"
_SESSION = (
    "$Own = (Get-NetIPAddress -InterfaceAlias $Adapter -AddressFamily $Family).IPAddress",
    *when(
        "-not (Get-IscsiTargetPortal | Where-Object { $_.TargetPortalAddress -eq $Portal })",
        f"New-IscsiTargetPortal {_ENDS}",
    ),
    *when(
        "-not (Get-IscsiConnection | Where-Object { $_.TargetAddress -eq $Portal })",
        f"Connect-IscsiTarget -NodeAddress $Target {_ENDS} -IsMultipathEnabled $true -IsPersistent $true",
    ),
)


def iscsi_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the steps that follow the domain join, which changes a node's initiator name."""
    hosts = [host for host in host_networks(design) if design.uses_iscsi and design.san_links_of(host.node.id)]
    if not hosts:
        return
    has_cmdlets = dialect.knows_hyper_v_cmdlets
    manual = msg("Add the MPIO feature with support for iSCSI devices, and start the iSCSI Initiator.")
    yield RunbookStep(
        msg("Install MPIO and start the iSCSI initiator"),
        (RunbookCommand("\n".join(_INITIATOR), _SOURCES, by_hand=True),) if has_cmdlets else (),
        seen=msg("Every server has been restarted, and its initiator name (IQN) is recorded."),
        points=(
            *(() if has_cmdlets else (manual,)),
            msg("Set the load-balancing policy and the MPIO timers as the array vendor's guide describes."),
        ),
        runs_on=EVERY_NODE,
    )
    yield RunbookStep(
        msg("Register the initiators on the arrays"),
        points=tuple(merged(_host_groups(design))),
        owner=StaffRole.STORAGE,
        runs_on=EVERY_ARRAY,
    )
    paths = {host.node.id: _paths(design, host) for host in hosts}
    title = msg("Connect to the iSCSI targets")
    seen = msg("Every portal answers, and its session is connected again after a restart of the server.")
    if not has_cmdlets:
        points = merged((host.node.name, _portals_text(paths[host.node.id])) for host in hosts)
        yield RunbookStep(title, seen=seen, points=tuple(points), runs_on=EVERY_CONSOLE)
        return
    text = on_each(hosts, partial(_session_lines, design, paths))
    note = msg(
        "Replace <IQN of …> with the array's target name, or with that of the port if each port has its own. Add the "
        "CHAP parameters if the array requires them."
    )
    yield RunbookStep(
        title, (RunbookCommand(text, _SOURCES, by_hand=True),), seen=seen, notes=(note,), runs_on=EVERY_CONSOLE
    )


_Path = tuple[HostAdapter, DeviceAddress]


def _host_groups(design: Design) -> Iterator[tuple[str, Message]]:
    for array in design.arrays:
        if nodes := tuple(design.name_of(link.node) for link in design.san_links if link.array == array.id):
            yield array.name, msg("create a host group with the IQNs of {nodes}.", nodes=nodes)


def _paths(design: Design, host: HostNetwork) -> list[_Path]:
    """Pair each iSCSI adapter with the portals on its network, on the arrays that the node has paths to."""
    arrays = {link.array for link in design.san_links_of(host.node.id)}
    targets = {(it.array, it.name) for it in array_ports(design) if it.array in arrays and it.role is NetworkRole.ISCSI}
    portals = [device for device in address_plan(design).devices if (device.owner, device.port) in targets]
    return [(adapter, portal) for adapter in host.adapters for portal in portals if portal.network == adapter.network]


def _session_lines(design: Design, paths: dict[str, list[_Path]], host: HostNetwork) -> Iterator[str]:
    rows = []
    for adapter, portal in paths[host.node.id]:
        if (address := portal.planned.address) is not None and portal.owner is not None:
            yield ping(address, adapter.network.mtu)
            family, target = f"'IPv{address.version}'", quoted(f"<IQN of {design.name_of(portal.owner)}>")
            row = {"Portal": quoted(str(address)), "Adapter": quoted(adapter.alias), "Family": family, "Target": target}
            rows.append(row)
    yield repeated(rows, *_SESSION)


def _portals_text(paths: list[_Path]) -> Message:
    return msg(
        "in iSCSI Initiator, connect to each of {portals} from the adapter in its subnet, as a favourite target with "
        "multi-path enabled.",
        portals=tuple(str(portal.planned.address) for _, portal in paths),
    )
