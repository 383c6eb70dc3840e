"""Two clusters, each on a Storage Spaces Direct pool of its own: the run and its pictures."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.placement import places_of
from designer.drawing.overlays.overlay import condition_at
from designer.drawing.symbols.display_state import Health
from designer.drawing.views.view import compose_view
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import run
from designer.film.film import Film
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.scenario import Movement, MovementKind
from designer.model.view import View
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from tests.support.designs import changed
from tests.support.pictures import RULER, texts_in
from tests.support.unstretched import script


def pooled(secondary):
    storage = StorageChoice(product_named("hyper-v-replica-s2d"), copies=3)
    return build(advised(Blueprint(3, secondary, WitnessPlace.CLOUD, vms=4, era=Era.W2025, storage=storage)))


DESIGN = pooled(3)
PRIMARY, STANDBY = (pool.id for pool in DESIGN.pools)


def kinds(*events):
    return [step.kind for step in run(DESIGN, script(*events)).steps]


def words(scene):
    return " ".join(text.text for item in scene.items for text, _ in texts_in(item)).replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("events", "healths"),
    [
        (("drive:s1",), [Health.UP, Health.UP]),
        (("node:p1",), [Health.PENDING, Health.UP]),
        (("node:s1", "node:s2@600"), [Health.UP, Health.DOWN]),
        (("node:p1", "node:p2@600"), [Health.DOWN, Health.UP]),
    ],
)
def test_each_pool_of_three_nodes_survives_one_of_them_but_not_two(events, healths):
    timeline = run(DESIGN, script(*events))
    shown = condition_at(DESIGN, timeline.at(timeline.total_us))

    assert [shown.health_of(PRIMARY), shown.health_of(STANDBY)] == healths
    assert not timeline.violations
    assert not any("rack" in ENGLISH.render(step.why) for step in timeline.steps)


def test_a_repair_of_the_pool_does_not_delay_the_news_of_unprotected_vms():
    narrated = kinds("drive:p2", "node:p1@5")

    assert narrated.index(StepKind.REPLICA_RESYNC_DUE) < narrated.index(StepKind.POOL_REPAIRED)


def test_the_old_copies_are_kept_off_when_their_pool_returns():
    narrated = kinds("site:site-p", "+failover@1800", "+site:site-p@9000")

    assert narrated.index(StepKind.POOL_ONLINE) < narrated.index(StepKind.OLD_COPIES_KEPT_OFF)


def test_the_closeup_counts_the_volumes_of_a_pool():
    timeline = run(DESIGN, script(Movement(kind=MovementKind.LIVE, vm="vm-01", to="p2")))
    film = Film(DESIGN, timeline, RULER, ENGLISH)

    assert f"+ {len(DESIGN.luns) - 1} volumes" in words(film.frame(film.step_cue(0)))


@pytest.mark.parametrize("view", [View.OVERVIEW, View.STORAGE])
def test_the_standby_shows_the_volumes_of_its_pool_or_the_drives_of_its_host(view):
    host = changed(pooled(1), "nodes", "s1", drives=6, drive_gib=894)

    assert "CSV-01-Replica" in words(compose_view(DESIGN, view, RULER, ENGLISH))
    assert "6 × 0.96 TB" in words(compose_view(host, view, RULER, ENGLISH))


def test_a_site_grows_round_its_pool():
    low = DESIGN.layout.place_of("site-p").evolve(height=240)
    placing = places_of(DESIGN.evolve(layout=DESIGN.layout.with_places(low)))

    assert placing.cards[PRIMARY].bottom < placing.sites["site-p"].bottom
