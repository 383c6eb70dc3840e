"""The field for the name of an "other cost". It offers the price list's services and other rows that match the text."""

from collections.abc import Sequence

from PySide6.QtCore import QEvent, QModelIndex, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QStandardItem, QStandardItemModel
from PySide6.QtWidgets import QApplication, QCompleter, QLineEdit, QListView, QWidget

from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.costs.bill import price_text
from designer.costs.list_rows import OtherRow
from designer.model.prices import MOST_COST_NAME_LENGTH, RowReference

_COMMITTING_KEYS = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Tab, Qt.Key.Key_Backtab})
_POSITION = Qt.ItemDataRole.UserRole
_VISIBLE_ROWS = 10
_LEAST_OFFERS_WIDTH = 720


class CostNameField(QLineEdit):
    """A text field that offers rows of the price list while the architect types.

    ``chosen`` is the row that was picked; None while the text is the architect's own.
    """

    row_clicked = Signal()

    def __init__(self, context: AppContext, rows: Sequence[OtherRow], currency: str, parent: QWidget) -> None:
        super().__init__(parent, maxLength=MOST_COST_NAME_LENGTH)
        self.chosen: RowReference | None = None
        self._rows = rows
        offers = QStandardItemModel(self)
        for position, row in enumerate(rows):
            item = QStandardItem(_offer_text(context, row, currency))
            item.setData(position, _POSITION)
            offers.appendRow(item)

        self.offers = QListView(uniformItemSizes=True)
        self.offers.setTextElideMode(Qt.TextElideMode.ElideMiddle)
        self.offers.setObjectName("completions")
        self.offers.setAccessibleName(context.text(msg("Services and other rows")))
        self.offers.setEditTriggers(QListView.EditTrigger.NoEditTriggers)
        self.offers.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._completer = QCompleter(offers, self)
        self._completer.setFilterMode(Qt.MatchFlag.MatchContains)
        self._completer.setCaseSensitivity(Qt.CaseSensitivity.CaseInsensitive)
        self._completer.setMaxVisibleItems(_VISIBLE_ROWS)
        self._completer.setWidget(self)
        self._completer.setPopup(self.offers)
        self.offers.installEventFilter(self)
        self.offers.clicked.connect(self._take_click)
        self.textEdited.connect(self.offer_rows)

    def offer_rows(self, text: str = "") -> None:
        if self._rows:
            self._completer.setCompletionPrefix(text.strip())
            place = self.rect()
            place.setWidth(max(place.width(), _LEAST_OFFERS_WIDTH))  # a reseller's descriptions are long
            self._completer.complete(place)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Make Enter and Tab commit the field at once, with the highlighted row if any.

        Qt would only close the list.
        """
        if isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress and event.key() in _COMMITTING_KEYS:
            self._choose(self.offers.currentIndex())
            QApplication.sendEvent(self, event)
            return True
        return super().eventFilter(watched, event)

    def _take_click(self, index: QModelIndex) -> None:
        self._choose(index)
        self.row_clicked.emit()

    def _choose(self, index: QModelIndex) -> None:
        if index.isValid():
            self.chosen = self._rows[index.data(_POSITION)].product.reference
        self.offers.hide()


def _offer_text(context: AppContext, row: OtherRow, currency: str) -> str:
    """Word a row with the client's price, such as "Consultant day · SVC-DAY · 1,080 EUR"."""
    price = price_text(row.price, currency) if row.price.is_entered else msg("no price yet")
    if row.is_rough:
        price = msg("≈\u00a0{amount}", amount=price)
    return " · ".join(filter(None, (row.product.name, row.product.part_number, context.text(price))))
