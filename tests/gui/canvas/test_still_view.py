"""The view stays still while a cluster is drawn on the empty canvas, and keeps its zoom when a panel opens."""

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtTest import QTest

from designer.editing.layout.bounds import boxes
from designer.model.design import Design
from designer.model.project import Project
from tests.support.first_drawing import drop, take

pytestmark = pytest.mark.slow

_LEFT, _RIGHT, _ABOVE = (0.25, 0.5), (0.75, 0.5), (0.5, 0.15)
"""Where the user aims, as parts of the view."""


def test_no_drop_pans_or_zooms_and_tidy_is_one_step(open_window, workspace) -> None:
    window = open_window(Project(designs=(Design(id="d", label="d"),)))
    view, controller = window.canvas.view, workspace.controller
    seen = view.seen()
    drops = [("site", _LEFT), ("site", _RIGHT), ("node", _LEFT), ("node", _LEFT), ("node", _RIGHT)]

    for entry, (across, down) in [*drops, ("array", _LEFT), ("array", _RIGHT), ("vm", _LEFT), ("witness", _ABOVE)]:
        drop(window, entry, QPoint(round(across * view.width()), round(down * view.height())))
        assert view.seen() == seen, entry

    drawn = controller.design
    assert [len(drawn.nodes_in(site.id)) for site in drawn.sites[:2]] == [2, 1]
    assert all(seen.x < box.x and box.right < seen.right and seen.y < box.y for box in boxes(drawn).values())

    window.actions_set.trigger("arrange.auto")
    assert controller.design != drawn
    assert view.seen() != seen
    controller.undo()
    assert controller.design == drawn


def test_the_view_returns_when_the_bottom_panel_closes(open_window, qtbot) -> None:
    window = open_window(Project(designs=(Design(id="d", label="d"),)))
    view = window.canvas.view
    take(window, "sites", "nodes", "vms", "storage")
    drop(window, "box", QPoint(view.width() // 2, view.height() - 80))
    seen, height = view.seen(), view.height()

    window.actions_set.trigger("panel.problems")
    qtbot.waitUntil(lambda: view.height() < height)
    assert view.seen() != seen
    window.panels.toggle("bottom")
    qtbot.waitUntil(lambda: view.height() == height)

    assert view.seen() == seen


@pytest.mark.parametrize("side", ["bottom", "left", "right"])
def test_a_panel_that_opens_keeps_the_zoom_and_the_selection_in_sight(window, workspace, side) -> None:
    view = window.canvas.view
    if side == "right":
        window.panels.toggle(side)
    workspace.controller.select(("array-s",))
    QTest.qWait(1)
    scale, seen = view.current_scale, view.seen()

    window.panels.toggle(side)
    QTest.qWait(1)

    assert view.seen().width * view.seen().height < seen.width * seen.height
    assert view.current_scale == scale
    assert view.seen().contains(window.canvas.picture.symbol_of("array-s").bounds)
    window.panels.toggle(side)
    QTest.qWait(1)
    assert view.seen() == seen


def test_a_larger_window_fits_the_diagram_again_beside_an_open_panel(window) -> None:
    window.panels.toggle("bottom")
    QTest.qWait(1)

    window.resize(window.width(), window.height() + 20)
    QTest.qWait(1)

    assert window.canvas.view.seen().contains(window.canvas.picture.bounds)


@pytest.mark.parametrize("zoom", [None, 0.77])
def test_the_overview_is_as_it_was_left_after_a_visit_to_another_view(open_window, zoom) -> None:
    window = open_window(Project(designs=(Design(id="d", label="d"),)))
    view = window.canvas.view
    take(window, "sites", "nodes", "storage")
    drop(window, "users", QPoint(view.width() // 2, view.height() - 60))
    if zoom:
        view.zoom_to(zoom)
    QTest.qWait(1)
    seen = view.seen()

    for name in ("network", "overview", "storage", "overview"):
        window.actions_set.trigger(f"view.{name}")
        QTest.qWait(1)

    assert view.seen() == seen
