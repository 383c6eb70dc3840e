"""Each kind of storage gets its own procedures, in the vendor's order."""

from functools import cache

import pytest

from designer.model.era import Era
from designer.runbook.assemble import assemble
from designer.runbook.products.vendor_commands import filled
from designer.runbook.steps import RunbookCommand, RunbookStep
from tests.support.storage_designs import on_storage


@cache
def procedures(product: str, vms: int = 4) -> dict[str, tuple[RunbookStep, ...]]:
    design = on_storage(product, vms=vms, volumes=2, copies=4)
    return {procedure.word: procedure.steps for procedure in assemble(design).procedures}


def commands(product: str, word: str) -> list[RunbookCommand]:
    return [command for step in procedures(product)[word] for command in (*step.commands, *step.checks)]


def text(product: str, word: str) -> str:
    return "\n".join(command.text for command in commands(product, word))


def is_in_order(whole: str, *parts: str) -> bool:
    places = [whole.index(part) for part in parts]
    return places == sorted(places)


@pytest.mark.every_case
def test_a_campus_cluster_defines_its_racks_before_the_pool() -> None:
    building = text("s2d-campus", "Build")

    assert is_in_order(building, "New-Cluster ", "Type Rack", "Enable-ClusterStorageSpacesDirect", "New-Volume")
    assert is_in_order(building, "'CSV-01', 'CSV-02'", "New-Volume", "-PhysicalDiskRedundancy 3 -NumberOfDataCopies 4")
    assert "Add-ClusterDisk" not in building


@pytest.mark.every_case
def test_a_campus_cluster_waits_for_its_repair_before_anything_moves() -> None:
    assert is_in_order(text("s2d-campus", "Move"), "Get-StorageJob", "Suspend-ClusterNode")
    assert is_in_order(text("s2d-campus", "Return"), "Get-StorageJob", "Move-ClusterVirtualMachineRole")


@pytest.mark.every_case
def test_a_campus_cluster_is_repaired_between_two_drains() -> None:
    lines = text("s2d-campus", "Move").splitlines()
    verbs = [line.split()[0] for line in lines if line.startswith(("Suspend-", "Resume-", "Get-StorageJob"))]

    assert verbs == ["Get-StorageJob", *["Suspend-ClusterNode", "Resume-ClusterNode", "Get-StorageJob"] * 2]


@pytest.mark.every_case
def test_the_decision_on_data_loss_reads_the_surviving_replication_group() -> None:
    loss = text("storage-replica", "Loss")

    assert "Get-SRGroup -Name 'CSV-01 copy' | Select-Object Name, ReplicationStatus, LastInSyncTime" in loss
    assert "Get-SRGroup -Name 'CSV-01' " not in loss


@pytest.mark.slow
def test_only_windows_server_2016_may_leave_the_destination_disks_behind() -> None:
    def failback_titles(era: Era) -> str:
        design = on_storage("storage-replica", era=era)
        failback = next(procedure for procedure in assemble(design).procedures if procedure.word == "Return")
        return "\n".join(str(step.title) for step in failback.steps)

    assert is_in_order(failback_titles(Era.W2016), "destination disks", "Wait until replication is continuous")
    assert "destination disks" not in failback_titles(Era.W2019)


@pytest.mark.every_case
def test_storage_replica_moves_each_volume_once_when_replication_is_continuous() -> None:
    for word in ("Move", "Return"):
        moving = text("storage-replica", word)

        assert is_in_order(moving, "ReplicationStatus", "Move-ClusterSharedVolume", "Move-ClusterVirtualMachineRole")
        assert moving.count("Move-ClusterSharedVolume") == 2


@pytest.mark.every_case
def test_storage_replica_is_paired_once_the_source_is_a_csv() -> None:
    order = ("Type Site", "Add-ClusterSharedVolume", "Test-SRTopology", "New-SRPartnership")

    assert is_in_order(text("storage-replica", "Build"), *order)


@pytest.mark.every_case
def test_active_active_arrays_are_mirrored_before_the_nodes_see_them_and_need_no_failover() -> None:
    assert is_in_order(text("snapmirror-active-sync", "Build"), "Multipath-IO", "snapmirror create", "Add-ClusterDisk")
    branch, *others = procedures("activecluster")["Loss"]
    assert not any(step.commands for step in others[branch.length :])


@pytest.mark.every_case
def test_a_name_stays_one_quoted_argument() -> None:
    assert filled("create {name} {there}:sync", name="a'; {b}", there="x y") == "create 'a''; {b}' 'x y:sync'"


@pytest.mark.slow
def test_many_vms_move_in_one_loop_for_each_target() -> None:
    moving = [command.text for step in procedures("activecluster", 14)["Move"] for command in step.commands]
    loops = [command for command in moving if "Move-ClusterVirtualMachineRole" in command]

    assert len(loops) == 2
    assert sum(loop.count("'VM-") for loop in loops) == 14


@pytest.mark.every_case
def test_netapp_gets_an_ip_link_with_its_ports_and_another_for_the_host_paths() -> None:
    points = " ".join(str(point) for step in procedures("snapmirror-active-sync")["Build"] for point in step.points)

    assert "TCP/IP, 2 paths" in points
    assert all(port in points for port in ("443", "3260", "11104", "11105", "31784"))
    assert "Fibre Channel paths need an inter-site link of their own" in points


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["peer-persistence", "activecluster", "srdf-metro"])
@pytest.mark.parametrize(("word", "array"), [("Move", "Array S"), ("Return", "Array P")])
def test_a_change_of_the_preferred_side_ends_with_that_side(product: str, word: str, array: str) -> None:
    step = next(step for step in procedures(product)[word] if "preferred side" in str(step.title))

    assert str(step.seen).startswith(f"{array} is the preferred side")


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["srdf-ce", "activecluster", "snapmirror-active-sync"])
def test_stale_copies_are_judged_on_the_surviving_array(product: str) -> None:
    step = next(step for step in procedures(product)["Loss"] if "stale copies" in str(step.title))

    assert str(step.places[0]) == "Array S"
