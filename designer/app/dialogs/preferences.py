"""The Preferences dialog: settings for this computer, shared by all projects."""

from collections.abc import Mapping
from typing import Any

from PySide6.QtWidgets import QCheckBox, QComboBox, QFormLayout, QLabel, QLineEdit, QVBoxLayout, QWidget

from designer.app.layouts import column, extend, form, gap, grows, row
from designer.app.modes.document.document_settings import LANGUAGE_NAMES
from designer.app.services.context import AppContext
from designer.app.services.preferences import SIZES, RubberBandMode, Theme
from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, hint_label, label_for, plain_label, section_head
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Role

_THEMES = {
    Theme.SYSTEM.value: msg_in("theme", "System"),
    Theme.LIGHT.value: msg_in("theme", "Light"),
    Theme.DARK.value: msg_in("theme", "Dark"),
}
_BANDS = {
    RubberBandMode.BY_DIRECTION: msg("Enclosed; also touched if dragged left"),
    RubberBandMode.ENCLOSED: msg("Enclosed elements only"),
    RubberBandMode.TOUCHED: msg("Enclosed and touched elements"),
}


class PreferencesDialog(Dialog):
    """OK stores the settings that were changed, and leaves the others to follow the system or the command line."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "preferencesDialog", context.text(msg("Preferences")))
        self._context = context
        self._checks: dict[str, QCheckBox] = {}
        left, right = column(spacing=8), column(spacing=8)
        self._build_appearance(left)
        self._build_canvas(right)
        halves = row(grows(left), grows(right), spacing=2 * PADDING)
        privacy = msg("Everything stays on this computer: no account, no telemetry, no network.")
        note = hint_label(context, privacy, role=Role.FAINT)
        self.buttons = ButtonBox(self, context, msg("OK"))
        self.setLayout(column(halves, gap(4), note, self.buttons, margins=16, spacing=8))
        self.setMinimumWidth(680)
        self._at_first = self._entered()
        self.accepted.connect(self._store)

    def _build_canvas(self, column: QVBoxLayout) -> None:
        preferences = self._context.preferences
        form = self._section(column, msg("Canvas"))
        bands = {band.value: name for band, name in _BANDS.items()}
        self.band = self._choice(form, msg("Box selection"), bands, preferences.band.value)
        hint = msg("Hold Alt while dragging to suspend snapping.")
        self.snap = self._check(column, "snap", msg("Snap to the grid and to other elements"), hint)
        self.grid = self._check(column, "grid", msg("Show the grid"))
        self._section(column, msg("Startup"))
        self.reopens = self._check(column, "reopens", msg("Reopen last projects"))
        self._section(column, msg("Files"))
        hint = msg("Otherwise the file changes only when you save. A recovery copy is kept either way.")
        self.through = self._check(column, "writes_through", msg("Autosave every change"), hint)
        column.addStretch(1)

    def _build_appearance(self, column: QVBoxLayout) -> None:
        preferences = self._context.preferences
        form = self._section(column, msg("Appearance"))
        self.language = self._choice(form, msg("Language"), LANGUAGE_NAMES, preferences.language)
        self.theme = self._choice(form, msg("Theme"), _THEMES, preferences.theme.value)
        sizes = {size: f"{size}\u00a0%" for size in SIZES}
        self.size_box = self._choice(form, msg("Text size"), sizes, preferences.size_percent)
        form.addRow("", plain_label(self._context, msg("Takes effect after a restart."), points=9.0, role=Role.DIM))
        hint = msg("Simulations advance step by step and panels change without animation.")
        self.motion = self._check(column, "reduced_motion", msg("Reduced motion"), hint)
        form = self._section(column, msg("User"))
        self.author = QLineEdit(preferences.author)
        self._row(form, msg("Your name"), self.author)
        note = hint_label(self._context, msg("Recorded in decisions and waivers."))
        self.author.setAccessibleDescription(note.text())
        form.addRow("", note)
        column.addStretch(1)

    def _section(self, column: QVBoxLayout, title: Message) -> QFormLayout:
        fields = form(spacing=(PADDING, 6))
        fields.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        extend(column, gap(4), section_head(self._context, title), fields)
        return fields

    def _choice(
        self, form: QFormLayout, label: Message, texts: Mapping[Any, Message | str], chosen: object
    ) -> QComboBox:
        box = QComboBox()
        set_choices(box, self._context, texts, chosen)
        self._row(form, label, box)
        return box

    def _row(self, form: QFormLayout, label: Message, field: QWidget) -> None:
        name = label_for(field, QLabel(self._context.text(label)))
        name.setMinimumWidth(96)
        form.addRow(name, field)

    def _check(self, column: QVBoxLayout, setting: str, label: Message, text: Message | None = None) -> QCheckBox:
        """Add a check box that stands for the preference of this name."""
        box = QCheckBox(self._context.text(label))
        box.setChecked(getattr(self._context.preferences, setting))
        self._checks[setting] = box
        column.addWidget(box)
        if text is not None:
            note = hint_label(self._context, text)
            note.setContentsMargins(23, 0, 0, 2)
            column.addWidget(note)
            box.setAccessibleDescription(note.text())
        return box

    def _entered(self) -> dict[str, object]:
        """Return the values of the fields, by the names of their preferences."""
        return {
            "language": self.language.currentData(),
            "theme": Theme(self.theme.currentData()),
            "size_percent": self.size_box.currentData(),
            "band": RubberBandMode(self.band.currentData()),
            "author": self.author.text().strip(),
            **{setting: box.isChecked() for setting, box in self._checks.items()},
        }

    def _store(self) -> None:
        for setting, value in self._entered().items():
            if value != self._at_first[setting]:
                setattr(self._context.preferences, setting, value)
