"""The Preferences dialog: settings for this computer, shared by all projects. All but text size apply at once."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QComboBox, QFormLayout, QLabel, QLineEdit, QVBoxLayout, QWidget

from designer.app.layouts import column, extend, form, gap, grows, row
from designer.app.modes.document.document_settings import LANGUAGE_NAMES
from designer.app.services.context import AppContext
from designer.app.services.preferences import SIZES, RubberBandMode, Theme
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, hint_label, label_for, plain_label, section_head
from designer.base.texts import LANGUAGES, Message, msg, msg_in
from designer.drawing.graphics.ink import Role

_BANDS = {
    RubberBandMode.BY_DIRECTION: msg("Enclosed; also touched if dragged left"),
    RubberBandMode.ENCLOSED: msg("Enclosed elements only"),
    RubberBandMode.TOUCHED: msg("Enclosed and touched elements"),
}


class PreferencesDialog(Dialog):
    """Saves each change immediately; there is no OK button."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "preferencesDialog", context.text(msg("Preferences")))
        self._context = context
        self._fields: list[QWidget] = []
        left, right = column(spacing=8), column(spacing=8)
        self._build_appearance(left)
        self._build_canvas(right)
        halves = row(grows(left), grows(right), spacing=2 * PADDING)
        privacy = msg("Everything stays on this computer: no account, no telemetry, no network.")
        note = hint_label(context, privacy, role=Role.FAINT)
        self.setLayout(column(halves, gap(4), note, ButtonBox(self, context), margins=16, spacing=8))
        self.setMinimumWidth(680)
        self._connect()

    @property
    def focused_field_index(self) -> int:
        """Index of the focused field; 0 if none has focus."""
        return next((place for place, field in enumerate(self._fields) if field is self.focusWidget()), 0)

    def focus_field(self, field: int) -> None:
        """Focus the field at this index."""
        self._fields[field].setFocus(Qt.FocusReason.OtherFocusReason)

    def _build_canvas(self, column: QVBoxLayout) -> None:
        preferences = self._context.preferences
        form = self._section(column, msg("Canvas"))
        self.band = self._choice(form, msg("Box selection"))
        for band, name in _BANDS.items():
            self.band.addItem(self._context.text(name), band.value)
        self.band.setCurrentIndex(self.band.findData(preferences.band.value))
        self.keys = self._check(
            column,
            msg("Single-key shortcuts"),
            msg("N adds a node, V selects; only while the canvas has focus."),
        )
        self.keys.setChecked(preferences.single_keys)
        self.snap = self._check(
            column, msg("Snap to the grid and to other elements"), msg("Hold Alt while dragging to suspend snapping.")
        )
        self.snap.setChecked(preferences.snap)
        self.grid = self._check(column, msg("Show the grid"), None)
        self.grid.setChecked(preferences.grid)
        self._section(column, msg("Startup"))
        self.reopens = self._check(column, msg("Reopen last projects"), None)
        self.reopens.setChecked(preferences.reopens)
        self._section(column, msg("Files"))
        self.through = self._check(
            column,
            msg("Autosave every change"),
            msg("Otherwise the file changes only when you save. A recovery copy is kept either way."),
        )
        self.through.setChecked(preferences.writes_through)
        column.addStretch(1)

    def _build_appearance(self, column: QVBoxLayout) -> None:
        preferences = self._context.preferences
        form = self._section(column, msg("Appearance"))
        self.language = self._choice(form, msg("Language"))
        for language in LANGUAGES:
            self.language.addItem(LANGUAGE_NAMES[language], language)
        self.language.setCurrentIndex(self.language.findData(preferences.language))
        self.theme = self._choice(form, msg("Theme"))
        for theme in Theme:
            self.theme.addItem(self._context.text(_theme_name(theme)), theme.value)
        self.theme.setCurrentIndex(self.theme.findData(preferences.theme.value))
        self.size_box = self._choice(form, msg("Text size"))
        for size in SIZES:
            self.size_box.addItem(f"{size}\u00a0%", size)
        self.size_box.setCurrentIndex(self.size_box.findData(preferences.size_percent))
        form.addRow("", plain_label(self._context, msg("Takes effect after a restart."), points=9.0, role=Role.DIM))
        self.motion = self._check(
            column, msg("Reduced motion"), msg("Simulations advance step by step and panels change without animation.")
        )
        self.motion.setChecked(preferences.reduced_motion)
        form = self._section(column, msg("User"))
        self.author = QLineEdit(preferences.author)
        self._row(form, msg("Your name"), self.author)
        note = hint_label(self._context, msg("Recorded in decisions and waivers."))
        self.author.setAccessibleDescription(note.text())
        form.addRow("", note)
        column.addStretch(1)

    def _connect(self) -> None:
        self.language.activated.connect(self._set_language)
        self.theme.activated.connect(self._set_theme)
        self.size_box.activated.connect(self._set_size)
        self.motion.toggled.connect(self._set_motion)
        self.keys.toggled.connect(self._set_keys)
        self.band.activated.connect(self._set_band)
        self.snap.toggled.connect(self._set_snap)
        self.grid.toggled.connect(self._set_grid)
        self.reopens.toggled.connect(self._set_reopens)
        self.through.toggled.connect(self._set_autosave)
        self.author.editingFinished.connect(self._set_author)

    def _section(self, column: QVBoxLayout, title: Message) -> QFormLayout:
        fields = form(spacing=(PADDING, 6))
        fields.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        extend(column, gap(4), section_head(self._context, title), fields)
        return fields

    def _choice(self, form: QFormLayout, label: Message) -> QComboBox:
        box = QComboBox()
        self._row(form, label, box)
        return box

    def _row(self, form: QFormLayout, label: Message, field: QWidget) -> None:
        name = label_for(field, QLabel(self._context.text(label)))
        name.setMinimumWidth(96)
        form.addRow(name, field)
        self._fields.append(field)

    def _check(self, column: QVBoxLayout, label: Message, text: Message | None) -> QCheckBox:
        box = QCheckBox(self._context.text(label))
        column.addWidget(box)
        self._fields.append(box)
        if text is not None:
            note = hint_label(self._context, text)
            note.setContentsMargins(23, 0, 0, 2)
            column.addWidget(note)
            box.setAccessibleDescription(note.text())
        return box

    def _set_language(self) -> None:
        self._context.preferences.language = self.language.currentData()

    def _set_theme(self) -> None:
        self._context.preferences.theme = Theme(self.theme.currentData())

    def _set_size(self) -> None:
        self._context.preferences.size_percent = self.size_box.currentData()

    def _set_motion(self, checked: bool) -> None:
        self._context.preferences.reduced_motion = checked

    def _set_keys(self, checked: bool) -> None:
        self._context.preferences.single_keys = checked

    def _set_band(self) -> None:
        self._context.preferences.band = RubberBandMode(self.band.currentData())

    def _set_snap(self, checked: bool) -> None:
        self._context.preferences.snap = checked

    def _set_grid(self, checked: bool) -> None:
        self._context.preferences.grid = checked

    def _set_reopens(self, checked: bool) -> None:
        self._context.preferences.reopens = checked

    def _set_autosave(self, checked: bool) -> None:
        self._context.preferences.writes_through = checked

    def _set_author(self) -> None:
        self._context.preferences.author = self.author.text().strip()


def _theme_name(theme: Theme) -> Message:
    return {
        Theme.SYSTEM: msg_in("theme", "System"),
        Theme.LIGHT: msg_in("theme", "Light"),
        Theme.DARK: msg_in("theme", "Dark"),
    }[theme]
