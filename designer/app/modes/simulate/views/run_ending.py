"""The result of a run: a summary, and the final state, downtime and data loss of each VM and pair."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from designer.analysis.caveats import Result, caveats, caveats_note
from designer.analysis.rules.products import figures_warning
from designer.app.layouts import column, grows, row
from designer.app.modes.simulate.views.run_facts import RunFacts, pair_role, vm_role, vm_text
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import PADDING, compact_label
from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import US_PER_S, duration_text, percent_text
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.state import PairWrites, VmState
from designer.engine.narration.slow_migration import UNKNOWN_TIME
from designer.resilience.network.migration_options import saving_percent

_NONE = "–"
_KIB_PER_MIB = 1024


def lost_mib(account: PairWrites) -> float:
    """Return the acknowledged writes that were lost, in MiB."""
    return account.lost / (US_PER_S * _KIB_PER_MIB)


def ending_texts(facts: RunFacts) -> tuple[Message, ...]:
    """Return the parts of the summary: the run's ending, its length, and what its figures assume."""
    timeline = facts.timeline
    texts = [facts.ending.text]
    if not timeline.unconverged:
        texts.append(msg("{length} in total", length=duration_text(timeline.total_us)))
    if timeline.rounds and (saving := saving_percent(facts.design)):
        texts.append(msg("memory copy assumed {saving} shorter than over TCP/IP", saving=percent_text(saving)))
    if timeline.has_resync:
        texts += (caveat.text for caveat in caveats(facts.design, Result.RESYNC))
    if timeline.violations:
        texts.append(msg("safety violation: please report this as a bug"))
    return tuple(texts)


def _assumptions(facts: RunFacts) -> Message | None:
    """Return the caveats of the run's times, if it has any."""
    result = Result.MIGRATION if facts.timeline.rounds else Result.RECOVERY
    notes = [note for note in (figures_warning(facts.design), caveats_note(facts.design, result)) if note]
    return sentences(*notes) if notes else None


class EndingTable(QWidget):
    """The final state of every VM and replication pair."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.table = FactTable(context, "endingTable", msg("Final state of the run"))
        self.summary = compact_label(context, Role.DIM)
        self.setObjectName("plainArea")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setLayout(column(row(self.summary, margins=(PADDING, 6)), grows(self.table), spacing=0))

    def show_run(self, facts: RunFacts) -> None:
        timeline = facts.timeline
        self.summary.setText(" · ".join(self._context.text(text).removesuffix(".") for text in ending_texts(facts)))
        self.summary.setToolTip(self._context.text(_assumptions(facts) or ""))
        dropped = set(timeline.dropped_sessions)
        rows = [self._vm_row(facts, vm, is_dropped=vm.id in dropped) for vm in timeline.end.vms]
        rows += self._pair_rows(facts)
        texts = (
            msg("Object"),
            msg("Final location"),
            msg("State"),
            msg("Downtime"),
            msg("Sessions"),
            msg("Data lost"),
            msg("RPO achieved"),
        )
        heads = [FactCell(self._context.text(text), right=place in {3, 5, 6}) for place, text in enumerate(texts)]
        self.table.facts.show(heads, rows)
        name, location = self.table.name_width(0, 120), self.table.name_width(1, 130)
        self.table.set_widths((name, location, 150, 110, 110, 110, 110), stretch=2)

    def _vm_row(self, facts: RunFacts, vm: VmState, *, is_dropped: bool) -> FactRow:
        text, end = self._context.text, facts.timeline.end
        is_down = vm.id in facts.ran_at_start and not is_running(end, vm)
        outage = vm.outage_us
        if vm.down_since_us is not None:
            outage = max(outage, facts.timeline.total_us - vm.down_since_us)
        length: Message | str = duration_text(outage) if outage else _NONE
        if vm.id in facts.timeline.unconverged:
            length = UNKNOWN_TIME
        elif is_down:
            length = msg("over {length}", length=length)
        sessions: Message | str = msg("dropped") if is_dropped else msg("kept")
        if vm.id not in facts.ran_at_start:
            sessions = _NONE
        lost_us = facts.lost_us.get(vm.id, 0)
        rpo = msg("no bound") if lost_us is None else duration_text(lost_us) if lost_us else _NONE
        cells = (
            FactCell(facts.name_of(vm.id), bold=True),
            FactCell(facts.name_of(vm.node)),
            FactCell(text(vm_text(end, vm)), vm_role(end, vm), bold=True),
            FactCell(text(length), Role.FAILED if is_down and not vm.is_shut_down else Role.TEXT, right=True),
            FactCell(text(sessions), Role.PENDING if is_dropped else Role.DIM),
            FactCell(_NONE, Role.DIM, right=True),
            FactCell(text(rpo), Role.DIM if lost_us == 0 else Role.FAILED, right=True),
        )
        return FactRow(cells, vm.id)

    def _pair_rows(self, facts: RunFacts) -> list[FactRow]:
        text, end = self._context.text, facts.timeline.end
        rows = []
        for pair, account in zip(end.pairs, end.writes, strict=True):
            is_lost = account.lost > 0
            role = Role.FAILED if is_lost else Role.DIM
            lost: Message | str = msg("{value}\u00a0MiB", value=Decimal(lost_mib(account), 1)) if is_lost else _NONE
            written: Message | str = duration_text(account.lost_us) if is_lost else _NONE
            side = facts.name_of(pair.writable) if pair.writable else _NONE
            state = facts.pair_state(pair) if pair.target is not None else _NONE
            cells = (
                FactCell(facts.name_of(pair.id), bold=True),
                FactCell(side, hint=text(msg("The side that hosts can write to"))),
                FactCell(state, pair_role(pair.state) if pair.target is not None else Role.DIM, bold=True),
                FactCell(_NONE, Role.DIM, right=True),
                FactCell(_NONE, Role.DIM),
                FactCell(text(lost), role, right=True, bold=is_lost),
                FactCell(text(written), role, right=True),
            )
            rows.append(FactRow(cells, pair.id))
        return rows
