"""Playback: wall time to the screen time of a film, by arithmetic."""

from collections.abc import Iterator

import pytest

from designer.app.modes.simulate.playback import SPEEDS, Playback
from designer.film.beat import BeatKind
from designer.film.film import Film
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.scripts import moves, ran


class Wall:
    """A playback on a clock that the test moves."""

    def __init__(self, film: Film) -> None:
        self.now = 0.0
        self.film = film
        self.playback = Playback(seconds=lambda: self.now)
        self.playback.set_film(film)

    def wait(self, seconds: float) -> None:
        self.now += seconds
        self.playback.tick()


@pytest.fixture
def wall(context) -> Iterator[Wall]:
    design = built(Blueprint(2, 1))
    wall = Wall(Film(design, ran(design, moves()), context.lettering.ruler, context.translator))
    yield wall
    wall.playback.pause()


def test_play_takes_as_long_as_the_film_and_begins_anew_from_the_end(wall):
    wall.playback.play()
    wall.wait(wall.film.length_s - 0.25)
    assert wall.playback.is_playing
    assert wall.film.beats[wall.playback.cue.beat].kind is BeatKind.CLOSING

    wall.wait(0.5)
    assert (wall.playback.is_playing, wall.playback.is_at_end) == (False, True)

    wall.playback.play()
    assert wall.playback.screen_s == 0


def test_play_goes_on_with_the_beat_after_the_one_at_rest(wall):
    wall.playback.go_to_beat(3)
    wall.playback.play()
    wall.wait(0.01)

    assert wall.playback.cue.beat == 4


def test_a_step_forward_plays_its_beat_within_two_seconds_and_then_rests(wall):
    wall.playback.go_to_beat(2)
    cues = []
    wall.playback.moved.connect(lambda: cues.append(wall.playback.cue))

    wall.playback.step_forward()
    while wall.playback.is_stepping:
        wall.wait(0.05)

    assert 0.5 <= wall.now <= 2
    assert {cue.beat for cue in cues} == {3}
    assert len(set(cues)) >= 10
    assert (cues[-1], wall.playback.is_playing) == (wall.film.rest_cue(3), False)


@pytest.mark.parametrize("interrupt", [Playback.step_forward, Playback.pause])
def test_a_step_in_motion_is_finished_at_once(wall, interrupt):
    wall.playback.step_forward()
    wall.wait(0.1)

    interrupt(wall.playback)

    assert (wall.playback.cue, wall.playback.is_stepping) == (wall.film.rest_cue(1), False)


def test_a_step_back_and_a_step_with_reduced_motion_are_jumps(wall):
    wall.playback.go_to_beat(3)
    wall.playback.step_back()
    assert (wall.playback.cue, wall.playback.is_stepping) == (wall.film.rest_cue(2), False)

    wall.playback.set_reduced_motion(True)
    wall.playback.step_forward()
    assert (wall.playback.cue, wall.playback.is_stepping) == (wall.film.rest_cue(3), False)


def test_phases_are_jumped_to_their_first_step(wall):
    playback, phases = wall.playback, wall.film.script.phases
    cues = []
    for _ in range(3):
        playback.next_phase()
        cues.append(playback.cue)
    playback.previous_phase()

    assert [cue.step for cue in cues] == [phases.index(phase) for phase in list(dict.fromkeys(phases))[:3]]
    assert playback.cue == cues[1]


def test_speed_multiplies_time(wall):
    wall.playback.set_speed(4)
    wall.playback.play()
    wall.wait(2.0)

    assert wall.playback.screen_s == 8


def test_with_reduced_motion_nothing_is_shown_between_two_steps(wall):
    wall.playback.set_reduced_motion(True)
    cues = []
    wall.playback.moved.connect(lambda: cues.append(wall.playback.cue))
    wall.playback.play()
    while wall.playback.is_playing:
        wall.wait(0.1)

    assert {cue.progress for cue in cues} == {1.0}
    assert len({cue.beat for cue in cues}) == len(wall.film.beats) - 1
    assert len(cues) <= len(wall.film.timeline.steps) + 1


def test_speed_stays_within_its_limits(wall):
    for _ in range(10):
        wall.playback.double_speed()
    fastest = wall.playback.speed
    for _ in range(20):
        wall.playback.halve_speed()

    assert (fastest, wall.playback.speed) == (SPEEDS[-1], SPEEDS[0])


def test_without_a_run_nothing_plays(qapp):
    playback = Playback()
    playback.play()
    playback.step_forward()
    playback.to_end()

    assert (playback.is_playing, playback.screen_s) == (False, 0)
