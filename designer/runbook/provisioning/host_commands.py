"""Commands that set up a node's network. Each runs locally, and changes nothing if it is run again."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from designer.base.grouping import multimap
from designer.infrastructure.storage.selection import replica_volumes
from designer.model.addresses import Address
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import NetworkRole, Rdma
from designer.model.node import Node
from designer.model.switch import Teaming
from designer.planning.network.cables import BETWEEN_SITES, ethernet_cables
from designer.planning.network.hosts import STANDARD_MTU, HostNetwork
from designer.planning.network.qos import Traffic, roce_ports, traffic_classes
from designer.planning.network.routing import Router, router_of
from designer.runbook.loops import IF_ANY, array_of, repeated, unless_found, when
from designer.runbook.quoting import listed, quoted

TEAM = "Team"
"""The name of a team that is not part of the virtual switch."""
_ICMP_HEADERS = {4: 28, 6: 48}
_WEIGHTS = {NetworkRole.CLIENT: 5, NetworkRole.MANAGEMENT: 5, NetworkRole.HEARTBEAT: 10, NetworkRole.CSV: 10}
_BULK_WEIGHT = 15
"""Proposed minimum bandwidth weights. The VMs get what is left of 100."""
_ETHERNET_HEADER = 14
_FAST_MBIT = 10_000
_NETBIOS_LENGTH = 15
_TECHNOLOGIES = {Rdma.IWARP: 1, Rdma.ROCE: 4}
"""Values of ``*NetworkDirectTechnology`` (S245); 4 is RoCEv2."""
_CLASS_NAMES = {Traffic.CLUSTER: "Cluster", Traffic.SMB_DIRECT: "SMB Direct"}


def on_each(hosts: Sequence[HostNetwork], lines_of: Callable[[HostNetwork], Iterable[str]]) -> str:
    """Return one text for all nodes. Where their commands differ, each node picks its own by its name."""
    alike = multimap(("\n".join(filter(None, lines_of(host))), computer_name(host.node.name)) for host in hosts)
    if len(alike) == 1:
        return next(iter(alike))
    return "\n".join(
        f"if ({array_of(names)} -contains $env:COMPUTERNAME) {{\n    " + text.replace("\n", "\n    ") + "\n}"
        for text, names in alike.items()
        if text
    )


def switch_name(node: Node) -> str:
    return node.virtual_switch or "External"


def team_lines(host: HostNetwork) -> Iterator[str]:
    """Create the team and the virtual switch. Hyper-V Port is advised from 10 Gbit/s (S240)."""
    team, switch = host.node.team, quoted(switch_name(host.node))
    if not team:
        return
    members = listed(port.name for port in team)
    if host.teaming is Teaming.LBFO:
        yield from unless_found(
            f"Get-NetLbfoTeam -Name '{TEAM}'",
            f"New-NetLbfoTeam -Name '{TEAM}' -TeamMembers {members} -TeamingMode SwitchIndependent "
            "-LoadBalancingAlgorithm HyperVPort -Confirm:$false",
        )
    uplink = f"{members} -EnableEmbeddedTeaming $true" if host.teaming is Teaming.SET else f"'{TEAM}'"
    mode = " -MinimumBandwidthMode Weight" if (weights := _weights(host)) else ""
    yield from unless_found(
        f"Get-VMSwitch -Name {switch}",
        f"New-VMSwitch -Name {switch} -NetAdapterName {uplink} -AllowManagementOS $false{mode}",
    )
    if weights:
        rest = max(100 - sum(weights.values()), _BULK_WEIGHT)
        yield f"Set-VMSwitch -Name {switch} -DefaultFlowMinimumBandwidthWeight {rest}"
    if host.teaming is Teaming.SET:
        algorithm = "HyperVPort" if min(port.rate_mbit for port in team) >= _FAST_MBIT else "Dynamic"
        yield f"Set-VMSwitchTeam -Name {switch} -LoadBalancingAlgorithm {algorithm}"


def adapter_lines(host: HostNetwork) -> Iterator[str]:
    """Add the virtual adapters, and set their VLANs, team mapping and bandwidth weights."""
    virtual = [adapter for adapter in host.adapters if adapter.is_virtual]
    switch, which = quoted(switch_name(host.node)), "-ManagementOS -VMNetworkAdapterName $Name"
    yield repeated(
        [{"Name": quoted(adapter.network.name), "VSwitch": switch} for adapter in virtual],
        *unless_found(
            "Get-VMNetworkAdapter -ManagementOS -Name $Name",
            "Add-VMNetworkAdapter -ManagementOS -Name $Name -SwitchName $VSwitch",
        ),
    )
    for adapter in host.adapters:
        row, vlan = [{"Name": quoted(adapter.network.name), "Port": quoted(adapter.port)}], adapter.network.vlan
        if vlan is not None and adapter.is_virtual:
            yield repeated(row, f"Set-VMNetworkAdapterVlan {which} -Access -VlanId {vlan}")
        elif vlan is not None:
            tagging = f"Set-NetAdapter -Name $Port -VlanID {vlan} -Confirm:$false"
            yield repeated(row, *when(f"(Get-NetAdapter -Name $Port).VlanID -ne {vlan}", tagging))
        if adapter.is_virtual and adapter.port:
            yield repeated(row, f"Set-VMNetworkAdapterTeamMapping {which} -PhysicalNetAdapterName $Port")
    for name, weight in _weights(host).items():
        yield f"Set-VMNetworkAdapter -ManagementOS -Name {quoted(name)} -MinimumBandwidthWeight {weight}"


def jumbo_lines(host: HostNetwork) -> Iterator[str]:
    """Set the frame size of the ports first, then of the virtual adapters."""
    mtus = host.port_mtus | {adapter.alias: adapter.network.mtu for adapter in host.adapters if adapter.is_virtual}
    for mtu in sorted({mtu for mtu in mtus.values() if mtu > STANDARD_MTU}, reverse=True):
        names = listed(name for name in mtus if mtus[name] == mtu)
        yield _set_property(names, "*JumboPacket", mtu + _ETHERNET_HEADER)


def rdma_lines(host: HostNetwork) -> Iterator[str]:
    """Enable RDMA. Only some drivers offer a choice of the protocol."""
    for rdma, value in _TECHNOLOGIES.items():
        adapters = [adapter for adapter in host.adapters if adapter.has_rdma and adapter.network.rdma is rdma]
        team = [port.name for port in host.node.team if any(adapter.is_virtual for adapter in adapters)]
        if ports := [*team, *(adapter.port for adapter in adapters if not adapter.is_virtual)]:
            yield _set_property(listed(ports), "*NetworkDirectTechnology", value, is_optional=True)
            yield _enable("Rdma", listed((*team, *(adapter.alias for adapter in adapters))))


def no_rdma_lines(design: Design, host: HostNetwork) -> Iterator[str]:
    """Disable RDMA between sites that have pools, which Storage Spaces Direct does not support (S240)."""
    crossing = _crossing(design) if design.pools and replica_volumes(design) else set()
    if names := listed(it.alias for it in host.adapters if it.network.id in crossing and not it.has_rdma):
        yield f"Get-NetAdapterRdma -Name {names} {IF_ANY} | Where-Object {{ $_.Enabled }} | Disable-NetAdapterRdma"


def qos_lines(design: Design, host: HostNetwork) -> Iterator[str]:
    """Set up Data Center Bridging for RoCE. The default class takes the bandwidth that the others leave."""
    ports = roce_ports(design, host.node)
    if not ports:
        return
    classes = [kind for kind in traffic_classes(design) if kind.traffic in _CLASS_NAMES]
    heartbeats = "-IPDstPortMatchCondition 3343" if host.node.os in {Era.W2012, Era.W2012R2} else "-Cluster"
    matches = {Traffic.CLUSTER: heartbeats, Traffic.SMB_DIRECT: "-NetDirectPortMatchCondition 445"}
    yield "Install-WindowsFeature Data-Center-Bridging"
    yield "Set-NetQosDcbxSetting -Willing $false -Confirm:$false"
    for kind in classes:
        name = f"-Name '{_CLASS_NAMES[kind.traffic]}'"
        yield from unless_found(
            f"Get-NetQosPolicy {name}",
            f"New-NetQosPolicy {name} {matches[kind.traffic]} -PriorityValue8021Action {kind.priority}",
        )
        yield from unless_found(
            f"Get-NetQosTrafficClass {name}",
            f"New-NetQosTrafficClass {name} -Priority {kind.priority} -BandwidthPercentage {kind.percent} "
            "-Algorithm ETS",
        )
    lossless = [kind.priority for kind in classes if kind.pfc]
    yield f"Enable-NetQosFlowControl -Priority {', '.join(map(str, lossless))}"
    yield f"Disable-NetQosFlowControl -Priority {', '.join(str(other) for other in range(8) if other not in lossless)}"
    yield _enable("Qos", listed(port.name for port in ports))
    if any(port.teamed for port in ports):
        yield "Get-VMNetworkAdapter -ManagementOS | Set-VMNetworkAdapter -IeeePriorityTag On"


def address_lines(hosts: Sequence[HostNetwork]) -> Iterator[str]:
    """Assign the static addresses from a table with a line for each node."""
    tables: dict[tuple[str, ...], list[str]] = {}
    for host in hosts:
        if static := {adapter.alias: adapter.interface for adapter in host.adapters if adapter.interface}:
            line = f"    {quoted(computer_name(host.node.name))} = {array_of(static.values())}"
            tables.setdefault(tuple(static), []).append(line)
    for aliases, lines in tables.items():
        yield from (f"$Adapters = {array_of(aliases)}", "$Addresses = @{", *lines, "}[$env:COMPUTERNAME]")
        yield "for ($At = 0; $At -lt $Addresses.Count; $At++) {"
        yield "    $Ip, $Length = $Addresses[$At] -split '/'"
        which = "-InterfaceAlias $Adapters[$At] -IPAddress $Ip"
        adding = unless_found(f"Get-NetIPAddress {which}", f"New-NetIPAddress {which} -PrefixLength $Length")
        yield from (f"    {line}" for line in adding)
        yield "}"


def route_lines(host: HostNetwork) -> Iterator[str]:
    """Add the default gateway, and static routes to the other site's subnets of networks that have none."""
    rows = [
        {"Adapter": quoted(adapter.alias), "Prefix": quoted(str(route)), "Router": quoted(str(adapter.router))}
        for adapter in host.adapters
        for route in adapter.routes
    ]
    which = "-InterfaceAlias $Adapter -DestinationPrefix $Prefix"
    wrong = (
        f"Get-NetRoute {which} {IF_ANY} | Where-Object {{ $_.NextHop -ne $Router }} | Remove-NetRoute -Confirm:$false"
    )
    yield repeated(rows, wrong, *unless_found(f"Get-NetRoute {which}", f"New-NetRoute {which} -NextHop $Router"))


def dns_lines(design: Design, host: HostNetwork) -> Iterator[str]:
    """Register only the addresses that clients can reach."""
    for registers, value in ((True, "$true"), (False, "$false")):
        if names := listed(adapter.alias for adapter in host.adapters if adapter.registers_in_dns is registers):
            yield f"Set-DnsClient -InterfaceAlias {names} -RegisterThisConnectionsAddress {value}"
    if names := listed(adapter.alias for adapter in host.adapters if adapter.registers_in_dns and adapter.address):
        servers = listed(design.cluster.requirements.dns_addresses or ("<DNS 1>", "<DNS 2>"))
        yield f"Set-DnsClientServerAddress -InterfaceAlias {names} -ServerAddresses {servers}"


def ping_lines(design: Design, hosts: Sequence[HostNetwork], host: HostNetwork) -> Iterator[str]:
    """Send a packet of full size to one node of each site that a network reaches."""
    crossing = _crossing(design)
    targets = {
        (adapter.network, other.node.site): adapter.address
        for other in reversed(hosts)
        for adapter in other.adapters
        if adapter.address and (other.node.site == host.node.site or adapter.network.id in crossing)
    }
    for network in (adapter.network for adapter in host.adapters):
        addresses = (address for (own, _), address in reversed(targets.items()) if own == network)
        yield from (ping(address, network.mtu) for address in addresses)


def ping(address: Address, mtu: int) -> str:
    """IPv6 has no flag against fragmentation, because its routers never fragment."""
    if address.version == 4:
        return f"ping -n 2 -f -l {mtu - _ICMP_HEADERS[4]} {address}"
    return f"ping -n 2 -l {mtu - _ICMP_HEADERS[6]} {quoted(str(address))}"


def name_guard(hosts: Sequence[HostNetwork]) -> str:
    """Report a server that has no name of the design, since the tables would have no line for it."""
    names = array_of(computer_name(host.node.name) for host in hosts)
    return f"if ({names} -notcontains $env:COMPUTERNAME) {{ throw 'This server has no name of the design.' }}"


def _crossing(design: Design) -> set[str]:
    """Return the ids of the networks on which nodes reach the other site."""
    trunked = {key for cable in ethernet_cables(design) if cable.use in BETWEEN_SITES for key in cable.networks}
    return trunked | {network.id for network in design.networks if router_of(design, network) is Router.SWITCHES}


def _weights(host: HostNetwork) -> dict[str, int]:
    """Return the weights of the virtual adapters; none if DCB shares out the team's bandwidth."""
    virtual = [adapter for adapter in host.adapters if adapter.is_virtual]
    if any(adapter.network.rdma is Rdma.ROCE for adapter in virtual):
        return {}
    return {it.network.name: max(_WEIGHTS.get(role, _BULK_WEIGHT) for role in it.network.roles) for it in virtual}


def _set_property(names: str, keyword: str, value: int, *, is_optional: bool = False) -> str:
    """A change restarts the adapter, so it is made only where the value differs."""
    lookup = f"Get-NetAdapterAdvancedProperty -Name {names} -RegistryKeyword '{keyword}'"
    return (
        f"{lookup}{f' {IF_ANY}' if is_optional else ''} | Where-Object {{ $_.RegistryValue -notcontains '{value}' }} | "
        f"Set-NetAdapterAdvancedProperty -RegistryValue {value}"
    )


def _enable(feature: str, names: str) -> str:
    return f"Get-NetAdapter{feature} -Name {names} | Where-Object {{ -not $_.Enabled }} | Enable-NetAdapter{feature}"


def computer_name(node: str) -> str:
    return node.partition(".")[0][:_NETBIOS_LENGTH]
