"""A failure is told in phases that each occur once."""

from itertools import groupby

import pytest

from designer.base.texts import ENGLISH
from designer.engine.kernel.state import VmCondition
from designer.engine.run import run
from designer.film.captions.topics import FilmPhase
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import ACTIVECLUSTER, OFFERED
from tests.support.film_beats import beats_of, told_phases
from tests.support.product_designs import design_on

PRODUCTS = pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)


def failed(design, target):
    return run(design, Scenario(id="run", name="Run", actions=(Action(kind=ActionKind.FAIL, target=target),)))


def phases(design, timeline):
    return [phase for phase, _ in groupby(told_phases(design, timeline))]


def test_a_site_loss_has_four_phases():
    design = design_on(ACTIVECLUSTER)
    timeline = failed(design, "site:site-p")

    assert phases(design, timeline) == [FilmPhase.DETECTION, FilmPhase.QUORUM, FilmPhase.WAITING, FilmPhase.START]


@pytest.mark.sweep(every=5)
@PRODUCTS
def test_each_phase_of_a_site_loss_has_one_caption(product):
    design = design_on(product)
    timeline = failed(design, "site:site-p")
    told = told_phases(design, timeline)

    assert 3 <= len(phases(design, timeline)) <= 5
    assert [told[beat.steps[0]] for beat in beats_of(design, timeline) if beat.steps] == phases(design, timeline)


@pytest.mark.sweep(every=5)
@PRODUCTS
def test_no_failure_stutters_or_says_too_early_that_vms_run(product):
    design = design_on(product)
    lan = "+".join(f"link:{link.id}" for link in design.network_links)
    for target in ("site:site-p", "node:p1", lan, *(f"array:{array.id}" for array in design.arrays[:1])):
        timeline = failed(design, target)

        assert len(phases(design, timeline)) == len(set(phases(design, timeline))), target
        for beat in beats_of(design, timeline):
            if " again" in ENGLISH.render(beat.title):
                first = timeline.steps[beat.steps[0]]
                assert (len(beat.steps), first.state.vm(first.subject).condition) == (1, VmCondition.RUNNING)
