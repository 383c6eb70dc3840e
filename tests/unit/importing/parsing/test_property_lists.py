"""The output of ``Format-List`` is read like a table."""

from textwrap import indent

import pytest

from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable

LIST = """
Name           : application-ser
                 ver
Notes          : a, b; c
                 Name : Bob
ProcessorCount : 4
MemoryStartup  : 17179869184
DiskGB         : 80,5

Name           : db
Notes          :
ProcessorCount : 8
MemoryStartup  : 68719476736
DiskGB         : {120, 900}
"""


def machines(data):
    return read(Contents("vms.txt", data))[1].estate.machines


@pytest.mark.parametrize(
    "data",
    [
        pytest.param(LIST.encode(), id="plain"),
        pytest.param(LIST.replace("\n", "\r\n").encode("utf-16"), id="redirected"),
        pytest.param(f"PS C:\\> Get-VM | fl\n{LIST}\nPS C:\\>".encode(), id="with prompts"),
        pytest.param(indent(LIST, "    ").encode(), id="indented"),
        pytest.param(LIST.replace("\n\n", "\n").encode(), id="without gaps"),
    ],
)
def test_each_block_is_a_vm(data):
    sizes = [(vm.name, vm.processors, vm.memory_mib / 1024, vm.disk_mib / 1024) for vm in machines(data)]
    assert sizes == [("application-server", 4, 16, 80.5), ("db", 8, 64, 1020)]


def test_the_output_of_two_commands_is_refused_with_advice():
    with pytest.raises(InventoryUnreadable, match=r"entry 3 .*Export-Csv"):
        machines(f"{LIST}\nVMName : db\nCount  : 8\n".encode())


def test_a_table_under_labelled_titles_stays_a_table():
    (vm,) = machines(b"Client : Acme\nAuthor : Bob\nDate : May\n\nName,vCPU,Notes\ndb,4,owner : Eve")
    assert (vm.name, vm.processors) == ("db", 4)
