"""The network steps of a design with ports: their order, their method and their tests."""

import json

import pytest

from designer.base.texts import ENGLISH
from designer.importing.as_built.host_checks import host_checks
from designer.importing.collector_file import read_collected
from designer.importing.parsing.contents import Contents
from designer.model.design import Design
from designer.model.era import Era
from designer.runbook.assemble import assemble
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.building import build
from designer.runbook.steps import RunbookStep
from tests.support.designs import changed
from tests.support.networked import with_two_vms
from tests.support.runbook_texts import commands

TEAMING = "Create the team, the virtual switch and the adapters"


def steps_of(design: Design) -> dict[str, RunbookStep]:
    return {ENGLISH.render(step.title): step for step in build(design, dialect_of(design)).steps}


@pytest.mark.parametrize(
    ("era", "methods"),
    [
        (Era.W2016, {"-EnableEmbeddedTeaming"}),
        (Era.W2012R2, {"New-NetLbfoTeam"}),
        (Era.W2012, {"New-NetLbfoTeam"}),
        (Era.W2008R2SP1, {"vendor's software"}),
    ],
)
def test_the_team_is_made_by_the_method_of_the_windows_version(era: Era, methods: set[str]) -> None:
    step = steps_of(with_two_vms("srdf-ce", "converged", era))[TEAMING]

    text = commands(step) + " ".join(map(ENGLISH.render, step.points))
    assert {it for it in ("-EnableEmbeddedTeaming", "New-NetLbfoTeam", "vendor's software") if it in text} == methods


def test_the_network_is_built_at_the_console_before_the_domain_join() -> None:
    steps = steps_of(with_two_vms("s2d-campus", "converged"))
    order = [
        "Confirm the proposed addresses",
        "Configure the gateways and routes",
        "Install Hyper-V and failover clustering on every server",
        TEAMING,
        "Assign the IP addresses",
        "Join every server to the domain",
    ]

    assert [title for title in steps if title in order] == order
    assert steps["Confirm the proposed addresses"].is_condition
    assert all(command.by_hand for title in order for command in steps[title].commands)
    assert "not a remote session" in ENGLISH.render(steps[TEAMING].notes[0])


def test_a_node_that_differs_picks_its_own_commands() -> None:
    design = changed(with_two_vms("activecluster", "converged"), "nodes", "s2", virtual_switch="Other")

    text = commands(steps_of(design)[TEAMING])

    assert "if (@('S2') -contains $env:COMPUTERNAME) {\n    if (-not (Get-VMSwitch -Name 'Other'" in text


@pytest.mark.every_case
def test_only_roce_gets_qos() -> None:
    assert "-Priority 3 -BandwidthPercentage 50" in commands(
        steps_of(with_two_vms("s2d-campus", "converged"))["Configure RDMA"]
    )
    assert "Configure RDMA" not in steps_of(with_two_vms("activecluster", "converged"))


@pytest.mark.slow
def test_a_switch_and_one_route_are_tested_and_the_cut_names_both_routes() -> None:
    design = with_two_vms("activecluster", "converged")
    first, second = (link.name for link in design.network_links)

    runbook = assemble(design)

    titles = [ENGLISH.render(test.title) for test in runbook.trials]
    assert any("Switch P-A" in title for title in titles)
    assert any(first in title and second not in title for title in titles)
    cut = next(procedure for procedure in runbook.procedures if procedure.word == "Cut")
    assert f"{first} and {second} are down" in ENGLISH.render(cut.steps[0].points[-1])


def test_an_older_collector_file_leaves_the_ports_unchecked() -> None:
    found = read_collected(Contents("old.json", json.dumps({"Format": "geocluster/inventory/2"}).encode()))

    checks = list(host_checks(with_two_vms("activecluster", "converged"), found))

    assert [(check.subject, check.found) for check in checks] == [(name, None) for name in ("P1", "P2", "S1", "S2")]
