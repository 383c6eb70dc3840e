"""A baseline survives whatever happens to the designs of today; in short it holds only what was otherwise."""

import json

import pytest

from designer.base.errors import ProjectUnreadable
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty, SetVote
from designer.editing.commands.variants import RemoveDesign
from designer.persistence.codec import decode, encode, encode_on_one_line
from tests.support.builders import project_of, two_plus_one
from tests.support.refusals import refused_with


def kept(*commands):
    project = KeepBaseline("Offer", "2026-01-31").apply(project_of(two_plus_one()))
    for command in commands:
        project = command.apply(project)
    return project


def written(project):
    return json.loads(encode_on_one_line(project))["kept_baselines"][0]["designs"][0]


def test_who_edits_the_file_by_hand_changes_today_and_not_what_was():
    """A script halves the memory of S1 in the design; the baseline still knows the whole."""
    document = json.loads(encode(kept()))
    node = next(node for node in document["designs"][0]["nodes"] if node["id"] == "s1")
    node["memory_mib"] //= 2

    found = decode(json.dumps(document).encode(), "x")
    now, then = found.designs[0].node("s1"), found.kept_baselines[0].designs[0].node("s1")
    assert (now.memory_mib, then.memory_mib) == (49_152, 98_304)


def test_a_very_large_file_holds_its_baselines_in_short(monkeypatch):
    monkeypatch.setattr("designer.persistence.codec._MAX_BYTES_WITH_FULL_BASELINES", 1000)

    assert json.loads(encode(kept()))["kept_baselines"][0]["designs"] == [{"id": "two-plus-one"}]
    assert decode(encode(kept()), "x") == kept()


def test_in_short_a_baseline_of_today_costs_next_to_nothing():
    without, with_it = encode_on_one_line(project_of(two_plus_one())), encode_on_one_line(kept())

    assert written(kept()) == {"id": "two-plus-one"}
    assert len(with_it) - len(without) < 300


def test_only_what_has_changed_is_written():
    changed = written(kept(SetVote("two-plus-one", "p2", 0)))

    assert changed.keys() == {"id", "nodes"}
    assert [node if isinstance(node, str) else node["id"] for node in changed["nodes"]] == ["p1", "p2", "s1"]
    assert changed["nodes"][0] == "p1"
    assert changed["nodes"][1]["votes"] == 1


@pytest.mark.parametrize(
    "commands",
    [
        (),
        (SetVote("two-plus-one", "p2", 0), SetProperty("two-plus-one", "vm-01", "memory.startup_mib", 8192)),
        (RemoveElements("two-plus-one", ("p2", "vm-01")),),
        (RemoveDesign("two-plus-one"),),
    ],
)
@pytest.mark.parametrize("form", [encode, encode_on_one_line])
def test_whatever_changes_the_baseline_comes_back_in_full(commands, form):
    project = kept(*commands)

    found = decode(form(project), "x")
    assert found == project
    assert found.kept_baselines[0].designs == (two_plus_one(),)
    assert encode(found) == encode(project)


def test_a_baseline_that_names_what_is_not_there_is_refused_in_a_sentence():
    document = json.loads(encode_on_one_line(kept(SetVote("two-plus-one", "p2", 0))))
    document["kept_baselines"][0]["designs"][0]["nodes"][0] = "p9"

    with refused_with("baseline-broken", ProjectUnreadable):
        decode(json.dumps(document).encode(), "plan.geocluster")
