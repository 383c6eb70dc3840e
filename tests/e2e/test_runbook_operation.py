"""Maintenance, votes, shutdown and cold start of a stretched cluster, against the mock cmdlets."""

from pathlib import Path

import pytest

from designer.model.era import Era
from designer.model.products import product_named
from designer.model.workload import ServiceRole
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from designer.resilience.cluster.outcome import AUTOMATIC
from designer.resilience.evaluation.matrix import row
from tests.support.blueprints import built
from tests.support.designs import changed, with_settings
from tests.support.mock_cluster import POWERSHELL, Result, perform
from tests.support.runbook_designs import stretched

pytestmark = [pytest.mark.slow, pytest.mark.skipif(POWERSHELL is None, reason="PowerShell is not installed")]


def voters(result: Result) -> list[str]:
    return next(event for event in result.events if event.startswith("voters:")).split()[1:]


def test_votes_are_lent_and_given_back_and_then_restored(tmp_path: Path) -> None:
    design = stretched(3, 1)
    acts: dict[str, dict[str, object]] = {"build": {"Run": "Build"}}
    for name in ("P1", "P2", "S1"):
        acts[name] = {"Run": "Maintain", "With": {"NodeName": name}}
        acts[f"after {name}"] = {"Type": "Write-MockVoters"}
    for word in ("LossSecondary", "Cut"):
        acts[f"before {word}"] = {"Fail": "site-s"}
        acts[word] = {"Run": word}
        acts[f"after {word}"] = {"Type": "Write-MockVoters"}

    results = perform(design, acts, tmp_path)

    assert {act: result.error for act, result in results.items() if result.error} == {}
    everyone = ["P1", "P2", "P3", "S1"]
    during = {"P1": ["P2", "S1"], "P2": ["P1", "S1"], "S1": everyone, "LossSecondary": everyone, "Cut": everyone}
    for act, expected in during.items():
        assert voters(results[act]) == expected, act
        assert voters(results[f"after {act}"]) == ["P1", "S1"], act
    lent = design.evolve(nodes=tuple(node.evolve(votes=int(node.name in during["P1"])) for node in design.nodes))
    assert not row(design, "node:p1>site:site-s").verdict.quorum.winners
    for site in ("site-p", "site-s"):
        assert row(lent, f"node:p1>site:{site}").verdict.outcome in AUTOMATIC


def test_the_witness_is_moved_for_an_outage_and_a_dead_one_stops_the_maintenance(tmp_path: Path) -> None:
    storage = StorageChoice(product_named("storage-replica"))
    design = built(Blueprint(1, 1, WitnessPlace.PRIMARY, vms=1, era=Era.W2025, storage=storage))
    acts: dict[str, dict[str, object]] = {"Build": {"Run": "Build"}}
    for word in ("Move", "Return"):
        acts[word] = {"Run": word, "With": {"TemporaryShare": r"\\other\share"}}
        acts[f"after {word}"] = {"Type": "Write-MockWitness"}
    acts |= {"failure": {"Type": "Stop-MockWitness"}, "Maintain": {"Run": "Maintain"}}

    results = perform(design, acts, tmp_path)

    assert {act for act, result in results.items() if result.error} == {"Maintain"}
    assert results["after Move"].events == [r"witness: \\other\share"]
    assert results["after Return"].events == [r"witness: \\files\witness"]
    assert "The witness is Online" in results["Maintain"].events[-1]


def test_either_site_is_emptied_with_its_votes_and_gets_them_back(tmp_path: Path) -> None:
    design = built(
        Blueprint(2, 2, vms=4, era=Era.W2025, storage=StorageChoice(product_named("storage-replica")), spread=True)
    )
    acts: dict[str, dict[str, object]] = {"Build": {"Run": "Build"}}
    for word in ("Move", "Return", "MoveSecondary", "ReturnSecondary"):
        acts[word] = {"Run": word}
        acts[f"after {word}"] = {"Type": "Write-MockVoters"}

    results = perform(with_settings(design, "quorum", dynamic=False), acts, tmp_path)

    assert {act: result.error for act, result in results.items() if result.error} == {}
    assert voters(results["after Move"]) == ["S1", "S2"]
    assert voters(results["after MoveSecondary"]) == ["P1", "P2"]
    assert voters(results["after ReturnSecondary"]) == ["P1", "P2", "S1", "S2"]
    assert {node for _, node in results["MoveSecondary"].vms.values()} <= {"P1", "P2"}
    assert results["ReturnSecondary"].vms == results["Build"].vms


@pytest.mark.parametrize(
    ("product", "era", "nodes"),
    [
        ("s2d-stretch", Era.W2025, 2),
        ("s2d-campus", Era.W2025, 2),
        ("storage-replica", Era.W2016, 1),
        ("storage-replica", Era.W2025, 1),
        ("activecluster", Era.W2022, 1),
        ("mirrorview-ce", Era.W2012R2, 2),
        ("srdf-ce", Era.W2008R2SP1, 2),
    ],
)
def test_vms_run_at_home_after_a_cold_start_and_maintenance(product: str, era: Era, nodes: int, tmp_path: Path) -> None:
    design = changed(stretched(nodes, nodes, product, era), "vms", "vm-01", service_role=ServiceRole.DOMAIN_CONTROLLER)
    acts: dict[str, dict[str, object]] = {word: {"Run": word} for word in ("Build", "Shutdown", "ColdStart")}
    acts["Maintain"] = {"Run": "Maintain", "With": {"NodeName": "P1"}}

    results = perform(design, acts, tmp_path)

    assert {act: result.error for act, result in results.items() if result.error} == {}
    assert {state for state, _ in results["Shutdown"].vms.values()} == {"Offline"}
    if era is not Era.W2008R2SP1:
        assert "VM-01" in [event for event in results["Shutdown"].events if "VM-0" in event][-1]
    assert results["ColdStart"].vms == results["Build"].vms
    assert all(state == "Online" and node.startswith("P") for state, node in results["Maintain"].vms.values())


def test_a_locked_guest_holds_up_the_cluster_stop_but_no_other_guest(tmp_path: Path) -> None:
    acts: dict[str, dict[str, object]] = {
        "build": {"Run": "Build"},
        "lock": {"Type": "Set-MockLocked 'VM-01'"},
        "refused": {"Run": "Shutdown"},
        "force": {"Type": "Stop-VM -VM (Get-VM -ComputerName 'P1' -Name 'VM-01') -Force"},
        "resumed": {"Run": "Shutdown", "From": 2},
    }

    results = perform(stretched(1, 1), acts, tmp_path)

    assert results["refused"].vms == {"VM-01": ["Online", "P1"], "VM-02": ["Offline", "P1"]}
    assert results["refused"].error.startswith("No VM or other role is running.")
    assert results["resumed"].error is None


def test_the_failback_after_a_storage_failure_starts_no_node_that_is_up(tmp_path: Path) -> None:
    acts: dict[str, dict[str, object]] = {
        "build": {"Run": "Build"},
        "move": {"Run": "Move"},
        "all up": {"Type": "Resume-ClusterNode -Name 'P1'; Resume-ClusterNode -Name 'P2'"},
        "return": {"Run": "Return", "From": 2},  # as after the answer that the storage has failed
    }

    results = perform(stretched(2, 2, "storage-replica"), acts, tmp_path)

    assert results["return"].error is None
    assert results["return"].vms == results["build"].vms
