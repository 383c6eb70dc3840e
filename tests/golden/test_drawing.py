"""The pictures of the samples as text, so that a change of the drawing is seen in a review line by line."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.views.view import compose_view
from designer.model.storage.catalogue import SRDF_METRO, STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from designer.model.view import View
from tests.support.cabled_designs import cabled, network_view, on_one_switch
from tests.support.pictures import RULER, drawn, sample_designs
from tests.support.product_designs import design_on
from tests.support.scene_dump import dump

DESIGNS = sample_designs()


@pytest.mark.parametrize("name", DESIGNS)
def test_the_picture_of_a_sample_is_the_one_that_was_reviewed(name, golden):
    golden(f"drawing/{name}.txt", dump(drawn(DESIGNS[name])))


def test_the_network_view_is_the_one_that_was_reviewed(golden):
    design = on_one_switch(cabled(4, STORAGE_REPLICA, NetworkLayout.SEPARATE_STORAGE), "p4")
    golden("drawing/views/network.txt", dump(network_view(design)))


@pytest.mark.parametrize("product", [STORAGE_REPLICA, SRDF_METRO], ids=lambda product: product.id)
def test_the_storage_view_is_the_one_that_was_reviewed(product, golden):
    scene = compose_view(design_on(product, volumes=2), View.STORAGE, RULER, ENGLISH)
    golden(f"drawing/views/{product.id}.txt", dump(scene))
