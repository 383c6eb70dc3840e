"""A series of diagrams draws only what changes, and gives the pictures of ``compose``."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import DiagramSeries, PictureOptions, compose
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.overlays.overlay import condition_in
from designer.engine.run import run
from designer.model.storage.catalogue import ACTIVECLUSTER, S2D_STRETCH, SRDF_CE
from tests.support.ledger.stories import sequence
from tests.support.pictures import RULER
from tests.support.product_designs import design_on
from tests.support.unstretched import replicated

OPTIONS = PictureOptions(vms=False)
DESIGNS = {product.id: design_on(product) for product in (SRDF_CE, ACTIVECLUSTER, S2D_STRETCH)}
DESIGNS["replica"] = replicated(2, 2, vms=3)


@pytest.mark.parametrize("name", DESIGNS)
def test_each_step_looks_as_if_it_were_drawn_anew(name):
    design = DESIGNS[name]
    timeline = run(design, sequence("drain p1", "resume p1", "fail node:p2", "fail site:site-p"))
    series = DiagramSeries(design, Lettering(RULER, ENGLISH), OPTIONS)

    for index, step in enumerate(timeline.steps):
        condition = condition_in(design, step.state, timeline.moment(index, step.time_us).intervals)
        assert series.scene(condition) == compose(design, RULER, ENGLISH, options=OPTIONS, condition=condition), step.n
