"""The export dialog's count of open points, and its list of what to check."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from designer.app.dialogs.export.export_jobs import ExportReview
from designer.app.layouts import STRETCH, column, container, grows, row, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets import parts
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.ink import Role
from designer.report.handover.checklist import ChecklistItem, CheckPlace


class ReviewList(QWidget):
    """Always lists the architect's checklist. The design's open points are counted, and listed above it on demand."""

    check_asked = Signal(object, object)
    """The :class:`ChecklistItem`, and the :class:`ExportReview` that has it."""
    budget_asked = Signal()
    listed = Signal()
    """The list has other lines, and so wants another height."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._review: ExportReview | None = None
        self.open_points = parts.link_button(context, msg("The design has no open points."), self._list_items)
        self.open_points.setAutoDefault(False)
        self.open_points.setCheckable(True)
        self.state = parts.compact_label(context, Role.DIM)
        self._rows = column(margins=(12, 8), spacing=6)
        self.items = scroll_area(container(self._rows, "openItems"), framed=False)
        self.items.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setLayout(column(row(self.open_points, grows(self.state)), self.items, spacing=4))

    def show_review(self, review: ExportReview | None, *, is_reviewing: bool) -> None:
        self._review = review
        count = len(review.open_points) if review else 0
        state: Message | str = ""
        if is_reviewing:
            state = msg("Checking what is still open…")
        elif review is not None and not count:
            state = msg("The design has no open points.")
        self.state.setText(self._context.text(state))
        self.open_points.setText(self._context.text(msg_n("{n} open point", "{n} open points", count)))
        self.open_points.setVisible(count > 0)
        self._list_items()

    def fit(self, width: int, most_height: int) -> None:
        """Make the list as high as its lines, up to a height at which it scrolls."""
        wanted = self._rows.heightForWidth(width - 16)
        self.items.setFixedHeight(min(most_height, max(0, wanted)))
        self.updateGeometry()

    def _list_items(self) -> None:
        is_expanded = self.open_points.isChecked()
        self.open_points.setIcon(self._context.icon("chevron-down" if is_expanded else "chevron-right", Role.PRIMARY))
        parts.clear(self._rows)
        if (review := self._review) is not None:
            previous: QWidget = self.open_points
            for item in (*(review.open_points if is_expanded else ()), *review.checklist):
                for link in self._add_item(item, review):
                    self.setTabOrder(previous, link)
                    previous = link
        self.items.setVisible(self._rows.count() > 0)
        self.listed.emit()

    def _add_item(self, item: ChecklistItem, review: ExportReview) -> list[QPushButton]:
        """Add the item's line to the list, and return its links."""
        context = self._context
        icon, text = QLabel(), parts.compact_label(context)
        text.setText(context.text(item.text))
        icon_name = "alert-triangle" if item in review.open_points else "info-circle"
        icon.setPixmap(context.icons.pixmap(icon_name, Role.PENDING, parts.ICON))
        body = column(text, spacing=0)
        line = row(icon, grows(body), spacing=8)
        links = []
        if item.offers_budget:  # beside the text, this long link would leave it no room
            links.append(
                parts.secondary_button(
                    context, msg("Show an indicative budget (a price range) instead"), self.budget_asked.emit
                )
            )
            body.addLayout(row(links[-1], STRETCH))
        # Confirming a text for another variant would make it outdated in the project's own documents.
        if not (review.is_other_variant and item.place is CheckPlace.TEXTS):
            check = partial(self._ask_check, item, review)
            links.append(parts.secondary_button(context, msg_in("action", "Check"), check))
            line.addWidget(links[-1])
        self._rows.addLayout(line)
        for link in links:
            link.setProperty("kind", "link")
            link.setAccessibleDescription(text.text())
        return links

    def _ask_check(self, item: ChecklistItem, review: ExportReview) -> None:
        self.check_asked.emit(item, review)
