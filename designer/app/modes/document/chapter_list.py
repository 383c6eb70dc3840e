"""The list of the document's chapters: reorder, switch off, add, rename and remove."""

from collections.abc import Callable, Mapping

from PySide6.QtCore import QEvent, QObject, QSignalBlocker, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QAbstractItemView, QListWidget, QListWidgetItem, QToolButton, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.modes.document.chapter_marks import MARK, ChapterMark, MarkDelegate
from designer.app.modes.document.chosen_order import omitted_locally
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, ROW, hint_label, icon_button, named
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

_KEY = Qt.ItemDataRole.UserRole
_FLAGS = Qt.ItemFlag.ItemIsUserCheckable | Qt.ItemFlag.ItemIsEditable


class ChapterList(QWidget):
    """Shows one profile's chapters. Every change is an undoable command."""

    current_changed = Signal(str)
    """The list has changed; carries the current chapter's key."""
    picked = Signal(str)
    """The user went to this chapter."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._profile = context.settings.profile or Profile.HLD
        self._shown: object = None
        self._marks: Mapping[str, ChapterMark] = {}
        self._keys: dict[str, QToolButton] = {}
        self.list = named(QListWidget(), "documentChapters", context.text(msg("Document chapters")))
        self.list.setItemDelegate(MarkDelegate(self.list, context))
        self.list.installEventFilter(self)
        self.list.setDragDropMode(QAbstractItemView.DragDropMode.InternalMove)
        self.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.list.setFrameShape(QListWidget.Shape.NoFrame)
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
        self.list.model().rowsMoved.connect(self._store_rows)
        self.list.currentItemChanged.connect(self._on_picked)
        self.list.itemClicked.connect(self._on_picked)
        controller.document_changed.connect(self.refresh)
        controller.document_opened.connect(self.refresh)
        self.refresh()

    @property
    def current(self) -> str:
        """The current chapter's key."""
        return str(self.list.currentItem().data(_KEY)) if self.list.count() else ""

    def show_profile(self, profile: Profile) -> None:
        self._profile = profile
        self.refresh()

    def show_current(self, key: str) -> None:
        """Make a chapter the current one, if it is listed, without a signal."""
        for item in self._items():
            if item.data(_KEY) == key:
                with QSignalBlocker(self.list):
                    self.list.setCurrentItem(item)
        self._follow_current()

    def show_marks(self, marks: Mapping[str, ChapterMark]) -> None:
        self._marks = marks
        with QSignalBlocker(self.list):
            for item in self._items():
                mark = marks.get(item.data(_KEY))
                meaning = self._context.text(mark.meaning) if mark else ""
                item.setData(MARK, mark.role.value if mark else None)
                item.setData(Qt.ItemDataRole.AccessibleDescriptionRole, meaning)
                item.setToolTip(meaning)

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
        current, row = self._context.settings.chapter, max(0, self.list.currentRow())
        with QSignalBlocker(self.list):
            while self.list.count() > len(rows):
                self.list.takeItem(self.list.count() - 1)
            for at, (key, title, is_omitted) in enumerate(rows):
                item = self.list.item(at) if at < self.list.count() else QListWidgetItem(self.list)
                item.setFlags(item.flags() | _FLAGS)
                item.setSizeHint(QSize(0, ROW))
                item.setData(_KEY, key)
                item.setText(title)
                item.setCheckState(Qt.CheckState.Unchecked if is_omitted else Qt.CheckState.Checked)
            self.list.setCurrentRow(keys.index(current) if current in keys else min(row, len(keys) - 1))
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

    def _items(self) -> list[QListWidgetItem]:
        return [self.list.item(row) for row in range(self.list.count())]

    def _follow_current(self) -> None:
        self._context.settings.chapter = self.current
        row = self.list.currentRow()
        self.up.setEnabled(row > 0)
        self.down.setEnabled(row < self.list.count() - 1)
        self.remove.setEnabled(self.current.startswith(OWN_PREFIX))

    def _on_picked(self) -> None:
        self._follow_current()
        self.picked.emit(self.current)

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
            self._context.preferences.leave_out(self._controller.path, ())
        self._shown = None
        self._controller.run(ArrangeChapters(details.chapters, details.outlines))
        self.refresh()

    def _store_rows(self) -> None:
        items = self._items()
        order = [item.data(_KEY) for item in items]
        omitted = [item.data(_KEY) for item in items if item.checkState() is Qt.CheckState.Unchecked]
        self._store(arranged(self._details(), self._profile, order, omitted))

    def _on_item_changed(self, item: QListWidgetItem) -> None:
        key, title = item.data(_KEY), item.text()
        if title == self.title_of(key):
            self._store_rows()
            return
        details = self._details()
        self._store(details.with_text(details.text_of(key).evolve(title=title.strip()[:MAX_TITLE])))

    def _move(self, by: int) -> None:
        details = self._details()
        order = list(ordered_chapters(details, self._profile))
        row = self.list.currentRow()
        order.insert(row + by, order.pop(row))
        self._store(arranged(details, self._profile, order, omitted_chapters(details, self._profile)))

    def _add(self) -> None:
        details, key = with_own_chapter(self._details(), self._profile, "", self.current)
        self._store(details)
        self.list.setCurrentRow(ordered_chapters(details, self._profile).index(key))
        self._rename()

    def _rename(self) -> None:
        self.list.setFocus()
        if self.list.state() is not QAbstractItemView.State.EditingState:
            self.list.editItem(self.list.currentItem())

    def _remove(self) -> None:
        self._store(without_own_chapter(self._details(), self.current))
