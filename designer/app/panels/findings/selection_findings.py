"""The errors and warnings of the selection, each with its remedy and its Fix, above the inspector's fields."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QWidget

from designer.analysis.finding import Finding, Severity
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, row
from designer.app.panels.findings.problem_groups import title_of_rule
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import RADIUS, UNIT, hint_label, link_button, push_button
from designer.app.widgets.severities import SEVERITY_ROLE, severity_name
from designer.app.widgets.theme import mixed
from designer.base.texts import Message, msg, msg_in, msg_n, sentences, with_full_stop, with_label
from designer.drawing.graphics.ink import Role
from designer.editing.quick_fixes.trade_offs import TRADE_OFFS
from designer.model.project import Project
lazy from designer.editing.fixes import fix_for

_CHANNEL = "fixes of the selection"
_MOST_CARDS = 6


class SelectionFindings(QWidget):
    """The inspector shows it at the top of its form. A finding stays until the check of an edit has finished."""

    fix_asked = Signal(object)
    waive_asked = Signal(object)
    listed_changed = Signal()

    def __init__(
        self, controller: DocumentController, context: AppContext, badged_findings: Callable[[], tuple[Finding, ...]]
    ) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._badged_findings = badged_findings
        self.listed: tuple[Finding, ...] = ()
        self.cards = tuple(FindingCard(context) for _ in range(_MOST_CARDS))
        self.more = link_button(context, msg("Problems"))
        self.setLayout(column(*self.cards, self.more, spacing=UNIT))
        for card in self.cards:
            card.fix_asked.connect(self.fix_asked)
            card.waive_asked.connect(self.waive_asked)
        self._refresh = LazyRefresh(self)
        self._refresh.due.connect(self._show_findings)
        controller.selection_changed.connect(self._refresh.ask)
        controller.findings_changed.connect(self._refresh.ask)
        self._refresh.ask()

    def _of_selection(self) -> tuple[Finding, ...]:
        """Return the findings that name a selected element or stand in its badge, such as those of a node's VMs."""
        judgement, selection = self._controller.judgement, set(self._controller.selection)
        if not selection or judgement.design_id != self._controller.design_id:
            return ()
        badged = self._badged_findings()
        faults = (fault for fault in judgement.findings if fault.severity is not Severity.INFO and not fault.waived)
        own = [fault for fault in faults if selection.intersection(fault.subjects) or fault in badged]
        return tuple(sorted(own, key=lambda fault: (fault.severity.rank, fault not in badged)))

    def _show_findings(self) -> None:
        findings = self._of_selection()
        shown = findings[:_MOST_CARDS]
        self.listed = findings
        for place, card in enumerate(self.cards):
            if place < len(shown):
                card.show_finding(shown[place])
            card.setVisible(place < len(shown))
        self.more.setText(self._context.text(msg_n("{n} more", "{n} more", len(findings) - len(shown))))
        self.more.setVisible(len(findings) > len(shown))
        self.listed_changed.emit()
        if shown and not self._controller.judgement.is_stale:
            # Finding a fix means trying it, which is too slow in a large design for a click to wait for it.
            job = partial(_fix_labels, self._controller.project, self._controller.design_id, shown)
            self._context.tasks.submit(_CHANNEL, job, self._offer_fixes, automatic=True)

    def _offer_fixes(self, outcome: JobOutcome[list[tuple[Finding, Message | None]]]) -> None:
        for card, (finding, label) in zip(self.cards, outcome.value or (), strict=False):
            if card.finding == finding:
                card.offer_fix(label)


class FindingCard(QFrame):
    """One finding: the rule's title, what was found, the remedy, and the buttons that fix or accept it."""

    fix_asked = Signal(object)
    waive_asked = Signal(object)

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.finding: Finding | None = None
        self.title, self.message = hint_label(context, role=Role.TEXT), hint_label(context, role=Role.TEXT)
        self.remedy = hint_label(context)
        self.fix = push_button(context, msg_in("action", "Fix"), self._ask_fix, accent=True)
        self.accept = link_button(context, msg("Accept…"), self._ask_waiver)
        for button in (self.fix, self.accept):
            button.setAutoDefault(True)  # Enter clicks, as Space does
            button.setFixedHeight(6 * UNIT)
            button.setStyleSheet("QPushButton { padding: 0 10px; min-height: 22px; }")
        buttons = row(self.fix, STRETCH, self.accept)
        self.setLayout(column(self.title, self.message, self.remedy, buttons, margins=2 * UNIT, spacing=UNIT))
        self.hide()

    def show_finding(self, finding: Finding) -> None:
        if finding == self.finding:
            return
        if self.finding is None or (finding.rule, finding.subjects) != (self.finding.rule, self.finding.subjects):
            self.fix.hide()
        self.finding = finding
        text, ink, role = self._context.text, self._context.ink, SEVERITY_ROLE[finding.severity]
        title = with_label(severity_name(finding.severity), title_of_rule(finding.rule))
        self.title.setText(text(title))
        self.title.setStyleSheet(f"color: #{ink[role]}; font-weight: 600;")
        self.message.setText(text(finding.message))
        self.remedy.setText(text(finding.remedy))
        self.setAccessibleName(text(title))
        self.setAccessibleDescription(text(sentences(finding.message, finding.remedy)))
        self.setStyleSheet(
            f"FindingCard {{ background: {mixed(ink, role, Role.PANEL, 0.1)}; border-radius: {RADIUS}px; }}"
        )

    def offer_fix(self, label: Message | None) -> None:
        """Show Fix if there is one. Its tooltip says what it does and what that costs."""
        self.fix.setVisible(label is not None)
        if label is not None and self.finding is not None:
            effect = sentences(with_full_stop(label), TRADE_OFFS.get(self.finding.rule))
            self.fix.setToolTip(self._context.text(effect))
            self.fix.setAccessibleDescription(self.fix.toolTip())

    def _ask_fix(self) -> None:
        self.fix_asked.emit(self.finding)

    def _ask_waiver(self) -> None:
        self.waive_asked.emit(self.finding)


def _fix_labels(
    project: Project, design_id: str, findings: tuple[Finding, ...]
) -> list[tuple[Finding, Message | None]]:
    fixes = (fix_for(project, design_id, finding.rule, finding.subjects) for finding in findings)
    return [
        (finding, None if fix is None else fix.label(project)) for finding, fix in zip(findings, fixes, strict=True)
    ]
