"""What an active-active array may base its decision on, and which array is preferred."""

from collections import defaultdict
from itertools import combinations

import pytest

from designer.analysis.availability.logic.bdd import Bdd
from designer.analysis.availability.logic.connectivity import Connectivity
from designer.analysis.availability.logic.losses import ElementStates
from designer.analysis.caveats import caveats
from designer.analysis.rules.active_active import preferences_differ
from designer.infrastructure.storage.arbitration import reaches_mediator
from designer.infrastructure.topology.links import arrays_connected
from designer.model.design import Design
from designer.model.storage.catalogue import OFFERED
from designer.planning.storage_choice import MediatorPlace
from designer.resilience.cluster.array_race import favoured_arrays
from designer.resilience.cluster.fault_syntax import down_by, parse_target
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed_all, with_settings
from tests.support.scripts import fails, ran, repairs
from tests.unit.engine.cluster.test_mediator import LINK, NETAPP, PURE, P, S, metro, serving
from tests.unit.engine.test_agreement import same_end

ACTIVE_ACTIVE = [product.id for product in OFFERED if product.arbitration is not None]
ALL_LINKS = f"{LINK}+link:link-lan"
SEPARATING = (LINK, "array:array-p", "array:array-s", "site:site-p", "site:site-s")
BESIDE = ("mediator", "link:link-lan", "link:path-p", "link:path-s")
AT_ONCE = ["+".join((loss, *more)) for loss in SEPARATING for size in range(3) for more in combinations(BESIDE, size)]
IN_TURN = [f"{first}>{loss}" for first in BESIDE for loss in SEPARATING]


def observed(design: Design, event: str, array: str) -> tuple[object, ...] | None:
    """Whether the array has its peer and the mediator after each instant; None if it has failed itself.

    It learns whether its peer reaches the mediator only from one of the two.
    """
    lun, losses, seen = design.luns[0], (), []
    for instant in parse_target(event, design):
        losses += instant
        down = down_by(design, losses)
        if array in down.arrays:
            return None
        has_peer, has_mediator = arrays_connected(design, down, lun), reaches_mediator(design, down, array)
        peer_has_mediator = (has_peer or has_mediator) and reaches_mediator(design, down, lun.other_store(array))
        seen.append((has_peer, has_mediator, peer_has_mediator))
    return tuple(seen)


def by_evaluator(design: Design, event: str) -> set[str]:
    pair = row(design, event).verdict.after.pairs[0]
    return set() if pair.halted else {pair.writable}


def by_engine(design: Design, event: str) -> set[str]:
    return serving(ran(design, None, fails(event)))


def by_bdd(design: Design, event: str) -> set[str]:
    diagram, lun, (losses,) = Bdd(), design.luns[0], parse_target(event, design)
    lost = ElementStates(design, diagram, [(diagram.down(at), (loss,)) for at, loss in enumerate(losses)])
    access = Connectivity(design, diagram, lost).access

    def holding(conditions):
        return {key for key, when in conditions.items() if diagram.value(when, lambda _: True)}

    (favoured,) = holding(favoured_arrays(access.reach, lun, lun.writable_array))
    return holding(access.mediation.winners(lun, favoured)) - {None}


@pytest.mark.slow
@pytest.mark.parametrize("product", ACTIVE_ACTIVE)
@pytest.mark.parametrize("place", [MediatorPlace.THIRD, MediatorPlace.PRIMARY, MediatorPlace.SECONDARY])
@pytest.mark.parametrize(
    ("decide", "events"),
    [
        pytest.param(by_evaluator, AT_ONCE + IN_TURN, id="evaluator"),
        pytest.param(by_engine, AT_ONCE + IN_TURN, id="engine", marks=pytest.mark.slow),
        pytest.param(by_bdd, AT_ONCE, id="bdd"),
    ],
)
def test_events_that_look_the_same_to_an_array_end_the_same_for_it(product, place, decide, events):
    design = metro(product, mediator=place, side=1)
    endings = defaultdict(dict)

    for event in events:
        arrays = decide(design, event)
        for array in design.luns[0].arrays:
            if (seen := observed(design, event, array)) is not None:
                endings[array, seen][array in arrays] = event

    assert [found for found in endings.values() if len(found) > 1] == []
    assert {serves for found in endings.values() for serves in found} == {True, False}


def test_the_cautious_result_is_marked():
    design = metro(NETAPP, mediator=MediatorPlace.SECONDARY)

    assert "vendor should confirm" in str(row(design, "site:site-s").verdict.reason)
    assert "metro-isolated-array" in {caveat.id for caveat in caveats(design)}


@pytest.mark.parametrize(("product", "arrays"), [(PURE, P), (NETAPP, S)])
def test_a_pods_preference_outlasts_a_failover_but_netapps_survivor_becomes_preferred(product, arrays):
    outage = (fails("array:array-p"), repairs("array:array-p", 600))

    timeline = ran(metro(product), None, *outage, fails(ALL_LINKS, 7200))

    assert serving(timeline) == arrays
    assert bool(timeline.still_down) is (arrays == S)
    assert not timeline.violations


def without_preference(site: str = "site-p") -> Design:
    return with_settings(changed_all(metro(PURE), "luns", no_preference=True), "quorum", preferred_site=site)


@pytest.mark.parametrize(("site", "arrays"), [("site-p", S), ("site-s", P)])
def test_without_a_preference_the_array_away_from_the_cluster_wins_the_race(site, arrays):
    design = without_preference(site)

    assert [decide(design, ALL_LINKS) for decide in (by_evaluator, by_engine, by_bdd)] == [arrays] * 3
    assert ran(design, None, fails(ALL_LINKS)).outcome == "stopped"
    assert "worse ending" in str(row(design, ALL_LINKS).verdict.reason)
    assert "no array is preferred" in str(next(preferences_differ(design)).message)


@pytest.mark.parametrize("array", ["array:array-p", "array:array-s"])
def test_without_a_preference_only_the_mediator_makes_the_loss_of_either_array_safe(array):
    design = without_preference()

    assert row(design, array).verdict.outcome == "N"
    assert row(design, f"mediator>{array}").verdict.outcome == "M-T"


@pytest.mark.slow
def test_engine_and_evaluator_agree_without_a_preference():
    same_end(without_preference())


def test_arrays_that_do_not_race_always_have_a_preference():
    assert by_evaluator(changed_all(metro(NETAPP), "luns", no_preference=True), ALL_LINKS) == P
