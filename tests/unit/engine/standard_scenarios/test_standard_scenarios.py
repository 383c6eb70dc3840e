"""The standard scenarios that a design offers, in the menu and by name."""

from pathlib import Path

import pytest

from designer.base.errors import UnknownElement
from designer.base.texts import msg
from designer.engine.run import run
from designer.engine.standard_scenarios.catalogue import (
    STANDARD_NAMES,
    applicable_names,
    of_actions,
    standard_failures,
    standard_moves,
    standard_scenario,
)
from designer.engine.standard_scenarios.offer import parameters_of
from designer.model.scenario import Action, ActionKind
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
    planned, _test, migration, *_ = standard_moves(replicated(vms=3), {})
    at_one_site, *_ = standard_moves(single_site(vms=3), {})

    assert str(planned.title) == "Planned failover"
    assert migration.scenario.sequence[0].to == at_one_site.scenario.sequence[0].to == "p2"
    between_two_hosts = standard_moves(replicated(1, 1, vms=1), {})
    assert [str(offer.title) for offer in between_two_hosts] == ["Planned failover", "Test the failover"]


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


def commands(design, name):
    return [action.command for action in standard_scenario(design, name).every_action()]


@pytest.mark.parametrize(
    ("name", "command"),
    [
        ("live-migration", "migrate vm-01 s1"),
        ("node-drain", "drain p1"),
        ("node-loss", "fail node:p1"),
        ("site-loss", "fail site:site-p"),
        ("secondary-site-loss", "fail site:site-s"),
        ("lan-cut", "fail link:link-lan"),
        ("replication-cut", "fail link:link-replication"),
        ("array-loss", "fail array:array-p"),
        ("witness-loss", "fail witness"),
    ],
)
def test_a_name_gives_the_action_that_it_says(name, command) -> None:
    assert commands(built(Blueprint(2, 2, WitnessPlace.THIRD, vms=1)), name) == [command]


def test_the_loss_of_a_site_by_name_starts_the_replicas() -> None:
    assert commands(replicated(vms=3), "site-loss") == ["fail site:site-p", "repair failover"]


@pytest.mark.parametrize(
    ("name", "lacking"),
    [
        ("planned-failover", "no standby cluster"),
        ("secondary-site-loss", "no secondary site"),
        ("replication-cut", "no replication link"),
        ("drive-loss", "no storage pool"),
        ("mediator-loss", "no mediator"),
    ],
)
def test_a_scenario_that_does_not_apply_is_refused_with_the_reason(name, lacking) -> None:
    design = single_site(vms=3)

    with pytest.raises(UnknownElement, match=lacking) as refused:
        standard_scenario(design, name)

    assert refused.value.code == "scenario-not-applicable"
    assert name not in applicable_names(design)


def test_every_entry_of_the_menu_has_a_name() -> None:
    design = networked()
    menu = (*standard_moves(design, {}), *standard_failures(design, {}))

    by_name = [standard_scenario(design, name).every_action() for name in applicable_names(design)]

    assert by_name == [offer.scenario.every_action() for offer in menu]


def test_a_list_of_actions_becomes_a_scenario_for_the_designs_that_have_its_targets() -> None:
    actions = (Action(kind=ActionKind.FAIL, target="node:p1"), Action(kind=ActionKind.DRAIN, target="s1"))
    make_offer = of_actions(msg("A server"), *actions)

    assert make_offer(built(Blueprint(1, 1, vms=1)), {}).scenario.sequence == actions
    with pytest.raises(UnknownElement, match="s1"):
        make_offer(single_site(vms=3), {})


def test_the_manual_lists_every_name() -> None:
    manual = (Path(__file__).parents[4] / "docs" / "command-line.md").read_text("utf-8")

    assert [name for name in STANDARD_NAMES if f"`{name}`" not in manual] == []
