"""The export dialog's list: a row for each kind of file, with a toggle for each of its formats."""

from collections.abc import Collection, Mapping
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QComboBox, QLabel, QToolButton, QWidget

from designer.app.dialogs.export.window_files import ShownFile, WindowFiles
from designer.app.layouts import STRETCH, container, gap, grid, row
from designer.app.modes.document.document_settings import LANGUAGE_NAMES
from designer.app.services.context import AppContext
from designer.app.widgets import parts
from designer.app.widgets.choice_box import choose, set_choices
from designer.base.texts import Language, Message, msg
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.report.diagram.files import DIAGRAM_KINDS
from designer.report.handover.order import FORMAT_NAMES, Deliverable, offered_formats
from designer.report.profile import Profile
from designer.runbook.dialect import Dialect, dialect_of

_KINDS: tuple[Deliverable | Profile, ...] = (
    Deliverable.HLD,
    Deliverable.LLD,
    Profile.AS_BUILT,
    Deliverable.SLIDES,
    Deliverable.TABLES,
    Deliverable.RUNBOOK,
    Deliverable.DIAGRAMS,
    Deliverable.ANIMATIONS,
)
"""The as-built document belongs to no version, and so is no deliverable."""


class File(NamedTuple):
    """A toggle of the list. ``kind`` is the value of a ``Deliverable``, or "as-built"."""

    kind: str
    suffix: str

    @property
    def format_name(self) -> str:
        return FORMAT_NAMES[self.suffix]


def suffixes_of(kind: str) -> tuple[str, ...]:
    return Deliverable(Deliverable.HLD if kind == Profile.AS_BUILT else kind).suffixes


def stored_files(names: Collection[str]) -> list[File]:
    """Read the ticks of the preferences. A format counts only if its kind is stored too."""
    files = [File(kind, suffix) for kind in Deliverable if kind in names for suffix in kind.suffixes]
    return [file for file in files if ".".join(file) in names] or [File(Deliverable.HLD, "pdf")]


def stored_names(files: Collection[File]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(name for file in files for name in (str(file.kind), ".".join(file))))


class FileList(QWidget):
    """Shows a row's options only while it is ticked, and the reason beside what cannot be written."""

    changed = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._shown: WindowFiles | None = None
        self._refusals: Mapping[str, Message | None] = {}
        self._is_issuing = False
        self.buttons: dict[File, QToolButton] = {}
        self.notes = {kind: parts.plain_label(context, "", points=9.0, role=Role.DIM) for kind in map(str, _KINDS)}
        options = self._build_options()
        self._rows = {kind: self._build_row(kind, options.get(kind, ())) for kind in _KINDS}
        self.setLayout(grid(*self._rows.values(), spacing=(16, 3), shares=(0, 1)))
        for tick in (self.all_views, self.with_design):
            tick.clicked.connect(self._on_changed)

    @property
    def ticked(self) -> list[File]:
        return [file for file, button in self.buttons.items() if button.isChecked() and self._can_write(file)]

    @property
    def only_file(self) -> File | None:
        """The file whose name is asked for; None if the export fills a folder, as a version always does."""
        if not self._is_alone or (self.ticked[0].kind == Deliverable.DIAGRAMS and self.all_views.isChecked()):
            return None
        return self.ticked[0]

    @property
    def shown_file(self) -> ShownFile | None:
        """What the window shows, if just that is exported."""
        if self._shown is None or self.only_file is None:
            return None
        shown: dict[str, ShownFile | None] = {
            Deliverable.DIAGRAMS: self._shown.diagram,
            Deliverable.ANIMATIONS: self._shown.animation,
        }
        return shown.get(self.only_file.kind)

    @property
    def runbook_dialect(self) -> Dialect:
        return Dialect(self.dialect.currentData())  # Qt returns a string enum as a plain string

    @property
    def runbook_language(self) -> Language:
        language: Language = self.language.currentData()
        return language

    def offer(self, shown: WindowFiles, ticked: Collection[File], language: Language, *, has_as_built: bool) -> None:
        """Tick these files, and reset the options: the design's data must never go out by habit."""
        self._shown = shown
        for file, button in self.buttons.items():
            button.setChecked(file in ticked)
        for cell in self._rows[Profile.AS_BUILT]:
            cell.setVisible(has_as_built)
        self.all_views.setChecked(False)
        self.with_design.setChecked(False)
        choose(self.language, language)

    def follow_design(self, design: Design) -> None:
        """Offer what can be written of the exported variant."""
        choose(self.dialect, dialect_of(design).value)
        no_node = None if design.nodes else msg("Add a server first.")
        diagram, animation = (self._shown.diagram, self._shown.animation) if self._shown else (None, None)
        self._refusals = {
            Deliverable.RUNBOOK: no_node,
            Deliverable.DIAGRAMS: diagram.refusal if diagram else None,
            Deliverable.ANIMATIONS: animation.refusal if animation else no_node,
        }
        self._show_rows()

    def set_issuing(self, *, is_issuing: bool) -> None:
        self._is_issuing = is_issuing
        self._show_rows()

    @property
    def _is_alone(self) -> bool:
        return len(self.ticked) == 1 and not self._is_issuing

    def _can_write(self, file: File) -> bool:
        is_offered = file.kind == Profile.AS_BUILT or file.suffix in offered_formats(Deliverable(file.kind))
        return is_offered and self._refusals.get(file.kind) is None

    def _build_options(self) -> dict[str, tuple[QWidget, ...]]:
        text = self._context.text
        self.dialect = parts.named(QComboBox(), "dialect", text(msg("Commands for")))
        self.dialect.setToolTip(self.dialect.accessibleName())
        set_choices(self.dialect, self._context, {dialect.value: dialect.label for dialect in Dialect})
        self.language = parts.named(QComboBox(), "runbookLanguage", text(msg("Language")))
        set_choices(self.language, self._context, LANGUAGE_NAMES)
        self.all_views = QCheckBox(text(msg("All views")))
        self.with_design = QCheckBox(text(msg("Include the design's data")))
        self.with_design.setToolTip(
            text(msg("The file then imports again. Whoever gets it can read every VM, setting and box price."))
        )
        return {
            Deliverable.RUNBOOK: (self.dialect, self.language),
            Deliverable.DIAGRAMS: (self.all_views, self.with_design),
        }

    def _build_row(self, kind: Deliverable | Profile, options: tuple[QWidget, ...]) -> tuple[QWidget, QWidget]:
        title = QLabel(self._context.text(kind.heading if isinstance(kind, Profile) else kind.label))
        toggles = []
        for suffix in suffixes_of(kind):
            file = File(kind.value, suffix)
            toggle = parts.named(QToolButton(), "format", f"{title.text()}: {file.format_name}")
            toggle.setText(file.format_name)
            toggle.setCheckable(True)
            toggle.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
            toggle.clicked.connect(partial(self._on_clicked, file))
            self.buttons[file] = toggle
            toggles.append(toggle)
        cell = container(row(*toggles, gap(6), self.notes[kind], *options, STRETCH, spacing=6))
        cell.setFixedHeight(self.dialect.sizeHint().height())  # an option that appears must not move the rows
        return title, cell

    def _on_clicked(self, clicked: File) -> None:
        """Keep the as-built document apart from every other file."""
        for file, button in self.buttons.items():
            if file != clicked and Profile.AS_BUILT in {file.kind, clicked.kind}:
                button.setChecked(False)
        self._on_changed()

    def _on_changed(self) -> None:
        self._show_rows()
        self.changed.emit()

    def _show_rows(self) -> None:
        kinds = {file.kind for file in self.ticked}
        for kind, label in self.notes.items():
            parts.show_or_hide(label, self._context.text(self._note(kind, is_ticked=kind in kinds)))
        for file, button in self.buttons.items():
            button.setEnabled(self._can_write(file))
            button.setAccessibleDescription(self.notes[file.kind].text())
        for box in (self.dialect, self.language):
            box.setVisible(Deliverable.RUNBOOK in kinds)
        self.all_views.setVisible(Deliverable.DIAGRAMS in kinds and self._is_alone)
        is_editable = any(file.suffix in DIAGRAM_KINDS for file in self.ticked)
        can_carry_design = is_editable and (self.shown_file is None or self.shown_file.write_with_design is not None)
        self.with_design.setVisible(can_carry_design)
        if not can_carry_design:
            self.with_design.setChecked(False)

    def _note(self, kind: str, *, is_ticked: bool) -> Message | str:
        """Say why the row cannot be written, or else what its files will show."""
        if refusal := self._refusals.get(kind):
            return refusal
        if kind == Profile.AS_BUILT and is_ticked:
            return msg("Exported alone, and not as a version.")
        if kind == Deliverable.DIAGRAMS and is_ticked and not self._is_alone:
            return msg("All views")
        if kind != Deliverable.ANIMATIONS:
            return ""
        if is_ticked and self.shown_file is None:
            return msg("A failover, until the VMs run again")
        return "" if "mp4" in offered_formats(Deliverable.ANIMATIONS) else msg("MP4 needs the program ffmpeg.")
