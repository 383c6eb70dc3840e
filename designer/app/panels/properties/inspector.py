"""The inspector: edits the properties of the selection, or the cluster settings when nothing is selected."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.panels.properties.field_rows import FieldRow
from designer.app.panels.properties.inspector_form import InspectorForm, sections_for, selected
from designer.app.services.context import AppContext
from designer.app.widgets.parts import EmptyState
from designer.base.texts import msg
from designer.model.design import Design, Element
from designer.model.note import Note

_FormKey = tuple[object, ...]
_MAX_CACHED_FORMS = 12
"""Size of the LRU cache of forms: they are slow to build, and users alternate between a few element types."""


class Inspector(QWidget):
    """Follows the selection and the document without disturbing text that is being typed."""

    presets_changed = Signal()
    """The user's presets have changed."""
    roles_asked = Signal()
    """Request to swap the primary and secondary site."""
    storage_asked = Signal()
    """Request to change the storage product."""
    adapters_asked = Signal()
    """Request to show the table of the nodes' adapters."""
    preset_name_asked = Signal(str)
    """Request to ask for a new preset's name; carries the element's name as the suggestion."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._forms: dict[_FormKey, InspectorForm] = {}
        """Least recently used first."""
        self._expanded = context.settings.expanded["inspector"]
        self._shown: tuple[str, ...] = ()
        self._design: Design | None = None
        self._header: QWidget | None = None
        self._is_header_empty = True
        self.form: InspectorForm | None = None
        """The visible form; None if no variant is shown."""
        self._empty = EmptyState(context, "sitemap", msg("No variant is shown"))
        self._empty.setParent(self)
        controller.document_changed.connect(self._refresh_if_changed)
        controller.document_opened.connect(self.refresh)
        controller.design_shown.connect(self.refresh)
        controller.selection_changed.connect(self._refresh_if_changed)
        controller.mode_changed.connect(self._refresh_if_changed)
        self.refresh()

    @property
    def rows(self) -> tuple[FieldRow, ...]:
        """The current rows, including those of collapsed sections."""
        return () if self.form is None else self.form.rows

    def row(self, path: str) -> FieldRow:
        """Return the row for a field path; raise ``StopIteration`` if there is none."""
        return next(row for row in self.rows if row.spec.path == path)

    def focus_default(self) -> None:
        """Focus the first field."""
        if self.form is not None:
            self.form.focus_default()

    def reveal_field(self, path: str) -> FieldRow | None:
        """Scroll to the field and return its row, if the selection has it."""
        return None if self.form is None else self.form.reveal(path)

    def edit_field(self, path: str, text: str = "") -> None:
        """Focus the field at the path, or else the one that holds the text. Without either, typing changes nothing."""
        if self.form is None:
            return
        row = self.form.reveal(path) if path else self.form.row_showing(text)
        (self.form if row is None else row.editor).setFocus(Qt.FocusReason.OtherFocusReason)
        if row is not None and isinstance(row.editor, QLineEdit):
            self.form.ensureWidgetVisible(row, 0, 0)
            row.editor.selectAll()

    def show_header(self, header: QWidget, *, is_empty: bool) -> None:
        """Keep a widget at the top of whichever form is shown, so that it scrolls with the fields."""
        self._header, self._is_header_empty = header, is_empty
        self._place_header()

    def save_preset(self, name: str) -> None:
        """Save the shown element's hardware as a user preset."""
        if self.form is not None and self.form.preset_bar is not None:
            self.form.preset_bar.save_as_preset(name)

    def refresh(self) -> None:
        design, elements, former = self._controller.design, selected(self._controller), self.form
        self._design = design
        if design is None:
            self._show_form(None)
            return
        form, shown = self._form_for(_form_key(design, elements)), (design.id, *(element.id for element in elements))
        # An edit can change the set of fields while the user is typing.
        typed_in = former.focused_row() if former and former is not form and shown == self._shown else None
        if (form, shown) != (former, self._shown):
            self._shown = shown
            self._show_form(form)
            form.bind_to(design, elements)
        form.show_values(design, elements)
        if former is not None and typed_in is not None:
            form.return_to(typed_in.spec.path, former.verticalScrollBar().value())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._page.setGeometry(self.rect())

    def _place_header(self) -> None:
        """Move the header into the form. That is slow, so an empty one waits outside, without a size."""
        header = self._header
        if header is None:
            return
        if not self._is_header_empty and self.form is not None:
            self.form.show_first(header)
        elif header.parentWidget() is not self:
            header.setParent(self)
            header.resize(0, 0)
            header.show()

    def _refresh_if_changed(self) -> None:
        """Refresh once, although an edit that changes the selection emits two signals."""
        if self._controller.shows_vm_sheet:  # out of sight, and a form for a thousand selected VMs is slow
            return
        if self._controller.design is not self._design or self._controller.selection != self._shown[1:]:
            self.refresh()

    def _show_form(self, form: InspectorForm | None) -> None:
        """Show the form without a layout, which would lay out the whole window and paint the form twice."""
        former = self._page
        if self.form is not None:
            self.form.rest()
        self.form = form
        if self._page is not former:
            self._page.setGeometry(self.rect())
            self._page.show()
            self._place_header()
            if former.isAncestorOf(self.window().focusWidget()):
                self._page.setFocus(Qt.FocusReason.OtherFocusReason)
            former.hide()

    @property
    def _page(self) -> QWidget:
        return self._empty if self.form is None else self.form

    def _form_for(self, shape: _FormKey) -> InspectorForm:
        form = self._forms[shape] = self._forms.pop(shape) if shape in self._forms else self._new_form()
        if len(self._forms) > _MAX_CACHED_FORMS:
            self._forms.pop(next(iter(self._forms))).deleteLater()
        return form

    def _new_form(self) -> InspectorForm:
        form = InspectorForm(self._controller, self._context, self._expanded, self)
        form.presets_changed.connect(self.presets_changed)
        form.adapters_asked.connect(self.adapters_asked)
        form.roles_asked.connect(self.roles_asked)
        form.storage_asked.connect(self.storage_asked)
        form.preset_name_asked.connect(self.preset_name_asked)
        return form


def _form_key(design: Design, elements: tuple[Element, ...]) -> _FormKey:
    """Return the form's cache key; while it is unchanged, rows and focus are kept."""
    fields = tuple(
        (section.title, spec.path, spec.brief, spec.label, spec.entries)
        for section in sections_for(design, elements)
        for spec in section.fields
    )
    kinds = frozenset(map(type, elements))
    if len(kinds) > 1 or Note in kinds:  # the type chooser holds its elements, a note's editor its undo stack
        return tuple((type(element), element.id) for element in elements), design.id, fields
    return kinds, len(elements) > 1, fields
