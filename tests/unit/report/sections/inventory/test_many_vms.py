"""A high-level design of many machines lists them by size; the low-level one has them one by one."""

import pytest

from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.content import Cell, Table
from designer.report.sections.inventory.infrastructure import vm_sizes


@pytest.fixture(scope="module")
def crowded() -> Design:
    """40 VMs of 4 GiB and 2 processors, but for one of 8 GiB."""
    made = build(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=40))
    first, *others = made.vms
    return made.evolve(vms=(first.evolve(memory=first.memory.evolve(startup_mib=8192)), *others))


def printed(table: Table) -> list[list[str]]:
    return [[ENGLISH.render(cell.text if isinstance(cell, Cell) else cell) for cell in row] for row in table.rows]


def test_vms_are_counted_by_size(crowded: Design) -> None:
    table = vm_sizes(crowded)

    assert [row[:4] for row in printed(table)] == [
        ["39", "VM-02 and 38 more", "2", "4\u00a0GiB"],
        ["1", "VM-01", "2", "8\u00a0GiB"],
    ]
    assert "80 vCPUs and 164\u00a0GiB of startup memory" in ENGLISH.render(table.note)  # 39 × 4 + 8
