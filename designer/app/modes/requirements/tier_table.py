"""The tiers in start order, with their VMs and targets. Each cell is a link that edits it."""

from collections import Counter
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.formatting.requirement_fields import TARGET_HEADS
from designer.app.layouts import grid
from designer.app.modes.requirements.tier_dialog import TierDialog
from designer.app.services.context import AppContext
from designer.app.widgets.ask_text import TextPrompt
from designer.app.widgets.parts import PADDING, UNIT, push_button, separator, styled_label
from designer.assessment.assumed_targets import is_automatic_recovery_assumed
from designer.assessment.target_texts import required_text
from designer.base.texts import Message, as_message, msg, msg_in, with_aside
from designer.drawing.graphics.ink import Role
from designer.editing.requirements.tier_commands import OrderTiers, RenameTier
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.requirements import MOST_TIERS, TIER_NAME_LENGTH, Tier
from designer.model.tiers import tier_targets, tier_title

_HEADS = msg("Tier"), msg("VMs"), *TARGET_HEADS[:2]


class TierTable(QWidget):
    """Hidden without tiers, so the page places ``add``. The rows are built once, which keeps the tab order."""

    _design: Design

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller, self._context = controller, context
        self._names: list[str] = []
        self.add = push_button(context, msg("+ Add a recovery tier"), lambda: self.edit(None))
        self.add.setProperty("kind", "link")
        self.add.setAutoDefault(True)
        self.cells = [[self._cell(line, place) for place in range(len(_HEADS))] for line in range(MOST_TIERS + 1)]
        self._rules = [separator(context) for _ in self.cells]
        heads = [styled_label(context.text(head), role="dim") for head in _HEADS]
        rows = (part for cells in self.cells for part in ((), cells))
        table = grid(heads, *rows, spacing=(PADDING, UNIT), shares=(2, 1, 4, 4))
        for line, rule in enumerate(self._rules):
            table.addWidget(rule, 2 * line + 1, 0, 1, -1)
        self.setLayout(table)
        name_style = f"color: #{context.ink[Role.TEXT]}; font-weight: 600;"
        self.setStyleSheet(f'[column="0"] {{ {name_style} }} QLabel {{ qproperty-indent: 3; }}')

    def show_design(self, design: Design) -> None:
        self._design, stated, text = design, design.cluster.requirements, self._context.text
        counts = Counter(vm.tier if vm.tier in stated.tier_by_name else "" for vm in design.vms)
        self._names = [name for name in stated.tier_ranks if name or counts[name] or not design.vms]
        for line, cells in enumerate(self.cells):
            for widget in (self._rules[line], *cells):
                widget.setVisible(line < len(self._names))
        for name, cells in zip(self._names, self.cells, strict=False):
            targets = (_targets_text(design, stated.tier_by_name.get(name), case) for case in FailureCase)
            values = [*map(text, (tier_title(name), as_message(counts[name]), *targets))]
            for cell, head, value in zip(cells, _HEADS, values, strict=True):
                cell.setText(value.replace("&", "&&"))
                cell.setAccessibleName(f"{values[0]}, {text(head)}: {value}")
        self.setVisible(bool(stated.tiers))
        self.add.setEnabled(len(stated.tiers) < MOST_TIERS)

    def edit(self, name: str | None, place: int = 0) -> None:
        """Open the form at the field for this column."""
        dialog = TierDialog(self._controller, self._context, self._design, name, parent=self.window())
        dialog.open_once()
        dialog.focus_column(place)

    def _cell(self, line: int, place: int) -> QPushButton:
        cell = push_button(
            self._context, _HEADS[place], lambda: self.edit(self._names[line], place) if place else self._offer(line)
        )
        cell.setProperty("kind", "link")
        cell.setProperty("column", place)
        cell.setAutoDefault(True)  # Enter presses it too
        cell.setCursor(Qt.CursorShape.PointingHandCursor)
        return cell

    def _offer(self, line: int) -> None:
        name, cell, menu = self._names[line], self.cells[line][0], QMenu(self)
        rest = tuple(other for other in self._design.cluster.requirements.tier_ranks if other != name)
        for title, slot, is_possible in (
            (msg("Rename…"), partial(self._ask_name, name), bool(name)),
            (msg("Start earlier"), partial(self._swap, line, line - 1), line > 0),
            (msg("Start later"), partial(self._swap, line, line + 1), line + 1 < len(self._names)),
            (msg("Delete the tier"), lambda: self._controller.run(OrderTiers(self._design.id, rest)), bool(name)),
        ):
            menu.addAction(self._context.text(title), slot).setEnabled(is_possible)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.popup(cell.mapToGlobal(cell.rect().bottomLeft()))

    def _swap(self, line: int, other: int) -> None:
        swapped = {self._names[line]: self._names[other], self._names[other]: self._names[line]}
        order = tuple(swapped.get(name, name) for name in self._design.cluster.requirements.tier_ranks)
        self._controller.run(OrderTiers(self._design.id, order))
        self.cells[other][0].setFocus()

    def _ask_name(self, name: str) -> None:
        title = msg("Rename the tier {name}", name=name)
        prompt = TextPrompt(self._context, title, msg("Name"), name, parent=self.window())
        prompt.line.setMaxLength(TIER_NAME_LENGTH)
        prompt.given.connect(lambda new: self._controller.run(RenameTier(name, new)))
        prompt.open_once()


def _targets_text(design: Design, tier: Tier | None, case: FailureCase) -> Message:
    """Mark the targets as assumed if they are nothing but the default."""
    text = required_text(design, tier, case)
    has_no_limits = tier_targets(design, tier, case) == RecoveryTargets(None, None, is_automatic=True)
    if has_no_limits and is_automatic_recovery_assumed(design, tier, case):
        return with_aside(text, msg_in("origin of a value", "assumed"))
    return text
