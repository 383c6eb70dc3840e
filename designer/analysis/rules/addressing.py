"""Rules for the IP address plan. Only entered addresses are checked."""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import group_by, multimap
from designer.base.texts import Message, Param, msg
from designer.infrastructure.topology.address_plan import AddressClaim, claims_of
from designer.model.addresses import Subnet, addresses_in, subnets_in
from designer.model.design import Design
from designer.model.link import Network
from designer.model.reference.limits import Standing
from designer.model.site import SiteRole
from designer.model.vlans import guest_networks, is_replaced
from designer.planning.network.addresses import AddressPlan, address_plan, guest_addresses
from designer.resilience.evaluation.name_lists import named


def duplicate_address(design: Design) -> Iterator[Observation]:
    """NE03: an address conflict keeps the second device off the network."""
    for address, claims in group_by(claims_of(design), lambda claim: claim.address).items():
        if len(claims) > 1:
            known = tuple(dict.fromkeys(claim.owner for claim in claims if claim.owner is not None))
            whose: tuple[str | Message, ...] = named(design, known)
            if any(claim.owner is None for claim in claims):
                whose = (msg("the cluster name"), *whose)
            text = msg(
                "The address {address} is assigned {n} times: {owners}.",
                address=str(address),
                n=len(claims),
                owners=whose,
            )
            yield Observation(known, text, msg("Assign a unique address to each."))


def address_outside_its_subnet(design: Design) -> Iterator[Observation]:
    """NE04: an adapter with an address outside its subnet cannot reach its peers.

    Networks whose subnet cannot be parsed are skipped.
    """
    wrong: defaultdict[tuple[str, tuple[Subnet, ...]], list[AddressClaim]] = defaultdict(list)
    for claim in claims_of(design):
        if claim.network is not None and claim.owner is not None:
            planned = _subnets_at(design, design.network(claim.network), design.node(claim.owner).site)
            if planned and not any(claim.address in subnet for subnet in planned):
                wrong[claim.network, planned].append(claim)
    for (network_id, subnets), claims in wrong.items():
        nodes = tuple(dict.fromkeys(claim.owner for claim in claims if claim.owner is not None))
        yield Observation(
            (*nodes, network_id),
            msg(
                "{network} uses {subnet}, but these addresses of {nodes} are outside it: {addresses}.",
                network=design.name_of(network_id),
                subnet=tuple(map(str, subnets)),
                nodes=named(design, nodes),
                addresses=tuple(str(claim.address) for claim in claims),
            ),
            msg("Correct the addresses, or the subnet of the network."),
        )


def small_subnet(design: Design) -> Iterator[Observation]:
    """NE27: a subnet must hold its gateway, nodes and devices, and one address for each VM after growth.

    The VM networks count together, as a VM is assigned to none of them. A VM with an address elsewhere is left out.
    """
    if not any(network.subnets or network.gateways for network in design.networks):
        return
    plan = address_plan(design)
    guests = [network for network in guest_networks(design) if not is_replaced(design, network.id)]
    for networks in filter(None, (guests, *([network] for network in design.networks if network not in guests))):
        members = (node for node in design.nodes if (networks[0].id, node.site) in plan.subnets)
        by_subnets = multimap((_planned_at(plan, networks, node.site), node) for node in members)
        for subnets, nodes in by_subnets.items():
            needed = sum((network.id, node.id) in plan.addresses for network in networks for node in nodes)
            needed += sum((network.id, nodes[0].site) in plan.routers for network in networks)
            needed += sum(device.network in networks and device.subnet in subnets for device in plan.devices)
            needed += _vm_addresses(design, subnets, ids(nodes)) if networks is guests else 0
            if needed > (room := sum(max(subnet.num_addresses - 2, 0) for subnet in subnets)):
                yield Observation(
                    ids(networks),
                    msg(
                        "The subnet of {networks} ({subnet}) is too small. Addresses needed: {needed}; usable: {room}.",
                        networks=named(design, ids(networks)),
                        subnet=tuple(map(str, subnets)),
                        needed=needed,
                        room=room,
                    ),
                    msg(
                        "Enter a /{prefix} or a larger subnet.",
                        prefix=subnets[0].max_prefixlen - (needed + 1).bit_length(),
                    ),
                )


def unusable_gateway(design: Design) -> Iterator[Observation]:
    """NE28: a gateway needs an address of its own within its subnet.

    The gateway of a second site's subnet is not checked in a variant that has no such subnet.
    """
    if not any(network.gateways for network in design.networks):
        return
    plan = address_plan(design)
    owners = {device.planned.address: device.owner for device in plan.devices if not device.planned.is_proposed}
    owners |= {claim.address: claim.owner for claim in claims_of(design)}
    remedy = msg("Correct the gateway address, or the subnet of the network.")
    for network in design.networks:
        used = dict.fromkeys(plan.subnets[key].subnet for key in plan.routers if key[0] == network.id)
        subnets = tuple(dict.fromkeys((*used, *network.listed_subnets)))
        for gateway in network.gateways[: len(subnets)] if used else ():
            names: dict[str, Param] = {"address": str(gateway), "network": network.name}
            if not any(gateway in subnet and gateway not in (subnet[0], subnet[-1]) for subnet in subnets):
                text = msg(
                    "The gateway {address} of {network} is not a usable address in {subnet}.",
                    subnet=tuple(map(str, subnets)),
                    **names,
                )
                yield Observation((network.id,), text, remedy)
            elif gateway in owners:
                owner = design.name_of(key) if (key := owners[gateway]) else msg("the cluster name")
                text = msg("The gateway {address} of {network} is also assigned to {owner}.", owner=owner, **names)
                yield Observation((network.id,), text, msg("Assign a unique address to each."), Severity.ERROR)


def _planned_at(plan: AddressPlan, networks: Sequence[Network], site_id: str) -> tuple[Subnet, ...]:
    """A stretched network may list several subnets."""
    listed = (subnet for network in networks if network.stretched for subnet in network.subnets)
    return tuple(dict.fromkeys((*(plan.subnets[network.id, site_id].subnet for network in networks), *listed)))


def _vm_addresses(design: Design, subnets: Sequence[Subnet], node_ids: Sequence[str]) -> int:
    """Count the VMs that run on these nodes or can fail over to them."""
    homes = (*subnets, *(subnet for network in guest_networks(design) for subnet in network.subnets))
    members = (vm for vm in design.vms if vm.address or not vm.networks)
    entered = (addresses_in(vm.address) for vm in members if vm.replicated or vm.node in node_ids)
    inside = (not own or any(address in subnet for address in own for subnet in homes) for own in entered)
    return guest_addresses(design, sum(inside))


def _subnets_at(design: Design, network: Network, site_id: str) -> tuple[Subnet, ...]:
    """Return the site's own subnet where the cables route between the sites, and otherwise any of the network's."""
    if network.stretched or not design.switches:
        return network.subnets
    return subnets_in(network.subnet if design.site(site_id).role is SiteRole.PRIMARY else network.secondary_subnet)


_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("NE03", Severity.ERROR, msg("Duplicate IP address"), duplicate_address, (), _ASSUMED),
    Rule("NE04", Severity.WARNING, msg("Address outside its subnet"), address_outside_its_subnet, (), _ASSUMED),
    Rule("NE27", Severity.WARNING, msg("Subnet too small"), small_subnet, (), _ASSUMED),
    Rule("NE28", Severity.WARNING, msg("Unusable gateway address"), unusable_gateway, (), _ASSUMED),
)
