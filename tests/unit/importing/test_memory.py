"""An import keeps what a VM with Dynamic Memory demands, however the list reports it."""

import json

import pytest

from designer.analysis.figures.memory import memory_figures
from designer.importing.draft import Draft, ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents

GIB = 2**30


def imported(text: str) -> Draft:
    return read(Contents("list", text.encode()))[1].drafted(ImportOptions())


def listed(**columns: object) -> Draft:
    """The import of a list with one VM."""
    row = {"VMName": "erp", "ComputerName": "hv1", "ProcessorCount": 4} | columns
    return imported(f"{','.join(row)}\n{','.join(map(str, row.values()))}\n")


def memory_in(draft: Draft) -> tuple[bool, int | None, int | None, int | None]:
    """Whether the memory is dynamic, its minimum, maximum and demand."""
    memory = draft.design.vms[0].memory
    return memory.is_dynamic, memory.minimum_mib, memory.maximum_mib, memory.demand_mib


ON = {"DynamicMemoryEnabled": True, "MemoryStartup": 2 * GIB}
BOUNDS = {"MemoryMinimum": GIB, "MemoryMaximum": 32 * GIB}


@pytest.mark.parametrize(
    ("columns", "expected"),
    [
        (ON | BOUNDS | {"MemoryDemand": 10 * GIB, "MemoryAssigned": 12 * GIB}, (True, 1024, 32768, 10240)),
        (ON | BOUNDS | {"MemoryDemand": 0, "MemoryAssigned": 12 * GIB}, (True, 1024, 32768, 12288)),
        (ON | BOUNDS | {"MemoryDemand": 40 * GIB}, (True, 1024, 32768, 40960)),
        (ON | {"MemoryDemand": 10 * GIB}, (True, None, 12288, 10240)),
        (BOUNDS | {"MemoryStartup": 2 * GIB, "MemoryDemand": 10 * GIB}, (True, 1024, 32768, 10240)),
        (BOUNDS | {"MemoryStartup": 2 * GIB}, (True, None, 32768, None)),
        ({"Startup": 2048, "Minimum": 128, "Maximum": 32768, "Demand": 10240}, (True, 128, 32768, 10240)),
        ({"RAM GB": 2, "Min RAM GB": 1, "Max RAM GB": 32, "RAM demand GB": 10}, (True, 1024, 32768, 10240)),
        ({"Memory": 2048, "DynamicMemoryMaximumMB": 32768, "DynamicMemoryDemandMB": 10240}, (True, None, 32768, 10240)),
        ({"MemoryStartup": 2 * GIB, "MemoryMinimum": GIB // 2, "MemoryMaximum": 2**40}, (False, None, None, None)),
        (ON | BOUNDS | {"DynamicMemoryEnabled": False, "MemoryDemand": 0}, (False, None, None, None)),
    ],
)
def test_minimum_maximum_and_demand_are_those_of_the_list(columns, expected):
    assert memory_in(listed(**columns)) == expected


def test_rows_about_one_vm_complete_each_other_and_the_highest_demand_counts():
    first = {"VMName": "erp", "ComputerName": "hv1", "MemoryStartup": 2 * GIB, "MemoryDemand": 3 * GIB}
    second = {"VMName": "erp", "MemoryDemand": 10 * GIB} | ON | BOUNDS

    assert memory_in(imported(json.dumps([first, second]))) == (True, 1024, 32768, 10240)


def test_planned_nodes_are_sized_for_the_demand():
    design = listed(**ON, MemoryMaximum=512 * GIB, MemoryDemand=200 * GIB).design

    assert all(node.available_mib >= 240 * 1024 for node in design.nodes)
    assert not any(node.squeezed for state in memory_figures(design) for node in state.nodes)


@pytest.mark.parametrize(
    ("columns", "beginning"),
    [
        (ON | BOUNDS, "VMs with Dynamic Memory whose demand is unknown"),
        (ON | {"MemoryDemand": 10 * GIB}, "VMs whose maximum memory is unknown"),
    ],
)
def test_what_the_list_does_not_say_is_named_as_an_assumption(columns, beginning):
    assert any(str(text).startswith(beginning) and "erp" in str(text) for text in listed(**columns).assumptions)
