"""Displays one page of the manual in the window's colours, with images scaled to fit."""

from collections.abc import Iterator

from PySide6.QtCore import Qt, QTimer, QUrl
from PySide6.QtGui import QImage, QResizeEvent, QTextCursor, QTextDocument, QTextFragment, QTextList
from PySide6.QtWidgets import QTextBrowser

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.assets.loader import manual_root
from designer.drawing.graphics.ink import Face, Role

_MARGIN = 20
_REFIT_MS = 50


class PageView(QTextBrowser):
    """Follows no link itself: the owner handles ``anchorClicked``."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.setOpenLinks(False)
        self.setTextInteractionFlags(Qt.TextInteractionFlag.TextBrowserInteraction)
        self.document().setUndoRedoEnabled(False)
        self.document().setDocumentMargin(_MARGIN)
        self.document().setDefaultStyleSheet(_style(context))
        self._refit = QTimer(self, singleShot=True, interval=_REFIT_MS)
        self._refit.timeout.connect(self._fit_images)

    def show_html(self, html: str, anchor: str) -> None:
        """Show the page, scrolled to the anchor if there is one."""
        self.setHtml(html)
        self._fit_images()
        self.document().size()  # completes the layout, so that the scroll range is final
        place = next((part.position() for part in self._fragments() if anchor in part.charFormat().anchorNames()), 0)
        cursor = QTextCursor(self.document())
        cursor.setPosition(place)
        self.setTextCursor(cursor)
        if place:
            self.scrollToAnchor(anchor)

    def find_next(self, words: str, *, back: bool = False) -> bool:
        """Select the next occurrence, wrapping around, and return whether there is one."""
        flags = QTextDocument.FindFlag.FindBackward if back else QTextDocument.FindFlag(0)
        edge = QTextCursor(self.document())
        edge.movePosition(QTextCursor.MoveOperation.End if back else QTextCursor.MoveOperation.Start)
        for start in (self.textCursor(), edge):
            match = self.document().find(words, start, flags)
            if not match.isNull():
                self.setTextCursor(match)
                return True
        return False

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._refit.start()

    def _fragments(self) -> Iterator[QTextFragment]:
        block = self.document().begin()
        while block.isValid():
            parts = block.begin()
            while not parts.atEnd():
                yield parts.fragment()
                parts += 1
            block = block.next()

    def _fit_images(self) -> None:
        """Shrink wide images smoothly; the text layout would scale them coarsely."""
        document, ratio = self.document(), self.devicePixelRatioF()
        for place in [part.position() for part in self._fragments() if part.charFormat().isImageFormat()]:
            cursor = QTextCursor(document)
            cursor.setPosition(place)
            within: QTextList | None = cursor.currentList()
            levels = cursor.blockFormat().indent() + (0 if within is None else within.format().indent())
            cursor.setPosition(place + 1, QTextCursor.MoveMode.KeepAnchor)
            shape = cursor.charFormat().toImageFormat()
            image = QImage(str(manual_root() / shape.name()))
            if image.isNull():
                continue
            # Leave room for a scroll bar, which may appear only because of this image.
            width = max(1, min(image.width(), self.width() - 4 * _MARGIN - int(levels * document.indentWidth())))
            scaled = image.scaledToWidth(round(width * ratio), Qt.TransformationMode.SmoothTransformation)
            document.addResource(QTextDocument.ResourceType.ImageResource, QUrl(shape.name()), scaled)
            shape.setWidth(width)
            shape.setHeight(width * image.height() / image.width())
            cursor.setCharFormat(shape)


def _style(context: AppContext) -> str:
    ink, mono = context.ink, interface_font(face=Face.MONO).family()
    return f"""
        a {{ color: #{ink[Role.PRIMARY]}; text-decoration: none; }}
        h1, h2, h3, h4 {{ font-weight: 600; margin-top: 20px; margin-bottom: 6px; }}
        h1 a, h2 a, h3 a, h4 a {{ color: #{ink[Role.TEXT]}; }}
        p {{ margin-top: 8px; margin-bottom: 8px; }}
        li {{ margin-bottom: 4px; }}
        code, pre {{ font-family: "{mono}"; }}
        pre {{ white-space: pre-wrap; margin: 0; }}
        table {{ border-collapse: collapse; margin: 8px 4px 8px 0; }}
        th, td {{ border: 1px solid #{ink[Role.LINE]}; }}
        th {{ font-weight: 600; text-align: left; }}
        th, td.code {{ background-color: #{ink[Role.GRID]}; }}
    """
