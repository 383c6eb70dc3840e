"""The Compare page: up to four variants side by side, with an overview, its details and a recommendation."""

from collections.abc import Collection
from functools import partial

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QApplication, QHBoxLayout, QStackedWidget, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentChange, DocumentController, Mode
from designer.app.layouts import column, container, grows, row, stack
from designer.app.modes.compare.comparer import Comparer
from designer.app.modes.compare.parts.panel_tabs import CompareTabs
from designer.app.modes.compare.recommendation_card import RecommendationCard
from designer.app.modes.compare.tabs.cost_panel import CostPanel
from designer.app.modes.compare.tabs.detail_tabs import DifferenceTab, DowntimeTab, MemoryTab, ResultsTab
from designer.app.modes.compare.tabs.failure_panel import FailurePanel
from designer.app.modes.compare.tabs.overview_panel import OverviewPanel
from designer.app.modes.compare.variant_choice import VariantChoice
from designer.app.modes.compare.variant_menu import MAX_VARIANTS, VariantMenu
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.fact_table import FactTable
from designer.app.widgets.parts import PADDING, EmptyState, busy_bar, page_style, plain_area, push_button, separator
from designer.assessment.event_result import ReplayableResult
from designer.assessment.requirement_table.row import RowId
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_in
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.overview import Overview
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary.key_rows import first_rows
from designer.costs.total import comparable_prices
from designer.drawing.graphics.ink import Role
from designer.film.joint.deciding import deciding_event, has_joint_film
from designer.film.joint.events import joint_failure, joint_saved, joint_scenario
from designer.model.design import Design
from designer.model.scenario import Action, Scenario
lazy from designer.app.modes.compare.joint_player import JointPlayer
lazy from designer.engine.standard_scenarios.offer import AD_HOC_ID
lazy from designer.film.replay import scenario_of

_DEBOUNCE_MS = 250
_IRRELEVANT_FIELDS = frozenset(
    {
        "designs",
        "title",
        "shows",
        "recommended",
        "scenarios",
        "registers",
        "document",
        "kept_baselines",
        "also_considered",
    }
)
"""Project fields that do not affect the comparison; the designs are checked separately."""
_WAITING = msg("Comparing the variants…"), msg("Every failure is evaluated for each variant.")
_CARD_WIDTH = 336
_GAP = 8


class ComparePage(QWidget):
    play_requested = Signal(str, str)
    """Carries the design id and the event to simulate."""

    scenario_requested = Signal(str, object)
    """Carries the design id and the :class:`Scenario` that shows a result."""

    star_clicked = Signal(str)
    """The id of the variant."""

    requirement_asked = Signal(str)
    """The field of the Requirements page."""

    new_asked = Signal()
    """Requests the dialog that adds variants."""

    film_toggled = Signal()
    """The film of all variants has replaced the results, or the other way round."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setObjectName("modePage")
        self.setStyleSheet(page_style(context))
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._controller = controller
        self._context = context
        self._comparison: Comparison | None = None
        self._ranking: Ranking | None = None
        """None while the overview is incomplete or stale."""
        self._chosen: tuple[str, ...] = ()
        self._is_stale = True
        self._focus_later: FactTable | None = None
        self._debounce = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._debounce.timeout.connect(self.refresh)
        self._build()
        self._comparer = Comparer(context.tasks, self, context.wording)
        self._comparer.shortlisted.connect(self._on_shortlisted)
        self._comparer.rows_known.connect(self.overview.show_rows)
        self._comparer.ranked_without_risks.connect(partial(self._on_ranked, has_risks=False))
        self._comparer.ranked.connect(self._on_ranked)
        self._comparer.improvements_found.connect(self.card.show_comparison)
        self._comparer.finished.connect(self._on_result)
        self._controller.document_changed.connect(self._on_document_changed)
        self._controller.document_opened.connect(self._reset)
        self._controller.mode_changed.connect(self._on_mode_changed)
        context.settings.keep_tab("compare", self.tabs)
        has_contenders = self.choice.contenders(controller.project)
        self._set_choice(self.choice if has_contenders else VariantChoice())
        if self._controller.mode is Mode.COMPARE:
            self.refresh()
            self._focus_later = self._shown_table()

    @property
    def comparison(self) -> Comparison | None:
        return self._comparison

    @property
    def choice(self) -> VariantChoice:
        return VariantChoice(self._context.settings.left_out_ids, self._context.settings.asked_for_ids)

    @property
    def is_stale(self) -> bool:
        """Whether the project has changed since the displayed results were computed."""
        return self._is_stale

    @property
    def chosen(self) -> tuple[str, ...]:
        """Ids of the variants that have a column."""
        return self._chosen

    def choose(self, design_ids: tuple[str, ...]) -> None:
        """Compare only these variants."""
        self._set_choice(self.choice.only(self._controller.project, design_ids))
        self.refresh()

    def show_prices(self, part_kind: str = "") -> None:
        """Open the Cost tab at the price of this kind of part."""
        self._close_film()
        self.tabs.setCurrentWidget(self.cost)
        self.cost.go_to(part_kind)

    def copy_state_from(self, former: ComparePage) -> None:
        """Copy the film from the page of a window that is being replaced."""
        if self._controller.mode is not Mode.COMPARE:
            self.refresh()  # now, because a later one would close the player
        if former.player.played is None:  # it was waiting for the ranking
            self.play_deciding()
        else:
            self.player.copy_state_from(former.player)

    def refresh(self) -> None:
        """Recompute the comparison, discarding any computation in progress."""
        designs = self._designs()
        self._debounce.stop()
        self._close_film()
        if not designs:
            self._stack.setCurrentWidget(self._empty)
            return
        self._stack.setCurrentWidget(self._body)
        self._show_columns()
        self._start_comparer()

    def _start_comparer(self) -> None:
        project = self._controller.project
        self._comparer.start(project, self.choice.contenders(project), self.choice.wanted_ids(project))

    def _show_columns(self) -> None:
        designs = self._designs()
        self._offer_buttons()
        self._show_stale(stale=True)
        if self._comparison is None or self._chosen != tuple(column.design.id for column in self._comparison.columns):
            self._comparison = None
        self._show_first_rows(designs)

    # Building

    def _build(self) -> None:
        self._stack = QStackedWidget()
        self.setLayout(column(self._stack))
        self._build_empty()
        self._build_tabs()
        self.waiting = EmptyState(self._context, "hourglass", *_WAITING)
        self._results = stack(self.waiting, self.tabs)
        bar = container(self._build_bar())
        left = column(bar, self.tabs.detail_bar, grows(self._results), margins=(PADDING, _GAP // 2), spacing=_GAP)
        self.card = RecommendationCard(self._controller, self._context)
        self.card.setObjectName("recommendation")
        self.card.play_requested.connect(self.play_requested)
        self.card.prices_asked.connect(self.show_prices)
        self.card.requirement_asked.connect(self.requirement_asked)
        self.card.setFixedWidth(_CARD_WIDTH)
        across = row(grows(left), separator(self._context, vertical=True), self.card, spacing=0)
        self._body = plain_area(across)
        self._offer_buttons()
        self._stack.addWidget(self._body)
        self._stack.addWidget(self._empty)

    def _build_empty(self) -> None:
        text = msg("Add one, or use Undo to restore a removed variant.")
        self._empty = EmptyState(self._context, "git-compare", msg("This project has no variants"), text)
        new = push_button(self._context, msg("Add variants…"), self.new_asked, accent=True)
        self._empty.buttons.addWidget(new)

    def _build_bar(self) -> QHBoxLayout:
        context = self._context
        self._state = ElidedLabel()
        self._state.setFont(interface_font(9.0))
        self._state.setStyleSheet(f"color: #{context.ink[Role.DIM]};")
        self._state.setAlignment(Qt.AlignmentFlag.AlignRight)
        self._progress = busy_bar()
        self._progress_place = container(row(self._progress))
        self.again = push_button(context, msg("Compare again"), self.refresh)
        self._add_button = push_button(context, msg("Add variants…"), self.new_asked)
        text, tip = msg("Simulate in all variants"), msg("Plays one failure in all variants side by side")
        self.together = push_button(context, text, self.play_deciding, icon="player-play", accent=True, tip=tip)
        self.variants = VariantMenu(context)
        self.variants.variant_toggled.connect(self._toggle_variant)
        self.variants.menu().addAction(context.text(msg("Add variants…"))).triggered.connect(self.new_asked)
        self.again.hide()
        buttons = (self.again, self._add_button, self.together, self.variants, self.cost.buttons)
        return row(self.tabs.bar, grows(self._state), self._progress_place, *buttons, spacing=6)

    def _build_tabs(self) -> None:
        controller, context = self._controller, self._context
        self.overview = OverviewPanel(context)
        self.overview.details_requested.connect(self._open_details)
        self.overview.variant_opened.connect(self._open_variant)
        self.overview.play_requested.connect(self._play_result)
        self.overview.table.heads.star_clicked.connect(self.star_clicked)
        self.failures = FailurePanel(context)
        self.failures.play_requested.connect(self.play_requested)
        self.failures.joint_play_requested.connect(self._play_failure)
        self.results = ResultsTab(controller, context)
        self.memory = MemoryTab(controller, context)
        self.year = DowntimeTab(controller, context)
        self.cost = CostPanel(controller, context)
        self.differences = DifferenceTab(controller, context)
        self.tabs = CompareTabs(
            context,
            {self.overview: msg("Overview"), self.failures: msg("Failures"), self.cost: msg("Cost")},
            {
                self.results: msg("Other results"),
                self.memory: msg("Memory"),
                self.year: msg("Availability"),
                self.differences: msg("Differences"),
            },
        )
        self._detail_tabs = (self.results, self.memory, self.year, self.differences)
        for tab in self._detail_tabs:
            tab.built.connect(self.tabs.put_after_chips)
        self.tabs.currentChanged.connect(self._show_tab_or_waiting)
        self.tabs.currentChanged.connect(self._offer_buttons)
        # Queued, because the click is signalled before the tab changes.
        self.tabs.bar.tabBarClicked.connect(self._focus_prices, Qt.ConnectionType.QueuedConnection)

    def _focus_prices(self) -> None:
        if self.tabs.currentWidget() is self.cost:
            self.cost.table.setFocus()

    def _offer_buttons(self) -> None:
        """The Cost tab has every variant, and buttons of its own."""
        is_cost = self.tabs.currentWidget() is self.cost
        self.cost.buttons.setVisible(is_cost)
        self.variants.setVisible(not is_cost)
        self._progress_place.setVisible(not is_cost)
        self.together.setVisible(not is_cost and has_joint_film(self._designs()))
        self._add_button.setVisible(not is_cost and len(self._controller.project.designs) == 1)

    # Details

    def _open_details(self, topic: str, design_id: str) -> None:
        """Open what explains a cell of the overview that cannot be played. Failing that, show its reason in place."""
        panels: dict[str, QWidget] = {
            OverviewTopic.HARDWARE: self.cost,
            OverviewTopic.COST: self.cost,
            OverviewTopic.HEADROOM: self.memory,
            RowId.AVAILABILITY: self.year,
        }
        if topic == OverviewTopic.WARNINGS:  # findings are listed beside the variant's diagram
            self._open_variant(design_id)
        elif topic == OverviewTopic.TARGETS:
            self._ask_targets(design_id)
        elif topic in panels:
            if panels[topic] is self.cost:
                self.cost.by_category.setChecked(topic == OverviewTopic.HARDWARE)
            self.tabs.setCurrentWidget(panels[topic])
            self.tabs.bar.setFocus()
        else:
            self.overview.explain_in_place()

    def _play_result(self, design_id: str, result: ReplayableResult, title: Message) -> None:
        """Play a result of the overview. Finding the administrator's steps takes a simulation, hence the job."""
        design, name = self._controller.project.design(design_id), self._context.text(title)

        def play(outcome: JobOutcome[tuple[Action, ...]]) -> None:
            is_still_wanted = self._controller.mode is Mode.COMPARE and design in self._controller.project.designs
            if outcome.value and is_still_wanted:
                self.scenario_requested.emit(design_id, Scenario(id=AD_HOC_ID, name=name, sequence=outcome.value))

        self._context.tasks.submit("result", partial(scenario_of, design, result), play, name=title)

    def _shown_table(self) -> FactTable | None:
        panels = (self.overview, self.failures)
        return next((panel.table for panel in panels if panel is self.tabs.currentWidget()), None)

    # Results

    def _show_first_rows(self, designs: tuple[Design, ...]) -> None:
        """Start the overview afresh. The other tabs keep their stale figures, if these are of the same variants."""
        project = self._controller.project
        self._show_chosen_variant()
        self.overview.begin(designs, first_rows(designs, comparable_prices(project)))
        self.overview.setEnabled(True)
        if self._focus_later is self.overview.table:
            self._restore_focus()
        self.card.clear(msg("The recommendation follows when the variants are ranked."))
        self.waiting.set_text(self._context, *_WAITING)
        self._show_tab_or_waiting()

    def _show_chosen_variant(self) -> None:
        """Show the star, and give the costs against its variant."""
        chosen_id = self._controller.project.recommended
        self.overview.table.heads.show_star(chosen_id)
        self.overview.set_cost_reference(chosen_id)
        self.cost.breakdown.refresh()

    def _show_tab_or_waiting(self) -> None:
        has_figures = self._comparison is not None or self.tabs.currentWidget() in {self.overview, self.cost}
        self._results.setCurrentWidget(self.tabs if has_figures else self.waiting)

    def _on_shortlisted(self, design_ids: tuple[str, ...]) -> None:
        if design_ids != self._chosen:
            self._set_chosen(design_ids)
            self._show_columns()

    def _on_ranked(self, ranking: Ranking, *, has_risks: bool = True) -> None:
        self._ranking = ranking
        self.overview.show_comparison(ranking)
        self.card.setEnabled(True)
        self.card.show_comparison(ranking, has_risks=has_risks)
        if self.shows_film and self.player.played is None:  # it has waited for the ranking
            self.play_deciding()

    def _on_result(self, outcome: JobOutcome[Overview]) -> None:
        if outcome.value is None:
            reason = (
                outcome.refusal.message if outcome.refusal is not None else msg("The comparison could not be computed.")
            )
            self._state.setText(self._context.text(reason))
            self._progress.hide()
            self.again.setVisible(outcome.is_cancelled)
            if self._ranking is None:
                self.overview.abandon()
                self._close_film()
                self.card.clear(reason)
            else:
                self.card.abandon_risks(reason)
            if self._comparison is None:
                title = msg("Not compared") if outcome.is_cancelled else msg("Nothing to compare")
                self.waiting.set_text(self._context, title, reason)
            return
        comparison = self._comparison = outcome.value.comparison
        self._show_tab_or_waiting()
        self._show_stale(stale=False)
        self.failures.show_comparison(comparison, outcome.value.failures)
        for tab in (*self._detail_tabs, self.cost.breakdown):
            tab.show_overview(outcome.value)

    def _ask_targets(self, design_id: str) -> None:
        self._controller.show_design(design_id)
        self._controller.set_mode(Mode.REQUIREMENTS)

    # The film of all variants

    @cached_property
    def player(self) -> JointPlayer:
        player = JointPlayer(self._controller, self._context)
        player.open_changed.connect(self._show_film_or_results)
        player.open_changed.connect(self.film_toggled)
        self._stack.addWidget(player)
        return player

    @property
    def shows_film(self) -> bool:
        """Whether the player is open. Asking does not build it."""
        return "player" in vars(self) and self.player.is_open

    def _close_film(self) -> None:
        if self.shows_film:
            self.player.stop()

    def play_deciding(self) -> None:
        """Play the failure that tells the variants apart best, once they are compared."""
        if not has_joint_film(designs := self._designs()):
            return
        if self._debounce.isActive() or not self.again.isHidden():
            self.refresh()
        self.player.play(designs, None if self._ranking is None else deciding_event(self._ranking.assessments))

    def play_scenario(self, scenario: Scenario) -> None:
        """Play a scenario of Simulate in the compared variants, and in the one that it was written for."""
        if self._debounce.isActive():
            self.refresh()  # now, because a later one would close the player
        project = self._controller.project
        designs = tuple(design for design in project.designs if design.id in {*self._chosen, scenario.design})
        is_saved = any(saved.name == scenario.name for saved in project.scenarios)
        self.player.play(designs, (joint_saved if is_saved else joint_scenario)(designs, scenario))

    def _play_failure(self, event: str) -> None:
        self.player.play(self._designs(), joint_failure(self._designs(), event))

    def _show_film_or_results(self) -> None:
        self._stack.setCurrentWidget(self.player if self.player.is_open else self._body)
        if self.isVisible():
            (self.player if self.player.is_open else self._shown_table() or self.tabs.bar).setFocus()

    # Variants and changes

    def _designs(self) -> tuple[Design, ...]:
        return tuple(design for design in self._controller.project.compared_designs if design.id in self._chosen)

    def _reset(self) -> None:
        self._comparer.stop()
        self._close_film()
        self.tabs.setCurrentWidget(self.overview)
        self._comparison = self._ranking = None
        self._chosen = ()
        self._set_choice(VariantChoice())
        self._is_stale = True
        if self._controller.mode is Mode.COMPARE:
            self.refresh()

    def _set_chosen(self, design_ids: Collection[str]) -> None:
        """Store the selection in project order, which all panels use."""
        designs = self._controller.project.designs
        self._chosen = tuple(design.id for design in designs if design.id in design_ids)
        self.variants.show_designs(designs, self._chosen)

    def _invalidate(self) -> None:
        """Mark the results stale and cancel a running computation, whose result would look current."""
        self._comparer.stop()
        self._show_stale(stale=True)
        if self._controller.mode is Mode.COMPARE:
            self._debounce.start()

    def _set_choice(self, choice: VariantChoice) -> None:
        self._context.settings.left_out_ids = choice.left_out
        self._context.settings.asked_for_ids = choice.asked_for
        self.cost.mark_left_out()
        self._set_chosen(choice.first_columns(self._controller.project, self._chosen))

    def _toggle_variant(self, design_id: str, checked: bool) -> None:
        if checked:
            self._set_choice(self.choice.including((design_id,)))
        else:
            self._set_choice(self.choice.only(self._controller.project, set(self._chosen) - {design_id}))
        self._invalidate()

    def _on_document_changed(self, change: DocumentChange) -> None:
        self._close_film()
        self._show_chosen_variant()
        if not _affects_results(change):
            self.card.refresh()
            return
        if (
            not _affects_results(change, apart_from="prices")
            and self._controller.mode is Mode.COMPARE
            and not self._is_stale
        ):
            self._is_stale = True  # the old figures stay in sight, since ranking again takes a moment only
            self._ranking = None
            self._start_comparer()
            return
        before, after = (
            [(design.id, design.label) for design in project.designs] for project in (change.before, change.after)
        )
        if before != after:
            added = map(change.after.design, sorted(change.change_set.designs_added))
            choice = self.choice.including([design.id for design in added if not design.is_proposal])
            if not choice.contenders(change.after) or len(after) <= MAX_VARIANTS < len(before):  # all have room again
                choice = VariantChoice()
            self._set_choice(choice)
        self._invalidate()

    def _on_mode_changed(self, mode: str) -> None:
        if mode == Mode.COMPARE:
            self._focus_later = self._shown_table()
            if self._is_stale:
                self.refresh()
            else:
                self._show_stale(stale=False)

    def _show_stale(self, *, stale: bool) -> None:
        self._is_stale = stale
        self._ranking = None if stale else self._ranking
        self.again.hide()
        tables = (self.overview.table, self.failures.table)
        if stale and any(table.hasFocus() for table in tables):
            # A disabled table loses focus to the next widget, so restore it later.
            self._focus_later = next(table for table in tables if table.hasFocus())
        self.card.setEnabled(not stale)
        for tab in filter(None, map(self.tabs.widget, range(self.tabs.count()))):
            tab.setEnabled(not stale or tab is self.cost)
        self.cost.breakdown.setEnabled(not stale)
        if not stale:
            self._restore_focus()
        self._progress.setVisible(stale)
        self._state.setText(self._context.text(msg_in("comparison", "computing…")) if stale else "")

    def _restore_focus(self) -> None:
        holder = QApplication.focusWidget()
        is_typing_prices = self.tabs.currentWidget() is self.cost
        is_in_window = holder is None or holder.window() is self.window()
        if self._focus_later is not None and is_in_window and not is_typing_prices:
            self._focus_later.setFocus()
        self._focus_later = None

    def _open_variant(self, design_id: str) -> None:
        self._controller.show_design(design_id)
        self._controller.set_mode(Mode.DESIGN)


def _affects_results(change: DocumentChange, apart_from: str = "") -> bool:
    """Whether the change affects any input of the comparison."""
    before, after = change.before, change.after
    if [design.id for design in before.designs] != [design.id for design in after.designs] or change.change_set.designs:
        return True
    names = (name for name in type(after).model_fields if name not in {*_IRRELEVANT_FIELDS, apart_from})
    return any(getattr(before, name) != getattr(after, name) for name in names)
