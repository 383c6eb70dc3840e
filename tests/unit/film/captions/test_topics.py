"""A failure is narrated in phases that each occur once."""

from itertools import groupby

import pytest

from designer.base.texts import ENGLISH
from designer.engine.kernel.state import VmCondition
from designer.engine.run import run
from designer.film.captions.topics import FilmPhase
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import OFFERED
from tests.support.film_beats import beats_of, narrated_phases
from tests.support.product_designs import design_on

PRODUCTS = pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)


def failed(design, target):
    return run(design, Scenario(id="run", name="Run", actions=(Action(kind=ActionKind.FAIL, target=target),)))


def phases(design, timeline):
    return [phase for phase, _ in groupby(narrated_phases(design, timeline))]


@pytest.mark.sweep(every=5)
@PRODUCTS
def test_a_site_loss_teaches_the_mechanism_in_order(product):
    design = design_on(product)
    narrated = phases(design, failed(design, "site:site-p"))

    assert narrated[:3] == [FilmPhase.FAILURE, FilmPhase.DETECTION, FilmPhase.QUORUM]
    assert narrated[-1] is FilmPhase.START


@pytest.mark.sweep(every=5)
@PRODUCTS
def test_no_failure_stutters_and_a_caption_ends_with_what_it_says(product):
    design = design_on(product)
    lan = "+".join(f"link:{link.id}" for link in design.network_links)
    for target in ("site:site-p", "node:p1", lan, *(f"array:{array.id}" for array in design.arrays[:1])):
        timeline = failed(design, target)

        assert len(phases(design, timeline)) == len(set(phases(design, timeline))), target
        for beat in beats_of(design, timeline):
            if " again after" in ENGLISH.render(beat.title):
                last = timeline.steps[beat.steps[-1]]
                assert last.state.vm(last.subject).condition is VmCondition.RUNNING
