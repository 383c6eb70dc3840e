"""On every storage product, the BDDs agree with the failure evaluator, and SCRAM and Monte Carlo with the BDDs."""

import shutil

import pytest

from designer.analysis.availability.assess import Study
from designer.analysis.availability.logic import symmetry
from designer.analysis.availability.monte_carlo import _steps, estimate
from designer.analysis.availability.open_psa import open_psa
from designer.assets.reliability import reliability
from designer.model.policy import WithoutMediator
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import HostPaths
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from tests.support.designs import changed, changed_all, with_settings
from tests.support.pool_designs import campus, on_site_pools, stretch
from tests.support.scram import scram_probability
from tests.support.storage_findings import on
from tests.support.switched import SWITCHED
from tests.support.whole_runs import assess
from tests.unit.analysis.availability.logic.test_structure import (
    assert_agrees_up_to,
)


def across(design):
    """The second VM runs at the secondary site."""
    return changed(design, "vms", design.vms[1].id, node=design.nodes[-1].id)


def tight(design):
    return changed_all(design, "nodes", memory_mib=design.nodes[0].memory_mib - design.nodes[0].available_mib + 6000)


def both_stop(design):
    return with_settings(design, "generic_arrays", without_mediator=WithoutMediator.BOTH_STOP)


DESIGNS = {
    **{one.id: lambda one=one: on(one.id, (2, 1) if one.array else (1, 1)) for one in OFFERED},
    "replica, VM away from its volume": lambda: across(on("storage-replica")),
    "replica, short of memory": lambda: tight(on("storage-replica", (1, 1))),
    "local paths": lambda: across(on("activecluster", paths=HostPaths.LOCAL)),
    "mediator in the cloud": lambda: across(on("activecluster", (1, 1), mediator=MediatorPlace.CLOUD)),
    "mediator at the primary site": lambda: on("activecluster", (1, 1), mediator=MediatorPlace.PRIMARY),
    "mediator at the secondary site": lambda: on("powerstore-metro", (1, 1), mediator=MediatorPlace.SECONDARY),
    "mediator on its own storage": lambda: changed_all(on("activecluster", (1, 1)), "mediators", hosted_by="vm-01"),
    "pause beyond the disk timeout": lambda: with_settings(on("activecluster", (1, 1)), "timings", io_pause_ms=300_000),
    "no mediator": lambda: on("snapmirror-active-sync", (1, 1), mediator=MediatorPlace.NONE),
    "both stop, with a mediator": lambda: both_stop(on("active-active", (1, 1))),
    "both stop, no mediator": lambda: both_stop(on("active-active", (1, 1), mediator=MediatorPlace.NONE)),
    "no preference": lambda: changed_all(on("activecluster", (1, 1)), "luns", no_preference=True),
    "no preference, no mediator": lambda: changed_all(
        on("activecluster", (1, 1), mediator=MediatorPlace.NONE), "luns", no_preference=True
    ),
    "mirrored witness disk": lambda: across(on("activecluster", (1, 1), WitnessPlace.DISK)),
    "share at the primary site": lambda: on("activecluster", (1, 1), WitnessPlace.PRIMARY),
    "active-active, short of memory": lambda: tight(on("activecluster", (1, 1))),
    "two copies on 2+2": lambda: across(on("s2d-campus", copies=2)),
    "four copies on 2+2": lambda: across(on("s2d-campus", copies=4)),
    "a pool at each site, 2+2": lambda: across(stretch()),
    "a pool at each site, 3+3": lambda: stretch(3),
    "four copies on 1+1": lambda: campus(1, 4),
    "pool, short of memory": lambda: tight(on("s2d-campus", copies=4)),
    "pool, unequal drives": lambda: changed(on("s2d-campus", copies=4), "nodes", "node-p1", drives=9),
    "a nested pool at one site": lambda: on_site_pools(2, copies=4),
    "a pool of four servers at one site": lambda: on_site_pools(4),
    **SWITCHED,
}


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGNS)
def test_bdd_agrees_with_the_evaluator_on_single_double_and_random_failures(name):
    assert_agrees_up_to(DESIGNS[name](), depth=2, random_count=60)


@pytest.mark.sweep
@pytest.mark.skipif(shutil.which("scram") is None, reason="SCRAM is not installed (apt-get install scram)")
@pytest.mark.parametrize("name", ["storage-replica", "activecluster", "mirrored witness disk", "four copies on 2+2"])
def test_scram_comes_to_the_same_probability(name, tmp_path):
    study = Study(DESIGNS[name](), reliability())
    tree = tmp_path / "tree.xml"
    tree.write_text(open_psa(study), encoding="utf-8")

    assert scram_probability(tmp_path, tree) == pytest.approx(study.exact()[0], rel=5e-6)


@pytest.mark.slow
@pytest.mark.parametrize("product", ["storage-replica", "activecluster", "s2d-campus"])
def test_symmetric_nodes_give_the_result_of_all_nodes(product, monkeypatch):
    design = on(product, (3, 3))
    each = Study(design, reliability()).solve()
    monkeypatch.setattr(symmetry, "FEWEST", 2)
    study = Study(design, reliability())

    assert len(study.lived.blocks) == 2
    assert study.solve().minutes.total == pytest.approx(each.minutes.total, rel=1e-3)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["storage-replica", "mediator at the primary site", "two copies on 2+2"])
def test_monte_carlo_confirms_the_exact_probability(name):
    study = Study(DESIGNS[name](), reliability())

    found = estimate(study, events=500_000)

    assert found.ci_low <= study.exact()[0] <= found.ci_high


@pytest.mark.slow
def test_a_mediator_makes_the_loss_of_the_preferred_array_harmless():
    def single_points(place):
        found = assess(on("snapmirror-active-sync", mediator=place), reliability())
        return {variable for cause in found.single_points for variable in cause.ids}

    assert "array-p" in single_points(MediatorPlace.NONE) - single_points(MediatorPlace.THIRD)


def test_four_copies_are_more_available_than_two():
    two, four = (Study(on("s2d-campus", copies=copies), reliability()) for copies in (2, 4))

    assert four.exact()[0] < two.exact()[0]
    assert not {"array", "switch", "host-bus-adapter"} & {part.kind for part in two.wiring.parts}


def test_monte_carlo_tells_the_single_failures_of_a_very_large_design_apart():
    steps, most = _steps(5000)

    assert (len({int(step) >> 40 for step in steps[::2]} - {0}), most) == (5000, 1)
