"""Rules for the IP address plan. Only entered addresses are checked."""

from collections import defaultdict
from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.model.addresses import Subnet, subnets_in
from designer.model.design import Design
from designer.model.link import Network
from designer.model.reference.limits import Standing
from designer.model.site import SiteRole
from designer.resilience.evaluation.name_lists import named
from designer.topology.address_plan import AddressClaim, claims_of


def duplicate_address(design: Design) -> Iterator[Observation]:
    """NE03: an address conflict keeps the second device off the network."""
    for address, claims in group_by(claims_of(design), lambda claim: claim.address).items():
        if len(claims) > 1:
            known = tuple(dict.fromkeys(claim.owner for claim in claims if claim.owner is not None))
            whose: tuple[str | Message, ...] = named(design, known)
            if any(claim.owner is None for claim in claims):
                whose = (msg("the cluster name"), *whose)
            yield Observation(
                known,
                msg(
                    "The address {address} is assigned {n} times: {owners}.",
                    address=str(address),
                    n=len(claims),
                    owners=whose,
                ),
                msg("Assign a unique address to each."),
            )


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


def _subnets_at(design: Design, network: Network, site_id: str) -> tuple[Subnet, ...]:
    """Return the site's own subnet where the cables route between the sites, and otherwise any of the network's."""
    if network.stretched or not design.switches:
        return network.subnets
    return subnets_in(network.subnet if design.site(site_id).role is SiteRole.PRIMARY else network.secondary_subnet)


_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("NE03", Severity.ERROR, msg("Duplicate IP address"), duplicate_address, (), _ASSUMED),
    Rule("NE04", Severity.WARNING, msg("Address outside its subnet"), address_outside_its_subnet, (), _ASSUMED),
)
