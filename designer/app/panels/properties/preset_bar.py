"""The inspector's preset bar for nodes and arrays: apply, save and delete presets."""

from collections.abc import Sequence
from copy import replace
from functools import partial

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtWidgets import QMenu, QPushButton, QToolButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, grows, row
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.services.presets import kind_of
from designer.app.widgets.choice_box import ChoiceBox
from designer.app.widgets.parts import icon_button, label_for, styled_label
from designer.base.texts import msg
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.server_model import ServerScope, UseServerModel
from designer.editing.undo.macro import MacroCommand
from designer.model.array import Array
from designer.model.design import Element
from designer.model.node import Node

_SCOPES = {
    ServerScope.SITE: msg("All servers of this site"),
    ServerScope.VARIANT: msg("All servers of this variant"),
    ServerScope.PROJECT: msg("All servers of all variants"),
}


class PresetBar(QWidget):
    """Applies a preset to all selected elements in one undo step.

    Saving and deleting affect only the user's preset file and need a single selected element.
    """

    presets_changed = Signal()
    name_asked = Signal(str)

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        elements: Sequence[Node | Array],
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._elements = tuple(elements)
        self._listed: object = None
        """The state for which the combo box was last filled; most edits do not change it."""
        self.choice = ChoiceBox()
        name = label_for(self.choice, styled_label(context.text(msg("Preset")), role="field"))
        self.more = icon_button(context, "dots", msg("Save or delete a custom preset"))
        self.more.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.more.setMenu(self._menu())
        self._description = styled_label(role="faint", wrap=True)
        choice = row(grows(self.choice), self.more, spacing=8)
        self.spread = QPushButton(context.text(msg("Copy hardware to")))
        self.spread.setMenu(scopes := QMenu(self))
        for scope, title in _SCOPES.items():
            scopes.addAction(context.text(title), partial(self._use_for, scope))
        self.setLayout(column(name, choice, self._description, self.spread, margins=(0, 0, 0, 2), spacing=2))
        self.choice.activated.connect(self._apply_preset)
        self.show_elements(elements)

    def show_elements(self, elements: Sequence[Element]) -> None:
        """Show the elements' preset, or a dash if they differ."""
        shown = tuple(element for element in elements if isinstance(element, Node | Array))
        kind = kind_of(shown[0]) if shown else None
        design = self._controller.design
        if kind is None or design is None:
            return
        self._elements = shown
        followed = {element.preset for element in shown}
        offered = [preset for preset in self._context.presets.of(kind) if preset.suits(design, shown[0])]
        listed = frozenset(followed), len(shown), offered
        if listed == self._listed:
            return
        self._listed = listed
        with QSignalBlocker(self.choice):
            self.choice.clear()
            self.choice.addItem("–" if len(followed) > 1 else self._context.text(msg("none")), "")
            for candidate in offered:
                self.choice.addItem(self._context.text(candidate.title), candidate.name)
                description = self._context.text(candidate.source_text)
                self.choice.setItemData(self.choice.count() - 1, description, Qt.ItemDataRole.ToolTipRole)
            common = followed.pop() if len(followed) == 1 else ""
            if common and self.choice.findData(common) < 0:
                self.choice.addItem(common, common)
            self.choice.setCurrentIndex(self.choice.findData(common))
        preset = self._context.presets.preset_of(shown[0]) if common else None
        self.spread.setVisible(len(shown) == 1 and isinstance(shown[0], Node))
        self.more.setVisible(len(shown) == 1)
        self._description.setText("" if preset is None else self._context.text(preset.source_text))
        self._description.setVisible(preset is not None)
        self._delete_action.setEnabled(preset is not None and preset.is_own)

    def save_as_preset(self, name: str) -> None:
        """Save the element's hardware as a user preset and apply it."""
        name, kind = name.strip()[:80], kind_of(self._elements[0])
        if kind is not None and any(
            existing.name == name and not existing.is_own for existing in self._context.presets.of(kind)
        ):
            taken = msg("A built-in preset is already named “{name}”. Choose another name.", name=name)
            self._controller.notify(Notice(taken, NoticeSeverity.ERROR))
            return
        try:
            preset = self._context.presets.keep(self._elements[0], name)
        except OSError:
            self._controller.notify(Notice(msg("The preset could not be written."), NoticeSeverity.ERROR))
            return
        self._controller.run(preset.command(self._controller.design_id, *(element.id for element in self._elements)))
        self.presets_changed.emit()

    def forget(self) -> None:
        """Delete the element's user preset; the element keeps its values."""
        preset = self._context.presets.preset_of(self._elements[0])
        if preset is None or not preset.is_own:
            return
        try:
            self._context.presets.forget(preset)
        except OSError:
            self._controller.notify(Notice(msg("The preset could not be written."), NoticeSeverity.ERROR))
            return
        self.show_elements(self._elements)
        self.presets_changed.emit()

    def _menu(self) -> QMenu:
        menu = QMenu(self)
        menu.addAction(self._context.text(msg("Save as custom preset…"))).triggered.connect(self._ask_name)
        self._delete_action = menu.addAction(self._context.text(msg("Delete this custom preset")))
        self._delete_action.triggered.connect(self.forget)
        return menu

    def _apply_preset(self) -> None:
        wanted, kind = str(self.choice.currentData()), kind_of(self._elements[0])
        if kind is None:
            return
        preset = next((candidate for candidate in self._context.presets.of(kind) if candidate.name == wanted), None)
        design_id, element_ids = self._controller.design_id, [element.id for element in self._elements]
        if preset is not None:
            if all(isinstance(node, Node) and not node.hbas for node in self._elements):  # they would not be cabled
                preset = replace(preset, facts=tuple(fact for fact in preset.facts if fact[0] != "hbas"))
            self._controller.run(preset.command(design_id, *element_ids))
        elif not wanted and len({element.preset for element in self._elements}) == 1:
            commands = tuple(SetProperty(design_id, element_id, "preset", "") for element_id in element_ids)
            self._controller.run(MacroCommand(commands, msg("Clear preset")))
        self._listed = None  # refill: the combo box shows the user's choice even if it was rejected
        self.show_elements(self._elements)

    def _use_for(self, scope: ServerScope) -> None:
        self._controller.run(UseServerModel(self._controller.design_id, self._elements[0].id, scope))

    def _ask_name(self) -> None:
        self.name_asked.emit(self._elements[0].name)
