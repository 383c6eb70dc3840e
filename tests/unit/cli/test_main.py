"""What every command answers: the JSON others rely on, the exit codes, and one sentence for whatever cannot be done."""

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from designer.assets.loader import sample_bytes, sample_names
from designer.base.errors import UnknownElement
from designer.cli import main as command_line
from designer.cli.main import COMMANDS, main
from designer.cli.projects import find_vm
from designer.cli.targets import typed_target
from designer.model.policy import FailoverPolicy
from designer.model.project import Project
from designer.model.scenario import Movement, MovementKind, Scenario
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, build
from designer.report.picture import KINDS
from designer.resilience.cluster.fault_syntax import format_target

Answer = tuple[int, str, str]
Ask = Callable[..., Answer]


@pytest.fixture
def ask(capsys: pytest.CaptureFixture[str]) -> Ask:
    """Runs a command; its exit code, standard output and standard error."""

    def run(*words: str | Path) -> Answer:
        code = main([str(word) for word in words])
        out, err = capsys.readouterr()
        return code, out, err

    return run


@pytest.fixture
def article(tmp_path: Path) -> Path:
    return _sample("article", tmp_path)


@pytest.fixture
def small(tmp_path: Path) -> Path:
    design = build(Blueprint(2, 1, vms=2))
    drain = Scenario(id="patch-p1", name="Patch P1", movement=Movement(kind=MovementKind.DRAIN, node="p1"))
    other = Scenario(id="other", name="Other", design="one", movement=drain.movement)
    path = tmp_path / "small.geocluster"
    save(Project(designs=(design, design.evolve(id="one", label="1")), scenarios=(drain, other)), path)
    return path


def _sample(name: str, folder: Path) -> Path:
    path = folder / f"{name}.geocluster"
    path.write_bytes(sample_bytes(name))
    return path


def document(answer: Answer) -> dict[str, Any]:
    found: dict[str, Any] = json.loads(answer[1])
    assert next(iter(found)) == "format"
    return found


# --- What comes out ---------------------------------------------------------------------------------------------------


@pytest.mark.every_case
def test_the_migration_passes_the_phases_in_the_order_of_the_article(ask: Ask, article: Path) -> None:
    answer = ask("simulate", article, "--design", "two-plus-one", "--migrate", "vm-01", "--to", "s1", "--json")

    run = document(answer)
    phases = list(dict.fromkeys(step["phase"] for step in run["steps"]))
    assert answer[0] == 0
    assert run["format"] == "geocluster/run/1"
    assert run["outcome"] == "completed"
    assert phases == [
        "pre-check", "setup", "memory", "stop-and-copy", "offline", "role-change", "online", "resume", "clean-up",
    ]  # fmt: skip
    assert 0 < run["blackout_s"] < 20
    kept = {"restarted": False, "sessions_dropped": False}
    assert run["vms"]["vm-01"] == {"node": "s1", "state": "running"} | kept | {"outage_s": run["blackout_s"]}
    pair = run["pairs"]["lun-01"]
    assert (pair["state"], pair["writable"], pair["lost_mib"]) == ("Synchronized", "array-s", 0.0)
    assert set(run["resources"]["vm-01"].values()) == {"Online"}
    assert run["safety"] == {"violations": []}
    text_keys = {"text", "why", "otherwise", "source"}
    assert {"n", "time_s", "duration_s", "kind", "phase", "subject", "from", "to", "cause"} | text_keys == set(
        run["steps"][0]
    )
    assert {"n", "sent_mib", "time_s"} <= set(run["rounds"][0])


def test_the_failures_of_the_article(ask: Ask, article: Path) -> None:
    found = document(ask("failures", article, "--json"))

    assert found["votes"] == {"p1": 1, "p2": 1, "s1": 1}
    assert (found["need"], found["votes_kind"], found["policy"]) == (2, "static", "auto")
    event = next(event for event in found["events"] if event["id"] == "site:site-p")
    assert (event["outcome"], event["unprotected"], event["manual"]) == ("QT", True, True)
    assert event["data_loss"] == "none"
    assert event["branches"] is None
    assert event["rto_s"] == pytest.approx(3691)


@pytest.mark.every_case
def test_the_readable_matrix_reports_what_an_event_costs_in_data(ask: Ask, tmp_path: Path) -> None:
    rolling = _sample("rolling-disaster", tmp_path)

    printed = " ".join(ask("failures", rolling)[1].split())

    assert "Unreplicated data lost." in printed
    assert "Data may be lost." in printed


@pytest.mark.every_case
def test_a_race_holds_both_branches_and_the_default_side(ask: Ask, tmp_path: Path) -> None:
    quorum = _sample("quorum", tmp_path)

    found = document(ask("failures", quorum, "--design", "one-plus-one-share", "--json"))

    race = next(event for event in found["events"] if event["id"] == "link:link-lan")
    assert race["outcome"] == "R"
    assert set(race["branches"]) == {"primary", "secondary"}
    assert race["default"] == "primary"
    assert race["branches"]["secondary"]["outcome"] == "X"
    assert race["rto_s"] == race["branches"]["primary"]["rto_s"]
    assert found["votes"]["witness"] == 1


def test_the_rules_find_the_products_that_do_not_go_together(ask: Ask, article: Path) -> None:
    assert ask("check", article)[0] == 0
    project = load(article)
    save(project.with_design(project.main_design().evolve(waivers=())), article)

    answer = ask("check", article, "--json")

    found = document(answer)
    assert answer[0] == 1
    mismatch = next(finding for finding in found["findings"] if finding["rule"] == "ST01")
    assert mismatch["severity"] == "error"
    assert {"rule", "severity", "subjects", "message", "remedy", "source", "waived"} <= set(mismatch)
    assert (mismatch["grade"], mismatch["waiver"]) == ("published", None)
    assert "array-p" in mismatch["subjects"]


@pytest.mark.slow
def test_compare_suggests_a_witness_unless_it_asks_about_one(ask: Ask, article: Path, tmp_path: Path) -> None:
    ask("new", tmp_path / "fresh.geocluster", "--nodes", "1+1,2+2,2+1")
    undecided = document(ask("compare", tmp_path / "fresh.geocluster", "--json"))
    found = document(ask("compare", article, "--json"))

    assert undecided["suggestion"] is None
    assert {row["status"] for row in undecided["requirements"]["two-plus-one"] if row["id"] == "site"} == {"open"}
    assert found["suggestion"] == {
        "based_on": "two-plus-one",
        "label": "2+1 with a witness",
        "changes": ["a file share witness at a third site", "no quorum vote for P2"],
    }


def test_a_chapter_cannot_be_added_and_omitted(ask: Ask, article: Path, tmp_path: Path) -> None:
    code, _, err = ask("report", article, "-o", tmp_path / "a.pdf", "--with", "quorum", "--without", "quorum")

    assert (code, "both name quorum" in err) == (2, True)


@pytest.mark.every_case
def test_compare_puts_every_design_beside_the_others(ask: Ask, article: Path) -> None:
    found = document(ask("compare", article, "--json"))

    ids = ["one-plus-one", "two-plus-two", "two-plus-one"]
    assert [design["id"] for design in found["designs"]] == ids
    criteria = {criterion["id"]: criterion for criterion in found["criteria"]}
    assert {
        "node-loss", "site-loss", "lan-cut", "votes-left-after-site-loss", "memory-after-site-loss",
        "not-started-after-site-loss", "blackout-s", "rto-node-s", "rto-site-s", "single-points", "nodes", "licences",
        "cost",
    } <= set(criteria)  # fmt: skip
    assert list(criteria["nodes"]["values"].values()) == [2, 4, 3]
    assert set(criteria["cost"]["values"].values()) == {None}
    assert all(set(one["values"]) == set(ids) == set(one["reason"]) for one in criteria.values())
    assert found["failures"]["node:p2"] == {"one-plus-one": None, "two-plus-two": "L", "two-plus-one": "L"}
    assert found["recommendation"]["reasons"]
    assert found["recommendation"]["risks"]
    assert found["recommendation"]["paragraph"].startswith(found["recommendation"]["deciding"])
    assert "2+1 is the least costly variant that meets every target" in found["recommendation"]["deciding"]
    totals = next(row["values"] for row in found["criteria"] if row["id"] == "estimated-cost")
    for design_id, total in totals.items():
        amounts = found["cost_by_category"][design_id]
        assert list(amounts) == ["servers", "licences", "storage", "network", "circuits", "backup", "other"]
        assert sum(amounts.values()) == pytest.approx(total)
    assert found["recommendation"]["step_down"]["design"] == "one-plus-one"
    assert "one server more" in found["recommendation"]["step_up"]["text"]
    assert found["recommendation"]["tied_with"] == []
    estimated = criteria["estimated-cost"]["values"]
    assert estimated["one-plus-one"] < estimated["two-plus-one"] < estimated["two-plus-two"]
    assert found["suggestion"]["label"] == "2+1 with a witness"
    link = next(row for row in found["overview"] if row["id"] == "link")
    assert link["text"]["two-plus-one"] == "VMs restart at the same site"


@pytest.mark.every_case
def test_compare_gives_the_requirements_of_each_design(ask: Ask, article: Path) -> None:
    found = document(ask("compare", article, "--json"))

    assert list(found["requirements"]) == [design["id"] for design in found["designs"]]
    for rows in found["requirements"].values():
        assert {"server", "site", "then-server"} <= {row["id"] for row in rows}
        for row in rows:
            assert list(row)[:6] == ["id", "tier", "required", "result", "status", "action"]
            assert list(row)[6:] == ["scenario", "downtime_s", "vms_off", "loses_data", "vms"]
            assert (row["action"] is not None) == (row["status"] in {"open", "missed"})
    # A single server at a site cannot restart its VMs there.
    servers = {design_id: rows[0]["status"] for design_id, rows in found["requirements"].items()}
    assert servers["two-plus-one"] == "met" != servers["one-plus-one"]


@pytest.mark.every_case
def test_compare_takes_the_designs_asked_for_in_their_order(ask: Ask, article: Path) -> None:
    found = document(ask("compare", article, "--designs", "two-plus-one,one-plus-one", "--json"))

    assert [design["id"] for design in found["designs"]] == ["two-plus-one", "one-plus-one"]


@pytest.mark.every_case
def test_compare_explains_each_letter_it_shows_and_no_other(ask: Ask, article: Path) -> None:
    answer = ask("compare", article, "--full")[1].split("\n\n")
    events = next(part for part in answer if part.startswith("event "))
    letters = next(part for part in answer if part.startswith("outcome "))

    explained = {line.split()[0] for line in letters.splitlines()[2:]}

    shown = re.findall(r"(?<=  )(?:N|L|X|T|Q|QX|QT|O)(?: u)?(?=  |\n|$)", events)
    assert explained == {part for letter in shown for part in letter.split()}


def test_new_makes_what_the_options_say(ask: Ask, tmp_path: Path) -> None:
    path = tmp_path / "made.geocluster"

    answer = ask(
        "new", path, "--nodes", "3+2", "--witness", "third", "--no-vote", "p3", "--vms", "4", "--vm-memory-mib", "2048",
        "--node-memory-mib", "65536", "--secondary-memory-mib", "32768", "--era", "2012r2", "--policy", "restrict",
        "--link-mbit", "8000", "--rtt-ms", "2.5", "--lm-mbit", "10000", "--json",
    )  # fmt: skip

    assert answer[0] == 0
    assert document(answer)["design"] == "three-plus-two"
    (design,) = load(path).designs
    assert [node.votes for node in design.nodes] == [1, 1, 0, 1, 1]
    assert [node.memory_mib for node in design.nodes] == [65536] * 3 + [32768] * 2
    assert {vm.memory.startup_mib for vm in design.vms} == {2048}
    assert design.cluster.enabler.policy is FailoverPolicy.RESTRICT
    assert design.replication_links[0].rate_mbit == 8000
    assert design.replication_links[0].rtt_us == 2500
    assert design.network_links[0].rate_mbit == 10000


@pytest.mark.every_case
def test_every_sample_is_listed_and_can_be_copied(ask: Ask, tmp_path: Path) -> None:
    listed = document(ask("samples", "--json"))["samples"]

    assert sorted(sample["name"] for sample in listed) == sorted(sample_names())
    assert ask("samples", "--copy", "article", tmp_path)[0] == 0
    assert (tmp_path / "article.geocluster").read_bytes() == sample_bytes("article")


def test_a_forced_copy_of_a_sample_keeps_the_edited_one_as_a_backup(ask: Ask, tmp_path: Path) -> None:
    (tmp_path / "article.geocluster").write_bytes(b"my work")

    assert ask("samples", "--copy", "article", tmp_path, "--force")[0] == 0
    assert (tmp_path / "article.geocluster.bak").read_bytes() == b"my work"


@pytest.mark.every_case
def test_the_schema_describes_project_files(ask: Ask) -> None:
    code, out, _ = ask("schema")

    assert code == 0
    assert json.loads(out)["properties"]["format"]


def test_a_trace_is_one_step_a_line_with_its_state(ask: Ask, small: Path, tmp_path: Path) -> None:
    trace = tmp_path / "run.jsonl"

    run = document(ask("simulate", small, "--fail", "node:p1", "--trace", trace, "--json"))

    lines = [json.loads(line) for line in trace.read_text(encoding="utf-8").splitlines()]
    assert [{key: line[key] for key in line if key != "state"} for line in lines] == run["steps"]
    assert all(re.fullmatch(r"[0-9a-f]{16,}", line["state"]) for line in lines)


def test_a_saved_scenario_is_found_by_its_name_and_by_its_id(ask: Ask, small: Path) -> None:
    by_name = document(ask("simulate", small, "--scenario", "Patch P1", "--json"))
    by_id = document(ask("simulate", small, "--scenario", "patch-p1", "--json"))

    assert by_name["outcome"] == "completed"
    assert by_name["fingerprint"] == by_id["fingerprint"]


def test_failures_one_after_the_other_are_written_with_then(ask: Ask, small: Path) -> None:
    """The same run whichever way it is written; with the replication cut first nobody takes over."""
    words = document(ask("simulate", small, "--fail", "link:link-replication then site:site-p", "--json"))
    sign = document(ask("simulate", small, "--fail", "link:link-replication>site:site-p", "--json"))

    assert words["fingerprint"] == sign["fingerprint"]
    assert words["outcome"] == "stopped"


@pytest.mark.every_case
def test_elements_and_designs_are_found_by_the_names_that_answers_call_them_by(ask: Ask, article: Path) -> None:
    by_id = ask("simulate", article, "--design", "two-plus-one", "--migrate", "vm-01", "--to", "s1", "--json")
    by_name = ask("simulate", article, "--design", "2+1", "--migrate", "sql-01", "--to", "S1", "--json")

    assert document(by_name)["fingerprint"] == document(by_id)["fingerprint"]


@pytest.mark.parametrize(
    ("name", "target"),
    [
        ("node:P1", "node:p1"),
        ("site:Primary site", "site:site-p"),
        ("link:LAN~loss=2", "link:link-lan~loss=2"),
        ("vm:sql-01 then node:P2+node:S1", "vm:vm-01>node:p2+node:s1"),
        ("promote:LUN sql-01/CLARiiON S", "promote:lun-01/array-s"),
    ],
)
def test_targets_of_failures_may_be_named(article: Path, name: str, target: str) -> None:
    design = load(article).design("two-plus-one")

    assert format_target(typed_target(name, design)) == target


def test_a_name_that_several_have_is_refused_with_their_ids(article: Path) -> None:
    design = load(article).design("two-plus-one")
    alike = design.evolve(vms=tuple(vm.evolve(name="twin") for vm in design.vms[:2]) + design.vms[2:])

    with pytest.raises(UnknownElement, match="vm-01 and vm-02"):
        find_vm(alike, "twin")


@pytest.mark.parametrize(
    ("words", "code"),
    [
        (("--fail", "node:s1"), 0),
        (("--fail", "node:p1"), 0),
        (("--fail", "site:site-p"), 1),
        (("--migrate", "vm-01", "--to", "s1", "--fail", "node:s1@1"), 1),
        (("--quick", "vm-01", "--to", "s1"), 0),
        (("--move", "vm-01", "--to", "p2"), 0),
        (("--drain", "p1"), 0),
    ],
)
def test_the_exit_code_says_whether_the_run_ended_well(
    ask: Ask, small: Path, words: tuple[str, ...], code: int
) -> None:
    assert ask("simulate", small, *words)[0] == code


@pytest.mark.every_case
@pytest.mark.parametrize("kind", KINDS)
def test_a_picture_is_drawn_in_the_kind_its_name_says(ask: Ask, small: Path, tmp_path: Path, kind: str) -> None:
    output = tmp_path / f"picture.{kind}"

    assert ask("draw", small, "-o", output, "--theme", "dark")[0] == 0

    assert output.read_bytes().startswith({"svg": b"<svg", "png": b"\x89PNG", "pdf": b"%PDF"}[kind])


@pytest.mark.parametrize(("kind", "root"), [("drawio", b"<mxfile"), ("graphml", b"<graphml")])
def test_a_design_is_drawn_for_other_programs(ask: Ask, small: Path, tmp_path: Path, kind: str, root: bytes) -> None:
    output = tmp_path / f"picture.{kind}"

    assert ask("draw", small, "-o", output)[0] == 0
    assert root in output.read_bytes()


def test_a_drawio_file_shows_the_chosen_view_in_the_chosen_language(ask: Ask, small: Path, tmp_path: Path) -> None:
    output = tmp_path / "network.drawio"

    assert ask("draw", small, "-o", output, "--view", "network", "--language", "cs")[0] == 0
    assert 'value="Podsíť"' in output.read_text(encoding="utf-8")


def test_a_moment_of_a_run_is_no_drawing_for_other_programs(ask: Ask, small: Path, tmp_path: Path) -> None:
    output = tmp_path / "moment.drawio"

    assert ask("draw", small, "-o", output, "--migrate", "vm-01", "--to", "s1", "--at", "5")[0] == 2
    assert not output.exists()


@pytest.mark.every_case
def test_a_moment_of_a_run_is_drawn_where_the_vm_then_is(ask: Ask, small: Path, tmp_path: Path) -> None:
    before, during = tmp_path / "before.svg", tmp_path / "during.svg"
    migration = ("--migrate", "vm-01", "--to", "s1")

    assert ask("draw", small, "-o", before)[0] == 0
    assert ask("draw", small, "-o", during, *migration, "--at", "5.5")[0] == 0

    assert "RAM" in during.read_text(encoding="utf-8")
    assert "RAM" not in before.read_text(encoding="utf-8")


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("command", "line"),
    [
        ("check", r"ST01 +error, accepted +array-p, array-s +.*CLARiiON P and CLARiiON S"),
        ("failures", r"\nsite:site-p +QT\b.*62\smin +No partition has quorum"),
        ("compare", r"A site is lost: \+ All 6 VMs stop for 62\smin"),
    ],
)
def test_without_json_the_same_facts_are_readable(ask: Ask, article: Path, command: str, line: str) -> None:
    _, out, err = ask(command, article)

    assert re.search(line, out)
    assert err == ""
    with pytest.raises(json.JSONDecodeError):
        json.loads(out)


def test_a_run_names_what_stands_still_as_people_do(ask: Ask, article: Path) -> None:
    _, out, _ = ask("simulate", article, "--design", "two-plus-one", "--fail", "site:site-p")

    assert "The TCP sessions of 6 VMs are dropped: sql-01, web-01, dc-01" in " ".join(out.split())


def test_the_answer_is_in_the_language_asked_for(ask: Ask, article: Path) -> None:
    assert "hlasů" in ask("failures", article, "--language", "cs")[1]


@pytest.mark.every_case
def test_the_language_may_be_named_before_the_command(ask: Ask, small: Path) -> None:
    behind = ask("failures", small, "--language", "cs")

    assert ask("--language", "cs", "failures", small) == behind
    assert ask("--language=cs", "failures", small) == behind


@pytest.mark.parametrize("command", COMMANDS)
def test_every_command_has_help(ask: Ask, command: str) -> None:
    code, out, err = ask(command, "--help")

    assert (code, err) == (0, "")
    assert f"geocluster {command}" in out
    assert "--language" in out


def test_help_is_plain_text_in_a_colour_terminal(ask: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PYTHON_COLORS", "1")

    assert ask("check", "--help")[1].startswith("usage: geocluster check [-h]")


@pytest.mark.parametrize("language", ["en", "cs"])
def test_help_has_one_line_for_each_command_in_100_columns(ask: Ask, monkeypatch: pytest.MonkeyPatch, language) -> None:
    monkeypatch.setenv("COLUMNS", "200")
    lines = ask("--help", "--language", language)[1].splitlines()

    assert sorted(line.split()[0] for line in lines if line.startswith("  ")) == sorted(COMMANDS)
    assert max(map(len, lines)) <= 100


def test_help_has_the_four_jobs_first_and_the_checks_of_the_model_last(ask: Ask) -> None:
    _title, *paragraphs, _hint = ask("--help")[1].split("\n\n")
    groups = [re.findall(r"^  (\w+)", paragraph, re.MULTILINE) for paragraph in paragraphs]

    assert [group[0] for group in groups[:4]] == ["open", "compare", "simulate", "export"]
    assert groups[-1] == ["explore", "calibrate"]


def test_help_wraps_beside_the_names_in_a_narrow_terminal(ask: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "60")
    out = ask("--help")[1]

    assert max(map(len, out.splitlines())) <= 60
    assert re.findall(r"^  (\w+)", out, re.MULTILINE) == list(COMMANDS)


# --- What cannot be done ----------------------------------------------------------------------------------------------

BAD: tuple[tuple[tuple[str, ...], str], ...] = (
    (("fly",), "Available:"),
    (("--fast",), "--fast"),
    (("check",), "FILE"),
    (("check", "FILE", "--fast"), "--fast"),
    (("check", "FILE", "extra"), "extra"),
    (("check", "FILE", "--des", "one"), "--des"),
    (("check", "FILE", "--language", "de"), "en and cs"),
    (("check", "FILE", "--language"), "--language"),
    (("check", "FILE", "--json=yes"), "--json"),
    (("check", "missing.geocluster"), "missing.geocluster"),
    (("check", "FOLDER"), "folder"),
    (("check", "FILE", "--design", "three-plus-two"), "two-plus-one"),
    (("check", "DAMAGED"), "damaged"),
    (("check", "NEWER"), "newer"),
    (("simulate", "FILE"), "--migrate"),
    (("simulate", "FILE", "--migrate", "vm-99", "--to", "s1"), "vm-01"),
    (("simulate", "FILE", "--migrate", "vm-01", "--to", "s9"), "p1"),
    (("simulate", "FILE", "--migrate", "vm-01"), "--to"),
    (("simulate", "FILE", "--to", "s1"), "--migrate"),
    (("simulate", "FILE", "--migrate", "vm-01", "--to", "s1", "--failback"), "--failback"),
    (
        ("simulate", "FILE", "--migrate", "vm-01", "--migrate", "vm-02", "--to", "s1"),
        "--migrate is given more than once",
    ),
    (("simulate", "FILE", "--drain", "s9"), "s1"),
    (("simulate", "FILE", "--fail", "node"), "node:ID"),
    (("simulate", "FILE", "--fail", "node:x9"), "p1"),
    (("simulate", "FILE", "--fail", "witness"), "witness"),
    (("simulate", "FILE", "--fail", "node:p1@soon"), "seconds"),
    (("simulate", "FILE", "--fail", "node:p1@-1"), "seconds"),
    (("simulate", "FILE", "--fail", "node:p1@1e9"), "seconds"),
    (("simulate", "FILE", "--fail", ""), "node:ID"),
    (("simulate", "FILE", "--fail", "link:link-lan~loss=lots"), "loss"),
    (("simulate", "FILE", "--fail", "link:link-lan~loss=200"), "loss"),
    (("simulate", "FILE", "--fail", "node:p1~latency=5"), "link"),
    (("simulate", "FILE", "--migrate", "vm-01", "--to", "s1", "--cancel", "vm-99@5"), "vm-99"),
    (("simulate", "FILE", "--scenario", "nobody"), "patch-p1"),
    (("simulate", "FILE", "--scenario", "other"), "--design one"),
    (("simulate", "FILE", "--scenario", "patch-p1", "--fail", "node:p1"), "cannot be combined"),
    (("compare", "FILE", "--designs", "two-plus-one,nine"), "nine"),
    (("compare", "FILE", "--designs", ""), "two-plus-one"),
    (("new", "OUT"), "--nodes"),
    (("new", "OUT", "--nodes", "2"), "2+1"),
    (("new", "OUT", "--nodes", "0+1"), "0+1"),
    (("new", "OUT", "--nodes", "65+1"), "65+1"),
    (("new", "OUT", "--nodes", "2+1", "--vms", "many"), "many"),
    (("new", "OUT", "--nodes", "2+1", "--vms", "-1"), "-1"),
    (("new", "OUT", "--nodes", "2+1", "--vms", "99999999999999999999"), "10,000"),
    (("new", "OUT", "--nodes", "2+1", "--rtt-ms", "nan"), "nan"),
    (("new", "OUT", "--nodes", "2+1", "--era", "2003"), "2008r2sp1"),
    (("new", "OUT", "--nodes", "2+1", "--no-vote", "p9"), "p1"),
    (("new", "FILE", "--nodes", "2+1"), "--force"),
    (("new", "FOLDER/none/out.geocluster", "--nodes", "2+1"), "out.geocluster"),
    (("samples", "--copy", "nothing", "FOLDER"), "article"),
    (("samples", "--copy", "article", "FOLDER/none"), "none"),
    (("samples", "--copy", "article"), "--copy"),
    (("report", "FILE"), "--output"),
    (("report", "FILE", "-o", "out.odt"), ".docx"),
    (("report", "FILE", "-o", "OUT.pdf", "--paper", "a5"), "letter"),
    (("report", "FILE", "-o", "FOLDER/none/out.pdf"), "out.pdf"),
    (("report", "FILE", "-o", "OUT.pdf", "--profile", "poem"), "as-built"),
    (("report", "FILE", "-o", "OUT.pdf", "--design", "nine"), "two-plus-one"),
    (("report", "EMPTY", "-o", "OUT.pdf"), "design"),
    (("draw", "FILE", "-o", "out.bmp"), ".svg"),
    (("draw", "FILE", "-o", "out.svg", "--theme", "pink"), "dark"),
    (("draw", "FILE", "-o", "out.svg", "--at", "5"), "--at"),
    (("draw", "FILE", "-o", "out.svg", "--fail", "node:p1"), "--at"),
    (("draw", "EMPTY", "-o", "out.svg"), "no design"),
    (("runbook", "FILE"), "--output"),
    (("runbook", "FILE", "-o", "out.docx"), ".ps1"),
    (("runbook", "FILE", "-o", "out.md", "--dialect", "2003"), "2012r2"),
    (("runbook", "FILE", "-o", "out.md", "--design", "nine"), "two-plus-one"),
    (("runbook", "FILE", "-o", "FOLDER/none/out.md"), "out.md"),
    (("runbook", "EMPTY", "-o", "out.md"), "no design"),
)


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize(("words", "hint"), BAD, ids=[" ".join(words) for words, _ in BAD])
def test_what_cannot_be_done_gets_one_sentence(
    ask: Ask, small: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, words: tuple[str, ...], hint: str
) -> None:
    files = _bad_files(tmp_path)
    monkeypatch.chdir(tmp_path)
    before = sorted(tmp_path.iterdir())
    named = {"FILE": str(small), "FOLDER": str(tmp_path), **files, "OUT": str(tmp_path / "out.geocluster")}

    code, out, err = ask(*(_filled(word, named) for word in words))

    assert (code, out) == (2, "")
    assert err.count("\n") == 1
    assert err.endswith("\n")
    assert "Traceback" not in err
    assert "Internal error" not in err
    assert hint in err
    assert sorted(tmp_path.iterdir()) == before


def _bad_files(folder: Path) -> dict[str, str]:
    damaged, newer, empty = (folder / f"{name}.geocluster" for name in ("torn", "future", "empty"))
    damaged.write_bytes(sample_bytes("article")[:2000])
    newer.write_bytes(re.sub(rb'"schema": \d+', b'"schema": 999', sample_bytes("article")))
    save(Project(), empty)
    return {"DAMAGED": str(damaged), "NEWER": str(newer), "EMPTY": str(empty)}


def _filled(word: str, named: dict[str, str]) -> str:
    for name, path in named.items():
        if word == name or word.startswith((f"{name}/", f"{name}.")):
            return path + word[len(name) :]
    return word


def test_force_replaces_what_is_there(ask: Ask, small: Path) -> None:
    assert ask("new", small, "--nodes", "1+1", "--force")[0] == 0
    assert load(small).designs[0].id == "one-plus-one"


def test_refusals_speak_the_language_asked_for(ask: Ask, tmp_path: Path) -> None:
    english = ask("check", tmp_path / "none.geocluster")[2]
    czech = ask("check", tmp_path / "none.geocluster", "--language", "cs")[2]

    assert czech != english
    assert "none.geocluster" in czech


def test_a_mistake_of_the_program_is_admitted_in_one_sentence(
    ask: Ask, article: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(*_arguments: object) -> None:
        raise RuntimeError("out of\nluck")

    monkeypatch.setattr(command_line, "_load", broken)

    code, out, err = ask("check", article)

    assert (code, out) == (2, "")
    assert err.count("\n") == 1
    assert "RuntimeError: out of luck" in err


def test_an_interruption_by_the_person_is_said_without_a_traceback(
    ask: Ask, article: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupted(*_arguments: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(command_line, "_load", interrupted)

    code, out, err = ask("check", article)

    assert (code, out, err.count("\n")) == (2, "", 1)


def test_a_reader_that_leaves_is_not_a_mistake(article: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def left(*_arguments: object) -> None:
        raise BrokenPipeError

    monkeypatch.setattr("designer.cli.console.Console.finish", left)

    with pytest.raises(BrokenPipeError):
        main(["check", str(article)])
