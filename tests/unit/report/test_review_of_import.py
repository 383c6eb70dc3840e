"""The review of a collected cluster states as facts only what the collector has read."""

import json

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import requirement_table
from designer.base.texts import ENGLISH
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.design import Design
from designer.model.project import Project
from designer.model.unknowns import unknowns_of
from designer.report.document import report
from tests.support.plain_texts import pdf_pages
from tests.support.today import edited

pytestmark = pytest.mark.slow

GIB = 2**30
SITES = {"HV1": "Praha", "HV2": "Brno"}


def network(name: str, role: int, *, migrates: bool) -> dict[str, object]:
    return {
        "Name": name,
        "Address": f"10.0.{role}.0",
        "AddressMask": "255.255.255.0",
        "Role": role,
        "LiveMigration": migrates,
    }


def imported(**lists: object) -> Design:
    """Import two hosts with Storage Replica, whose log disks were not found. FS01 serves the witness."""
    host = {"MemoryCapacity": 256 * GIB, "LogicalProcessorCount": 48, "Sockets": 2, "CoresPerSocket": 12}
    folder = "C:\\ClusterStorage\\Apps"
    group = {"ReplicationMode": "Synchronous", "DataVolumes": folder, "LogVolume": "L:\\"}
    vm = {"ComputerName": "HV1", "ProcessorCount": 2, "MemoryStartup": 8 * GIB, "DiskSize": 100 * GIB}
    document = {
        "Format": "geocluster/inventory/2",
        "Nodes": [{"Name": name, "NodeWeight": 1, "State": "Up"} for name in SITES],
        "Quorum": [{"QuorumType": "Majority", "QuorumResource": "File Share Witness", "WitnessLocation": r"\\FS01\w"}],
        "FaultDomains": [
            *({"Name": site, "Type": "Site"} for site in SITES.values()),
            *({"Name": name, "ParentName": site, "Type": "Node"} for name, site in SITES.items()),
        ],
        "Networks": [network("Management", 3, migrates=False), network("Migration", 1, migrates=True)],
        "SharedVolumes": [{"Name": "Apps", "OwnerNode": "HV1", "Path": folder, "Size": 500 * GIB}],
        "Replication": [{"Name": f"RG-{site}", "IsPrimary": site == "Praha", **group} for site in SITES.values()],
        "Hosts": [{"Name": name, **host} for name in SITES],
        "VMs": [{"Name": name, **vm} for name in ("web", "FS01")],
    }
    return read(Contents("a.json", json.dumps(document | lists).encode()))[1].drafted(ImportOptions()).design


@pytest.fixture(scope="module")
def project() -> Project:
    design = imported()
    return edited(Project(designs=(design,)), MarkToday(design.id, "Today"))


@pytest.fixture(scope="module")
def review(project: Project) -> str:
    return text_of_document(project)


def text_of_document(project: Project) -> str:
    return " ".join(" ".join(pdf_pages(report(project, translator=ENGLISH))).split())


def rules_of(design: Design) -> set[str]:
    return {finding.rule for finding in analyse(design)}


def link_statuses(design: Design) -> list[Status | None]:
    table = requirement_table(Assessment(design))
    return [table.overall(row_id).status for row_id in (RowId.BANDWIDTH, RowId.LATENCY)]


def test_a_witness_that_has_restarted_with_its_vm_is_not_drawn_as_voting_at_the_lost_site(review):
    figure = review[review.index("Praha failed") : review.index("After the loss of Praha")]

    assert "now at Brno" in figure
    assert "Brno 2 votes" in figure  # its node and the witness
    assert "FS01, has restarted at Brno" in review


def test_logs_that_were_not_read_have_no_size_and_no_finding(project, review):
    assert "log volume 2 unknown unknown" in review
    assert "LOG-P" not in review
    assert "ST32" not in rules_of(project.today)


def test_the_size_of_a_log_is_known_once_it_is_typed(project):
    log = next(lun for lun in project.today.luns if lun.is_size_unknown)

    after = edited(project, SetProperty(project.today.id, log.id, "r1.size_gib", 20))

    assert not after.today.lun(log.id).is_size_unknown


def test_assumed_links_have_a_verdict_only_once_their_values_are_entered(project):
    today_id, link_id = project.today.id, project.today.network_links[0].id
    project = edited(project, DuplicateDesign(today_id, "Copy"))
    for design in project.designs:
        assert link_statuses(design) == [Status.OPEN, Status.OPEN]
        assert rules_of(design).isdisjoint({"QU14", "ST17"})

    project = edited(project, SetProperty(today_id, link_id, "rate_mbit", 10_000))
    for design in project.designs:
        assert link_statuses(design) == [Status.MET, Status.OPEN]
        assert "QU14" in rules_of(design)

    project = edited(project, SetProperty(today_id, link_id, "rtt_us", 800))
    for design in project.designs:
        assert link_statuses(design) == [Status.MET, Status.MET]


def test_links_can_be_confirmed_as_drawn(project):
    confirmed = edited(project, SetClusterSetting(project.today.id, "are_links_unknown", value=False))

    assert link_statuses(confirmed.today) == [Status.MET, Status.MET]


def test_the_links_of_a_cluster_that_is_to_be_built_are_not_unknown():
    assert not unknowns_of(imported())


@pytest.mark.parametrize(
    ("on_management", "on_migration", "is_shared"), [(False, True, False), (True, True, False), (True, False, True)]
)
def test_live_migration_shares_its_network_only_if_it_has_none_without_clients(on_management, on_migration, is_shared):
    networks = [network("Management", 3, migrates=on_management), network("Migration", 1, migrates=on_migration)]

    assert ("MG04" in rules_of(imported(Networks=networks))) is is_shared


def test_a_refused_migration_is_explained_without_the_simulation_s_message(project):
    first, second = project.today.nodes
    other_vendor = next(vendor for vendor in type(first.cpu_vendor) if vendor is not first.cpu_vendor)
    today = project.today.evolve(nodes=(first, second.evolve(cpu_vendor=other_vendor)))

    text = text_of_document(project.with_design(today))

    assert "cannot move to HV2 while it runs, because the CPUs of HV1 and HV2 are from different vendors." in text
    assert "is refused" not in text


def test_the_options_describe_an_improvement_by_its_changes(project):
    project = edited(project, DuplicateDesign(project.today.id, "Better"))
    better = project.designs[1]
    project = edited(project, SetProperty(better.id, better.nodes[1].id, "memory_mib", 512 * 1024))

    text = text_of_document(project.evolve(recommended=better.id))

    description = text[text.index("Better. ") : text.index("Today. This")]
    assert "HV2" in description
    assert text.count("The data is on storage arrays") == 1
