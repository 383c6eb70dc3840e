"""The runbook's script and the collector, run in PowerShell against mock cmdlets that keep state."""

from dataclasses import dataclass
from pathlib import Path

import pytest

from designer.editing.commands.elements import AddElement
from designer.editing.commands.properties import SetProperty
from designer.editing.support.new_elements import ElementKind
from designer.importing.as_built.checks import Check
from designer.importing.as_built.comparison import compare
from designer.importing.collector_file import read_collected
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct, Isolation
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.workload import MemoryKind, StartPriority, VmMemory, WorkloadKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.runbook.assemble import assemble
from designer.runbook.products.replica import replica_volumes
from tests.support.designs import changed, changed_all, with_settings
from tests.support.mock_cluster import POWERSHELL, Result, perform
from tests.support.sample_projects import article
from tests.support.tiers import TEST, tiered

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(
        POWERSHELL is None, reason="PowerShell is not installed: put pwsh on PATH or in GEOCLUSTER_PWSH"
    ),
]
CONSENT = "accepted the data loss|accepts the data loss"


def on(product: str, *, vms: int = 3, witness: WitnessPlace = WitnessPlace.THIRD) -> Design:
    storage = StorageChoice(product_named(product), volumes=2)
    return build(Blueprint(2, 2, era=Era.W2025, witness=witness, vms=vms, storage=storage))


def tuned(design: Design) -> Design:
    """Move settings off the defaults of Windows, so that only a command can make them match."""
    design = with_settings(design, "heartbeat", same_subnet_delay_ms=1500, cross_site_threshold=33)
    design = with_settings(design, "resiliency", isolation=Isolation.KNOWN_REASON, period_s=60, quarantine_s=600)
    design = with_settings(design, "access_point", address="192.0.2.7", host_record_ttl_s=300)
    design = with_settings(design, "migration", parallel=3)
    design = changed_all(design, "nodes", processor_compatibility=True)
    memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=2048, maximum_mib=8192, buffer_percent=35)
    design = changed(design, "vms", "vm-01", priority=StartPriority.HIGH, memory=memory, disk_gib=40)
    owners = {"possible_owners": ("p1", "s1", "s2"), "preferred_owners": ("p1", "s1")}
    failback = {"auto_failback": True, "failback_start_h": 22, "failback_end_h": 4, "failover_threshold": 5}
    first = design.group_of("vm-01").id
    return changed(design, "groups", first, name="SCVMM VM-01 Resources", anti_affinity=("sql",), **owners, **failback)


def with_file_server(design: Design) -> Design:
    project = Project(title="Roles", designs=(design,))
    project = AddElement(design.id, ElementKind.VM, inside="p2", workload_kind=WorkloadKind.FILE_SERVER).apply(project)
    return SetProperty(design.id, project.designs[0].vms[-1].id, "address", "192.0.2.50").apply(project).designs[0]


DESIGNS = {
    "article": lambda: article().designs[-1],
    "file-server": lambda: with_file_server(on("srdf-ce", vms=2)),
    "activecluster-disk-witness": lambda: on("activecluster", witness=WitnessPlace.DISK),
    "srdf-ce": lambda: tuned(on("srdf-ce", vms=14)),
    "mirrorview-ce-forced": lambda: build(Blueprint(2, 1, era=Era.W2012R2, vms=2)),
    "srdf-manual": lambda: with_settings(on("srdf-ce"), "enabler", product=EnablerProduct.NONE),
    "activecluster": lambda: on("activecluster", witness=WitnessPlace.CLOUD),
    "peer-persistence": lambda: on("peer-persistence"),
    "snapmirror-active-sync": lambda: on("snapmirror-active-sync"),
    "srdf-metro": lambda: on("srdf-metro", witness=WitnessPlace.DISK),
    "storage-replica": lambda: tuned(on("storage-replica")),
    "s2d-campus": lambda: on("s2d-campus"),
    "s2d-stretch": lambda: on("s2d-stretch"),
}
PROMOTED = [
    "article",
    "file-server",
    "srdf-ce",
    "mirrorview-ce-forced",
    "srdf-manual",
    "storage-replica",
    "s2d-stretch",
]
"""The designs in which a command promotes a stale copy."""
REFUSED = {
    "Get-ClusterNode -Site 'P1'": "parameter name 'Site'",
    "(Get-Cluster).Heartbeat = 1": "'Heartbeat' cannot be found",
    "New-VM -ComputerName 'S1' -Name 'x' -Path '\\\\?\\Volume{1}'": "S1 cannot reach",
    "Move-ClusterVirtualMachineRole -Name 'VM-01' -Node 'S1'": "S1 cannot write to LUN-01",
    "symrdf -g 'LUN-01' update": "LUN-01 is Synchronized",
}
"""What the mocks of the design without a Cluster Enabler must refuse, for their silence to mean anything."""
TOO_NEW = {
    "Get-VM -ComputerName 'P1'": "no mock of Get-VM",
    "Suspend-ClusterNode -Name 'S1' -Drain": "no parameter Drain",
    "Move-ClusterVirtualMachineRole -Name 'sql-01' -Node 'P2' -MigrationType Live": "no parameter MigrationType",
}
"""What the mocks of Windows Server 2008 R2 must refuse. The collector does not support that version either."""
SWITCHED = [name for name in DESIGNS if name != "srdf-manual"]
"""The designs whose VMs can be live-migrated to the other site."""


def step_after_rejoining(design: Design) -> int:
    """Return the number of the step of Return that follows the start of the repaired nodes."""
    steps = next(procedure.steps for procedure in assemble(design).procedures if procedure.word == "Return")
    return 1 + next(number for number, step in enumerate(steps, start=1) if "links first" in str(step.title))


def acts_for(name: str) -> dict[str, dict[str, object]]:
    acts: dict[str, dict[str, object]] = {
        "preview": {"Run": "Build", "WhatIf": True},
        "build": {"Run": "Build", "IsResumed": True},
        "collected": {},
        "tamper": {"Type": "(Get-Cluster).SameSubnetThreshold = 99"},
        "tampered": {},
        "fail": {"Fail": "site-p"},
        "loss": {"Run": "Loss"},
        "repair": {"Repair": True},
        "no resync": {"Run": "Return", "At": "^(Resume replication|Recover replication|Wait until)", "Answer": "no"},
        "return": {"Run": "Return", "From": step_after_rejoining(DESIGNS[name]())},
    }
    if name == "article":
        del acts["collected"], acts["tamper"], acts["tampered"]
        acts |= {command: {"Type": command} for command in TOO_NEW}
    if name in PROMOTED:
        acts |= {
            "rolling disaster": {"Fail": "site-p", "IsStale": True},
            "abort": {"Run": "Loss", "At": ".", "Answer": "abort"},
            "no consent": {"Run": "Loss", "At": f"Force quorum|{CONSENT}", "Answer": "no"},
            "rescue": {"Run": "Loss"},
            "second repair": {"Repair": True},
            "second return": {"Run": "Return"},
        }
    if name not in SWITCHED:
        acts |= {command: {"Type": command} for command in REFUSED}
    else:
        acts |= {"move": {"Run": "Move"}, "planned return": {"Run": "Return"}}
    return acts


@dataclass(frozen=True)
class Run:
    design: Design
    results: dict[str, Result]
    folder: Path

    def contents(self, act: str) -> Contents:
        return Contents(act, (self.folder / f"{act}.json").read_bytes())

    def unequal(self, act: str) -> list[Check]:
        assert self.results[act].error is None
        return [check for check in compare(self.design, read_collected(self.contents(act))) if not check.is_equal]

    def sites(self, act: str) -> set[str]:
        """The sites of the VMs, after an act that must succeed and leave all of them running."""
        result = self.results[act]
        assert result.error is None
        assert [state for state, _ in result.vms.values()] == ["Online"] * len(self.design.vms)
        return {node.site for node in self.design.nodes for _, owner in result.vms.values() if owner == node.name}

    def not_refused(self, commands: dict[str, str]) -> list[str]:
        return [command for command, words in commands.items() if words not in str(self.results[command].error)]

    def assert_as_designed(self, act: str) -> None:
        assert self.results[act].error is None
        assert self.results[act].vms == {vm.name: ["Online", self.design.name_of(vm.node)] for vm in self.design.vms}
        assert set(self.results[act].pairs) == {"Synchronized"}


@pytest.mark.parametrize("name", DESIGNS)
def test_the_life_of_a_cluster(name: str, tmp_path: Path) -> None:
    """One test for each design, because each act continues on the cluster that the last one left."""
    design = DESIGNS[name]()

    run = Run(design, perform(design, acts_for(name), tmp_path), tmp_path)

    check_build(run)
    if name == "article":
        assert run.not_refused(TOO_NEW) == []
    else:
        check_collector(run)
    check_site_loss(run)
    if name in PROMOTED:
        check_rolling_disaster(run)
    if name in SWITCHED:
        assert run.sites("move") == {"site-s"}
        run.assert_as_designed("planned return")
        assert run.results["planned return"].changes == []
    else:
        assert run.not_refused(REFUSED) == []


def test_hpe_replication_stays_stopped_until_it_is_recovered(tmp_path: Path) -> None:
    design = on("peer-persistence", vms=2)
    on_array = "Connect-MockArray 'Array {}'; setrcopygroup {} 'CSV-01'".format
    acts: dict[str, dict[str, object]] = {
        "build": {"Run": "Build"},
        "fail": {"Fail": "site-p"},
        "loss": {"Run": "Loss"},
        "repair": {"Repair": True},
        "wrong array": {"Type": on_array("P", "recover")},
        "too early": {"Type": on_array("S", "restore")},
        "no recovery": {"Run": "Return", "At": "^Recover", "Answer": "no"},
        "only waiting": {"Run": "Return", "From": 6},
        "return": {"Run": "Return", "From": 4},
    }

    run = Run(design, perform(design, acts, tmp_path), tmp_path)

    assert run.sites("loss") == {"site-s"}
    assert run.not_refused({"wrong array": "is Secondary", "too early": "is Stopped", "only waiting": "Synced"}) == []
    assert set(run.results["only waiting"].pairs) == {"Stopped"}
    run.assert_as_designed("return")


def check_build(run: Run) -> None:
    assert run.results["preview"] == Result(None, {}, run.results["preview"].pairs, [])
    run.assert_as_designed("build")


def check_collector(run: Run) -> None:
    undesigned = run.unequal("collected")
    tampered = [check for check in run.unequal("tampered") if check not in undesigned]

    # A design cannot hold the network of Storage Replica, which is the fourth.
    assert [check.subject for check in undesigned] == (["Cluster Network 4"] if replica_volumes(run.design) else [])
    assert [(check.item, check.found) for check in tampered] == [("SameSubnetThreshold", "99")]
    imported = read(run.contents("collected"))[1].drafted(ImportOptions()).design
    designed = {vm.name: vm.priority for vm in run.design.vms if vm.is_vm}
    assert {vm.name: vm.priority for vm in imported.vms} == designed


def check_site_loss(run: Run) -> None:
    refused = run.results["no resync"]

    assert run.sites("loss") == {"site-s"}
    assert "cannot be skipped" in refused.error
    assert (refused.changes, refused.vms) == ([], run.results["loss"].vms)
    run.assert_as_designed("return")
    moved = [event for event in run.results["return"].events if event.startswith("moved: ")]
    assert len(moved) == len(set(moved))


def check_rolling_disaster(run: Run) -> None:
    for refused in (run.results["abort"], run.results["no consent"]):
        assert refused.error is not None
        assert (refused.changes, refused.vms) == ([], run.results["rolling disaster"].vms)
    assert len(run.results["abort"].events) == 1
    assert run.sites("rescue") == {"site-s"}
    events = run.results["rescue"].events
    promoted = next(number for number, event in enumerate(events) if event.endswith(" promoted"))
    assert any("the data loss" in event for event in events[:promoted])
    run.assert_as_designed("second return")


def test_the_script_refuses_powershell_7_before_it_asks_anything(tmp_path: Path) -> None:
    result = perform(on("srdf-ce", vms=1), {"build": {"Run": "Build", "AsUser": True}}, tmp_path)["build"]

    assert "Run this script in Windows PowerShell" in result.error
    assert result.events == []


def test_the_script_refuses_a_remote_session(tmp_path: Path) -> None:
    acts = {"remote": {"Type": "$global:PSSenderInfo = 'a client'"}, "build": {"Run": "Build"}}

    result = perform(on("srdf-ce", vms=1), acts, tmp_path)["build"]

    assert "not in a remote PowerShell session" in result.error
    assert result.events == []


def test_build_works_where_windows_translates_groups_and_test_categories(tmp_path: Path) -> None:
    design = with_settings(on("srdf-ce", vms=2), "quorum", core_group_site="site-s")
    german = {"Core": "Clustergruppe", "Available": "Verfügbarer Speicher", "Tests": ["Speicher"]}
    acts = {
        "english category": {"Run": "Build"},
        "build": {"Run": "Build", "With": {"StorageTests": "Speicher"}},
        "english group": {"Type": "Get-ClusterGroup -Name 'Cluster Group'"},
        "core": {"Type": "if ((Get-ClusterGroup -Name 'Clustergruppe').OwnerNode.Name -ne 'S1') { throw 'Not moved' }"},
    }
    titles = [str(step.title) for step in assemble(design).procedures[0].steps]
    acts["build"]["From"] = titles.index("Validate the servers") + 1

    run = Run(design, perform(design, acts, tmp_path, german), tmp_path)

    assert "no test category Storage" in run.results["english category"].error
    run.assert_as_designed("build")
    assert "found 0 times" in run.results["english group"].error
    assert run.results["core"].error is None


def test_a_wait_polls_until_its_limit_and_then_says_what_to_do(tmp_path: Path) -> None:
    acts = {
        "build": {"Run": "Build"},
        "fail": {"Fail": "site-p"},
        "repair": {"Repair": True},
        "stalled": {"Run": "Return", "IsStalled": True},
    }

    design = on("storage-replica", vms=1)
    failback = next(procedure for procedure in assemble(design).procedures if procedure.word == "Return")
    wait = next(it.wait for it in failback.steps if "is continuous" in str(it.title))

    stalled = perform(design, acts, tmp_path)["stalled"]

    assert 0 <= 10 * stalled.events.count("slept: 10") - wait.limit_us // 1_000_000 < 10
    assert "The time limit is exceeded. To resume at this step, add: -From " in stalled.error
    assert "check the replication network" in stalled.error
    assert not any(event.startswith("moved: ") for event in stalled.events)


@pytest.mark.parametrize("product", ["srdf-ce", "activecluster", "storage-replica"])
def test_the_secondary_site_fails_and_returns(product: str, tmp_path: Path) -> None:
    acts = {"build": {"Run": "Build"}, "fail": {"Fail": "site-s"}, "loss": {"Run": "LossSecondary"}}
    design = on(product, vms=2)

    run = Run(design, perform(design, acts, tmp_path), tmp_path)

    assert run.sites("fail") == {"site-p"}
    run.assert_as_designed("loss")


@pytest.mark.parametrize("product", ["srdf-ce", "storage-replica"])
def test_quorum_and_storage_are_forced_on_whichever_node_survives(product: str, tmp_path: Path) -> None:
    acts = {
        "build": {"Run": "Build"},
        "fail": {"Fail": "site-p", "IsStale": True},
        "quorum": {"Run": "Quorum"},
        "storage": {"Run": "Storage", "At": "after the repair$", "Answer": "n"},
    }
    design = on(product, vms=2, witness=WitnessPlace.NONE)

    run = Run(design, perform(design, acts, tmp_path), tmp_path)

    assert (run.results["quorum"].error, run.results["quorum"].changes) == (None, ["changed: quorum forced"])
    assert run.sites("storage") == {"site-s"}


def test_a_vm_on_a_volume_without_a_mirror_is_built_and_left_at_its_site(tmp_path: Path) -> None:
    design = changed(tiered(on("activecluster"), (TEST, slice(1, 2))), "luns", "lun-02", r2=None, writable=None)
    design = changed(design, "groups", design.group_of("vm-02").id, possible_owners=("p1", "p2"), preferred_owners=())
    acts = {word: {"Run": word} for word in ("Build", "Move", "Return")}
    acts |= {"fail": {"Fail": "site-p", "IsStale": True}, "Loss": {"Run": "Loss"}}

    assert [result.error for result in perform(design, acts, tmp_path).values() if result.error] == []
