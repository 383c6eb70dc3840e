"""Help for one field: a key or a click away, with what it takes, its default, and where the figures come from."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel
from pytestqt.qtbot import QtBot

from designer.app.document.document_controller import DocumentController
from designer.app.panels.properties.field_help import FieldCard
from designer.app.panels.properties.fold import Fold
from designer.app.panels.properties.inspector import Inspector
from tests.support.windows import activated

pytestmark = [pytest.mark.every_case, pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")]


@pytest.fixture
def inspector(controller: DocumentController, context, qtbot: QtBot) -> Inspector:
    made = Inspector(controller, context)
    controller.select(("p1",))
    made.form.findChild(Fold).head.click()
    return activated(qtbot, made, 344, 900)


def _card() -> FieldCard:
    card = QApplication.activePopupWidget()
    assert isinstance(card, FieldCard)
    return card


def _words(card: FieldCard) -> str:
    return "\n".join(label.text() for label in card.findChildren(QLabel))


@pytest.mark.parametrize("modifier", [Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ShiftModifier])
def test_f1_explains_the_field_that_has_the_keyboard_and_any_key_goes_back(inspector: Inspector, modifier) -> None:
    editor = inspector.row("votes").editor
    editor.setFocus()

    QTest.keyClick(editor, Qt.Key.Key_F1, modifier)

    card = _card()
    words = _words(card)
    assert "quorum vote (NodeWeight): 1 or 0" in words
    assert "0 to 1" in words
    assert "1 (published)" in words
    assert "S45 Microsoft: KB2494036" in words
    assert "quorum vote (NodeWeight): 1 or 0" in card.accessibleName()
    QTest.keyClick(card, Qt.Key.Key_Escape)
    assert QApplication.activePopupWidget() is None


def test_a_click_on_the_name_explains_the_field(inspector: Inspector) -> None:
    QTest.mouseClick(inspector.row("memory_mib").label, Qt.MouseButton.LeftButton)

    assert "512\u00a0MiB" in _words(_card())
    _card().close()


def test_a_screen_reader_gets_the_meaning_with_the_field(inspector: Inspector) -> None:
    row = inspector.row("processor_compatibility")

    assert row.editor.accessibleName() == "Processor compatibility"
    assert "VMs see only the features" in row.editor.accessibleDescription()


def test_each_figure_of_a_preset_has_its_own_source_and_grade(inspector: Inspector, controller, context) -> None:
    preset = next(one for one in context.presets.all() if one.name == "2 × 6 cores, 96 GiB")
    controller.run(preset.command(controller.design_id, "p1"))

    def help_of(path: str) -> str:
        QTest.mouseClick(inspector.row(path).label, Qt.MouseButton.LeftButton)
        words = _words(_card())
        _card().close()
        return words

    assert "Intel: Xeon 5600 (published)" in help_of("cores_per_socket")
    assert "a typical size, as an example (estimate)" in help_of("memory_mib")
    assert "Origin\nset" in help_of("cores_per_socket")
    assert inspector.row("cpu_family").label.toolTip().endswith("Origin: set")
    assert inspector.row("cpu_vendor").label.toolTip().endswith("Origin: preset")
