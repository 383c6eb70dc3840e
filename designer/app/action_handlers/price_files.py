"""Action handlers that load a price list or a quotation, and save the parts for a quotation."""

from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal

from designer.app.commands.actions import ActionSet
from designer.app.document.window_part import WindowPart
from designer.app.services.file_dialogs import ask_open_path, ask_save_path
from designer.app.services.notices import Notice, NoticeSeverity, export_notice, notice_of
from designer.base.errors import ProjectUnwritable
from designer.base.texts import Language, msg, msg_in, msg_n
from designer.persistence.files import read_bytes
lazy from designer.app.modes.compare.prices.price_file_dialog import PriceFileDialog
lazy from designer.app.runtime.background import JobOutcome
lazy from designer.editing.revision.quoted_prices import rows_to_quote
lazy from designer.importing.parsing.contents import Contents
lazy from designer.importing.price_list import list_reading, sheet
lazy from designer.importing.price_list.list_reading import ListReading
lazy from designer.model.prices import ProductList
lazy from designer.report.handover.deliverable_file import write_deliverable
lazy from designer.report.quotation import QUOTATION_FORMATS, write_quotation


class PriceFileHandlers(WindowPart):
    loaded = Signal()

    def bind(self, actions: ActionSet) -> None:
        actions.bind("file.price_list", self.ask_file)
        actions.bind("file.quotation", self.ask_quotation)

    def ask_file(self) -> None:
        self._controller.open_field.take()
        text = self._context.text
        filters = [text(msg("Price lists and quotations ({suffixes})", suffixes="*.xlsx *.csv *.tsv *.txt"))]
        filters.append(text(msg("All files (*)")))
        folder = self._context.preferences.last_folder
        ask_open_path(self._window, text(msg("Load price list")), folder, filters, chosen=self.show_file)

    def show_file(self, path: str) -> None:
        """Read the file in the background, and then show how it was read."""
        earlier = self._controller.project.prices.product_list
        job = partial(_read_price_file, Path(path), self._context.translator.language, earlier)
        self._context.tasks.submit("price file", job, self._ask_to_load, name=msg("Reading the prices"))

    def ask_quotation(self) -> None:
        self._controller.open_field.take()
        if not rows_to_quote(self._controller.project):
            self._controller.notify(Notice(msg("No variant has a part to quote yet.")))
            return
        text = self._context.text
        # The file goes to a distributor, so it is not named after the project.
        name = text(msg_in("file name", "request-for-quotation"))
        suggested = Path(self._context.preferences.last_folder) / f"{name}.xlsx"
        filters = ["Excel (*.xlsx)", "CSV (*.csv)"]
        ask_save_path(self._window, text(msg("Save quotation request")), suggested, filters, chosen=self.save_quotation)

    def save_quotation(self, path: str) -> None:
        place = Path(path)
        project = self._controller.project
        if place.suffix.lower().removeprefix(".") not in QUOTATION_FORMATS:
            reason = msg("{name} was not saved. Its name must end in .xlsx or .csv.", name=place.name)
            self._controller.notify(Notice(reason, NoticeSeverity.ERROR))
            return
        content = write_quotation(project, place.suffix, self._context.translator)
        try:
            kept = write_deliverable(content, place)
        except ProjectUnwritable as refusal:
            self._controller.notify(notice_of(refusal))
            return
        done = msg_n(
            "{n} part was saved to {file}. Load the answer with Load price list.",
            "{n} parts were saved to {file}. Load the answer with Load price list.",
            len(rows_to_quote(project)),
            file=place.name,
        )
        self._controller.notify(export_notice(done, kept, place))

    def _ask_to_load(self, outcome: JobOutcome[ListReading]) -> None:
        reading = outcome.value
        if outcome.refusal is not None:
            self._controller.notify(notice_of(outcome.refusal))
        if reading is None or not self._controller.project.designs:
            return
        if reading.is_unanswered:
            reason = msg("{name} is a request for quotation without any price yet.", name=reading.tables.name)
            self._controller.notify(Notice(reason, NoticeSeverity.WARNING))
            return
        dialog = PriceFileDialog(self._controller, self._context, reading, self._window)
        dialog.accepted.connect(self.loaded)
        dialog.open_once()


def _read_price_file(path: Path, language: Language, earlier: ProductList | None) -> ListReading:
    data = read_bytes(path, path.name, sheet.MOST_BYTES, sheet.too_large)
    tables = sheet.price_tables(Contents(path.name, data, language=language))
    return list_reading.read_tables(tables, list_reading.earlier_corrections(tables, earlier), takes_proposals=True)
