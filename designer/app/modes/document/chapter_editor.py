"""The Markdown editor of one chapter. Text is committed when typing pauses."""

from PySide6.QtCore import QSignalBlocker, Qt, QTimer
from PySide6.QtWidgets import QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, grows, row
from designer.app.modes.document.chapter_list import ChapterList
from designer.app.modes.document.file_choice import ask_file
from designer.app.modes.document.markdown_area import MarkdownArea
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.parts import PADDING, hint_label, plain_label, push_button
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.authoring import SetChapterText
from designer.model.project_data.authoring import ChapterText, StoredImage, check_images_fit
from designer.report.chapter import Chapter

_PAUSE_MS = 400


class ChapterEditor(QWidget):
    """All typing until the focus leaves is one undo step."""

    def __init__(self, controller: DocumentController, context: AppContext, chapters: ChapterList) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._chapters = chapters
        self._images: dict[str, StoredImage] = {}  # outlives the project's, so that a cut reference can be pasted
        self._chapter = Chapter.SUMMARY.value
        self._stored = ""
        self._is_typed = False
        self._pause = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._pause.timeout.connect(self._store)
        self._title = plain_label(context, "", points=11.0, face=Face.SEMIBOLD, wrap=True)
        self.area = MarkdownArea(self._admit, context.text(msg("Caption")))
        self.area.setObjectName("document:markdown")
        self.area.setAccessibleName(context.text(msg("Chapter text in Markdown")))
        self.area.setPlaceholderText(context.text(msg("Your text for this chapter, in Markdown")))
        self.area.setFont(interface_font(9.5, Face.MONO))
        TextLimit(self.area, context, ChapterText, "markdown")
        syntax = msg("# Heading   **bold**   *italic*   `code`   - list   1. list   [link](https://…)   | table |")
        self.insert_image = push_button(context, msg("Insert image…"), self._ask_image)
        self.refusal = hint_label(context, role=Role.FAILED)
        self.refusal.hide()
        # Queued, because a drop ends with a text change, which hides the refusal.
        self.area.refused.connect(self._show_refusal, Qt.ConnectionType.QueuedConnection)
        head = row(grows(self._title), self.insert_image)
        self.setLayout(
            column(head, grows(self.area), self.refusal, hint_label(context, syntax), margins=PADDING, spacing=6)
        )
        self.area.textChanged.connect(self._on_typed)
        self.area.left.connect(self.commit)
        controller.open_field.wanted.connect(self.commit)
        controller.document_changed.connect(self._follow)
        controller.document_opened.connect(self._forget_images)
        controller.document_opened.connect(self._load)
        self._load()

    def show_chapter(self, chapter: str) -> None:
        if chapter != self._chapter:
            self.commit()
            self._chapter = chapter
            self._load()
        self._title.setText(self._chapters.title_of(chapter))

    def commit(self) -> None:
        """Store the text now and end the undo step."""
        self._store()
        if self.area.document().isModified():
            self._controller.break_merging()

    def _ask_image(self) -> None:
        path = ask_file(self, self._context, msg("Insert image"), msg("Images (*.png *.jpg *.jpeg)"))
        if path is not None:
            self.area.insert_file(path)
            self.area.setFocus()

    def _admit(self, image: StoredImage) -> None:
        self.commit()
        check_images_fit(tuple({*self._controller.project.document.images, image}))
        self._images[image.name] = image

    def _forget_images(self) -> None:
        self._images.clear()

    def _show_refusal(self, refusal: DesignerError) -> None:
        self.refusal.setText(self._context.text(refusal.message))
        self.refusal.show()

    def _command(self) -> SetChapterText:
        self._images |= {image.name: image for image in self._controller.project.document.images}
        return SetChapterText(self._chapter, self.area.text(), tuple(self._images.values()))

    def _on_typed(self) -> None:
        self.refusal.hide()
        self._is_typed = True
        self._pause.start()
        self._controller.open_field.hold(self._command())

    def _store(self) -> None:
        if self._is_typed:
            self._pause.stop()
            self._is_typed = False
            text = self.area.text()
            if text != self._stored:
                self._stored = text
                self._controller.run(self._command())
            self._controller.open_field.hold(None)

    def _follow(self) -> None:
        """Show an undone or redone text; other edits leave the typing alone."""
        details = self._controller.project.document
        if details.text_of(self._chapter).markdown != self._stored:
            self._load()
        self._title.setText(self._chapters.title_of(self._chapter))

    def _load(self) -> None:
        details = self._controller.project.document
        self.refusal.hide()
        self._pause.stop()
        self._is_typed = False
        self._stored = details.text_of(self._chapter).markdown
        with QSignalBlocker(self.area):
            self.area.setPlainText(self._stored)  # also clears the area's undo history of the previous chapter
        self._title.setText(self._chapters.title_of(self._chapter))
