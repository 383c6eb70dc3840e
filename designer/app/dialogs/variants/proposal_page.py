"""The page of Add variants that searches for proposals, and lets the architect tick those to add."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QCheckBox, QProgressBar, QWidget

from designer.app.dialogs.variants.proposal_job import search_proposals
from designer.app.dialogs.variants.variant_card import CardList, TextCard, VariantCard
from designer.app.document.document_controller import DocumentController
from designer.app.document.size_texts import lost_prices_text
from designer.app.layouts import column, container, grows, row, stack
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, UNIT, EmptyState, compact_label, show_or_hide
from designer.base.texts import Message, msg, sentences
from designer.comparison.proposal_preview import Candidate, EarlyResult, ProposalPreview
from designer.drawing.graphics.ink import Role
from designer.editing.commands.variants import RecommendDesign
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.project import Project
from designer.persistence.clock import local_date
from designer.planning.platforms import platform_of

CHANNEL = "variant-proposal"
_SEARCHING = msg("Proposing variants")
_ALREADY_PRESENT = msg("The project has it already.")
_PROGRESS_MS = 100
_PROGRESS_WIDTH = 240


class ProposalPage(QWidget):
    """Searches for proposals in the background, and lists them as cards to tick.

    At first the best new proposal is ticked, and so is each that replaces an earlier proposal. During the
    search, the variants that meet the targets are listed under the progress bar. They cannot be ticked.
    """

    changed = Signal()

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.preview: ProposalPreview | None = None
        self._searched: Project | None = None
        self.waiting = EmptyState(context, "hourglass", _SEARCHING)
        self._progress = QProgressBar(textVisible=False)
        self._progress.setFixedWidth(_PROGRESS_WIDTH)
        self.waiting.buttons.addWidget(self._progress)
        self._timer = QTimer(self, interval=_PROGRESS_MS)
        self._timer.timeout.connect(self._show_progress)
        self.found = CardList[TextCard]()
        self.list = CardList[VariantCard]()
        self.advice = compact_label(context)
        self.caveats = compact_label(context, Role.DIM)
        self.first_place = compact_label(context)
        self.star = QCheckBox()
        ranking = row(grows(self.first_place), self.star, spacing=PADDING)
        self._results = container(column(grows(self.list.area), self.advice, self.caveats, ranking, spacing=2 * UNIT))
        self._searching = container(column(self.waiting, grows(self.found.area), spacing=0))
        self._stack = stack(self._searching, self._results)
        self.setLayout(column(self._stack))

    @property
    def ticked_ids(self) -> list[str]:
        return [card.design.id for card in self.list.cards if card.tick and card.tick.isChecked()]

    @property
    def count(self) -> int | None:
        """The number of ticked proposals; None while there is no result."""
        return None if self.preview is None else len(self.ticked_ids)

    @property
    def is_current(self) -> bool:
        """Whether there is a result, and the project has not changed since its search began."""
        return self.preview is not None and self._searched is self._controller.project

    def successor_id(self, design_id: str) -> str:
        """Return the id of the ticked proposal that replaces this variant, or else the variant's own."""
        assert self.preview is not None
        successor = dict(self.preview.command(self.ticked_ids).successors).get(design_id)
        return design_id if successor is None else successor.id

    def start(self) -> None:
        """Start the search in the background, unless it is running or its result is still current."""
        controller, tasks = self._controller, self._context.tasks
        if self.is_current or tasks.is_busy(CHANNEL):
            return
        self.preview = None
        self._searched = controller.project
        self.waiting.set_text(self._context, _SEARCHING, msg("Each accepted storage is tried in each architecture."))
        self._progress.reset()
        self._progress.show()
        self._show_found([])
        self._stack.setCurrentWidget(self._searching)
        self._timer.start()
        job = partial(search_proposals, controller.project, controller.design_id, self._context.wording, local_date())
        tasks.submit(CHANNEL, job, self._show_outcome, name=_SEARCHING, heavy=True)

    def stop(self) -> None:
        self._context.tasks.forget(CHANNEL)

    def command(self) -> Command:
        assert self.preview is not None
        adding = self.preview.command(self.ticked_ids)
        if self.preview.documented is None or self.star.isHidden() or not self.star.isChecked():
            return adding
        starring = RecommendDesign(self.preview.documented.id)
        return MacroCommand((adding, starring), adding.label(self._controller.project))

    def _show_progress(self) -> None:
        """Follow the job. While its outcome is on the way, it reports nothing, and the page stays as it is."""
        tasks = self._context.tasks
        if share := tasks.job_progress(CHANNEL):
            self._progress.setValue(round(100 * share))
        found = tasks.interim_results(CHANNEL)
        if len(found) > len(self.found.cards):
            text = msg("Better variants may replace those found so far. You can choose when the search has ended.")
            self.waiting.set_text(self._context, msg("Still searching"), text)
            self._show_found(found)

    def _show_found(self, found: Sequence[EarlyResult]) -> None:
        self.found.show_cards([self._early_card(result) for result in found])
        self.found.area.setVisible(bool(found))

    def _early_card(self, result: EarlyResult) -> TextCard:
        equipment = self._equipment_text(result.storage, result.hardware)
        notes = (equipment, None if result.is_new else _ALREADY_PRESENT, *result.conditions)
        card = TextCard(self._context, result.label, list(filter(None, notes)))
        card.add_verdict(None, result.targets, [result.cost] if result.cost else [])
        return card

    def _equipment_text(self, storage: Message | str, hardware: Message) -> str:
        return " · ".join(map(self._context.text, (storage, hardware)))

    def _show_outcome(self, outcome: JobOutcome[ProposalPreview]) -> None:
        self._timer.stop()
        self._show_found([])
        if outcome.value is None:
            self._progress.hide()
            reason = outcome.refusal.message if outcome.refusal else None
            self.waiting.set_text(self._context, msg("No variant can be proposed"), reason)
            return
        preview = self.preview = outcome.value
        best = next((candidate for candidate in preview.candidates if candidate.is_new), None)
        self.list.show_cards([self._card(candidate, is_best=candidate is best) for candidate in preview.candidates])
        show_or_hide(self.advice, "\n• ".join(map(self._context.text, preview.advice)))
        show_or_hide(self.caveats, self._context.text(sentences(*preview.caveats)) if preview.caveats else "")
        self._stack.setCurrentWidget(self._results)
        self._follow_ticks()

    def _card(self, candidate: Candidate, *, is_best: bool) -> VariantCard:
        equipment = self._equipment_text(platform_of(candidate.design).product.title, candidate.hardware)
        notes = (equipment, _place_text(candidate), *candidate.conditions)
        card = VariantCard(self._context, candidate.design, list(filter(None, notes)))
        cost_notes = (candidate.cost, lost_prices_text(candidate.lost_prices))
        card.add_verdict(candidate.tone, candidate.targets, list(filter(None, cost_notes)))
        tick = card.add_tick(is_ticked=is_best or candidate.replaced is not None)
        tick.setEnabled(candidate.is_new)
        tick.toggled.connect(self._follow_ticks)
        return card

    def _follow_ticks(self) -> None:
        """Say if a ticked proposal would rank first, and offer the star to the variant that would lose its place."""
        assert self.preview is not None
        documented = self.preview.documented
        if documented is None:  # no variant has a place to lose
            self.first_place.clear()
            self.star.hide()
            self.changed.emit()
            return
        first = self.preview.new_first(self.ticked_ids)
        is_replaced = documented.id in dict(self.preview.command(self.ticked_ids).successors)
        is_chosen = self._controller.project.recommended is not None
        if first is None:
            text: Message | str = ""
        elif is_chosen:
            text = msg(
                "If you add {first}, it will be the best variant. The documents will still recommend {label}.",
                first=first.label,
                label=documented.label,
            )
        else:
            text = msg("If you add {first}, it will be the best variant.", first=first.label)
        self.first_place.setText(self._context.text(text))
        star_text = msg("Recommend {label} anyway", label=documented.label.replace("&", "&&"))
        self.star.setText(self._context.text(star_text))
        self.star.setVisible(first is not None and not is_chosen and not is_replaced)
        self.changed.emit()


def _place_text(candidate: Candidate) -> Message | None:
    if not candidate.is_new:
        return _ALREADY_PRESENT
    if candidate.replaced is not None:
        return msg("Replaces the earlier proposal {label}.", label=candidate.replaced.label)
    return None
