"""Storage maintenance mode, as Microsoft's maintenance procedures demand it for each Windows version (S151)."""

import re

import pytest

from designer.model.era import Era
from designer.model.site import SiteRole
from designer.runbook.assemble import assemble
from tests.support.designs import changed
from tests.support.pool_designs import campus, stretch, with_nodes
from tests.support.runbook_designs import on_s2d
from tests.unit.runbook.by_architecture.test_unstretched import commands_of

ON_2016 = "Get-StorageFaultDomain -Type StorageScaleUnit | Where-Object { $_.FriendlyName -eq $NodeName }"
ON_2019 = "Get-StorageScaleUnit -FriendlyName $NodeName"


def verbs(commands: str) -> list[str]:
    return re.findall(r"(\w+)-(?:StorageMaintenanceMode|ClusterNode -Name)", commands)


@pytest.mark.every_case
@pytest.mark.parametrize(("era", "drives"), [(Era.W2016, ON_2016), (Era.W2019, ON_2019)], ids=["2016", "2019"])
def test_the_drives_are_in_maintenance_mode_during_the_work(era: Era, drives: str) -> None:
    (maintain,) = (
        procedure for procedure in assemble(on_s2d(3, 0, era=era)).procedures if procedure.word == "Maintain"
    )

    steps = [step.commands[0].text if step.commands else str(step.title) for step in maintain.steps]

    assert steps[2:7] == [
        "Suspend-ClusterNode -Name $NodeName -Drain -Wait",
        f"{drives} | Enable-StorageMaintenanceMode",
        "Maintain the server",
        f"{drives} | Disable-StorageMaintenanceMode",
        "Resume-ClusterNode -Name $NodeName -Failback Immediate",
    ]


def test_from_2022_the_drain_is_enough() -> None:
    assert verbs(commands_of(on_s2d(3, 0, era=Era.W2022))["Maintain"]) == ["Suspend", "Resume"]


@pytest.mark.every_case
def test_of_two_clusters_only_the_nodes_with_a_pool_enter_it() -> None:
    design = on_s2d(2, 2, roles=(SiteRole.SECONDARY,), era=Era.W2019)

    assert commands_of(design)["Maintain"].count(f"if (@('S1', 'S2') -contains $NodeName) {{\n    {ON_2019} |") == 2


def test_during_an_upgrade_only_the_old_node_enters_it() -> None:
    design = changed(on_s2d(3, 0, era=Era.W2022), "nodes", "p2", os=Era.W2019)

    assert "if (@('P2') -contains $NodeName)" in commands_of(design)["Maintain"]


@pytest.mark.every_case
@pytest.mark.parametrize("two_sites", [campus, stretch])
def test_a_planned_move_maintains_each_old_node_in_turn(two_sites) -> None:
    move = commands_of(with_nodes(two_sites(), os=Era.W2019))["Move"]

    assert verbs(move) == ["Suspend", "Enable", "Disable", "Resume"] * 2
    assert "Get-StorageScaleUnit -FriendlyName 'P2' | Enable-StorageMaintenanceMode" in move


@pytest.mark.every_case
@pytest.mark.parametrize("two_sites", [campus, stretch])
def test_a_site_that_is_serviced_node_by_node_is_never_out_of_service(two_sites) -> None:
    procedures = {procedure.word: procedure for procedure in assemble(two_sites()).procedures}

    assert str(procedures["MoveSecondary"].title).startswith("Maintain the servers of")
    assert "never all off" in str(procedures["Move"].about[0])
    for word in ("Return", "ReturnSecondary"):
        assert "Resume paused servers" not in [str(step.title) for step in procedures[word].steps]
