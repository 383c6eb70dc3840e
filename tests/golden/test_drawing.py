"""The pictures of the samples as text, so that a change of the drawing is seen in a review line by line."""

import pytest

from designer.drawing.export.dump import dump
from designer.model.storage.catalogue import STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from tests.support.cabled_designs import cabled, network_view, on_one_switch
from tests.support.pictures import drawn, sample_designs

DESIGNS = sample_designs()


@pytest.mark.parametrize("name", DESIGNS)
def test_the_picture_of_a_sample_is_the_one_that_was_reviewed(name, golden):
    golden(f"drawing/{name}.txt", dump(drawn(DESIGNS[name])))


def test_the_network_view_is_the_one_that_was_reviewed(golden):
    design = on_one_switch(cabled(4, STORAGE_REPLICA, NetworkLayout.SEPARATE_STORAGE), "p4")
    golden("drawing/views/network.txt", dump(network_view(design)))
