"""The Differences tab: added and removed elements, changed properties, and their impact.

Each side is a current variant or one from a baseline, so the same table compares two variants or shows the changes
since a baseline.
"""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, QSignalBlocker
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QHBoxLayout, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, grows, row, stack
from designer.app.modes.compare.baseline_menu import BaselineMenu, DiffSide
from designer.app.modes.compare.tabs.difference_rows import consequence_rows, headings, rows_of
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import PADDING, EmptyState, hint_label, icon_button, show_or_hide
from designer.base.texts import Message, msg, msg_n
from designer.comparison.diff.consequences import Consequences, consequences, issued_text
from designer.comparison.diff.difference import Difference, difference
from designer.model.design import Design
from designer.persistence.clock import local_date

CHANNEL = "consequences"


class DifferencePanel(QWidget):
    """A table of the differences between two sides, which are worked out only while it is visible."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._designs: tuple[Design, ...] = ()
        self._sides: dict[str, DiffSide] = {}
        self._difference: Difference | None = None
        self._impact: Consequences | None = None
        self._basis: tuple[object, ...] = ()
        self.summary_label = hint_label(context)
        self.summary_label.setContentsMargins(PADDING, 0, PADDING, 0)
        self.table = FactTable(context, "differenceTable", msg("Differences between the two variants"))
        self.table.viewport().installEventFilter(self)
        text = msg("The variants are identical apart from labels and canvas positions.")
        self._identical = EmptyState(context, "git-compare", msg("No differences"), text)
        text = msg("Differences needs a second variant, a version or a baseline.")
        self._alone = EmptyState(context, "git-compare", msg("Nothing to compare with"), text)
        self._stack = stack(self.table, self._identical, self._alone)
        self.setLayout(
            column(self._build_head(), self.summary_label, grows(self._stack), margins=(0, 8, 0, 0), spacing=6)
        )
        controller.document_changed.connect(self._update_baselines)

    def show_designs(self, designs: Sequence[Design]) -> None:
        """List these variants and the baselines, keeping the selection if possible.

        By default the first variant is compared with the last, and a single variant with its latest baseline.
        """
        self._designs = tuple(designs)
        self._fill_choices()
        self._show()

    def since(self, baseline_id: str) -> None:
        """Show the changes since a baseline, for the recommended variant or else the first one in the baseline."""
        project = self._controller.project
        shown = [design.id for design in self._designs if project.baseline(baseline_id).holds_earlier(design)]
        if shown:
            wanted = project.recommended if project.recommended in shown else shown[0]
            self._set(f"{baseline_id}:{wanted}", str(wanted))

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._show()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() is QEvent.Type.Resize:
            self._fit()
        return super().eventFilter(watched, event)

    # Building

    def _build_head(self) -> QHBoxLayout:
        self.first, self.second = ChoiceBox(), ChoiceBox()
        names = (msg("Variant to compare"), msg("Variant to compare with"))
        for box, name in zip((self.first, self.second), names, strict=True):
            box.setAccessibleName(self._context.text(name))
            box.setToolTip(self._context.text(name))
            box.currentIndexChanged.connect(self._show)
        self.first.activated.connect(lambda _index: self._select_counterpart(self.first, self.second))
        self.second.activated.connect(lambda _index: self._select_counterpart(self.second, self.first))
        self.swap = icon_button(self._context, "arrows-left-right", msg("Swap variants"), self._swap)
        self.baselines = BaselineMenu(self._controller, self._context, self)
        return row(grows(self.first), self.swap, grows(self.second), self.baselines, margins=(PADDING, 0), spacing=8)

    # Selection

    def _fill_choices(self) -> None:
        chosen = self._context.settings.difference_sides or ("", "")
        sides = [DiffSide(design.id, design.label, design) for design in self._designs]
        for baseline in self._controller.project.kept_baselines:
            for design in baseline.designs:
                label = self._context.text(msg("{label} in “{baseline}”", label=design.label, baseline=baseline.name))
                sides.append(DiffSide(f"{baseline.id}:{design.id}", label, design, baseline.id))
        self._sides = {side.key: side for side in sides}
        for box in (self.first, self.second):
            with QSignalBlocker(box):
                set_choices(box, self._context, {side.key: side.label for side in sides})
        # A variant stands on both sides while it is the only one. That is no choice worth keeping.
        is_pair = chosen[0] != chosen[1]
        if is_pair and all(key in self._sides for key in chosen):
            self._set(*chosen)
        elif self._designs:
            self._set(self._designs[0].id, self._designs[-1].id)
            if len(self._designs) == 1 and len(sides) > 1:
                self._set(self._latest_side_for(self._designs[0]).key, self._designs[0].id)

    def _latest_side_for(self, design: Design) -> DiffSide:
        """Return the design as it was in the latest baseline that holds it, or else any variant of the latest."""
        project = self._controller.project
        past = [side for side in self._sides.values() if side.baseline]
        own = [side for side in past if side.design.id == design.id]
        earlier = [side for side in own if project.baseline(side.baseline).holds_earlier(design)]
        return (earlier or past)[-1]

    def _set(self, first: str, second: str) -> None:
        for box, wanted in ((self.first, first), (self.second, second)):
            with QSignalBlocker(box):
                box.setCurrentIndex(box.findData(wanted))
        self._show()

    def _update_baselines(self) -> None:
        """Update the list of baselines; a new one is compared with the current state at once."""
        known = {side.baseline for side in self._sides.values() if side.baseline}
        present = [baseline.id for baseline in self._controller.project.kept_baselines]
        if known == set(present):
            return
        self._fill_choices()
        self._show()
        if present and present[-1] not in known:
            self.since(present[-1])

    def _pair(self) -> tuple[DiffSide, DiffSide] | None:
        first, second = (self._sides.get(box.currentData() or "") for box in (self.first, self.second))
        return None if first is None or second is None else (first, second)

    def _select_counterpart(self, chosen: ChoiceBox, other: ChoiceBox) -> None:
        """When a baseline's variant is selected, select its current version on the other side."""
        side, beside = self._sides[chosen.currentData()], self._sides[other.currentData()]
        now, project = self._sides.get(side.design.id), self._controller.project
        if side.baseline and not beside.baseline and now and project.baseline(side.baseline).holds_earlier(now.design):
            other.setCurrentIndex(other.findData(side.design.id))

    def _swap(self) -> None:
        self._set(self.second.currentData(), self.first.currentData())

    # Display

    def _show(self) -> None:
        pair = self._pair()
        if pair is None:
            return
        self._context.settings.difference_sides = pair[0].key, pair[1].key
        if not self.isVisible():
            return
        self.baselines.show_side(next((side for side in pair if side.baseline), None))
        diff = difference(pair[0].design, pair[1].design)
        basis = pair[0].design, pair[1].design, self._controller.project.reliability
        if basis != self._basis:  # the same diff can have a different impact once both sides have changed
            self._basis, self._impact = basis, None
            self._context.tasks.forget(CHANNEL)
        self._difference = diff
        self._fill(pair, diff)
        if self._impact is None and not diff.is_empty:
            job = partial(consequences, self._controller.project, pair[0].design, pair[1].design, local_date())
            self._context.tasks.submit(CHANNEL, job, self._on_result, name=msg("Evaluating the impact"), automatic=True)

    def _on_result(self, outcome: JobOutcome[Consequences]) -> None:
        pair = self._pair()
        if outcome.value is not None and pair is not None and self._difference is not None:
            self._impact = outcome.value
            self._fill(pair, self._difference)

    def _fill(self, pair: tuple[DiffSide, DiffSide], diff: Difference) -> None:
        text = self._context.text
        designs = pair[0].design, pair[1].design
        rows = rows_of(self._context, diff, *designs)
        kept_ids = {baseline.id: baseline for baseline in self._controller.project.kept_baselines}
        past = [(kept_ids[side.baseline], side.design.id) for side in pair if side.baseline in kept_ids]
        if self._impact is not None:
            after = consequence_rows(self._context, self._impact.without_costs() if past else self._impact, *designs)
            head = msg("Impact, as calculated today") if past else msg("Impact")
            head = head if after else msg("No change in figures, outcomes or findings.")
            blank = FactCell("")
            rows += [FactRow((FactCell(text(head), bold=True, wraps=True), blank, blank, blank)), *after]
        if len(self._sides) == 1:
            self._stack.setCurrentWidget(self._alone)
        else:
            self._stack.setCurrentWidget(self._identical if diff.is_empty else self.table)
        kept = self.table.key_at(self.table.currentIndex())
        self.table.facts.show(headings(self._context, pair[0].label, pair[1].label), rows)
        keys = [row.key for row in rows]
        if kept and kept in keys:
            self.table.setCurrentIndex(self.table.facts.index(keys.index(kept), 0))
        issued = (issued_text(baseline, key, self._context.translator.language) for baseline, key in past)
        lines = [text(line) for line in (None if diff.is_empty else _summary(diff), *issued) if line]
        show_or_hide(self.summary_label, "\n".join(lines))
        self._fit()

    def _fit(self) -> None:
        if self.table.facts.rows:
            room = self.table.viewport().width()
            widths = (room * 6 // 20, room * 5 // 20, room * 9 // 40, room * 9 // 40)
            self.table.set_widths(widths, stretch=0)
            self.table.fit_headings({2: widths[2], 3: widths[3]})
            self.table.fit_heights({0: room - sum(widths[1:]), 1: widths[1]})


def _summary(diff: Difference) -> Message:
    """Summarise the number of differences, omitting zero counts."""
    alone, other = len(diff.removed) + len(diff.added), len(diff.altered)
    things = msg_n("{n} element in only one variant", "{n} elements in only one variant", alone)
    properties = msg_n("{n} differing property", "{n} differing properties", other)
    if alone and other:
        return msg("{alone}; {altered}.", alone=things, altered=properties)
    return msg("{what}.", what=things if alone else properties)
