"""The volumes of a file from the collector of version 2.0, which names neither a VM's volumes nor a group's."""

import json

import pytest

from designer.analysis.rules.resiliency import assumes_default_period
from designer.editing.today.record import as_today
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.readers.collector import installed_mib
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.unknowns import Unknown, has_unknown_failover, unknowns_of

GIB = 2**30
SITES = {"HV1": "Praha", "HV2": "Brno"}


def imported(modes: dict[str, str], status: str = "ContinuouslyReplicating", **lists: object) -> Design:
    """Import a cluster with the CSVs Apps and Mail, and with a pair of groups for each entry of ``modes``."""
    host = {"MemoryCapacity": 256 * GIB, "LogicalProcessorCount": 48, "Sockets": 2, "CoresPerSocket": 12}
    vm = {"ComputerName": "HV1", "ProcessorCount": 2, "MemoryStartup": 8 * GIB, "DiskSize": 100 * GIB}
    document = {
        "Format": "geocluster/inventory/2",
        "Nodes": [{"Name": name, "NodeWeight": 1, "State": "Up"} for name in SITES],
        "Quorum": [{"QuorumType": "Majority", "QuorumResource": "Cloud Witness"}],
        "FaultDomains": [
            *({"Name": site, "Type": "Site"} for site in SITES.values()),
            *({"Name": name, "ParentName": site, "Type": "Node"} for name, site in SITES.items()),
        ],
        "SharedVolumes": [{"Name": f"CSV-{name}", "OwnerNode": "HV1", "Size": 500 * GIB} for name in ("Apps", "Mail")],
        "Replication": [
            {
                "Name": f"RG-{name}-{site}",
                "IsPrimary": site == "Praha",
                "ReplicationMode": mode,
                "ReplicationStatus": status,
            }
            for name, mode in modes.items()
            for site in SITES.values()
        ],
        "Hosts": [{"Name": name, **host} for name in SITES],
        "VMs": [{"Name": name, **vm} for name in ("web", "mail")],
    }
    return read(Contents("old.json", json.dumps(document | lists).encode()))[1].drafted(ImportOptions()).design


def test_volumes_that_are_all_replicated_alike_leave_nothing_unknown() -> None:
    design = imported({"Apps": "Asynchronous", "Mail": "Asynchronous"}, "ReplicationSuspended")

    assert {(lun.mode, lun.state) for lun in design.luns if lun.csv} == {(ReplicationMode.ASYNC, PairState.SUSPENDED)}
    assert not unknowns_of(design)


@pytest.mark.parametrize(
    ("state", "statuses"),
    [
        (
            PairState.SYNCHRONIZED,
            "ContinuouslyReplicating ContinuouslyReplicating_InRPO ContinuouslyReplicating_OutOfRPO",
        ),
        (PairState.SYNC_IN_PROGRESS, "InitialBlockCopy BlockCopyFromSource BlockCopyToDestination"),
        (PairState.SYNC_IN_PROGRESS, "RecoveringFromReplicationLog LogRecordCopyFromSource LogRecordCopyToDestination"),
        (PairState.SUSPENDED, "ReplicationSuspended Failed NotInPartnership"),
        (PairState.SUSPENDED, "WaitingForQuorum WaitingForDestination ConnectingToSource"),
    ],
)
def test_every_status_of_storage_replica_is_understood(state: PairState, statuses: str) -> None:
    """These are the 15 values on Microsoft's page about the class MSFT_WvrReplicationGroup."""
    for status in statuses.split():
        design = imported({"Apps": "Asynchronous", "Mail": "Asynchronous"}, status)

        assert {lun.state for lun in design.luns if lun.csv} == {state}, status


@pytest.mark.parametrize("modes", [{"Mail": "Synchronous"}, {"Mail": "Synchronous", "Apps": "Asynchronous"}])
def test_volumes_that_differ_withhold_the_verdict(modes: dict[str, str]) -> None:
    design = imported(modes)

    assert set(unknowns_of(design)) == {Unknown.REPLICATION_MODE}
    assert has_unknown_failover(design)
    groups = {lun.name: design.name_of(lun.consistency_group) for lun in design.luns if lun.consistency_group}
    assert groups == {f"CSV-{name}": f"RG-{name}-Praha" for name in modes}
    assert all(design.lun(lun_id).r2 is not None for vm in design.vms for lun_id in vm.luns)


def test_a_group_whose_volume_is_not_found_gives_no_verdict() -> None:
    source = {"Name": "RG", "IsPrimary": True, "ReplicationMode": "Synchronous", "DataVolumes": "X:"}

    design = imported({}, Replication=[source, source | {"IsPrimary": False}])

    assert has_unknown_failover(design)


def test_a_virtual_adapter_does_not_give_the_host_its_speed() -> None:
    speeds = {"NIC1": 1000, "NIC2": 1000, "Team": 2000, "vEthernet (Mgmt)": 10_000}
    adapters = [
        {"ComputerName": host, "Name": name, "Mbit": mbit, "IsVirtual": name.startswith("v")}
        for host in SITES
        for name, mbit in speeds.items()
    ]
    teams = [{"ComputerName": host, "Name": "Team", "Kind": "LBFO", "Members": ["NIC1", "NIC2"]} for host in SITES]

    design = imported({}, Adapters=adapters, Teams=teams)

    assert {part.rate_mbit for node in design.nodes for part in (*node.nics, *node.ports)} == {1000}


@pytest.mark.parametrize(
    ("reported_gib", "installed_gib"), [(255.6, 256), (1532, 1536), (23.9, 24), (256, 256), (100, 100)]
)
def test_memory_is_rounded_to_what_is_installed(reported_gib: float, installed_gib: int) -> None:
    assert installed_mib(round(reported_gib * 1024)) == installed_gib * 1024


@pytest.mark.parametrize(("properties", "is_assumed"), [({"ResiliencyDefaultPeriod": 240}, False), ({}, True)])
def test_a_resiliency_period_that_was_read_is_no_assumption(properties, is_assumed):
    design = imported({}, Cluster=[{"Name": "CL01", **properties}])
    nodes = tuple(node.running(Era.W2022) for node in design.nodes)

    assert assumes_default_period(as_today(design.evolve(nodes=nodes))) is is_assumed
