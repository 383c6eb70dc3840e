"""The template dialog's fields for the firm's cover, letterhead and closing pages."""

from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QSpinBox, QWidget

from designer.app.layouts import form
from designer.app.modes.document.file_choice import FileChoice
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.model.labels.field_labels import field_label
from designer.model.project_data.stationery import (
    LEAST_MARGIN_MM,
    LEAST_SIDE_MM,
    MOST_MARGIN_MM,
    MOST_SIDE_MM,
    Stationery,
    StationeryPart,
)
lazy from designer.report.stationery.choosing import ChosenPdf, choose_pdf

_TITLES = {
    StationeryPart.COVER: msg("Choose the firm's cover"),
    StationeryPart.LETTERHEAD: msg("Choose the firm's letterhead"),
    StationeryPart.CLOSING_PAGES: msg("Choose the firm's closing pages"),
}
READING_PDF = msg("Reading the PDF")
_MARGIN_RANGES = {
    "top_mm": (LEAST_MARGIN_MM, MOST_MARGIN_MM),
    "bottom_mm": (LEAST_MARGIN_MM, MOST_MARGIN_MM),
    "side_mm": (LEAST_SIDE_MM, MOST_SIDE_MM),
}


class StationeryFields(QWidget):
    """A choice of file for each part. The margins are shown only with a letterhead."""

    changed = Signal(tuple)
    """A file was chosen or removed. Carries the notices about it, as messages."""
    refused = Signal(Message)
    busy_changed = Signal(bool)
    """Carries whether a chosen file is still being rendered."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._stationery = Stationery()
        self._rendering: set[StationeryPart] = set()
        self.choices = {part: self._choice(part) for part in StationeryPart}
        self.margins = {name: self._margin_box(*limits) for name, limits in _MARGIN_RANGES.items()}
        fields: dict[str, QWidget] = {part.value: choice for part, choice in self.choices.items()}
        fields |= self.margins
        order = ("cover", "letterhead", *self.margins, "closing_pages")
        self._form = form(*((context.text(field_label(name)), fields[name]) for name in order))
        self.setLayout(self._form)

    def value(self) -> Stationery:
        letterhead = self._stationery.letterhead
        if letterhead is None:
            return self._stationery
        margins = {name: box.value() for name, box in self.margins.items()}
        return self._stationery.evolve(letterhead=letterhead.evolve(**margins))

    def show_value(self, stationery: Stationery) -> None:
        self._stationery = stationery
        self._show_choices()
        for name, box in self.margins.items():
            self._form.setRowVisible(box, stationery.letterhead is not None)
            if stationery.letterhead is not None:
                box.setValue(getattr(stationery.letterhead, name))

    def cancel(self) -> None:
        """Stop rendering the files that were chosen."""
        for part in self._rendering:
            self._context.tasks.forget(_channel(part))
        self._rendering.clear()

    def _show_choices(self) -> None:
        for part, choice in self.choices.items():
            if part in self._rendering:
                choice.show_name(self._context.text(READING_PDF))
            else:
                choice.show_name(self._context.text(msg("Replace…")) if part in self._stationery.files else "")
        self.busy_changed.emit(bool(self._rendering))

    def _choice(self, part: StationeryPart) -> FileChoice:
        choice = FileChoice(self._context, _TITLES[part], msg("PDF files (*.pdf)"))
        choice.chosen.connect(partial(self._choose, part))
        return choice

    def _margin_box(self, least: int, most: int) -> QSpinBox:
        box = QSpinBox(minimum=least, maximum=most, suffix="\u00a0mm")
        box.setToolTip(self._context.text(msg("The room that the letterhead needs. Nothing is printed there.")))
        return box

    def _choose(self, part: StationeryPart, path: Path | None) -> None:
        if path is None:
            self._context.tasks.forget(_channel(part))
            self._rendering.discard(part)
            self.show_value(self.value().evolve(**{part.value: None}))
            self.choices[part].setFocus()  # the button that had the focus is gone
            self.changed.emit(())
            return

        self._rendering.add(part)
        self._show_choices()
        job, done = partial(choose_pdf, part, path), partial(self._take, part)
        self._context.tasks.submit(_channel(part), job, done, name=READING_PDF, heavy=True)

    def _take(self, part: StationeryPart, outcome: JobOutcome[ChosenPdf]) -> None:
        self._rendering.discard(part)
        self._show_choices()
        if outcome.refusal is not None:
            self.refused.emit(outcome.refusal.message)
        if outcome.value is None:
            return
        try:
            self.show_value(self.value().evolve(**{part.value: outcome.value.stored}))
        except DesignerError as refusal:  # the files together are too large
            self.refused.emit(refusal.message)
        else:
            self.changed.emit(outcome.value.notices)


def _channel(part: StationeryPart) -> str:
    return f"stationery-{part}"
