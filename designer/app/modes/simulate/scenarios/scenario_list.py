"""The list of scenarios: moves, failures and saved ones. One click or Enter chooses one."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QComboBox, QListWidget, QListWidgetItem, QWidget

from designer.app.layouts import column, form, grows
from designer.app.modes.simulate.scenarios.event_chooser import heading_item
from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.scenarios.standard_scenarios import (
    AD_HOC_ID,
    Offer,
    ScenarioParameter,
    has_same_events,
    parameters_of,
    standard_failures,
    standard_moves,
)
from designer.app.services.context import AppContext
from designer.app.widgets.parts import RADIUS, ROW, UNIT
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.editing.support.stale_scenarios import why_not_playable
from designer.model.design import Design
from designer.model.scenario import Action, Scenario

_OFFER_INDEX = int(Qt.ItemDataRole.UserRole)
_HEADINGS = (msg_in("scenarios", "Move"), msg_in("scenarios", "Fail"), msg_in("scenarios", "Saved"))
_LABELS = {
    ScenarioParameter.VM: msg("VM"),
    ScenarioParameter.VOLUME: msg("Volume"),
    ScenarioParameter.NODE: msg_in("movement", "Node"),
    ScenarioParameter.ARRAY: msg("Array"),
    ScenarioParameter.DRIVE: msg("Node"),
    ScenarioParameter.SWITCH: msg("Switch"),
    ScenarioParameter.ROUTE: msg("Route"),
    ScenarioParameter.RACE_WINNER: msg("Race won by"),
    ScenarioParameter.TO: msg_in("movement", "To"),
    ScenarioParameter.KIND: msg_in("movement", "Type"),
}


class ScenarioList(QWidget):
    """Lists a design's scenarios, with the parameters of the current one below."""

    chosen = Signal(object)
    """A :class:`Scenario` to play."""
    current_changed = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._design: Design | None = None
        self.saved: tuple[Scenario, ...] = ()
        self._saved_offers: tuple[Offer, ...] = ()
        self._wanted: dict[str, str] = {}
        self._combined = Scenario(id=AD_HOC_ID, name=AD_HOC_ID)
        self._selected: Scenario | None = None
        self.offers: tuple[Offer, ...] = ()
        self.rows = self._build_rows()
        self._form = form(margins=(UNIT, 0))
        self.boxes = {parameter: self._add_box(parameter) for parameter in ScenarioParameter}
        self.setLayout(column(grows(self.rows), self._form, margins=(2 * UNIT, 0, 2 * UNIT, 2 * UNIT)))
        self._show_choices()

    @property
    def current(self) -> Offer | None:
        index = self.rows.currentItem().data(_OFFER_INDEX) if self.rows.currentRow() >= 0 else None
        return None if index is None else self.offers[index]

    @property
    def scenario(self) -> Scenario | None:
        """The highlighted row's scenario, or else the one last passed to :meth:`select`."""
        # A list that gets the focus makes its first row current, without highlighting it.
        if self.current is None or not self.rows.currentItem().isSelected():
            return self._selected
        return self.current.scenario

    @property
    def moves(self) -> tuple[Action, ...]:
        """The standard moves, with the parameters as they are set."""
        standard = (offer.scenario for offer in self.offers if offer.scenario.id == AD_HOC_ID)
        return tuple(move for scenario in standard for move in scenario.sequence)

    def set_design(self, design: Design, saved: tuple[Scenario, ...]) -> None:
        """List the design's standard scenarios and the saved ones, with none selected."""
        self._design, self.saved = design, saved
        self._saved_offers = tuple(
            Offer(scenario.name, scenario, lack=why_not_playable(scenario, design)) for scenario in saved
        )
        self.rows.setCurrentRow(-1)
        self.rows.clear()
        index = 0
        for heading, offers in zip(_HEADINGS, self._update_offers(), strict=True):
            if offers:
                self.rows.addItem(heading_item(self._context, heading))
            for offer in offers:
                item = QListWidgetItem(self._context.text(offer.title), self.rows)
                item.setData(_OFFER_INDEX, index)
                item.setToolTip(offer.scenario.note or item.text())
                if offer.lack is not None:
                    item.setIcon(self._context.icon("alert-triangle", Role.PENDING))
                    item.setToolTip(self._context.text(offer.lack))
                index += 1
        combine = QListWidgetItem(self._context.text(msg("Combine failures…")), self.rows)
        combine.setForeground(self._context.colour(Role.PRIMARY))

    def select(self, scenario: Scenario) -> None:
        """Highlight the row that stands for a scenario, if there is one, and show its parameters."""
        self._selected = scenario
        if scenario.id == AD_HOC_ID:
            self._wanted |= parameters_of(scenario)
            self._update_offers()
        for row in range(self.rows.count()):
            index = self.rows.item(row).data(_OFFER_INDEX)
            offered = None if index is None else self.offers[index].scenario
            if offered is not None and offered.id == scenario.id and has_same_events(offered, scenario):
                self.rows.setCurrentRow(row)
                break
        else:
            self.rows.setCurrentRow(-1)
        self._show_choices()

    def _build_rows(self) -> QListWidget:
        rows, ink = QListWidget(), self._context.ink
        rows.setObjectName("scenarioList")
        rows.setAccessibleName(self._context.text(msg("Scenarios")))
        rows.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        rows.setStyleSheet(
            "QListView { border: 0; outline: 0; activate-on-singleclick: 1; }"
            f"QListView::item {{ height: {ROW}px; padding: 0 {UNIT}px; border: 1px solid transparent;"
            f" border-radius: {RADIUS}px; }}"
            f"QListView::item:selected {{ background: #{ink[Role.PRIMARY_TINT]}; color: #{ink[Role.PRIMARY]}; }}"
            f"QListView::item:focus {{ border-color: #{ink[Role.PRIMARY]}; }}"
        )
        rows.itemActivated.connect(self._choose)
        rows.currentRowChanged.connect(self._show_choices)
        rows.itemSelectionChanged.connect(self.current_changed)
        return rows

    def _add_box(self, parameter: ScenarioParameter) -> QComboBox:
        box = QComboBox()
        box.setAccessibleName(self._context.text(_LABELS[parameter]))
        box.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        box.activated.connect(partial(self._set_parameter, parameter))
        self._form.addRow(box.accessibleName(), box)
        return box

    def _update_offers(self) -> tuple[tuple[Offer, ...], ...]:
        """Apply the wanted parameters, and return the offers under each heading."""
        if self._design is None:
            return ()
        groups = (
            tuple(standard_moves(self._design, self._wanted)),
            tuple(standard_failures(self._design, self._wanted)),
            self._saved_offers,
        )
        self.offers = tuple(offer for group in groups for offer in group)
        return groups

    def _show_choices(self) -> None:
        choices = {choice.parameter: choice for choice in self.current.choices} if self.current else {}
        for parameter, box in self.boxes.items():
            self._form.setRowVisible(box, parameter in choices)
            box.clear()
            if parameter in choices:
                for value, name in choices[parameter].options.items():
                    box.addItem(self._context.text(name), value)
                box.setCurrentIndex(box.findData(choices[parameter].value))
        self.current_changed.emit()

    def _set_parameter(self, parameter: ScenarioParameter, index: int) -> None:
        if parameter is ScenarioParameter.VM:
            # Another VM starts from its own defaults: it may be at the other site, or not be a VM.
            self._wanted.pop(ScenarioParameter.TO, None)
            self._wanted.pop(ScenarioParameter.KIND, None)
        self._wanted[parameter] = self.boxes[parameter].itemData(index)
        self._update_offers()
        self._show_choices()
        self._choose()

    def _choose(self) -> None:
        if self.current is not None:
            self.chosen.emit(self.current.scenario)
        elif self._design is not None:
            dialog = ScenarioDialog(self._context, self._design, self._combined, self.moves, parent=self)
            dialog.accepted.connect(partial(self._choose_combined, dialog))
            if self._selected is not None:
                dialog.rejected.connect(partial(self.select, self._selected))
            dialog.open_once()

    def _choose_combined(self, dialog: ScenarioDialog) -> None:
        self._combined = dialog.scenario()
        self.chosen.emit(self._combined)
