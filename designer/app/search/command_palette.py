"""The command palette: fuzzy search over actions, elements, variants and problems, in either language."""

import unicodedata
from collections.abc import Callable, Iterable
from difflib import get_close_matches
from itertools import takewhile

from msgspec import Struct
from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QIcon, QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QLineEdit, QTreeWidget, QTreeWidgetItem, QWidget
from shiboken6 import isValid

from designer.app.layouts import column
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.item_views import set_up_two_columns
from designer.app.widgets.parts import named, styled_label
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role

_OWN_KEYS = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Escape})
_MAX_RESULTS = 60
_SUBSEQUENCE_SCORE = 400
_WIDTH, _HEIGHT = 560, 400
_NEAREST, _MIN_SIMILARITY = 8, 0.7


class PaletteEntry(Struct, frozen=True):
    """A search result. ``search`` is the folded text to match; ``reason`` explains why it is disabled."""

    text: str
    search: str
    run: Callable[[], object]
    note: str = ""
    icon: QIcon | None = None
    reason: str = ""
    element: str = ""
    """The id of the element it navigates to; empty for other entries."""
    is_term: bool = False
    """Whether it only explains a term of the glossary."""


def folded(text: str) -> str:
    """Remove case and accents, so that ``prilis`` finds ``příliš``."""
    plain = unicodedata.normalize("NFKD", text)
    return "".join(char for char in plain if not unicodedata.combining(char)).casefold()


def score(needle: str, hay: str) -> int | None:
    """Score a fuzzy match of two folded strings: lower is better, None is no match.

    A match at a word start ranks first, then a substring, then all words, then a subsequence of letters.
    """
    if not needle:
        return 0
    at = hay.find(needle)
    if at >= 0:
        return at if at == 0 or not hay[at - 1].isalnum() else 100 + at
    words = needle.split()
    if len(words) > 1 and all(word in hay for word in words):
        return 200
    position, gaps = 0, 0
    for letter in needle.replace(" ", ""):
        index = hay.find(letter, position)
        if index < 0:
            return None
        gaps += index - position
        position = index + 1
    return _SUBSEQUENCE_SCORE + gaps if gaps < 3 * len(needle) else None


def matching(typed: str, entries: Iterable[PaletteEntry]) -> list[PaletteEntry]:
    """Return the matching entries, best first, in a stable order.

    Enter must not run another command instead of the one named. An entry therefore comes first if its full name was
    typed. Any other disabled one follows the enabled ones but precedes subsequence matches. Glossary terms follow
    the other enabled entries that match every word.
    """
    needle = folded(typed.strip())
    ranked = [(rank, entry) for entry in entries if (rank := score(needle, entry.search)) is not None]
    ranked.sort(
        key=lambda match: (
            not _is_named(match[1], needle),
            match[0] >= _SUBSEQUENCE_SCORE,
            bool(match[1].reason),
            match[1].is_term and match[0] < _SUBSEQUENCE_SCORE,
            match[0],
        )
    )
    return [entry for _, entry in ranked[:_MAX_RESULTS]]


def _is_named(entry: PaletteEntry, needle: str) -> bool:
    """Whether ``needle`` is the entry's full name in either language."""
    return needle in (name.removesuffix("...") for name in entry.search.split(" · "))


def nearest(typed: str, entries: Iterable[PaletteEntry]) -> list[PaletteEntry]:
    """Return the entries whose words are closest to a mistyped query."""
    pool = list(entries)
    known = sorted({word for entry in pool for word in entry.search.split()})
    close = [get_close_matches(word, known, n=2, cutoff=_MIN_SIMILARITY) for word in folded(typed).split()]
    wanted = {word for words in close for word in words}
    return [entry for entry in pool if wanted & set(entry.search.split())][:_NEAREST]


class CommandPalette(QFrame):
    """A popup: Enter runs, Ctrl+Enter runs and stays open, Alt+Enter shows in the tree, Tab completes."""

    outdated = Signal()
    """An entry was run and the palette stays open, so its entries need refreshing."""
    tree_asked = Signal(str)
    """The id of an element to be shown in the tree."""

    def __init__(self, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent)
        self._window = parent
        self.setObjectName("popup")
        self._context = context
        self._entries: list[PaletteEntry] = []
        self._shown: list[PaletteEntry] = []
        self._recent: list[str] = []
        self._previous_focus: QWidget | None = None
        self.sought = ""
        """The query at the time an entry was last run."""
        self._field = named(QLineEdit(), "palette-field", context.text(msg("Search or run…")))
        self._field.setPlaceholderText(context.text(msg("Search for an element or command")))
        self._no_matches = styled_label(role="dim")
        self._list = named(QTreeWidget(), "palette-list", context.text(msg("Search results")))
        set_up_two_columns(self._list)
        self._list.setMinimumHeight(1)  # or a short list pushes the widgets above it together
        self._list.setRootIsDecorated(False)
        self._list.setUniformRowHeights(True)
        self._list.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setLayout(column(self._field, self._no_matches, self._list, margins=8, spacing=6))
        self._field.textChanged.connect(self._search)
        self._field.installEventFilter(self)
        self._list.itemClicked.connect(self._run_clicked)
        self.hide()

    @property
    def field(self) -> QLineEdit:
        return self._field

    @property
    def shown(self) -> tuple[str, ...]:
        """The texts of the current results, best first."""
        return tuple(entry.text for entry in self._shown)

    def open_with(self, entries: Iterable[PaletteEntry], typed: str = "") -> None:
        """Open at the top centre of the window with these entries."""
        self._entries = sorted(entries, key=self._recency)
        focus = QApplication.focusWidget()
        if focus is not self._field:
            self._previous_focus = focus
        window = self._window
        width = min(_WIDTH, window.width() - 40)
        self.setGeometry((window.width() - width) // 2, 56, width, min(_HEIGHT, window.height() - 120))
        self._field.setText(typed)
        self._search(typed)
        self.show()
        self.raise_()
        self._field.setFocus(Qt.FocusReason.ShortcutFocusReason)

    def set_entries(self, entries: Iterable[PaletteEntry]) -> None:
        """Replace the entries, keeping the query and the selected result."""
        row = self._row()
        chosen = self._shown[row].text if row >= 0 else ""
        order = {entry.text: place for place, entry in enumerate(self._entries)}
        self._entries = sorted(entries, key=lambda entry: order.get(entry.text, len(order)))
        self._search(self._field.text())
        self._select_row(self.shown.index(chosen) if chosen in self.shown else 0)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Navigate the list from the search field; close when the field loses focus."""
        if isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress:
            return self._key(event)
        if isinstance(event, QKeyEvent) and event.key() in _OWN_KEYS:
            event.accept()  # the window has shortcuts of its own on Alt+Enter and Escape
            return True
        if event.type() is QEvent.Type.FocusOut and self.isVisible():
            self.hide()
        return super().eventFilter(watched, event)

    def _key(self, event: QKeyEvent) -> bool:
        row, last = self._row(), self._list.topLevelItemCount() - 1
        match event.key():
            case Qt.Key.Key_Escape:
                self._dismiss()
            case Qt.Key.Key_Tab:
                self._complete(row)
            case Qt.Key.Key_Down:
                self._select_row(min(row + 1, last))
            case Qt.Key.Key_Up:
                self._select_row(max(row - 1, 0))
            case Qt.Key.Key_PageDown:
                self._select_row(min(row + 10, last))
            case Qt.Key.Key_PageUp:
                self._select_row(max(row - 10, 0))
            case Qt.Key.Key_Return | Qt.Key.Key_Enter:
                self._activate(row, event.modifiers())
            case _:
                return False
        return True

    def _complete(self, row: int) -> None:
        """Complete the query to the longest word prefix shared by results that start like the selected one."""
        if row >= 0:
            chosen, typed = self._shown[row].text, self._field.text()
            alike = [text.split() for text in self.shown if text.split()[:1] == chosen.split()[:1]]
            agreed = takewhile(lambda words: len(set(words)) == 1, zip(*alike, strict=False))
            shared = "".join(f"{words[0]} " for words in agreed)
            self._field.setText(shared if len(alike) > 1 and len(shared) > len(typed) else chosen)
            self._select_row(self.shown.index(chosen) if chosen in self.shown else 0)

    def _activate(self, row: int, held: Qt.KeyboardModifier) -> None:
        element = self._shown[row].element if 0 <= row < len(self._shown) else ""
        if held & Qt.KeyboardModifier.AltModifier and element:
            self._dismiss()
            self.tree_asked.emit(element)
        else:
            self._run(row, stays=bool(held & Qt.KeyboardModifier.ControlModifier))

    def _search(self, typed: str) -> None:
        matches = matching(typed, self._entries)
        self._shown = matches or nearest(typed, self._entries)
        self._list.clear()
        self._no_matches.setVisible(not matches)
        self._list.setVisible(bool(self._shown))
        text = msg("No matches for “{typed}”. Closest results:", typed=typed)
        self._no_matches.setText(
            self._context.text(text if self._shown else msg("No matches for “{typed}”.", typed=typed))
        )
        for entry in self._shown:
            item = QTreeWidgetItem(self._list, [entry.text, _shortened(entry.reason or entry.note)])
            item.setToolTip(0, entry.text)
            item.setForeground(1, self._context.colour(Role.FAINT))
            item.setTextAlignment(1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            item.setFirstColumnSpanned(not item.text(1))  # a title without a note may use both columns
            if entry.icon is not None:
                item.setIcon(0, entry.icon)
            if entry.reason:
                item.setForeground(0, self._context.colour(Role.FAINT))
                item.setToolTip(0, entry.reason)
        self._select_row(0)
        rows = len(self._shown) * (self._list.sizeHintForRow(0) + 1)
        head = 60 if matches else 66 + self._no_matches.sizeHint().height()
        self.resize(self.width(), min(_HEIGHT, self._window.height() - 120, rows + head))

    def _row(self) -> int:
        item = self._list.currentItem()
        return -1 if item is None else self._list.indexOfTopLevelItem(item)

    def _select_row(self, row: int) -> None:
        item = self._list.topLevelItem(row)
        if item is not None:
            self._list.setCurrentItem(item)
            entry = self._shown[row]  # focus stays in the field, so announce what Enter would run
            announce(self._field, ", ".join(filter(None, (entry.text, entry.reason or entry.note))))
        elif not self._shown:
            announce(self._field, self._no_matches.text())

    def _run_clicked(self, item: QTreeWidgetItem) -> None:
        self._run(self._list.indexOfTopLevelItem(item), stays=False)

    def _run(self, row: int, *, stays: bool) -> None:
        if not 0 <= row < len(self._shown) or self._shown[row].reason:
            return
        entry = self._shown[row]
        self._recent = [entry.text, *(text for text in self._recent if text != entry.text)][:20]
        self.sought = self._field.text()
        if not stays:
            self._dismiss()
        entry.run()
        if stays and isValid(self) and self.isVisible():
            self.outdated.emit()

    def _dismiss(self) -> None:
        """Close and restore the previous focus, so that canvas keys work again."""
        self.hide()
        former, self._previous_focus = self._previous_focus, None
        has_former = former is not None and isValid(former) and former.isVisible()
        (former if former is not None and has_former else self._window).setFocus(Qt.FocusReason.OtherFocusReason)

    def _recency(self, entry: PaletteEntry) -> int:
        return self._recent.index(entry.text) if entry.text in self._recent else len(self._recent)


def _shortened(note: str, most: int = 44) -> str:
    return note if len(note) <= most else note[: most - 1].rstrip() + "…"
