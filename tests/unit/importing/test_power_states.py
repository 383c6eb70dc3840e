"""A suspended VM is imported, but does not count as running."""

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from tests.support.workbooks import workbook


@pytest.mark.parametrize(
    ("sheet", "heads", "states"),
    [
        ("vInfo", ("VM", "Powerstate", "CPUs"), ("poweredOn", "suspended", "poweredOff")),
        ("VMs", ("VM Name", "Power State", "Virtual CPU", "MOB ID"), ("poweredOn", "suspended", "poweredOff")),
        ("List", ("Name", "State", "vCPU"), ("Running", "Saved", "Off")),
        ("List", ("Name", "State", "vCPU"), ("Running", "Paused", "Off")),
    ],
)
def test_a_suspended_vm_is_counted_apart(sheet, heads, states):
    rows = [heads, *((name, state, 2) for name, state in zip("abc", states, strict=True))]
    draft = read(Contents("export.xlsx", workbook({sheet: rows, "Details": []})))[1].drafted(ImportOptions())

    assert (draft.estate.running, draft.estate.suspended, draft.estate.powered_off) == (1, 1, 1)
    assert [vm.name for vm in draft.design.vms] == ["a", "b"]
    assert any(str(note).startswith("Suspended VMs are included") for note in draft.assumptions)
