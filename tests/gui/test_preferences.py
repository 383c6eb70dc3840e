"""Preferences keep what was set, signal it, and forgive what an older version wrote."""

from pathlib import Path

import pytest
from PySide6.QtCore import QSettings, QSize
from pytestqt.qtbot import QtBot

from designer.app.services.preferences import MAX_RECENT, Preferences, Theme, default_window_size
from tests.support.widgets import recorded


def test_values_survive_a_restart(settings: QSettings) -> None:
    first = Preferences(settings)
    first.language, first.theme, first.snap, first.author = "cs", Theme.DARK, False, "A. Architect"
    settings.sync()

    second = Preferences(QSettings(settings.fileName(), QSettings.Format.IniFormat))

    assert (second.language, second.theme, second.snap, second.author) == ("cs", Theme.DARK, False, "A. Architect")


def test_the_size_of_texts_survives_and_strange_ones_are_not_taken(settings: QSettings) -> None:
    preferences = Preferences(settings)
    preferences.size_percent = 150
    settings.sync()

    assert Preferences(QSettings(settings.fileName(), QSettings.Format.IniFormat)).size_percent == 150
    settings.setValue("window/size", "9000")
    assert preferences.size_percent == 100


def test_a_change_is_reported_once(settings: QSettings, qtbot: QtBot) -> None:
    preferences = Preferences(settings)
    reported = recorded(preferences.changed)

    preferences.theme = Theme.DARK
    preferences.theme = Theme.DARK

    assert reported == ["theme"]


def test_without_a_choice_the_system_s_language_counts(settings: QSettings) -> None:
    preferences = Preferences(settings)
    assert preferences.language == "en"

    preferences.set_system_language("cs_CZ")

    assert preferences.language == "cs"


def test_recent_files_are_newest_first_without_repeats(settings: QSettings) -> None:
    preferences = Preferences(settings)
    for number in range(MAX_RECENT + 3):
        preferences.remember(Path(f"/designs/{number}.geocluster"))
    preferences.remember(Path("/designs/9.geocluster"))

    assert preferences.recent[0] == str(Path("/designs/9.geocluster"))
    assert len(preferences.recent) == len(set(preferences.recent)) == MAX_RECENT


def test_nonsense_in_the_file_does_no_harm(settings: QSettings) -> None:
    settings.setValue("window/theme", "pink")
    settings.setValue("window/language", "tlh")
    settings.setValue("files/recent", 7)

    preferences = Preferences(settings)

    assert (preferences.theme, preferences.language, preferences.recent) == (Theme.SYSTEM, "en", ())


def test_a_pinned_project_stays_at_the_head_until_it_is_taken_off(settings: QSettings) -> None:
    preferences = Preferences(settings)
    for number in range(MAX_RECENT + 3):
        preferences.remember(Path(f"/designs/{number}.geocluster"))
        if number == 0:
            preferences.pin(preferences.recent[0], pinned=True)

    first = str(Path("/designs/0.geocluster"))
    assert preferences.listed[0] == first
    assert preferences.listed[1:] == preferences.recent
    preferences.forget(first)
    assert first not in preferences.listed


@pytest.mark.parametrize(
    ("key", "add", "read"),
    [
        ("recent", lambda own: own.remember(Path("mine")), lambda own: own.recent),
        ("pinned", lambda own: own.pin("mine", pinned=True), lambda own: own.pinned),
    ],
)
def test_what_another_running_program_has_listed_stays(settings: QSettings, key, add, read) -> None:
    preferences = Preferences(settings)
    assert read(preferences) == ()
    Path(settings.fileName()).write_text(f"[files]\n{key}=theirs\n", encoding="utf-8")

    add(preferences)

    assert set(read(preferences)) == {"mine", "theirs"}


def test_the_first_window_leaves_room_for_its_title_and_keeps_the_whole_width() -> None:
    assert default_window_size(QSize(1280, 800)) == QSize(1280, 752)
    assert default_window_size(QSize(1920, 1080)) == QSize(1440, 900)


def test_unusable_column_widths_are_ignored(settings: QSettings) -> None:
    settings.setValue("tables/widths", '{"a": 120, "b": "wide", "c": null, "d": [1], "e": NaN, "f": 1e999, "g": "80"}')

    assert Preferences(settings).column_widths == {"a": 120, "g": 80}


def test_the_stored_shortcut_of_a_replaced_action_goes_to_its_successor(tmp_path):
    settings = QSettings(str(tmp_path / "settings.ini"), QSettings.Format.IniFormat)
    settings.setValue("keyboard/own", '{"variant.propose": "Ctrl+Shift+U"}')

    assert Preferences(settings).own_keys == {"variant.new": "Ctrl+Shift+U"}
