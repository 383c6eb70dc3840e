"""The Votes panel: configured and current quorum votes, and the votes left after each failure."""

from collections.abc import Iterator
from copy import replace
from functools import partial

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.analysis.single_verdicts import rows_of
from designer.app.document.document_controller import CheckResult, DocumentController
from designer.app.layouts import column, grows, row
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import PADDING, hint_label, separator
from designer.app.widgets.verdicts import verdict_cell
from designer.base.texts import Message, msg, msg_in, with_label
from designer.drawing.graphics.ink import Role
from designer.infrastructure.two_clusters.clusters import voting_clusters
from designer.model.design import Design
from designer.planning.extent import main_sites
from designer.resilience.cluster.votes import (
    initial_quorum,
    initial_votes,
    reachable_witness_vote,
    witness_vote_configured,
)
from designer.resilience.evaluation.matrix import Row

_NARROW = 1100
_SITE, _OUTCOME = 1, 3
_CHANNEL = "vote-losses"

_Failures = tuple[Design, tuple[tuple[str, Row], ...]]


class VoteTable(QWidget):
    """Shows the shown variant's voters on the left and its failures on the right."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._reasons: dict[str, Message] = {}
        """By fault expression."""
        self.members = FactTable(context, "vote-members", msg("Members and their votes"))
        votes = msg_in("votes", "Configured"), msg_in("votes", "Current")
        self.members.show_headings(msg("Member"), msg("Site"), *votes, numeric={2, 3})
        self.losses = FactTable(context, "vote-losses", msg("Votes left after a failure"))
        self.losses.show_headings(msg("Failure of"), msg("Votes left"), msg("Needed"), msg("Outcome"), numeric={1, 2})
        self.why = hint_label(context)
        self.why.setContentsMargins(PADDING, 4, PADDING, 6)
        self.why.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        tables = row(grows(self.members), separator(context, vertical=True), grows(self.losses, 2), spacing=0)
        self.setLayout(column(grows(tables), self.why))
        self._fit_columns()
        self.members.clicked.connect(self._select_member)
        self.losses.selectionModel().currentRowChanged.connect(self._show_reason)
        self._when_seen = LazyRefresh(self)
        self._when_seen.due.connect(self.refresh)
        controller.findings_changed.connect(self._on_findings_changed)
        for signal in (controller.document_opened, controller.design_shown):
            signal.connect(self._reset)
        self._when_seen.ask()

    def refresh(self) -> None:
        """Recount the votes, and evaluate the failures in the background; with hundreds of VMs that is slow."""
        design = self._controller.design
        clusters = () if design is None else voting_clusters(design)
        self.members.facts.change(
            tuple(row for cluster in clusters for row in self._members(cluster, is_named=cluster is not design))
        )
        if design is not None:
            self._context.tasks.submit(_CHANNEL, partial(_evaluate_failures, design), self._show_losses, automatic=True)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the Site column before the failure table would be cut off."""
        super().resizeEvent(event)
        if self.members.isColumnHidden(_SITE) is not self._is_narrow:
            self._fit_columns()

    @property
    def _is_narrow(self) -> bool:
        return self.width() < _NARROW

    def _fit_columns(self) -> None:
        is_narrow = self._is_narrow
        self.members.setColumnHidden(_SITE, is_narrow)
        self.members.set_widths((150, 120, 90, 74), stretch=0 if is_narrow else _SITE)
        self.losses.set_widths((190, 90, 76, 240 if is_narrow else 280), stretch=0)
        self._fit_rows()

    def _fit_rows(self) -> None:
        self.losses.fit_heights({_OUTCOME: self.losses.columnWidth(_OUTCOME)})

    def _show_reason(self) -> None:
        """Explain the selected failure below the tables, or else the first one without a safe automatic recovery."""
        rows = self.losses.facts.rows
        first_outage = next((place for place, row in enumerate(rows) if row.cells[_OUTCOME].role is not Role.ONLINE), 0)
        chosen = self.losses.currentIndex().row()
        place = chosen if 0 <= chosen < len(rows) else first_outage
        design = self._controller.design
        has_no_cluster = design is not None and bool(design.nodes) and not voting_clusters(design)
        self.why.setVisible(bool(rows) or has_no_cluster)
        self.losses.mark_row(place if rows else -1, follow=False)
        if rows:
            explanation = with_label(rows[place].cells[0].text, self._reasons[rows[place].key])
            self.why.setText(self._context.text(explanation))
        elif has_no_cluster:
            self.why.setText(self._context.text(msg("A single host is not a cluster and has no quorum.")))

    def _reset(self) -> None:
        """Clear the failures, so that they never appear beside another variant's members."""
        self._context.tasks.forget(_CHANNEL)
        self.losses.facts.change(())
        self._show_reason()
        self._when_seen.ask()

    def _show_losses(self, outcome: JobOutcome[_Failures]) -> None:
        if outcome.value is not None:
            design, rows = outcome.value
            self.losses.facts.change(tuple(self._loss(design, event, row) for event, row in rows))
            self._fit_rows()
            self._show_reason()

    def _on_findings_changed(self, judgement: CheckResult) -> None:
        """Refresh once the findings are current; running both jobs at once would delay both."""
        if not judgement.is_stale:
            self._when_seen.ask()

    def _members(self, design: Design, *, is_named: bool) -> tuple[FactRow, ...]:
        """List one cluster's voters. Its total bears its name if there is another cluster."""
        votes, title = initial_votes(design), design.cluster.name if is_named else msg_in("sum", "Total")
        counted, number = dict(votes.nodes), self._context.translator.number
        given = sum(node.votes for node in design.nodes) + witness_vote_configured(design)
        rows = []
        for node in design.nodes:
            node_cells = (
                FactCell(node.name, hint=design.name_of(node.site)),
                FactCell(design.name_of(node.site), Role.DIM),
                FactCell(number(node.votes), Role.DIM, right=True),
                FactCell(number(counted.get(node.id, 0)), right=True, bold=True),
            )
            rows.append(FactRow(node_cells, node.id))
        if design.witness is not None:
            where = design.name_of(design.share_site) if design.share_site else "–"
            cells = (
                FactCell(design.witness.name, hint=f"{design.witness.name} · {where}"),
                FactCell(where, Role.DIM),
                FactCell(number(witness_vote_configured(design)), Role.DIM, right=True),
                FactCell(number(reachable_witness_vote(design)), right=True, bold=True),
            )
            rows.append(FactRow(cells, design.witness.id))
        total = msg("{need} of {total} needed", need=votes.need, total=votes.total)
        rows.append(
            FactRow(
                (
                    FactCell(self._context.text(title), bold=True, hint=self._context.text(total)),
                    FactCell(self._context.text(total), Role.DIM),
                    FactCell(number(given), Role.DIM, right=True),
                    FactCell(number(initial_quorum(design).gathered), right=True, bold=True),
                )
            )
        )
        return tuple(rows)

    def _loss(self, design: Design, event: str, loss_row: Row) -> FactRow:
        verdict = loss_row.verdict
        number = self._context.translator.number
        self._reasons[event] = verdict.reason
        cells = (
            FactCell(self._context.text(loss_row.title)),
            FactCell(number(verdict.quorum.gathered), right=True, bold=True),
            FactCell(number(verdict.quorum.need), Role.DIM, right=True),
            verdict_cell(self._context, design, event, verdict, key=event),
        )
        return FactRow(cells, event)

    def _select_member(self) -> None:
        key = self.members.key_at(self.members.currentIndex())
        if key:
            self._controller.select((key,))


def _evaluate_failures(design: Design) -> _Failures:
    """Evaluate the failures of each cluster: its own votes, and the whole design's outcome."""
    rows = []
    for cluster in voting_clusters(design):
        for event in _events(cluster):
            row = rows_of(design)(event)
            if cluster is not design:
                title = with_label(cluster.cluster.name, row.title)
                verdict = replace(row.verdict, quorum=rows_of(cluster)(event).verdict.quorum)
                row = replace(row, title=title, verdict=verdict)
            rows.append((event, row))
    return design, tuple(rows)


def _events(cluster: Design) -> Iterator[str]:
    sites = [site.id for site in main_sites(cluster) if cluster.nodes_in(site.id)]
    yield from (f"node:{cluster.nodes_in(site)[0].id}" for site in sites)
    if len(sites) > 1:
        yield from (f"site:{site}" for site in sites)
        if cluster.network_links:
            yield "+".join(f"link:{link.id}" for link in cluster.network_links)
    if cluster.witness is not None:
        yield "witness"
