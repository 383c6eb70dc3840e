"""The Layers panel: visibility, lock and element count of each diagram layer."""

from functools import partial

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QHBoxLayout, QLabel, QToolButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, gap, grows, row
from designer.app.services.context import AppContext
from designer.app.services.icons import ICON_SIZE
from designer.app.widgets.parts import push_button, styled_label
from designer.app.widgets.theme import PADDING, ROW
from designer.base.texts import Message, msg
from designer.drawing.diagram.layers import Layer, layer_name, layer_of
from designer.model.workload import ResourceGroup

_ORDER = (Layer.COMPUTE, Layer.VMS, Layer.STORAGE, Layer.REPLICATION, Layer.HEARTBEAT, Layer.NOTES)


class LayersPanel(QWidget):
    """Shows, hides and locks layers without changing the document."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self.eyes: dict[Layer, QToolButton] = {}
        self.locks: dict[Layer, QToolButton] = {}
        self._counts: dict[Layer, QLabel] = {}
        layers = [self._row(layer) for layer in _ORDER]
        self.all = push_button(context, msg("Show all layers"), controller.layers.show_all)
        text = msg("Hiding a layer affects only this view. Documents always show all layers.")
        hint = styled_label(context.text(text), role="dim", wrap=True)
        self.setLayout(column(*layers, gap(8), self.all, gap(4), hint, STRETCH, margins=PADDING, spacing=2))
        controller.layers.changed.connect(self.refresh)
        for signal in (controller.document_changed, controller.document_opened, controller.design_shown):
            signal.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        design, choice = self._controller.design, self._controller.layers
        seen = (
            ()
            if design is None
            else (element for element in design.elements() if not isinstance(element, ResourceGroup))
        )
        layers = [layer_of(element) for element in seen]
        for layer in _ORDER:
            shown, locked = layer not in choice.hidden, layer in choice.locked
            name = layer_name(layer)
            self._update_button(
                self.eyes[layer], "eye" if shown else "eye-off", _eye_tip(name, shown=shown), checked=shown
            )
            self._update_button(
                self.locks[layer], "lock" if locked else "lock-open", _lock_tip(name, locked=locked), locked
            )
            self._counts[layer].setText(self._context.translator.number(layers.count(layer)))
        self.all.setEnabled(bool(choice.unpickable_layers))

    def _row(self, layer: Layer) -> QHBoxLayout:
        self.eyes[layer] = self._button(partial(self._toggle_shown, layer))
        self.locks[layer] = self._button(partial(self._toggle_locked, layer))
        self._counts[layer] = styled_label(role="faint")
        name = styled_label(self._context.text(layer_name(layer)), wrap=True)
        return row(self.eyes[layer], grows(name), self._counts[layer], self.locks[layer], spacing=6)

    def _button(self, toggle: "partial[None]") -> QToolButton:
        button = QToolButton()
        button.setCheckable(True)
        button.setAutoRaise(True)
        button.setIconSize(QSize(ICON_SIZE, ICON_SIZE))
        button.setFixedSize(ROW, ROW)
        button.clicked.connect(toggle)
        return button

    def _update_button(self, button: QToolButton, icon: str, tip: Message, checked: bool) -> None:
        button.setIcon(self._context.icon(icon))
        button.setChecked(checked)
        button.setToolTip(self._context.text(tip))
        button.setAccessibleName(self._context.text(tip))

    def _toggle_shown(self, layer: Layer) -> None:
        choice = self._controller.layers
        choice.show(layer, shown=layer in choice.hidden)

    def _toggle_locked(self, layer: Layer) -> None:
        choice = self._controller.layers
        choice.lock(layer, locked=layer not in choice.locked)


def _eye_tip(name: Message, *, shown: bool) -> Message:
    return msg("Hide: {layer}", layer=name) if shown else msg("Show: {layer}", layer=name)


def _lock_tip(name: Message, *, locked: bool) -> Message:
    return msg("Unlock: {layer}", layer=name) if locked else msg("Lock: {layer}", layer=name)
