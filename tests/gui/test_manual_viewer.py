"""The manual opens offline from the Help menu and from a finding."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QDesktopServices, QImage
from PySide6.QtTest import QTest

from designer.app.dialogs.manual import page_view
from designer.app.dialogs.manual.viewer import ManualViewer
from designer.app.services.context import build_context
from designer.assets import manual

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("This plugin does not support (raise|grabbing)", extend=True)]


@pytest.fixture
def viewer(context, qtbot) -> ManualViewer:
    viewer = ManualViewer(context)
    qtbot.addWidget(viewer)
    return viewer


def _heading_at_top(viewer: ManualViewer) -> str:
    assert 0 <= viewer.page.cursorRect().top() < 40
    return viewer.page.textCursor().block().text()


@pytest.mark.parametrize(("mode", "page"), [("design", "window.md"), ("simulate", "animation.md")])
def test_f1_opens_the_page_of_the_mode(window, mode, page) -> None:
    window.actions_set.trigger(f"mode.{mode}")
    QTest.keyClick(window, Qt.Key.Key_F1)
    assert window.findChild(ManualViewer).address == page


def test_back_and_forward_restore_the_place(viewer) -> None:
    viewer.visit("rules.md#qu01")
    assert _heading_at_top(viewer) == "QU01"
    assert not viewer.back.isEnabled()
    viewer.page.verticalScrollBar().setValue(9000)
    viewer.page.anchorClicked.emit(QUrl("model/quorum.md"))
    viewer.back.click()
    assert (viewer.address, viewer.page.verticalScrollBar().value()) == ("rules.md#qu01", 9000)
    viewer.forward.click()
    assert viewer.address == "model/quorum.md"
    viewer.back.click()
    viewer.index.click()
    assert not viewer.forward.isEnabled()


def test_find_on_a_page_and_on_all(viewer) -> None:
    viewer.visit()
    QTest.keyClicks(viewer.field, "geocluster des")
    QTest.keyClick(viewer.field, Qt.Key.Key_Return)
    assert (viewer.address, viewer.page.textCursor().selectedText()) == ("README.md", "Geocluster Des")
    viewer.field.setText("KB5072033")
    assert viewer.status.text() == "Not found on this page."
    viewer.search_all.click()
    assert "Design rules › SD01" in viewer.page.toPlainText()
    viewer.page.anchorClicked.emit(QUrl("rules.md#sd01"))
    assert viewer.page.textCursor().selectedText() == "KB5072033"


def test_only_a_click_opens_the_browser(viewer, monkeypatch) -> None:
    opened = []
    monkeypatch.setattr(QDesktopServices, "openUrl", opened.append)
    viewer.visit("sources.md")
    assert not opened
    viewer.page.anchorClicked.emit(QUrl("https://example.org/"))
    assert (opened, viewer.address) == ([QUrl("https://example.org/")], "sources.md")
    assert viewer.status.text() == "No browser could open https://example.org/."


def test_a_wide_image_fits_the_window(viewer, qtbot, tmp_path: Path, monkeypatch) -> None:
    for module in (manual, page_view):
        monkeypatch.setattr(module, "manual_root", tmp_path.resolve)
    image = QImage(2000, 1000, QImage.Format.Format_RGB32)
    image.fill(0)
    image.save(str(tmp_path / "wide.png"))
    (tmp_path / "README.md").write_text("1. Step\n\n   ![wide](wide.png)\n\n![wide](wide.png)", "utf-8")
    viewer.visit()
    assert viewer.page.horizontalScrollBar().maximum() == 0
    assert viewer.page.document().size().height() > 600
    viewer.resize(500, 500)
    qtbot.waitUntil(lambda: viewer.page.document().size().height() < 600)
    assert viewer.page.horizontalScrollBar().maximum() == 0


def test_a_missing_page_is_named(viewer) -> None:
    viewer.visit("gone.md")
    assert "gone.md cannot be read" in viewer.page.toPlainText()


def test_only_the_czech_window_names_the_language(viewer, preferences, tasks, qtbot) -> None:
    preferences.language = "cs"
    czech = ManualViewer(build_context(preferences, tasks))
    qtbot.addWidget(czech)
    assert czech.language.isVisibleTo(czech)
    assert not viewer.language.isVisibleTo(viewer)
