"""A searchable list for selecting a failure, repair or cancellation, with packet loss and latency fields."""

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QComboBox, QDoubleSpinBox, QHBoxLayout, QListWidget, QListWidgetItem, QSizePolicy, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import STRETCH, column, container, grows, row
from designer.app.modes.simulate.scenarios.event_catalogue import (
    EVENT_KINDS,
    EventCategory,
    InjectableEvent,
    category_name,
    injectable_events,
    kind_name,
)
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.parts import filter_field, hint_label, named, pad_spin_box, plain_label, show_or_hide
from designer.app.widgets.unit_fields import UnitDoubleSpinBox
from designer.base.texts import Message, msg, msg_n
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind

_MAX_SHOWN = 200
TARGET = int(Qt.ItemDataRole.UserRole)
"""The item data role that holds an event's target."""
_HAPPENING = TARGET + 1
_HEADING_POINTS = 8.25
_MAX_LOSS, _DEFAULT_LOSS, _MAX_LATENCY = 99.0, 1.0, 60_000.0


def heading_item(context: AppContext, text: Message) -> QListWidgetItem:
    """Create a list heading that cannot be selected."""
    item = QListWidgetItem(context.text(text).upper())
    item.setFlags(Qt.ItemFlag.NoItemFlags)
    item.setFont(interface_font(_HEADING_POINTS, Face.SEMIBOLD))
    item.setForeground(context.colour(Role.FAINT))
    item.setTextAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignBottom)
    return item


class EventChooser(QWidget):
    """Lists a design's events. The list is limited to the first matches."""

    activated = Signal()
    """An item was double-clicked, or Enter was pressed on it."""
    changed = Signal()
    """The selection changed."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._design: Design | None = None
        self._failed: frozenset[str] = frozenset()
        self._known: dict[ActionKind, tuple[tuple[InjectableEvent, str], ...]] = {}
        self.filter = filter_field(context, msg("Filter events"))
        self.events = named(QListWidget(), "failureList", context.text(msg("Events available in this design")))
        self.events.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self.events.setMinimumHeight(140)
        self.rest = hint_label(context)
        self._quality = self._quality_row()
        self.setLayout(column(self._kind_row(), self.filter, grows(self.events), self.rest, self._quality, spacing=6))
        self.kind.currentIndexChanged.connect(self._refresh_categories)
        self.sort.currentIndexChanged.connect(self._show)
        self.filter.textChanged.connect(self._show)
        self.events.itemActivated.connect(self.activated)
        self.events.currentRowChanged.connect(self._on_selection_changed)
        for field in (self.loss, self.latency):
            field.valueChanged.connect(self._on_selection_changed)

    def set_design(self, design: Design, *, failed: frozenset[str] = frozenset()) -> None:
        """List this design's events, keeping the selection where it still applies.

        ``failed`` holds the targets that have already failed and cannot fail again.
        """
        self._design, self._failed, self._known = design, failed, {}
        self._refresh_categories()

    def showEvent(self, event: QShowEvent) -> None:
        """Measure the rows again, now that the style sheet applies."""
        super().showEvent(event)
        self.events.doItemsLayout()

    def happening(self) -> InjectableEvent | None:
        """Return the selected event, or None."""
        if self.events.currentRow() < 0:
            return None
        event = self.events.currentItem().data(_HAPPENING)
        return event if isinstance(event, InjectableEvent) else None

    def action(self, at_ms: int = 0) -> Action | None:
        """Return the selection as an action; None if it is empty or a degraded link has neither loss nor latency."""
        chosen = self.happening()
        if chosen is None:
            return None
        target = chosen.target
        if chosen.is_degraded_line:
            words = [
                f"{name}={field.value():.10g}"
                for name, field in (("loss", self.loss), ("latency", self.latency))
                if field.value() > 0
            ]
            if not words:
                return None
            target += ",".join(words)
        return Action(kind=chosen.kind, target=target, at_ms=at_ms)

    def choose(self, target: str, kind: ActionKind = ActionKind.FAIL) -> None:
        """Select the event for a target, which must be one that the design offers."""
        self.kind.setCurrentIndex(self.kind.findData(kind.value))
        self.sort.setCurrentIndex(0)
        label = next(text for happening, text in self._all(kind) if happening.target == target)
        self.filter.setText(label)
        rows = range(self.events.count())
        self.events.setCurrentRow(next(row for row in rows if self.events.item(row).data(TARGET) == target))

    # Building

    def _kind_row(self) -> QHBoxLayout:
        self.kind = named(QComboBox(), "eventKind", self._context.text(msg("Event type")))
        for kind in EVENT_KINDS:
            self.kind.addItem(self._capitalised(kind_name(kind)), kind.value)
        self.sort = named(QComboBox(), "eventSort", self._context.text(msg("Event category")))
        return row(grows(self.kind, 2), grows(self.sort, 3))

    def _quality_row(self) -> QWidget:
        self.loss = self._number("lineLoss", msg("Packet loss"), most=_MAX_LOSS, unit="\u00a0%")
        self.latency = self._number("lineLatency", msg("Added latency"), most=_MAX_LATENCY, unit="\u00a0ms")
        self.loss.setValue(_DEFAULT_LOSS)
        loss, latency = (
            plain_label(self._context, field.accessibleName(), role=Role.DIM) for field in (self.loss, self.latency)
        )
        holder = container(row(loss, self.loss, latency, self.latency, STRETCH))
        holder.hide()
        return holder

    def _number(self, name: str, label: Message, *, most: float, unit: str) -> QDoubleSpinBox:
        field = named(UnitDoubleSpinBox(), name, self._context.text(label))
        pad_spin_box(field)
        field.setRange(0.0, most)
        field.setDecimals(2)
        field.setSuffix(unit)
        return field

    # The list

    def _kind(self) -> ActionKind:
        return ActionKind(self.kind.currentData())

    def _all(self, kind: ActionKind) -> tuple[tuple[InjectableEvent, str], ...]:
        design = self._design
        if design is None:
            return ()
        if kind not in self._known:
            gone = self._failed if kind is ActionKind.FAIL else frozenset()
            self._known[kind] = tuple(
                (happening, self._capitalised(happening.text))
                for happening in injectable_events(design, kind)
                if happening.target not in gone
            )
        return self._known[kind]

    def _refresh_categories(self) -> None:
        kept = self.sort.currentData()
        present = {happening.sort for happening, _ in self._all(self._kind())}
        names = {sort.value: category_name(sort) for sort in EventCategory if sort in present}
        with QSignalBlocker(self.sort):
            set_choices(self.sort, self._context, {"": msg("Everything"), **names}, kept)
        self._show()

    def _show(self) -> None:
        chosen = self.happening()
        words = self.filter.text().casefold().split()
        sort = self.sort.currentData()
        matches = [
            (happening, text)
            for happening, text in self._all(self._kind())
            if (not sort or happening.sort == sort) and all(word in text.casefold() for word in words)
        ]
        with QSignalBlocker(self.events):
            self.events.clear()
            place, heading = -1, None
            for happening, text in matches[:_MAX_SHOWN]:
                if not sort and happening.sort is not heading:
                    heading = happening.sort
                    self.events.addItem(heading_item(self._context, category_name(heading)))
                item = QListWidgetItem(self._context.icon(happening.icon), text)
                item.setData(TARGET, happening.target)
                item.setData(_HAPPENING, happening)
                item.setToolTip(text)
                self.events.addItem(item)
                if place < 0 or happening == chosen:
                    place = self.events.count() - 1
            if matches:
                self.events.setCurrentRow(place)
        self._show_overflow(len(matches))
        self._on_selection_changed()

    def _show_overflow(self, count: int) -> None:
        more = count - _MAX_SHOWN
        text: Message | str = ""
        if not count:
            text = msg("No matching events in this design.")
        elif more > 0:
            text = msg_n("and {n} more: search by name", "and {n} more: search by name", more)
        show_or_hide(self.rest, self._context.text(text))

    def _on_selection_changed(self) -> None:
        chosen = self.happening()
        self._quality.setVisible(chosen is not None and chosen.is_degraded_line)
        self.changed.emit()

    def _capitalised(self, message: Message) -> str:
        text = self._context.text(message)
        return text[:1].upper() + text[1:]
