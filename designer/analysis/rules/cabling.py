"""Rules for switches and their cables. A design without switches gets only the remark that offers them."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator

from designer.analysis.bandwidth_remedy import bandwidth_remedy
from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids, ip_between, site_pairs
from designer.analysis.rule import Observation, Rule, eras_before
from designer.base.texts import msg
from designer.base.units import rate_text
from designer.infrastructure.storage.racks import local_roles, rack_links
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts
from designer.model.design import Design, oldest_era
from designer.model.era import Era
from designer.model.link import NetworkRole
from designer.model.node import Node
from designer.model.reference.limits import Standing
from designer.model.switch import Port
from designer.planning.network.array_ports import array_ports
from designer.planning.network.cables import ports_used
from designer.planning.network.routing import Router, router_of
from designer.resilience.evaluation.name_lists import named

_DATA_ROLES = frozenset({NetworkRole.ISCSI, NetworkRole.REPLICATION})


def no_switches(design: Design) -> Iterator[Observation]:
    """NE05: without switches and ports, their failures are not evaluated. Not reported for Windows Server 2008 R2."""
    if design.nodes and not design.switches and oldest_era(design) not in eras_before(Era.W2012):
        yield Observation(
            (),
            msg("The design has no switches, so it has no cable schedule and switch failures are not evaluated."),
            analysis_of(design).switches_remedy,
        )


def single_switch_or_card(design: Design) -> Iterator[Observation]:
    """NE06: the network between the nodes should have no single point of failure. Cluster validation only warns.

    A site with only one switch is one finding. NE07, NE08 and NE10 are silent about what follows from it.
    """
    by_switch: defaultdict[str, list[str]] = defaultdict(list)
    on_one_card, is_host = [], has_only_single_hosts(design)
    for node in design.nodes:
        ports = cluster_ports(design, node)
        if (switch := only_switch(ports)) is not None:
            by_switch[switch].append(node.id)
        if _hangs_on_lone_switch(design, node):
            ports = _heartbeat_ports(design, node)
        if len({port.card for port in ports}) == 1:
            on_one_card.append(node.id)
    for switch, nodes in by_switch.items():
        if _is_lone(design, switch):
            yield _lone_switch(design, switch, nodes)
            continue
        if is_host:
            text = msg(
                "{host} is unreachable if {switch} fails.", host=named(design, nodes), switch=design.name_of(switch)
            )
        else:
            text = msg(
                "All cluster networks of {nodes} run through {switch}. Its failure cuts them off from the cluster.",
                nodes=named(design, nodes),
                switch=design.name_of(switch),
            )
        yield Observation((*nodes, switch), text, msg("Cable each server to two switches."))
    if on_one_card:
        yield Observation(
            tuple(on_one_card),
            msg("{host} is unreachable if one network card fails.", host=named(design, on_one_card))
            if is_host
            else msg(
                "One network card carries all cluster networks of {nodes}. Its failure cuts the server off from the "
                "cluster.",
                nodes=named(design, on_one_card),
            ),
            msg("Use ports of two cards."),
        )


def vm_traffic_without_redundancy(design: Design) -> Iterator[Observation]:
    """NE07: VMs use the team under the virtual switch, which needs cabled ports on two switches."""
    teams = {}
    for node in design.nodes:
        if node.ports:
            awaits_switch = _hangs_on_lone_switch(design, node) and any(port.switch for port in node.team)
            # A collected cluster has ports but no switches, so its cables are not known.
            teams[node.id] = [port for port in node.team if port.switch or awaits_switch or not design.switches]
    if short := tuple(node for node, ports in teams.items() if len(ports) <= 1):
        text = msg(
            "The virtual switch of {nodes} has fewer than two cabled ports, so VM traffic has no second path.",
            nodes=named(design, short),
        )
        yield Observation(short, text, msg("Team two ports, and cable them to different switches."))
    # NE06 reports a node that has nothing on a second switch.
    lopsided = tuple(
        node
        for node, ports in teams.items()
        if len(ports) > 1 and only_switch(ports) and not only_switch(cluster_ports(design, design.node(node)))
    )
    if lopsided:
        text = msg(
            "The teamed ports of {nodes} end on one switch. Its failure disconnects the VMs.",
            nodes=named(design, lopsided),
        )
        yield Observation(lopsided, text, msg("Team two ports, and cable them to different switches."))


def port_without_cable(design: Design) -> Iterator[Observation]:
    """NE08: a port that is in the team or has an adapter needs a cable. A spare port does not."""
    if not design.switches:
        return
    loose: defaultdict[tuple[str, ...], list[str]] = defaultdict(list)
    for node in design.nodes:
        ports = tuple(port.name for port in node.ports if port.switch is None and node.uses(port))
        if ports and not _hangs_on_lone_switch(design, node):
            loose[ports].append(node.id)
    for ports, nodes in loose.items():
        yield Observation(
            tuple(nodes),
            msg("There is no cable on {ports} of {nodes}.", ports=ports, nodes=named(design, nodes)),
            msg("Cable each port that is in use to a switch."),
        )
    if bare := ids(node for node in design.nodes if not node.ports):
        yield Observation(
            bare,
            msg("The ports and cables of {nodes} are not planned.", nodes=named(design, bare)),
            msg("Apply the network layout again."),
        )


def too_few_switch_ports(design: Design) -> Iterator[Observation]:
    """NE09: a switch needs a port for each cable of the nodes and arrays, the peer link, the routes and the uplink."""
    used = ports_used(design)
    for switch in design.switches:
        if used[switch.id] > switch.ports:
            text = msg(
                "{switch} has too few ports: the cables need {used}, and it has {ports}.",
                switch=switch.name,
                used=used[switch.id],
                ports=switch.ports,
            )
            yield Observation((switch.id,), text, msg("Choose a larger switch, or a layout with fewer ports."))


def routes_on_one_switch(design: Design) -> Iterator[Observation]:
    """NE10: routes that end on the same switch fail together, however diverse their cables are."""
    for first, second in site_pairs(design):
        links = ip_between(design, first.id, second.id)
        if len(links) <= 1:
            continue
        for switch in sorted(set.intersection(*(set(link.switches) for link in links))):
            if _is_lone(design, switch):
                continue
            yield Observation(
                (*ids(links), switch),
                msg(
                    "All routes between {first} and {second} end on {switch}. Its failure partitions the cluster.",
                    first=first.name,
                    second=second.name,
                    switch=design.name_of(switch),
                ),
                msg("End the routes on different switches at each site."),
            )


def cabling_differs(design: Design) -> Iterator[Observation]:
    """NE11: if the same port goes to different switches, its traffic crosses the peer link and depends on both.

    The nodes whose traffic is best spread over the switches are the model for the others.
    """
    for site in design.sites:
        nodes = design.nodes_in(site.id)
        best = max((_spread(design, node) for node in nodes), default=0)
        models = [node for node in nodes if _spread(design, node) == best]
        cables = Counter((port.name, port.switch) for node in models for port in node.ports if port.switch)
        usual = {name: switch for (name, switch), _ in reversed(cables.most_common())}
        odd = ids(
            node for node in nodes if any(p.switch and p.switch != usual.get(p.name, p.switch) for p in node.ports)
        )
        if odd:
            yield Observation(
                odd,
                msg(
                    "The ports of {nodes} go to other switches than those of the other servers at {site}.",
                    nodes=named(design, odd),
                    site=site.name,
                ),
                msg("Cable the same port of every server to the same switch."),
            )


def network_on_no_route(design: Design) -> Iterator[Observation]:
    """NE19: a stretched or routed network must be allowed on a link between the sites.

    Replication that is on no route has circuits of its own, the storage traffic of a pool at one site stays there, and
    the core network routes a subnet that has a gateway.
    """
    exempt = local_roles(design)
    for first, second in site_pairs(design) if design.switches else ():
        links = ip_between(design, first.id, second.id)
        if not links or not all(link.networks for link in links):
            continue
        carried = {network for link in links for network in link.networks}
        missing = [net for net in design.networks if net.id not in carried and not set(net.roles) <= exempt]
        remedy = msg("Allow the network on the links between the sites.")
        if flat := ids(network for network in missing if network.stretched):
            text = msg(
                "No link between {first} and {second} carries {networks}, although its subnet spans both sites.",
                networks=named(design, flat),
                first=first.name,
                second=second.name,
            )
            yield Observation((*flat, *ids(links)), text, remedy)
        if routed := ids(net for net in missing if net.is_routed and router_of(design, net) is Router.NONE):
            text = msg(
                "No link or gateway joins the subnets of {networks} at {first} and {second}.",
                networks=named(design, routed),
                first=first.name,
                second=second.name,
            )
            yield Observation((*routed, *ids(links)), text, remedy)


def oversubscribed_racks(design: Design) -> Iterator[Observation]:
    """NE20: Azure Local requires as much bandwidth between the racks as the storage ports of one rack have.

    Windows Server states no such figure; ST16 compares the bandwidth with the design's writes.
    """
    links = rack_links(design)
    by_rack: Counter[str] = Counter()
    for node in design.nodes:
        nics = (nic for nic in node.nics if NetworkRole.STORAGE in design.network(nic.network).roles)
        by_rack[node.site] += sum(port.rate_mbit for port in {port for nic in nics for port in node.ports_of(nic)})
    needed, capacity = max(by_rack.values(), default=0), sum(link.rate_mbit for link in links)
    if links and capacity < needed:
        text = msg(
            "The links between the racks have {capacity}, the storage ports of one rack {needed}. Azure Local "
            "requires the links to match the ports; Windows Server states no figure.",
            capacity=rate_text(capacity),
            needed=rate_text(needed),
        )
        more_bandwidth = msg("Add bandwidth between the racks, or accept slower storage repairs.")
        remedy = bandwidth_remedy(design, ids(links), more_bandwidth, msg("Accept slower storage repairs."))
        yield Observation(ids(links), text, remedy)


def cluster_ports(design: Design, node: Node) -> set[Port]:
    """Return the cabled ports over which the node can send heartbeats."""
    return {port for port in _heartbeat_ports(design, node) if port.switch}


def _heartbeat_ports(design: Design, node: Node) -> set[Port]:
    nics = (nic for nic in node.nics if design.network(nic.network).is_clustered)
    return {port for nic in nics for port in node.ports_of(nic)}


def _is_lone(design: Design, switch_id: str) -> bool:
    return len(design.switches_in(design.switch(switch_id).site)) == 1


def _hangs_on_lone_switch(design: Design, node: Node) -> bool:
    return len(design.switches_in(node.site)) == 1 and bool(cluster_ports(design, node))


def _lone_switch(design: Design, switch_id: str, node_ids: list[str]) -> Observation:
    """Name the nodes, the arrays and the links between the sites that the switch's failure cuts off."""
    switch = design.switch(switch_id)
    arrays = [port.array for port in array_ports(design) if port.switch == switch_id and port.role in _DATA_ROLES]
    links = [link.id for link in design.network_links if switch_id in link.switches]
    site = design.name_of(switch.site)
    cut_off = named(design, dict.fromkeys((*node_ids, *arrays, *links)))
    text = msg(
        "There is only one switch at {site}. If {switch} fails, it cuts off {parts}.",
        site=site,
        switch=switch.name,
        parts=cut_off,
    )
    remedy = msg("Add a second switch at {site}, and cable each device to both.", site=site)
    return Observation((*node_ids, switch_id), text, remedy)


def _spread(design: Design, node: Node) -> int:
    """Count the switches that the team reaches, and those that the ports of each kind of traffic reach."""
    roles = {nic.port: design.network(nic.network).roles for nic in node.nics}
    return len({(port.teamed or roles.get(port.name), port.switch) for port in node.ports if port.switch})


def only_switch(ports: Iterable[Port]) -> str | None:
    switches = {port.switch for port in ports}
    return switches.pop() if len(switches) == 1 else None


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("NE05", _I, msg("No network layout"), no_switches, (), _ASSUMED),
    Rule("NE06", _W, msg("Single switch or network card"), single_switch_or_card, ("S143",)),
    Rule("NE07", _W, msg("VM traffic without a second path"), vm_traffic_without_redundancy, (), _ASSUMED),
    Rule("NE08", _W, msg("Port without a cable"), port_without_cable, (), _ASSUMED),
    Rule("NE09", _E, msg("Switch with too few ports"), too_few_switch_ports, (), _ASSUMED),
    Rule("NE10", _W, msg("Routes end on one switch"), routes_on_one_switch, ("S143",)),
    Rule("NE11", _W, msg("Servers are cabled differently"), cabling_differs, (), _ASSUMED),
    Rule("NE19", _W, msg("Network on no link between the sites"), network_on_no_route, (), _ASSUMED),
    Rule("NE20", _I, msg("Links between the racks are oversubscribed"), oversubscribed_racks, ("S88",)),
)
