"""An import stops where it would have to guess, and nowhere else. Struck rows are left out."""

import io
import shlex

import openpyxl
import pytest
from openpyxl.styles import Font

from designer.importing.column_mapping import TAKE_STRUCK, ColumnChoices, DiskReading, GivenSize
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.missing_sizes import AnswersNeeded
from designer.importing.parsing.contents import Contents
from designer.model.workload import SizeKind
from designer.persistence.files import load
from tests.support.commands import in_process
from tests.support.lists import HEADS, estate_of, required, sums, warnings
from tests.support.workbooks import workbook

RANGE = f"{HEADS}erp,8,64,800\nsql,16,256-512,4000\n"
LIST = [
    ["No.", "Name", "vCPU", "RAM (GB)", "Disk (GB)", "Note"],
    [1, "app", 4, 16, 100, "a"],
    [2, "db", 8, 64, 500, "b"],
]
EXPORT = [
    ["VM", "Powerstate", "CPUs", "Memory", "Provisioned MiB", "Cluster"],
    ["app", "poweredOn", 4, 16384, 102400, "A"],
    ["db", "poweredOn", 8, 65536, 512000, "B"],
]


def struck(sheet: str, rows: list[list[object]], *cells: str) -> bytes:
    book = openpyxl.load_workbook(io.BytesIO(workbook({sheet: rows})))
    for cell in cells:
        book.active[cell].font = Font(strike=True)
    book.save(file := io.BytesIO())
    return file.getvalue()


def drafted(data: str | bytes, **options):
    return read(Contents("list", data.encode() if isinstance(data, str) else data))[1].drafted(ImportOptions(**options))


def with_disks(*cells: str, heading: str = "Disks GB", separator: str = ",") -> str:
    rows = [
        ("Name", "RAM GB", heading),
        *((f"vm{letter}", "8", cell) for letter, cell in zip("abcd", cells, strict=False)),
    ]
    return "\n".join(separator.join(f'"{cell}"' for cell in row) for row in rows)


@pytest.mark.parametrize(
    "row",
    [
        "sql,16,256-512,40",
        "sql,16,n/a,40",
        "sql,16,16 32,40",
        "sql,16,,40",
        "sql,16,0,40",
        "sql,4-8,8,40",
        "sql,,8,40",
        "sql,16,8,",
        "sql,16,8,-",
    ],
)
def test_a_size_that_only_some_vms_lack_stops_the_import_until_it_is_answered(row):
    text = f"{HEADS}erp,8,64,800\n{row}\nweb,2,8,80"
    with pytest.raises(AnswersNeeded) as needed:
        drafted(text)
    (question,) = needed.value.questions

    assert question.rows == (3,)
    for answer in question.answers:
        answered = estate_of(text, answer.choices)
        assert (required(answered), warnings(answered)) == ((), [])


def test_a_range_offers_its_upper_end_then_to_leave_out_then_the_default():
    (question,) = required(estate_of(RANGE))

    assert [sums(estate_of(RANGE, answer.choices))[::2] for answer in question.answers] == [(2, 576), (1, 64), (2, 64)]
    assert "4\u00a0GiB" in str(question.answers[-1].label)


def test_an_answer_replaces_no_size_of_the_file_and_a_name_counts_before_a_pattern():
    text = f"{RANGE}web,2,,80"
    sizes = (GivenSize("*", SizeKind.MEMORY, 1024), GivenSize("sql", SizeKind.MEMORY, 2048))

    assert [vm.memory_mib for vm in estate_of(text, ColumnChoices(sizes=sizes)).machines] == [65536, 2048, 1024]


def test_only_imported_vms_raise_a_question():
    text = "Name,RAM,State,Cluster\nerp,64,On,A\nold,,Off,A\nlab,,On,B\nrds01..10,8,On,B"

    assert len(drafted(text, clusters=("A",)).design.vms) == 1
    assert len(drafted(text, excluded=("lab", "rds*")).design.vms) == 1
    with pytest.raises(AnswersNeeded):
        drafted(text, clusters=("A",), switched_off=True)


def test_a_whole_missing_column_is_assumed_without_a_question():
    assert [vm.assumed_sizes for vm in drafted("Name,vCPU,RAM\na,2,8\nb,4,16").design.vms] == [(SizeKind.DISK,)] * 2


def test_many_vms_without_a_size_share_a_question():
    text = f"{HEADS}erp,8,64,800\n" + "".join(f"vm{at},2,8,\n" for at in range(9))
    (question,) = required(estate_of(text))

    assert [len(estate_of(text, answer.choices).machines) for answer in question.answers] == [1, 10]


def test_a_tools_export_asks_too():
    data = workbook({"vInfo": [*EXPORT, ["new", "poweredOn", 2, "8192-16384", 1024, "A"]]})
    (question,) = required(estate_of(data))

    assert (question.rows, question.answers[1].choices.excluded) == ((4,), ("new",))
    assert sums(estate_of(data, question.answers[0].choices))[2] == 16 + 64 + 16


@pytest.mark.parametrize(
    "data", [struck("VMs", LIST, "B3", "C3", "D3"), struck("vInfo", EXPORT, "A3")], ids=["list", "export"]
)
def test_a_row_whose_name_is_struck_is_skipped_and_listed(data):
    estate, taken = estate_of(data), estate_of(data, ColumnChoices(rows=TAKE_STRUCK))

    assert (sums(estate), required(estate), warnings(estate)) == ((1, 4, 16, 100), (), [])
    assert [entry.name for entry in estate.skipped] == ["db"]
    assert (sums(taken), required(taken)) == ((2, 12, 80, 600), ())


@pytest.mark.parametrize("data", [struck("VMs", LIST, "D3"), struck("vInfo", EXPORT, "D3")], ids=["list", "export"])
def test_a_struck_size_needs_an_answer(data):
    (question,) = required(estate_of(data))

    assert sums(estate_of(data, question.answers[0].choices))[2] == 80
    assert sums(estate_of(data, question.answers[-1].choices))[2] == 16


def test_a_struck_disk_may_be_left_out_of_its_vm():
    data = struck("VMs", [*LIST, [None, None, None, None, 900]], "E4")
    (question,) = required(estate_of(data))

    assert [sums(estate_of(data, answer.choices))[3] for answer in question.answers[:2]] == [1500, 600]


def test_a_struck_note_means_nothing():
    estate = estate_of(struck("VMs", LIST, "F3"))

    assert (sums(estate), estate.questions, required(estate)) == ((2, 12, 80, 600), (), ())


@pytest.mark.parametrize(
    ("text", "disk_gib"),
    [
        (with_disks("60,100", "60", "80,2048", "100,500"), 2948),
        (with_disks("60,40,20", "80,40,10"), 250),
        (with_disks("60 40", "80"), 180),
        (with_disks("500/80", "80"), 660),
        (with_disks("100,500", "80,2048", heading="Disks"), 2728),
        (with_disks("1,500", "12,500", "80"), 14080),
        (with_disks("2,048", "80"), 2128),
        (with_disks("12\u00a0500", "80"), 12580),
        (with_disks("102,400", "51,200", heading="Disk MB"), 150),
        (with_disks("102,400", "51,200", heading="Disk"), 150),
        (with_disks("80,5", "127,25"), 207.75),
        (with_disks("120,25", "80,50", separator=";"), 200.75),
        (with_disks("1,25", "2", heading="Disk TB"), 3328),
        (with_disks("33/100", "17.5/80"), 180),
    ],
)
def test_disks_with_one_plausible_reading_raise_no_question(text, disk_gib):
    estate = estate_of(text)

    assert (sums(estate)[3], required(estate)) == (disk_gib, ())


@pytest.mark.parametrize(
    ("cell", "readings"),
    [
        ("60,100", {"sum": 160, "decimal": 60.1, "thousands": 60100}),
        ("80,2048", {"sum": 2128, "decimal": 80.2048}),
        ("60,40 GB", {"sum": 100, "decimal": 60.4}),
        ("60 100", {"sum": 160, "thousands": 60100}),
        ("80 GB / 500 GB", {"sum": 580, "total": 500}),
    ],
)
def test_disks_with_several_plausible_readings_need_an_answer(cell, readings):
    text = with_disks(cell, "80")
    (question,) = required(estate_of(text))

    assert [answer.choices.joined_disks for answer in question.answers] == list(readings)
    for reading, disk_gib in readings.items():
        estate = estate_of(text, ColumnChoices(joined_disks=DiskReading(reading)))
        assert (sums(estate)[3], required(estate)) == (pytest.approx(80 + disk_gib), ())


@pytest.mark.every_case
@pytest.mark.parametrize("text", [RANGE, f"{HEADS}RDS01-RDS10,4,32,100\nweb,2,8,80", with_disks("60,100", "80")])
def test_the_command_exits_with_2_and_each_option_that_it_names_settles_it(tmp_path, text):
    (tmp_path / "list.csv").write_text(text, "utf-8")
    command = ("import", "list.csv", "-o", "out.geocluster")
    refused = in_process(*command, cwd=tmp_path)
    lines = refused.stderr.decode().replace("=SIZE", "=384").splitlines()
    answers = [shlex.split(line[line.index("--") :]) for line in lines if ": --" in line]

    assert (refused.returncode, (tmp_path / "out.geocluster").exists(), len(answers) > 2) == (2, False, True)
    for options in answers:
        assert in_process(*command, *options, cwd=tmp_path).returncode == 0
        assert (
            in_process(
                "update", "out.geocluster", "-o", "new.geocluster", "--inventory", "list.csv", cwd=tmp_path
            ).returncode
            == 0
        )


@pytest.mark.every_case
def test_an_update_asks_about_new_vms_and_new_figures_and_keeps_struck_vms(tmp_path):
    def updated(data: bytes, *options: str):
        (tmp_path / "new.xlsx").write_bytes(data)
        command = ("update", "a.geocluster", "-o", "b.geocluster", "--inventory", "new.xlsx", *options)
        if in_process(*command, cwd=tmp_path).returncode == 2:
            return "refused"
        return [
            (vm.memory.startup_mib // 1024, vm.assumed_sizes) for vm in load(tmp_path / "b.geocluster").designs[0].vms
        ]

    def with_db(memory: object) -> bytes:
        return workbook({"VMs": [*LIST[:2], [2, "db", 8, memory, 500]]})

    (tmp_path / "list.xlsx").write_bytes(workbook({"VMs": LIST}))
    in_process("import", "list.xlsx", "-o", "a.geocluster", cwd=tmp_path)
    with_new_vm = workbook({"VMs": [*LIST, [3, "new", 2, None, 60]]})

    assert updated(with_db(None)) == updated(struck("VMs", LIST, "B3")) == [(16, ()), (64, ())]
    assert updated(with_db("256-512")) == updated(with_new_vm) == "refused"
    assert updated(with_db("256-512"), "--size", "db:memory=384")[1] == (384, ())
    assert updated(with_new_vm, "--size", "new:memory=default")[2] == (4, (SizeKind.MEMORY,))

    (tmp_path / "b.geocluster").replace(tmp_path / "a.geocluster")
    assert updated(with_new_vm)[2] == (4, (SizeKind.MEMORY,))
    assert updated(workbook({"VMs": [*LIST, [3, "new", 2, 4, 60]]}))[2] == (4, ())


@pytest.mark.parametrize("answer", ["sql=512", "sql:ram=512", "sql:memory=much", "sql:vcpus=0", "nobody:memory=8"])
def test_a_wrong_answer_is_refused(tmp_path, answer):
    (tmp_path / "list.csv").write_text(f"{HEADS}sql,16,64,4000", "utf-8")

    assert in_process("import", "list.csv", "-o", "out.geocluster", "--size", answer, cwd=tmp_path).returncode == 2
