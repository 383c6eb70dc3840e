"""A dialog changes neither the project nor the preferences until it is confirmed."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget

from designer.app.dialogs.preferences import PreferencesDialog
from designer.app.dialogs.shortcuts import ShortcutsDialog
from designer.app.modes.compare.prices.rate_dialog import AMOUNT, RateDialog
from designer.app.modes.compare.tabs.reliability_dialog import ReliabilityDialog
from designer.app.modes.document.template_dialog import TemplateDialog
from designer.app.modes.document.translations_dialog import TranslationsDialog
from designer.app.modes.requirements.registers_dialog import RegistersDialog
from designer.app.panels.properties.resources_dialog import ResourcesDialog
from designer.drawing.dependencies.figure import DependencyItem
from tests.support.widgets import recorded

pytestmark = [pytest.mark.every_case, pytest.mark.qt_log_ignore("does not support")]


def _preferences(_controller, context, parent):
    dialog = PreferencesDialog(context, parent)
    dialog.motion.click()
    return dialog, dialog.buttons.main


def _shortcuts(_controller, context, parent):
    dialog = ShortcutsDialog(context, parent)
    dialog.give("file.save", "Ctrl+Shift+F9")
    return dialog, dialog.buttons.main


def _template(controller, context, parent):
    dialog = TemplateDialog(controller, context, parent)
    dialog.start_template.chosen.emit(Path("firm.json"))
    return dialog, dialog.ok


def _rates(controller, context, parent):
    dialog = RateDialog(controller, context, parent)
    dialog.table.item(0, AMOUNT).setText("7000")
    return dialog, dialog.buttons.main


def _reliability(controller, context, parent):
    dialog = ReliabilityDialog(controller, context, parent)
    dialog.parts.value_typed.emit(0, 4, 12.0)
    dialog.assumed.value_typed.emit(0, 1, 0.9)
    return dialog, dialog.buttons.main


def _translations(controller, context, parent):
    dialog = TranslationsDialog(controller, context, "cs", "Czech", parent)
    dialog.table.item(0, 1).setText("Dva a jeden")
    return dialog, dialog.buttons.main


def _registers(controller, context, parent):
    dialog = RegistersDialog(controller, context, parent)
    for _ in range(2):
        dialog.add.click()
    return dialog, dialog.buttons.main


def _resources(controller, context, parent):
    dialog = ResourcesDialog(controller, context, controller.design.groups[0].id, parent)
    dialog.canvas.select(DependencyItem("line", "disk", 0, "enabler"))
    dialog._remove_selected()
    return dialog, dialog.buttons.main


_OF_PROJECT = [_rates, _reliability, _translations, _registers, _resources]
_ALL = [_preferences, _shortcuts, _template, *_OF_PROJECT]


@pytest.fixture
def parent(qtbot) -> QWidget:
    widget = QWidget()
    qtbot.addWidget(widget)
    return widget


@pytest.fixture
def changes(controller, preferences) -> list[object]:
    """Collects every change of the project and of the preferences."""
    seen = recorded(controller.document_changed)
    preferences.changed.connect(seen.append)
    return seen


@pytest.mark.parametrize("edit", _ALL)
def test_escape_leaves_everything_as_it_was(controller, context, parent, changes, edit):
    dialog, _ok = edit(controller, context, parent)
    dialog.show()

    QTest.keyClick(dialog, Qt.Key.Key_Escape)

    assert not dialog.isVisible()
    assert changes == []


@pytest.mark.parametrize("edit", _ALL)
def test_ok_makes_the_change(controller, context, parent, changes, edit):
    _dialog, ok = edit(controller, context, parent)

    ok.click()

    assert changes


@pytest.mark.parametrize("edit", _OF_PROJECT)
def test_the_project_gets_what_the_dialog_showed_as_one_undo_step(controller, context, parent, edit):
    before = controller.project
    dialog, ok = edit(controller, context, parent)

    ok.click()
    assert controller.project == dialog.draft.project != before

    controller.undo()
    assert controller.project == before


def test_an_edit_that_was_undone_in_the_dialog_stays_out(controller, context, parent):
    dialog, ok = _registers(controller, context, parent)
    dialog.draft.undo()

    ok.click()

    assert len(controller.project.registers) == 1


def test_enter_in_a_table_does_not_confirm(controller, context, parent):
    dialog, _ok = _rates(controller, context, parent)
    dialog.show()

    QTest.keyClick(dialog, Qt.Key.Key_Return)

    assert dialog.isVisible()
