"""``compare --since``: a script learns what has changed since a baseline, and which outcomes changed with it."""

import json

import pytest

from designer.cli.main import main
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.properties import SetVote
from designer.editing.commands.variants import RemoveDesign
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, build


@pytest.fixture
def path(tmp_path):
    project = Project(designs=(build(Blueprint(2, 1, vms=2)), build(Blueprint(1, 1, vms=2))))
    for command in (KeepBaseline("Offer"), SetVote("two-plus-one", "p2", 0), RemoveDesign("one-plus-one")):
        project = command.apply(project)
    path = tmp_path / "a.geocluster"
    save(project, path)
    return path


@pytest.mark.every_case
def test_changes_and_outcomes_as_json(path, capsys):
    """One vote of P1 and one of S1 are left: the loss of either stops the cluster."""
    assert main(["compare", str(path), "--since", "Offer", "--json"]) == 0

    found = json.loads(capsys.readouterr().out)
    assert found["gone"] == ["one-plus-one"]
    changes = found["designs"]["two-plus-one"]
    assert changes["changed"] == [{"id": "p2", "field": "votes", "before": 1, "after": 0}]
    assert changes["failures"]["node:s1"] == {"before": "N", "after": "Q"}


@pytest.mark.every_case
def test_the_same_in_words(path, capsys):
    assert main(["compare", str(path), "--since", "base-1"]) == 0

    printed = capsys.readouterr().out
    assert "changed: P2: Votes 1 → 0" in printed
    assert "server S1: N, now Q" in printed


@pytest.mark.every_case
def test_what_a_script_changes_in_the_file_is_a_change(path, capsys):
    """The memory of S1 is halved outside of the program: the baseline still knows what it was."""
    document = json.loads(path.read_text("utf-8"))
    design = next(design for design in document["designs"] if design["id"] == "two-plus-one")
    next(node for node in design["nodes"] if node["id"] == "s1")["memory_mib"] = 49_152
    path.write_text(json.dumps(document), "utf-8")

    assert main(["compare", str(path), "--since", "Offer"]) == 0
    assert "changed: S1: Memory 96\u00a0GiB → 48\u00a0GiB" in capsys.readouterr().out


def test_an_unknown_baseline_is_refused_with_those_there_are(path, capsys):
    assert main(["compare", str(path), "--since", "Review"]) == 2
    assert "Available: Offer" in capsys.readouterr().err


def test_a_project_without_a_baseline_says_so(tmp_path, capsys):
    path = tmp_path / "b.geocluster"
    save(Project(designs=(build(Blueprint(1, 1)),)), path)

    assert main(["compare", str(path), "--since", "Review"]) == 2
    assert "Baseline “Review” not found: the project has no baselines." in capsys.readouterr().err


@pytest.mark.slow
def test_designs_chooses_and_orders_the_designs_whose_changes_are_shown(tmp_path, capsys):
    kept = KeepBaseline("Offer").apply(Project(designs=tuple(build(Blueprint(n, 1, vms=1)) for n in (1, 2, 3))))
    path = tmp_path / "b.geocluster"
    save(kept.evolve(designs=(*kept.designs, build(Blueprint(2, 2, vms=1)))), path)
    command = ["compare", str(path), "--since", "Offer", "--designs"]

    assert main([*command, "three-plus-one,one-plus-one", "--json"]) == 0
    assert list(json.loads(capsys.readouterr().out)["designs"]) == ["three-plus-one", "one-plus-one"]

    assert main([*command, "two-plus-two"]) == 2
    assert "2+2 is not in the baseline “Offer”" in capsys.readouterr().err
