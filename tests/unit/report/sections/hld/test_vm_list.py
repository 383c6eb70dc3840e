"""The appendix lists each VM with its size and tier, or the totals of each tier where there are many."""

from designer.report.chapter import chapters_of
from designer.report.content import GroupRow, Paragraph, Table
from designer.report.profile import Profile
from designer.report.sections.hld.vm_list import vm_list_chapter
from tests.support.designs import changed, changed_all
from tests.support.plain_texts import cells_of, plain, prose_of
from tests.support.shipped import sample_project
from tests.support.tiers import ERP, STANDARD, tiered
from tests.support.unstretched import single_site


def equal_vms(count):
    return changed_all(single_site(vms=count), "vms", vcpus=2, disk_gib=100)


def rows_of(design):
    (table,) = (block for block in vm_list_chapter(design).blocks if isinstance(block, Table))
    return [[plain(row.text)] if isinstance(row, GroupRow) else cells_of(row) for row in table.rows]


def test_the_appendix_is_the_last_chapter_and_needs_vms():
    assert chapters_of(Profile.HLD)[-1] == "vms"
    assert vm_list_chapter(single_site(vms=0)) is None


def test_equal_vms_share_a_row_under_their_tier_and_an_unknown_size_is_not_guessed():
    design = tiered(equal_vms(4), (ERP, slice(0, 1)), (STANDARD, slice(1, 4)))

    rows = rows_of(changed(design, "vms", "vm-04", disk_gib=None))

    assert [row[0] for row in rows] == ["ERP", "VM-01", "Standard", "VM-02, VM-03", "VM-04"]
    assert [(row[1], row[3]) for row in rows[-2:]] == [("2", "100 GiB"), ("2", "–")]


def test_vms_of_one_size_are_a_sentence():
    chapter = vm_list_chapter(equal_vms(3))

    assert {type(block) for block in chapter.blocks} == {Paragraph}
    assert "VM-01, VM-02, VM-03 each have 2 vCPUs" in prose_of(chapter)


def test_above_sixty_vms_each_tier_has_its_totals_and_the_workbook_the_list():
    sixty, more = (tiered(equal_vms(count), (ERP, slice(0, 10)), (STANDARD, slice(10, 61))) for count in (60, 61))
    more = changed(more, "vms", "vm-61", disk_gib=None)

    assert "workbook" not in prose_of(vm_list_chapter(sixty))
    assert "workbook" in prose_of(vm_list_chapter(more))
    assert [(*row[:3], row[4]) for row in rows_of(more)] == [
        ("ERP", "10", "20", "1,000 GiB"),
        ("Standard", "51", "102", "at least 5,000 GiB"),
    ]


def test_the_appendix_gives_the_memory_in_use_and_has_no_column_of_unknown_disks():
    design = sample_project("article").main_design()
    used_gib = sum(vm.memory.demand_mib for vm in design.vms) / 1024

    assert f"{used_gib:.1f} GiB" in prose_of(vm_list_chapter(design))
    assert {len(row) for row in rows_of(design)} == {3}
