"""The short chapters that describe the design: their figures follow from what they print, and they hide nothing."""

import re
from math import prod

import pytest

from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import requirement_table
from designer.model.design import Design
from designer.model.note import Waiver
from designer.model.policy import EnablerProduct
from designer.model.prices import Price
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Block, Table, walk
from designer.report.sections.hld.architecture import architecture_section
from designer.report.sections.hld.assumptions import assumptions_section
from designer.report.sections.hld.bandwidth import bandwidth_tables
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.hld.servers import servers_section
from tests.support.designs import changed_all, sound, with_settings
from tests.support.evidence import evidence_of
from tests.support.findings import found
from tests.support.plain_texts import plain, text_of
from tests.support.prices import prices_for
from tests.support.replica import replicated
from tests.support.storage_findings import on
from tests.support.unstretched import ten_terabytes
from tests.support.write_loads import writing


def rows(block: Block, head: str) -> dict[str, list[str]]:
    """The rows of the table whose first column head starts with ``head``, by their first cell."""
    (table,) = (it for it in walk((block,)) if isinstance(it, Table) and plain(it.columns[0].title).startswith(head))
    return {
        plain(first): list(map(plain, others))
        for first, *others in filter(lambda row: isinstance(row, tuple), table.rows)
    }


def numbers(text: str) -> list[float]:
    return [float(number) for number in re.findall(r"-?\d+(?:\.\d+)?", text.replace(",", ""))]


def architecture(design: Design) -> Block:
    return architecture_section(evidence_of(design).chosen)


@pytest.mark.slow
def test_the_architecture_counts_the_votes_and_names_a_changed_default():
    design = rows(architecture(with_settings(replicated(), "resiliency", period_s=10)), "Part")

    assert "10 s instead of 240 s" in design["Changed defaults"][0]
    assert "2 of 3" in rows(architecture(build(Blueprint(2, 1))), "Part")["Quorum"][0]


@pytest.mark.slow
def test_an_error_is_explained_until_it_is_accepted_with_a_reason():
    wrong = with_settings(build(Blueprint(2, 1)), "enabler", product=EnablerProduct.SRDF_CE)
    accepted = architecture(wrong.evolve(waivers=(Waiver(rule="ST01", reason="The arrays are being replaced."),)))
    (error,) = found(wrong, "ST01")

    assert "Error: SRDF/CE cannot manage MirrorView arrays" in text_of(architecture(wrong))
    assert plain(error.message) in text_of(architecture(wrong))
    assert "SRDF/CE cannot manage MirrorView arrays. The arrays are being replaced." in text_of(accepted)
    assert "Error: SRDF/CE" not in text_of(accepted)


@pytest.mark.slow
def test_a_weak_point_that_an_open_requirement_covers_is_not_repeated():
    slow = ten_terabytes(rate_mbit=100)  # enough for the average of 46 Mbit/s, but not for three times that

    assert found(slow, "HR03")
    assert "Link too slow" not in text_of(architecture(slow))


@pytest.mark.slow
def test_an_open_point_is_not_repeated_among_the_weak_points():
    """Each write makes a round trip of 2 ms, and may take 1 ms."""
    far = changed_all(build(Blueprint(2, 2, vms=4)), "replication_links", distance_km=200, rtt_us=2000)
    far = with_settings(far, "targets", write_ms=1)
    (row,) = requirement_table(Assessment(far)).of(RowId.WRITE_LATENCY)

    assert row.is_open_point
    assert "ST59" in {finding.rule for finding in analyse(far)}
    assert "Synchronous mirror over a long distance" not in rows(architecture(far), "Open")


@pytest.mark.parametrize("nodes", [(1, 1), (2, 1), (3, 3)])
def test_the_headroom_follows_from_the_printed_memory(nodes: tuple[int, int]):
    assessment = Assessment(build(Blueprint(*nodes, vms=6)))
    section = servers_section(assessment)
    demand = sum(vm.memory.startup_mib + vm.memory.overhead_mib for vm in assessment.design.vms) / 1024
    table = rows(section, "Capacity")
    titles = [title for title in table if title != "After the worst failure" and "volume" not in title]
    cases = [[numbers(cell)[0] for cell in table[title]] for title in titles]
    node = assessment.design.nodes[0]

    assert cases[0][0] == sum(nodes)
    for count, available, needed, percent in cases:
        assert needed == pytest.approx(demand, abs=0.3)
        assert count * (node.memory_mib - node.kept_by_parent_mib) / 1024 == pytest.approx(available, abs=0.11)
        assert 100 * (1 - needed / available) == pytest.approx(percent, abs=0.3)
    assert min(case[-1] for case in cases) == assessment.headroom.percent


@pytest.mark.parametrize("design", [sound(), replicated(), on("activecluster"), on("s2d-campus"), on("s2d-stretch")])
def test_the_bandwidth_follows_from_the_printed_factors(design: Design):
    steps = rows(*bandwidth_tables(Assessment(design)), "Link")
    how, peak = map(numbers, steps["Peak writes"])
    (growth, margin, utilisation), needed = map(numbers, steps["Needed for the writes"])

    assert prod(how) == pytest.approx(peak[0], abs=1)
    assert prod(how) * growth * margin / utilisation == pytest.approx(needed[0], abs=1.1)


def test_compression_is_a_printed_factor_and_ample_bandwidth_is_remarked_on():
    design = changed_all(writing(build(Blueprint(2, 1, vms=6))), "replication_links", compression=2.0, rate_mbit=1000)
    (table,) = bandwidth_tables(Assessment(design))
    how, needed = rows(table, "Link")["Needed for the writes"]

    assert how.endswith("÷ 2 (compression)")
    assert needed == "76 Mbit/s"  # 6 × 2 MiB/s × 8.389 × 1.2 ÷ 0.8 ÷ 2 = 75.5
    assert "12 MiB/s (entered by the architect)" in text_of(table)
    assert "13.2 times the bandwidth needed" in text_of(table)
    assert "times the" not in text_of(
        *bandwidth_tables(Assessment(changed_all(design, "replication_links", rate_mbit=200)))
    )


def test_the_total_follows_from_counts_unit_prices_and_years():
    design = build(Blueprint(2, 2))
    prices = prices_for(design, {"server": Price(once=10_000), "replication-link": Price(once=500, yearly=1000)})
    section = purchase_section(Assessment(design, prices=prices.evolve(currency="EUR", years=3)))
    bill = rows(section, "Item")

    assert [cells for cells in bill.values() if cells[-2] != "–"] == [
        ["4", "10,000", "40,000", "–"],
        ["1", "500", "500", "1,000"],
        ["", "", "40,500 EUR", "1,000 EUR"],
    ]
    assert "Total of the priced items" in bill
    assert plain(section.blocks[1].rows[-1].text) == "Total of the priced items over 3 years: 43,500 EUR"


def test_without_prices_the_bill_has_only_counts_and_the_witness_has_its_requirement():
    section = purchase_section(Assessment(on("activecluster")))

    assert all(len(cells) == 1 for cells in rows(section, "Item").values())
    assert "TCP 443" in rows(section, "Topic")["Witness"][0]


def test_the_assumptions_are_the_design_s_own_and_only_those_of_its_storage():
    paired = rows(assumptions_section(Assessment(with_settings(sound(), "timings", vm_boot_ms=90_000))), "Assumption")
    pooled = rows(assumptions_section(Assessment(on("s2d-campus"))), "Assumption")

    assert paired["VM boot"] == ["90 s"]
    assert "Automatic failovers that succeed" not in paired  # no availability is printed
    assert "R1/R2 swap" in paired.keys() - pooled.keys()
