"""The dialog in which the architect ticks and orders the risks of the summary and the slide."""

from collections.abc import Sequence
from functools import partial
from html import escape

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtWidgets import QAbstractItemView, QListWidget, QListWidgetItem, QToolButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.modes.requirements.registers_dialog import RegistersDialog
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import compact_label, icon_button, named, secondary_button
from designer.base.texts import Message, as_message, msg
from designer.drawing.graphics.ink import Role
from designer.editing.commands.authoring import SetLeadingRisks
from designer.model.project_data.register import RegisterKind
from designer.report.sections.story.risks import OfferedRisk, own_risks

_KEY = Qt.ItemDataRole.UserRole


class RisksDialog(Dialog):
    """``offered`` and ``leading_keys`` are those of the previewed document."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        offered: Sequence[OfferedRisk],
        leading_keys: Sequence[str],
        *,
        parent: QWidget,
    ) -> None:
        super().__init__(parent, "leadingRisks", context.text(msg("Choose the risks")), size=(680, 480))
        self._controller = controller
        self._context = context
        self._of_design = [risk for risk in offered if not risk.is_own]
        self._risks: dict[str, OfferedRisk] = {}
        self._build()
        stored = controller.project.document.leading_risks
        self._keys_before = tuple(dict.fromkeys((*(stored or ()), *leading_keys)))
        self._fill(self._keys_before, ticked=self._keys_before)
        self._ticked_before = self.ticked_keys()
        self.automatic.setEnabled(stored is not None)
        controller.document_changed.connect(self._follow_register)

    def ticked_keys(self) -> tuple[str, ...]:
        return tuple(item.data(_KEY) for item in self._items() if item.checkState() is Qt.CheckState.Checked)

    def _build(self) -> None:
        context = self._context
        lead = compact_label(context)
        lead.setText(context.text(msg("The summary and the slide tell the ticked risks, in this order.")))
        self.list = named(QListWidget(), "leadingRisksList", context.text(msg("Risks")))
        self.list.setDragDropMode(QAbstractItemView.DragDropMode.InternalMove)
        self.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.list.currentRowChanged.connect(self._show_current)
        self.list.itemChanged.connect(self._select)
        self.up = self._mover("arrow-up", msg("Move up"), "Ctrl+Up", -1)
        self.down = self._mover("arrow-down", msg("Move down"), "Ctrl+Down", 1)
        self.consequence = compact_label(context, Role.DIM)
        self.consequence.setMinimumHeight(3 * self.consequence.fontMetrics().lineSpacing())
        self.consequence.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.add_own = secondary_button(context, msg("Add your own…"), self._open_register)
        self.automatic = secondary_button(context, msg("Use the program's choice"), lambda: self._store(None))
        self.buttons = ButtonBox(self, context, msg("OK"), self._confirm)
        head = row(grows(lead), self.up, self.down, spacing=2)
        foot = row(self.add_own, self.automatic, STRETCH, self.buttons)
        self.setLayout(column(head, grows(self.list), self.consequence, foot, margins=16, spacing=8))
        self.list.setFocus()

    def _mover(self, icon: str, text: Message, keys: str, by: int) -> QToolButton:
        button = icon_button(self._context, icon, text, partial(self._move, by))
        button.setShortcut(QKeySequence(keys))
        button.setToolTip(f"{button.accessibleName()} ({keys})")
        return button

    def _items(self) -> list[QListWidgetItem]:
        return [self.list.item(number) for number in range(self.list.count())]

    def _fill(self, first_keys: Sequence[str], ticked: Sequence[str]) -> None:
        self.list.clear()
        self._risks = {risk.key: risk for risk in (*self._of_design, *own_risks(self._controller.project))}
        for key in dict.fromkeys((*first_keys, *self._risks)):
            if key in self._risks:
                item = QListWidgetItem(self._context.text(_title(self._risks[key])))
                item.setData(_KEY, key)
                item.setToolTip(f"<p>{escape(item.text())}</p>")
                item.setCheckState(Qt.CheckState.Checked if key in ticked else Qt.CheckState.Unchecked)
                self.list.addItem(item)
        self.list.setCurrentRow(0)

    def _follow_register(self) -> None:
        """Refill the list, and tick the risks that were just added to the register."""
        added = [risk.key for risk in own_risks(self._controller.project) if risk.key not in self._risks]
        ticked = (*self.ticked_keys(), *added)
        self._fill(ticked, ticked)

    def _select(self, item: QListWidgetItem) -> None:
        """Select the risk that was just ticked, since it is the one to move next."""
        self.list.setCurrentItem(item)

    def _show_current(self, number: int) -> None:
        self.up.setEnabled(number > 0)
        self.down.setEnabled(0 <= number < self.list.count() - 1)
        if number < 0:
            self.consequence.clear()
            return
        risk = self._risks[self.list.item(number).data(_KEY)]
        self.consequence.setText(self._context.text(risk.text))

    def _move(self, by: int) -> None:
        number = self.list.currentRow()
        item = self.list.takeItem(number)
        self.list.insertItem(number + by, item)
        self.list.setCurrentItem(item)

    def _open_register(self) -> None:
        dialog = RegistersDialog(self._controller, self._context, self)
        dialog.kinds.setCurrentIndex(list(RegisterKind).index(RegisterKind.RISK))
        dialog.open_once()
        dialog.add.setFocus()

    def _confirm(self) -> None:
        if self.ticked_keys() == self._ticked_before:
            self.accept()
            return
        # A chosen risk that only another variant has is not listed, and stays chosen.
        unlisted = tuple(key for key in self._keys_before if key not in self._risks)
        chosen = self.ticked_keys() + unlisted
        were_weighed = dict.fromkeys((*self._controller.project.document.declined_risks, *self._ticked_before))
        self._store(chosen, declined=tuple(key for key in were_weighed if key not in chosen))

    def _store(self, keys: tuple[str, ...] | None, declined: tuple[str, ...] = ()) -> None:
        self._controller.run(SetLeadingRisks(keys, declined))
        self.accept()


def _title(risk: OfferedRisk) -> Message:
    if risk.is_own:
        return msg("{risk} (your own)", risk=risk.title)
    return as_message(risk.title)
