"""The preview marks passages, lets the pointer and the keyboard pick them, and keeps its place."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QColor

from designer.app.document.document_controller import Mode
from designer.app.modes.document.document_page import DocumentPage
from designer.app.modes.document.passage_preview import PassagePreview
from designer.app.runtime.background import TaskRunner
from designer.base.texts import ENGLISH
from designer.drawing.graphics.ink import PRINT, Role
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.authoring import SetChapterText, SetLeadingRisks, SetPassage
from designer.editing.commands.properties import SetDocumentDetail
from designer.model.project_data.authoring import OwnPassage
from designer.report.content import Paragraph
from designer.report.typesetting.pdf import typeset
from designer.report.wording.passages import GeneratedPassage, PassageKind
from designer.report.wording.states import CheckReason, PassageState
from tests.support.content_trees import document_of
from tests.support.widgets import exposed

pytestmark = pytest.mark.every_case

CTRL = Qt.KeyboardModifier.ControlModifier
NAMES = [f"p{number}" for number in range(60)]
LONG = "word " * 1500


def show(preview: PassagePreview, own: dict[str, str] | None = None, to_check: str = "") -> None:
    """Show sixty paragraphs, some of them in ``own`` words or hidden."""
    states = []
    for name in NAMES:
        passage = GeneratedPassage(name, PassageKind.PARAGRAPH, f"Text of {name}. " * 12, "")
        reason = CheckReason.CHANGED if name == to_check else None
        states.append(PassageState(passage, "en", "design", (own or {}).get(name), check_reason=reason))
    printed = [state for state in states if not state.is_hidden]
    blocks = [Paragraph(state.own or state.passage.generated, name=state.name) for state in printed]
    pages = typeset(document_of(*blocks), ENGLISH, BundledRuler(), reproducible=True, progress=None)
    preview.show_document(pages.data)
    preview.show_passages(pages.regions, states)


@pytest.fixture
def preview(qtbot, context) -> PassagePreview:
    preview = exposed(qtbot, PassagePreview(context), 700, 500)
    show(preview)
    preview.go_to(1)
    return preview


@pytest.fixture
def heard(preview: PassagePreview) -> list[tuple[str, str]]:
    heard = []
    preview.passage_chosen.connect(lambda name: heard.append(("chosen", name)))
    preview.edit_asked.connect(lambda name: heard.append(("edit", name)))
    preview.hide_asked.connect(lambda name: heard.append(("hide", name)))
    return heard


def top_of(preview: PassagePreview, name: str) -> float:
    return preview.boxes_of(name)[0].top()


def colour_at(preview: PassagePreview, point: QPoint) -> QColor:
    return preview.viewport().grab().toImage().pixelColor(point * preview.devicePixelRatioF())


def test_a_click_chooses_the_passage_and_asks_to_edit_it(qtbot, preview, heard):
    preview.zoom_in()
    preview.select_passage("p2", reveal=True)

    for point in (preview.boxes_of("p2")[0].center().toPoint(), QPoint(2, 2)):
        qtbot.mouseClick(preview.viewport(), Qt.MouseButton.LeftButton, pos=point)

    assert heard == [("chosen", "p2"), ("edit", "p2")]


def test_the_keyboard_selects_edits_hides_and_deselects(qtbot, preview, heard):
    for key in (Qt.Key.Key_Down, Qt.Key.Key_Down, Qt.Key.Key_Up, Qt.Key.Key_Up):
        qtbot.keyClick(preview, key, CTRL)
    assert "Text of p0" in preview.accessibleDescription()
    for key in (Qt.Key.Key_Return, Qt.Key.Key_F2, Qt.Key.Key_Delete, Qt.Key.Key_Escape, Qt.Key.Key_Delete):
        qtbot.keyClick(preview, key)

    moves = [("chosen", "p0"), ("chosen", "p1"), ("chosen", "p0")]
    assert heard == [*moves, ("edit", "p0"), ("edit", "p0"), ("hide", "p0"), ("chosen", "")]


def test_the_keyboard_brings_each_passage_into_view(qtbot, preview):
    for name in NAMES:
        qtbot.keyClick(preview, Qt.Key.Key_Down, CTRL)

        assert preview.selected == name
        assert 0 <= top_of(preview, name) < preview.viewport().height()


def test_the_keyboard_goes_on_from_a_passage_that_was_hidden(qtbot, preview):
    preview.select_passage("p3", reveal=True)
    show(preview, {"p3": "", "p4": ""})

    qtbot.keyClick(preview, Qt.Key.Key_Down, CTRL)

    assert preview.selected == "p5"


def test_own_wording_has_a_bar_and_a_passage_to_check_a_tint(preview):
    show(preview, {"p1": "Ours.", "p3": "Ours."}, to_check="p3")

    def in_margin(name: str) -> QColor:
        box = preview.boxes_of(name)[0]
        return colour_at(preview, QPoint(int(box.left() - 5.5), int(box.center().y())))

    def beside_text(name: str) -> QColor:
        box = preview.boxes_of(name)[0]
        return colour_at(preview, QPoint(int(box.right()) - 4, int(box.center().y())))

    assert (in_margin("p1"), in_margin("p2")) == (QColor(f"#{PRINT[Role.PRIMARY]}"), QColor("white"))
    assert (beside_text("p1"), beside_text("p3")) == (QColor("white"), QColor(f"#{PRINT[Role.REPLICATION_TINT]}"))


@pytest.mark.parametrize("selected", ["p30", None, "p0"])
def test_the_view_keeps_its_place_when_the_passages_move_to_other_pages(preview, selected: str | None):
    preview.select_passage("p30", reveal=True)
    preview.verticalScrollBar().setValue(preview.verticalScrollBar().value() + round(top_of(preview, "p30")))
    preview.select_passage(selected, reveal=False)
    top, page = top_of(preview, "p30"), preview.page

    show(preview, {"p1": LONG})

    assert preview.page > page
    assert top_of(preview, "p30") == pytest.approx(top, abs=1)


def test_the_selected_passage_stays_when_one_above_it_grows(preview):
    preview.select_passage("p3", reveal=True)
    top = top_of(preview, "p3")

    show(preview, {"p2": LONG})

    assert top_of(preview, "p3") == pytest.approx(top, abs=1)


def test_the_neighbour_of_a_hidden_passage_stays(preview):
    preview.select_passage("p3", reveal=True)
    top = top_of(preview, "p2")

    show(preview, {"p3": ""})

    assert top_of(preview, "p2") == pytest.approx(top, abs=1)


def test_what_follows_a_hidden_text_of_several_pages_comes_into_view(preview):
    show(preview, {"p3": LONG * 3})
    preview.go_to(3)

    show(preview, {"p3": ""})

    assert 0 <= top_of(preview, "p4") < preview.viewport().height()


def test_the_first_paint_of_new_pages_is_not_blank(preview):
    show(preview)

    line = preview.viewport().grab(preview.boxes_of("p0")[0].toRect()).toImage()

    assert any(line.pixelColor(x, y).lightness() < 128 for x in range(40) for y in range(line.height()))


def test_an_edit_of_wording_greys_nothing_and_starts_only_the_preview(qtbot, workspace, window, project, monkeypatch):
    controller = workspace.controller
    for mode in (Mode.COMPARE, Mode.DOCUMENT):
        controller.set_mode(mode)
        qtbot.wait(200)
    page = window.findChild(DocumentPage)
    qtbot.waitUntil(lambda: page.is_current, timeout=60_000)
    channels, greyed = [], []
    monkeypatch.setattr(TaskRunner, "submit", lambda _tasks, channel, *_job, **_options: channels.append(channel))
    monkeypatch.setattr(page.preview, "set_stale", lambda *, stale: greyed.append(stale))
    passage = OwnPassage(name="summary/need", language="en", text="Ours.", generated="", design=project.designs[0].id)

    controller.run(SetPassage(passage.name, "en", passage))
    controller.run(SetChapterText("scope", "Only the cluster."))
    controller.run(SetDocumentDetail("summary", "Orders must run."))
    controller.run(SetLeadingRisks(()))
    qtbot.wait(400)  # longer than any panel waits before it computes

    assert set(channels) == {"report"}
    assert set(greyed) == {False}
