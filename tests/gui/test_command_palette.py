"""Searching: accents do not matter, whole words win, what cannot be done comes last."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton

from designer.app.search.command_palette import PaletteEntry, folded, matching, nearest
from designer.app.window.main_window import MainWindow
from tests.support.windows import search_for

pytestmark = pytest.mark.slow


def entry(text: str, reason: str = "") -> PaletteEntry:
    return PaletteEntry(text, folded(text), lambda: None, reason=reason)


def test_accents_and_case_do_not_matter() -> None:
    assert [one.text for one in matching("prilis", [entry("Příliš žluťoučký"), entry("Kůň")])] == ["Příliš žluťoučký"]


def test_the_beginning_of_a_word_wins_over_its_middle() -> None:
    found = matching("save", [entry("Unsaved work"), entry("Save")])

    assert [one.text for one in found] == ["Save", "Unsaved work"]


def test_a_command_precedes_the_glossary_if_both_match_every_word() -> None:
    term = PaletteEntry(
        "What is Cluster Enabler?", "? cluster enabler what is cluster enabler?", lambda: None, is_term=True
    )
    command = entry("Configure Cluster Enabler…")

    assert matching("Cluster Enabler", [term, command]) == [command, term]
    assert matching("enabler cluster", [term, command]) == [command, term]
    assert matching("what is cluster", [term, command]) == [term]


def test_letters_in_order_are_enough() -> None:
    assert [one.text for one in matching("zmin", [entry("Zoom in"), entry("Undo")])] == ["Zoom in"]


def test_disabled_entries_come_last_and_keep_their_reason() -> None:
    found = matching("paste", [entry("Paste here", "Nothing has been copied."), entry("Copy and paste")])

    assert [(one.text, bool(one.reason)) for one in found] == [("Copy and paste", False), ("Paste here", True)]


def test_nothing_typed_offers_everything_in_its_order() -> None:
    entries = [entry("b"), entry("a")]

    assert matching("", entries) == entries


def test_a_mistyped_word_finds_what_comes_nearest() -> None:
    entries = [entry("Zoom in"), entry("Duplicate variant"), entry("Variants of the year")]

    assert [one.text for one in nearest("varaint", entries)] == ["Duplicate variant", "Variants of the year"]
    assert nearest("qqqq", entries) == []


def test_alt_enter_shows_an_element_in_the_tree(window: MainWindow) -> None:
    search_for(window, "p2")

    QTest.keyClick(window.search.box.field, Qt.Key.Key_Return, Qt.KeyboardModifier.AltModifier)

    assert window.sides["left"].current_name == "model"
    assert window.each.tree.tree.currentItem().text(0) == "P2"
    assert window.each.tree.tree.hasFocus()


def test_layout_means_the_drawing_before_the_panels(window: MainWindow) -> None:
    window.search.ask()

    QTest.keyClicks(window.search.box.field, "layout")

    assert window.search.box.shown[0] == "Tidy"


def test_what_is_named_but_cannot_be_done_goes_before_what_fits_by_letters() -> None:
    found = matching("undo", [entry("Unfold document"), entry("Undo", "There is nothing to undo.")])

    assert [one.text for one in found] == ["Undo", "Unfold document"]


def test_a_setting_is_turned_over_and_back_while_the_palette_stays(open_window, project, preferences) -> None:
    search, states = open_window(project).search, []
    search.ask()
    QTest.keyClicks(search.box.field, "reduced motion")

    for _ in range(2):
        QTest.keyClick(search.box.field, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
        states.append(preferences.reduced_motion)

    assert states == [True, False]


def test_tab_completes_up_to_the_name_that_is_to_be_chosen(window) -> None:
    search = window.search
    search_for(window, "outage")

    QTest.keyClick(search.box.field, Qt.Key.Key_Tab)

    assert search.box.isVisible()
    assert search.box.field.text() == "Simulate failure "


def test_the_line_that_enter_would_run_is_said_aloud(window, monkeypatch) -> None:
    said = []
    monkeypatch.setattr("designer.app.search.command_palette.announce", lambda _, text: said.append(text))
    search = window.search
    search_for(window, "export")

    QTest.keyClick(search.box.field, Qt.Key.Key_Down)

    assert search.box.shown[1].startswith("Export ")
    assert said[-1].startswith(search.box.shown[1])


def test_the_search_button_names_the_keys_that_it_has_now(open_window, project, preferences) -> None:
    button = open_window(project).findChild(QPushButton, "search")

    preferences.set_own_key("tools.palette", "Ctrl+Shift+F9")

    assert button.findChild(QLabel).text() == "Ctrl+Shift+F9"


def test_delete_with_nothing_selected_takes_no_variant(open_window, workspace, project) -> None:
    search = open_window(project.evolve(designs=(*project.designs, project.designs[0].evolve(id="other")))).search
    search.ask()

    QTest.keyClicks(search.box.field, "delete")
    QTest.keyClick(search.box.field, Qt.Key.Key_Return)

    assert search.box.shown[:2] == ("Delete", "Delete variant")
    assert workspace.controller.is_clean


def test_cluster_enabler_means_the_command_before_the_glossary(window: MainWindow) -> None:
    window.search.ask()

    QTest.keyClicks(window.search.box.field, "Cluster Enabler")

    assert window.search.box.shown[0] == "Configure Cluster Enabler…"
    assert any(text.startswith("What is") for text in window.search.box.shown)
