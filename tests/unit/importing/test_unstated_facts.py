"""An import gives no verdict that rests on a replication mode, a storage product or a witness that nobody stated."""

import json
from pathlib import Path

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RequirementRow, RowId
from designer.assessment.requirement_table.table import requirement_table
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, ElementKind, RemoveElements
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.array import ArrayFamily, ReplicationMode
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.products import product_named, products_of
from designer.model.project import Project
from designer.model.unknowns import UNKNOWN, Unknown, unknowns_of
from designer.persistence.codec import decode
from tests.support.commands import in_process
from tests.support.drawings import drawio, edge, model, vertex
from tests.support.today import edited

NO_WITNESS = {"QuorumType": "Majority", "QuorumResource": ""}
CLOUD_WITNESS = {"QuorumType": "Majority", "QuorumResource": "Cloud Witness"}


def collected(
    storage: str | None, *, modes: tuple[str, ...] = (), quorum: dict[str, str] | None = CLOUD_WITNESS, hosts: int = 4
) -> Design:
    """Import the collector's file of a cluster with half its hosts at each site, and a group in each of the modes."""
    sites = {f"HV{number}": "Praha" if number < hosts / 2 else "Brno" for number in range(hosts)}
    size = {"MemoryCapacity": 256 << 30, "LogicalProcessorCount": 48, "Sockets": 2, "CoresPerSocket": 12}
    vm = {"Name": "APP", "ComputerName": "HV0", "ProcessorCount": 2, "MemoryStartup": 8 << 30, "DiskSize": 100 << 30}
    document = {
        "Format": "geocluster/inventory/2",
        "Quorum": [quorum] if quorum else [],
        "FaultDomains": [
            *({"Name": site, "ParentName": "", "Type": "Site"} for site in ("Praha", "Brno")),
            *({"Name": name, "ParentName": site, "Type": "Node"} for name, site in sites.items()),
        ],
        "Hosts": [{"Name": name, **size} for name in sites],
        "Replication": [{"Name": f"RG{number}", "ReplicationMode": mode} for number, mode in enumerate(modes)],
        "VMs": [vm],
    }
    reading = read(Contents("hosts.json", json.dumps(document).encode()))[1]
    return reading.drafted(ImportOptions(storage=product_named(storage) if storage else None)).design


def drawing(*arrays: str, line: str = "", has_vm: bool = True) -> Contents:
    """Return a drawing of two sites with a host each, and with these arrays joined by a line."""
    cells = [vertex("vm", "VM web", (0, 600, 60, 20))] if has_vm else []
    for number, site in enumerate(("Praha", "Brno")):
        left = 600 * number
        cells.append(vertex(f"site{number}", site, (left, 100, 400, 400)))
        cells.append(vertex(f"host{number}", f"HV-0{number}", (left + 20, 150, 60, 60)))
        if arrays:
            cells.append(vertex(f"array{number}", arrays[number], (left + 20, 300, 60, 60), style="shape=cylinder3;"))
    if arrays:
        cells.append(edge("line", "array0", "array1", line))
    return drawio(("Plan", model(*cells)))


def drawn(*arrays: str, line: str = "", has_vm: bool = True) -> Design:
    reading = read(drawing(*arrays, line=line, has_vm=has_vm))[1]
    return reading.drafted(ImportOptions(guests=("VM web",) if has_vm else ())).design


def after(design: Design, *commands: object) -> Design:
    return edited(Project(designs=(design,)), *commands).design(design.id)


def row(design: Design, row_id: RowId) -> RequirementRow:
    return next(row for row in requirement_table(Assessment(design)).rows if row.id == row_id)


def modes_of(design: Design) -> set[ReplicationMode]:
    return {lun.mode for lun in design.luns if lun.r2 is not None}


@pytest.mark.parametrize(
    ("storage", "modes"),
    [("storage-replica", ("Synchronous", "Asynchronous")), ("storage-replica", ()), ("srdf-ce", ())],
)
def test_without_one_stated_mode_a_lost_site_asks_for_the_mode(storage: str, modes: tuple[str, ...]) -> None:
    site = row(collected(storage, modes=modes), RowId.SITE)

    assert site.result == UNKNOWN
    assert "replication mode" in str(site.action)


@pytest.mark.parametrize(
    ("name", "mode"), [("Synchronous", ReplicationMode.SYNC), ("Asynchronous", ReplicationMode.ASYNC)]
)
def test_the_mode_of_all_replication_groups_is_taken(name: str, mode: ReplicationMode) -> None:
    design = collected("storage-replica", modes=(name, name))

    assert modes_of(design) == {mode}
    assert not unknowns_of(design)


def test_nobody_is_asked_for_the_mode_of_active_active_arrays() -> None:
    assert not unknowns_of(collected("activecluster"))


@pytest.mark.parametrize("mode", ["sync", "async"])
def test_the_mode_is_unknown_until_it_is_entered_even_if_the_product_is_named_later(mode: str) -> None:
    design = collected(None)
    design = after(design, SetPlatform(design.id, Platform(era=Era.W2022, storage="storage-replica")))
    assert row(design, RowId.SITE).result == UNKNOWN

    design = after(design, SetProperty(design.id, design.vms[0].luns[0], "mode", mode))

    assert not unknowns_of(design)


@pytest.mark.parametrize(
    ("arrays", "family"),
    [
        ((), ArrayFamily.OTHER),
        (("Storage A", "Storage B"), ArrayFamily.OTHER),
        (("PowerStore", "Storage B"), ArrayFamily.POWERSTORE),
    ],
)
def test_a_drawing_that_tells_no_replication_product_has_unknown_storage(
    arrays: tuple[str, ...], family: ArrayFamily
) -> None:
    design = drawn(*arrays)

    assert [array.family for array in design.arrays] == [family, family]
    assert design.cluster.enabler.product is EnablerProduct.NONE
    assert {product.id for product in products_of(design)} == {"unknown"}


@pytest.mark.parametrize("storage", ["storage-replica", "s2d-campus"])
def test_the_storage_of_a_drawing_can_be_named_in_the_command(tmp_path: Path, storage: str) -> None:
    (tmp_path / "a.drawio").write_bytes(drawing("Storage A", "Storage B").data)

    in_process("import", "a.drawio", "-o", "a.geocluster", "--as-vm", "VM web", "--storage", storage, cwd=tmp_path)

    (design,) = decode((tmp_path / "a.geocluster").read_bytes(), "a.geocluster").designs
    assert [product.id for product in products_of(design)] == [storage]
    assert design.cluster.enabler.product is EnablerProduct.NONE


def test_the_storage_of_a_drawing_without_vms_stays_unknown_until_it_is_named() -> None:
    design = drawn("Storage A", "Storage B", has_vm=False)
    assert Unknown.STORAGE in unknowns_of(design)

    design = after(design, AddElement(design.id, ElementKind.VM))
    assert Unknown.STORAGE in unknowns_of(design)

    design = after(design, SetPlatform(design.id, Platform(era=Era.W2022, storage="activecluster")))
    assert [product.id for product in products_of(design)] == ["activecluster"]


@pytest.mark.parametrize(
    ("line", "mode"), [("SRDF/S", ReplicationMode.SYNC), ("SRDF/A", ReplicationMode.ASYNC), ("8 Gb", None)]
)
def test_the_line_between_drawn_arrays_tells_their_mode(line: str, mode: ReplicationMode | None) -> None:
    design = drawn("PowerMax 2500", "PowerMax 2500", line=line)

    assert design.cluster.is_replication_mode_unknown == (mode is None)
    assert mode is None or modes_of(design) == {mode}


def test_a_file_that_says_nothing_about_a_witness_is_not_judged_as_having_none() -> None:
    design = collected("activecluster", quorum=None)

    assert row(design, RowId.SITE).result == UNKNOWN
    assert "witness" in str(row(design, RowId.SITE).action)
    assert row(design, RowId.SERVER).result != UNKNOWN
    assert not {finding.rule for finding in analyse(design)} & {"QU01", "QU04", "QU11", "SF02"}


def test_with_two_nodes_even_a_failed_server_depends_on_the_witness() -> None:
    assert row(collected("activecluster", quorum=None, hosts=2), RowId.SERVER).result == UNKNOWN


def test_a_cluster_that_is_said_to_have_no_witness_is_judged_so() -> None:
    unstated = collected("activecluster", quorum=None)
    by_architect = after(unstated, SetClusterSetting(unstated.id, "quorum.is_witness_unknown", value=False))

    for design in (collected("activecluster", quorum=NO_WITNESS), by_architect):
        assert not unknowns_of(design)
        assert "QU04" in {finding.rule for finding in analyse(design)}


def test_a_witness_that_is_drawn_is_known_and_so_is_its_removal() -> None:
    design = collected("activecluster", quorum=None)

    design = after(design, AddElement(design.id, ElementKind.WITNESS))
    assert not unknowns_of(design)
    assert not unknowns_of(after(design, RemoveElements(design.id, ("witness",))))
