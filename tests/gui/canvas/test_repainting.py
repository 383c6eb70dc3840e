"""A picture looks the same however little of it is painted anew."""

from itertools import product

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from PySide6.QtCore import QPoint, QPointF, QRect, Qt
from PySide6.QtGui import QImage, QWheelEvent
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.overlays.adornments import Adornments
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.drawing.graphics.ink import LIGHT
from designer.drawing.graphics.scene import Scene
from designer.drawing.overlays.overlay import moment_scene
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveElements, MoveIntoSite
from designer.editing.commands.properties import SetProperty, SetVote
from designer.engine.run import run
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import applied_or_same, commands, full_project
from tests.support.pictures import drawn
from tests.support.sample_projects import article
from tests.support.sample_runs import sample_runs
from tests.support.widgets import exposed

pytestmark = pytest.mark.slow

FEW = 40
"""Pixels in which the toolkit's thin curves differ by where on the screen they begin."""


@pytest.fixture
def canvas(qtbot: QtBot, context: AppContext) -> DesignCanvas:
    controller = DocumentController(Project(designs=(build(Blueprint(60, 60)),)))
    shown = exposed(qtbot, DesignCanvas(controller, context, ActionSet(context)), 900, 700)
    shown.fit_elements(("p7",))
    shown.view.zoom_to(1.0)
    qtbot.waitUntil(lambda: not shown.view.canvas.is_hasty)
    return shown


def test_a_picture_moved_by_the_wheel_is_the_one_painted_at_once(canvas: DesignCanvas) -> None:
    for down, across in ((-30, 0), (-62, 14), (18, 0), (-200, -90)):
        _turn_wheel(canvas.view, QPoint(across, down))
        canvas.view.viewport().grab()

    assert _differing(canvas.view.viewport().grab().toImage(), _painted_at_once(canvas.view)) <= FEW


@pytest.mark.parametrize("dragged", ["p7", "site-p"])
def test_a_drag_leaves_nothing_on_its_way(canvas: DesignCanvas, dragged: str) -> None:
    before, variant = _seen(canvas.view), canvas.design.id
    canvas.host.preview(MoveElements(variant, (dragged,), 120, 120))
    at_once = _seen(canvas.view)
    canvas.host.preview(None)

    for step in (20, 60, 120):
        canvas.host.preview(MoveElements(variant, (dragged,), step, step))
        by_steps = _seen(canvas.view)
    canvas.host.preview(None)

    assert _differing(before, at_once) > 1000
    assert _differing(by_steps, at_once) <= FEW
    assert _differing(_seen(canvas.view), before) <= FEW


def test_what_is_dragged_is_gone_from_its_place(canvas: DesignCanvas) -> None:
    box = canvas.picture.by_key["p7"].bounds
    at = canvas.view.mapFromScene(box.x + 12, box.bottom - 8)
    assert _seen(canvas.view).pixelColor(at).name() == "#ffffff"

    canvas.host.preview(MoveIntoSite(canvas.design.id, ("p7",), "site-s", 3000, 0))

    assert _seen(canvas.view).pixelColor(at).name() != "#ffffff"
    assert canvas.picture.by_key["p7"].bounds.x == box.x + 3000


@pytest.mark.parametrize("blueprint", [Blueprint(2, 1), Blueprint(8, 8, vms=60)], ids=["small", "large"])
def test_dashes_that_come_into_sight_slowly_stay_dashes(qtbot: QtBot, blueprint: Blueprint) -> None:
    view = _view_of(drawn(build(blueprint)), 0.6)
    view.pan_by(-600, 0)
    qtbot.waitUntil(lambda: not view.canvas.is_hasty)

    for _ in range(200):
        _seen(view)
        view.pan_by(3, 0)

    expected = _painted_at_once(view)
    qtbot.waitUntil(lambda: _differing(_seen(view), expected) <= FEW)


def test_a_zoom_ends_sharp(canvas: DesignCanvas, qtbot: QtBot) -> None:
    for _ in range(3):
        _seen(canvas.view)
        canvas.view.zoom_by(0.8)
    _seen(canvas.view)

    qtbot.waitUntil(lambda: not canvas.view.canvas.is_hasty)

    assert _differing(_seen(canvas.view), _painted_at_once(canvas.view)) <= FEW


@pytest.mark.usefixtures("qapp")
@settings(max_examples=settings().max_examples // 5)
@given(data=st.data(), scale=st.sampled_from([0.15, 0.4, 0.85, 1.0]))
def test_no_edit_leaves_a_trace(data: st.DataObject, scale: float) -> None:
    project = full_project()
    view = _view_of(drawn(project.designs[0]), scale)

    for _ in range(5):
        _seen(view)
        project = applied_or_same(data.draw(commands(project)), project)
        view.show_scene(drawn(project.designs[0]) if project.designs else Scene())

    assert _differing(_seen(view), _painted_at_once(view)) <= FEW


@pytest.mark.parametrize("scale", [0.15, 0.6, 1.0])
def test_the_screen_gets_all_that_an_edit_changes(qtbot: QtBot, scale: float) -> None:
    project = Project(designs=(build(Blueprint(4, 1)),))
    variant, view = project.designs[0].id, _view_of(drawn(project.designs[0]), scale)
    qtbot.addWidget(view)
    view.set_adornments(Adornments(selected=("s1",), handles_of="s1", locked=frozenset({"p4"})))
    with qtbot.waitExposed(view):
        view.show()
    view.centerOn(*view.canvas.value.by_key["s1"].bounds.centre)

    for edit in (
        SetVote(variant, "p1", 0),
        SetProperty(variant, "site-s", "name", "Ústí nad Labem, jižní sál"),
        MoveElements(variant, ("s1",), 0, 40),
        RemoveElements(variant, ("p4",)),
    ):
        QApplication.processEvents()
        project = edit.apply(project)
        view.show_scene(drawn(project.designs[0]))
        QApplication.processEvents()

        assert _differing(QApplication.primaryScreen().grabWindow(view.winId()).toImage(), _seen(view)) == 0, edit


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize("scale", [0.4, 1.0, 3.0])
def test_a_picture_painted_in_small_tiles_lacks_no_piece_of_a_line(scale: float) -> None:
    view = _view_of(drawn(build(Blueprint(4, 1))), scale)
    view.centerOn(*view.canvas.value.by_key["array-p"].bounds.centre)
    whole = _seen(view)

    for x, y in product(range(0, 900, 31), range(0, 700, 31)):
        view.canvas.invalidated.emit([view.mapToScene(x, y, 27, 27).boundingRect()])
        view.viewport().grab(QRect(0, 0, 1, 1))

    assert _differing(_seen(view), whole) <= FEW


def test_a_vote_repaints_the_head_of_its_site_and_not_the_background(canvas: DesignCanvas, qtbot: QtBot) -> None:
    with qtbot.waitSignal(canvas.view.canvas.invalidated) as signal:
        canvas.commit(SetVote(canvas.design.id, "p7", 0))

    assert max(area.height() for area in signal.args[0]) < canvas.picture.by_key["site-p"].bounds.height / 4


def test_the_flash_of_an_undo_ends_with_the_next_edit(qtbot: QtBot, context: AppContext) -> None:
    controller = DocumentController(article())
    canvas = DesignCanvas(controller, context, ActionSet(context))
    qtbot.addWidget(canvas)
    canvas.commit(SetVote(canvas.design.id, "p1", 0))
    controller.undo()
    assert canvas.view.adornments.flashed == ("p1",)

    canvas.commit(SetVote(canvas.design.id, "s1", 0))

    assert canvas.view.adornments.flashed == ()


@pytest.mark.parametrize("scale", [0.4, 0.85, 2.0])
def test_no_moment_of_a_run_leaves_a_trace(context: AppContext, scale: float) -> None:
    project, letters = article(), context.lettering
    design = project.design("two-plus-one")
    view = _view_of(drawn(design), scale)

    for scenario in sample_runs("article").values():
        timeline = run(design, scenario)
        for time_us in sorted({step.time_us + 1000 for step in timeline.steps}):
            view.show_scene(moment_scene(design, timeline, time_us, ruler=letters.ruler, translator=letters.translator))
            seen = _seen(view)

        assert _differing(seen, _painted_at_once(view)) <= FEW, scenario.name


def _view_of(scene: Scene, scale: float) -> CanvasView:
    view = CanvasView(LIGHT)
    view.resize(900, 700)
    view.grab()  # a view that is not shown takes its size by this
    view.show_scene(scene)
    view.zoom_to(scale)
    return view


def _seen(view: CanvasView) -> QImage:
    return view.viewport().grab().toImage()


def _turn_wheel(view: CanvasView, by: QPoint) -> None:
    middle = QPointF(view.viewport().rect().center())
    none, phase = Qt.MouseButton.NoButton, Qt.ScrollPhase.NoScrollPhase
    spot = QPointF(view.viewport().mapToGlobal(middle))
    event = QWheelEvent(middle, spot, by, by, none, Qt.KeyboardModifier.NoModifier, phase, False)
    QApplication.sendEvent(view.viewport(), event)


def _painted_at_once(view: CanvasView) -> QImage:
    """What another view shows that comes to the same picture, place and scale without a way there."""
    other = CanvasView(view.canvas.ink)
    other.resize(view.viewport().size())
    other.grab()
    other.show_scene(view.canvas.value)
    other.canvas.raise_elements(tuple(view.adornments.selected))
    other.set_adornments(view.adornments)
    other.zoom_to(view.current_scale)
    other.canvas.is_hasty, other.canvas.far_scale = False, view.canvas.far_scale
    corner = (view.mapToScene(0, 0) - other.mapToScene(0, 0)) * view.current_scale
    other.horizontalScrollBar().setValue(other.horizontalScrollBar().value() + round(corner.x()))
    other.verticalScrollBar().setValue(other.verticalScrollBar().value() + round(corner.y()))
    return other.viewport().grab().toImage()


def _differing(one: QImage, other: QImage) -> int:
    """In how many pixels two images differ by more than a shade."""
    assert one.size() == other.size()
    grey = [image.convertToFormat(QImage.Format.Format_Grayscale8) for image in (one, other)]
    first, second = (np.asarray(image.constBits(), int).reshape(one.height(), -1)[:, : one.width()] for image in grey)
    return int((abs(first - second) > 8).sum())
