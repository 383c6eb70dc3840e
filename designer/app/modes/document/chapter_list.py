"""The list of the document's chapters: reorder, switch off, add, rename and remove them, and go to their sections."""

from collections.abc import Callable, Mapping, Sequence

from PySide6.QtCore import QEvent, QObject, QSignalBlocker, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QAbstractItemView, QToolButton, QTreeWidgetItem, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.modes.document.chapter_marks import MARK, ChapterMark, MarkDelegate
from designer.app.modes.document.chapter_tree import KEY, PLACE, ChapterTree
from designer.app.modes.document.chosen_order import omitted_locally
from designer.app.modes.document.page_preview import Bookmark
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, hint_label, icon_button, named
from designer.base.texts import Message, msg
from designer.editing.commands.authoring import ArrangeChapters
from designer.model.project_data.authoring import MAX_TITLE, OWN_PREFIX
from designer.model.project_data.register import DocumentDetails
from designer.report.outline import (
    arranged,
    listed_title,
    omitted_chapters,
    ordered_chapters,
    with_own_chapter,
    without_own_chapter,
)
from designer.report.profile import Profile


class ChapterList(QWidget):
    """Shows one profile's chapters. Every change is an undoable command."""

    current_changed = Signal(str)
    """The list has changed; carries the current chapter's key."""
    picked = Signal(str)
    """The user went to this chapter."""
    section_picked = Signal(int, float)
    """The user went to the section on this page, so far from its top."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._profile = context.settings.profile or Profile.HLD
        self._shown: object = None
        self._marks: Mapping[str, ChapterMark] = {}
        self._contents: dict[str, list[Bookmark]] = {}
        """The heading and the sections of each chapter that the preview has."""
        self._keys: dict[str, QToolButton] = {}
        self.list = named(ChapterTree(context), "documentChapters", context.text(msg("Document chapters")))
        self.list.setItemDelegateForColumn(0, MarkDelegate(self.list, context))
        self.list.installEventFilter(self)
        self.add = self._tool("plus", msg("Add chapter"), "Ins", self._add)
        self.rename = self._tool("pencil", msg("Rename chapter"), "F2", self._rename)
        self.remove = self._tool("trash", msg("Remove chapter"), "Del", self._remove)
        self.up = self._tool("arrow-up", msg("Move chapter up"), "Ctrl+Up", lambda: self._move(-1))
        self.down = self._tool("arrow-down", msg("Move chapter down"), "Ctrl+Down", lambda: self._move(1))
        hint = hint_label(context, msg("Chapters without content are omitted automatically."))
        hint.setContentsMargins(PADDING, 6, PADDING, PADDING)
        bar = row(self.add, self.rename, self.remove, STRETCH, self.up, self.down, margins=(PADDING // 2, 4), spacing=2)
        self.setLayout(column(bar, grows(self.list), hint, spacing=0))
        self.list.itemChanged.connect(self._on_item_changed)
        self.list.reordered.connect(self._store_rows)
        self.list.itemDoubleClicked.connect(self._on_double_click)
        self.list.currentItemChanged.connect(self._on_picked)
        self.list.itemClicked.connect(self._on_picked)
        controller.document_changed.connect(self.refresh)
        controller.document_opened.connect(self.refresh)
        self.refresh()

    @property
    def current(self) -> str:
        """The current chapter's key."""
        chapter = self.list.current_chapter()
        return "" if chapter is None else str(chapter.data(0, KEY))

    def show_profile(self, profile: Profile) -> None:
        self._profile = profile
        self.refresh()

    def show_current(self, key: str) -> None:
        """Make a chapter the current one, if it is listed, without a signal."""
        for item in self._items():
            if item.data(0, KEY) == key != self.current:
                with QSignalBlocker(self.list):
                    self.list.setCurrentItem(item)
        self._follow_current()

    def show_marks(self, marks: Mapping[str, ChapterMark]) -> None:
        self._marks = marks
        with QSignalBlocker(self.list):
            for item in self._items():
                mark = marks.get(item.data(0, KEY))
                meaning = self._context.text(mark.meaning) if mark else ""
                item.setData(0, MARK, mark.role.value if mark else None)
                item.setData(0, Qt.ItemDataRole.AccessibleDescriptionRole, meaning)
                item.setToolTip(0, meaning)

    def show_contents(self, bookmarks: Sequence[Bookmark], place_of: Callable[[str], tuple[int, float] | None]) -> None:
        """Give each chapter its page and its sections. ``place_of`` finds a chapter's heading by its key."""
        keys = [item.data(0, KEY) for item in self._items()]
        key_at = {place_of(key): key for key in keys}
        self._contents = {}
        of_chapter: list[Bookmark] = []  # the cover and the table of contents belong to no chapter
        for bookmark in bookmarks:
            if key := key_at.get((bookmark.page, bookmark.down)):
                of_chapter = self._contents.setdefault(key, [])
            of_chapter.append(bookmark)
        self._fill_contents()

    def title_of(self, key: str) -> str:
        return self._context.text(listed_title(self._controller.project, self._profile, key))

    def refresh(self) -> None:
        details = self._controller.project.document
        keys = ordered_chapters(details, self._profile)
        omitted = omitted_chapters(details, self._profile) | omitted_locally(self._controller, self._context)
        rows = [(key, self.title_of(key), key in omitted) for key in keys]
        if rows == self._shown:
            return
        self._shown = rows
        current, row = self._context.settings.chapter, max(0, self._current_row())
        with QSignalBlocker(self.list):
            self.list.set_chapter_count(len(rows))
            for item, (key, title, is_omitted) in zip(self._items(), rows, strict=True):
                item.setData(0, KEY, key)
                item.setText(0, title)
                item.setCheckState(0, Qt.CheckState.Unchecked if is_omitted else Qt.CheckState.Checked)
            row = keys.index(current) if current in keys else min(row, len(keys) - 1)
            self.list.setCurrentItem(self._items()[row])
        self._fill_contents()
        self.show_marks(self._marks)
        self._follow_current()
        self.current_changed.emit(self.current)

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        """Give the list its keys ahead of the window's actions, which use the same ones for the diagram."""
        if not isinstance(event, QKeyEvent) or event.type() is QEvent.Type.KeyRelease:
            return False
        button = self._keys.get(QKeySequence(event.keyCombination()).toString().replace("Num+", ""))
        if button is None:
            return False
        event.accept()
        if event.type() is QEvent.Type.KeyPress:
            button.click()
        return True

    def _tool(self, icon: str, text: Message, keys: str, slot: Callable[[], None]) -> QToolButton:
        button = icon_button(self._context, icon, text, slot)
        button.setToolTip(f"{button.accessibleName()} ({keys})")
        self._keys[keys] = button
        return button

    def _items(self) -> list[QTreeWidgetItem]:
        return self.list.chapters()

    def _current_row(self) -> int:
        chapter = self.list.current_chapter()
        return -1 if chapter is None else self.list.indexOfTopLevelItem(chapter)

    def _fill_contents(self) -> None:
        with QSignalBlocker(self.list):
            for item in self._items():
                self.list.show_contents(item, self._contents.get(item.data(0, KEY), ()))

    def _follow_current(self) -> None:
        self._context.settings.chapter = self.current
        row = self._current_row()
        self.up.setEnabled(row > 0)
        self.down.setEnabled(row < self.list.topLevelItemCount() - 1)
        self.remove.setEnabled(self.current.startswith(OWN_PREFIX))

    def _on_picked(self) -> None:
        self._follow_current()
        self.picked.emit(self.current)
        item = self.list.currentItem()
        if item is not None and (place := item.data(0, PLACE)):
            self.section_picked.emit(*place)

    def _on_double_click(self, item: QTreeWidgetItem) -> None:
        if item.parent() is None:
            self._rename()

    def _details(self) -> DocumentDetails:
        """Return the details with any pending text, and with the omissions moved out of the preferences."""
        self._controller.open_field.take()
        details = self._controller.project.document
        if local := omitted_locally(self._controller, self._context):
            for profile in Profile:
                order = ordered_chapters(details, profile)
                details = arranged(details, profile, order, omitted_chapters(details, profile) | local)
        return details

    def _store(self, details: DocumentDetails) -> None:
        if self._controller.path is not None:
            self._context.preferences.forget_left_out(self._controller.path)
        self._shown = None
        self._controller.run(ArrangeChapters(details.chapters, details.outlines))
        self.refresh()

    def _store_rows(self) -> None:
        items = self._items()
        order = [item.data(0, KEY) for item in items]
        omitted = [item.data(0, KEY) for item in items if item.checkState(0) is Qt.CheckState.Unchecked]
        self._store(arranged(self._details(), self._profile, order, omitted))

    def _on_item_changed(self, item: QTreeWidgetItem) -> None:
        key, title = item.data(0, KEY), item.text(0)
        if title == self.title_of(key):
            self._store_rows()
            return
        details = self._details()
        self._store(details.with_text(details.text_of(key).evolve(title=title.strip()[:MAX_TITLE])))

    def _move(self, by: int) -> None:
        details = self._details()
        order = list(ordered_chapters(details, self._profile))
        row = self._current_row()
        order.insert(row + by, order.pop(row))
        self._store(arranged(details, self._profile, order, omitted_chapters(details, self._profile)))

    def _add(self) -> None:
        details, key = with_own_chapter(self._details(), self._profile, "", self.current)
        self._store(details)
        self.list.setCurrentItem(self._items()[ordered_chapters(details, self._profile).index(key)])
        self._rename()

    def _rename(self) -> None:
        self.list.setFocus()
        chapter = self.list.current_chapter()
        if chapter is not None and self.list.state() is not QAbstractItemView.State.EditingState:
            self.list.editItem(chapter, 0)

    def _remove(self) -> None:
        self._store(without_own_chapter(self._details(), self.current))
