"""The single failures among the standard scenarios. By default, the first part of its kind fails."""

from collections.abc import Iterable, Mapping

from designer.base.texts import Message, msg
from designer.engine.sequence.timed_form import single_failure
from designer.engine.standard_scenarios.by_architecture import scenarios_of
from designer.engine.standard_scenarios.offer import (
    AD_HOC_ID,
    Offer,
    ScenarioParameter,
    choose,
    node_names,
    not_applicable,
)
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.scenario import Scenario
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Loss, LossKind


def failure(target: str) -> Scenario:
    """Return the unsaved scenario of one failure."""
    return single_failure(target, scenario_id=AD_HOC_ID)


def node_loss(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the failure of a node, by default of the one with the most VMs."""
    busiest = max(design.nodes, key=lambda node: len(design.vms_on(node.id)))
    node = choose(ScenarioParameter.NODE, node_names(design), wanted, busiest.id)
    return Offer(msg("A server"), failure(f"node:{node.value}"), (node,))


def site_loss(role: SiteRole, design: Design, _wanted: Mapping[str, str]) -> Offer:
    site = design.site_with_role(role)
    if site is None:
        reasons = {
            SiteRole.PRIMARY: msg("The design {design} has no primary site.", design=design.label),
            SiteRole.SECONDARY: msg("The design {design} has no secondary site.", design=design.label),
            SiteRole.THIRD: msg("The design {design} has no third site.", design=design.label),
        }
        raise not_applicable(reasons[role])
    return Offer(site.name, failure(f"site:{site.id}"))


def lan_cut(design: Design, wanted: Mapping[str, str]) -> Offer:
    """Offer the failure of all network links.

    Where the sites then race for the witness, either can be chosen to win.
    """
    if not design.network_links:
        raise not_applicable(msg("The design {design} has no network link between sites.", design=design.label))
    scenarios = scenarios_of(design)
    target = _all_links(design.network_links)
    site_ids = scenarios.racing_sites(design)
    if not site_ids:
        return Offer(scenarios.links_title, failure(target))
    winner = choose(ScenarioParameter.RACE_WINNER, {site_id: design.name_of(site_id) for site_id in site_ids}, wanted)
    if winner.value != site_ids[0]:
        target = f"{target}+{Loss(LossKind.RACE, winner.value)}"
    return Offer(scenarios.links_title, failure(target), (winner,))


def replication_cut(design: Design, _wanted: Mapping[str, str]) -> Offer:
    if not design.replication_links:
        raise not_applicable(msg("The design {design} has no replication link between arrays.", design=design.label))
    return Offer(msg("The replication link"), failure(_all_links(design.replication_links)))


def switch_loss(design: Design, wanted: Mapping[str, str]) -> Offer:
    switches = {switch.id: switch.name for switch in design.switches}
    if not switches:
        raise not_applicable(msg("The design {design} has no switch.", design=design.label))
    return _loss_of_one(msg("A switch"), ScenarioParameter.SWITCH, switches, wanted)


def route_cut(design: Design, wanted: Mapping[str, str]) -> Offer:
    routes = {link.id: link.name for link in design.network_links}
    if len(routes) < 2:
        raise not_applicable(msg("The design {design} has no second route between the sites.", design=design.label))
    return _loss_of_one(msg("A route"), ScenarioParameter.ROUTE, routes, wanted)


def array_loss(design: Design, wanted: Mapping[str, str]) -> Offer:
    arrays = {array.id: array.name for array in design.arrays}
    if not arrays:
        raise not_applicable(msg("The design {design} has no array.", design=design.label))
    return _loss_of_one(msg("An array"), ScenarioParameter.ARRAY, arrays, wanted)


def drive_loss(design: Design, wanted: Mapping[str, str]) -> Offer:
    nodes = {node_id: name for node_id, name in node_names(design).items() if node_id in design.pool_by_node}
    if not nodes:
        raise not_applicable(msg("The design {design} has no storage pool.", design=design.label))
    return _loss_of_one(msg("A drive"), ScenarioParameter.DRIVE, nodes, wanted)


def _loss_of_one(
    title: Message, parameter: ScenarioParameter, parts: Mapping[str, Message | str], wanted: Mapping[str, str]
) -> Offer:
    """Offer the failure of one of the ``parts``. The parameter's value is their kind in a fault expression."""
    part = choose(parameter, parts, wanted)
    return Offer(title, failure(f"{parameter}:{part.value}"), (part,))


def _all_links(links: Iterable[NetworkLink | ReplicationLink]) -> str:
    return "+".join(f"link:{link.id}" for link in links)
