"""The members of the move's batches, in the low-level design and in the workbook."""

import pytest

from designer.report.sections.lld.batches import batches_section, move_list
from tests.support.plain_texts import cells_of
from tests.support.pool_designs import with_adapters
from tests.support.tiers import ERP, TEST, tiered
from tests.support.unstretched import replicated


def design_to_move():
    """At 2 Gbit/s, a window's 4 hours copy 3,353 GiB. The smallest VM of the last tier is the pilot."""
    design = tiered(replicated(vms=5), (ERP, slice(0, 1)), (TEST, slice(1, 5)))
    sizes = {"erp": 100, "b": 2000, "c": 3000, "a": 1000, "small": 50}
    vms = (vm.evolve(name=name, disk_gib=sizes[name]) for vm, name in zip(design.vms, sizes, strict=True))
    return with_adapters(design.evolve(vms=tuple(vms)), 10_000)


def rows_of(table):
    return list(map(cells_of, table.rows))


def test_the_chapter_and_the_sheet_name_the_same_members():
    design = design_to_move()

    assert rows_of(batches_section(design).blocks[0]) == [
        ["1", "Pilot", "small"],
        ["2", "Test", "c"],
        ["3", "Test", "a, b"],
        ["4", "ERP", "erp"],
    ]
    assert rows_of(move_list(design)) == [
        ["small", "Pilot", "1", "50 GiB"],
        ["c", "Test", "2", "3,000 GiB"],
        ["a", "Test", "3", "1,000 GiB"],
        ["b", "Test", "3", "2,000 GiB"],
        ["erp", "ERP", "4", "100 GiB"],
    ]


@pytest.mark.parametrize("state", [{"is_today": True}, {"existing_parts": ()}])
def test_a_cluster_in_service_moves_no_vm(state):
    design = design_to_move().evolve(**state)

    assert batches_section(design) is None
    assert not move_list(design).rows
