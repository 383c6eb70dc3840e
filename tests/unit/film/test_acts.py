"""The film of a scenario narrates each action, and shows planned work as planned."""

from functools import cache
from itertools import pairwise

import pytest

from designer.assets.translations import translator
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.simulation import Simulation
from designer.film import stretches
from designer.film.film import Film
from designer.model.scenario import Action, ActionKind, ScenarioName
from designer.runbook.scenarios.generate import generate
from tests.support.operating import do
from tests.support.pictures import words_of
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow

ENGLISH, RULER = translator("en"), BundledRuler()
RED = (Role.FAILED, Role.FAILED_TINT)
DRAIN = do("drain p1")
PATCH = (DRAIN, do("shutdown p1"), do("wait 28800"), do("start p1"), do("resume p1"))


def played(*actions, **options):
    simulation = Simulation(sample_project("storage-replica").designs[0])
    simulation.play(*actions)
    return Film(simulation.design, simulation.timeline(), RULER, ENGLISH, **options)


@cache
def generated(sample, number, name):
    design = sample_project(sample).designs[number]
    scenario = generate(design, name)
    return Film(design, scenario.timeline, RULER, ENGLISH, notes=scenario.notes)


def titles_in(film, act):
    end_s = act.start_s + act.length_s
    return [str(beat.title) for beat in film.beats if act.start_s <= beat.start_s + 1e-6 < end_s]


def red_items(scene):
    return [item.key for item in scene.items if any(repr(role) in repr(item.marks) for role in RED)]


def after(film, number):
    return film.frame(film.step_cue(film.acts[number].line.result.steps.stop - 1))


def test_the_acts_follow_each_other_and_each_frame_names_its_own():
    film = played(*PATCH)
    assert len(film.acts) == len(PATCH)
    for act, following in pairwise(film.acts):
        assert act.start_s + act.length_s == pytest.approx(following.start_s)
    assert "Action 2 of 5 · Shut down P1" in words_of(after(film, 1))
    assert titles_in(film, film.acts[1]) == ["P1 is switched off"]
    assert titles_in(film, film.acts[2]) == ["8 hours later"]


def test_an_action_that_overlaps_another_takes_over_when_it_starts():
    film = played(DRAIN, Action(kind=ActionKind.FAIL, target="node:s2", after_ms=2000))
    drain, failure = film.acts
    assert drain.length_s > 0
    assert film.cue_at(failure.start_s).time_us == 2_000_000
    assert titles_in(film, failure)[0] == "Failure: server S2"


def test_a_long_time_before_an_action_is_a_beat():
    failure = do("fail node:p1")
    film = played(failure, Action(kind=ActionKind.REPAIR, target="node:p1", after_ms=8 * 3_600_000))
    assert titles_in(film, film.acts[0])[-1].endswith(" later")


def test_a_paused_node_says_so_and_one_that_is_off_is_not_red():
    film = played(*PATCH)
    assert "paused" in words_of(after(film, 0))
    assert "switched off" in words_of(after(film, 1))
    assert not red_items(after(film, 1))
    assert "paused" not in words_of(after(film, 4))


def test_what_fails_beside_a_node_that_is_off_is_red():
    film = played(*PATCH[:2], do("fail node:s1"))
    red = red_items(after(film, 2))
    assert "s1" in red
    assert "p1" not in red


@pytest.mark.parametrize(
    ("sample", "number"), [("storage-replica", 0), ("active-active", 0), ("s2d-campus", 0), ("stretch-or-replicate", 1)]
)
def test_nothing_looks_failed_while_a_site_is_off_as_planned(sample, number):
    film = generated(sample, number, ScenarioName.SITE_OUTAGE)
    wait = next(place for place, act in enumerate(film.acts) if act.line.result.action.kind is ActionKind.WAIT)
    assert red_items(after(film, wait)) == []


@pytest.mark.parametrize("number", range(3))
def test_patch_night_of_120_vms_plays_in_under_two_minutes_and_the_second_node_faster(number):
    assert len(sample_project("stretch-or-replicate").designs) == 3
    film = generated("stretch-or-replicate", number, ScenarioName.PATCH_NIGHT)
    first, second, *_ = (act for act in film.acts if act.line.result.action.kind is ActionKind.DRAIN)
    assert film.length_s < 120
    assert second.length_s < first.length_s / 2


def test_the_last_frame_has_room_for_all_notes():
    notes = [msg("These VMs are to return to their home servers: {vms}.", vms=f"note-{number}") for number in range(12)]
    film = played(*PATCH[:2], notes=notes)
    shown = " ".join(words_of(film.captioned(film.cue_at(film.length_s))))
    assert "The longest pause was" in shown
    assert "note-11." in shown


def test_a_continued_film_shows_only_the_new_action_and_equals_one_built_anew(monkeypatch):
    simulation = Simulation(sample_project("storage-replica").designs[0])
    narrated = []
    passages_of = stretches.passages_of

    def noting_steps(episodes, *others, **options):
        narrated.append(episodes.indices)
        return passages_of(episodes, *others, **options)

    monkeypatch.setattr(stretches, "passages_of", noting_steps)
    film = None
    for count, action in enumerate((*PATCH, DRAIN, do("fail node:p2"))):
        (result,) = simulation.play(action)
        narrated.clear()
        film = Film(simulation.design, simulation.timeline(), RULER, ENGLISH, earlier=film and film.script)
        assert count < 2 or narrated == [result.steps]
        anew = Film(simulation.design, simulation.timeline(), RULER, ENGLISH)
        assert film.script == anew.script


def test_the_film_of_another_run_lends_nothing():
    other = played(*PATCH)
    actions = (DRAIN, do("fail node:p2"))
    assert played(*actions, earlier=other.script).beats == played(*actions).beats
