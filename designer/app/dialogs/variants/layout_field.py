"""The choice of a new cluster's network layout."""

from PySide6.QtCore import QSignalBlocker

from designer.app.services.context import AppContext
from designer.app.widgets.form import Form
from designer.model.labels.field_labels import field_label
from designer.model.labels.network_help import LAYOUT_MEANINGS, layout_meaning, layout_name
from designer.model.link import SanProtocol
from designer.model.switch import NetworkLayout

_LAYOUTS = tuple(LAYOUT_MEANINGS)


class LayoutField:
    """A combo box with a line that explains it. It follows the suitable layout until the user picks another."""

    def __init__(self, context: AppContext, form: Form) -> None:
        self._context = context
        self._suitable: NetworkLayout | None = None
        self.box = form.choice(
            field_label("network_layout"), ((str(layout or ""), layout_name(layout)) for layout in _LAYOUTS)
        )
        self.meaning = form.note(LAYOUT_MEANINGS[None], is_wide=True)

    @property
    def chosen(self) -> NetworkLayout | None:
        return _LAYOUTS[self.box.currentIndex()]

    @property
    def is_suitable(self) -> bool:
        return self.chosen is self._suitable

    def follow(self, suitable: NetworkLayout, san: SanProtocol) -> None:
        """Update the field after any change in the form. There is no iSCSI without switches."""
        layout = suitable if self.is_suitable else self.chosen
        self._suitable = suitable
        on_iscsi = san is SanProtocol.ISCSI
        self.show_layout(layout or (suitable if on_iscsi else None), on_iscsi=on_iscsi)

    def show_layout(self, layout: NetworkLayout | None, *, on_iscsi: bool = False) -> None:
        with QSignalBlocker(self.box):
            self.box.setCurrentIndex(_LAYOUTS.index(layout))
        self.meaning.setText(self._context.text(layout_meaning(layout, on_iscsi=on_iscsi)))
        self.box.setAccessibleDescription(self.meaning.text())
