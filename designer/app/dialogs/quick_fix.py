"""Preview of a quick fix: what it changes, and which findings it resolves or introduces."""

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtWidgets import QListWidget, QVBoxLayout, QWidget

from designer.analysis.finding import Finding, Severity
from designer.analysis.run import analyse
from designer.app.dialogs.recovering.change_list import changes_in
from designer.app.layouts import column, extend, grows
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import ROW, section_head, styled_label
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.editing.quick_fixes.trade_offs import TRADE_OFFS
from designer.editing.undo.command import Command
from designer.model.project import Project

_WIDTH, _EDGES, _MAX_LIST_HEIGHT = 640, 64, 260
"""In pixels: the dialog's width, the part of it not available to text, and the height at which a list scrolls."""


class FixDialog(Dialog):
    """On acceptance the caller runs ``command``, the one previewed, as a single undo step."""

    def __init__(
        self,
        context: AppContext,
        project: Project,
        design_id: str,
        *,
        finding: Finding,
        command: Command,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent, "fix", context.text(msg("Fix {rule}", rule=finding.rule)))
        self.command = command
        after = command.apply(project)
        resolved, introduced = _diff_findings(project, after, design_id)
        self.cost = _cost(finding.rule, introduced)
        layout = column(margins=16, spacing=10)
        self.setLayout(layout)
        for text in filter(None, (finding.message, command.label(project), TRADE_OFFS.get(finding.rule))):
            layout.addWidget(styled_label(context.text(text), wrap=True))
        changes = changes_in(project.design(design_id), after.design(design_id))
        self.changes = self._list(context, layout, msg("What it changes"), tuple(changes))
        effects = [msg("{rule} resolved: {text}", rule=old.rule, text=old.message) for old in resolved]
        effects += [msg("{rule} introduced: {text}", rule=new.rule, text=new.message) for new in introduced]
        count = msg_n("{n} finding changes", "{n} findings change", len(effects))
        self.effects = self._list(context, layout, count, tuple(effects))
        self.buttons = ButtonBox(self, context, msg_in("action", "Fix"))
        layout.addStretch()
        layout.addWidget(self.buttons)
        self.ensurePolished()
        self.resize(_WIDTH, layout.totalHeightForWidth(_WIDTH))

    def _list(
        self, context: AppContext, column: QVBoxLayout, title: Message, lines: tuple[Message, ...]
    ) -> QListWidget:
        shown = QListWidget()
        shown.setWordWrap(True)
        shown.setAccessibleName(context.text(title))
        shown.addItems([context.text(line) for line in lines])
        extend(column, section_head(context, title), grows(shown))
        high = _fit_lines(shown)
        shown.setMinimumHeight(min(_MAX_LIST_HEIGHT, high))
        shown.setMaximumHeight(high)
        return shown


def _cost(rule: str, introduced: tuple[Finding, ...]) -> Message | None:
    """Name the fix's known trade-off, and the rules of the errors and warnings that it brings."""
    rules = tuple(dict.fromkeys(new.rule for new in introduced if new.severity is not Severity.INFO))
    brought = msg("New in Problems: {rules}.", rules=rules)
    return sentences(TRADE_OFFS.get(rule), brought) if rules else TRADE_OFFS.get(rule)


def _fit_lines(shown: QListWidget) -> int:
    """Size each list item to its wrapped text; return the total height in pixels."""
    shown.ensurePolished()  # the style sheet determines the font size
    high = 2 * shown.frameWidth() + 16
    for item in (shown.item(place) for place in range(shown.count())):
        area = QRect(0, 0, _WIDTH - _EDGES, 10_000)
        text = shown.fontMetrics().boundingRect(area, int(Qt.TextFlag.TextWordWrap), item.text())
        item.setSizeHint(QSize(0, max(ROW, text.height() + 8)))
        high += item.sizeHint().height()
    return high


def _diff_findings(before: Project, after: Project, design_id: str) -> tuple[tuple[Finding, ...], tuple[Finding, ...]]:
    """Return the resolved findings and the introduced ones."""
    old = {(finding.rule, finding.subjects): finding for finding in analyse(before.design(design_id))}
    new = {(finding.rule, finding.subjects): finding for finding in analyse(after.design(design_id))}
    return (
        tuple(finding for key, finding in old.items() if key not in new),
        tuple(finding for key, finding in new.items() if key not in old),
    )
