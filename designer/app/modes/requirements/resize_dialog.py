"""The preview of Resize for all variants, with a tick for each part that would change."""

from collections.abc import Mapping

from PySide6.QtWidgets import QCheckBox, QWidget

from designer.analysis.bom.costs import GROUP_NAMES, is_to_check
from designer.analysis.bom.parts import parts_of
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, extend, gap, grows, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import UNIT, compact_label, plain_area, plain_label, show_or_hide
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Face, Role
from designer.editing.undo.macro import MacroCommand
from designer.planning.sizing.sized import SizedPart
from designer.requirements.changes import part_changes
from designer.requirements.fit import VariantFit
from designer.requirements.resize import Resize

_OF_SERVERS = (SizedPart.MEMORY, SizedPart.CPU)


class ResizeDialog(Dialog):
    """Ticks what is needed in any variant, and all of the variant ``whole`` except servers from a preset."""

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        fits: Mapping[str, VariantFit],
        *,
        whole: str,
        parent: QWidget,
    ) -> None:
        super().__init__(parent, "resizeDialog", context.text(msg("Resize variants")))
        self._controller = controller
        self._context = context
        self.ticks: dict[tuple[str, SizedPart], QCheckBox] = {}
        lines = column(margins=3 * UNIT, spacing=UNIT)
        for design in (design for design in controller.project.designs if fits[design.id].changes):
            lines.addWidget(plain_label(context, design.label, face=Face.SEMIBOLD))
            for change in fits[design.id].changes:
                tick = QCheckBox(self._tick_text(change.lines))
                tick.setAccessibleDescription(design.label)
                is_chosen = change.part in _OF_SERVERS and any(node.preset for node in design.nodes)
                tick.setChecked(change.is_needed or (design.id == whole and not is_chosen))
                tick.toggled.connect(self._update)
                self.ticks[design.id, change.part] = tick
                lines.addWidget(tick)
            extend(lines, gap(2 * UNIT))
        extend(lines, STRETCH)
        self.prices = compact_label(context, Role.DIM)
        self.buttons = ButtonBox(self, context, msg_in("hardware", "Resize"))
        listed = grows(scroll_area(plain_area(lines), sideways=True))
        self.setLayout(column(listed, self.prices, self.buttons, margins=16, spacing=12))
        self.ensurePolished()
        self.resize(max(480, lines.sizeHint().width() + 60), lines.sizeHint().height() + 130)
        self._update()

    def accept(self) -> None:
        if self._controller.run(self._command()):
            super().accept()

    def _command(self) -> MacroCommand:
        ticked = group_by((key for key, tick in self.ticks.items() if tick.isChecked()), lambda key: key[0])
        steps = (Resize((design_id,), frozenset(part for _, part in keys)) for design_id, keys in ticked.items())
        return MacroCommand(tuple(steps), Resize(tuple(ticked)).label(self._controller.project))

    def _tick_text(self, lines: tuple[Message, ...]) -> str:
        return "\n".join(map(self._context.text, lines)).replace("&", "&&")

    def _update(self) -> None:
        command, before = self._command(), self._controller.project
        after = self._controller.preview(command)
        for (key, size), tick in self.ticks.items():  # sizes depend on whether the VMs move too
            if lines := part_changes(size, before.design(key), after.design(key)):
                tick.setText(self._tick_text(lines))
        parts = (part for design in after.designs if design not in before.designs for part in parts_of(design))
        groups = dict.fromkeys(GROUP_NAMES[part.group] for part in parts if is_to_check(part, after.prices))
        note = msg("Prices to check afterwards: {parts}.", parts=tuple(groups)) if groups else ""
        show_or_hide(self.prices, self._context.text(note))
        self.buttons.main.setEnabled(bool(command.commands))
