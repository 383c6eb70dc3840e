"""The Failures tab: the outcome of every failure in every variant, with explanations and playback."""

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.layouts import column, extend, grows
from designer.app.modes.compare.parts.compare_parts import ExplanationPane
from designer.app.modes.compare.parts.compared_table import ComparedTable, WholeRows
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import push_button
from designer.app.widgets.verdicts import TONE_ROLES, verdict_cell, verdict_facts
from designer.assessment.effects import effect_of
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.failure_rating import rate_verdict
from designer.assessment.outcome_words import Judgement
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.base.texts import msg
from designer.comparison.compare import Comparison
from designer.comparison.summary.failure_groups import FailureGroup
from designer.comparison.summary.quotes import failover_answer, unknown_answer
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import Row

_TITLE_WIDTH = 172


class FailurePanel(QWidget):
    """Failures in order of importance; those with the same effect share a row."""

    play_requested = Signal(str, str)
    """The design id and the event to simulate in that variant."""
    joint_play_requested = Signal(str)
    """The event to be played for all variants."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._designs: list[Design] = []
        self._tables: dict[str, RequirementTable] = {}
        self._groups: dict[str, FailureGroup] = {}
        self.table = ComparedTable(
            context, "failureTable", msg("Outcome of every failure for every variant"), least=_TITLE_WIDTH
        )
        self.table.cell_chosen.connect(self._explain)
        self.table.cell_entered.connect(self._play_here)
        self.table.doubleClicked.connect(self._play_here)
        self._room = WholeRows(self.table)
        self.why = ExplanationPane(context)
        tip = msg("Shows this variant's run step by step; you can also double-click a cell")
        self.play = push_button(context, msg("Open in Simulate"), self._play_here, tip=tip)
        tip = msg("Plays one failure in all variants side by side")
        self.play_all = push_button(context, msg("Play in all"), self._play_everywhere, icon="player-play", tip=tip)
        extend(self.why.buttons, self.play_all, self.play)
        self.setLayout(column(grows(self._room), self.why, spacing=0))

    def show_comparison(self, comparison: Comparison, groups: Sequence[FailureGroup]) -> None:
        self._designs = [column.design for column in comparison.columns]
        self._tables = {variant.design.id: judged_table(variant) for variant in comparison.assessments}
        self._groups = {group.key: group for group in groups}
        self.table.show_columns(self._context.text(msg("Failure")), self._designs, [*map(self._row, groups)])
        self._room.fit()

    def _row(self, group: FailureGroup) -> FactRow:
        title = self._context.text(group.title)
        cells = [
            FactCell(title[:1].upper() + title[1:], hint="\n".join((title, *group.events)), key=group.key, wraps=True)
        ]
        for design, row in zip(self._designs, group.rows, strict=True):
            event, verdict = ("", None) if row is None else (row.event, row.verdict)
            cell = verdict_cell(self._context, design, event, verdict, key=f"{group.key}\n{design.id}")
            if row is not None and (answer := self._instead(design, row)):
                role = TONE_ROLES[answer.tone or Judgement.BAD]
                text, note, hint = (
                    self._context.text(part or "") for part in (answer.text, answer.note, answer.reason)
                )
                cell = FactCell(text, role, hint=hint, background=role, key=cell.key, wraps=True, note=note)
            cells.append(cell)
        return FactRow(tuple(cells), group.key)

    def _instead(self, design: Design, row: Row) -> OverviewAnswer | None:
        """Return what stands in place of an outcome that rests on something unknown, or on a missed requirement."""
        if unknown := unknown_answer(design):
            return unknown
        table = self._tables[design.id]
        if not (table.cannot_fail_over or table.has_lagging_replicas):
            return None
        return failover_answer(table, effect_of(design, parse_target(row.event, design), row.verdict))

    def _explain(self, key: str, design: Design | None) -> None:
        group = self._groups.get(key)
        row = None if group is None or design is None else self._failure(group, design.id)
        self.play.setEnabled(row is not None)
        self.play_all.setEnabled(group is not None)
        if group is None:
            self.why.clear()
        elif design is None:
            self.why.set_text(group.title, msg("Select a cell in a variant's column."), ())
        elif row is None:
            title = msg("{event} in {label}", event=group.title, label=design.label)
            self.why.set_text(title, msg("This event does not apply to this variant."), ())
        elif answer := self._instead(design, row):
            self.why.set_text(msg("{event} in {label}", event=row.title, label=design.label), answer.reason, ())
        else:
            facts = verdict_facts(design, row.verdict)
            if remark := rate_verdict(design, row.event, row.verdict).remark:
                facts = (*facts, remark)
            self.why.set_text(msg("{event} in {label}", event=row.title, label=design.label), row.verdict.reason, facts)

    def _failure(self, group: FailureGroup, design_id: str) -> Row | None:
        """Return the group's worst failure in a variant."""
        return next(
            (row for design, row in zip(self._designs, group.rows, strict=True) if design.id == design_id), None
        )

    def _play_here(self) -> None:
        key, design_id = self.table.chosen
        if key and (row := self._failure(self._groups[key], design_id)) is not None:
            self.play_requested.emit(design_id, row.event)

    def _play_everywhere(self) -> None:
        key, _ = self.table.chosen
        if key:
            self.joint_play_requested.emit(key)
