"""The ticks of the Requirements page that say how sizing treats the two sites."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.formatting.requirement_fields import SIZING_CHOICES
from designer.app.layouts import STRETCH, column, row
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.parts import PADDING, UNIT, named, show_or_hide, styled_label
from designer.base.texts import Message, msg
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.labels.cluster_help import CLUSTER_MEANINGS
from designer.model.labels.field_labels import field_label

_SCOPE_WIDTH = 200


class SizingChoices(QWidget):
    """They are choices of each variant, so they apply to all variants with two sites, or to the one that is picked."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._designs: Sequence[Design] = ()
        self.ticks: dict[str, QCheckBox] = {}
        for name in SIZING_CHOICES:
            label = context.text(field_label(name))
            tick = named(QCheckBox(label), f"fact:{name}", label)
            tick.setToolTip(context.text(CLUSTER_MEANINGS[f"ClusterSettings.{name}"].text))
            tick.clicked.connect(partial(self._toggle, name))
            self.ticks[name] = tick
        self.scope = named(ChoiceBox(), "sizing-scope", context.text(msg("Variant")))
        self.scope.setFixedWidth(_SCOPE_WIDTH)
        self.scope.activated.connect(self._show_ticks)
        self.note = styled_label(role="dim", wrap=True)
        line = row(*self.ticks.values(), self.scope, STRETCH, spacing=2 * PADDING)
        self.setLayout(column(line, self.note, spacing=UNIT))

    def show_designs(self, designs: Sequence[Design]) -> None:
        self._designs = [design for design in designs if len({node.site for node in design.nodes}) > 1]
        scopes: dict[str, Message | str] = {"": msg("in all variants")}
        for design in self._designs:
            scopes[design.id] = msg("only in {variant}", variant=design.label)
        set_choices(self.scope, self._context, scopes, self.scope.currentData())
        self.scope.setVisible(len(self._designs) > 1)
        self.setVisible(bool(self._designs))
        self._show_ticks()

    def _designs_in_scope(self) -> list[Design]:
        return [design for design in self._designs if self.scope.currentData() in {"", design.id}]

    def _show_ticks(self) -> None:
        designs = self._designs_in_scope()
        notes = []
        for name, tick in self.ticks.items():
            labels = tuple(design.label for design in designs if getattr(design.cluster, name))
            if 0 < len(labels) < len(designs):
                tick.setCheckState(Qt.CheckState.PartiallyChecked)
                notes.append(msg("{choice}: only in {variants}.", choice=field_label(name), variants=labels))
            else:
                tick.setCheckState(Qt.CheckState.Checked if labels else Qt.CheckState.Unchecked)
                tick.setTristate(False)
        show_or_hide(self.note, " ".join(map(self._context.text, notes)))

    def _toggle(self, name: str) -> None:
        is_on = self.ticks[name].isChecked()
        differing = [design for design in self._designs_in_scope() if getattr(design.cluster, name) != is_on]
        commands = tuple(SetClusterSetting(design.id, name, is_on) for design in differing)
        if not self._controller.run(MacroCommand(commands, msg("Change {what}", what=field_label(name)))):
            self._show_ticks()
