"""``--do``: how an action is read, what is refused, and what is printed."""

import json

import pytest

from designer.cli.actions import typed_action
from designer.cli.scenario import GENERATED_NAMES
from designer.editing.commands.elements import renamed
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.commands import in_process


@pytest.fixture(scope="module")
def design():
    design = built(Blueprint(2, 1))
    names = {"vm-01": "SQL Server", "vm-02": "Mail", "vm-03": "Mail Old", "vm-04": "P2", "p1": "Old Host", "s1": "Host"}
    for element_id, name in names.items():
        design = renamed(design, element_id, name)
    return design


@pytest.fixture(scope="module")
def file(design, tmp_path_factory):
    path = tmp_path_factory.mktemp("actions") / "design.geocluster"
    stale = Scenario(id="stale", name="Drill", sequence=(Action(kind=ActionKind.DRAIN, target="s2"),))
    save(Project(designs=(design,), scenarios=(stale,)), path)
    return path


def simulate(file, *actions, options=()):
    return in_process("simulate", file, *(word for action in actions for word in ("--do", action)), *options)


def printed(result) -> str:
    return " ".join(result.stdout.decode().split())


@pytest.mark.parametrize(
    ("typed", "command"),
    [
        ("migrate vm-01 s1", "migrate vm-01 s1"),
        ("Migrate  sql server  host", "migrate vm-01 s1"),
        ("quick 'Mail Old' Host", "quick vm-03 s1"),
        ('move Mail "Old Host"', "move vm-02 p1"),
        ("vote Old Host 0", "vote p1 0"),
        ("evacuate Primary site", "evacuate site-p"),
        ("shutdown p2", "shutdown p2"),
        ("cancel", "cancel"),
        ("cancel SQL Server", "cancel vm-01"),
        ("fail node:Old Host then site:'Secondary site'", "fail node:p1>site:site-s"),
        ("wait 250ms", "wait 250ms"),
        ("wait 90", "wait 90s"),
        ("wait 1.5 h", "wait 90min"),
        ("wait 2d", "wait 48h"),
        ("failback", "failback"),
    ],
)
def test_an_action_is_read_and_its_command_reads_the_same(design, typed, command):
    action = typed_action(typed, design)

    assert action.command == command
    assert typed_action(command, design) == action


def test_a_time_counts_from_the_action_before(design):
    assert typed_action("fail link:link-lan@20.5", design).after_ms == 20_500
    assert typed_action("cancel @0", design).after_ms == 0
    assert typed_action("cancel", design).after_ms is None


@pytest.mark.parametrize(
    ("action", "words"),
    [
        ("drian p1", "“drian” is not an action; nearest: drain"),
        ("xyzzy", "available: migrate, quick"),
        ("migrate SQL Sever s1", "has no VM “SQL Sever”; nearest: SQL Server"),
        ("migrate SQL Server Hots", "has no server “Hots”; nearest: Host"),
        ("drain site-p", "has no server “site-p”; available: p1, p2, and s1"),
        ("fail link:link-lam", "has no target “link:link-lam”; nearest: link:link-lan"),
        ("repair node:p1+s1", "has no target “s1”; nearest: node:s1"),
        ("shutdown P2", "The name “P2” is ambiguous: p2 and vm-04"),
        ("migrate Mail Old Host", "can be read in several ways"),
        ("migrate SQL Server", "does not have the form “migrate VM NODE”"),
        ("drain p1 p2", "does not have the form “drain NODE”"),
        ("failback now", "does not have the form “failback”"),
        ("vote p1 2", "does not have the form “vote NODE 0|1”"),
        ("wait 366d", "at most a year"),
        ("drain p1@soon", "@ must be followed by a number"),
        ("reverse", "has no standby cluster"),
        ("drain " + "p" * 500, "is too long"),
    ],
    ids=lambda text: text[:24],
)
def test_a_wrong_action_is_refused_in_one_line(file, action, words):
    result = simulate(file, "wait 1s", action)

    assert (result.returncode, result.stdout) == (2, b"")
    (line,) = result.stderr.decode().splitlines()
    assert words in line


@pytest.mark.parametrize("options", [("--fail", "node:p1"), ("--to", "s1"), ("--failback",), ("--scenario", "stale")])
def test_actions_do_not_mix_with_other_scenario_options(file, options):
    result = simulate(file, "drain p1", options=options)

    assert (result.returncode, result.stdout) == (2, b"")
    assert b"cannot be combined" in result.stderr


@pytest.mark.every_case
@pytest.mark.parametrize(("count", "code"), [(2000, 0), (2001, 2), (100_000, 2)])
def test_there_are_at_most_2000_actions(file, count, code):
    result = in_process("simulate", file, *["--do=wait 1s"] * count)

    assert result.returncode == code
    assert (b"the limit is 2,000" in result.stderr) == (code == 2)


def test_a_saved_scenario_says_what_it_lacks(file):
    result = in_process("simulate", file, "--scenario", "Drill")

    assert (result.returncode, result.stdout) == (2, b"")
    assert (
        result.stderr.decode()
        == "The scenario “Drill” cannot run, because the variant 2+1 lacks the following: “s2”.\n"
    )


@pytest.mark.slow
def test_a_refused_action_says_why_and_the_scenario_goes_on(file):
    result = simulate(file, "resume p2", "wait 1min", "fail node:p2@10", options=["--json"])

    answer = json.loads(result.stdout)
    assert (result.returncode, answer["outcome"]) == (1, "refused")
    assert [(it["action"], it["start_s"], it["after_s"], it["refused"]) for it in answer["actions"]] == [
        ("resume p2", 0, None, True),
        ("wait 1min", 0, None, False),
        ("fail node:p2", 10, 10, False),
    ]
    assert answer["actions"][0]["text"] == "Refused: it is not paused."


@pytest.mark.slow
def test_what_was_shut_down_on_purpose_is_no_failure(file):
    actions = ("shutdown vm-01", "drain s1", "shutdown s1")

    answer = json.loads(simulate(file, *actions, options=["--json"]).stdout)
    text = printed(simulate(file, *actions))

    assert (answer["outcome"], answer["blackout_s"], answer["vms"]["vm-01"]["shut_down"]) == ("completed", 0, True)
    assert answer["nodes"]["s1"] == {"state": "down", "paused": True, "switched_off": True}
    assert "2+1: 5 of 6 VMs are running. Shut down as planned: SQL Server. Host is switched off." in text
    assert "not running" not in text


def test_the_older_flags_have_actions_too(file):
    result = in_process("simulate", file, "--migrate", "vm-01", "--to", "p1", "--fail", "node:s1@30", "--json")

    actions = json.loads(result.stdout)["actions"]
    assert [(it["action"], it["start_s"], it["refused"]) for it in actions] == [
        ("migrate vm-01 p1", 0, True),
        ("fail node:s1", 30, False),
    ]


@pytest.mark.every_case
@pytest.mark.parametrize(
    "words",
    [("draw", "--at", "60", "-o", "out.svg"), ("draw", "--step", "2", "-o", "out.svg"), ("animate", "-o", "out.html")],
)
def test_diagrams_and_films_take_actions(file, words, tmp_path):
    result = in_process(words[0], file, *words[1:], "--do", "drain s1", "--do", "wait 2min", cwd=tmp_path)

    assert result.returncode == 0, result.stderr
    assert (tmp_path / words[-1]).stat().st_size


@pytest.mark.parametrize(
    ("action", "words"),
    [
        ({"kind": "drian", "target": "p1"}, "drain"),
        ({"kind": "migrate", "target": "vm-01"}, "needs “to”"),
        ({"kind": "wait", "wait_ms": 5, "target": "p1"}, "takes no “target”"),
        ({"kind": "drain", "target": "p1", "at_ms": 5}, "mixes two forms"),
    ],
)
def test_a_bad_action_in_the_file_is_explained(file, action, words, tmp_path):
    document = json.loads(file.read_bytes())
    document["scenarios"][0]["sequence"] = [action]
    (tmp_path / "edited.geocluster").write_text(json.dumps(document), encoding="utf-8")

    result = in_process("simulate", tmp_path / "edited.geocluster", "--scenario", "stale")

    assert (result.returncode, result.stdout) == (2, b"")
    assert words in result.stderr.decode()


@pytest.mark.every_case
@pytest.mark.parametrize("name", GENERATED_NAMES)
def test_a_generated_scenario_can_be_typed_as_its_actions(name, tmp_path):
    in_process("new", tmp_path / "a.geocluster", "--nodes", "1+1", "--witness", "third", "--vms", "2")

    generated = json.loads(simulate(tmp_path / "a.geocluster", options=["--scenario", name, "--json"]).stdout)

    typed = [it["action"] + ("" if it["after_s"] is None else f"@{it['after_s']}") for it in generated["actions"]]
    replayed = json.loads(simulate(tmp_path / "a.geocluster", *typed, options=["--json"]).stdout)
    assert generated["headline"].startswith("All VMs are running on their original servers.")
    assert replayed["fingerprint"] == generated["fingerprint"]


def test_a_saved_scenario_comes_before_the_generated_one(design, tmp_path):
    own = Scenario(id="own", name="patch-night", sequence=(Action(kind=ActionKind.DRAIN, target="s1"),))
    save(Project(designs=(design,), scenarios=(own,)), tmp_path / "a.geocluster")

    answer = json.loads(simulate(tmp_path / "a.geocluster", options=["--scenario", "patch-night", "--json"]).stdout)

    assert [action["action"] for action in answer["actions"]] == ["drain s1"]


@pytest.mark.every_case
def test_a_generated_scenario_says_why_an_outage_remains(tmp_path):
    in_process(
        "new", tmp_path / "a.geocluster", "--nodes", "1+1", "--witness", "third", "--secondary-memory-mib", "16384"
    )
    options = ["--scenario", "patch-night"]

    warnings = json.loads(simulate(tmp_path / "a.geocluster", options=[*options, "--json"]).stdout)["warnings"]

    assert warnings
    assert " ".join(warnings[0].split()) in printed(simulate(tmp_path / "a.geocluster", options=options))


@pytest.mark.every_case
@pytest.mark.parametrize("options", [("--scenario", "patch-night"), ("--do", "drain p1", "--do", "resume p1")])
def test_all_variants_play_a_sequence_side_by_side(options, tmp_path):
    save(Project(designs=(built(Blueprint(2, 1, vms=1)), built(Blueprint(1, 0, vms=1)))), tmp_path / "a.geocluster")

    result = in_process("animate", "a.geocluster", "--all-designs", *options, "-o", "out.html", cwd=tmp_path)

    assert result.returncode == 0, result.stderr


@pytest.mark.every_case
@pytest.mark.parametrize(
    "command",
    [("simulate",), ("draw", "--at", "3600", "-o", "out.svg"), ("animate", "--all-designs", "-o", "out.html")],
)
def test_the_commands_play_a_saved_scenario_from_the_runbook(command, tmp_path):
    saved = Scenario(id="power", name="Power work", from_runbook=ScenarioName.SITE_OUTAGE, site="site-s")
    designs = (built(Blueprint(2, 1, vms=1)), built(Blueprint(1, 0, vms=1)))
    save(Project(designs=designs, scenarios=(saved,)), tmp_path / "a.geocluster")

    result = in_process(command[0], "a.geocluster", "--scenario", "power", *command[1:], cwd=tmp_path)

    assert result.returncode == 0, result.stderr


def test_the_json_has_the_status_after_each_action_and_at_the_end(file):
    result = json.loads(simulate(file, "drain p2", "fail site:site-p", options=("--json",)).stdout)
    drained, lost = (action["status"] for action in result["actions"])

    assert (drained["vms_running"], drained["vms_down"], drained["has_quorum"]) == (6, 0, True)
    assert drained["not_as_designed"] == ["P2 stays paused for maintenance until an administrator resumes it."]
    assert lost == result["status"]
    assert (lost["vms_down"], lost["has_quorum"], lost["unprotected_volumes"], lost["data_lost"]) == (
        6,
        False,
        6,
        False,
    )
    assert "captions" not in result


def test_the_captions_are_listed_in_order_and_printed(file):
    result = json.loads(simulate(file, "fail node:p2", options=("--json", "--captions")).stdout)
    captions = result["captions"]
    times_s = [caption["time_s"] for caption in captions]

    assert captions[1] == {"time_s": 0, "title": "Failure: server P2", "detail": None}
    assert times_s == sorted(times_s)
    assert f"{captions[-1]['title']}. {captions[-1]['detail']}" == result["headline"]
    table = simulate(file, "fail node:p2", options=("--captions",)).stdout.decode().splitlines()
    row = next(number for number, line in enumerate(table) if line.endswith("3 VMs go down with P2"))
    assert table[row + 1].strip() == captions[2]["detail"]
