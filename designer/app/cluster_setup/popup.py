"""The popup that chooses the architecture, then the product, then the storage, and the button that opens it."""

from collections.abc import Callable, Iterable, Sequence
from copy import replace
from functools import partial
from typing import cast

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QStandardItemModel
from PySide6.QtWidgets import (
    QButtonGroup,
    QComboBox,
    QLayout,
    QPushButton,
    QRadioButton,
    QStyleOptionButton,
    QWidget,
)

from designer.app.cluster_setup.by_architecture import (
    OFFERS,
    ClusterSetup,
    products_in,
)
from designer.app.cluster_setup.own_disks import own_disk_sites
from designer.app.layouts import STRETCH, column, form, put_in_tab_order, row
from designer.app.runtime.screens import available_geometry
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, hint_label
from designer.app.widgets.version_box import VersionBox
from designer.base.texts import Message, msg, msg_in
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.link import SanProtocol
from designer.model.products import on_pools
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.planning.platforms import product_label
from designer.planning.storage_choice import runs_on

SETUP_TITLE = msg("Architecture and storage")
_CLASSIC = msg("Legacy EMC arrays")
_STORAGE = {san: str(name_of_choice(san)) if san else "Storage Spaces Direct" for san in (*SanProtocol, None)}
_SHORT = {SanProtocol.FC: "FC", SanProtocol.ISCSI: "iSCSI", None: "S2D"}
_OWN_DISKS = msg("own disks")
OwnDisksOf = Callable[[ClusterSetup], frozenset[SiteRole]]
"""Says which sites a setup would leave on their own disks."""


class SetupButton(QPushButton):
    """Shows a setup. ``extra`` are stretched products to offer besides the usual ones."""

    changed = Signal()

    def __init__(self, context: AppContext, extra: Sequence[StorageProduct | None] = ()) -> None:
        super().__init__(autoDefault=False)
        self._context, self._extra = context, extra
        self.own_disks_of: OwnDisksOf = lambda _setup: frozenset()
        """Set where the node counts are settled, so that the popup does not ask for the storage of a single host."""
        self.setStyleSheet("SetupButton { padding-right: 24px; }")
        self.setAccessibleDescription(context.text(SETUP_TITLE))
        self.clicked.connect(self._open_popup)
        self.show_setup(ClusterSetup(OFFERED[0].usual_era, OFFERED[0], SanProtocol.ISCSI))

    def initStyleOption(self, option: QStyleOptionButton) -> None:
        """Draw the arrow of a button with a menu."""
        super().initStyleOption(option)
        option.features |= QStyleOptionButton.ButtonFeature.HasMenu

    def show_setup(self, setup: ClusterSetup) -> None:
        self.setup = setup
        self.show_results(())

    def show_results(self, designs: Sequence[Design]) -> None:
        """Name no SAN or pool for a site that has its own disks in all the designs made from the setup."""
        sites = [own_disk_sites(design) for design in designs]
        self._own_disk_sites = frozenset.intersection(*sites) if sites else frozenset()
        self.setText(" · ".join(map(self._context.text, self._parts())))

    @property
    def has_csvs(self) -> bool:
        product = self.setup.product
        return product is not None and product.uses_csv and SiteRole.PRIMARY not in self._own_disk_sites

    def follow(self, era: Era) -> None:
        """Give up, silently, what this Windows version lacks."""
        if era is not self.setup.era:
            self.show_setup(replace(self.setup, era=era).changed_to(self.setup.product))

    def new_popup(self) -> SetupPopup:
        popup = SetupPopup(self._context, self.setup, self, self._extra, own_disks_of=self.own_disks_of)
        popup.chosen.connect(self._choose)
        return popup

    def _open_popup(self) -> None:
        self.new_popup().show_below(self)

    def _choose(self, setup: ClusterSetup) -> None:
        self.show_setup(setup)
        self.changed.emit()

    def _parts(self) -> list[Message | str]:
        """Name the architecture, the product if there is a choice, and the storage."""
        offer, product = self.setup.offer, self.setup.product
        name = on_pools(product, ()).title if product else _CLASSIC
        storage = " + ".join(dict.fromkeys(map(self._storage_name, offer.sites)))
        return [offer.title, name, storage] if len(products_in(offer)) > 1 else [offer.title, storage]

    def _storage_name(self, role: SiteRole) -> str:
        return self._context.text(_OWN_DISKS) if role in self._own_disk_sites else _SHORT[self.setup.storage_at(role)]


class SetupPopup(Dialog):
    """Holds a possible setup at all times. Enter accepts it; Esc or a click elsewhere discards it."""

    chosen = Signal(object)
    setup_changed = Signal()

    def __init__(
        self,
        context: AppContext,
        setup: ClusterSetup,
        parent: QWidget,
        extra: Sequence[StorageProduct | None] = (),
        *,
        asks_version: bool = False,
        own_disks_of: OwnDisksOf = lambda _setup: frozenset(),
    ) -> None:
        super().__init__(parent, "setupPopup", context.text(SETUP_TITLE))
        self.setWindowFlags(Qt.WindowType.Popup)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._context, text = context, context.text
        self._own_disks_of = own_disks_of
        self._products = {offer: list[StorageProduct | None](products_in(offer)) for offer in OFFERS.values()}
        for product in (*extra, setup.product and on_pools(setup.product, ())):
            if product not in (listed := self._products[replace(setup, product=product).offer]):
                listed.append(product)
        self._last = {offer: products[0] for offer, products in self._products.items()}
        self.era, self.product = VersionBox(context), QComboBox(maxVisibleItems=16)
        set_choices(self.era, context, {era.value: facts(era).label for era in reversed(Era)}, setup.era.value)
        self.offers = _Options((text(offer.title) for offer in self._products), self._choose_offer)
        self.storage = {
            role: _Options(_STORAGE.values(), partial(self._choose_storage, role))
            for role in (SiteRole.PRIMARY, SiteRole.SECONDARY)
        }
        self.hint = hint_label(context)
        self.hint.setFixedSize(520, 3 * self.hint.fontMetrics().lineSpacing() + 4)
        self.hint.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._rows = form(
            (text(msg("Windows version")), self.era),
            (text(msg("Architecture")), self.offers),
            (text(msg("Product")), self.product),
            (text(msg("Storage")), self.storage[SiteRole.PRIMARY]),
            (text(msg("Standby storage")), self.storage[SiteRole.SECONDARY]),
            spacing=(PADDING, 10),
        )
        self.buttons = ButtonBox(self, context, msg_in("action", "Apply"))
        self._left = column(self._rows, self.hint, spacing=10)
        self._across = row(column(self._left, STRETCH), spacing=2 * PADDING)
        layout = column(self._across, self.buttons, margins=PADDING, spacing=10)
        layout.setSizeConstraint(QLayout.SizeConstraint.SetFixedSize)
        self.setLayout(layout)
        self._rows.labelForField(self.offers).setMinimumWidth(120)
        self._rows.setRowVisible(self.era, asks_version)
        self.era.activated.connect(self._choose_era)
        self.product.activated.connect(self._choose_product)
        self._show(setup)

    def extend(self, options: QWidget, result: QWidget) -> None:
        """Add the product's options below the choice, and its result beside it."""
        self._left.addWidget(options)
        self._across.addWidget(result)
        put_in_tab_order(options, after=self.storage[SiteRole.SECONDARY].buttons[-1])

    def accept(self) -> None:
        if not self.buttons.main.isEnabled():
            return
        super().accept()
        self.chosen.emit(self.setup)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Let Enter in a list go on to the next row: a popup also gets the key that closed the list."""
        if event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter} and isinstance(self.focusWidget(), QComboBox):
            self.focusNextChild()
        else:
            super().keyPressEvent(event)

    def show_below(self, button: QWidget) -> None:
        """Open within the screen, with room for the standby's row."""
        room, corner = available_geometry(button), button.mapToGlobal(QPoint(0, button.height() + 2))
        size = self.sizeHint()
        x, y = min(corner.x(), room.right() - size.width()), min(corner.y(), room.bottom() - size.height() - 32)
        self.move(max(x, room.left()), max(y, room.top()))
        self.show()
        self.offers.setFocus(Qt.FocusReason.TabFocusReason)

    def _choose_era(self) -> None:
        self._show(replace(self.setup, era=Era(self.era.currentData())).changed_to(self.setup.product))

    def _choose_offer(self, at: int) -> None:
        self._show(self.setup.changed_to(list(self._last.values())[at]))

    def _choose_product(self, at: int) -> None:
        self._show(self.setup.changed_to(self._products[self.setup.offer][at]))

    def _choose_storage(self, role: SiteRole, at: int) -> None:
        self._show(self.setup.offer.with_storage(self.setup, role, list(_STORAGE)[at]))

    def _show(self, setup: ClusterSetup) -> None:
        self.setup, offer, era = setup, setup.offer, setup.era
        self._last[offer], products = setup.product and on_pools(setup.product, ()), self._products[offer]
        labels = (product_label(product, era) if product else _CLASSIC for product in products)
        set_choices(self.product, self._context, dict(enumerate(labels)), products.index(self._last[offer]))
        for at, product in enumerate(products):
            cast(QStandardItemModel, self.product.model()).item(at).setEnabled(not product or runs_on(product, era))
        self.product.setEnabled(len(products) > 1)
        self.offers.show_options(list(self._products).index(offer))
        misfits = [offer.misfit(setup, storage) for storage in _STORAGE]
        asked_sites = set(offer.sites) - self._own_disks_of(setup)
        for role, options in self.storage.items():
            options.show_options(list(_STORAGE).index(setup.storage_at(role)), misfits)
            self._rows.setRowVisible(options, role in asked_sites)
        lines = map(self._context.text, filter(None, (offer.meaning, *(misfits if asked_sites else ()))))
        self.hint.setText("\n".join(dict.fromkeys(lines)))
        self.setup_changed.emit()


class _Options(QWidget):
    """A row of radio buttons."""

    def __init__(self, texts: Iterable[str], choose: Callable[[int], None]) -> None:
        super().__init__()
        self.buttons = [QRadioButton(text) for text in texts]
        self.setLayout(row(*self.buttons, STRETCH, spacing=PADDING))
        group = QButtonGroup(self)
        for at, button in enumerate(self.buttons):
            group.addButton(button, at)
        group.idClicked.connect(choose)

    def show_options(self, chosen: int, misfits: Sequence[Message | None] = ()) -> None:
        for button, misfit in zip(self.buttons, misfits, strict=False):
            button.setEnabled(misfit is None)
        self.buttons[chosen].setChecked(True)
        self.setFocusProxy(self.buttons[chosen])
