"""The runbooks of two clusters and of a single site, run in PowerShell against mock cmdlets that keep state.

The expected orders are those of Microsoft's guide "Fail over a replicated virtual machine" (S271).
"""

import re
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.replica import ReplicaAuthentication, ReplicaSettings
from designer.model.workload import StartPriority
from designer.planning.network.addresses import addressed_clusters
from designer.runbook.two_clusters.setup import copies_at_once
from tests.support.designs import changed
from tests.support.mock_cluster import POWERSHELL, Result, perform
from tests.support.runbook_designs import on_s2d, with_product
from tests.support.tiers import ERP, TEST, tiered
from tests.support.unstretched import replicated, single_site

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(
        POWERSHELL is None, reason="PowerShell is not installed: put pwsh on PATH or in GEOCLUSTER_PWSH"
    ),
]
ODD = "it's $(Restart-Computer)"
SECURE = ReplicaSettings(authentication=ReplicaAuthentication.CERTIFICATE, interval_s=30, history_h=4)
ONLY_REPLICATED = ["VM-03", "VM-01", ODD]
"""In start order."""
EARLIER = {"At": "latest recovery point", "Answer": "y"}


def design_of(shape: str) -> Design:
    design = replicated(*map(int, shape.split("+")), vms=4, settings=SECURE if shape == "3+1" else None)
    design = changed(design, "vms", "vm-03", priority=StartPriority.HIGH)
    design = changed(design, "groups", design.groups[0].id, anti_affinity=("web",))
    return changed(changed(design, "vms", "vm-02", name=ODD), "vms", "vm-04", replicated=False)


@cache
def story(shape: str) -> dict[str, Result]:
    """Each procedure runs where the runbook says."""
    both, standby = {"On": "S1" if shape.startswith("1") else "P1"}, {"On": "S1"}
    acts = {
        "set up": {"Run": "BuildReplication", "IsResumed": True, **both},
        "health": {"Run": "Health", "On": "P1"},
        "test": {"Run": "Test", "IsResumed": True, **standby},
        "needless": {"Run": "Protect", **both},
        "move": {"Run": "Move", "IsResumed": True, **both},
        "back": {"Run": "Return", **both},
        "fail": {"Fail": "site-p"},
        "refused": {"Run": "Loss", "At": "accepts the loss", "Answer": "no", **standby},
        "too large": {"Type": "Set-MockTooLarge 'VM-03'"},
        "partly": {"Run": "Loss", "At": "failed over are running", "Answer": "no", **standby},
        "fits": {"Type": "Set-MockTooLarge ''"},
        "loss": {"Run": "Loss", "From": 3, **standby},
        "repair": {"Repair": True},
        "unasked": {"Run": "Protect", "At": "accepted the data loss", "Answer": "no", **both},
        "too early": {"Run": "Return", **both},
        "protect": {"Run": "Protect", "IsResumed": True, **both},
        "home": {"Run": "Return", **both},
        "cut": {"Fail": "site-s"},
        "wait": {"Run": "Cut", "On": "P1"},
    }
    if shape.startswith("3"):
        acts |= {
            "linked": {"Repair": True},
            "crash": {"Type": "Stop-MockNode 'P1' 'P2'"},
            "stale": {"Run": "Move", "On": "P2", "With": {"VMNames": ["VM-01"]}},
            "resync": {"Run": "Resync", "On": "P2"},
        }
    with TemporaryDirectory() as folder:
        return perform(design_of(shape), acts, Path(folder))


def done(result: Result, vm: str) -> list[str]:
    """Return what was done to a VM, and at which site."""
    changes = (change.removeprefix("changed: ").rpartition(f" {vm} on ") for change in result.changes)
    return [f"{what} at {node[0]}" for what, _, node in changes if what]


def running(result: Result) -> set[str]:
    return {name for name, (state, _) in result.vms.items() if state.startswith("Running")}


def at(site: str) -> set[str]:
    return {f"{vm}@{site}" for vm in ONLY_REPLICATED}


@pytest.fixture(params=["3+2", "3+1", "1+2", "1+1"])
def acts(request: pytest.FixtureRequest) -> dict[str, Result]:
    return story(request.param)


def test_only_a_refusal_stops_a_procedure(acts: dict[str, Result]) -> None:
    errors = {name: result.error for name, result in acts.items() if result.error}

    assert errors.keys() == {"refused", "partly", "unasked"}, "\n".join(map(str, errors.items()))


def test_only_the_chosen_vms_get_a_connected_replica(acts: dict[str, Result]) -> None:
    result = acts["set up"]

    assert {name for name, (state, _) in result.vms.items() if state == "Off Replica Replicating"} == at("site-s")
    assert result.vms["VM-04@site-p"][0] == "Running None Disabled"
    assert {"connected External at S", "addressed 192.0.2.2 at S", "addressed 192.0.2.1 at P"} <= set(
        done(result, "VM-01")
    )


def test_replicas_are_placed_before_the_first_copy() -> None:
    result = story("3+2")["set up"]

    assert done(result, "VM-01")[:3] == [
        "enabled Kerberos/80/300/0 at P",
        "stored in C:\\ClusterStorage\\CSV-01-Replica\\VM-01 at S",
        "copied at P",
    ]
    assert {result.vms[name][1] for name in at("site-s")} == {"S1", "S2"}
    assert done(story("3+1")["set up"], "VM-01")[0] == "enabled Certificate/443/30/4 at P"


def test_each_vm_is_enabled_with_its_own_interval_and_history(tmp_path: Path) -> None:
    design = changed(design_of("3+1"), "vms", "vm-02", replica_interval_s=900)
    design = changed(design, "vms", "vm-03", replica_history_h=0)

    result = perform(design, {"set up": {"Run": "BuildReplication", "On": "P1"}}, tmp_path)["set up"]

    assert not result.error
    assert [done(result, vm)[0] for vm in ("VM-01", ODD, "VM-03")] == [
        f"enabled Certificate/443/{values} at P" for values in ("30/4", "900/4", "30/0")
    ]


def test_a_test_failover_leaves_nothing_behind(acts: dict[str, Result]) -> None:
    assert done(acts["test"], "VM-01 - Test") == ["started at S"]
    assert acts["test"].vms == acts["set up"].vms


def test_a_planned_failover_follows_microsofts_order_one_vm_at_a_time(acts: dict[str, Result]) -> None:
    for name, (old, new) in {"move": "PS", "back": "SP", "home": "SP"}.items():
        order = [f"shut down at {old}", f"prepared at {old}", *(f"{it} at {new}" for it in ("failed over", "reversed"))]
        assert done(acts[name], ODD) == [*order, f"started at {new}"]
        assert all(f" {ONLY_REPLICATED[place // 5]} on " in it for place, it in enumerate(acts[name].changes))
    assert acts["home"].vms == acts["back"].vms == acts["set up"].vms


def test_an_unplanned_failover_needs_consent_and_only_the_standby(acts: dict[str, Result]) -> None:
    assert not acts["refused"].changes
    assert done(acts["partly"], "VM-01") + done(acts["loss"], "VM-01") == [
        "failed over at S",
        "started at S",
        "completed at S",
    ]
    assert running(acts["loss"]) == at("site-s")


def test_a_vm_without_memory_does_not_hold_up_the_others(acts: dict[str, Result]) -> None:
    assert running(acts["partly"]) == at("site-s") - {"VM-03@site-s"}


def test_the_old_vms_are_turned_off_and_overwritten_only_with_consent(acts: dict[str, Result]) -> None:
    assert done(acts["unasked"], "VM-01") == ["turned off at P"]
    assert running(acts["unasked"]) == at("site-s") | {"VM-04@site-p"}
    assert done(acts["protect"], "VM-01") == ["demoted at P", "reversed at S", "copied at S"]


def test_a_procedure_at_the_wrong_time_changes_nothing(acts: dict[str, Result]) -> None:
    assert not acts["needless"].changes + acts["too early"].changes + acts["wait"].changes


def test_a_crashed_nodes_vms_are_resynchronized_on_their_new_node() -> None:
    acts = story("3+2")

    assert not acts["stale"].changes
    assert acts["resync"].changes == ["changed: resynchronized VM-01 on P2"]


def test_a_partial_failover_and_its_way_back_leave_the_running_vms_alone(tmp_path: Path) -> None:
    acts = {
        "set up": {"Run": "BuildReplication", "On": "P1"},
        "off": {"Type": "Stop-VM -ComputerName 'P1' -Name 'VM-01' -TurnOff"},
        "partial": {"Run": "Partial", "On": "S1", "IsResumed": True},
        "protect": {"Run": "Protect", "On": "P1"},
        "home": {"Run": "Return", "On": "P1"},
    }
    first, _, partial, protect, home = perform(design_of("3+2"), acts, tmp_path).values()

    assert [partial.error, protect.error, home.error] == [None] * 3
    assert done(partial, "VM-01") == ["failed over at S", "started at S", "completed at S"]
    assert all(" VM-01 on " in change for change in partial.changes + protect.changes + home.changes)
    assert home.vms == first.vms


def test_first_copies_over_a_slow_link_wait_for_each_other(tmp_path: Path) -> None:
    design = replicated(2, 2, vms=8, link_mbit=6)
    result = perform(design, {"set up": {"Run": "BuildReplication", "On": "P1"}}, tmp_path)["set up"]
    at_once = [int(event.removeprefix("copying: ")) for event in result.events if event.startswith("copying")]

    assert (result.error, len(at_once)) == (None, 8)
    assert max(at_once) == copies_at_once(clusters_of(design)) < 8


def test_an_earlier_point_replaces_the_latest_before_the_failover_is_completed(tmp_path: Path) -> None:
    acts = {
        "set up": {"Run": "BuildReplication", "On": "P1"},
        "fail": {"Fail": "site-p"},
        "loss": {"Run": "Loss", "On": "S1", "Fill": {"<VM>": "VM-01", "<NODE>": "S1"}, **EARLIER},
    }
    loss = perform(design_of("3+1"), acts, tmp_path)["loss"]

    assert loss.error is None
    assert [it.removesuffix(" at S") for it in done(loss, "VM-01")] == [
        *("failed over", "started", "turned off", "cancelled", "rolled back", "started", "completed")
    ]


@pytest.mark.parametrize(
    ("design", "accepted"),
    [
        (
            lambda: replicated(3, 2, vms=4, san=SanProtocol.ISCSI),
            ["HVSTANDBY-BRK.example.com by Kerberos 80", "HVCLUSTER-BRK.example.com by Kerberos 80"],
        ),
        (
            lambda: design_of("3+1"),
            ["S1.example.com by Certificate 443", "HVCLUSTER-BRK.example.com by Certificate 443"],
        ),
        (lambda: design_of("1+1"), ["S1.example.com by Kerberos 80", "P1.example.com by Kerberos 80"]),
        (
            lambda: on_s2d(3, 2),
            ["HVSTANDBY-BRK.example.com by Kerberos 80", "HVCLUSTER-BRK.example.com by Kerberos 80"],
        ),
    ],
    ids=["3+2", "3+1", "1+1", "pools"],
)
def test_each_site_is_built_on_its_own_nodes_and_accepts_the_other(design, accepted, tmp_path: Path) -> None:
    whole = design()
    for word, cluster, entry, wrong in zip(
        ("Build", "BuildStandby"), addressed_clusters(whole), accepted, ("S1", "P1"), strict=True
    ):
        (folder := tmp_path / word).mkdir()
        acts = {
            "build": {"Run": word, "On": cluster.nodes[0].name, "IsResumed": True},
            "elsewhere": {"Run": word, "On": wrong, "At": "^(?!Enable the firewall)", "Answer": "y"},
        }
        build, elsewhere = perform(whole, acts, folder, site=cluster).values()

        assert build.error is None
        assert [it.partition(" in ")[0] for it in build.events if it.startswith("accepted")] == [f"accepted: {entry}"]
        assert {it.rpartition(" ")[2] for it in build.events if "opened" in it} == {it.name for it in cluster.nodes}
        assert "Run this procedure on one of these" in elsewhere.error


def test_a_single_site_is_built_and_operated(tmp_path: Path) -> None:
    acts = {word: {"Run": word} for word in ("Build", "Maintain", "Node", "Storage")}
    results = perform(single_site(3, vms=2), acts, tmp_path)

    assert [result.error for result in results.values()] == [None] * 4
    assert results["Storage"].vms == {"VM-01": ["Online", "P1"], "VM-02": ["Online", "P2"]}


@pytest.mark.release
@pytest.mark.parametrize(("nodes", "copies", "era"), [(2, 4, Era.W2019), (3, 3, Era.W2016)])
def test_a_pool_is_built_and_repaired_between_two_drains(nodes, copies, era, tmp_path: Path) -> None:
    acts = {
        "build": {"Run": "Build", "IsResumed": True},
        "folder": {
            "Type": "(Get-MockState).Events.Add(@(Get-ClusterSharedVolume)[0].SharedVolumeInfo[0].FriendlyVolumeName)"
        },
        "stalled": {"Run": "Maintain", "IsStalled": True},
        **{word: {"Run": word} for word in ("Maintain", "Node", "Storage")},
    }
    results = perform(on_s2d(nodes, 0, copies=copies, era=era, vms=1), acts, tmp_path)
    stalled = results.pop("stalled")

    assert [result.error for result in results.values()] == [None] * 5
    assert "time limit is exceeded" in stalled.error
    assert [event for event in results["Maintain"].events if event.startswith("maintenance mode")] == [
        f"maintenance mode on: P{nodes}",
        f"maintenance mode off: P{nodes}",
    ]
    assert results["folder"].events == ["C:\\ClusterStorage\\CSV-01"]
    assert results["build"].vms == {"VM-01": ["Online", "P1"]}


def test_replicas_are_placed_in_the_pool_of_the_standby(tmp_path: Path) -> None:
    result = perform(on_s2d(2, 2), {"set up": {"Run": "BuildReplication", "On": "P1"}}, tmp_path)["set up"]

    assert result.error is None
    assert "CSV-01-Replica" in done(result, "VM-01")[1]


def test_the_checklists_of_another_product_change_nothing(tmp_path: Path) -> None:
    words = ("BuildReplication", "Health", "Test", "Move", "Loss", "Partial", "Protect", "Return", "Cut")
    acts = {word: {"Run": word, "On": "S1"} for word in words}
    acts["refused"] = {"Run": "Loss", "At": "accepts the loss", "Answer": "no"}
    results = perform(with_product(name=ODD), acts, tmp_path)

    assert [name for name, result in results.items() if result.error or result.changes] == ["refused"]


def test_each_adapter_of_a_replica_is_connected(tmp_path: Path) -> None:
    design = changed(replicated(2, 2, vms=1), "vms", "vm-01", networks="A=7, B=8")
    (result,) = perform(design, {"set up": {"Run": "BuildReplication", "On": "P1"}}, tmp_path).values()
    assert not result.error
    assert sum("connected" in event for event in result.events) == 2


def test_tiers_fail_over_in_order_and_a_replica_from_backup_stays_off(tmp_path: Path) -> None:
    design = tiered(replicated(2, 2, vms=3), (ERP, slice(2, 3)), (TEST, slice(1)))
    script = {
        **{word: {"Run": word, "On": "S1"} for word in ("BuildReplication", "Test", "Move", "Return")},
        "fail": {"Fail": "site-p"},
        "Loss": {"Run": "Loss", "On": "S1"},
        "repair": {"Repair": True},
        "Protect": {"Run": "Protect", "On": "P1"},
        "home": {"Run": "Return", "On": "P1"},
    }
    acts = perform(design, script, tmp_path)

    assert not any(result.error for result in acts.values())
    for word in ("Test", "Move", "Return", "Loss", "Protect", "home"):
        assert list(dict.fromkeys(re.findall(r"VM-\d+", " ".join(acts[word].changes)))) == ["VM-03", "VM-02"], word


def test_a_locked_guest_stays_while_the_others_fail_over(tmp_path: Path) -> None:
    acts = {
        "set up": {"Run": "BuildReplication", "On": "P1"},
        "lock": {"Type": "Set-MockLocked 'VM-01'"},
        "move": {"Run": "Move", "On": "P1"},
        "force": {"Type": "Stop-VM -ComputerName 'P1' -Name 'VM-01' -Force"},
        "again": {"Run": "Move", "From": 2, "On": "P1"},
    }

    results = perform(replicated(2, 2, vms=2), acts, tmp_path)

    assert {act: result.error for act, result in results.items() if result.error} == {}
    for act, expected in {"move": {"VM-01@site-p", "VM-02@site-s"}, "again": {"VM-01@site-s", "VM-02@site-s"}}.items():
        assert {name for name, (state, _) in results[act].vms.items() if state.startswith("Running")} == expected
