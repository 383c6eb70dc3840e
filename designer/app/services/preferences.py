"""The user's preferences and remembered UI state, stored in ``QSettings`` and never in a project file."""

import json
from contextlib import suppress
from enum import StrEnum
from pathlib import Path

from PySide6.QtCore import QByteArray, QObject, QSettings, QSize, Qt, Signal
from PySide6.QtGui import QGuiApplication

from designer.app.services.settings_store import ChoiceSetting, Flag, Names, SettingsStore, TextMap, TextSetting
from designer.base.texts import LANGUAGES, Language
from designer.persistence.migrations.shortcuts import upgraded_shortcuts

SIZES = (100, 110, 125, 150, 175, 200)
"""UI scale factors in per cent."""
MAX_RECENT = 12
_LANGUAGE, _THEME = "window/language", "window/theme"

_FRAME = QSize(0, 48)
"""Allowance for the title bar, whose height is unknown in advance."""


class Theme(StrEnum):
    SYSTEM = "system"
    LIGHT = "light"
    DARK = "dark"


class RubberBandMode(StrEnum):
    """What a rubber band selects."""

    BY_DIRECTION = "by-direction"
    TOUCHED = "touched"
    ENCLOSED = "enclosed"

    def touches(self, *, is_leftward: bool) -> bool:
        """Whether elements that the band only intersects are selected too."""
        return is_leftward if self is RubberBandMode.BY_DIRECTION else self is RubberBandMode.TOUCHED


class Preferences(QObject):
    """The settings as typed attributes. ``changed`` carries the name of the setting that changed."""

    changed = Signal(str)

    theme = ChoiceSetting[Theme](_THEME, Theme, default=Theme.SYSTEM)
    size_percent = ChoiceSetting[int]("window/size", SIZES, default=100)
    """The UI scale factor; Qt reads it only at startup."""
    reduced_motion = Flag("window/reduced-motion", default=False)
    knows_tour = Flag("window/knows-tour", default=False)
    """Whether the guided tour has been offered; it is offered only once."""
    toggled_sides = Names("layout/toggled_sides")
    """The sides whose docks the user has opened or closed; by default only the right one is open."""
    front_panels = Names("window/front_panels")
    """The names of the current panel of each dock."""

    snap = Flag("canvas/snap", default=True)
    band = ChoiceSetting[RubberBandMode]("canvas/band", RubberBandMode, default=RubberBandMode.BY_DIRECTION)
    grid = Flag("canvas/grid", default=True)

    problem_order = TextSetting("problems/order")
    own_keys = TextMap("keyboard/own")
    """Custom shortcuts by action id; an empty string removes an action's shortcut."""
    author = TextSetting("person/name")
    """The name used in waivers and documents."""
    paper = TextSetting("print/paper")
    """The paper size last used to print a diagram."""
    word_template = TextSetting("document/word_template")
    """The path of a Word file for the projects that hold no Word styles."""
    start_template = TextSetting("document/start_template")
    """The path of the template that new projects start from."""
    export_ticks = Names("document/export_ticks")
    """What the export dialog has ticked, such as ``hld`` and ``hld.pdf``."""
    single_formats = Names("document/single_formats")
    """The format last chosen for a file that was exported alone, such as ``diagrams.png``."""

    recent = Names("files/recent")
    """Paths of recently opened or saved projects, newest first; they may no longer exist."""
    pinned = Names("files/pinned", reported_as="recent")
    """Paths that stay at the top of the recent list, in the order of pinning."""
    last_folder = TextSetting("files/folder")
    writes_through = Flag("files/writes_through", default=False)
    """Whether autosave also writes the project's own file, not only the recovery copy."""
    reopens = Flag("files/reopens", default=False)
    """Whether the last session's projects are reopened at startup."""
    session = Names("files/session")
    """Paths of the last session's projects, in tab order."""
    session_front = TextSetting("files/session_front", reported_as="session")
    """The path of its active project, if any."""

    def __init__(self, settings: QSettings, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self.store = SettingsStore(settings, self.changed.emit)
        self._system_language = ""
        if (own_keys := upgraded_shortcuts(self.own_keys)) != self.own_keys:
            self.own_keys = own_keys

    @property
    def folder(self) -> Path:
        """The folder of the settings file, which also holds other per-user data."""
        return self.store.folder

    # Language and appearance

    def hold(self, *, language: Language | None = None, theme: Theme | None = None) -> None:
        """Override these settings for this run only."""
        given = {_LANGUAGE: language, _THEME: None if theme is None else theme.value}
        self.store.overrides = {key: value for key, value in given.items() if value is not None}

    @property
    def override_arguments(self) -> tuple[str, ...]:
        """The overrides still in effect, as command-line arguments for a restart."""
        return tuple(f"--{key.partition('/')[2]}={value}" for key, value in self.store.overrides.items())

    def set_system_language(self, name: str) -> None:
        """Set the desktop's locale name (``cs_CZ``), which applies until the user chooses a language."""
        self._system_language = name

    @property
    def language(self) -> Language:
        """The chosen language, else the system's if it is supported, else English."""
        stored = self.store.text(_LANGUAGE)
        for language in LANGUAGES:
            if stored == language:
                return language
        return "cs" if self._system_language.startswith("cs") else "en"

    @language.setter
    def language(self, value: Language) -> None:
        self.store.write(_LANGUAGE, value, "language")

    @property
    def is_dark(self) -> bool:
        if self.theme is Theme.SYSTEM:
            return QGuiApplication.styleHints().colorScheme() is Qt.ColorScheme.Dark
        return self.theme is Theme.DARK

    # Tables and shortcuts

    @property
    def column_widths(self) -> dict[str, int]:
        """Custom widths in pixels, by table and column. A width that is not a number is ignored."""
        widths = {}
        for column, width in self.store.mapping("tables/widths").items():
            with suppress(TypeError, ValueError, OverflowError):
                widths[column] = int(width)
        return widths

    def set_column_width(self, column: str, width: int | None) -> None:
        """Store a column's width; None restores automatic sizing."""
        others = {key: value for key, value in self.column_widths.items() if key != column}
        widths = others if width is None else others | {column: width}
        self.store.write("tables/widths", json.dumps(widths), "column_widths")

    def set_own_key(self, action_id: str, keys: str | None) -> None:
        """Assign a custom shortcut; None restores the default."""
        self.store.sync()
        others = {key: value for key, value in self.own_keys.items() if key != action_id}
        self.own_keys = others if keys is None else others | {action_id: keys}

    # Project files

    def remember(self, path: Path) -> None:
        """Move the path to the top of the recent projects."""
        self.store.sync()
        self.recent = (str(path), *_with_member(self.recent, str(path), is_member=False))[:MAX_RECENT]

    def pin(self, path: str, *, pinned: bool) -> None:
        self.store.sync()
        self.pinned = _with_member(self.pinned, path, is_member=pinned)

    def forget(self, path: str) -> None:
        """Remove the path from the recent projects, pinned or not."""
        self.pin(path, pinned=False)
        self.recent = _with_member(self.recent, path, is_member=False)

    @property
    def listed(self) -> tuple[str, ...]:
        """The paths to offer for opening: pinned, then recent."""
        return tuple(dict.fromkeys((*self.pinned, *self.recent)))

    def left_out(self, file: Path) -> tuple[str, ...]:
        """Return the chapters omitted from this project file's document on this computer."""
        return self._omitted_chapters().get(str(file.absolute()), ())

    def forget_left_out(self, file: Path) -> None:
        """Forget the omitted chapters of a file, because its project has them now."""
        omitted = self._omitted_chapters()
        if omitted.pop(str(file.absolute()), None):
            self.store.write("document/left_out", json.dumps(omitted), "left_out")

    def _omitted_chapters(self) -> dict[str, tuple[str, ...]]:
        files = self.store.mapping("document/left_out").items()
        return {path: tuple(map(str, names)) for path, names in files if isinstance(names, list)}

    # Window layout

    def is_side_open(self, side: str) -> bool:
        return (side == "right") is not (side in self.toggled_sides)

    def set_side_open(self, side: str, *, is_open: bool) -> None:
        if is_open is not self.is_side_open(side):
            self.toggled_sides = _with_member(self.toggled_sides, side, is_member=side not in self.toggled_sides)

    def window_state(self, mode: str) -> QByteArray:
        """Return the saved dock state of a mode; empty if there is none."""
        return self.store.binary(f"layout/{mode}")

    def set_window_state(self, mode: str, state: QByteArray) -> None:
        self.store.write(f"layout/{mode}", state)

    @property
    def geometry(self) -> QByteArray:
        """The saved size and position of the window; empty if there is none."""
        return self.store.binary("layout/geometry")

    @geometry.setter
    def geometry(self, value: QByteArray) -> None:
        self.store.write("layout/geometry", value)

    def reset_layout(self) -> None:
        """Forget the window geometry and the dock state."""
        self.store.remove("layout")


def _with_member(names: tuple[str, ...], name: str, *, is_member: bool) -> tuple[str, ...]:
    """Return the names with ``name`` moved to the end, or removed."""
    others = tuple(other for other in names if other != name)
    return (*others, name) if is_member else others


def default_window_size(available: QSize) -> QSize:
    """Return the default window size, limited to the available screen area less the frame."""
    return QSize(1440, 900).boundedTo(available - _FRAME)
