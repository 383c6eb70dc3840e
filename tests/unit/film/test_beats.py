"""Beats, captions, pacing and the finale of a film."""

from itertools import accumulate, groupby, pairwise

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, bounds_of, texts_of
from designer.drawing.graphics.ruler import ELLIPSIS, BundledRuler
from designer.drawing.graphics.scene import Scene
from designer.engine.kernel.state import Phase
from designer.engine.run import run
from designer.film.beat import BeatKind, Cue
from designer.film.film import Film
from designer.film.finale import finale_caption
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.model.storage.catalogue import ACTIVECLUSTER
from tests.support.product_designs import design_on
from tests.support.scripts import fails, moves
from tests.support.shipped import sample_project

PROJECT = sample_project("article")
DESIGNS = {design.id: design for design in PROJECT.designs}
DESIGN = DESIGNS["two-plus-one"]


def film_of(movement: Movement | None, *actions: Action, design: Design = DESIGN) -> Film:
    scenario = Scenario(id="film", name="Film", movement=movement, actions=actions)
    return Film(design, run(design, scenario), BundledRuler(), ENGLISH)


def titles(film: Film) -> list[str]:
    return [str(beat.title).replace("\u00a0", " ") for beat in film.beats]


def words(scene: Scene) -> str:
    return " ".join(text.text for text, _ in texts_of(scene.marks))


def screen_seconds(film: Film, *phases: Phase) -> float:
    return sum(
        beat.length_s for beat in film.beats if beat.steps and film.timeline.steps[beat.steps[0]].phase in phases
    )


@pytest.fixture(scope="module")
def migration() -> Film:
    return film_of(moves())


@pytest.mark.parametrize(
    ("movement", "actions", "closing"),
    [
        (moves(to="p2"), (), "sql-01 is now on P2"),
        (moves(MovementKind.QUICK), (), "sql-01 is now on S1"),
        (moves(MovementKind.MOVE), (), "sql-01 is now on S1"),
        (Movement(kind=MovementKind.DRAIN, node="p1"), (), "All VMs are running, 3 of them on other servers"),
        (Movement(kind=MovementKind.FAILBACK), (), "All VMs are running on their original servers"),
        (
            moves(),
            (Action(kind=ActionKind.CANCEL, target="movement", at_ms=5000),),
            "sql-01 stays on P1",
        ),
        (moves(), (fails("node:p1", 5),), "All VMs are running, 3 of them on other servers"),
        (None, (fails("node:p1"),), "The VMs recovered automatically"),
        (None, (fails("site:site-p"),), "All VMs are down"),
        (None, (), "All VMs are running on their original servers"),
    ],
)
def test_every_run_is_narrated_in_order_from_opening_to_outcome(
    movement: Movement | None, actions: tuple[Action, ...], closing: str
) -> None:
    film = film_of(movement, *actions)
    cues = [film.cue_at(tick / 50) for tick in range(-1, int(film.length_s * 50) + 3)]

    assert (film.beats[0].kind, titles(film)[-1]) == (BeatKind.OPENING, closing)
    assert film.finale is None
    assert film.length_s < 60
    assert [step for beat in film.beats for step in beat.steps] == list(range(len(film.timeline.steps)))
    assert {cue.step for cue in cues} == set(range(-1, len(film.timeline.steps)))
    assert all(a.step <= b.step and a.time_us <= b.time_us and a.beat <= b.beat for a, b in pairwise(cues))
    assert (cues[0].progress, cues[-1].progress) == (0, 1)


def test_screen_time_is_the_inverse_of_cue_at(migration: Film) -> None:
    for index, step in enumerate(migration.timeline.steps):
        for time_us in (step.time_us, step.time_us + step.duration_us // 2, step.end_us):
            cue = migration.cue_at(migration.screen_time(index, time_us))

            assert (cue.step, cue.time_us) == (index, time_us)


def test_the_blackout_gets_more_screen_time_than_the_copying(migration: Film) -> None:
    blackout = (Phase.STOP_AND_COPY, Phase.OFFLINE, Phase.ROLE_CHANGE, Phase.ONLINE, Phase.RESUME)
    steps = [index for index, step in enumerate(migration.timeline.steps) if step.phase in blackout]

    assert 40 < migration.length_s < 50
    assert screen_seconds(migration, *blackout) >= screen_seconds(migration, Phase.MEMORY)
    assert min(migration.screen_time(index + 1) - migration.screen_time(index) for index in steps) > 0.4


def resources_at_rest(film: Film) -> list[tuple[str, set[str]]]:
    """Return the owner and the online resources wherever Next stops, without repetitions."""
    groups = (film.timeline.state_after(film.rest_cue(beat).step).group_of("vm-01") for beat in range(len(film.beats)))
    return [shown for shown, _ in groupby((group.owner, set(group.online)) for group in groups)]


STACK = ["Virtual Machine", "Virtual Machine Configuration", "Physical Disk", "Cluster Enabler"]
GOING_OFFLINE = [("p1", set(STACK[count:])) for count in range(5)]


def test_next_takes_one_resource_offline_at_a_time_and_brings_them_online_in_reverse(migration: Film) -> None:
    coming_online = [("s1", set(STACK[count:])) for count in range(4, -1, -1)]

    assert resources_at_rest(migration) == GOING_OFFLINE + coming_online


def test_a_rollback_brings_one_resource_online_at_a_time() -> None:
    film = film_of(moves(), fails("link:link-replication", 307.1))

    assert resources_at_rest(film) == GOING_OFFLINE + GOING_OFFLINE[-2::-1]


@pytest.mark.parametrize("kind", [MovementKind.LIVE, MovementKind.QUICK, MovementKind.MOVE])
def test_the_times_of_the_steps_add_up_to_the_migration(kind: MovementKind) -> None:
    film = film_of(moves(kind))
    steps = film.beats[1:-1]

    assert [film.rest_cue(beat).time_us for beat in film.script.beats_of(0)] == list(
        accumulate(beat.duration_us for beat in steps)
    )
    assert steps[-1].time_us == film.timeline.total_us
    assert all(beat.why is not None for beat in steps)


def test_the_bar_in_true_scale_has_the_pause_where_the_run_has_it(migration: Film) -> None:
    paused_us = next(step.time_us for step in migration.timeline.steps if step.phase is Phase.STOP_AND_COPY)
    resumed_us = paused_us + migration.timeline.blackout_us

    assert [(part.start_us, part.end_us, part.role) for part in migration.scale] == [
        (0, paused_us, Role.ONLINE),
        (paused_us, resumed_us, Role.PENDING),
        (resumed_us, migration.timeline.total_us, Role.ONLINE),
    ]


def test_like_steps_of_many_vms_are_one_beat() -> None:
    narrated = titles(film_of(None, fails("node:p1")))

    assert narrated[1:-1] == [
        "Failure: server P1",
        "3 VMs go down with P1",
        "P2 and S1 hear nothing from P1 for 5 s",
        "The cluster still has a majority, so it carries on",
        "3 VMs start on P2",
        "3 VMs run again after 1.2 min to 1.3 min",
    ]


@pytest.mark.every_case
def test_the_runbook_of_a_site_loss_is_narrated_in_one_beat_for_each_action() -> None:
    scenario = next(scenario for scenario in PROJECT.scenarios if scenario.id == "site-loss-and-failback")
    film = Film(DESIGN, run(DESIGN, scenario), BundledRuler(), ENGLISH)
    narrated = titles(film)

    assert [title for title in narrated if "administrator" in title] == [
        "An administrator forces the cluster to start on S1",
        "An administrator switches 6 volumes over to CLARiiON S",
        "An administrator restarts the copying of 6 volumes",
    ]
    assert narrated[-2:] == [
        "6 VMs move to P1 and P2 in 12 min, without a restart",
        "All VMs are running on their original servers",
    ]
    assert film.length_s < 95


def test_a_rejected_resumption_is_not_described_as_done() -> None:
    resume = Action(kind=ActionKind.REPAIR, target="pair:lun-01", at_ms=60_000)

    assert "administrator restarts the copying" not in " ".join(titles(film_of(None, fails("array:array-s"), resume)))


def test_a_design_without_vms_says_so() -> None:
    empty = DESIGN.evolve(vms=(), groups=())

    assert titles(film_of(None, fails("node:p2"), design=empty))[0] == "The design has no VMs"


def test_the_finale_closes_a_migration_to_the_other_site(migration: Film) -> None:
    scene = migration.captioned(migration.cue_at(migration.length_s))

    assert migration.finale is not None
    assert migration.bounds.contains(migration.finale.bounds)
    assert migration.captioned_bounds.contains(scene.bounds)
    assert "Same site: P2" in words(scene)
    assert "Storage switchover *" in words(scene)
    assert "Memory copy *" not in words(scene)
    assert "takes only" in words(scene)
    assert ELLIPSIS not in words(scene)


def test_a_migration_that_takes_no_longer_across_sites_ends_on_the_picture() -> None:
    """On active-active arrays no storage changes roles, so every part takes as long as within the site."""
    film = film_of(moves(), design=design_on(ACTIVECLUSTER))

    assert film.comparison is not None
    assert film.finale is None


@pytest.mark.parametrize(("dirty_mib_s", "has_chart"), [(0.0, False), (20.0, True)])
def test_a_single_round_gets_no_chart(dirty_mib_s: float, *, has_chart: bool) -> None:
    design = DESIGN.evolve(vms=tuple(vm.evolve(dirty_mib_s=dirty_mib_s) for vm in DESIGN.vms))

    assert ("Memory sent per round" in words(film_of(moves(), design=design).finale)) is has_chart


def test_a_site_with_one_node_is_compared_with_an_assumed_twin() -> None:
    finale = film_of(moves(), design=DESIGNS["one-plus-one"]).finale

    assert finale is not None
    assert "a twin of P1 is assumed" in words(finale)


def test_a_slow_role_swap_is_not_called_a_small_difference(migration: Film) -> None:
    timings = DESIGN.cluster.timings
    slow = timings.evolve(role_change_ms=timings.role_change_ms + 30_000)
    film = film_of(moves(), design=DESIGN.evolve(cluster=DESIGN.cluster.evolve(timings=slow)))

    assert titles(migration)[-1] == "Migrating to the other site takes only 7.5 s longer"
    assert titles(film)[-1] == "Migrating to the other site takes 38 s longer"


def test_equal_blackouts_are_called_the_same() -> None:
    _, text = finale_caption(film_of(moves(), design=design_on(ACTIVECLUSTER)).comparison)

    assert str(text).endswith(", the same as within the site.")


def test_an_exported_migration_has_the_bar_in_true_scale_under_the_picture(migration: Film) -> None:
    exported = migration.for_slide()
    half_way = exported.frame(Cue(3, 5, migration.timeline.total_us // 2)).by_key
    whole, pause = (bounds_of([mark]) for mark in half_way["scale"].marks if isinstance(mark, Path))

    assert pause.width / whole.width == pytest.approx(8.8 / 316.25, rel=0.02)
    assert half_way["scale:now"].bounds.centre.x == pytest.approx(whole.centre.x, abs=1)
    assert migration.bounds.bottom <= whole.y < exported.bounds.bottom
    assert "scale" not in migration.fitted(1000, 500, has_status=False).frame(Cue(0, -1, 0)).by_key
