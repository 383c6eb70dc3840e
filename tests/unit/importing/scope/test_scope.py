"""Which rows of an inventory count, and the tiers that a column gives them."""

import json

import pytest

from designer.editing.requirements.tiers import with_vms_in_tier
from designer.importing.column_mapping import ColumnChoices, RowCondition
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.parsing.errors import InventoryUnreadable
from designer.persistence.files import load, save
from tests.support.commands import in_process
from tests.support.lists import HEADS, estate_of, sums, warnings
from tests.support.workbooks import VINFO, rows, rvtools, vm, workbook

MIXED = "Name,RAM,Type,Zone\na,8,Virtual,X\nb,8,VIRTUAL,Y\nc,8,Virtual,\nd,8,Physical,X"


def listing(column: str) -> str:
    """Make the VMs a, b, c… from a heading and its values."""
    heading, *values = column.split(",")
    return f"Name,RAM,{heading}\n" + "".join(f"{chr(97 + at)},{32 >> at},{value}\n" for at, value in enumerate(values))


@pytest.fixture
def run(tmp_path):
    """Import a file, or update from it once there is a project. Return what was printed, and the VMs' tiers."""

    def running(data: str | bytes, *options: str) -> tuple[str, dict[str, str]]:
        (tmp_path / "list").write_bytes(data.encode() if isinstance(data, str) else data)
        out = tmp_path / "out.geocluster"
        command = ("update", out, "--inventory") if out.exists() else ("import",)
        done = in_process(*command, "list", "-o", out, *options, cwd=tmp_path)
        vms = () if done.returncode else load(out).designs[0].vms
        return (done.stdout + done.stderr).decode(), {it.name: it.tier for it in vms}

    return running


@pytest.mark.parametrize(
    "column",
    [
        *("Type,VM,Physical,VM", "Migrate?,Yes,No,YES", "Lifecycle,In use,Retired,", "Is Virtual,true,false,true"),
        *("In scope,x,,x", "Keep,1,0,1", "Decommission,No,Yes,No", "Action,Rehost,Do not migrate,Rehost"),
        *("Hyper-V,Y,N,Y", "Physical/Virtual,V,P,V", "Typ,virtuální,fyzický,virtuální", "Migrovat,ano,ne,ano"),
        *("Poznámka,,vyřazeno,", "Zrušit,ne,ano,ne"),
    ],
)
def test_words_that_exclude_a_row_are_a_question(column):
    (question,) = estate_of(listing(column)).open_questions
    answered = [estate_of(listing(column), answer.choices) for answer in question.answers]

    assert [("".join(it.name for it in own.machines), warnings(own)) for own in answered] == [("ac", []), ("abc", [])]


@pytest.mark.parametrize(
    "text",
    [
        *map(listing, ("Owner,IT,HR", "Tier,1,3", "RPO (h),1,24", "Retention (days),30,90", "Backup,Yes,No")),
        *map(listing, ("Host Mem,7.9 GB,3 GB", "Status,Production,Test", "Stav,produkce,vývoj", "Storage tier,1,2")),
        *map(listing, ("Note,ERP,Do not delete", "Physical room,A,B", "Migration wave,0,1,2", "Env,P,T")),
        f"{HEADS}File / Print,2,8,90",
        f"{HEADS}NS1,1,2,40\nNS2,1,2,40\nCRM1,2,4,80\nDB1,8,96,700\nNAS1,4,12,3000",
        "Server role,Qty,RAM\nWeb,2,8\nDatabase,1,64",
    ],
)
def test_an_ordinary_list_draws_no_warning(text):
    assert warnings(estate_of(text)) == []


@pytest.mark.parametrize("name", ["Retired", "Vyřazené servery"])
def test_a_sheet_of_retired_vms_is_a_question(name):
    data = workbook({"VMs": [["Name", "RAM"], ["a", 8]], name: [["Name", "RAM"], ["b", 16]]})
    (question,) = estate_of(data).open_questions

    assert [sums(estate_of(data, answer.choices))[2] for answer in question.answers] == [8, 24]


def test_one_heading_means_either_value_and_two_mean_both(run):
    assert list(run(MIXED, "--where=type=virtual", "--where=Zone=X", "--where=zone=")[1]) == ["a", "c"]


@pytest.mark.parametrize(
    ("where", "error"), [("Sort=x", "no column “Sort”"), ("Type=VM", "Virtual and Physical"), ("Type", "HEADING=VALUE")]
)
def test_a_condition_that_matches_nothing_is_refused(run, where, error):
    printed, vms = run(MIXED, "--where", where)

    assert (error in printed, vms) == (True, {})


@pytest.mark.every_case
def test_a_question_is_printed_with_its_flag_and_stays_out_of_the_document(run, tmp_path):
    for data in (MIXED, f"{MIXED}\ne,8,Virtual,X"):
        assert "Leave out: --where Type=Virtual\n" in run(data)[0]
        project = load(tmp_path / "out.geocluster")
        assert not any("Physical" in entry.text for entry in project.registers)


@pytest.mark.slow
def test_an_update_remembers_the_scope_even_if_a_value_is_gone(run):
    run(MIXED, "--where=Zone=X", "--where=Zone=Y")
    printed, vms = run(listing("Zone,X,Z,Z"))

    assert (list(vms), "Rows out of scope: 2; in the last import: 1." in printed) == (["a"], True)
    assert list(run(listing("Zone,X,Z,"), "--where=Zone=*")[1]) == ["a", "b", "c"]


@pytest.mark.every_case
def test_an_export_has_a_scope_and_tiers_that_are_remembered(run):
    def export(*vms: tuple[str, str, str]) -> bytes:
        lines = (vm(name, "esx1.example.com", Unit=unit, Plan=plan) for name, unit, plan in vms)
        return rvtools(vInfo=rows((*VINFO, "Unit", "Plan"), *lines))

    first = ("a", "Lab", "3"), ("a", "Shop", "1")

    assert run(export(*first), "--where=Unit=Shop", "--column=Plan=tier")[1] == {"a": "Tier 1"}
    assert run(export(*first, ("b", "Shop", "2")))[1] == {"a": "Tier 1", "b": "Tier 2"}


@pytest.mark.slow
def test_a_long_list_is_refused_unless_it_is_narrowed():
    text = "Name,RAM,Cluster\n" + "".join(f"vm{at},8,c{at % 400}\n" for at in range(10_800))

    with pytest.raises(InventoryUnreadable, match=r"10,800 VMs are in scope.*Choose a cluster"):
        estate_of(text)
    for choices in (ColumnChoices(clusters=("c7",)), ColumnChoices(where=(RowCondition("Cluster", ("c7",)),))):
        assert sums(estate_of(text, choices)) == (27, 0, 216, 0)


@pytest.mark.parametrize(
    ("column", "order"),
    [
        ("Tier,10,2,tier 2,1.0,n/a,#REF!", ["Tier 1", "Tier 2", "", "Tier 10"]),
        ("DR tier,Bronze,Gold,Silver,GOLD", ["Gold", "Silver", "", "Bronze"]),
        ("Criticality,Non-critical,Critical", ["Critical", "Non-critical", ""]),
        ("Kritičnost,nízká,střední,vysoká", ["vysoká", "střední", "", "nízká"]),
        ("Storage tier,Gold,Silver", [""]),
        ("Tier,SSD,SAS", [""]),
    ],
)
def test_tiers_are_declared_in_order(column, order):
    design = compose(estate_of(listing(column)), ImportOptions(), "list").design

    assert list(design.cluster.requirements.tier_ranks) == order


@pytest.mark.parametrize(
    ("column", "is_guessed"),
    [
        *((column, False) for column in ("Tier,3,1,2", "Tier,P2,P10", "Tier,Silver,Gold", "Tier,Vital,Vital")),
        *((column, True) for column in ("Tier,Vital,Major", "Tier,Hoch,Kritisch", "Tier,Gold,Spare", "Tier,B,A")),
        *((column, True) for column in ("Tier,High,Production", "Tier,Gold,1", "Tier,A2,B1")),
    ],
)
def test_an_order_that_neither_numbers_nor_known_words_give_is_a_question(column, is_guessed):
    questions = estate_of(listing(column)).open_questions

    assert len(questions) == is_guessed
    assert not any(warnings(estate_of(listing(column), question.answers[0].choices)) for question in questions)


def start_order(folder) -> list[str]:
    return list(load(folder / "out.geocluster").designs[0].cluster.requirements.tier_ranks)


@pytest.mark.every_case
def test_the_command_prints_a_guessed_order_and_an_update_corrects_it(run, tmp_path):
    text = listing("Criticality,Vital,Major,Minor")
    printed, _ = run(text)
    assert "Start order of the tiers: Major, Minor, and Vital." in printed
    assert '--tier-order "Major,Minor,Vital"' in printed

    assert "is a guess" not in run(text, "--tier-order", "vital, major, minor")[0]
    assert start_order(tmp_path) == ["Vital", "Major", "", "Minor"]
    assert "is a guess" not in run(text)[0]
    assert start_order(tmp_path) == ["Vital", "Major", "", "Minor"]
    assert "is a guess" in run(listing("Criticality,Vital,Major,Minor,Spare"))[0]


@pytest.mark.parametrize(
    ("options", "order", "is_asked"),
    [
        (("--tier-order", 'Vital,"Major, EU",Minor'), ["Vital", "Major, EU", "", "Minor"], False),
        (("--tier-order", "Vital,Mayor,Minor"), ["Vital", "Minor", "", "Major, EU"], True),
    ],
)
def test_the_order_can_be_given_and_a_tier_that_it_lacks_is_asked_about(run, tmp_path, options, order, is_asked):
    printed, _ = run('Name,RAM,Tier\na,32,Vital\nb,16,"Major, EU"\nc,8,Minor\n', *options)

    assert start_order(tmp_path) == order
    assert ("is a guess" in printed) is is_asked


def test_numbered_tiers_follow_the_given_order(run):
    _, tiers = run(listing("Tier,Vital,Major"), "--anonymise", "--tier-order", "Vital,Major")

    assert list(tiers.values()) == ["Tier 1", "Tier 2"]


@pytest.mark.every_case
def test_a_column_that_may_hold_storage_tiers_is_a_question(run):
    printed, tiers = run(listing("Tier,Gold,Cold standby"))

    assert tiers == {"a": "", "b": ""}
    assert "may hold storage or software tiers (Cold standby)" in " ".join(printed.split())
    assert "--column Tier=tier" in printed
    assert run(listing("Tier,Gold,Cold standby"), "--column", "Tier=tier")[1] == {"a": "Gold", "b": "Cold standby"}


@pytest.mark.every_case
@pytest.mark.parametrize("schema", [10, 11])
def test_the_column_of_tiers_is_remembered_whatever_it_now_holds(run, tmp_path, schema):
    run(listing("Tier,Gold,Silver,Bronze"))
    if schema == 10:
        document = json.loads((tmp_path / "out.geocluster").read_bytes()) | {"schema": 10}
        del document["estate"]["last_import"]["answers"]["tier_column"]
        (tmp_path / "out.geocluster").write_text(json.dumps(document), encoding="utf-8")
    run(listing("Owner,IT,IT,HR"))

    assert run(listing("Tier,Gold,Gold,Cold standby"))[1] == {"a": "Gold", "b": "Gold", "c": "Cold standby"}


@pytest.mark.every_case
def test_the_last_assignment_of_a_tier_wins(run, tmp_path):
    run(listing("Tier,1,3,3"))
    project = load(out := tmp_path / "out.geocluster")
    save(project.evolve(designs=(with_vms_in_tier(project.designs[0], {"vm-02", "vm-03"}, "Tier 1"),)), out)

    assert set(run(listing("Owner,IT,IT,HR"))[1].values()) == {"Tier 1"}
    assert run(listing("Tier,,3,2"))[1] == {"a": "", "b": "Tier 1", "c": "Tier 2"}
    assert list(load(out).designs[0].cluster.requirements.tier_by_name) == ["Tier 1", "Tier 2", "Tier 3"]
