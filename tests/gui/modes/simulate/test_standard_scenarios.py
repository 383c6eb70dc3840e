"""The failures that the scenario list offers."""

from designer.app.modes.simulate.scenarios.standard_scenarios import standard_failures, standard_moves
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
    assert migration.scenario.movement.to == at_one_site.scenario.movement.to == "p2"
    assert [str(offer.title) for offer in standard_moves(replicated(1, 1, vms=1), {})] == ["Planned failover"]
