"""An import of existing hosts invents no product, site or size, and nothing that it lacks gets a verdict."""

import json
import re
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest
from pptx import Presentation

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import targets_verdict
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import requirement_table
from designer.comparison.ranking.order import ranked
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.today import MarkToday
from designer.editing.commands.variants import DuplicateDesign
from designer.model.array import ArrayFamily
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.products import product_named, products_of
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.unknowns import UNKNOWN, Unknown, unknowns_of
from designer.persistence.codec import decode, encode
from designer.persistence.migrations.unknown_hosts import mark_unknown_hosts
from tests.support.commands import in_process
from tests.support.shipped import sample_project
from tests.support.today import edited

pytestmark = pytest.mark.slow

HOSTS = """Name,Host,Location,vCPUs,Memory GB,Disk GB
erp,hv1,Praha,8,32,800
sql,hv2,Praha,8,32,1000
web,hv3,Brno,2,8,70
app,hv4,Brno,2,4,60
"""
NODES = ("p1", "p2", "s1", "s2")
PRODUCT_NAMES = re.compile(r"PowerMax|SRDF|EMC|Dell|Cluster Enabler|active-active|mediator", re.IGNORECASE)


def collected(share: str = r"\\nas\witness$", *, silent: str = "") -> str:
    """Return the collector's file for four hosts at two sites. The host ``silent`` did not answer."""
    names = ("HV1", "HV2", "HV3", "HV4")
    sites = dict(zip(names, ("Praha", "Praha", "Brno", "Brno"), strict=True))
    size = {"MemoryCapacity": 256 << 30, "LogicalProcessorCount": 48, "Sockets": 2, "CoresPerSocket": 12}
    vm = {"State": "Running", "ProcessorCount": 2, "MemoryStartup": 8 << 30, "DiskSize": 100 << 30}
    document = {
        "Format": "geocluster/inventory/2",
        "Nodes": [{"Name": name, "NodeWeight": 1} for name in names],
        "Quorum": [{"QuorumType": "Majority", "QuorumResource": "File Share Witness", "WitnessLocation": share}],
        "FaultDomains": [
            *({"Name": site, "ParentName": "", "Type": "Site"} for site in ("Praha", "Brno")),
            *({"Name": name, "ParentName": site, "Type": "Node"} for name, site in sites.items()),
        ],
        "Replication": [{"Name": "RG1", "ReplicationMode": "Synchronous"}],
        "Hosts": [{"Name": name, **size} for name in names if name != silent],
        "VMs": [{"Name": "APP", "ComputerName": "HV1", **vm}, {"Name": "FS01", "ComputerName": "HV3", **vm}],
    }
    return json.dumps(document)


def imported(folder: Path, text: str, *options: str) -> Project:
    """Import the text into ``a.geocluster``."""
    name = "hosts.json" if text.startswith("{") else "hosts.csv"
    (folder / name).write_text(text, encoding="utf-8")
    result = in_process("import", name, "-o", "a.geocluster", *options, cwd=folder)
    assert result.returncode == 0, result.stderr
    return opened(folder)


def opened(folder: Path) -> Project:
    return decode((folder / "a.geocluster").read_bytes(), "a.geocluster")


def unknown_rows(design: Design) -> set[str]:
    rows = [row for row in requirement_table(Assessment(design)).rows if row.result == UNKNOWN]
    assert all(row.status is Status.OPEN and row.figures is None and row.action for row in rows)
    return {row.id for row in rows}


def test_a_list_of_hosts_brings_no_product_third_site_or_size(tmp_path: Path) -> None:
    (design,) = imported(tmp_path, HOSTS).designs

    assert unknowns_of(design) == {
        Unknown.STORAGE: ("array-p", "array-s"),
        Unknown.HOST_MEMORY: NODES,
        Unknown.HOST_CORES: NODES,
        Unknown.WITNESS: (),
    }
    assert (design.site_with_role(SiteRole.THIRD), design.mediators, design.witness) == (None, (), None)
    assert unknown_rows(design) >= {RowId.SERVER, RowId.SITE, RowId.MEMORY, RowId.CPU, RowId.DISK}
    assert targets_verdict(Assessment(design)) is None
    assert {str(answer.text) for answer in if_this_fails(design)} == {"Unknown"}


def test_a_list_without_hosts_plans_a_new_cluster(tmp_path: Path) -> None:
    (design,) = imported(tmp_path, "Name,vCPUs,Memory GB,Disk GB\nerp,8,32,800\n").designs

    assert not unknowns_of(design)


def test_the_review_and_its_slides_state_nothing_that_rests_on_a_placeholder(tmp_path: Path) -> None:
    (design,) = imported(tmp_path, HOSTS).designs
    in_process("update", "a.geocluster", "-o", "a.geocluster", "--today", design.id, cwd=tmp_path)
    for name in ("a.docx", "a.pptx"):
        assert in_process("report", "a.geocluster", "-o", name, cwd=tmp_path).returncode == 0

    with ZipFile(tmp_path / "a.docx") as document:
        texts = [re.sub(r"<[^>]+>", " ", document.read("word/document.xml").decode())]
    for slide in Presentation(str(tmp_path / "a.pptx")).slides:
        texts += slide.element.xpath(".//a:t/text()")
    texts.append(in_process("compare", "a.geocluster", cwd=tmp_path).stdout.decode())
    text = " ".join(" ".join(texts).split())
    assert not PRODUCT_NAMES.search(text)
    assert not re.search(r"no data|loses data|min, (manual|automatic)|min a year|meets every", text, re.IGNORECASE)
    assert f"{design.nodes[0].memory_mib // 1024} GiB" not in text


def test_a_simulation_plays_and_says_what_it_assumed(tmp_path: Path) -> None:
    imported(tmp_path, HOSTS)

    result = in_process("simulate", "a.geocluster", "--do", "fail node:p1", cwd=tmp_path)

    assert result.returncode == 0
    assert b"The storage is unknown" in result.stdout


@pytest.mark.parametrize("product_id", [product.id for product in OFFERED])
def test_the_storage_can_be_named_in_the_import(tmp_path: Path, product_id: str) -> None:
    (design,) = imported(tmp_path, HOSTS, "--storage", product_id).designs

    assert [product.id for product in products_of(design)] == [product_id]
    assert {array.family for array in design.arrays} <= (product_named(product_id).families or {ArrayFamily.OTHER})
    assert Unknown.STORAGE not in unknowns_of(design)
    assert (design.site_with_role(SiteRole.THIRD), design.mediators) == (None, ())
    assert [design.name_of(vm.node) for vm in design.vms] == ["hv1", "hv2", "hv3", "hv4"]


@pytest.mark.parametrize("storage", ["any", "srdf-ce,storage-replica", "none"])
def test_storage_that_the_hosts_cannot_have_is_refused(tmp_path: Path, storage: str) -> None:
    (tmp_path / "hosts.csv").write_text(HOSTS, encoding="utf-8")

    assert in_process("import", "hosts.csv", "-o", "a.geocluster", "--storage", storage, cwd=tmp_path).returncode == 2


@pytest.mark.parametrize("product_id", ["active-active", "storage-replica", "srdf-ce", "hyper-v-replica"])
def test_choosing_a_product_later_makes_the_storage_known(tmp_path: Path, product_id: str) -> None:
    project = imported(tmp_path, HOSTS)
    design_id = project.designs[0].id

    named = edited(
        project, MarkToday(design_id, "Today"), SetPlatform(design_id, Platform(era=Era.W2022, storage=product_id))
    ).design(design_id)

    assert not named.cluster.generic_arrays.is_unknown
    still_unknown = {Unknown.HOST_MEMORY, Unknown.HOST_CORES, Unknown.ARRAY_CAPACITY, Unknown.WITNESS}
    still_unknown |= {Unknown.LINK_BANDWIDTH, Unknown.LINK_LATENCY}
    if product_id in {"storage-replica", "srdf-ce"}:
        still_unknown.add(Unknown.REPLICATION_MODE)
    assert set(unknowns_of(named)) == still_unknown
    assert (named.site_with_role(SiteRole.THIRD), named.mediators) == (None, ())
    assert not named.cluster.requirements.unused_equipment


def test_a_size_is_known_once_it_is_entered_in_today_and_then_also_in_its_copy(tmp_path: Path) -> None:
    project = imported(tmp_path, HOSTS, "--storage", "storage-replica")
    design_id = project.designs[0].id
    project = edited(project, MarkToday(design_id, "Today"), DuplicateDesign(design_id, "Copy"))
    assert all(RowId.MEMORY in unknown_rows(design) for design in project.designs)

    project = edited(
        project,
        *(SetProperty(design_id, node, "memory_mib", 256 * 1024) for node in NODES),
        SetClusterSetting(design_id, "is_replication_mode_unknown", value=False),
        SetClusterSetting(design_id, "quorum.is_witness_unknown", value=False),
        SetClusterSetting(design_id, "are_links_unknown", value=False),
    )

    assert [unknown_rows(design) for design in project.designs] == [{RowId.CPU, RowId.DISK}] * 2


def test_resizing_leaves_unknown_hosts_unknown_and_a_proposal_ranks_before_them(tmp_path: Path) -> None:
    (design,) = imported(tmp_path, HOSTS).designs

    in_process("update", "a.geocluster", "-o", "a.geocluster", "--resize", "--propose", cwd=tmp_path)

    proposals = list(opened(tmp_path).designs)
    kept = proposals.pop([variant.id for variant in proposals].index(design.id))
    assert unknowns_of(kept) == unknowns_of(design)
    assert proposals
    assert not any(map(unknowns_of, proposals))
    assert ranked([Assessment(variant) for variant in (kept, *proposals)])[-1].design is kept


def test_a_host_that_did_not_answer_is_of_unknown_size(tmp_path: Path) -> None:
    (design,) = imported(tmp_path, collected(silent="HV4")).designs

    assert [design.name_of(node_id) for node_id in unknowns_of(design)[Unknown.HOST_MEMORY]] == ["HV4"]


def test_a_share_on_a_vm_of_the_cluster_is_at_the_site_of_that_vm(tmp_path: Path) -> None:
    (design,) = imported(tmp_path, collected(r"\\fs01.corp.example\witness$")).designs

    assert design.witness is not None
    assert (design.name_of(design.witness.hosted_by or ""), design.name_of(design.witness.site or "")) == (
        "FS01",
        "Brno",
    )
    assert not unknowns_of(design)


def test_any_other_share_leaves_the_loss_of_a_site_unknown_until_it_is_placed(tmp_path: Path) -> None:
    project = imported(tmp_path, collected(), "--storage", "storage-replica")
    (design,) = project.designs
    assert design.site_with_role(SiteRole.THIRD) is None
    assert unknown_rows(design) == {RowId.COMPONENT, RowId.SITE, RowId.THEN_SERVER}

    placed = edited(project, SetProperty(design.id, "witness", "site", "site-p")).design(design.id)

    assert not unknown_rows(placed)


def test_an_owned_array_of_unknown_capacity_does_not_grow(tmp_path: Path) -> None:
    sample = sample_project("existing-cluster")
    project = edited(sample, *(SetProperty("today", array, "usable_gib", None) for array in ("array-p", "array-s")))
    (tmp_path / "a.geocluster").write_bytes(encode(project))
    assert targets_verdict(Assessment(sample.design("improved"))) is True
    assert targets_verdict(Assessment(project.design("improved"))) is None

    result = in_process("update", "a.geocluster", "-o", "a.geocluster", "--growth", "400", "--resize", cwd=tmp_path)

    assert b"Array capacity" not in result.stdout
    assert RowId.DISK in unknown_rows(opened(tmp_path).design("improved"))


@pytest.mark.parametrize(("memory_gib", "assumed"), [(80, ["memory", "cpu"]), (256, None)])
def test_an_older_project_has_its_made_up_hosts_marked(memory_gib: int, assumed: list[str] | None) -> None:
    node: dict[str, Any] = {"name": "hv1", "memory_mib": memory_gib * 1024, "sockets": 2, "cores_per_socket": 8}
    note = "Nodes of unknown size have 80\u00a0GiB: enough for either site to run all VMs after one node fails."
    document = {
        "designs": [{"nodes": [node]}],
        "estate": {"hosts": [{"name": "HV1.corp.example", "cores": None, "memory_mib": None}]},
        "registers": [{"text": note}],
    }

    mark_unknown_hosts(document)

    assert node.get("assumed_sizes") == assumed
