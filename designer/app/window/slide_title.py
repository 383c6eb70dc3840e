"""The line above each slide of a presentation: its title and its variant."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame

from designer.app.canvas.presenter import Presenter
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.layouts import grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.window.pages import Pages
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.views.view import View

_VIEWS = {View.OVERVIEW: msg("Overview"), View.NETWORK: msg("Network"), View.STORAGE: msg("Storage")}


class SlideTitle(QFrame):
    """Hidden above the film of all variants, which has its own title and names."""

    def __init__(self, controller: DocumentController, context: AppContext, pages: Pages, presenter: Presenter) -> None:
        super().__init__()
        self._controller, self._context, self._pages, self._presenter = controller, context, pages, presenter
        self.title, self.variant = ElidedLabel(), ElidedLabel()
        self.title.setFont(interface_font(18.0, Face.SEMIBOLD))
        self.variant.setFont(interface_font(15.0))
        self.variant.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.variant.setStyleSheet(f"color: #{context.ink[Role.DIM]};")
        ground, line = context.ink[Role.PANEL], context.ink[Role.LINE]
        self.setStyleSheet(f"SlideTitle {{ background: #{ground}; border-bottom: 1px solid #{line}; }}")
        self.setLayout(row(grows(self.title, 3), grows(self.variant, 2), margins=(24, 8), spacing=24))
        self.hide()
        for signal in (presenter.changed, pages.currentChanged, pages.subject_changed, controller.design_shown):
            signal.connect(self._follow)

    def _follow(self) -> None:
        texts = self._texts() if self._presenter.is_on else None
        self.setVisible(texts is not None)
        if texts is not None:
            title, variant = map(self._context.text, texts)
            self.title.setText(title[:1].upper() + title[1:])
            self.variant.setText(variant)

    def _texts(self) -> tuple[Message | str, Message | str] | None:
        mode, design, pages = self._controller.mode, self._controller.design, self._pages
        if design is None or mode in {Mode.REQUIREMENTS, Mode.DOCUMENT} or pages.plays_jointly:
            return None
        if mode is Mode.COMPARE:
            return msg("Comparison of the variants"), ""  # the columns name them
        title = pages.simulate.title if mode is Mode.SIMULATE else _VIEWS[pages.canvas.shown_view]
        return title, msg("Variant: {label}", label=design.label)
