"""Lists the held-back rows of the project's price list with their reasons, and confirms those that are ticked."""

from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, grows
from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import compact_label
from designer.base.texts import capitalised, msg
from designer.editing.commands.prices import SetPriceList
from designer.editing.revision.price_lists import product_size_text, product_text
from designer.editing.undo.macro import MacroCommand
from designer.importing.price_list.doubts import doubt_text
from designer.model.prices import HeldBackProduct, ProductList

_SIZE = (1240, 400)
_COLUMNS = ((msg("Product"), 300), (msg("Read as"), 270), (msg("Reason"), 0))
_ADVICE = msg(
    "These rows are neither chosen nor used for estimates. Tick those that are right as they were read. "
    "To correct a row, load the list again."
)


class HeldBackDialog(Dialog):
    """The dialog in which doubtful rows of the price list are ticked and confirmed, as one undo step."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent, "heldBackRows", context.text(msg("Held-back rows")), _SIZE)
        self._controller = controller
        self._context = context
        self._list = controller.project.prices.product_list or ProductList()
        self._ticked: set[int] = set()

        advice = compact_label(context)
        advice.setText(context.text(_ADVICE))
        self.rows = CheckList(context, msg("Held-back rows"), _COLUMNS)
        rows = [self._row(position, held) for position, held in enumerate(self._list.held_back)]
        self.rows.show_rows(rows, unticked={row.key for row in rows})
        self.rows.setCurrentIndex(self.rows.model().index(0, 0))
        self.buttons = ButtonBox(self, context, msg("Confirm"), self._confirm)
        self.buttons.main.setEnabled(False)
        self.setLayout(column(advice, grows(self.rows), self.buttons, margins=16, spacing=12))
        self.rows.ticked.connect(self._tick)

    def _row(self, position: int, held: HeldBackProduct) -> FactRow:
        size = held.product.size
        reason = capitalised(doubt_text(held.doubt, size.kind))
        texts = map(self._context.text, (product_text(held.product), product_size_text(size), reason))
        return FactRow(tuple(FactCell(text, hint=text) for text in texts), str(position))

    def _tick(self, key: str, is_ticked: bool) -> None:
        if is_ticked:
            self._ticked.add(int(key))
        else:
            self._ticked.discard(int(key))
        self.buttons.main.setEnabled(bool(self._ticked))

    def _confirm(self) -> None:
        rows = [self._list.held_back[position] for position in sorted(self._ticked)]
        edit = SetPriceList(self._list.with_confirmed(rows))
        self._controller.run(MacroCommand((edit,), msg("Confirm rows of the price list")))
        self.accept()
