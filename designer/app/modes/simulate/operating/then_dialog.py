"""The dialog of "Add an action…": every action of a state in one list, with a search field."""

from itertools import islice

from PySide6.QtCore import QCoreApplication, QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QShowEvent
from PySide6.QtWidgets import QDoubleSpinBox, QListWidget, QListWidgetItem, QWidget

from designer.app.layouts import STRETCH, column, container, grows, row
from designer.app.modes.simulate.operating.choices import Choice, StateChoices
from designer.app.modes.simulate.operating.faults import usual_degradation
from designer.app.modes.simulate.operating.search import ActionSearch
from designer.app.modes.simulate.operating.wording import entry_text
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import compact_label, filter_field, named, pad_spin_box, plain_label, show_or_hide
from designer.app.widgets.unit_fields import UnitDoubleSpinBox
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS
from designer.drawing.graphics.ink import Role
from designer.model.scenario import Action, ActionKind
from designer.resilience.network.link_quality import PPM

_MOST_ROWS = 100
_MOST_LOSS, _MOST_LATENCY = 99.0, 60_000.0
_LIST_KEYS = frozenset({Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_PageUp, Qt.Key.Key_PageDown})


class ThenDialog(Dialog):
    """The dialog in which the next action is searched for and chosen.

    The focus stays in the search field: the arrow keys move in the list, and Enter plays the current row.
    """

    chosen = Signal(Action)

    def __init__(self, context: AppContext, choices: StateChoices, suggested: Action | None, parent: QWidget) -> None:
        super().__init__(parent, "then", context.text(msg("Next action")), size=(560, 480))
        self._context, self._choices = context, choices
        self._finder = ActionSearch(context, choices, suggested)
        self._listed: list[tuple[Choice, Message | None]] = []
        example = msg("A VM, a server, a verb, or a time to wait such as 8 h")
        self.search = filter_field(context, msg("Find an action"), example)
        self.rows = named(QListWidget(), "actionList", context.text(msg("Actions")))
        self.rows.setWordWrap(True)
        self.rows.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.hint = compact_label(context, Role.DIM)
        self._quality = self._quality_row()
        self._buttons = ButtonBox(self, context, msg("Play"))
        parts = (self.search, grows(self.rows), self.hint, self._quality, self._buttons)
        self.setLayout(column(*parts, margins=16, spacing=10))
        self.search.installEventFilter(self)
        self.search.textChanged.connect(self._list_matches)
        self.rows.itemDoubleClicked.connect(self.accept)
        self.rows.currentRowChanged.connect(self._suggest_quality)
        self.rows.currentRowChanged.connect(self._show_current_row)
        self.loss.valueChanged.connect(self._show_current_row)
        self.latency.valueChanged.connect(self._show_current_row)
        self._list_matches()
        self.search.setFocus()

    def action(self) -> Action | None:
        """Return the action of the current row; None if it is refused, or degrades a link by nothing."""
        if self.rows.currentRow() < 0:
            return None
        choice, refusal = self._listed[self.rows.currentRow()]
        if refusal is not None:
            return None
        if not choice.degrades:
            return choice.action
        fields = {"loss": self.loss, "latency": self.latency}
        figures = ",".join(f"{name}={field.value():.10g}" for name, field in fields.items() if field.value() > 0)
        return choice.action.evolve(target=f"{choice.action.target}~{figures}") if figures else None

    def go_to(self, choice: Choice) -> None:
        """Show a wait or a degraded link, with its figure ready to be typed over."""
        title = self._context.text(choice.title)
        self.search.setText(title)
        if choice.degrades:
            self.rows.setCurrentRow([listed for listed, _ in self._listed].index(choice))
            self.latency.setFocus()
            self.latency.selectAll()
        else:
            start = next(place for place, letter in enumerate(title) if letter.isdigit())
            self.search.setSelection(start, len(title) - start)

    def accept(self) -> None:
        action = self.action()
        if action is not None:
            super().accept()
            self.chosen.emit(action)

    def showEvent(self, event: QShowEvent) -> None:
        """Measure the rows again, now that the style sheet applies."""
        super().showEvent(event)
        self.rows.doItemsLayout()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress and event.key() in _LIST_KEYS:
            QCoreApplication.sendEvent(self.rows, event)
            return True
        return super().eventFilter(watched, event)

    def _quality_row(self) -> QWidget:
        self.latency = self._number("lineLatency", msg("Added latency"), most=_MOST_LATENCY, unit="\u00a0ms")
        self.loss = self._number("lineLoss", msg("Packet loss"), most=_MOST_LOSS, unit="\u00a0%")
        loss_label = plain_label(self._context, self.loss.accessibleName(), role=Role.DIM)
        latency_label = plain_label(self._context, self.latency.accessibleName(), role=Role.DIM)
        return container(row(latency_label, self.latency, loss_label, self.loss, STRETCH))

    def _number(self, name: str, label: Message, *, most: float, unit: str) -> QDoubleSpinBox:
        field = named(UnitDoubleSpinBox(), name, self._context.text(label))
        pad_spin_box(field)
        field.setRange(0.0, most)
        field.setDecimals(2)
        field.setSuffix(unit)
        return field

    def _list_matches(self) -> None:
        """List the actions that match the search.

        Refused ones come last, with their reason, and only during a search.
        """
        query = self.search.text().strip()
        judged = ((choice, self._choices.refusal(choice.action)) for choice in self._finder.matches(query))
        self.rows.clear()
        self._listed = list(islice((pair for pair in judged if query or pair[1] is None), _MOST_ROWS))
        self._listed.sort(key=lambda pair: pair[1] is not None)
        for choice, refusal in self._listed:
            item = QListWidgetItem(entry_text(self._context, choice.title, refusal))
            if refusal is not None:
                item.setForeground(self._context.colour(Role.FAINT))
            self.rows.addItem(item)
        self.rows.setCurrentRow(0)
        self._show_current_row()

    def _suggest_quality(self, place: int) -> None:
        """Fill in the usual latency and packet loss when the row of a degraded link becomes the current one."""
        if place < 0 or not (choice := self._listed[place][0]).degrades:
            return
        quality = usual_degradation(self._choices.design, choice.action.target.partition(":")[2])
        self.latency.setValue(quality.latency_us / US_PER_MS)
        self.loss.setValue(quality.loss_ppm * 100 / PPM)

    def _show_current_row(self) -> None:
        place = self.rows.currentRow()
        choice = self._listed[place][0] if place >= 0 else None
        self._quality.setVisible(choice is not None and choice.degrades)
        self._buttons.main.setEnabled(self.action() is not None)
        show_or_hide(self.hint, self._context.text(self._hint_for(choice)))

    def _hint_for(self, choice: Choice | None) -> Message | str:
        if choice is None:
            return msg("No available action has these words.")
        if choice.action.kind is ActionKind.WAIT:
            return msg("Type another time, such as 90 s or 8 h.")
        is_cut = len(self._listed) == _MOST_ROWS or self._finder.is_partial
        return msg("Type a name to find what is not listed.") if is_cut else ""
