"""The button that names the current scenario, with a menu of all others, and a standard scenario's parameters below."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QComboBox, QLabel, QMenu, QPushButton, QSizePolicy, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import STRETCH, column, form, row
from designer.app.modes.simulate.scenarios.scenario_titles import edited_title, generated_scenarios
from designer.app.services.context import AppContext
from designer.app.widgets.parts import named
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Face, Role
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.sequence.timed_form import has_same_events
from designer.engine.standard_scenarios.catalogue import standard_failures, standard_moves
from designer.engine.standard_scenarios.offer import AD_HOC_ID, Offer, ScenarioParameter, parameters_of
from designer.model.design import Design
from designer.model.scenario import Scenario

_HEADINGS = (
    msg_in("scenarios", "Saved"),
    msg_in("scenarios", "Move"),
    msg_in("scenarios", "Fail"),
    msg("From the runbook"),
)
_LABELS = {
    ScenarioParameter.VM: msg("VM"),
    ScenarioParameter.VOLUME: msg("Volume"),
    ScenarioParameter.NODE: msg_in("movement", "Server"),
    ScenarioParameter.ARRAY: msg("Array"),
    ScenarioParameter.DRIVE: msg("Server"),
    ScenarioParameter.SWITCH: msg("Switch"),
    ScenarioParameter.ROUTE: msg("Route"),
    ScenarioParameter.RACE_WINNER: msg("Race won by"),
    ScenarioParameter.TO: msg_in("movement", "To"),
    ScenarioParameter.KIND: msg_in("movement", "Type"),
}
_BUTTON_MARGINS, _CHEVRON = 44, 14
_LONGEST_ENTRY = 420


class ScenarioChooser(QWidget):
    chosen = Signal(object)
    """A :class:`Scenario` to play."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._design: Design | None = None
        self._saved: tuple[Scenario, ...] = ()
        self._wanted: dict[str, str] = {}
        self._moves: tuple[Offer, ...] = ()
        self._failures: tuple[Offer, ...] = ()
        self._generated: tuple[Offer, ...] = ()
        self.current: Offer | None = None
        """The standard scenario that is shown, unless it has been edited or saved."""
        self.compared_result: Scenario | None = None
        """The scenario that Compare has sent last. Its name is the title of the row that was clicked."""
        self.title = ""
        self.button = named(QPushButton(), "scenarioChooser", context.text(msg("Scenario")))
        self.button.setFont(interface_font(10.0, Face.SEMIBOLD))
        self.button.setStyleSheet("QPushButton { text-align: left; }")
        chevron = QLabel()  # with the style's own menu indicator, the text loses its padding
        chevron.setPixmap(context.icons.pixmap("chevron-down", Role.DIM, _CHEVRON))
        self.button.setLayout(row(STRETCH, chevron, margins=(8, 0)))
        self.button.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.menu = QMenu(self.button, toolTipsVisible=True)
        self.menu.aboutToShow.connect(self._fill_menu)
        self.button.clicked.connect(self._open_menu)
        self._form = form()
        self.boxes = {parameter: self._add_box(parameter) for parameter in ScenarioParameter}
        self.setLayout(column(self.button, self._form, spacing=6))
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Fixed)
        self._show_choices()

    @property
    def offers(self) -> tuple[Offer, ...]:
        """The standard and runbook scenarios, which every design offers without any being saved."""
        return (*self._moves, *self._failures, *self._generated)

    def set_design(self, design: Design, saved: tuple[Scenario, ...]) -> None:
        self._saved = saved
        if design is not self._design:
            self._design = design
            self._generated = tuple(generated_scenarios(design))
            self._apply_parameters()

    def select(self, scenario: Scenario) -> None:
        """Name the scenario that is shown; for a standard one, show its parameters."""
        self.current = None
        if scenario.id == AD_HOC_ID:
            if not scenario.sequence[1:]:
                self._wanted |= parameters_of(scenario)
                self._apply_parameters()
            self.current = next((offer for offer in self.offers if has_same_events(offer.scenario, scenario)), None)
        self.title = self._context.text(self._title_of(scenario))
        self._show_title()
        self._show_choices()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._show_title()

    def _title_of(self, scenario: Scenario) -> Message | str:
        if self.current in self._failures:
            return msg("Failure: {what}", what=self.current.title)
        if self.current is not None:
            return self.current.title
        saved = next((other for other in self._saved if other.id == scenario.id), None)
        if saved is not None:
            return saved.name if has_same_events(saved, scenario) else msg("{name} (changed)", name=saved.name)
        if self.compared_result is not None and has_same_events(self.compared_result, scenario):
            return self.compared_result.name
        return edited_title(scenario) or msg("New scenario")

    def _show_title(self) -> None:
        self.button.setText(self._shortened(self.title, self.width() - _BUTTON_MARGINS))
        self.button.setAccessibleDescription(self.title)

    def _shortened(self, text: str, width: int) -> str:
        return self.button.fontMetrics().elidedText(text, Qt.TextElideMode.ElideMiddle, width).replace("&", "&&")

    def _open_menu(self) -> None:
        self.menu.setMinimumWidth(self.button.width())
        self.menu.popup(self.button.mapToGlobal(self.button.rect().bottomLeft()))

    def _fill_menu(self) -> None:
        self.menu.clear()
        if self._design is None:
            return
        saved = tuple(
            Offer(scenario.name, scenario, lack=why_not_playable(scenario, self._design)) for scenario in self._saved
        )
        for heading, offers in zip(_HEADINGS, (saved, self._moves, self._failures, self._generated), strict=True):
            if offers:
                entry = self.menu.addAction(self._context.text(heading).upper())
                entry.setFont(interface_font(8.25, Face.SEMIBOLD))
                entry.setEnabled(False)
            for offer in offers:
                self._add_entry(offer)

    def _add_entry(self, offer: Offer) -> None:
        entry = self.menu.addAction(self._shortened(self._context.text(offer.title), _LONGEST_ENTRY))
        entry.setToolTip(self._context.text(offer.lack or offer.scenario.note))
        if offer.lack is not None:
            entry.setIcon(self._context.icon("alert-triangle", Role.PENDING))
        entry.triggered.connect(partial(self._choose, offer.scenario))

    def _choose(self, scenario: Scenario) -> None:
        self.chosen.emit(scenario)

    def _add_box(self, parameter: ScenarioParameter) -> QComboBox:
        box = QComboBox()
        box.setAccessibleName(self._context.text(_LABELS[parameter]))
        box.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        box.activated.connect(partial(self._set_parameter, parameter))
        self._form.addRow(box.accessibleName(), box)
        return box

    def _apply_parameters(self) -> None:
        if self._design is not None:
            self._moves = tuple(standard_moves(self._design, self._wanted))
            self._failures = tuple(standard_failures(self._design, self._wanted))

    def _show_choices(self) -> None:
        choices = {choice.parameter: choice for choice in self.current.choices} if self.current else {}
        for parameter, box in self.boxes.items():
            self._form.setRowVisible(box, parameter in choices)
            box.clear()
            if parameter in choices:
                for value, name in choices[parameter].options.items():
                    box.addItem(self._context.text(name), value)
                box.setCurrentIndex(box.findData(choices[parameter].value))

    def _set_parameter(self, parameter: ScenarioParameter, index: int) -> None:
        if self.current is None:
            return
        place = self.offers.index(self.current)
        if parameter is ScenarioParameter.VM:
            # Another VM starts from its own defaults: it may be at the other site, or not be a VM.
            self._wanted.pop(ScenarioParameter.TO, None)
            self._wanted.pop(ScenarioParameter.KIND, None)
        self._wanted[parameter] = self.boxes[parameter].itemData(index)
        self._apply_parameters()
        self._choose(self.offers[place].scenario)
