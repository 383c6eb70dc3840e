"""The editor of the document's template: its look, and loading and saving it with texts and prices."""

import base64
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from PySide6.QtCore import QRegularExpression, Qt
from PySide6.QtGui import QColor, QIcon, QPixmap, QRegularExpressionValidator
from PySide6.QtWidgets import QCheckBox, QColorDialog, QComboBox, QLabel, QLineEdit, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, form, grows, row
from designer.app.modes.document.file_choice import FileChoice, ask_file
from designer.app.modes.document.start_template import FOR_NEW_PROJECTS, TEMPLATES, StartTemplateChoice
from designer.app.modes.document.stationery_fields import READING_PDF, StationeryFields
from designer.app.modes.document.template_jobs import entries_to_replace, entries_to_save
from designer.app.modes.document.template_ticks import TemplateTicks
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import hint_label, push_button, separator, show_or_hide
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import PRINT, Role
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.templates import LoadTemplate
from designer.editing.undo.macro import MacroCommand
from designer.model.labels.field_labels import field_label
from designer.model.project import Project
from designer.model.project_data.authoring import MAX_COMPANY, MAX_FOOTER, MAX_LOGO_BYTES, Paper, Template
from designer.model.project_data.company_template import CompanyTemplate
from designer.persistence.codec import check_can_be_reopened
from designer.persistence.files import read_bytes, shown_name
from designer.persistence.template_file import save_template
from designer.report.branding import logo_of, logo_too_large, read_logo
from designer.report.office.powerpoint.firm_file import stored_master
from designer.report.office.template_files import read_office_template
from designer.report.office.word.package import dropped_pages_notice, unknown_fields_notice
from designer.report.office.word.stored_styles import stored_styles
from designer.report.stationery.printed import size_warnings
from designer.report.templates.contents import TemplateEntry, template_of
from designer.report.templates.loading import load_clean_template
from designer.report.word_only_pages import missing_pages_notice

_LOGO_BOX = (240, 56)
_NOTICES_CHANNEL, _ENTRIES_CHANNEL = "template-notices", "template-entries"


class ColourField(QLineEdit):
    """A ``#rrggbb`` field with a swatch that opens the colour dialog; empty means the default."""

    def __init__(self, context: AppContext, default: Role) -> None:
        super().__init__()
        self._default = QColor.fromRgbF(*PRINT.rgb(default))
        self.setPlaceholderText(self._default.name())
        self.setValidator(QRegularExpressionValidator(QRegularExpression("(#?[0-9a-fA-F]{6})?"), self))
        self._swatch = self.addAction(QIcon(), QLineEdit.ActionPosition.LeadingPosition)
        self._swatch.setText(context.text(msg("Choose…")))
        self._swatch.triggered.connect(self._pick)
        self.textChanged.connect(self._show_swatch)
        self._show_swatch()

    def value(self) -> str:
        return f"#{self.text().removeprefix('#').lower()}" if self.text() else ""

    def _colour(self) -> QColor:
        return QColor(self.value()) if self.text() and self.hasAcceptableInput() else self._default

    def _show_swatch(self) -> None:
        swatch = QPixmap(16, 16)
        swatch.fill(self._colour())
        self._swatch.setIcon(QIcon(swatch))

    def _pick(self) -> None:
        colour = QColorDialog.getColor(self._colour(), self, self.accessibleName())
        if colour.isValid():
            self.setText(colour.name())


class TemplateDialog(Dialog):
    """OK stores the template in the project as one undo step."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "template", context.text(msg("Document template")))
        self._controller = controller
        self._context = context
        self._logo = self._word_styles = self._slide_master = ""
        self._loads: tuple[LoadTemplate, ...] = ()
        self._drops_word_template = False
        self.start_template = StartTemplateChoice(context)
        self.setMinimumWidth(900)
        self._refusal = hint_label(context, role=Role.FAILED)
        hint = msg("A pale colour is darkened where it is used for text, so that the text stays legible.")
        self._state = hint_label(context, msg("A template file also holds your standard texts and the price list."))
        self.load = push_button(context, msg("Load…"), self._load)
        self.save = push_button(context, msg("Save…"), self._save)
        self.ok = push_button(context, msg("OK"), self._apply, accent=True)
        cancel = push_button(context, msg("Cancel"), self.reject)
        look = container(column(self._build_form(), hint_label(context, hint), STRETCH, spacing=12))
        self.lay_out(
            container(row(grows(look), separator(context, vertical=True), grows(self._build_stationery()), spacing=16)),
            separator(context),
            container(form((context.text(FOR_NEW_PROJECTS), self.start_template))),
            self._state,
            self._refusal,
            acting=(self.load, self.save),
            ending=(self.ok, cancel),
        )
        self.ok.setDefault(True)
        for button in (self.load, self.save, self.ok):
            self.stationery.busy_changed.connect(button.setDisabled)
        self.finished.connect(self._cancel_jobs)
        controller.document_opened.connect(self.reject)
        self._show(controller.project.document.template)
        if (path := context.preferences.word_template) and not self._word_styles:
            self._choose_word_styles(Path(path))
            self.word_styles.show_name(Path(path).name)

    def _build_form(self) -> QWidget:
        context = self._context
        self.company, self.footer = QLineEdit(maxLength=MAX_COMPANY), QLineEdit(maxLength=MAX_FOOTER)
        self.logo = FileChoice(context, msg("Choose a logo"), msg("Images (*.png *.jpg *.jpeg)"))
        self.logo.chosen.connect(self._choose_logo)
        self.word_styles = FileChoice(
            context, msg("Choose the firm's Word template"), msg("Word files (*.docx *.dotx)")
        )
        self.word_styles.chosen.connect(self._choose_word_styles)
        self.slide_master = FileChoice(
            context, msg("Choose the firm's slide master"), msg("PowerPoint files (*.potx *.pptx)")
        )
        self.slide_master.chosen.connect(self._choose_slide_master)
        self._picture = QLabel()
        self._picture.setStyleSheet("background: white; padding: 6px;")
        self.heading_colour, self.accent_colour = ColourField(context, Role.TEXT), ColourField(context, Role.PRIMARY)
        self.paper = QComboBox()
        self.paper.addItem("A4", Paper.A4.value)
        self.paper.addItem("Letter", Paper.LETTER.value)
        names = ("company", "footer", "heading_colour", "accent_colour", "paper", "word_styles", "slide_master", "logo")
        fields = form(*((context.text(field_label(name)), getattr(self, name)) for name in names))
        holder = container(fields)  # before the check box is inserted, which comes last in the tab order
        fields.addRow("", self._picture)
        self.names_program = QCheckBox(context.text(field_label("names_program")))
        fields.insertRow(2, "", self.names_program)
        return holder

    def _build_stationery(self) -> QWidget:
        context = self._context
        self.stationery = StationeryFields(context)
        self.stationery.changed.connect(self._show_stationery_notices)
        self.stationery.refused.connect(self._refuse)
        self.paper.activated.connect(lambda: self._show_stationery_notices())  # noqa: PLW0108 - drops the index
        self._stationery_notices = hint_label(context, role=Role.PENDING)
        hint = msg(
            "Save your firm's pages as PDF, for example from Word. The title is printed over the cover, "
            "and the text on the letterhead."
        )
        return container(
            column(self.stationery, hint_label(context, hint), self._stationery_notices, STRETCH, spacing=12)
        )

    def _show_stationery_notices(self, about_new_file: tuple[Message, ...] = ()) -> None:
        """Say what the PDF will lack or scale, with the files and the paper that are chosen now."""
        self._refuse("")
        paper = Paper(self.paper.currentData())
        template = Template(paper=paper, word_styles=self._word_styles, stationery=self.stationery.value())

        def show_notices(warnings: list[Message]) -> None:
            notices = [*about_new_file, *warnings, missing_pages_notice(template.word_file, template.stationery)]
            show_or_hide(self._stationery_notices, "\n".join(map(self._context.text, filter(None, notices))))

        self._stationery_notices.hide()
        job = partial(size_warnings, template)
        self._read_stationery(_NOTICES_CHANNEL, job, show_notices, is_rendered=template.stationery.is_rendered)

    def _read_stationery[Result](
        self, channel: str, job: Callable[[], Result], use: Callable[[Result], None], *, is_rendered: bool
    ) -> None:
        """Run a job that reads stored stationery, and use its result or show its refusal.

        Older projects and templates hold the firm's own files. The job must render those, so it runs in the background.
        """
        if is_rendered:
            self._context.tasks.forget(channel)
            with self._showing_refusal():
                use(job())
        else:
            done = partial(self._use_outcome, use)
            self._context.tasks.submit(channel, job, done, name=READING_PDF, heavy=True)

    def _use_outcome[Result](self, use: Callable[[Result], None], outcome: JobOutcome[Result]) -> None:
        if outcome.refusal is not None:
            self._refuse(outcome.refusal.message)
        elif outcome.value is not None:
            with self._showing_refusal():
                use(outcome.value)

    def _cancel_jobs(self) -> None:
        self.stationery.cancel()
        for channel in (_NOTICES_CHANNEL, _ENTRIES_CHANNEL):
            self._context.tasks.forget(channel)

    def _template(self) -> Template | None:
        """Return the entered template; None, with the reason shown, if a colour is incomplete."""
        for field in (self.heading_colour, self.accent_colour):
            if not field.hasAcceptableInput():
                self._refuse(msg("A colour has six hexadecimal digits, such as #1f4e79."))
                field.setFocus()
                return None
        return Template(
            company=self.company.text().strip(),
            footer=self.footer.text().strip(),
            logo=self._logo,
            word_styles=self._word_styles,
            slide_master=self._slide_master,
            stationery=self.stationery.value(),
            heading_colour=self.heading_colour.value(),
            accent_colour=self.accent_colour.value(),
            paper=Paper(self.paper.currentData()),
            names_program=self.names_program.isChecked(),
        )

    def _show(self, template: Template) -> None:
        for name in ("company", "footer", "heading_colour", "accent_colour"):
            getattr(self, name).setText(getattr(template, name))
        self._show_word_styles(template.word_styles)
        self._show_slide_master(template.slide_master)
        self.names_program.setChecked(template.names_program)
        self.paper.setCurrentIndex(self.paper.findData(template.paper.value))
        self.stationery.show_value(template.stationery)
        try:
            logo = logo_of(template)
        except DesignerError as refusal:
            self._show_logo(b"")
            self._refuse(refusal.message)
        else:
            self._show_logo(b"" if logo is None else logo.data)
            self._show_stationery_notices()

    def _show_logo(self, data: bytes) -> None:
        self._logo = base64.b64encode(data).decode()
        picture = QPixmap()
        if picture.loadFromData(data):
            smooth = Qt.TransformationMode.SmoothTransformation
            self._picture.setPixmap(picture.scaled(*_LOGO_BOX, Qt.AspectRatioMode.KeepAspectRatio, smooth))
        self._picture.setVisible(bool(data))
        self.logo.show_name(self._context.text(msg("Replace…")) if data else "")
        self._refuse("")

    def _refuse(self, reason: Message | str) -> None:
        show_or_hide(self._refusal, self._context.text(reason))

    def _choose_logo(self, path: Path | None) -> None:
        if path is None:
            self._show_logo(b"")
            return
        with self._showing_refusal():
            data = read_bytes(path, shown_name(path), MAX_LOGO_BYTES, lambda _name: logo_too_large())
            self._show_logo(read_logo(data).data)

    def _show_word_styles(self, styles: str) -> None:
        self._word_styles = styles
        self.word_styles.show_name(self._context.text(msg("Replace…")) if styles else "")
        self._refuse("")

    def _choose_word_styles(self, path: Path | None) -> None:
        if path is None:
            self._drops_word_template = True
            self._show_word_styles("")
            self._show_stationery_notices()
            return
        with self._showing_refusal():
            file = read_office_template(path)
            self._show_word_styles(stored_styles(file))
            self._show_stationery_notices()
            self._refuse(dropped_pages_notice(file) or unknown_fields_notice(file) or "")

    def _show_slide_master(self, master: str) -> None:
        self._slide_master = master
        self.slide_master.show_name(self._context.text(msg("Replace…")) if master else "")
        self._refuse("")

    def _choose_slide_master(self, path: Path | None) -> None:
        with self._showing_refusal():
            self._show_slide_master(stored_master(read_office_template(path)) if path else "")

    @contextmanager
    def _showing_refusal(self) -> Iterator[None]:
        try:
            yield
        except DesignerError as refusal:
            self._refuse(refusal.message)

    def _command(self, *last: SetDocumentDetail | LoadTemplate) -> MacroCommand:
        return MacroCommand((*self._loads, *last), msg("Change the template"))

    def _load(self) -> None:
        if (path := ask_file(self, self._context, msg("Load template"), TEMPLATES)) is None:
            return
        with self._showing_refusal():
            template = load_clean_template(path)
            project = self._command().apply(self._controller.project)
            is_rendered = project.document.template.stationery.is_rendered and template.stationery.is_rendered
            job, use = partial(entries_to_replace, project, template), partial(self._ask_what_to_load, template)
            self._read_stationery(_ENTRIES_CHANNEL, job, use, is_rendered=is_rendered)

    def _ask_what_to_load(self, template: CompanyTemplate, conflicts: list[TemplateEntry]) -> None:
        if not conflicts:
            self._take(LoadTemplate(template))
            return
        lead = msg("These differ from the project. Tick those that the template should replace.")
        ticks = TemplateTicks(self, self._context, msg("Load template"), lead, entries=conflicts)
        ticks.accepted.connect(lambda: self._take(LoadTemplate(template, frozenset(ticks.ticked))))
        ticks.open_once()

    def _take(self, load: LoadTemplate) -> None:
        with self._showing_refusal():
            project = self._command(load).apply(self._controller.project)
            stationery = self.stationery.value().with_files_of(load.template.stationery)
            self._loads += (load,)
            word_styles = load.template.word_styles or self._word_styles
            slide_master = load.template.slide_master or self._slide_master
            look = project.document.template
            self._show(look.evolve(word_styles=word_styles, slide_master=slide_master, stationery=stationery))
            self._state.setText(self._context.text(msg("OK applies the template to the project.")))
            if warning := load.warning(project):
                self._refuse(warning)

    def _save(self) -> None:
        if (template := self._template()) is None:
            return
        with self._showing_refusal():
            project = self._command(SetDocumentDetail("template", template)).apply(self._controller.project)
            job, use = partial(entries_to_save, project), partial(self._ask_what_to_save, project)
            self._read_stationery(_ENTRIES_CHANNEL, job, use, is_rendered=template.stationery.is_rendered)

    def _ask_what_to_save(self, project: Project, entries: list[TemplateEntry]) -> None:
        lead = msg(
            "The template will hold the logo, the colours, the order of chapters and what you tick. It never holds the "
            "summary, or your changes to a passage with this client's names, products or figures. "
            "Read the texts: only the names that this project knows are detected, and none in pictures."
        )
        ticks = TemplateTicks(self, self._context, msg("Save template"), lead, entries=entries)
        ticks.accepted.connect(lambda: self._write(project, ticks.ticked))
        ticks.open_once()

    def _write(self, project: Project, ticked: set[str]) -> None:
        if path := ask_file(self, self._context, msg("Save template"), TEMPLATES, save_as="template.json"):
            with self._showing_refusal():
                save_template(template_of(project, ticked), path)
                # Saving was confirmed by itself, so a first template stays the default even after Cancel.
                self._context.preferences.start_template = self._context.preferences.start_template or str(path)
                self.start_template.choose_path(self.start_template.path or path)
                self._state.setText(self._context.text(msg("The template was saved as {name}.", name=path.name)))
                self._refuse("")

    def _apply(self) -> None:
        if (template := self._template()) is None:
            return
        command = self._command(SetDocumentDetail("template", template))
        with self._showing_refusal():
            if template.stationery.files or template.word_styles or template.slide_master:
                check_can_be_reopened(command.apply(self._controller.project))
            self._controller.run(command)
            self._context.preferences.start_template = self.start_template.path
            if self._drops_word_template:
                self._context.preferences.word_template = ""
            self.accept()
