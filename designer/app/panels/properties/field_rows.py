"""Inspector rows: a label above an editor, so that both have the panel's whole width.

A row commits on Enter or focus loss, and during typing as soon as the text is valid. Escape restores the value that the
field had before the edit. Validation errors appear under the field.
"""

import re
from abc import abstractmethod
from collections.abc import Callable, Sequence
from contextlib import suppress
from enum import Enum
from html import escape
from textwrap import fill
from typing import cast

from PySide6.QtCore import QSignalBlocker, QSize, Qt, Signal
from PySide6.QtGui import QFontMetrics, QMouseEvent
from PySide6.QtWidgets import (
    QCheckBox,
    QLabel,
    QMenu,
    QPushButton,
    QSizePolicy,
    QToolButton,
    QVBoxLayout,
    QWidget,
)

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.formatting.typed_price import is_recurring, parse_amount, yearly_reading
from designer.app.layouts import column, grows, row
from designer.app.panels.fields.commit_fields import CommitLine, GrowingArea
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.fields.value_state import FieldState, ValueState
from designer.app.panels.properties.box_icons import box_icon, colour_swatch
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.choice_box import ChoiceBox
from designer.app.widgets.parts import restyle, show_or_hide, styled_label
from designer.base.errors import EditRefused
from designer.base.quantities import PRICE
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.model.colour import CardColour
from designer.model.design import Design, Element
from designer.model.labels.choice_labels import name_of_choice, short_name_of_choice
from designer.model.note import Note
from designer.model.surroundings import BoxIcon

MIXED = "–"
_HALF_WIDTH = 112
"""Pixels for a label above one of two editors that share a line, in the narrowest inspector."""
LINE_CHARACTERS = 32
"""Where the text of a check box or button is wrapped; Qt wraps neither."""
_STATE_WORDS: dict[ValueState | None, Message] = {
    ValueState.AUTOMATIC: msg_in("beside a value", "auto"),
    ValueState.OWNED: msg_in("beside a value", "owned"),
}
_SHARED = msg("Shared: an edit also changes the other variants that have this value.")
_MARK_SIZE = 12
_EDGE = "\u2002"  # WORKAROUND(style sheets give a button with a menu no room at its left, PySide6 6.12)


class FieldRow(QWidget):
    """One field. ``committed`` carries path and value; ``left`` ends the merging of edits."""

    committed = Signal(str, object)
    left = Signal()
    withdrawn = Signal()
    """Roll back what was committed during typing."""
    reset_wanted = Signal(str)
    """Make the field at this path automatic, or else reset it to its preset value."""
    help_wanted = Signal(str)
    """Show the help for the field at this path."""
    selection_wanted = Signal(object)
    """Select the elements with these ids, from which the value comes."""

    def __init__(self, spec: FieldSpec, context: AppContext, parent: QWidget | None) -> None:
        super().__init__(parent)
        self.spec = spec
        self._context = context
        self._value: object = None
        self.origin = ""
        """Where the value comes from, such as "default" or "preset"; shown in the tooltip and the help."""
        self.state: FieldState | None = None
        """Whether a generated value is automatic or set; None for other fields."""
        self.is_shared = False
        self._meaning = ""
        self._reset_icon = ""
        self.label = _HelpLabel(context.text(spec.short), self)
        self.label.setProperty("role", "field")
        self.label.clicked.connect(self.ask_help)
        self.editor = self._build_editor()
        self.editor.setParent(self)
        self.editor.setAccessibleName(context.text(spec.text))
        self.label.setBuddy(self.editor)
        self.reset = QToolButton(self)
        self.reset.setProperty("kind", "reset")
        self.reset.setIconSize(QSize(14, 14))
        self.reset.setFixedSize(20, 20)
        self.reset.clicked.connect(self._ask_reset)
        self.reset.hide()
        self.refusal = styled_label(role="error", wrap=True)
        self.refusal.hide()
        self.state_word: QLabel | None = None
        """Takes the place of ``reset`` beside an automatic or owned value. Most rows never need it."""
        self.shared_mark: QLabel | None = None
        """Says that an edit also changes other variants. Most rows never need it."""
        self._label_line = row(grows(self.label), spacing=2)
        self._editor_line = row(grows(self.editor), self.reset)
        self.setLayout(column(self._label_line, self._editor_line, self.refusal, margins=(0, 0, 0, 6), spacing=2))
        self.label.setHidden(spec.look is EditorKind.YES_NO)

    @property
    def is_narrow(self) -> bool:
        """Whether the field is a number whose label fits half a line."""
        is_number = self.spec.look in {EditorKind.QUANTITY, EditorKind.COMPUTED}
        return is_number and QFontMetrics(interface_font(9.0)).horizontalAdvance(self.label.text()) <= _HALF_WIDTH

    def show_values(
        self, design: Design, values: Sequence[object], elements: Sequence[Element], origin: Message | str
    ) -> None:
        """Show the document's values; differing values of several elements, entered or computed, show as a dash."""
        computed = self.spec.computed
        effective = list(values)
        if computed is not None and elements:
            pairs = zip(values, elements, strict=True)
            effective = [computed(design, element) if value is None else value for value, element in pairs]
        same = all(value == effective[0] for value in effective)
        is_one = all(value == values[0] for value in values)
        self._value = ... if not same else values[0] if is_one else effective[0]
        self._show(design, next(iter(elements), None), same=same)
        if not self.is_being_typed and not self.refusal.isHidden():
            self.refuse(None)  # the rejected text has been replaced
        mixed = msg_in("origin of a value", "mixed")
        if self.state is not None:
            self.origin = self._context.text(self.state.origin)
        else:
            self.origin = self._context.text(origin if is_one and same else "" if same else mixed)
        source = self.origin and self._context.text(msg("Origin: {origin}", origin=self.origin))
        named = self.editor if self.spec.look is EditorKind.YES_NO else self.label
        shared = self._context.text(_SHARED) if self.is_shared else ""
        named.setToolTip("\n".join(filter(None, (self._meaning, source, shared))))

    @property
    def is_being_typed(self) -> bool:
        """Whether the editor holds uncommitted input."""
        return False

    def commit_pending(self) -> None:
        """Commit pending input; only text editors have any."""

    def discard_input(self) -> None:
        """Discard pending input and the error message before the row shows another element."""
        self.refuse(None)

    def offer_reset(self, tip: str) -> None:
        """Show the reset button with the tooltip ``tip``; an empty ``tip`` hides it."""
        self._show_reset(tip, "arrow-back-up", msg("Reset to preset: {field}", field=self.spec.text))

    def show_state(self, state: FieldState | None) -> None:
        """Show a word beside an automatic or owned value, and beside a set one the pin that makes it automatic."""
        if state is None and self.state is None:
            return
        self.state = state
        explanation = "" if state is None else self._context.text(state.explanation)
        self.editor.setAccessibleDescription(f"{explanation} {self._meaning}".strip())

        is_set = state is not None and bool(state.set_ids)
        self._show_reset(explanation if is_set else "", "pinned", msg("Make automatic: {field}", field=self.spec.text))

        if self.state_word is None:
            self.state_word = styled_label(role="faint")
            self._editor_line.addWidget(self.state_word)
        word = None if state is None else _STATE_WORDS.get(state.common)
        show_or_hide(self.state_word, self._context.text(word or ""))
        self.state_word.setToolTip(explanation)

    def show_shared(self, *, is_shared: bool) -> None:
        """Show or hide the mark of a field whose edit also changes other variants."""
        if is_shared == self.is_shared:
            return
        self.is_shared = is_shared
        if self.shared_mark is None:
            self.shared_mark = QLabel(self, pixmap=self._context.icons.pixmap("link", Role.FAINT, _MARK_SIZE))
            self.shared_mark.setToolTip(self._context.text(_SHARED))
            self.shared_mark.setAccessibleName(self.shared_mark.toolTip())
            line = self._editor_line if self.spec.look is EditorKind.YES_NO else self._label_line
            line.addWidget(self.shared_mark)
        self.shared_mark.setVisible(is_shared)

    def _show_reset(self, tip: str, icon: str, name: Message) -> None:
        if tip and icon != self._reset_icon:
            self._reset_icon = icon
            self.reset.setIcon(self._context.icon(icon))
            self.reset.setAccessibleName(self._context.text(name))
        self.reset.setVisible(bool(tip))
        self.reset.setToolTip(tip)

    def refuse(self, message: Message | None) -> None:
        """Show a validation error under the field; None clears it."""
        if message is None and not self.editor.property("refused"):
            return  # restyling takes a millisecond per field, and every click reaches all fields
        previous = self.refusal.text()
        show_or_hide(self.refusal, self._context.text(message or ""))
        restyle(self.editor, "refused", message is not None)
        if message is not None and previous != self.refusal.text():
            announce(self.editor, self.refusal.text())

    def describe(self, meaning: str) -> None:
        """Set the field's description as tooltip and for screen readers."""
        self.editor.setAccessibleDescription(meaning)
        self._meaning = meaning

    def ask_help(self) -> None:
        self.help_wanted.emit(self.spec.path)

    def _ask_reset(self) -> None:
        self.discard_input()
        if self.reset.hasFocus():  # the button is about to hide
            self.editor.setFocus(Qt.FocusReason.OtherFocusReason)
        self.reset_wanted.emit(self.spec.path)

    @abstractmethod
    def _build_editor(self) -> QWidget:
        """Create the editor widget; called once."""

    @abstractmethod
    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        """Show ``_value`` in the editor, or a dash for mixed values."""

    def _commit(self, value: object) -> None:
        self.committed.emit(self.spec.path, value)


class TextRow(FieldRow):
    """A line of text or a quantity."""

    def _build_editor(self) -> QWidget:
        self._line = CommitLine()
        self._line.wanted.connect(self._accept)
        self._line.tried.connect(self._try_commit)
        self._line.abandoned.connect(self._revert)
        self._line.gone.connect(self.left)
        return self._line

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        computed = None
        if self.spec.computed is not None and element is not None and self._value is None:
            computed = self.spec.computed(design, element)
        text = MIXED
        if same and computed is not None:
            text = self.spec.quantity.rounded(computed, self._context.translator)
        elif same:
            text = self._text(self._value)
        self._line.show_text(text, dim=computed is not None)

    def show_values(
        self, design: Design, values: Sequence[object], elements: Sequence[Element], origin: Message | str
    ) -> None:
        super().show_values(design, values, elements, origin)
        empty: Message | str = (self.spec.unset or msg("not set")) if self.spec.is_optional else ""
        propose = self.spec.proposal
        if propose and len(elements) == 1 and not values[0] and (proposal := propose(design, elements[0])):
            empty = msg("proposed: {value}", value=proposal)
        self._line.setPlaceholderText(self._context.text(empty))

    @property
    def is_being_typed(self) -> bool:
        return self._line.is_being_typed

    def commit_pending(self) -> None:
        self._line.commit_pending()

    def discard_input(self) -> None:
        super().discard_input()
        self._line.abandon()

    def _text(self, value: object) -> str:
        if value is None:
            return ""
        if self.spec.look in {EditorKind.QUANTITY, EditorKind.COMPUTED} and isinstance(value, int | float):
            return self.spec.quantity.shown(value, self._context.translator)
        return ", ".join(value) if isinstance(value, tuple) else str(value)

    def _parsed(self, text: str) -> object:
        if self.spec.look is EditorKind.TEXT_LIST:
            return tuple(re.findall(r"[^,;\s]+", text))
        if self.spec.check and (reason := self.spec.check(text)):
            raise ValueError(reason)
        if self.spec.look not in {EditorKind.QUANTITY, EditorKind.COMPUTED}:
            return text
        if not text.strip() and self.spec.is_optional:
            return None
        return self.spec.quantity.parse(text, self._context.translator.language, over=self._line.shown_text)

    def _accept(self, text: str) -> None:
        if text == MIXED:
            self.refuse(None)
            return
        try:
            value = self._parsed(text)
        except ValueError:
            self.refuse(self.spec.check(text) if self.spec.check else self.spec.quantity.refusal())
            return
        self._commit(value)

    def _try_commit(self, text: str) -> None:
        """Commit valid input during typing; otherwise silently restore the previous value."""
        try:
            value = None if text == MIXED else self._parsed(text)
        except ValueError:
            value = None
        if value in {None, "", ()}:
            self._revert()
        else:
            self._commit(value)

    def _revert(self) -> None:
        self.refuse(None)
        self.withdrawn.emit()


class BoxPriceRow(TextRow):
    """A recurring price goes to the cost per year, whichever field it is typed in."""

    def __init__(self, spec: FieldSpec, context: AppContext, parent: QWidget | None) -> None:
        super().__init__(spec, context, parent)
        self.reading = styled_label(role="field", wrap=True)
        cast("QVBoxLayout", self.layout()).addWidget(self.reading)
        self.reading.hide()

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        super()._show(design, element, same=same)
        self.reading.hide()

    def _parsed(self, text: str) -> object:
        with suppress(EditRefused):
            return None if is_recurring(text) else parse_amount(text)
        return None

    def _accept(self, text: str) -> None:
        try:
            amount, reading = parse_amount(text), yearly_reading(text)
        except EditRefused as refusal:
            self.refuse(refusal.message)
            return
        if reading is None:
            super()._accept(text)
        else:
            self.committed.emit("price.yearly", amount)
            show_or_hide(self.reading, self._context.text(reading))


class ComputedRow(FieldRow):
    """A value that takes no input. The line below it says where it comes from, and is a link if that is elsewhere."""

    def __init__(self, spec: FieldSpec, context: AppContext, parent: QWidget | None) -> None:
        super().__init__(spec, context, parent)
        self._source_ids: tuple[str, ...] = ()
        self.source = styled_label(role="field", wrap=True)
        self.source.linkActivated.connect(self._select_source)
        cast("QVBoxLayout", self.layout()).addWidget(self.source)

    def _build_editor(self) -> QWidget:
        self._figure = QLabel()
        return self._figure

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        value, words = self._value, self._context.translator
        self._figure.setText(self.spec.quantity.rounded(value, words) if isinstance(value, int) else MIXED)

    def show_values(
        self, design: Design, values: Sequence[object], elements: Sequence[Element], origin: Message | str
    ) -> None:
        super().show_values(design, values, elements, origin)
        if find_ids := self.spec.source_ids:
            self._source_ids = tuple(dict.fromkeys(key for element in elements for key in find_ids(design, element)))
        text = self._context.text(self.spec.source or "")
        self.source.setText(f"<a href='source'>{escape(text, quote=False)}</a>" if self._source_ids else text)
        flags = Qt.TextInteractionFlag
        as_link = flags.LinksAccessibleByMouse | flags.LinksAccessibleByKeyboard
        self.source.setTextInteractionFlags(as_link if self._source_ids else flags.NoTextInteraction)

    def _select_source(self) -> None:
        self.selection_wanted.emit(self._source_ids)


class LongTextRow(FieldRow):
    """A multi-line text."""

    def _build_editor(self) -> QWidget:
        self._area = GrowingArea()
        TextLimit(self._area, self._context, Note, self.spec.path)
        self._area.wanted.connect(self._commit)
        self._area.gone.connect(self.left)
        return self._area

    def commit_pending(self) -> None:
        self._area.commit_pending()

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        self._area.setPlaceholderText("" if same else MIXED)
        self._area.show_text(str(self._value) if same else "")


class ChoiceRow(FieldRow):
    """A combo box of enum values or design elements."""

    def _build_editor(self) -> QWidget:
        self._entries: Sequence[tuple[str, object]] = ()
        self._box = ChoiceBox()
        self._box.activated.connect(self._accept)
        return self._box

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        with QSignalBlocker(self._box):
            unset = self.spec.unset or (msg("none") if self.spec.choices is None else msg_in("choice", "Default"))
            none = [(self._context.text(unset), None)] if self.spec.is_optional else []
            entries = [*none, *((text, value) for value, text in self._options(design))]
            if entries != self._entries:
                self._entries = entries
                self._box.clear()
                for text, value in entries:
                    if self.spec.choices is BoxIcon:
                        self._box.addItem(box_icon(BoxIcon(str(value)), self._context.ink), text, value)
                    elif self.spec.choices is CardColour:
                        self._box.addItem(colour_swatch(CardColour(str(value)), self._context.ink), text, value)
                    else:
                        self._box.addItem(text, value)
            wanted = self._value.value if isinstance(self._value, Enum) else self._value
            self._box.setCurrentIndex(next((at for at, (_, value) in enumerate(entries) if value == wanted), -1))
            unlisted = self.spec.quantity.shown(wanted, self._context.translator) if isinstance(wanted, int) else ""
            self._box.setPlaceholderText(unlisted if same else MIXED)
            self._box.setToolTip(self._box.currentText())

    def _options(self, design: Design) -> list[tuple[object, str]]:
        if self.spec.entries:
            return [(value, self._context.text(name)) for value, name in self.spec.entries]
        if self.spec.choices is not None:
            return [(choice.value, self._context.text(short_name_of_choice(choice))) for choice in self.spec.choices]
        return list(self.spec.options(design)) if self.spec.options is not None else []

    def _accept(self, index: int) -> None:
        self._commit(self._entries[index][1])
        self.left.emit()


class YesNoRow(FieldRow):
    """A check box."""

    def _build_editor(self) -> QWidget:
        self._check = QCheckBox(fill(self.label.text(), LINE_CHARACTERS))
        self._check.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._check.clicked.connect(self._accept)
        return self._check

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        if not same:
            self._check.setCheckState(Qt.CheckState.PartiallyChecked)
        else:
            self._check.setTristate(False)
            self._check.setCheckState(Qt.CheckState.Checked if self._value else Qt.CheckState.Unchecked)

    def _accept(self, checked: bool) -> None:
        self._commit(checked)
        self.left.emit()


class SeveralRow(FieldRow):
    """A multiple choice that keeps the order of selection."""

    def _build_editor(self) -> QWidget:
        self._button = QPushButton()
        self._button.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._button.setMinimumWidth(60)
        self._button.setProperty("kind", "several")
        self._menu = QMenu(self._button)
        self._menu.triggered.connect(self._accept)
        self._listed: list[tuple[str, str]] = []
        self._menu.aboutToShow.connect(self._fill_menu)
        self._button.setMenu(self._menu)
        return self._button

    def _show(self, design: Design, element: Element | None, *, same: bool) -> None:
        chosen = self._chosen()
        self._listed = self._options(design)
        names = dict(self._listed)
        shown = ", ".join(names.get(value, value) for value in chosen) if same else MIXED
        text = shown or self._context.text(msg("none"))
        lines = fill(text, LINE_CHARACTERS, initial_indent=_EDGE, subsequent_indent=_EDGE, max_lines=4, placeholder="…")
        self._button.setText(lines)
        self._button.setToolTip(text)

    def _fill_menu(self) -> None:
        """Fill the menu on opening, since a VM can choose among hundreds of LUNs."""
        chosen = self._chosen()
        self._menu.clear()
        for value, text in self._listed:
            action = self._menu.addAction(text)
            action.setCheckable(True)
            action.setChecked(value in chosen)
            action.setData(value)

    def _options(self, design: Design) -> list[tuple[str, str]]:
        if self.spec.choices is not None:
            return [(choice.value, self._context.text(name_of_choice(choice))) for choice in self.spec.choices]
        return list(self.spec.options(design)) if self.spec.options is not None else []

    def _chosen(self) -> tuple[str, ...]:
        if not isinstance(self._value, tuple):
            return ()
        return tuple(item.value if isinstance(item, Enum) else str(item) for item in self._value)

    def _accept(self, action: object) -> None:
        value = getattr(action, "data", lambda: "")()
        chosen = self._chosen()
        kept = tuple(item for item in chosen if item != value)
        self._commit(kept if value in chosen else (*chosen, value))
        self.left.emit()


ROWS: dict[EditorKind, Callable[[FieldSpec, AppContext, QWidget | None], FieldRow]] = {
    EditorKind.TEXT: TextRow,
    EditorKind.TEXT_LIST: TextRow,
    EditorKind.QUANTITY: lambda spec, *rest: (BoxPriceRow if spec.quantity is PRICE else TextRow)(spec, *rest),
    EditorKind.COMPUTED: lambda spec, *rest: (ComputedRow if spec.source else TextRow)(spec, *rest),
    EditorKind.LONG_TEXT: LongTextRow,
    EditorKind.CHOICE: ChoiceRow,
    EditorKind.REFERENCE: ChoiceRow,
    EditorKind.YES_NO: YesNoRow,
    EditorKind.SEVERAL: SeveralRow,
    EditorKind.SEVERAL_REFERENCES: SeveralRow,
}


def add_rows(column: QVBoxLayout, rows: Sequence[FieldRow]) -> None:
    """Stack the rows; two narrow neighbours share a line."""
    waiting = list(rows)
    while waiting:
        line = row(spacing=8)
        column.addLayout(line)
        count = 2 if all(row.is_narrow for row in waiting[:2]) else 1
        for field_row in waiting[:count]:
            line.addWidget(field_row, 1, Qt.AlignmentFlag.AlignTop)
        del waiting[:count]


class _HelpLabel(QLabel):
    """A clickable label that opens the field's help."""

    clicked = Signal()

    def __init__(self, text: str, parent: QWidget) -> None:
        super().__init__(text, parent)
        self.setWordWrap(True)
        self.setCursor(Qt.CursorShape.WhatsThisCursor)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Emit ``clicked`` only if the button is released inside the label."""
        super().mouseReleaseEvent(event)
        if event.button() is Qt.MouseButton.LeftButton and self.rect().contains(event.position().toPoint()):
            self.clicked.emit()
