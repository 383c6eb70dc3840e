"""The low-level design says each thing once, and only what the builder needs."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.planning.blueprint import Blueprint, build
from designer.report.chapter import Chapter
from designer.report.content import Table, walk
from designer.report.profile import Profile
from designer.report.row_grouping import rows_of_equals
from designer.report.sections.inventory.vms import vm_tables
from designer.report.sections.planned_tests import merged_plan_section
from designer.report.sections.runbook import runbook_section
from tests.support.documents import assemble
from tests.support.plain_texts import text_of
from tests.support.shipped import gathered


@pytest.fixture(scope="module")
def evidence():
    return gathered("active-active")


@pytest.mark.parametrize(
    ("names", "printed"),
    [
        ("VM-01 VM-13 VM-25 VM-37 VM-49 VM-50", "VM-01, VM-13 … VM-49, VM-50"),
        ("db a8 a9 a10 a11 a12 b13", "db, a8, a9 … a12, b13"),
        ("a1 a2 a3 a4 a6", "a1, a2, a3, a4, a6"),
        ("a1 a02 a03 a04 a05", "a1, a02, a03, a04, a05"),
    ],
)
def test_evenly_numbered_names_are_a_series(names, printed):
    ((name, _),) = rows_of_equals({("4 GiB",): names.split()})

    assert name.text == printed


@pytest.mark.parametrize("count", [40, 120])
def test_equal_vms_share_a_row_whatever_their_number(count):
    design = build(Blueprint(2, 2, vms=count))
    design = design.evolve(vms=tuple(vm.evolve(node=design.nodes[0].id) for vm in design.vms))

    assert [len(table.rows) for table in vm_tables(design)] == [1]


@pytest.mark.every_case
def test_merged_tests_keep_every_id(evidence):
    section, tests = merged_plan_section(evidence.chosen), evidence.chosen.planned_tests

    assert set(re.findall(r"T-\d+", text_of(section))) == {test.id for test in tests}
    assert len(section.blocks[-1].rows) == len(tests) - (6 - 1) - (4 - 1)  # six nodes, four switches


@pytest.mark.release
def test_a_step_repeats_a_schedule_only_if_its_chapter_is_left_out(evidence):
    alone, beside = (text_of(runbook_section(evidence, printed=printed)) for printed in ((), (Chapter.CABLING,)))

    assert "1 = P1 HBA1" in alone
    assert "1 = P1 HBA1" not in beside
    assert "the chapter “Cabling and switch ports”" in beside
    assert "long-distance mode" in beside


@pytest.mark.slow
def test_availability_has_no_method_and_no_rejected_variant(evidence):
    others = set(Chapter) - {Chapter.AVAILABILITY}
    blocks = assemble(evidence, Profile.LLD, "", others, also=(Chapter.AVAILABILITY,)).blocks
    heads = {ENGLISH.render(column.title) for it in walk(blocks) if isinstance(it, Table) for column in it.columns}

    assert heads & {"2+2", "3+3", "4+2"} == {"3+3"}
    assert not re.search(r"Markov|decision diagram|\de-\d", text_of(*blocks))
