"""The user, the mirrored write and the proportions of a close-up."""

from functools import cache
from itertools import combinations, groupby, pairwise

import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, Translator
from designer.base.units import US_PER_S
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import bounds_of, text_bounds, texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.graphics.scene import Scene
from designer.engine.run import run
from designer.film.beat import Cue
from designer.film.film import Film
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.scenario import Action, Movement, MovementKind, Scenario
from designer.model.storage.catalogue import ACTIVECLUSTER, PEER_PERSISTENCE, S2D_CAMPUS, STORAGE_REPLICA
from tests.support.designs import changed_all
from tests.support.product_designs import design_on
from tests.support.scripts import fails
from tests.support.shipped import sample_project

CANVAS_WIDTH, CANVAS_HEIGHT = 1055, 470
LONG_NAMES = {
    "sites": "Datové centrum Žďár nad Sázavou, hala B",
    "nodes": "PRG-DC1-HYPERV-PRODUCTION-CLUSTER-NODE0",
    "arrays": "Dell PowerMax 2500 Praha Chodov, rack 1",
    "luns": "LUN_SQL_PRODUCTION_DATA_AND_LOGS_TIER1_",
    "vms": "sql-production-reporting-warehouse-eu-0",
}


@cache
def article() -> Design:
    return sample_project("article").design("two-plus-one")


def film_of(design: Design, to="s1", *actions: Action, kind=MovementKind.LIVE, language: Translator = ENGLISH) -> Film:
    scenario = Scenario(id="move", name="Move", movement=Movement(kind=kind, vm="vm-01", to=to), actions=actions)
    film = Film(design, run(design, scenario), BundledRuler(), language, with_finale=False)
    assert film.is_closeup
    return film


def cues(film: Film, per_second: int) -> list[Cue]:
    return [film.cue_at((number + 0.5) / per_second) for number in range(int(film.length_s * per_second))]


def words(scene: Scene, key: str) -> str:
    return " ".join(text.text for text, _ in texts_of(scene.by_key[key].marks))


def pings(scene: Scene) -> list[bool]:
    """Whether each ping is drawn as answered, from left to right. A cross has two strokes."""
    answers = {}
    for mark in scene.by_key["pings"].marks:
        for points in mark.curve.flattened():
            middle = (min(point.x for point in points) + max(point.x for point in points)) / 2
            answers[round(middle, 1)] = mark.fill is Role.ONLINE
    return [answers[x] for x in sorted(answers)]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("kind", "actions"),
    [(MovementKind.LIVE, ()), (MovementKind.QUICK, ()), (MovementKind.LIVE, (fails("node:s1", 313),))],
)
def test_the_pings_are_answered_except_in_the_outages_of_the_run(kind, actions):
    film = film_of(article(), "s1", *actions, kind=kind)
    (outage,) = film.timeline.ended_outages
    seen = set()

    for cue in cues(film, 4):
        shown = pings(film.frame(cue))
        last_s = cue.time_us // US_PER_S
        seconds = range(last_s - len(shown) + 1, last_s + 1)
        assert len(shown) >= 10
        assert shown == [not outage.start_us <= second * US_PER_S < outage.end_us for second in seconds], cue
        seen.update(shown)

    assert seen == {True, False}


@pytest.mark.every_case
def test_the_line_of_the_user_changes_sides_when_the_vm_resumes():
    film = film_of(article())

    def look(cue: Cue) -> tuple[str, Role]:
        drawn = film.frame(cue).by_key
        side = "p1" if drawn["user:line"].bounds.x < drawn["user"].bounds.x else "s1"
        return side, drawn["user:line"].marks[0].stroke.role

    looks = [shown for shown, _ in groupby(map(look, cues(film, 4)))]

    assert looks == [("p1", Role.ONLINE), ("p1", Role.FAILED), ("s1", Role.ONLINE)]


def trips(film: Film) -> list[list[str]]:
    """For each time in which a write travels, what it does, as "write down" or "confirmed left"."""

    def place(cue: Cue) -> tuple[str, Point] | None:
        scene = film.frame(cue)
        return (words(scene, "write"), scene.by_key["write"].bounds.centre) if "write" in scene.by_key else None

    found = []
    for travels, group in groupby(map(place, cues(film, 20)), key=bool):
        places, moves = list(group), []
        for (word, before), (later_word, after) in pairwise(places) if travels else ():
            across, down = after.x - before.x, after.y - before.y
            is_straight = word == later_word and (abs(across) < 0.1) != (abs(down) < 0.1)
            if is_straight and abs(across + down) < 25:
                direction = ("right", "left")[across < 0] if abs(across) > 0.1 else ("down", "up")[down < 0]
                moves.append(f"{word} {direction}")
        if travels:
            found.append([move for move, _ in groupby(moves)])
    return found


@pytest.mark.every_case
@pytest.mark.parametrize("product", [None, ACTIVECLUSTER, S2D_CAMPUS], ids=["article", "active-active", "pool"])
def test_a_write_goes_to_the_mirror_and_back_and_turns_with_the_vm(product):
    before, after = trips(film_of(design_on(product) if product else article()))

    assert before[:4] == ["write down", "write right", "confirmed left", "confirmed up"]
    assert after[:4] == ["write down", "write left", "confirmed right", "confirmed up"]


@pytest.mark.every_case
def test_an_asynchronous_write_is_confirmed_before_it_is_copied():
    film = film_of(changed_all(article(), "luns", mode=ReplicationMode.ASYNC, state=PairState.CONSISTENT), "p2")

    assert trips(film)[0][:4] == ["write down", "confirmed up", "write right", "write down"]
    assert "every write" not in words(film.frame(film.rest_cue(0)), "mirroring")


@pytest.mark.every_case
def test_a_redirected_write_goes_to_the_owner_of_the_volume_first():
    _, after = trips(film_of(design_on(STORAGE_REPLICA)))

    assert [move for move in after if move.endswith(("left", "right"))][:2] == ["write left", "write right"]


@pytest.mark.every_case
def test_storage_replica_sends_no_write_to_a_failed_node():
    film = film_of(design_on(STORAGE_REPLICA), "s1", fails("node:s1", 5))
    first, last = (film.frame(film.cue_at(screen_s)).by_key for screen_s in (0, film.length_s))

    assert first["lun-01:replication"].bounds.overlaps(first["s1"].bounds, 2)
    assert not last["lun-01:replication"].bounds.overlaps(last["s1"].bounds, 2)


@pytest.mark.every_case
def test_a_write_to_a_single_array_has_no_mirror():
    film = film_of(sample_project("stretch-or-replicate").design("three-plus-zero"), "p2")

    assert {move for trip in trips(film) for move in trip} == {"write down", "confirmed up"}
    assert "mirroring" not in film.frame(film.rest_cue(0)).by_key


@pytest.mark.every_case
@pytest.mark.parametrize("actions", [(), (fails("link:link-replication", 180),)], ids=["pause", "cut"])
def test_a_write_travels_only_while_the_vm_runs_and_is_mirrored(actions):
    film = film_of(article(), "s1", *actions)
    seen = set()

    for cue in cues(film, 4):
        state, scene = film.timeline.state_after(cue.step), film.frame(cue)
        is_cut = bool(actions) and any(
            step.subject == "link-replication" for step in film.timeline.steps[: cue.step + 1]
        )
        travels = "write" in scene.by_key
        assert travels == (state.vm("vm-01").down_since_us is None and not is_cut), cue
        assert not (is_cut and "every write" in words(scene, "mirroring"))
        seen.add(travels)

    assert seen == {True, False}


@pytest.mark.every_case
@pytest.mark.parametrize("product", [None, STORAGE_REPLICA, PEER_PERSISTENCE], ids=["article", "replica", "standby"])
def test_a_travelling_write_touches_no_card_or_label(product):
    film = film_of(design_on(product) if product else article())
    keys = ("p1", "s1", "array-p", "array-s", "mirroring", "redirected:label")

    for cue in (film.cue_at(0), *cues(film, 5)):
        drawn = film.frame(cue).by_key
        if "write" in drawn:
            marks = [mark for key in keys if key in drawn for mark in drawn[key].marks]
            assert not any(drawn["write"].bounds.overlaps(bounds_of((mark,))) for mark in marks), cue


def test_with_reduced_motion_the_write_stands_on_the_line_to_the_mirror():
    film = film_of(article())
    scenes = [film.frame(film.cue_at(screen_s), reduced_motion=True) for screen_s in (0.1, 0.7, 1.3)]

    (place,) = {scene.by_key["write"].bounds for scene in scenes}

    assert place.overlaps(scenes[0].by_key["lun-01:replication"].bounds)


def with_long_names(design: Design) -> Design:
    for collection, stem in LONG_NAMES.items():
        elements = getattr(design, collection)
        renamed = tuple(element.evolve(name=f"{stem}{number % 10}") for number, element in enumerate(elements))
        design = design.evolve(**{collection: renamed})
    return design


@pytest.mark.every_case
@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize(
    ("product", "to"),
    [(None, "s1"), (None, "p2"), (ACTIVECLUSTER, "s1"), (PEER_PERSISTENCE, "s1"), (STORAGE_REPLICA, "s1")],
    ids=["article", "local", "active-active", "standby", "replica"],
)
def test_with_long_names_the_picture_fills_the_canvas_and_the_names_are_whole(product, to, language):
    design = with_long_names(design_on(product) if product else article())
    film = film_of(design, to, language=translator(language))
    scale = min(CANVAS_WIDTH / film.bounds.width, CANVAS_HEIGHT / film.bounds.height)
    scene = film.frame(film.cue_at(film.length_s))
    texts = [(text, transform.apply_to_rect(text_bounds(text))) for text, transform in texts_of(scene.marks)]
    written = "".join(text.text for text, _ in texts).replace(" ", "")
    named = (*design.sites[:2], *design.nodes, *design.arrays, design.vm("vm-01"), design.lun("lun-01"))

    assert film.bounds.width * scale >= 1045
    assert min(text.size for text, _ in texts) * scale >= 10.4
    assert [element.name for element in named if element.name.replace(" ", "") not in written] == []
    assert not [(a.text, b.text) for (a, first), (b, second) in combinations(texts, 2) if first.overlaps(second)]
    assert film.bounds.contains(scene.bounds)
