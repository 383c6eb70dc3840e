"""Each table that ``Format-Table`` printed into a file is cut at its own columns."""

import pytest

from tests.support.lists import HEADS, estate_of, required, sums, warnings

GIB = 2**30


def table(headings: str, *rows: tuple[object, ...]) -> str:
    """Print as ``Format-Table -AutoSize`` does, with texts at the left and numbers at the right."""
    names = headings.split()
    lines = [names, ["-" * len(name) for name in names], *rows]
    widths = [max(len(str(cell)) for cell in column) for column in zip(*lines, strict=True)]
    aligns = [">" if isinstance(cell, int) else "<" for cell in rows[0]]
    printed = (" ".join(map("{:{}{}}".format, line, aligns, widths, strict=True)).rstrip() for line in lines)
    return "\n" + "\n".join(printed) + "\n\n"


def hosts(*names: str) -> str:
    return table("Name LogicalProcessorCount MemoryCapacity", *((name, 32, 256 * GIB) for name in names))


def vms(host: str, *names: str) -> str:
    rows = ((name, "Running", 4, 16 * GIB, host) for name in names)
    return table("Name State ProcessorCount MemoryStartup ComputerName", *rows)


FIRST, SECOND = vms("HV01", "dc", "web"), vms("HV02", "sql-reporting-01", "file server")
SWITCHES = table("Name SwitchType NetAdapterInterfaceDescription", ("LAN", "External", "Intel X710"))
FILES = {
    "hosts first": hosts("HV01", "HV02") + FIRST + SECOND,
    "hosts last": FIRST + SECOND + hosts("HV01", "HV02"),
    "host by host": hosts("HV01") + FIRST + hosts("HV02") + SECOND,
    "with prompts": "".join(f"PS C:\\Users\\admin> Get-It\n{part}" for part in (hosts("HV01", "HV02"), FIRST, SECOND)),
    "with captions": f"{hosts('HV01', 'HV02')}   ComputerName: HV01\n{FIRST}   ComputerName: HV02\n{SECOND}",
    "with another table": SWITCHES + hosts("HV01", "HV02") + FIRST + SWITCHES + SECOND,
    "after a long banner": "Welcome\n" * 80 + hosts("HV01", "HV02") + FIRST + SECOND,
}


@pytest.mark.parametrize("case", FILES)
def test_all_hosts_and_vms_are_read(case):
    estate = estate_of(FILES[case])

    assert [(host.name, host.memory_mib) for host in estate.hosts] == [("HV01", 256 * 1024), ("HV02", 256 * 1024)]
    placed = {vm.name: vm.host for vm in estate.machines}
    assert placed == {"dc": "HV01", "web": "HV01", "sql-reporting-01": "HV02", "file server": "HV02"}
    assert (sums(estate), warnings(estate), required(estate)) == ((4, 16, 64, 0), [], ())


def test_a_ruler_above_a_total_starts_no_table():
    text = "Name  vCPU RAM\n----  ---- ---\nweb      2   8\nsql      8  64\n----  ---- ---\nTotal   10  72"

    assert sums(estate_of(text)) == (2, 10, 72, 0)


def test_dashes_in_a_csv_file_are_no_ruler():
    assert sums(estate_of(f"{HEADS}web,2,8,60\n--- ---\nsql,8,64,500")) == (2, 10, 72, 560)
