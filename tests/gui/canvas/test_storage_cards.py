"""The mediator and the pool under the pointer."""

import pytest

from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.geometry import Point
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER, S2D_CAMPUS
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from tests.support.hand import Hand
from tests.support.product_designs import design_on

pytestmark = pytest.mark.slow


def test_the_mediator_is_dragged_from_the_cloud_into_a_site(open_window):
    design = design_on(ACTIVECLUSTER, witness=WitnessPlace.CLOUD, mediator=MediatorPlace.CLOUD)
    window, cards = open_window(Project(title="T", designs=(design,))), places_of(design).cards

    Hand(window.canvas).drag(
        window.canvas.picture.by_key["mediator"].bounds.centre,
        Point(cards["array-s"].right + 60, cards["array-s"].y - 30),
    )

    moved = window._controller.design
    assert moved.mediator.site == "site-s"
    assert places_of(moved).sites["site-s"].holds(places_of(moved).cards["mediator"].centre)
    assert moved.san_links == design.san_links


def test_the_pool_is_selected_but_stays_below_its_nodes(open_window):
    design = design_on(S2D_CAMPUS)
    window, band = open_window(Project(title="T", designs=(design,))), places_of(design).cards["pool"]
    head = Point(band.centre.x, band.y + 20)

    Hand(window.canvas).drag(head, Point(head.x + 40, head.y + 40))
    Hand(window.canvas).click(head)

    assert window._controller.selection == ("pool",)
    assert window._controller.design == design
