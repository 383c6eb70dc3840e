"""The diagram fills the canvas."""

import pytest

from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("nodes", "size"), [(1, (1920, 1080)), (3, (1366, 768))], ids=str)
def test_a_fitted_diagram_takes_most_of_the_width_and_height(open_window, qtbot, nodes, size):
    window = open_window(Project(title="T", designs=(build(Blueprint(nodes, nodes, WitnessPlace.THIRD)),)))
    window.resize(*size)
    view = window.canvas.view

    def is_filled():
        box, room = window.canvas.picture.bounds, view.viewport().size()
        return min(box.width / room.width(), box.height / room.height()) * view.current_scale > 0.7

    qtbot.waitUntil(is_filled)
