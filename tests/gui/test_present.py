"""Present: the slides of the documented variant in a window of their own, turned with a clicker's keys."""

import base64
import io
from collections.abc import Callable, Iterator
from copy import replace
from functools import cache
from multiprocessing.reduction import ForkingPickler

import pytest
from PIL import Image
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QImage
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QMenu, QWidget

from designer.app.canvas.rendering.qt_marks import rect_f
from designer.app.dialogs.export.export_jobs import review_export
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.modes.document.document_job import DocumentOrder, generate_preview
from designer.app.present.deck_job import Presentation, prepare_presentation
from designer.app.present.presenter import Presenter
from designer.app.present.slide_window import SlideWindow
from designer.app.runtime.background import TaskRunner
from designer.app.services.context import AppContext, build_context
from designer.app.services.preferences import Preferences, Theme
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.assessment.assess import assess
from designer.assessment.requirement_table import move_rows
from designer.editing.commands.authoring import SetPassage
from designer.editing.commands.elements import RenameElement
from designer.model.project import Project
from designer.model.project_data.authoring import OwnPassage, Template
from designer.planning.blueprint import Blueprint
from designer.report.branding import logo_of
from designer.report.slides.deck import BODY_BOX, COVER_BAND, COVER_LOGO_BOX, SlideTopic
from designer.report.subject import find_subject
from tests.support.blueprints import built
from tests.support.immediate import HeldExecutor, ImmediateExecutor

Key = Qt.Key
SHIFT = Qt.KeyboardModifier.ShiftModifier
FILM, LAST = 4, 7
Show = Callable[..., SlideWindow]
pytestmark = pytest.mark.qt_log_ignore("does not support")


@cache
def two_variants() -> Project:
    """The second variant is the recommended one."""
    small = built(Blueprint(1, 1, vms=2)).evolve(id="small", label="Small")
    large = built(Blueprint(2, 1, vms=2)).evolve(id="large", label="Large")
    return Project(title="Two and one", designs=(small, large), recommended="large", recommendation_reason="It grows.")


@cache
def prepared() -> Presentation:
    return prepare_presentation(two_variants(), DocumentOrder())


@pytest.fixture
def owner(qapp) -> Iterator[QWidget]:
    widget = QWidget()
    yield widget
    for window in widget.findChildren(SlideWindow):
        window.close()
    widget.deleteLater()


@pytest.fixture
def show(preferences: Preferences, tasks: TaskRunner, owner: QWidget) -> Show:
    def shown(presentation: Presentation | None = None) -> SlideWindow:
        window = SlideWindow(build_context(preferences, tasks), owner)
        window.resize(960, 600)
        window.show()
        window.present(presentation or prepared())
        return window

    return shown


def press(window: SlideWindow, *keys: Qt.Key) -> int:
    for key in keys:
        QTest.keyClick(window.view, key)
    return window.index


def colour_at(window: SlideWindow, x: float, y: float) -> str:
    return window.view.grab().toImage().pixelColor(window.view.from_slide.map(QPointF(x, y)).toPoint()).name()


@pytest.mark.slow
def test_the_recommended_variant_is_presented_and_the_window_stays_as_it_was(
    open_window: Callable[[Project], MainWindow], workspace: Workspace
) -> None:
    window, controller = open_window(two_variants()), workspace.controller
    controller.set_mode(Mode.COMPARE)
    assert len(window.pages.compared_assessments()) == 2
    controller.set_mode(Mode.DESIGN)
    controller.show_design("small")
    controller.select(("p1",))
    before = (controller.project, controller.design_id, controller.selection, window.geometry(), window.saveState())

    window.actions_set.trigger("view.present")
    slides = window.presenter.slides
    assert slides.isFullScreen()
    press(slides, Key.Key_End)
    assert "Large" in slides.view.accessibleName()
    press(slides, Key.Key_Escape)

    assert window.presenter.slides is None
    assert controller.mode is Mode.DESIGN
    assert before == (controller.project, "small", controller.selection, window.geometry(), window.saveState())


@pytest.mark.slow
def test_an_overfull_slide_is_reported_when_the_slides_close(
    open_window: Callable[[Project], MainWindow], workspace: Workspace
) -> None:
    passage = OwnPassage(name="slides/decision/equipment", language="en", text="Servers. " * 800, design="large")
    window, notices = open_window(SetPassage(passage.name, "en", passage).apply(two_variants())), []
    workspace.controller.noticed.connect(notices.append)

    window.actions_set.trigger("view.present")
    assert not notices
    press(window.presenter.slides, Key.Key_Escape)

    assert "has more text than fits" in str(notices[-1].message)


@pytest.mark.slow
def test_czech_slides_and_their_films_travel_from_the_worker_process() -> None:
    made = prepare_presentation(two_variants(), DocumentOrder(language="cs", design_id="small"))

    deck = ForkingPickler.loads(ForkingPickler.dumps(made)).deck

    assert deck.language == "cs"
    assert "Small" in deck.slides[-1].headline
    for sent, received in zip(made.deck.slides, deck.slides, strict=True):
        if sent.film is not None:
            assert received.film.film.captioned(sent.film.poster) == sent.film.film.captioned(sent.film.poster)


def test_an_assessment_from_compare_is_used_only_while_it_holds() -> None:
    project = two_variants()
    small, large = project.designs
    current, outdated = assess(small, project), assess(large.evolve(label="Former"), project)

    subject = find_subject(project, with_comparison=False, known=(current, outdated))

    assert subject.variants[0] is current
    assert subject.variants[1].design.label == "Large"


def test_an_empty_canvas_gets_a_message_and_no_full_screen(context: AppContext, owner: QWidget) -> None:
    controller, notices = DocumentController(Project(designs=(built(Blueprint(1, 1, vms=0)),))), []
    controller.noticed.connect(notices.append)
    presenter = Presenter(controller, context, owner)

    presenter.begin(DocumentOrder())

    assert presenter.slides is None
    assert [context.text(notice.message) for notice in notices] == ["There is nothing to present yet."]


def test_without_a_star_present_asks_which_variant_is_recommended(preferences: Preferences, owner: QWidget) -> None:
    controller = DocumentController(two_variants().evolve(recommended=None, recommendation_reason=""))
    presenter = Presenter(
        controller, build_context(preferences, TaskRunner(ImmediateExecutor(), HeldExecutor())), owner
    )

    presenter.begin(DocumentOrder())
    assert presenter.slides is None
    menu = owner.findChild(QMenu)
    assert menu.activeAction() is None, "the open tab is no recommendation"
    for key in (Key.Key_Down, Key.Key_Down, Key.Key_Return):
        QTest.keyClick(menu, key)

    assert controller.project.recommended == "large"
    assert presenter.slides is not None


@pytest.mark.every_case
def test_escape_cancels_the_preparation(preferences: Preferences, owner: QWidget) -> None:
    worker = HeldExecutor()
    tasks = TaskRunner(ImmediateExecutor(), worker)
    presenter = Presenter(DocumentController(two_variants()), build_context(preferences, tasks), owner)
    presenter.begin(DocumentOrder())
    slides = presenter.slides

    QTest.keyClick(slides, Key.Key_PageDown)
    QTest.mouseClick(slides, Qt.MouseButton.LeftButton)
    assert slides.progress.isVisible()
    QTest.keyClick(slides, Key.Key_Escape)
    future, _job = worker.waiting[-1]
    future.set_result(prepared())

    assert presenter.slides is None
    assert not tasks.is_busy("slides")


@pytest.mark.every_case
def test_each_key_of_a_clicker_turns_one_slide_and_the_last_slide_stays(show: Show) -> None:
    window = show()
    forward = (Key.Key_Space, Key.Key_Return, Key.Key_Enter, Key.Key_Right, Key.Key_Down, Key.Key_PageDown)

    without_scenario = [topic for topic in SlideTopic if topic is not SlideTopic.SCENARIO]
    assert [slide.topic for slide in prepared().deck.slides] == without_scenario
    assert [press(window, key) for key in forward] == [1, 2, 3, 4, 5, 6]
    QTest.mouseClick(window.view, Qt.MouseButton.LeftButton)
    assert window.index == LAST
    assert press(window, Key.Key_PageDown, Key.Key_PageDown, Key.Key_F5) == LAST
    QTest.keyClick(window.view, Key.Key_F5, SHIFT)
    assert window.isVisible()
    assert "last slide" in window.controls.hint.text()
    assert [press(window, key) for key in (Key.Key_Left, Key.Key_Up, Key.Key_PageUp, Key.Key_Backspace)] == [6, 5, 4, 3]
    jumps = (Key.Key_Home, Key.Key_PageUp, Key.Key_End, Key.Key_3, Key.Key_9, Key.Key_0)
    assert [press(window, key) for key in jumps] == [0, 0, LAST, 2, 2, 2]


def test_a_blank_screen_holds_the_film_and_the_slide(show: Show) -> None:
    window = show()
    window.go_to(FILM)

    press(window, Key.Key_B)
    assert (colour_at(window, 5, 5), window.player.is_playing, window.controls.isVisible()) == ("#000000", False, False)
    assert press(window, Key.Key_PageDown) == FILM
    assert (colour_at(window, 5, 5), window.player.is_playing) == ("#ffffff", True)
    press(window, Key.Key_Period, Key.Key_Period)
    assert not window.view.is_blank


def test_a_film_plays_once_and_can_be_paused_stepped_and_replayed(show: Show) -> None:
    window = show()
    window.go_to(FILM)
    player, film = window.player, prepared().deck.slides[FILM].film.film
    assert player.is_playing
    press(window, Key.Key_P)
    assert not player.is_playing

    beats = []
    for key in (Key.Key_Right, Key.Key_Right, Key.Key_Left, Key.Key_Left, Key.Key_Left):
        QTest.keyClick(window.view, key, SHIFT)
        player.advance(2.0 if key == Key.Key_Right else 0.0)
        beats.append(player.cue.beat)
    assert (beats, window.index) == ([1, 2, 1, 0, 0], FILM)

    press(window, Key.Key_K)
    player.advance(1000.0)
    assert (player.is_playing, player.cue) == (False, film.cue_at(film.length_s))
    press(window, Key.Key_R)
    assert (player.is_playing, player.cue.beat) == (True, 0)
    press(window, Key.Key_Home)
    assert not player.is_playing


def test_a_step_plays_its_motion_and_a_second_key_finishes_it(show: Show) -> None:
    window = show()
    window.go_to(FILM)
    player, beat = window.player, prepared().deck.slides[FILM].film.film.beats[1]

    QTest.keyClick(window.view, Key.Key_Right, SHIFT)
    player.advance(beat.motion_s / 2)
    half_way = player.cue
    QTest.keyClick(window.view, Key.Key_Right, SHIFT)

    assert (half_way.beat, player.cue.beat) == (1, 1)
    assert half_way.time_us < player.cue.time_us == pytest.approx(beat.time_us, abs=1)


def test_with_reduced_motion_a_film_has_one_picture_for_each_caption(show: Show, preferences: Preferences) -> None:
    preferences.reduced_motion = True
    window = show()
    window.go_to(FILM)
    beats = []
    window.player.moved.connect(lambda: beats.append(window.player.cue.beat))

    while window.player.is_playing:
        window.player.advance(0.2)

    assert beats == list(range(1, len(prepared().deck.slides[FILM].film.film.beats)))


@pytest.mark.every_case
@pytest.mark.parametrize("index", [FILM, FILM + 1])
def test_a_frame_repaints_all_that_changes(show: Show, qapp, index: int) -> None:
    window = show()
    window.go_to(index)
    window.player.pause()
    window.controls.dismiss()
    picture = window.view.from_slide.mapRect(rect_f(BODY_BOX)).toRect()

    for _ in range(12):
        window.player.advance(2.3)
        qapp.processEvents()
        updated = qapp.primaryScreen().grabWindow(window.winId()).toImage().copy(picture)
        assert updated.convertToFormat(QImage.Format.Format_RGB32) == window.view.grab(picture).toImage()


def test_the_outline_lists_the_titles_and_jumps(show: Show) -> None:
    window = show()

    press(window, Key.Key_O)
    entries = window.outline.actions()
    assert [entry.text()[:2] for entry in entries] == [f"&{number}" for number in range(1, 9)]
    assert entries[-1].text().endswith(prepared().deck.slides[-1].headline)
    for key in (Key.Key_Down, Key.Key_Down, Key.Key_Return):
        QTest.keyClick(window.outline, key)
    assert window.index == 2

    window.outline_button.click()
    last = window.outline.actionGeometry(window.outline.actions()[-1]).center()
    QTest.mouseClick(window.outline, Qt.MouseButton.LeftButton, pos=last)
    assert window.index == LAST


def test_the_controls_come_with_the_mouse_and_everything_has_a_name(show: Show) -> None:
    window = show()
    assert window.controls.hint.isVisible()
    window.go_to(1)
    window.controls.dismiss()

    QTest.mouseMove(window.view, QPoint(200, 200))

    assert window.controls.isVisible()
    assert not window.controls.hint.isVisible()
    assert not window.controls.play.isVisible()
    assert all(button.accessibleName() or button.text() for button in window.findChildren(QAbstractButton))
    slide = prepared().deck.slides[1]
    assert window.view.accessibleName() == f"Slide 2 of 8: {slide.headline}"
    assert slide.parts[0].paragraphs[0].text in window.view.accessibleDescription()


def test_slides_are_light_in_a_dark_window_and_carry_the_template(show: Show, preferences: Preferences) -> None:
    preferences.theme = Theme.DARK
    png = io.BytesIO()
    Image.new("RGB", (40, 40), "#00ff00").save(png, "PNG")
    template = Template(logo=base64.b64encode(png.getvalue()).decode(), accent_colour="#800000")

    window = show(Presentation(replace(prepared().deck, template=template), logo_of(template)))

    assert colour_at(window, 40, 5) == "#ffffff"
    assert colour_at(window, COVER_BAND.centre.x, 100) == "#800000"
    assert colour_at(window, COVER_LOGO_BOX.right - 10, COVER_LOGO_BOX.centre.y) == "#00ff00"


@pytest.mark.slow
def test_a_maximised_window_is_maximised_again_after_plain_full_screen(window, qtbot) -> None:
    window.showMaximized()

    window.actions_set.trigger("view.full_screen")
    assert window.isFullScreen()
    window.actions_set.trigger("view.full_screen")

    qtbot.waitUntil(lambda: window.isMaximized() and not window.isFullScreen())


def test_the_slides_and_the_checklist_use_the_previews_conclusions_also_after_a_renaming(monkeypatch):
    project, topics = two_variants(), [slide.topic for slide in prepared().deck.slides]
    generate_preview(project, DocumentOrder())
    project = RenameElement("large", "p1", "renamed").apply(project)
    monkeypatch.setattr("designer.assessment.assess.failure_classes", pytest.fail)
    monkeypatch.setattr(move_rows, "hardest_evacuation", pytest.fail)

    deck = prepare_presentation(project, DocumentOrder()).deck
    review = review_export(project, DocumentOrder(), "2026-01-01")

    assert [slide.topic for slide in deck.slides] == topics
    assert review.design_id == "large"
