"""The Text tab: the one place where the architect writes."""

from collections.abc import Sequence
from functools import partial
from itertools import pairwise, zip_longest

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QPushButton, QWidget

from designer.app.document.document_controller import DocumentChange, DocumentController
from designer.app.layouts import STRETCH, aligned, column, grows, scroll_area, stack
from designer.app.modes.document.chapter_list import ChapterList
from designer.app.modes.document.wording.chapter_editor import ChapterEditor
from designer.app.modes.document.wording.passage_editor import PassageEditor
from designer.app.modes.document.wording.shown_passages import ShownPassages
from designer.app.modes.document.wording.slide_forms import SlideForms
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, Scrolled, link_button, separator
from designer.base.texts import Message, msg
from designer.report.chapter import Chapter
from designer.report.wording.names import SLIDES, chapter_of_text, chapter_text_name, name_in_document
from designer.report.wording.states import PassageState

_ON_RISKS = ("summary/risk", "summary/other-risks", "summary/outcomes", chapter_text_name(Chapter.SUMMARY))
"""How the names begin beside which the risks can be chosen."""


class TextPanel(QWidget):
    """Shows what ``name`` stands for: a passage, a chapter's text, or ``SLIDES`` for the slides' remaining texts."""

    moved = Signal(str)
    """A link of the panel has led to this name, which the preview should show."""
    risks_asked = Signal()
    escaped = Signal()

    def __init__(self, controller: DocumentController, context: AppContext, chapters: ChapterList) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._chapters = chapters
        self.passages = ShownPassages()
        self.name = chapter_text_name(chapters.current)
        self._build()
        chapters.current_changed.connect(self._follow_chapter)
        controller.document_changed.connect(self._follow_project)
        controller.document_opened.connect(self._forget)
        self._refresh()

    @property
    def place(self) -> str:
        """The name that the preview marks: for a slide's passage, that of its long form."""
        return self.passages.place_of(self.name)

    def show_passages(self, states: Sequence[PassageState]) -> None:
        """Take the passages of a new document. What is being typed stays, unless its passage has gone."""
        passages = ShownPassages(states)
        place = passages.place_of(self.name)
        wanted = (passages.get(place), *passages.short_forms(place))
        for editor, state in zip_longest(self._editors(), wanted):
            if editor is not None and not editor.shows(state):
                editor.editor.commit()
        self.passages = passages
        self.passages.follow(self._controller.project.document)
        self._refresh(keeps_typing=True)

    def select(self, name: str) -> None:
        """Show a passage or a chapter's text. For a passage that the document lacks, show its chapter's text."""
        if self.passages.place_of(name) != self.place:
            self.commit()
            self._scroll.verticalScrollBar().setValue(0)
        self.name = name
        self._chapters.show_current(self.passages.chapter_of(name))
        self._refresh()

    def commit(self) -> None:
        self.chapter.editor.commit()
        for editor in self._editors():
            editor.editor.commit()

    def take_focus(self) -> None:
        """Focus what the architect most likely wants to change or to decide."""
        if chapter_of_text(self.name):
            self.chapter.editor.area.setFocus()
            return
        shown = [editor for editor in self._editors() if editor.state is not None]
        chosen = next((editor for editor in shown if editor.state and editor.state.name == self.name), shown[0])
        chosen.take_focus()
        QTimer.singleShot(0, self, partial(self._scroll.ensureWidgetVisible, chosen, 0, 0))  # once it is laid out

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.commit()
            self.escaped.emit()
        else:
            super().keyPressEvent(event)

    def _build(self) -> None:
        controller, context = self._controller, self._context
        self.chapter = ChapterEditor(controller, context)
        self.chapter.setContentsMargins(PADDING, PADDING, PADDING, 0)
        self.passage = PassageEditor(controller, context)
        self.passage.editor.area.setObjectName("document:passage")
        self.passage.decided.connect(self.passage.take_focus)
        self.slides = SlideForms(controller, context)
        self.slides.editor_added.connect(self._adopt)
        self.slides.confirmed.connect(self.take_focus)
        editors = column(self.passage, self.slides, STRETCH, margins=PADDING, spacing=12)
        self._scroll = scroll_area(Scrolled(editors))
        self._scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._pages = stack(self.chapter, self._scroll)
        self.risks_link = link_button(context, msg("Choose the risks…"), self.risks_asked)
        self.next_link = link_button(context, msg("Next to check ({n})", n=0), self._go_to_next_to_check)
        self.hidden_link = link_button(context, msg("Hidden in this chapter ({n})", n=0), self._go_to_next_hidden)
        self.chapter_link = link_button(context, msg("Add text to this chapter"), self._go_to_chapter_text)
        self.slides_link = link_button(context, msg("Edit texts used only on slides"), partial(self._go_to, SLIDES))
        # Next to check is last, so that it stays under the pointer while the other links come and go.
        links = (self.risks_link, self.slides_link, self.chapter_link, self.hidden_link, self.next_link)
        foot = column(*(aligned(link, Qt.AlignmentFlag.AlignLeft) for link in links), margins=(PADDING, 6), spacing=0)
        self._line = separator(context)
        self.setLayout(column(grows(self._pages), self._line, foot, spacing=0))

    def _adopt(self, editor: PassageEditor) -> None:
        """Qt puts a widget that is made later at the end of the window's tab order."""
        editor.decided.connect(editor.take_focus)
        before = self._editors()[-2]
        last = self.slides.card.keep if before is self.passage else before.show_link
        for first, second in pairwise((last, *editor.tab_stops())):
            self.setTabOrder(first, second)

    def _editors(self) -> list[PassageEditor]:
        return [self.passage, *self.slides.editors]

    def _follow_chapter(self, chapter: str) -> None:
        if chapter_of_text(self.name):
            self.select(chapter_text_name(chapter))

    def _follow_project(self, change: DocumentChange) -> None:
        if change.after.document != change.before.document:
            self.passages.follow(change.after.document)
            self._refresh()

    def _forget(self) -> None:
        self.passages = ShownPassages()
        self._refresh()

    def _refresh(self, *, keeps_typing: bool = False) -> None:
        state, short_forms = self.passages.get(self.place), self.passages.short_forms(self.place)
        shows_chapter_text = state is None and not short_forms
        if shows_chapter_text:
            chapter = self._chapters.current
            self.name = chapter_text_name(chapter)
            self.chapter.show_chapter(chapter, self._chapters.title_of(chapter))
        self.passage.show_state(state, keeps_typing=keeps_typing)
        self.slides.show_states(short_forms, keeps_typing=keeps_typing)
        self._pages.setCurrentWidget(self.chapter if shows_chapter_text else self._scroll)
        self._line.setVisible(not shows_chapter_text)
        self._show_links()
        self._chapters.show_marks(self.passages.chapter_marks(self._controller.project.document))

    def _show_links(self) -> None:
        chapter = self.passages.chapter_of(self.name)
        to_check, hidden = self.passages.to_check(), self.passages.hidden_in(chapter)
        has_text = bool(self._controller.project.document.text_of(self._chapters.current).markdown)
        is_chapter_text = chapter_of_text(self.name) is not None
        has_document = bool(self.passages.in_reading_order())
        self.risks_link.setVisible(has_document and name_in_document(self.place).startswith(_ON_RISKS))
        self._show_link(self.next_link, msg("Next to check ({n})", n=len(to_check)), is_shown=bool(to_check))
        hidden_text = msg("Hidden in this chapter ({n})", n=len(hidden))
        self._show_link(self.hidden_link, hidden_text, is_shown=bool(hidden) and chapter != SLIDES)
        chapter_text = msg("Edit your text in this chapter") if has_text else msg("Add text to this chapter")
        is_listed = chapter == self._chapters.current
        self._show_link(self.chapter_link, chapter_text, is_shown=is_listed and not is_chapter_text)
        is_beside_slides = bool(self.passages.short_forms(self.place)) and self.place != SLIDES
        has_other_slides = bool(self.passages.short_forms(SLIDES))
        self.slides_link.setVisible(has_other_slides and (is_beside_slides or is_chapter_text))

    def _show_link(self, link: QPushButton, text: Message, *, is_shown: bool) -> None:
        link.setText(self._context.text(text))
        link.setVisible(is_shown)

    def _go_to_next_to_check(self) -> None:
        self.commit()
        if to_check := self.passages.to_check():
            self._go_to(self.passages.next_of(to_check, self.name).name)

    def _go_to_next_hidden(self) -> None:
        self.commit()
        if hidden := self.passages.hidden_in(self.passages.chapter_of(self.name)):
            self._go_to(self.passages.next_of(hidden, self.name).name)

    def _go_to_chapter_text(self) -> None:
        self._go_to(chapter_text_name(self._chapters.current))

    def _go_to(self, name: str) -> None:
        self.select(name)
        self.take_focus()
        self.moved.emit(self.place)
