"""The print dialog with preview: the document, or the diagram on one sheet or tiled over several."""

from copy import replace
from functools import partial
from pathlib import Path

from PySide6.QtCore import QLocale
from PySide6.QtPrintSupport import QPrintDialog, QPrinter, QPrinterInfo  # noqa: TID251 - pages are set elsewhere; a printer is reached through Qt
from PySide6.QtWidgets import QDialog, QProgressBar, QWidget

from designer.app.canvas.screenshots import ImageExport, ImageSubject
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import FROM_STYLE, STRETCH, column, container, form, grows, row, stack
from designer.app.modes.document.document_job import ReadyDocument, generate_pdf
from designer.app.modes.document.page_preview import PagePreview
from designer.app.printing.print_job import PrintJob, preselect_paper
from designer.app.printing.print_request import DiagramPrintRequest, picture_pages
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.file_dialogs import ask_save_path
from designer.app.services.notices import Notice, NoticeSeverity, export_notice
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import EmptyState, plain_label, push_button, section_head
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.ink import Role
from designer.report.handover.deliverable_file import write_deliverable
from designer.report.profile import Profile
from designer.report.sheets import SheetSize

CHANNEL = "print"
_MAX_SHEETS_ACROSS = 6
_SIDE = 288
_SUBJECTS = {
    ImageSubject.VARIANT: msg("This variant"),
    ImageSubject.VIEW: msg("Visible area"),
    ImageSubject.SELECTION: msg("Selected elements"),
}


class PrintDialog(Dialog):
    """Previews the pages, then prints them or saves them as a PDF exactly as shown."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        pictures: ImageExport,
        ready: ReadyDocument,
        *,
        subject: ImageSubject | None,
        parent: QWidget,
    ) -> None:
        super().__init__(parent, "print", context.text(msg("Print")))
        self._controller = controller
        self._context = context
        self._pictures = pictures
        self._ready = ready
        self._data = b""
        self._run: PrintJob | None = None
        self._has_printer = False
        self._build()
        self._detect_printers()
        self._fill(subject)
        self.resize(min(980, parent.width() - 40), min(760, parent.height() - 40))
        self._generate_pages()

    # User actions

    def save_pdf(self) -> None:
        """Ask for a file and save the pages to it."""
        folder = Path(self._context.preferences.last_folder or Path.home())
        path = self._controller.path
        design = self._controller.design
        stem = path.stem if path is not None else (design.id if design is not None else "design")
        filters = [self._context.text(msg("PDF documents (*.pdf)"))]
        ask_save_path(
            self, self._context.text(msg("Save as PDF")), folder / f"{stem}.pdf", filters, chosen=self.save_to
        )

    def save_to(self, path: str) -> None:
        """Write the previewed pages to this file."""
        target = Path(path)
        try:
            kept = write_deliverable(self._data, target)
        except DesignerError as refusal:
            self._show_status(refusal.message, Role.FAILED)
            return
        self._controller.notify(export_notice(msg("PDF saved to {name}.", name=target.name), kept))
        self.accept()

    def ask_printer(self) -> None:
        """Open the system print dialog."""
        printer = QPrinter(QPrinter.PrinterMode.HighResolution)
        printer.setDocName(self._controller.project.title or self._context.text(msg("Cluster design")))
        preselect_paper(printer, self.preview.page_size)
        dialog = QPrintDialog(printer, self)
        dialog.setOption(QPrintDialog.PrintDialogOption.PrintCurrentPage)
        dialog.setMinMax(1, self.preview.page_count)
        dialog.accepted.connect(partial(self.print_on, printer))
        QDialog.open(dialog)  # QPrintDialog.open requires a slot name

    def print_on(self, printer: QPrinter) -> None:
        printer.setFullPage(True)
        self._run = PrintJob(self._data, printer, self.preview.page, self)
        self._run.advanced.connect(self._show_progress)
        self._run.ended.connect(self._on_print_finished)
        self._show_printing(on=True)
        self._run.start()

    def done(self, result: int) -> None:
        """Cancel any print job in progress on closing, and remember the paper of a picture that was printed."""
        if result == QDialog.DialogCode.Accepted and self.subject.currentData() in set(ImageSubject):
            self._context.preferences.paper = self.paper.currentData()
        run, self._run = self._run, None
        if run is not None:
            run.cancel()
        self._context.tasks.forget(CHANNEL)
        super().done(result)

    # Layout

    def _build(self) -> None:
        self.preview = PagePreview(self._context)
        self.preview.setAccessibleName(self._context.text(msg("Pages to be printed")))
        self._waiting = EmptyState(self._context, "hourglass", msg("Generating the pages…"))
        self._refused = EmptyState(self._context, "info-circle", msg("There is nothing to print"))
        self._centre = stack(self._waiting, self.preview, self._refused)
        self.subject = ChoiceBox()
        self.subject.setAccessibleName(self._context.text(msg("What to print")))
        self._count = plain_label(self._context, "", role=Role.DIM, wrap=True)
        self._notice = plain_label(self._context, "", role=Role.DIM, wrap=True)
        self._progress = QProgressBar(textVisible=False)
        self._progress.hide()
        self.print_button = push_button(self._context, msg("Print…"), self.ask_printer, icon="printer", accent=True)
        self.pdf_button = push_button(self._context, msg("Save as PDF…"), self.save_pdf, icon="file-type-pdf")
        self.cancel_button = push_button(self._context, msg("Cancel"), self.reject)
        choices = (section_head(self._context, msg("What to print")), self.subject, self._build_paper(), self._count)
        buttons = (self.print_button, self.pdf_button, self.cancel_button)
        side = container(column(*choices, STRETCH, self._notice, self._progress, *buttons, margins=16, spacing=8))
        side.setFixedWidth(_SIDE)
        self.setLayout(row(grows(self._centre), side, spacing=0))

    def _build_paper(self) -> QWidget:
        self.paper, self.across = ChoiceBox(), ChoiceBox()
        usual = self._context.preferences.paper or _default_paper()
        set_choices(self.paper, self._context, {paper.value: paper.value for paper in SheetSize}, usual)
        self.across.addItem(self._context.text(msg("on one sheet")), 1)
        for number in range(2, _MAX_SHEETS_ACROSS + 1):
            wide = msg_n("{n} sheet wide", "{n} sheets wide", number)
            self.across.addItem(self._context.text(wide), number)
        text = self._context.text
        fields = (text(msg("Paper")), self.paper), (text(msg_in("print", "Size")), self.across)
        self._paper_options = container(form(*fields, margins=(0, 8, 0, 0), spacing=(FROM_STYLE, 6)))
        return self._paper_options

    def _fill(self, subject: ImageSubject | None) -> None:
        pictures = {} if self._controller.design is None else _SUBJECTS
        titles = {kind.value: title for kind, title in pictures.items() if self._pictures.has(kind)}
        titles |= {profile.value: profile.heading for profile in Profile}
        wanted = self._ready.order.profile.value if subject is None else subject.value
        set_choices(self.subject, self._context, titles, wanted)
        for box in (self.subject, self.paper, self.across):
            box.currentIndexChanged.connect(self._generate_pages)

    # Pages

    def _generate_pages(self) -> None:
        """Generate the pages for the selection, reusing the document if Document mode has already generated it."""
        chosen = self.subject.currentData()
        is_picture = chosen in set(ImageSubject)
        self._paper_options.setVisible(is_picture)
        self._context.tasks.forget(CHANNEL)
        name = msg("Generating the pages")
        if is_picture:
            self._show_waiting()
            job = partial(picture_pages, self._picture_order(ImageSubject(chosen)))
            self._context.tasks.submit(CHANNEL, job, self._show_pages, name=name)
            return
        order = replace(self._ready.order, profile=Profile(chosen))
        if order == self._ready.order and self._ready.data:
            self._show_pages(JobOutcome(self._ready.data))
            return
        self._show_waiting()
        job = partial(generate_pdf, self._controller.project, order)
        self._context.tasks.submit(CHANNEL, job, self._show_pages, name=name, heavy=True)

    def _picture_order(self, subject: ImageSubject) -> DiagramPrintRequest:
        scene, view = self._pictures.taken(subject)
        title, design = self._controller.project.title, self._controller.design
        label = design.label if design is not None else ""
        heading = f"{title} – {label}" if title and label and label != title else title or label
        language = self._context.translator.language
        return DiagramPrintRequest(
            scene, view, heading, SheetSize(self.paper.currentData()), self.across.currentData(), language
        )

    def _show_waiting(self) -> None:
        self._centre.setCurrentWidget(self._waiting)
        self._count.clear()
        self._data = b""
        self._update_controls()

    def _show_pages(self, outcome: JobOutcome[bytes]) -> None:
        if outcome.value is None:
            reason = outcome.refusal.message if outcome.refusal else msg("The computation ended unexpectedly.")
            self._refused.set_text(self._context, msg("The pages cannot be generated"), reason)
            self._centre.setCurrentWidget(self._refused)
            return
        self._data = outcome.value
        self.preview.show_document(self._data)
        self.preview.go_to(0)
        self._centre.setCurrentWidget(self.preview)
        count = self.preview.page_count
        self._count.setText(self._context.text(msg_n("{n} page", "{n} pages", count)))
        self._update_controls()

    # Printer

    def _detect_printers(self) -> None:
        """Make saving as PDF the default action if there is no printer."""
        self._has_printer = bool(QPrinterInfo.availablePrinterNames())
        if not self._has_printer:
            text = msg("No printer is installed. Save as PDF to print on another computer.")
            self._show_status(text, Role.DIM)
            self.pdf_button.setProperty("kind", "primary")
            self.pdf_button.setIcon(self._context.icon("file-type-pdf", Role.ON_SOLID))
            self.print_button.setProperty("kind", "")
            self.print_button.setIcon(self._context.icon("printer"))
        (self.print_button if self._has_printer else self.pdf_button).setDefault(True)

    def _update_controls(self, *, printing: bool = False) -> None:
        is_ready = bool(self._data) and not printing
        self.print_button.setEnabled(is_ready and self._has_printer)
        self.pdf_button.setEnabled(is_ready)
        for box in (self.subject, self.paper, self.across):
            box.setEnabled(not printing)

    def _show_printing(self, *, on: bool) -> None:
        self._progress.setVisible(on)
        self._update_controls(printing=on)

    def _show_progress(self, done: int, count: int) -> None:
        self._progress.setMaximum(count)
        self._progress.setValue(done)
        self._show_status(msg("Page {page} of {n} sent to the printer.", page=done, n=count), Role.DIM)

    def _on_print_finished(self, is_good: bool) -> None:
        run, self._run = self._run, None
        self._show_printing(on=False)
        if run is None:
            return
        if is_good:
            self._controller.notify(Notice(msg("Sent to the printer."), NoticeSeverity.DONE))
            self.accept()
        else:
            self._show_status(msg("Printing failed. Check that the printer is ready, or save as PDF."), Role.FAILED)

    def _show_status(self, text: Message, role: Role) -> None:
        self._notice.setText(self._context.text(text))
        self._notice.setStyleSheet(f"color: #{self._context.ink[role]};")


def _default_paper() -> str:
    """Return the default paper size of the system locale."""
    is_american = QLocale.system().measurementSystem() is QLocale.MeasurementSystem.ImperialUSSystem
    return SheetSize.LETTER.value if is_american else SheetSize.A4.value
