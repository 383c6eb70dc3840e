"""What a list's reader cannot be sure of is a question, and each of its answers settles it."""

import io
import json

import openpyxl
import pytest
from openpyxl.styles import Font

from designer.importing.column_mapping import ColumnChoices, RowChoice
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.parsing.name_ranges import vms_named
from tests.support.commands import in_process
from tests.support.lists import HEADS, estate_of, required, sums, warnings
from tests.support.workbooks import workbook

COLUMNS = ["Name", "vCPU", "RAM (GB)"]
SEVERAL = f"{HEADS}RDS01-RDS10,8,32,150\nweb01..04,2,8,60\nDC01 / DC02,2,8,80\nSQL (x2),16,128,2000\n3x App,4,16,100"
EXPAND = ColumnChoices(rows=(("several", RowChoice.EXPAND),))


def marked_workbook() -> bytes:
    book = openpyxl.Workbook()
    for row in (COLUMNS, ["app", 4, 16], [], ["old", 2, 4], ["gone", 2, 12], ["db", 8, 64]):
        book.active.append(row)
    book.active.row_dimensions[4].hidden = True
    book.active["A5"].font = Font(strike=True)
    book.save(file := io.BytesIO())
    return file.getvalue()


YEARS = workbook({"2025": [COLUMNS, ["app", 4, 16], ["db", 8, 64]], "2026": [COLUMNS, ["app", 4, 16], ["db", 8, 96]]})
DOUBTS = {
    "Column “Rdzenie”: It holds numbers": "Name,CPU,Rdzenie,RAM\napp,1,4,16\ndb,2,8,64",
    "Column “Disks”: It holds numbers": "Name,RAM,Disks,Disk size\napp,8,2,100\ndb,64,3,500",
    "Column “Einheit”: It holds units": "Name,Disk,OS,Einheit,RAM\nfs,80,Linux,TB,8\ndb,500,Linux,GB,8",
    "Column “RAM”: It holds numbers": "Name,RAM,,Name,RAM\na,8,,b,16",
    "Row 3 (lib): The state “Stored”": "Name,RAM,Status\napp,16,Running\nlib,64,Stored\nold,4,Down",
    "Column “Status”: Many of its states": "Name,RAM,Status\n" + "".join(f"vm{at},4,wave {at}\n" for at in range(9)),
    "Row 3 (db): 8,192\u00a0GiB of memory is implausible": f"{HEADS}app,4,16,120\ndb,8,8192,500",
    "Row 3 (fs): A disk size of 2\u00a0GiB": f"{HEADS}app,4,16,120\nfs,4,16,2",
    "Column “RAM (MB)”: The unit may be wrong": "Name,vCPU,RAM (MB)\napp,4,16\ndb,8,64",
    "Row 3 (b): “1-2 TB” is not understood": "Name,RAM,Disk 1,Disk 2\na,8,80,100\nb,8,80,1-2 TB",
    "Row 3 (rds01): It has only a name": f"{HEADS}app01,4,16,120\nrds01,,,\ndb01,8,64,500",
    "Row 7 (db): Row 3 has the same name": "2025\nName,RAM\ndb,64\n\n2026\nName,RAM\ndb,96",
    "Sheet “2026”: 2 of its VMs are on an earlier sheet": YEARS,
}


@pytest.mark.parametrize("expected", DOUBTS)
def test_a_doubt_is_a_warning_that_each_answer_settles(expected):
    (question,) = estate_of(DOUBTS[expected]).open_questions

    assert expected in str(question.warning())
    for answer in question.answers:
        assert question not in estate_of(DOUBTS[expected], answer.choices).questions


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("HOSTNAME,numCpus,numCoresPerCpu,numThreadsPerCore,totalRAM (GB)\na,1,4,1,16\nb,2,8,2,128", (2, 36, 144, 0)),
        ("Name,Processors,Cores per processor,RAM (GB)\na,1,4,16\nb,2,8,128", (2, 20, 144, 0)),
        ("Name,CPUs,Cores per socket,RAM (GB)\na,1,4,16\nb,2,8,128", (2, 20, 144, 0)),
        ("Name,vCPU,RAM,RAM unit,Disk,Disk unit\na,4,16,GB,120,GB\nb,8,512,GB,2,TB", (2, 12, 528, 2168)),
        ("Name;RAM;Disk (GB);\na;16;120;\nb;64;1,5;TB", (2, 0, 80, 1656)),
        ("Name,vCPU,RAM,Storage\na,64,1024,4000\nb,32,512,2000", (2, 96, 1536, 6000)),
        ("Name,MemoryStartupBytes,ProcessorCount,NewVHDSizeBytes\na,16GB,4,120GB\nb,64GB,8,500GB", (2, 12, 80, 620)),
        (
            "  VMID NAME   MEM(MB)  BOOTDISK(GB) PID\n   100 a      2048   20.00 5678\n   101 b   4096   50.00 57",
            (2, 0, 6, 70),
        ),
        (
            "# VMs\n\n| Name | RAM |\n|:--|--:|\n| **a** | 16 GB |\n| `b` | 64 GB |\n| **Total** | **80 GB** |",
            (2, 0, 80, 0),
        ),
        ("Name,vCPU,RAM,Disk,Ticket,Note,Prod\na,4,16,80,4711,had 8 GB,yes\nb,8,64,90,815,new,no", (2, 12, 80, 170)),
        ("||Name||vCPU||RAM||\n|a|4|16 GB|\n|b|8|64 GB|", (2, 12, 80, 0)),
        ("No.,Name,RAM,VLAN,CPU %,Address,State\n1,a,16,120,5,10.0.0.1,Běží\n2,b,64,130,9,10.0.0.2,", (2, 0, 80, 0)),
    ],
)
def test_a_list_is_read_without_a_warning(text, expected):
    estate = estate_of(text)

    assert (sums(estate), warnings(estate)) == (expected, [])
    assert [vm.name for vm in estate.machines] == ["a", "b"]


def test_a_refusal_suggests_a_column_of_memory():
    with pytest.raises(InventoryUnreadable, match=r"“Target RAM \(GB\)=memory”"):
        estate_of("Server,Target vCPU,Target RAM (GB),Target Disk (GB)\napp,8,32,200")


def test_names_of_several_vms_need_an_answer_and_can_be_expanded():
    expanded = estate_of(SEVERAL, EXPAND)

    assert [question.rows for question in required(estate_of(SEVERAL))] == [(2,), (3,), (4,), (5,), (6,)]
    assert (sums(expanded), warnings(expanded)) == ((21, 136, 672, 6200), [])
    assert [vm.name for vm in expanded.machines][9:17] == [
        *("RDS10", "web01", "web02", "web03", "web04", "DC01", "DC02", "SQL-01")
    ]


@pytest.mark.parametrize(
    ("count", "names"),
    [
        (2, ["dc1 a dc2", "app01/02", "DC 1+2", "2xDC", "SQL (2 nodes)", "DC 2x", "mars, venus", "DB#1~#2", "dc1 dc2"]),
        (4, ["web[1-4]", "TS1 bis TS4", "web01-04", "web{01..04}.example.com", "App ×4", "4 session hosts"]),
        (None, ["Win10 x64", "SQL 2019", "srv2016-2019", "10.0.0.5", "3CX", "File/Print", "dc1-01", "srv01 (2012 R2)"]),
        (None, ["web (3)", "app (4 cores)", "win10-64", "R&D-srv"]),
        (None, ["01 Mail", "sql01 prod2", "esx2", "app-1.2", "fs (2 TB)", "Exchange 2016 DAG1", "web-02-01"]),
    ],
)
def test_the_vms_in_a_name_are_counted(count, names):
    assert {name: (several := vms_named(name)) and several.count for name in names} == dict.fromkeys(names, count)


def test_a_bare_number_in_brackets_is_a_count_only_on_request():
    text = f"{HEADS}web (3),2,8,60"

    assert (len(estate_of(text).machines), required(estate_of(text))) == (1, ())
    assert len(estate_of(text, ColumnChoices(rows=(("2", RowChoice.EXPAND),))).machines) == 3


def test_a_naming_convention_is_no_range():
    assert required(estate_of(f"{HEADS}site01-02,2,8,60\nsite01-03,2,8,60")) == ()
    assert required(estate_of(f"{HEADS}1 Web,2,8,60\n2 Mail,2,8,60\n3 Files,2,8,60")) == ()


def test_expanded_names_have_the_limit_of_quantities():
    with pytest.raises(InventoryUnreadable, match="more than 10,000 VMs"):
        estate_of(f"{HEADS}a x9000,2,8,60\nb x9000,2,8,60", EXPAND)


def test_many_rows_with_one_problem_share_a_question():
    text = HEADS + "".join(f"app{at} (x2),2,8,60\n" for at in range(30))
    (question,) = required(estate_of(text))

    assert str(question.place()) == "Rows 2, 3, 4, 5, 6, and 25 more"
    assert len(estate_of(text, question.answers[0].choices).machines) == 60


def test_hidden_rows_are_warnings_until_they_are_skipped():
    data, choices = marked_workbook(), ColumnChoices(rows=(("hidden", RowChoice.SKIP),))

    assert warnings(estate_of(data)) == [
        "Warning: Row 4 (old) of sheet “Sheet”: It is hidden, but is read.",
    ]
    assert (sums(estate_of(data, choices)), warnings(estate_of(data, choices))) == ((2, 12, 80, 0), [])


def test_a_skipped_vm_takes_its_further_disks_along():
    text = f"{HEADS}app,4,16,120\ndb,8,64,500\n,,,900"

    assert sums(estate_of(text, ColumnChoices(rows=(("3", RowChoice.SKIP),)))) == (1, 4, 16, 120)


def test_a_row_that_the_list_lacks_is_refused():
    with pytest.raises(InventoryUnreadable, match=r"no row 9 \(--row\)"):
        estate_of(SEVERAL, ColumnChoices(rows=(("9", RowChoice.SKIP),)))


@pytest.mark.every_case
def test_the_command_names_the_options_that_settle_each_warning(tmp_path):
    (tmp_path / "list.csv").write_text(
        "Name,vCPU,RAM,Disk,State,Extra\nweb,2,8,60,On,5 TB\nlib,2,8,60,In store,7 TB", "utf-8"
    )
    command = ("import", "list.csv", "-o", "out.geocluster")
    printed = in_process(*command, cwd=tmp_path).stdout.decode()
    questions = json.loads(in_process(*command, "--json", cwd=tmp_path).stdout)["questions"]
    options = [word for question in questions for word in question["answers"][0]["options"]]
    settled = json.loads(in_process(*command, *options, "--json", cwd=tmp_path).stdout)

    assert 'Read as powered off: --state "In store=off"' in printed
    assert options == ["--column", "Extra=ignore", "--state", "In store=on"]
    assert (len(settled["vms"]), settled["warnings"]) == (2, [])


def test_an_anonymised_project_has_neither_names_nor_questions(tmp_path):
    (tmp_path / "list.xlsx").write_bytes(workbook({"Contoso": [COLUMNS, ["payroll", 4, 8192]]}))
    in_process("import", "list.xlsx", "-o", "out.geocluster", "--anonymise", cwd=tmp_path)
    saved = (tmp_path / "out.geocluster").read_text("utf-8")

    assert "is implausible" not in saved
    assert ("payroll" in saved, "Contoso" in saved) == (False, False)


@pytest.mark.parametrize(
    "cell",
    [
        *("`app1` / `app2`", "**app1**, **app2**", "_app1_/_app2_", "***app1*** + `app2`", "**`app1` / `app2`**"),
        *("app1 / *app2*", "** app1 / app2 **", "[app1](https://cmdb/1) / [app2](https://cmdb/2)"),
    ],
)
def test_markdown_marks_hide_no_row_of_several_vms(cell):
    text = f"| Name | RAM |\n|---|---|\n| {cell} | 8 GB |\n| `db_01_a` | 32 GB |"

    assert "looks like several VMs (2)" in str(required(estate_of(text))[0].problem)
    assert [vm.name for vm in estate_of(text, EXPAND).machines] == ["app1", "app2", "db_01_a"]
