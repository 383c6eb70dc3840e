"""Storage Spaces Direct as a site's storage, and a single host's drives, in the documents."""

import re

import pytest

from designer.model.era import Era
from designer.model.products import product_named
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.report.chapter import Chapter
from designer.report.content import texts_in
from designer.report.office.worksheets import worksheets
from designer.report.profile import Profile
from designer.report.sections.inventory.local_storage import local_storage_blocks
from tests.support.documents import assemble, texts_of
from tests.support.evidence import evidence_of
from tests.support.plain_texts import plain

ON, OFF = "volumes stay online", "volumes go offline"


def pooled(primary, secondary=0, product="none-s2d", *, copies=None, witness=WitnessPlace.CLOUD):
    """Every node with drives has four of 2,000 GiB."""
    choice = StorageChoice(product_named(product), copies=min(max(primary, 2), 3))
    design = build(advised(Blueprint(primary, secondary, witness, vms=2, era=Era.W2025, storage=choice)))
    return design.evolve(
        nodes=tuple(node.evolve(drives=4, drive_gib=2000) if node.drives else node for node in design.nodes),
        pools=tuple(pool.evolve(copies=copies or pool.copies) for pool in design.pools),
    )


def facts(design):
    _, table, *_ = local_storage_blocks(design)
    return {plain(title): [plain(cell) for cell in cells] for title, *cells in table.rows}


@pytest.mark.parametrize(
    ("nodes", "copies", "with_a_drive", "two_nodes"),
    [(2, 2, OFF, OFF), (2, 4, ON, OFF), (3, 3, ON, OFF), (4, 3, ON, ON), (5, 3, ON, ON)],
)
def test_a_pool_survives_what_microsoft_states(nodes, copies, with_a_drive, two_nodes):
    results = [value for title, (value,) in facts(pooled(nodes, copies=copies)).items() if "fail" in title]

    assert results == [ON, ON, with_a_drive, two_nodes]  # S101, S110


def test_two_nodes_need_a_witness_to_survive_one():
    assert facts(pooled(2, witness=WitnessPlace.NONE))["One server fails"] == ["the cluster loses quorum"]


def test_each_cluster_has_its_own_copies_and_capacity():
    found = facts(pooled(3, 2, "hyper-v-replica-s2d"))

    assert found["Copies"] == ["3", "2"]
    assert found["Raw capacity"] == ["24,000 GiB", "16,000 GiB"]
    assert found["Usable capacity"] == ["6,000 GiB"] * 2  # (24,000 - 6,000) / 3 and (16,000 - 4,000) / 2
    assert "0 GiB" not in found["Allocated to volumes"]


def test_half_of_a_single_hosts_drives_is_usable():
    *_, text = map(plain, filter(None, texts_in(tuple(local_storage_blocks(pooled(3, 1, "hyper-v-replica-s2d"))))))

    assert "S1 stores VMs on its own drives: 4 × 2,000 GiB" in text
    assert "RAID 1 or 10 is assumed, which gives 4,000 GiB" in text


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("profile", Profile)
@pytest.mark.parametrize("shape", [(3,), (2, 2, "hyper-v-replica-s2d")])
def test_a_pool_is_not_described_as_other_storage(shape, profile):
    lines = [*map(plain, texts_of(assemble(evidence_of(pooled(*shape)), profile, "", (Chapter.RUNBOOK,))))]

    assert "Drives per server" in lines
    assert [line for line in lines if re.search(r"\b([Aa]rrays?|LUNs?|SAN|[Rr]ack|Storage Replica)\b", line)] == []


@pytest.mark.slow
@pytest.mark.parametrize(("primary", "sites"), [(2, ""), (1, ""), (2, "-primary"), (2, "-secondary")])
def test_the_workbook_keeps_its_released_heading_for_pools(primary, sites):
    evidence = evidence_of(pooled(primary, 2, f"hyper-v-replica-s2d{sites}"))
    (sheet,) = worksheets(evidence.project, evidence.chosen, set(Chapter) - {Chapter.STORAGE})

    assert {"Array", "Pool", "Storage"} & {plain(column.title) for column in sheet.columns} == {"Array"}
    assert "2 copies, 6,000 GiB usable." in plain(sheet.note)
