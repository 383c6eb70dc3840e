"""Sensitivity analysis of annual downtime: a tornado chart and what-if sliders."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QSignalBlocker
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QLabel, QWidget

from designer.analysis.availability.sensitivity import SensitivityParameter, Trial, base_trial
from designer.analysis.availability.texts import common_cause_meaning, minutes_text, origin_text
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, grid, grows, row
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.parts.figure_slider import FigureSlider
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import PADDING, clear, hint_label, plain_label, push_button, section_head
from designer.base.texts import Message, msg, sentences
from designer.comparison.sensitivity import Sensitivity, sensitivities
from designer.drawing.charts.tornado import Tornado, tornado_bars
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.scene import Scene
from designer.editing.commands.reliability import ResetPartFigures, SetAssumption, SetPartFigures
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.project_data.reliability import COMMON_CAUSES, AssumedFigure, AssumptionKind
lazy from designer.app.modes.compare.tabs.reliability_dialog import show_reliability

CHANNEL = "sensitivity"
_ACROSS = 2


class TornadoPanel(QWidget):
    """Shows one variant's tornado chart and every variant's downtime with the trial values.

    Trial values reach the project only when the user applies them.
    """

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._controller = controller
        self._design_ids: tuple[str, ...] = ()
        self._basis: tuple[object, ...] = ()
        self._is_stale = False
        self._sensitivities: tuple[Sensitivity, ...] = ()
        self._trials: dict[str, Trial] = {}
        self._chosen = context.settings.sensitivity_input
        self.results: list[QLabel] = []
        self.waiting = plain_label(context, msg("Running the sensitivity analysis…"), points=9.5, role=Role.DIM)
        self.waiting.setContentsMargins(PADDING, 4, PADDING, 4)
        self.chart = ChartView(context)
        self.chart.chosen.connect(self.choose)
        head, trial = self._build_head(), self._build_trial()
        self.setLayout(column(head, self.waiting, self.chart, trial, margins=(0, PADDING, 0, 0), spacing=4))
        for empty in (self.variant, self.chart, self._trial):
            empty.hide()

    def show_designs(self, design_ids: Sequence[str]) -> None:
        """Set the variants to analyse; the computation is deferred until the panel is visible."""
        self._design_ids = tuple(design_ids)
        self._is_stale = True
        project = self._controller.project
        basis = tuple(design for design in project.designs if design.id in design_ids), project.reliability
        if basis != self._basis:
            self._basis = basis
            self._await_results()
        if self.isVisible():
            self._compute()

    def choose(self, key: str) -> None:
        """Select the input that the sliders edit."""
        if self._lever(key) is not None:
            self._chosen = key
            self._show_lever()
            self._draw()

    def show_figures(self) -> None:
        """Open the MTBF / MTTR dialog at the selected input."""
        show_reliability(self._controller, self._context, self.window(), self._chosen)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        if self._is_stale:
            self._compute()

    # Building

    def _build_head(self) -> QHBoxLayout:
        self.variant = ChoiceBox()
        self.variant.setAccessibleName(self._context.text(msg("Variant to analyse")))
        self.variant.currentIndexChanged.connect(self._show_variant)
        title = section_head(self._context, msg("Sensitivity analysis"))
        return row(grows(title), grows(self.variant), margins=(PADDING, 0))

    def _build_trial(self) -> QWidget:
        self._results = grid(spacing=(10, 2), shares=(1, 0) * _ACROSS)
        self.lever = ChoiceBox()
        self.lever.setAccessibleName(self._context.text(msg("Input to vary")))
        self.lever.currentIndexChanged.connect(self._on_lever_chosen)
        self.first, self.second = FigureSlider(self._context, "first"), FigureSlider(self._context, "second")
        self.first.tried.connect(self._update_trial)
        self.second.tried.connect(self._update_trial)
        self.everywhere = QCheckBox(self._context.text(msg("For all components of this type")))
        self._context.settings.keep_checked("vary all components", self.everywhere)
        self.everywhere.toggled.connect(self._update_trial)
        self.origin = hint_label(self._context, role=Role.FAINT)
        lever = row(
            plain_label(self._context, msg("Try other values for"), points=9.5, role=Role.DIM), grows(self.lever)
        )
        parts = (self._results, lever, self.first, self.second, self.everywhere, self.origin, self._build_buttons())
        self._trial = container(column(*parts, margins=(PADDING, 4, PADDING, 0), spacing=6))
        return self._trial

    def _build_buttons(self) -> QHBoxLayout:
        tip = msg("Uses these values in all variants; can be undone")
        self.keep = push_button(self._context, msg("Apply values"), self._apply_trials, tip=tip)
        tip = msg("Discards the trial values")
        self.back = push_button(self._context, msg("Discard"), self._discard_trials, tip=tip)
        self.all = push_button(self._context, msg("MTBF / MTTR…"), self.show_figures)
        return row(self.keep, self.back, STRETCH, self.all)

    # Computation

    def _await_results(self) -> None:
        """Hide outdated results and cancel their computation."""
        self._context.tasks.forget(CHANNEL)
        for outdated in (self.variant, self.chart, self._trial):
            outdated.hide()
        self.waiting.show()
        self.setVisible(bool(self._design_ids))

    def _compute(self) -> None:
        self._is_stale = False
        job = partial(sensitivities, self._controller.project, self._design_ids)
        name = msg("Running the sensitivity analysis")
        # Not in a worker process: the result holds the caches that make each what-if quick, and they cannot be sent.
        self._context.tasks.submit(CHANNEL, job, self._on_result, name=name, automatic=True)

    def _on_result(self, outcome: JobOutcome[tuple[Sensitivity, ...]]) -> None:
        self.waiting.hide()
        if outcome.value is None:
            self._is_stale |= outcome.is_cancelled
            self.setVisible(bool(self._sensitivities))
            return
        self._sensitivities = outcome.value
        self.setVisible(bool(self._sensitivities))
        for filled in (self.variant, self.chart):
            filled.show()
        shown = self._context.settings.sensitivity_design or self._controller.design_id
        with QSignalBlocker(self.variant):
            set_choices(self.variant, self._context, {result.design: result.label for result in outcome.value}, shown)
        self._build_results()
        self._show_variant()

    def _build_results(self) -> None:
        """Create a name and a downtime label for each variant, in two columns."""
        clear(self._results)
        self.results = []
        for place, sensitivity in enumerate(self._sensitivities):
            row, column = divmod(place, _ACROSS)
            name = ElidedLabel(sensitivity.label)
            name.setFont(interface_font(9.5))
            figure = plain_label(self._context, "", points=9.75, face=Face.SEMIBOLD)
            self._results.addWidget(name, row, 2 * column)
            self._results.addWidget(figure, row, 2 * column + 1)
            self.results.append(figure)

    @property
    def _current(self) -> Sensitivity | None:
        return next((result for result in self._sensitivities if result.design == self.variant.currentData()), None)

    def _lever(self, key: str) -> SensitivityParameter | None:
        current = self._current
        return None if current is None else next((lever for lever in current.levers if lever.key == key), None)

    # Display

    def _show_variant(self) -> None:
        current = self._current
        if current is None:
            return
        self._context.settings.sensitivity_design = current.design
        keys = [lever.key for lever in current.levers]
        if self._chosen not in keys:
            self._chosen = keys[0] if keys else ""
        with QSignalBlocker(self.lever):
            set_choices(self.lever, self._context, {lever.key: lever.title for lever in current.levers})
        self._trial.setVisible(bool(keys))
        self._show_lever()
        self._draw()

    def _show_lever(self) -> None:
        self._context.settings.sensitivity_input = self._chosen
        lever = self._lever(self._chosen)
        if lever is None:
            return
        with QSignalBlocker(self.lever):
            self.lever.setCurrentIndex(self.lever.findData(lever.key))
        trial, figures = self._trials.get(lever.key) or base_trial(lever), lever.figures
        is_part = not isinstance(figures, AssumedFigure)
        if isinstance(figures, AssumedFigure):
            offer = self.first.offer_time if figures.kind is AssumptionKind.PATCHING else self.first.offer_share
            title = msg("Per month") if figures.kind is AssumptionKind.PATCHING else msg("Share")
            offer(title, figures.value, trial.value)
        else:
            self.first.offer_hours(msg("MTBF"), figures.mttf_h, trial.mttf_h)
            self.second.offer_hours(msg("MTTR"), figures.mttr_h, trial.mttr_h)
        self.second.setVisible(is_part)
        self.everywhere.setVisible(is_part)
        with QSignalBlocker(self.everywhere):
            self.everywhere.setChecked(trial.everywhere)
        meaning = common_cause_meaning() if figures.kind in COMMON_CAUSES.values() else None
        origin = msg("Origin: {origin}.", origin=origin_text(figures))
        source = msg("{source}.", source=figures.source) if figures.source else None
        self.origin.setText(self._context.text(sentences(meaning, origin, source)))

    def _draw(self) -> None:
        """Draw the chart and update each variant's downtime for the trial values."""
        current = self._current
        if current is None:
            return
        trials = tuple(self._trials.values())
        tried = {result.design: result.minutes_with(trials) for result in self._sensitivities} if trials else {}
        shown = Tornado(current.swings, current.minutes, tried.get(current.design), self._chosen)

        def build_scene(width: float, _height: float) -> Scene:
            return tornado_bars(self._context.lettering, shown, width)

        titles = tuple(swing.lever.title for swing in current.swings) or ("–",)
        self.chart.show_chart(
            build_scene, self._context.text(msg("Inputs with the most effect on downtime: {figures}", figures=titles))
        )
        for result, label in zip(self._sensitivities, self.results, strict=True):
            label.setText(self._context.text(_result(result, tried.get(result.design))))
        self.keep.setEnabled(bool(trials))
        self.back.setEnabled(bool(trials))

    # Trial values

    def _on_lever_chosen(self) -> None:
        self.choose(self.lever.currentData() or "")

    def _update_trial(self) -> None:
        lever = self._lever(self._chosen)
        if lever is None:
            return
        if isinstance(lever.figures, AssumedFigure):
            trial = Trial(lever, value=self.first.value)
        else:
            trial = Trial(lever, self.first.value, self.second.value, everywhere=self.everywhere.isChecked())
        if trial == base_trial(lever):
            self._trials.pop(lever.key, None)
        else:
            self._trials[lever.key] = trial
        self._draw()

    def _discard_trials(self) -> None:
        self._trials = {}
        self._show_lever()
        self._draw()

    def _apply_trials(self) -> None:
        """Write the trial values to the project in one undo step."""
        commands: list[Command] = []
        for trial in self._trials.values():
            figures = trial.lever.figures
            if isinstance(figures, AssumedFigure):
                commands.append(SetAssumption(figures.typed(trial.value)))
                continue
            if trial.everywhere:
                own = [part for part in self._controller.project.reliability.parts if part.kind is figures.kind]
                commands += [ResetPartFigures(part.kind, part.element) for part in own if part.element is not None]
            element = None if trial.everywhere else trial.lever.element
            commands.append(SetPartFigures(figures.typed(element, trial.mttf_h, trial.mttr_h)))
        if commands and self._controller.run(MacroCommand(tuple(commands), msg("Set MTBF/MTTR"))):
            self._trials = {}
            self._compute()


def _result(sensitivity: Sensitivity, tried: float | None) -> Message:
    before = minutes_text(sensitivity.minutes)
    return before if tried is None else msg("{before} → {after}", before=before, after=minutes_text(tried))
