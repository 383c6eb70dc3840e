"""The failures that the scenario list offers."""

from designer.app.modes.simulate.scenarios.standard_scenarios import (
    assessed_failure,
    parameters_of,
    standard_failures,
    standard_moves,
)
from designer.engine.run import run
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.networked import networked
from tests.support.unstretched import replicated, single_site


def test_the_chosen_switch_can_fail() -> None:
    offers = {str(offer.title): offer for offer in standard_failures(networked(), {"switch": "switch-s-b"})}
    assert [action.target for action in offers["A switch"].scenario.actions] == ["switch:switch-s-b"]


def test_a_failure_that_needs_the_replicas_includes_the_failover_after_half_an_hour() -> None:
    offers = standard_failures(replicated(vms=3), {})
    later = {str(offer.title): [(one.target, one.at_ms) for one in offer.scenario.actions[1:]] for offer in offers}

    assert {title: actions for title, actions in later.items() if actions} == {
        "Primary site": [("failover", 1_800_000)],
        "An array": [("failover", 1_800_000)],
    }


def test_without_a_stretched_cluster_a_vm_migrates_to_its_neighbour() -> None:
    planned, migration, *_ = standard_moves(replicated(vms=3), {})
    at_one_site, *_ = standard_moves(single_site(vms=3), {})

    assert str(planned.title) == "Planned failover"
    assert migration.scenario.sequence[0].to == at_one_site.scenario.sequence[0].to == "p2"
    assert [str(offer.title) for offer in standard_moves(replicated(1, 1, vms=1), {})] == ["Planned failover"]


def lan_failure(design, wanted):
    return next(offer for offer in standard_failures(design, wanted) if str(offer.title) == "The LAN")


def test_either_site_can_win_the_race_after_a_lan_failure() -> None:
    design = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=1))
    usual = lan_failure(design, {})
    other = lan_failure(design, {"race": "site-s"})

    assert [run(design, offer.scenario).end.vm("vm-01").node for offer in (usual, other)] == ["p1", "s1"]
    assert lan_failure(design, parameters_of(other.scenario)) == other
    assert lan_failure(design, parameters_of(other.scenario) | parameters_of(usual.scenario)) == usual


def test_a_site_with_a_majority_of_its_own_has_no_race() -> None:
    assert lan_failure(built(Blueprint(2, 1, vms=1)), {"race": "site-s"}).choices == ()


def test_a_card_plays_the_ending_that_stops_the_vms() -> None:
    design = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=1))

    assert assessed_failure(design, "link:link-lan") == lan_failure(design, {"race": "site-s"}).scenario
    for target in ("node:p1", "node:deleted"):
        assert [action.target for action in assessed_failure(design, target).actions] == [target]
