"""The document's profile, language, variants, cover and document control fields. Edits are undoable commands."""

from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QComboBox, QFormLayout, QLabel, QLineEdit, QTabWidget, QVBoxLayout, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import FROM_STYLE, column, container, form, scroll_area
from designer.app.modes.document.chapter_list import ChapterList
from designer.app.modes.document.chosen_order import chosen_order
from designer.app.modes.document.document_job import DocumentOrder
from designer.app.modes.document.file_choice import FileChoice
from designer.app.modes.document.statements import Statements
from designer.app.modes.document.translations_dialog import TranslationsDialog
from designer.app.modes.document.wording.text_panel import TextPanel
from designer.app.services.context import AppContext
from designer.app.services.notices import notice_of
from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.parts import (
    PADDING,
    hint_label,
    label_for,
    push_button,
    restyle,
    section_head,
    show_or_hide,
)
from designer.base.errors import DesignerError
from designer.base.texts import Language, Message, msg
from designer.drawing.graphics.ink import Role
from designer.editing.commands.properties import SetDocumentDetail
from designer.model.labels.field_labels import field_label
from designer.model.project_data.register import DocumentDetails, DocumentStatus
from designer.report.issued import unedited_version_about
from designer.report.profile import Profile, number_for
from designer.report.sections.control import is_default_title
from designer.report.terms import STATUS
from designer.report.versions.history import printed_details
from designer.report.versions.issued_content import ContentOptions
lazy from designer.app.modes.document.template_dialog import TemplateDialog
lazy from designer.report.collected import read_collected

LANGUAGE_NAMES: dict[Language, str] = {"en": "English", "cs": "Čeština"}
_FIELDS = ("title", "customer", "author", "document_id", "version", "date", "classification")
_ALL = ""


class DocumentSettings(QWidget):
    """The settings and the Text tab."""

    order_changed = Signal()
    """The profile, language, variants or collector's output have changed."""

    def __init__(self, controller: DocumentController, context: AppContext, chapters: ChapterList) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.setObjectName("plainArea")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setMinimumWidth(272)
        self._names: list[QLabel] = []
        self.chapters = chapters
        inner = column(margins=PADDING, spacing=6)
        inside = container(inner, "scrolled")  # first, as rows are shown and hidden while it is filled
        self._build_order(inner)
        self.designs.activated.connect(self._show_order)
        inner.addSpacing(6)
        self._build_details(inner)
        widest = max(name.sizeHint().width() for name in self._names)
        for name in self._names:
            name.setFixedWidth(widest)
        self.statements = Statements(controller, context)
        inner.addWidget(self.statements)
        self._build_texts(inner)
        inner.addStretch(1)
        self._scroll = scroll_area(inside)
        self.setLayout(column(self._build_tabs(self._scroll)))
        controller.document_changed.connect(self._load_details)
        controller.design_shown.connect(self._load_details)
        for box in (self.profile, self.language, self.designs):
            box.currentIndexChanged.connect(self._load_fields)  # an issued version is Final only as it was ordered
        controller.document_opened.connect(self._on_document_opened)
        self._load_details()

    def order(self) -> DocumentOrder:
        """Return the current document settings."""
        return chosen_order(self._controller, self._context)

    def choose_design(self, design_id: str) -> None:
        """Select one variant; the caller refreshes the preview."""
        self.designs.setCurrentIndex(max(0, self.designs.findData(design_id)))
        self._show_order()

    def choose_profile(self, profile: Profile) -> None:
        """Select a document type; the caller refreshes the preview."""
        self.profile.setCurrentIndex(self.profile.findData(profile.value))

    def show_reason(self) -> None:
        """Put the cursor into the field for the recommendation's reason."""
        self.tabs.setCurrentWidget(self._scroll)
        self.statements.reason.area.setFocus()
        QTimer.singleShot(0, self, partial(self._scroll.ensureWidgetVisible, self.statements.reason))

    def open_template(self) -> None:
        TemplateDialog(self._controller, self._context, self).open_once()

    def open_translations(self) -> None:
        """Open the translations of the user's texts into the document's language."""
        language = self.order().language
        TranslationsDialog(self._controller, self._context, language, LANGUAGE_NAMES[language], self).open_once()

    def _build_tabs(self, details: QWidget) -> QWidget:
        context = self._context
        self.text = TextPanel(self._controller, context, self.chapters)
        self.tabs = QTabWidget(documentMode=True)
        self.tabs.tabBar().setAccessibleName(context.text(msg("Document")))
        self.tabs.addTab(details, context.text(msg("Details")))
        self.tabs.addTab(self.text, context.text(msg("Text")))
        context.settings.keep_tab("document details", self.tabs)
        return self.tabs

    def _build_order(self, column: QVBoxLayout) -> None:
        column.addWidget(section_head(self._context, msg("Document")))
        form = self._form(column)
        order = self.order()
        self.profile = self._choice(form, msg("Profile"))
        headings = {profile.value: profile.heading for profile in Profile}
        set_choices(self.profile, self._context, headings, order.profile.value)
        self.profile.currentIndexChanged.connect(self._store_profile)
        self.language = self._choice(form, msg("Language"))
        set_choices(self.language, self._context, LANGUAGE_NAMES, order.language)
        self.language.currentIndexChanged.connect(self._store_language)
        self.designs = self._choice(form, msg("Variants"))
        self.designs.currentIndexChanged.connect(self._store_design)
        for box in (self.profile, self.language, self.designs):
            box.activated.connect(self.order_changed)
        self.collected = FileChoice(
            self._context, msg("Compare with a collector's output"), msg("Collector output (*.json)")
        )
        self.collected.show_name(self._context.settings.collected_name)
        self.collected.chosen.connect(self._choose_collected)
        self._add(form, msg("Collected"), self.collected)
        tip = msg("Your company's logo, colours, Word styles, standard texts and prices")
        self.template = push_button(self._context, msg("Template…"), self.open_template, icon="palette", tip=tip)
        column.addWidget(self.template)
        self._order_form = form
        self.profile.currentIndexChanged.connect(self._show_order)
        self._show_order()

    def _build_details(self, column: QVBoxLayout) -> None:
        column.addWidget(section_head(self._context, msg("Cover and document control")))
        form = self._form(column)
        self.fields = {name: self._field(form, name) for name in _FIELDS}
        self.number = hint_label(self._context)
        column.addWidget(self.number)
        self.profile.currentIndexChanged.connect(self._show_number)
        self.fields["title"].setPlaceholderText(self._context.text(msg("automatic")))
        self.fields["date"].setPlaceholderText(self._context.text(msg("today (YYYY-MM-DD)")))
        self.status = self._choice(form, field_label("status"))
        set_choices(self.status, self._context, {status.value: STATUS[status] for status in DocumentStatus})
        self.status.activated.connect(self._set_status)
        self._controller.open_field.wanted.connect(self._commit_pending)
        self._refusal = hint_label(self._context, role=Role.FAILED)
        self._refusal.hide()
        column.addWidget(self._refusal)

    def _build_texts(self, column: QVBoxLayout) -> None:
        context = self._context
        tip = msg("Translate your own texts into the document's language")
        self.translations = push_button(context, msg("Translations…"), self.open_translations, icon="language", tip=tip)
        column.addWidget(self.translations)

    def _form(self, column: QVBoxLayout) -> QFormLayout:
        fields = form(spacing=(FROM_STYLE, 6))
        fields.setFieldGrowthPolicy(QFormLayout.FieldGrowthPolicy.AllNonFixedFieldsGrow)
        fields.setLabelAlignment(Qt.AlignmentFlag.AlignLeft)
        column.addLayout(fields)
        return fields

    def _choice(self, form: QFormLayout, label: Message | str) -> QComboBox:
        box = QComboBox()
        box.setMinimumContentsLength(8)
        box.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        self._add(form, label, box)
        return box

    def _field(self, form: QFormLayout, name: str) -> QLineEdit:
        field = QLineEdit()
        field.setObjectName(f"document:{name}")
        field.editingFinished.connect(self._set_field)
        field.textEdited.connect(self._record_field_draft)
        self._add(form, field_label(name), field)
        return field

    def _add(self, form: QFormLayout, label: Message | str, field: QWidget) -> None:
        name = label_for(field, QLabel(self._context.text(label)))
        self._names.append(name)
        form.addRow(name, field)

    def _store_profile(self) -> None:
        self._context.settings.profile = Profile(self.profile.currentData())

    def _store_language(self) -> None:
        self._context.settings.document_language = self.language.currentData()

    def _store_design(self) -> None:
        self._context.settings.documented_design = self.designs.currentData() or None

    def _show_order(self) -> None:
        profile = self.order().profile
        self.chapters.show_profile(profile)
        self._order_form.setRowVisible(self.collected, profile is Profile.AS_BUILT)

    def _choose_collected(self, path: Path | None) -> None:
        settings = self._context.settings
        try:
            settings.collected = None if path is None else read_collected(path, self._context.translator.language)
        except DesignerError as refusal:
            self._controller.notify(notice_of(refusal))
            return
        settings.collected_name = "" if path is None else path.name
        self.collected.show_name(settings.collected_name)
        self.order_changed.emit()

    def _show_number(self) -> None:
        """Show the document number that this profile prints, if it differs from the entered text."""
        entered = self._controller.project.document.document_id
        printed = number_for(self.order().profile, entered)
        text = msg("This document's number is {number}.", number=printed)
        if not printed:
            text = msg(
                "{number} belongs to another document type, so this document has no number. You can enter several "
                "numbers separated by commas, each containing HLD, LLD or ASB.",
                number=entered,
            )
        self.number.setText(self._context.text(text))
        self.number.setVisible(printed != entered)

    def _set_field(self) -> None:
        field = self.sender()
        if isinstance(field, QLineEdit):
            name = field.objectName().removeprefix("document:")
            if field.text() != getattr(self._shown(), name):
                self._set(name, field.text(), field)
            else:
                self._show_refusal(None, field)

    def _record_field_draft(self, text: str) -> None:
        name = self.sender().objectName().removeprefix("document:")
        self._record_draft(name, text)

    def _record_draft(self, name: str, text: str) -> None:
        differs = text != getattr(self._controller.project.document, name)
        self._controller.open_field.hold(SetDocumentDetail(name, text) if differs else None)

    def _commit_pending(self) -> None:
        for field in self.fields.values():
            if field.isModified():
                field.editingFinished.emit()

    def _set_status(self) -> None:
        wanted = self.status.currentData()
        self._controller.open_field.take()
        self._set("status", wanted, None)
        self._load_status()

    def _printed(self) -> DocumentDetails:
        project, order = self._controller.project, self.order()
        version = unedited_version_about(project, order.design_id)
        options = ContentOptions(order.language, order.without, profiles=(order.profile,), has_tables=False)
        if version and version.issued and not options.give_content_of(version.issued, project.document):
            version = None
        return printed_details(project, version)

    def _shown(self) -> DocumentDetails:
        """The fields show the version and title that would be printed. A default title shows as "automatic"."""
        details = self._controller.project.document
        title = details.title or self._controller.project.title
        return details.evolve(version=self._printed().version, title="" if is_default_title(title) else title)

    def _load_status(self) -> None:
        """An issued version is Final until the next edit, whatever status is entered."""
        status = self._printed().status
        self.status.setCurrentIndex(self.status.findData(status.value))
        self.status.setEnabled(status is not DocumentStatus.FINAL)

    def _set(self, name: str, value: str, field: QLineEdit | None) -> None:
        """Set one detail; a validation error stays under the fields until a valid value is entered."""
        try:
            self._controller.attempt(SetDocumentDetail(name, value), self)
        except DesignerError as refusal:
            self._show_refusal(refusal.message, field)
            return
        self._controller.break_merging()
        self._show_refusal(None, field)

    def _show_refusal(self, text: Message | None, field: QLineEdit | None) -> None:
        show_or_hide(self._refusal, self._context.text(text or ""))
        if field is not None:
            restyle(field, "refused", text is not None)

    def _on_document_opened(self) -> None:
        self._context.settings.forget_project()
        self.collected.show_name("")
        for field in self.fields.values():
            self._show_refusal(None, field)
        self._load_details()

    def _load_details(self) -> None:
        kept = self.order().design_id or _ALL
        labels = {design.id: design.label for design in self._controller.project.designs}
        set_choices(self.designs, self._context, {_ALL: msg("All variants"), **labels})
        self.choose_design(kept)
        self._load_fields()

    def _load_fields(self) -> None:
        """Load the fields from the project; a rejected value stays for correction."""
        details = self._shown()
        for name, field in self.fields.items():
            if field.text() != getattr(details, name) and not field.property("refused"):
                field.setText(getattr(details, name))
                field.setCursorPosition(0)
                field.setToolTip(field.text())
        self._show_number()
        self._load_status()
