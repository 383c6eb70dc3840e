"""The prompt on exit that asks which projects with unsaved changes to save."""

from pathlib import Path

from msgspec import Struct
from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from designer.app.layouts import STRETCH, column, container, row, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import push_button, styled_label
from designer.base.texts import Message, msg, msg_n

_WIDTH, _MAX_VISIBLE_ROWS, _ROW = 480, 6, 48


class UnsavedProject(Struct, frozen=True):
    """A modified project: its name, its file if any, and its last edit."""

    name: str
    path: Path | None
    last_step: Message | None


class UnsavedDialog(Dialog):
    """Lists the projects with check boxes; changes in unchecked ones are discarded."""

    decided = Signal(object)
    """Indexes of the projects to save; the window may then close."""

    def __init__(
        self, context: AppContext, projects: tuple[UnsavedProject, ...], parent: QWidget | None = None
    ) -> None:
        super().__init__(parent, "unsaved-projects", context.text(msg("Unsaved changes")))
        self.setMinimumWidth(_WIDTH)
        self._context = context
        summary = msg_n(
            "{n} project has unsaved changes.",
            "{n} projects have unsaved changes.",
            len(projects),
        )
        head = styled_label(context.text(summary), role="title")
        hint = styled_label(context.text(msg("The selected projects are saved before the program closes.")), role="dim")
        self.setLayout(column(head, hint, self._build_list(projects), self._build_buttons(), margins=16, spacing=12))
        self._update_button()

    def chosen(self) -> tuple[int, ...]:
        """Return the indexes of the checked projects."""
        return tuple(place for place, box in enumerate(self.boxes) if box.isChecked())

    def _build_list(self, projects: tuple[UnsavedProject, ...]) -> QWidget:
        rows = column(spacing=10)
        self.boxes = [self._add_row(rows, project) for project in projects]
        rows.addStretch(1)
        scroll = scroll_area(container(rows, "scrolled"), framed=False)
        scroll.setMinimumHeight(min(len(projects), _MAX_VISIBLE_ROWS) * _ROW)
        return scroll

    def _add_row(self, rows: QVBoxLayout, project: UnsavedProject) -> QCheckBox:
        box = QCheckBox(project.name.replace("&", "&&"))
        box.setChecked(True)
        box.toggled.connect(self._update_button)
        place = str(project.path.parent) if project.path is not None else self._context.text(msg("never saved"))
        details = place
        if project.last_step is not None:
            details = self._context.text(msg("{place} · last edit: {step}", place=place, step=project.last_step))
        about = ElidedLabel(details, role="dim")
        about.setContentsMargins(21, 0, 0, 0)
        box.setAccessibleDescription(details)
        rows.addLayout(column(box, about, spacing=2))
        return box

    def _build_buttons(self) -> QHBoxLayout:
        cancel = push_button(self._context, msg("Cancel"), self.reject)
        self.close_button = QPushButton(default=True)
        self.close_button.setProperty("kind", "primary")
        self.close_button.clicked.connect(self._decide)
        return row(STRETCH, cancel, self.close_button)

    def _update_button(self) -> None:
        """Label the button with what will be saved and discarded."""
        count, left = len(self.chosen()), len(self.boxes) - len(self.chosen())
        if not count:
            text = msg("Close without saving")
        elif left:
            text = msg("Save {count}, discard {left}", count=count, left=left)
        else:
            text = msg("Save all and close")
        self.close_button.setText(self._context.text(text))

    def _decide(self) -> None:
        chosen = self.chosen()
        self.accept()
        self.decided.emit(chosen)
