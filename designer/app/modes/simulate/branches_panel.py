"""The Branches tab: a tree of the runs computed so far, each under the run it was forked from."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QTreeWidget, QTreeWidgetItem, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import column, grows, row
from designer.app.modes.simulate.scenarios.forking import Branches, ForkedRun, instant_text
from designer.app.modes.simulate.scenarios.standard_scenarios import scenario_title
from designer.app.modes.simulate.views.run_facts import outcome_role
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, named, plain_label
from designer.base.texts import Message, msg
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Face, Role
from designer.engine.status.run_kind import told_outcome

_INDEX_ROLE = int(Qt.ItemDataRole.UserRole)
_ICONS = {Role.ONLINE: "circle-check", Role.PENDING: "info-circle", Role.FAILED: "alert-triangle"}


class BranchesPanel(QWidget):
    chosen = Signal(int)
    """The index of the selected branch."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        text = msg("When you act in the middle of a run, the run as it was is kept here.")
        head = row(plain_label(context, text, points=9.5, role=Role.DIM, wrap=True))
        self._items: list[QTreeWidgetItem] = []
        self.tree = named(QTreeWidget(), "branches", context.text(msg("Branches")))
        self.tree.setHeaderHidden(True)
        self.tree.setIndentation(14)
        self.tree.setFont(interface_font(9.5))
        self.tree.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setLayout(column(head, grows(self.tree), margins=PADDING, spacing=8))
        self.tree.itemActivated.connect(self._choose)
        self.tree.itemClicked.connect(self._choose)

    def show_branches(self, branches: Branches) -> None:
        """Show these runs, highlighting the current one."""
        self.tree.clear()
        items = self._items = []
        for place, branch in enumerate(branches.rows):
            above = self.tree if branch.fork is None else items[branch.fork.parent]
            item = QTreeWidgetItem(above, [self._item_text(branch)])
            item.setData(0, _INDEX_ROLE, place)
            role = outcome_role(told_outcome(branch.facts.timeline))
            item.setIcon(0, self._context.icon(_ICONS[role], role))
            item.setToolTip(0, item.text(0))
            if place == branches.shown:
                item.setFont(0, interface_font(9.5, Face.SEMIBOLD))
            items.append(item)
        self.tree.expandAll()
        if items:
            self.tree.setCurrentItem(items[branches.shown])

    @property
    def texts(self) -> tuple[str, ...]:
        """The text of each item, in the order in which the runs were requested."""
        return tuple(item.text(0) for item in self._items)

    def _item_text(self, branch: ForkedRun) -> str:
        timeline = branch.facts.timeline
        how = msg(
            "{outcome} {length} in total",
            outcome=msg("{title}.", title=branch.facts.ending.title),
            length=duration_text(timeline.total_us),
        )
        return f"{self._context.text(_branch_title(branch))}\n{self._context.text(how)}"

    def _choose(self, item: QTreeWidgetItem) -> None:
        self.chosen.emit(int(item.data(0, _INDEX_ROLE)))


def _branch_title(branch: ForkedRun) -> Message:
    """Return the scenario title for a root run, or the injected event and its time for a fork."""
    if branch.fork is None:
        return scenario_title(branch.facts.design, branch.scenario)
    return msg("{moment}: {what}", moment=instant_text(branch.fork.at_ms), what=branch.fork.what)
