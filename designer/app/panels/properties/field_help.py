"""The help popup of a field: description, valid range, default, preset and sources."""

from copy import replace
from enum import Enum

from msgspec import Struct
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QFrame, QLabel, QWidget

from designer.analysis.sources import titled
from designer.app.layouts import column, grid
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec
from designer.app.panels.fields.field_table import default_at, holder_of
from designer.app.panels.fields.value_state import FieldState
from designer.app.runtime.screens import available_geometry
from designer.app.services.context import AppContext
from designer.app.services.presets import GRADES, Preset
from designer.app.widgets.parts import PADDING, styled_label
from designer.app.widgets.theme import TABS
from designer.base.field_types import field_type
from designer.base.frozen import Frozen
from designer.base.texts import Message, msg, msg_in, with_aside
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.cluster_help import CLUSTER_MEANINGS
from designer.model.labels.element_help import ELEMENT_MEANINGS
from designer.model.labels.field_help import Meaning
from designer.model.reference.limits import Standing

_WIDTH = 348
_UNLIMITED = 1e9
"""An upper bound this large is shown as unlimited."""


class FieldHelp(Struct, frozen=True):
    """The help of one field: title, description and (label, text) pairs."""

    title: str
    meaning: str
    facts: tuple[tuple[str, str], ...]

    @property
    def spoken(self) -> str:
        """The help as running text for screen readers."""
        return " ".join(
            (f"{self.title}. {self.meaning}", *(f"{name}: {text.rstrip('.')}." for name, text in self.facts))
        )


def meaning_of(owner: object, path: str) -> Meaning | None:
    """Return the help entry of the field at a dotted path; None for computed fields."""
    kind, name = type(holder_of(owner, path)).__name__, path.rpartition(".")[2]
    for table in (ELEMENT_MEANINGS, CLUSTER_MEANINGS):
        meaning = table.get(f"{kind}.{name}")
        if meaning is not None:
            return meaning
    return ELEMENT_MEANINGS.get(name)


def help_for(
    context: AppContext,
    owner: object,
    spec: FieldSpec,
    preset: Preset | None,
    *,
    origin: str,
    state: FieldState | None = None,
) -> FieldHelp | None:
    """Build the help for a field of an element or of the cluster settings; None if there is none."""
    meaning = None if spec.look is EditorKind.COMPUTED else meaning_of(owner, spec.path)
    if meaning is None:
        return None
    if spec.references is not None:
        meaning = replace(meaning, references=spec.references, standing=Standing.JUDGEMENT)
    text = context.text
    default = _default(context, owner, spec, meaning)
    if state is not None and meaning.standing is not Standing.PUBLISHED:  # the model's default is never used
        default = text(msg_in("origin of a value", "automatic"))
    facts = [
        (msg("Origin"), origin),
        (msg("Valid range"), _bounds(context, owner, spec)),
        (msg("Default"), default),
    ]
    if preset is not None and preset.value(spec.path) is not ...:
        facts.append((msg("Preset"), text(preset.field_source_text(spec.path))))
    sources = "\n".join(titled(reference) for reference in meaning.references)
    facts.append((msg("Sources"), sources))
    entries = tuple((text(name), fact) for name, fact in facts if fact)
    return FieldHelp(text(spec.text), text(meaning.text), entries)


class FieldCard(QFrame):
    """A help popup that closes on a key press or a click elsewhere."""

    def __init__(self, context: AppContext, field_help: FieldHelp, parent: QWidget, *, width: int = _WIDTH) -> None:
        super().__init__(parent, Qt.WindowType.Popup)
        self.setObjectName("popup")
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setAccessibleName(field_help.spoken)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        cells = grid(spacing=(10, 3), shares=(0, 1))
        for line, (name, fact) in enumerate(field_help.facts):
            cells.addWidget(_label(name, "field"), line, 0, Qt.AlignmentFlag.AlignTop)
            cells.addWidget(_label(fact), line, 1)
        title = _label(field_help.title, "title")
        layout = column(title, _label(field_help.meaning), cells, margins=(14, 12), spacing=6)
        self.setLayout(layout)
        self.setFixedSize(width, layout.totalHeightForWidth(width))

    def show_beside(self, field: QWidget) -> None:
        """Open to the left of the field, clear of other fields and within the screen."""
        self._show_at(field, QPoint(-_WIDTH - 12, -8))

    def show_over(self, pane: QWidget) -> None:
        """Open centred in a pane, below its tabs and within the screen."""
        self._show_at(pane, QPoint((pane.width() - _WIDTH) // 2, TABS + PADDING))

    def show_above(self, button: QWidget) -> None:
        """Open above the button, flush with its right edge and within the screen."""
        self._show_at(button, QPoint(button.width() - self.width(), -self.height() - 4))

    def _show_at(self, widget: QWidget, place: QPoint) -> None:
        room, corner = available_geometry(widget), widget.mapToGlobal(place)
        x = max(room.left(), min(corner.x(), room.right() - self.width()))
        y = max(room.top(), min(corner.y(), room.bottom() - self.height()))
        self.move(x, y)
        self.show()
        self.setFocus(Qt.FocusReason.PopupFocusReason)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close on any key except a modifier."""
        if event.key() not in {Qt.Key.Key_Shift, Qt.Key.Key_Control, Qt.Key.Key_Alt, Qt.Key.Key_Meta}:
            self.close()


def _label(text: str, role: str = "") -> QLabel:
    label = styled_label(text, role=role, wrap=True)
    label.setAlignment(Qt.AlignmentFlag.AlignTop)
    label.setTextFormat(Qt.TextFormat.PlainText)
    return label


def _bounds(context: AppContext, owner: object, spec: FieldSpec) -> str:
    """Describe the valid range of a quantity; empty for other fields."""
    holder = holder_of(owner, spec.path) if spec.look is EditorKind.QUANTITY else None
    if not isinstance(holder, Frozen):
        return ""
    field = field_type(type(holder), spec.path.rpartition(".")[2])
    if field.least is None or field.most is None:
        return ""
    least = spec.quantity.rounded(field.least, context.translator)
    if field.most >= _UNLIMITED:
        return context.text(msg("{low} or more", low=least))
    most = spec.quantity.rounded(field.most, context.translator)
    return context.text(msg("{low} to {high}; other values are rejected as typing errors", low=least, high=most))


def _default(context: AppContext, owner: object, spec: FieldSpec, meaning: Meaning) -> str:
    """Describe the default and its evidence grade; empty for required fields."""
    value = default_at(owner, spec.path)
    if value is ... or value in ("", ()):
        return ""
    shown = context.text(_value_text(context, spec, value))
    if meaning.standing is None:
        return shown
    return context.text(with_aside(shown, GRADES[meaning.standing]))


def _value_text(context: AppContext, spec: FieldSpec, value: object) -> Message | str:
    if value is None:
        return msg_in("origin of a value", "computed") if spec.computed is not None else msg("not set")
    if isinstance(value, bool):
        return msg("yes") if value else msg("no")
    if isinstance(value, Enum):
        return name_of_choice(value)
    if isinstance(value, int | float):
        return spec.quantity.shown(value, context.translator)
    return str(value)
