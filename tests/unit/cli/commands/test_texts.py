"""``geocluster texts``, and rewording with ``update``."""

import json

import pytest

from designer.editing.commands.authoring import SetChapterText
from designer.model.note import Note, Waiver
from designer.model.prices import NamedCost, Price
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, build
from tests.support.commands import in_process

pytestmark = pytest.mark.slow
NEED, TITLE = "summary/need", "slides/need/title"


@pytest.fixture
def run(tmp_path):
    def run(*words):
        result = in_process(*words, cwd=tmp_path)
        return result.returncode, result.stdout.decode(), " ".join(result.stderr.decode().split())

    run("new", "p.geocluster", "--nodes", "2+2", "--storage", "active-active", "--vms", "4")
    return run


def update(run, *options):
    return run("update", "p.geocluster", "-o", "p.geocluster", *options)


def texts(run, *options):
    return {text.pop("name"): text for text in json.loads(run("texts", "p.geocluster", "--json", *options)[1])["texts"]}


def test_a_passage_is_reworded_checked_confirmed_and_reset(run):
    generated = texts(run)[NEED]["generated"]
    update(run, "--confirm-text", TITLE, "--text", f"{NEED}=a = b", "--text", "summary/diagram=")
    listed = texts(run)
    assert listed[NEED] == {"generated": generated, "own": "a = b", "to_check": False}
    assert listed["summary/diagram"]["own"] == ""
    assert not any(text["to_check"] for text in listed.values())

    update(run, "--tier", "ERP=900,0", "--in-tier", "*=ERP")
    assert texts(run)[NEED]["to_check"]
    assert f"To check: {NEED}" in run("report", "p.geocluster", "-o", "draft.docx")[2]
    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.0")
    assert (code, NEED in errors) == (2, True)

    update(run, "--confirm-text", NEED)
    assert texts(run)[NEED] | {"generated": ""} == {"generated": "", "own": "a = b", "to_check": False}
    update(run, "--reset-text", NEED)
    assert texts(run)[NEED]["own"] is None


def test_each_language_and_each_document_has_its_own_wording(run):
    update(run, "--language", "cs", "--text", "lld/storage/heading=Disky")

    assert texts(run, "--profile", "lld", "--language", "cs")["lld/storage/heading"]["own"] == "Disky"
    assert texts(run, "--profile", "lld")["lld/storage/heading"]["to_check"]
    assert texts(run, "--language", "cs")["storage/heading"]["own"] is None


@pytest.mark.parametrize(("option", "cause"), [("summary/ned=x", "Similar names: summary/need"), ("x", "NAME=TEXT")])
def test_a_wrong_name_changes_nothing(run, tmp_path, option, cause):
    before = (tmp_path / "p.geocluster").read_bytes()

    code, _, errors = update(run, "--text", f"{NEED}=Mine", "--text", option)

    assert (code, cause in errors) == (2, True)
    assert (tmp_path / "p.geocluster").read_bytes() == before


def test_a_growth_that_only_the_own_text_states_is_to_check_when_it_changes(run):
    update(run, "--text", "summary/diagram=It has room for 17 % growth.")
    assert not texts(run)["summary/diagram"]["to_check"]

    update(run, "--growth", "50")

    assert texts(run)["summary/diagram"]["to_check"]
    update(run, "--confirm-text", "summary/diagram")
    assert not texts(run)["summary/diagram"]["to_check"]


def test_no_version_is_issued_with_an_outdated_chapter_text_until_it_is_confirmed(run, tmp_path):
    file = tmp_path / "p.geocluster"
    save(SetChapterText("scope", "We deliver it for 132,936 EUR.").apply(load(file)), file)
    update(run, "--growth", "100", "--follow")

    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.1")

    assert (code, "text:scope" in errors, "--confirm-text NAME" in errors) == (2, True, True)
    assert not (tmp_path / "out").exists()
    assert not load(file).kept_baselines
    assert texts(run)["text:scope"] == {"generated": "", "own": "We deliver it for 132,936 EUR.", "to_check": True}
    assert update(run, "--confirm-text", "text:scope")[0] == 0
    assert "To check" not in run("report", "p.geocluster", "-o", "a.pdf")[2]


def test_no_version_is_issued_with_the_earlier_days_of_backup(run):
    update(run, "--backup", "days=14", "--text", "backup/conclusion=Backups are kept for 14 days.")
    update(run, "--backup", "days=7")

    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.0")

    assert (code, "backup/conclusion" in errors) == (2, True)


@pytest.mark.parametrize("text", ["", "We will quote it in May."])
def test_a_confirmed_passage_lets_a_version_with_a_budget_be_issued(run, text):
    update(run, "--text", f"materials/conclusion={text}", "--confirm-text", "slides/decision/left-out")

    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.0", "--budget")

    assert (code, "Your choice stays: materials/conclusion." in errors, "To check" in errors) == (0, True, False)
    assert texts(run)["materials/conclusion"] | {"generated": ""} == {"generated": "", "own": text, "to_check": False}


def test_a_budget_confirms_no_passage_that_was_to_check(run):
    update(run, "--text", f"{NEED}=Mine")
    update(run, "--tier", "ERP=900,0", "--in-tier", "*=ERP")

    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.0", "--budget")

    assert (code, NEED in errors) == (2, True)


def test_another_variant_is_issued_once_its_texts_are_confirmed_for_it(run, tmp_path):
    file = tmp_path / "p.geocluster"
    project = SetChapterText("scope", "We deliver 4 servers.").apply(load(file))
    other = build(Blueprint(1, 1, vms=2))
    save(project.evolve(designs=(*project.designs, other), recommended=project.designs[0].id), file)
    update(run, "--text", f"{NEED}=Mine")
    issue = ("export", "p.geocluster", "-o", "out", "--issue", "1.0", "--design", other.id)

    code, _, errors = run(*issue)
    assert code == 2
    assert all(words in errors for words in (NEED, "text:scope", f"--design {other.id}"))

    # The slide shortens that passage, and is checked against it once it is printed.
    update(run, "--design", other.id, *confirming(errors), "--confirm-text", TITLE)
    code, _, errors = run(*issue)
    assert (code, "To check" in errors) == (0, False)


def test_design_needs_an_option_for_texts(run):
    assert update(run, "--design", "two-plus-two", "--growth", "10")[0] == 2


def confirming(refusal):
    """Return the options that confirm the texts which a refusal names."""
    names = (
        refusal.partition("to check: ")[2]
        .partition(". Edit")[0]
        .replace(", and ", ", ")
        .replace(" and ", ", ")
        .split(", ")
    )
    return [f"--confirm-text={name}" for name in names]


def test_every_kind_of_text_stops_a_version_and_can_be_confirmed(run, tmp_path):
    file = tmp_path / "p.geocluster"
    project = SetChapterText("scope", "3 weeks\n\n4 people").apply(load(file))
    design = project.designs[0].evolve(
        description="9 racks", notes=(Note(id="note-1", text="7 m"),), waivers=(Waiver(rule="QU03", reason="11 votes"),)
    )
    project = project.evolve(
        designs=(design,),
        recommended=design.id,
        recommendation_reason="It is the safest.",
        document=project.document.evolve(title="1 cluster", summary="2 sites", decision_asked="Order by 1 May."),
        registers=(RegisterEntry(id="risk-1", kind=RegisterKind.RISK, text="5 weeks"),),
        prices=project.prices.evolve(named_costs=(NamedCost(name="12 days", price=Price(once=1)),)),
    )
    save(project, file)
    passages = ("summary/diagram", "lld/storage/heading", "slides/decision/title")
    assert update(run, *(f"--text={name}=Room for 20 % more" for name in passages))[0] == 0
    update(run, "--growth", "100", "--follow")
    typed = ("title", NEED, "summary/decision", "reason", "text:scope", "risk-1", "costs", "diagram", "waiver:QU03")

    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.0")

    assert code == 2
    assert {f"--confirm-text={name}" for name in (*typed, *passages, f"description:{design.id}")} <= {
        *confirming(errors)
    }
    assert texts(run)[NEED]["to_check"]
    assert update(run, *confirming(errors))[0] == 0
    code, _, errors = run("export", "p.geocluster", "-o", "out", "--issue", "1.0")
    assert (code, "To check" in errors) == (0, False)
