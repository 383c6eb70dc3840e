"""Frames of the whole design during failures."""

import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, msg
from designer.drawing.diagram.compose import DEFAULT_OPTIONS
from designer.drawing.diagram.legibility import fitting_scale
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Path, flattened, texts_of
from designer.drawing.symbols.display_state import VmStatus
from designer.drawing.symbols.vm_mark import vm_mark
from designer.drawing.symbols.vm_tally import tally_marks
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import run
from designer.film.beat import Cue
from designer.film.film import Film
from designer.film.overview import FilmOverview
from designer.model.era import Era
from designer.model.scenario import Action, ActionKind, Scenario
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.fonts.ruler import FallbackRuler
from tests.support.ledger.stories import sequence
from tests.support.pictures import RULER, texts_in
from tests.support.sample_projects import article
from tests.support.sample_runs import sample_runs
from tests.support.shipped import sample_project

PROJECT = article()
DESIGN = PROJECT.design("two-plus-one")
SCENARIOS = sample_runs("article")


def filmed(design, scenario):
    timeline = run(design, scenario)
    return timeline, FilmOverview(design, timeline, RULER, ENGLISH, options=DEFAULT_OPTIONS)


@pytest.fixture(scope="module")
def recovery():
    return filmed(DESIGN, SCENARIOS["site-loss-and-failback"])


def frame_at(film, seconds):
    timeline, overview = film
    time_us = seconds * 1_000_000
    return overview.frame(Cue(1, timeline.index_at(time_us), time_us))


def words(scene, key):
    return [text.text for text, _ in texts_in(scene.by_key[key])]


def status(scene):
    """Return the values of VMs and Quorum."""
    return tuple(words(scene, f"overview:status:{place}")[1] for place in range(2))


def partitions(scene):
    return [text for key in scene.by_key if key.startswith("partition:") for text in words(scene, key)]


def is_dead(item):
    return next(mark for mark, _ in flattened(item.marks) if isinstance(mark, Path)).stroke.role is Role.FAILED


@pytest.mark.every_case
def test_run_begins_healthy(recovery):
    scene = recovery[1].frame(Cue(0, -1, 0, 0.5))

    assert status(scene) == ("6 of 6 running", "3 of 3 votes")
    assert not any(item.is_alarming for item in scene.items)
    assert not partitions(scene)


@pytest.mark.parametrize(
    ("seconds", "clock", "expected", "votes"),
    [
        (600, "10\u00a0min", ("0 of 6 running", "lost"), "1 of 3 votes · no quorum"),
        (3660, "61\u00a0min", ("0 of 6 running", "forced"), "1 of 3 votes · forced quorum"),
        (7205, "2\u00a0h", ("6 of 6 running", "forced"), "1 of 3 votes · forced quorum"),
    ],
)
def test_status_clock_and_votes_follow_the_recovery(recovery, seconds, clock, expected, votes):
    scene = frame_at(recovery, seconds)

    assert (words(scene, "overview:clock")[1], status(scene), partitions(scene)) == (clock, expected, [votes])


def test_a_side_without_quorum_still_counts_the_witness_that_it_reaches():
    design = sample_project("quorum").design("two-plus-one-share")

    scene = frame_at(filmed(design, sequence("fail site:site-p", "wait 600")), 300)

    assert partitions(scene) == ["2 of 4 votes · no quorum"]


def test_lan_cut_shows_both_partitions():
    scene = frame_at(filmed(DESIGN, SCENARIOS["lan-cut"]), 60)

    assert partitions(scene) == ["2 of 3 votes · quorum", "1 of 3 votes · no quorum"]
    assert scene.by_key["partition:p1"].bounds.contains(scene.by_key["p2"].bounds)
    assert not scene.by_key["partition:p1"].bounds.overlaps(scene.by_key["s1"].bounds)


def test_links_to_a_lost_site_are_dead_from_the_first_step(recovery):
    scene = recovery[1].frame(Cue(1, 0, 0))
    links = (DESIGN.network_links[0], *DESIGN.replication_links, *DESIGN.san_links)  # one line stands for both LANs

    assert [link for link in links if not is_dead(scene.by_key[link.id])] == list(DESIGN.san_links)  # their ends say it


@pytest.mark.every_case
def test_a_journey_outlasts_a_short_step_and_is_over_when_its_beat_ends():
    design = build(Blueprint(2, 2, vms=6))
    loss = Scenario(id="loss", name="Loss", actions=(Action(kind=ActionKind.FAIL, target="node:p1"),))
    film = Film(design, run(design, loss), RULER, ENGLISH)

    def in_flight(cue):
        moving, still = film.frame(cue), film.frame(cue, reduced_motion=True)
        return sum(moving.by_key[vm.id] != still.by_key[vm.id] for vm in design.vms)

    cues = [film.cue_at(tenths / 10) for tenths in range(int(film.length_s * 10))]
    assert max(map(in_flight, cues)) > 1
    assert any(in_flight(cue) for cue in cues if film.timeline.steps[cue.step].kind is not StepKind.OWNER_CHANGED)
    assert not any(in_flight(film.step_cue(beat.steps[-1])) for beat in film.beats if beat.steps)


@pytest.mark.every_case
def test_every_frame_is_inside_the_bounds_and_has_unique_keys(recovery):
    timeline, overview = recovery

    for index in range(0, len(timeline.steps), 3):
        scene = overview.frame(Cue(1, index, timeline.times_us[index], 0.5))
        assert overview.bounds.contains(scene.bounds)
        assert len(scene.by_key) == len(scene.items)


@pytest.mark.every_case
def test_a_crowded_node_counts_its_vms_by_state():
    design = build(Blueprint(2, 2, vms=40))
    loss = Scenario(id="loss", name="Loss", actions=(Action(kind=ActionKind.FAIL, target="node:p1"),))
    timeline, overview = filmed(design, loss)
    own = len(design.vms_on("p2"))
    booting = next(at for at, step in enumerate(timeline.steps) if step.kind is StepKind.VM_BOOTING)

    first = overview.frame(Cue(1, 0, 0))

    assert words(first, "p1:more") == [f"{len(design.vms_on('p1'))} down"]
    named = sum(vm.id in first.by_key for vm in design.vms_on("p2"))
    assert 0 < named < own
    assert words(first, "p2:more") == [f"+{own - named}"]
    assert status(first)[0] == f"{40 - len(design.vms_on('p1'))} of 40 running"
    assert words(overview.frame(Cue(1, booting, 0)), "p2:more")[:2] == [f"{own} running,", "1 starting,"]


@pytest.mark.parametrize(
    ("width", "text"), [(200, "20 running, 20 starting"), (100, "20 of 40 running"), (70, "20 of 40")]
)
def test_a_count_is_shortened_to_fit(width, text):
    statuses = [VmStatus.RUNNING, VmStatus.PENDING] * 20

    marks = tally_marks(msg("{n} VMs", n=40), statuses, Rect(0, 0, width, 12), Lettering(RULER, ENGLISH))

    assert " ".join(one.text for one, _ in texts_of(marks)) == text


def test_a_frame_has_no_legend_and_lists_no_faults_while_there_are_none(recovery):
    keys = recovery[1].frame(Cue(0, -1, 0)).by_key

    assert {key for key in keys if "overview:" in key or "legend" in key} == {
        *(f"overview:status:{place}" for place in range(4)),
        "overview:clock",
    }


def test_states_differ_in_shape():
    assert len({vm_mark(status, 10).curve for status in VmStatus}) == len(VmStatus)


@pytest.mark.sweep
@pytest.mark.parametrize("nodes", [1, 3, 4, 16])
def test_a_film_fitted_to_the_window_is_readable(nodes):
    design = build(Blueprint(nodes, nodes, vms=4 * nodes))
    scenario = SCENARIOS["site-loss-and-failback"]
    timeline = run(design, scenario.evolve(design=design.id, actions=scenario.actions[:1]))
    film = Film(design, timeline, RULER, ENGLISH).fitted(1126, 480)

    texts = texts_of(film.frame(film.step_cue(len(timeline.steps) - 1)).marks)
    assert min(text.size * transform.a for text, transform in texts) * fitting_scale(film.bounds, 1126, 480) >= 11


@pytest.mark.every_case
def test_while_votes_are_counted_each_shows_on_its_voter_in_the_colour_of_its_side():
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025))
    timeline = run(design, sequence("fail node:s2+link:link-lan"))
    film = Film(design, timeline, FallbackRuler(), translator("en"))
    counting = next(beat for beat in film.beats if str(beat.title).startswith("The cluster still has a majority"))

    scene = film.frame(film.step_cue(counting.steps[-1]))

    def vote(voter_id):
        ground = next(mark for mark, _ in flattened(scene.by_key[f"vote:{voter_id}"].marks) if isinstance(mark, Path))
        return *words(scene, f"vote:{voter_id}"), ground.fill

    assert [vote(voter_id) for voter_id in ("p1", "p2", design.witness.id)] == [("1 vote", Role.ONLINE)] * 3
    assert (vote("s1"), vote("s2")) == (("1 vote", Role.FAILED), ("vote missing", Role.OFFLINE))
    assert partitions(scene) == ["3 of 5 votes · quorum", "1 of 5 votes · no quorum"]
    assert not any(key.startswith("vote:") for key in film.frame(film.step_cue(0)).by_key)


@pytest.mark.parametrize("language", ["en", "cs"])
def test_the_figures_of_a_large_cluster_stand_apart(language):
    design = build(Blueprint(3, 3, vms=120))
    failure = Scenario(id="s", name="s", sequence=(Action(kind=ActionKind.FAIL, target="node:p1"),))
    film = FilmOverview(design, run(design, failure), RULER, translator(language), options=DEFAULT_OPTIONS)

    scene = film.frame(Cue(0, -1, 0))

    (vms, left), (_, right) = (list(texts_in(scene.by_key[f"overview:status:{place}"]))[1] for place in range(2))
    assert not vms.cut
    assert right.x - left.right >= vms.size
