"""The glossary: words that stay English are explained, found by typing, and lead from the search of everything."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.analysis.sources import SOURCES
from designer.app.dialogs.glossary import GlossaryDialog
from designer.app.formatting.pane_help import OF_PANELS
from designer.app.formatting.panel_names import PANELS
from designer.app.panels.properties.field_help import FieldCard
from designer.app.window.main_window import MainWindow
from designer.model.labels.glossary import TERMS
from tests.support.windows import search_for


def _shown(dialog: GlossaryDialog) -> list[str]:
    return [term.name for term, entry in zip(TERMS, dialog.entries, strict=True) if entry.isVisibleTo(dialog)]


@pytest.mark.every_case
def test_typing_leaves_what_fits_by_name_or_meaning(context, qtbot) -> None:
    dialog = GlossaryDialog(context)
    qtbot.addWidget(dialog)
    assert _shown(dialog) == [term.name for term in TERMS]

    QTest.keyClicks(dialog.field, "kb2494")
    assert dialog.nothing.isVisibleTo(dialog)

    dialog.field.clear()
    QTest.keyClicks(dialog.field, "time. synchronous")
    assert _shown(dialog) == ["RPO"]


@pytest.mark.slow
def test_the_search_of_everything_explains_a_word(window: MainWindow) -> None:
    search_for(window, "? quorum")
    QTest.keyClick(window.search.box.field, Qt.Key.Key_Return)

    dialog = window.findChild(GlossaryDialog)
    assert "Quorum" in _shown(dialog)
    assert "LUN" not in _shown(dialog)
    dialog.close()


@pytest.mark.slow
def test_shift_f1_explains_what_is_selected(window: MainWindow) -> None:
    window._controller.select(("lun-01",))

    QTest.keyClick(window.canvas.view, Qt.Key.Key_F1, Qt.KeyboardModifier.ShiftModifier)

    dialog = window.findChild(GlossaryDialog)
    assert _shown(dialog) == ["LUN"]
    dialog.close()


def test_terms_stand_in_order_and_cite_publications_that_there_are() -> None:
    names = [term.name.casefold() for term in TERMS]

    assert names == sorted(names)
    assert {number for term in TERMS for number in term.references} <= SOURCES.keys()


@pytest.mark.slow
@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
@pytest.mark.parametrize("name", [name for names in PANELS.values() for name in names])
def test_shift_f1_shows_what_the_panel_with_the_keyboard_is_for(window, name: str) -> None:
    window._controller.select(("lun-01",))
    tabs = next(window.sides[side] for side, names in PANELS.items() if name in names)
    if name == "model":
        window.search.tree_asked.emit("lun-01")
    else:
        window.actions_set.trigger("tools.properties" if name == "inspector" else f"panel.{name}")

    window.actions_set.trigger("help.whats_this")

    card = window.findChild(FieldCard)
    assert card.accessibleName() == f"{tabs.title_of(name)}. {OF_PANELS[name]}"
    card.close()


@pytest.mark.slow
@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
def test_shift_f1_shows_what_the_canvas_is_for_while_nothing_is_selected(window) -> None:
    QTest.keyClick(window.canvas.view, Qt.Key.Key_F1, Qt.KeyboardModifier.ShiftModifier)

    card = window.findChild(FieldCard)
    assert card.accessibleName().startswith("Design. The diagram of the variant.")
    card.close()
