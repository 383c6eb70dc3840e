"""What the documents say of two clusters with three tiers."""

from functools import cache

import pytest

from designer.report.chapter import Chapter
from designer.report.office.worksheets import worksheets
from designer.report.sections.story.need import need_text
from designer.report.sections.tier_texts import tier_members
from tests.support.documents import registers_beside, summary_section
from tests.support.evidence import evidence_of
from tests.support.plain_texts import cells_of, prose_of
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated


@cache
def evidence():
    design = tiered(replicated(2, 1, vms=6), (ERP, slice(5, 6)), (STANDARD, slice(2, 5)), (TEST, slice(2)))
    return evidence_of(design)


@pytest.mark.every_case
def test_one_table_judges_the_tiers():
    """The decision alone takes 30 min, and replication is asynchronous."""
    table, members, *_ = registers_beside(evidence(), Chapter.SUMMARY).blocks
    statuses = {title.split(": ")[1]: status for title, *_, status in map(cells_of, table.rows) if "lost: " in title}

    assert statuses == {"ERP": "target missed", "Standard": "met", "Test": ""}
    assert all(count in prose_of(members) for count in ("ERP has 1 VM", "Standard has 3 VMs", "Test has 2 VMs"))


@pytest.mark.every_case
def test_the_summary_asks_only_for_what_must_survive():
    text = prose_of(summary_section(evidence()))

    assert "4 of the 6 virtual machines" in text
    assert "For ERP, recovery may take at most 15 min. No data may be lost for ERP." in text
    assert "The Test VMs rely on a backup that this design does not assess." in text
    assert "all vms" not in text.lower()


def test_the_summary_names_every_tier_that_has_the_leading_targets():
    members = (ERP, slice(0, 1)), (ERP.evolve(name="Mail"), slice(1, 3)), (STANDARD, slice(3, 6))

    text = str(need_text(tiered(replicated(2, 1, vms=6), *members)))

    assert "For ERP and Mail," in text


def test_the_summary_does_not_extend_the_limits_of_a_tier_to_the_other_vms():
    design = tiered(replicated(2, 1, vms=6), (ERP, slice(5, 6)))

    assert "For ERP," in str(need_text(design))


@pytest.mark.every_case
def test_the_lists_of_vms_give_the_tier_and_its_priority():
    sheet = worksheets(evidence().project, evidence().chosen)[0]
    vms = [dict(zip((str(it.title) for it in sheet.columns), cells_of(row), strict=True)) for row in sheet.rows]

    assert {(vm["Tier"], vm["Priority"]) for vm in vms} == {("ERP", "high"), ("Standard", "medium"), ("Test", "low")}
    assert prose_of(*tier_members(evidence().chosen.design)).endswith("VM-01, VM-02 Test")
