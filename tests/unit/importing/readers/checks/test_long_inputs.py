"""A long name, cell or list is read and questioned like a short one."""

import io
import json
import zipfile
from itertools import permutations

import pytest

from designer.importing.column_mapping import ColumnChoices, RowChoice
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.parsing.name_ranges import vms_named
from tests.support.lists import HEADS, estate_of, required, sums, warnings
from tests.support.workbooks import workbook

EXPAND = ColumnChoices(rows=(("several", RowChoice.EXPAND),))
NAMES = {
    "VDI0001-VDI1500": 1500,
    "vdi1-1500": 1500,
    "vdi0001-2020": 2020,
    "vdi[00001..12000]": 12_000,
    "vm100001-vm100004": 4,
    "vm1-vm999999999999": 999_999_999_999,
    "12000x VDI": 12_000,
    "VDI (1500 VMs)": 1500,
    " / ".join(f"terminal{number:02d}" for number in range(40)): 40,
    "3x " + "application server " * 20: 3,
}


@pytest.mark.parametrize("name", NAMES, ids=lambda name: name[:20])
def test_a_name_of_several_vms_is_asked_about_however_long_it_is(name):
    assert vms_named(name.strip()).count == NAMES[name]
    assert [question.rows for question in required(estate_of(f"{HEADS}{name},2,8,60"))] == [(2,)]


@pytest.mark.parametrize("name", ["sql01-2019", "copy1-20240115"])
def test_a_version_or_a_date_ends_no_range(name):
    assert vms_named(name) is None


@pytest.mark.slow
def test_a_long_range_is_expanded_or_else_refused():
    machines = estate_of(f"{HEADS}VDI0001-VDI1500,2,8,60", EXPAND).machines

    assert (len(machines), machines[-1].name) == (1500, "VDI1500")
    with pytest.raises(InventoryUnreadable, match="more than 10,000 VMs"):
        estate_of(f"{HEADS}vm1-vm999999999999,2,8,60", EXPAND)


@pytest.mark.slow
@pytest.mark.timeout(20)
@pytest.mark.parametrize("filler", ["1", "(", "a1 ", "1,", "1/", "B ", "1+"])
def test_a_huge_cell_does_not_hold_up_the_import(filler):
    cell = f'"a{filler * 30_000}!"'

    assert len(estate_of(f"Name,RAM (GB),Disk (GB),Notes\nweb,8,60,\n{cell},8,{cell},{cell}").machines) == 2


@pytest.mark.parametrize("separator", [" GB; ", " + ", ",", " / "])
def test_all_disks_of_a_long_cell_are_added(separator):
    cell = separator.join(["1024"] * 120)

    assert sums(estate_of(f'{HEADS}sql,8,64,"{cell}"'))[3] == 120 * 1024


def long_list(headings: str, usual: str, last: str) -> str:
    return "\n".join([headings, *(f"vm{number},{usual}" for number in range(250)), f"big,{last}"])


@pytest.mark.slow
def test_a_column_is_asked_about_if_only_a_late_row_makes_it_matter():
    assert "Column “Disks”" in warnings(estate_of(long_list("Name,RAM,Disks,Disk size", "8,1,100", "8,4,100")))[0]


@pytest.mark.slow
def test_a_column_that_is_filled_only_in_late_rows_is_judged_by_them():
    estate = estate_of(long_list("Name,RAM,Power", "8,", "8,PoweredOff"))

    assert [vm.name for vm in estate.machines if not vm.is_running] == ["big"]


@pytest.mark.slow
def test_the_decimal_mark_of_a_workbook_can_come_from_a_late_row():
    rows = [["Name", "RAM (GB)", "Disk (TB)"], ["first", 8, "1,250"], *([f"vm{at}", 8, 1] for at in range(1000))]

    estate = estate_of(workbook({"VMs": [*rows, ["last", 8, "0,5"]]}))

    assert estate.machines[0].disk_mib == 1.25 * 2**20


@pytest.mark.slow
def test_every_total_that_is_left_out_can_be_taken_back():
    group = "web{0},2,6,50\napp{0},4,20,110\nsql{0},8,64,{1}\nOffice {2},14,90,{3}\n\n"
    towns = ["".join(letters) for letters in permutations("abcde", 3)]
    text = HEADS + "".join(group.format(at, 500 + at, town, 660 + at) for at, town in enumerate(towns))

    estate = estate_of(text)

    assert len(estate.machines) == 3 * 60
    assert sum(len(question.rows) for question in estate.questions) == 60


def test_a_remark_against_a_vm_is_asked_about_among_many_others():
    rows = [f"vm{number},8,Used by team {number}" for number in range(30)]
    text = "\n".join(["Name,RAM (GB),Notes", *rows, f"old,8,{'Was the mail server. ' * 12}Decommissioned"])

    (question,) = estate_of(text).questions

    assert question.answers[0].choices.excluded == ("old",)
    assert [estate_of(text, answer.choices).questions for answer in question.answers] == [(), ()]


def test_very_many_namesakes_each_find_their_disk():
    sizes = [["Name", "Host", "RAM (GB)"], *(["dc", f"hv{at}", 4] for at in range(70))]
    disks = [["Name", "Host", "Disk (GB)"], *(["dc", f"hv{at}", 80] for at in range(70))]

    assert sums(estate_of(workbook({"VMs": sizes, "Disks": disks}))) == (70, 0, 70 * 4, 70 * 80)


def test_json_is_recognised_by_any_of_its_objects():
    objects = [*({"Name": f"vm{at}", "State": "Running"} for at in range(9)), {"Name": "sql", "ProcessorCount": 8}]

    assert sums(estate_of(json.dumps(objects)))[:2] == (10, 8)


def test_every_disk_column_of_azure_migrate_counts():
    headings = ",".join(f"Disk {number} size (In GB)" for number in range(1, 31))
    text = f"*Server name,*Cores,*Memory (In MB),{headings}\nsql,8,65536{',100' * 30}"

    assert sums(estate_of(text))[3] == 3000


def test_an_archive_with_too_many_lists_is_refused_and_not_read_in_part():
    with zipfile.ZipFile(file := io.BytesIO(), "w") as archive:
        for number in range(51):
            archive.writestr(f"{number}.csv", f"{HEADS}vm{number},2,8,60")

    with pytest.raises(InventoryUnreadable, match="more than 50"):
        estate_of(file.getvalue())
