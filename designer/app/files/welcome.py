"""The welcome page: three ways to begin, the examples, the lessons, the recent projects and the recovery banner."""

from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, Qt, QUrl, Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QKeyEvent, QShowEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QFrame,
    QGridLayout,
    QHBoxLayout,
    QListWidget,
    QListWidgetItem,
    QMenu,
    QScrollArea,
    QSizePolicy,
    QVBoxLayout,
    QWidget,
)

from designer.app.files.sample_cards import sample_card
from designer.app.files.thumbnails import THUMBNAIL, Thumbnails
from designer.app.layouts import LEFT, STRETCH, aligned, column, extend, grid, grows, row
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.widgets.design_card import DesignCard
from designer.app.widgets.parts import (
    PADDING,
    UNIT,
    Panel,
    Scrolled,
    filter_field,
    named,
    page_style,
    plain_label,
    push_button,
    section_head,
)
from designer.assets.loader import resource_path
from designer.assets.samples import EXAMPLES, INVENTORY, LESSONS, Sample
from designer.base.texts import Message, msg, msg_n
from designer.drawing.graphics.ink import Face, Role
lazy from designer.app.dialogs.new_cluster import NewClusterDialog

_PATH = Qt.ItemDataRole.UserRole
_FEW = 4
"""Up to this many recent projects, the filter is hidden until the user types."""
_ENTER = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter})
_EXAMPLE_COLUMNS = 3
_RECENT_WIDTH = 260
_LARGEST_PAGE = (1760, 900)


class WelcomePage(QWidget):
    """Shown while no project is open. Reports every choice as a signal."""

    new_requested = Signal(object)
    """The wizard's :class:`Project`, or None for an empty project."""
    open_requested = Signal()
    path_requested = Signal(str)
    """A recent project to open."""
    dropped = Signal(list)
    """Paths of dropped files of any type."""
    import_requested = Signal()
    inventory_requested = Signal(str)
    """The path of the sample inventory."""
    sample_requested = Signal(str)
    """The name of a sample."""
    tour_requested = Signal()
    recovery_requested = Signal(str)
    """What to do with recovered work: ``restore``, ``compare`` or ``discard``."""
    discarded_requested = Signal()
    """Requests the list of discarded work."""
    shown = Signal()

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._thumbnails = Thumbnails(context)
        self._is_recent_stale = False
        self.setObjectName("modePage")
        self.setStyleSheet(page_style(context))
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.setAcceptDrops(True)
        self._banner = self._build_banner()
        self._scroll = QScrollArea()
        self._scroll.setObjectName("onGround")
        self._scroll.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._scroll.setWidgetResizable(True)
        self._scroll.setFrameShape(QFrame.Shape.NoFrame)
        self.setLayout(column(self._banner, grows(self._scroll), spacing=0))

    def showEvent(self, event: QShowEvent) -> None:
        """Build the content lazily, so that starting with a file skips it."""
        super().showEvent(event)
        self.build()
        if self._is_recent_stale:
            self.show_recent()
        self.shown.emit()

    def build(self) -> None:
        """Build the cards and lists, once."""
        if self._scroll.widget() is not None:
            return
        context = self._context
        body = QWidget()
        body.setMaximumSize(*_LARGEST_PAGE)
        inside = Scrolled(row(body, margins=(2 * PADDING, PADDING)))
        inside.setObjectName("modePage")
        head = self._build_head()
        starts = self._build_starts()
        examples = column(section_head(context, msg("Example projects")), grows(self._build_examples()), spacing=UNIT)
        examples_and_recent = row(grows(examples, 4), grows(self._build_recent()), spacing=4 * UNIT)
        self.lessons = [self._sample_card(sample) for sample in LESSONS]
        lesson_cards = row(*map(grows, self.lessons), spacing=PADDING)
        lessons = column(section_head(context, msg("Lessons, step by step")), lesson_cards, spacing=UNIT)
        body.setLayout(column(head, starts, grows(examples_and_recent), lessons, spacing=PADDING))
        for card in body.findChildren(DesignCard):
            card.installEventFilter(self)
        self._scroll.setWidget(inside)  # this shows the cards, and only a shown card takes the focus
        context.preferences.changed.connect(self._on_preference)
        self.show_recent()

    def focus_default(self) -> None:
        """Focus the first example."""
        self.build()
        self.examples[0].setFocus(Qt.FocusReason.OtherFocusReason)

    def set_recovered(self, name: str) -> None:
        """Show the recovery banner for ``name``; an empty name hides it."""
        self._banner.setVisible(bool(name))
        self._banner_text.setText(self._context.text(msg("Unsaved work on {name} can be restored.", name=name)))

    def offer_discarded(self, *, offered: bool) -> None:
        """Show or hide the button for discarded work."""
        self.build()
        self.discarded.setVisible(offered)

    def show_recent(self) -> None:
        """List the recent projects, marking missing files."""
        self._is_recent_stale = False
        chosen = self.recent.currentItem().data(_PATH) if self.recent.currentRow() >= 0 else None
        self.recent.clear()
        now = datetime.now(tz=UTC)
        for text in self._context.preferences.listed:
            self.recent.addItem(self._recent_item(Path(text), now))
            if text == chosen:
                self.recent.setCurrentRow(self.recent.count() - 1)
        self._filter_recent(self.recent_filter.text())

    # Building

    def _build_banner(self) -> QFrame:
        banner = QFrame()
        banner.setObjectName("notice")
        banner.setProperty("tone", "warning")
        self._banner_text = plain_label(self._context, "", face=Face.MEDIUM)
        line = row(self._banner_text, STRETCH, margins=(2 * PADDING, 6, PADDING, 6))
        banner.setLayout(line)
        for text, choice, accent in (
            (msg("Restore"), "restore", True),
            (msg("Compare…"), "compare", False),
            (msg("Discard"), "discard", False),
        ):
            button = push_button(self._context, text, partial(self.recovery_requested.emit, choice), accent=accent)
            button.setObjectName(f"recovery:{choice}")
            line.addWidget(button)
        banner.hide()
        return banner

    def _build_head(self) -> QHBoxLayout:
        title = plain_label(self._context, "Geocluster Designer", points=18, face=Face.SEMIBOLD)
        self.tour = push_button(self._context, msg("Guided tour"), self.tour_requested, icon="flag")
        self.open = push_button(self._context, msg("Open…"), self.open_requested, icon="folder-open")
        return row(grows(title), self.tour, self.open, spacing=2 * UNIT)

    def _build_starts(self) -> QHBoxLayout:
        context = self._context
        self.empty = DesignCard(context, msg("Draw a cluster"), msg("on an empty canvas"))
        self.empty.setObjectName("start:empty")
        self.empty.clicked.connect(partial(self.new_requested.emit, None))
        self.inventory = DesignCard(context, msg("Import an inventory"), msg("from RVTools or a list of VMs"))
        self.inventory.clicked.connect(self.import_requested)
        self.generate = DesignCard(context, msg("Answer a few questions"), msg("in the new cluster wizard"))
        self.generate.clicked.connect(self._generate)
        return row(grows(self.empty), grows(self.inventory), grows(self.generate), spacing=PADDING)

    def _sample_card(self, sample: Sample) -> DesignCard:
        card = sample_card(self._context, sample)
        card.clicked.connect(partial(self.sample_requested.emit, sample.name))
        return card

    def _build_examples(self) -> QGridLayout:
        self.examples = [self._sample_card(sample) for sample in EXAMPLES]
        # The first example is the one to begin with, and takes two cells.
        cells = grid(spacing=(PADDING, PADDING), shares=(1,) * _EXAMPLE_COLUMNS)
        cells.addWidget(self.examples[0], 0, 0, 1, 2)
        for cell, card in enumerate(self.examples[1:], start=2):
            cells.addWidget(card, *divmod(cell, _EXAMPLE_COLUMNS))
        for line in range(cells.rowCount()):
            cells.setRowStretch(line, 1)
        return cells

    def _build_recent(self) -> QVBoxLayout:
        panel = Panel()
        panel.setMinimumWidth(_RECENT_WIDTH)
        self.recent_filter = filter_field(self._context, msg("Filter the recent projects"))
        self.recent_filter.textChanged.connect(self._filter_recent)
        self.recent_filter.installEventFilter(self)
        self.recent = named(QListWidget(), "recentProjects", self._context.text(msg("Recent projects")))
        self.recent.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        self.recent.setMinimumHeight(2 * THUMBNAIL.height())
        self.recent.installEventFilter(self)
        self.recent.setIconSize(THUMBNAIL)
        self.recent.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.recent.itemActivated.connect(self._open_recent)
        self.recent.itemClicked.connect(self._open_recent)
        self.recent.setContextMenuPolicy(Qt.ContextMenuPolicy.CustomContextMenu)
        self.recent.customContextMenuRequested.connect(self._show_recent_menu)
        self._no_recent = plain_label(self._context, "", role=Role.DIM, wrap=True)
        self._no_recent.setAlignment(Qt.AlignmentFlag.AlignTop | Qt.AlignmentFlag.AlignLeft)
        self.discarded = push_button(self._context, msg("Recover work…"), self.discarded_requested, icon="history")
        self.discarded.hide()
        extend(
            panel.column, self.recent_filter, grows(self.recent), grows(self._no_recent), aligned(self.discarded, LEFT)
        )
        self.sample_inventory = sample_card(self._context, INVENTORY)
        inventory_path = str(resource_path(INVENTORY.resource))
        self.sample_inventory.clicked.connect(partial(self.inventory_requested.emit, inventory_path))
        head = section_head(self._context, msg("Recent projects"))
        return column(head, grows(panel), self.sample_inventory, spacing=UNIT)

    def _recent_item(self, path: Path, now: datetime) -> QListWidgetItem:
        item = QListWidgetItem(path.stem)
        item.setData(_PATH, str(path))
        if path.is_file():
            changed = datetime.fromtimestamp(path.stat().st_mtime, tz=UTC)
            age = self._context.text(_age((now - changed).days))
            pinned = self._context.text(msg("pinned")) if str(path) in self._context.preferences.pinned else ""
            item.setText(f"{path.stem}\n" + " · ".join(part for part in (pinned, age, str(path.parent)) if part))
            item.setIcon(self._thumbnails.icon(path) or self._context.icon("file", Role.PRIMARY))
        else:
            missing = self._context.text(msg("missing"))
            item.setText(f"{path.stem}\n{missing} · {path.parent}")
            item.setIcon(self._context.icon("alert-triangle", Role.PENDING))
            item.setForeground(self._context.colour(Role.FAINT))
        item.setToolTip(str(path))
        return item

    # User input

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Press the focused button with Enter, which not every desktop does."""
        focused = self.focusWidget()
        if isinstance(focused, QAbstractButton) and event.key() in _ENTER:
            focused.click()
        elif not self._into_filter(event):
            super().keyPressEvent(event)

    def _move_between_cards(self, card: DesignCard, key: int) -> bool:
        """Left and Right follow the reading order, and Up and Down change the row."""
        cards = [self.empty, self.inventory, self.generate, *self.examples, self.sample_inventory, *self.lessons]
        target: QWidget
        if key in {Qt.Key.Key_Left, Qt.Key.Key_Right}:
            step = 1 if key == Qt.Key.Key_Right else -1
            target = cards[(cards.index(card) + step) % len(cards)]
        elif key in {Qt.Key.Key_Up, Qt.Key.Key_Down}:
            target = _card_beyond(card, cards, is_down=key == Qt.Key.Key_Down)
        else:
            return False
        target.setFocus(Qt.FocusReason.TabFocusReason)
        self._scroll.ensureWidgetVisible(target)
        return True

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Route keys among the cards, the filter and the list; by default the page would scroll and the list jump."""
        if not isinstance(event, QKeyEvent) or event.type() is not QEvent.Type.KeyPress:
            return False
        if isinstance(watched, DesignCard):
            return self._move_between_cards(watched, event.key())
        if event.key() == Qt.Key.Key_Escape and self.recent_filter.text():
            self.recent_filter.clear()
            return True
        return self._from_filter(event) if watched is self.recent_filter else self._into_filter(event)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        if _dropped(event.mimeData().urls()):
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        paths = _dropped(event.mimeData().urls())
        if paths:
            event.acceptProposedAction()
            self.dropped.emit(paths)

    def _generate(self) -> None:
        dialog = NewClusterDialog(self._context, self)
        dialog.accepted.connect(lambda: self.new_requested.emit(dialog.project()))
        dialog.open_once()

    def _open_recent(self, item: QListWidgetItem) -> None:
        self.path_requested.emit(str(item.data(_PATH)))

    def _show_recent_menu(self) -> None:
        if self.recent.currentRow() < 0:
            return
        item = self.recent.currentItem()
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        is_pinned = str(item.data(_PATH)) in self._context.preferences.pinned
        text = msg("Unpin") if is_pinned else msg("Pin to top")
        pin = self._context.icon("pinned" if is_pinned else "pin")
        menu.addAction(pin, self._context.text(text), partial(self.pin_recent, not is_pinned))
        menu.addAction(self._context.text(msg("Remove from list")), self._forget_recent)
        menu.popup(self.recent.mapToGlobal(self.recent.visualItemRect(item).bottomLeft()))

    def pin_recent(self, pinned: bool) -> None:
        """Pin or unpin the selected project."""
        if self.recent.currentRow() >= 0:
            self._context.preferences.pin(str(self.recent.currentItem().data(_PATH)), pinned=pinned)

    def _forget_recent(self) -> None:
        if self.recent.currentRow() >= 0:
            self._context.preferences.forget(str(self.recent.currentItem().data(_PATH)))

    def _filter_recent(self, text: str) -> None:
        needle = folded(text.strip())
        self.recent_filter.setVisible(bool(text) or self.recent_filter.hasFocus() or self.recent.count() > _FEW)
        for place in range(self.recent.count()):
            item = self.recent.item(place)
            item.setHidden(needle not in folded(item.text()))
        has_any = self._first_match() is not None
        none_yet = msg("Projects you open or save will be listed here.")
        self._no_recent.setText(self._context.text(msg("No matches for “{typed}”.", typed=text) if text else none_yet))
        self._no_recent.setVisible(not has_any)
        self.recent.setVisible(has_any)

    def _first_match(self) -> QListWidgetItem | None:
        items = (self.recent.item(place) for place in range(self.recent.count()))
        return next((item for item in items if not item.isHidden()), None)

    def _from_filter(self, event: QKeyEvent) -> bool:
        """Handle keys in the filter: Down moves to the first match, Enter opens it."""
        first = self._first_match()
        if first is None or event.key() not in {Qt.Key.Key_Down, *_ENTER}:
            return False
        self.recent.setCurrentItem(first)
        if event.key() in _ENTER:
            self._open_recent(first)
        else:
            self.recent.setFocus(Qt.FocusReason.TabFocusReason)
        return True

    def _into_filter(self, event: QKeyEvent) -> bool:
        """Redirect text typed anywhere on the page to the filter."""
        typed = event.text()
        if not (self.recent.count() and typed.strip() and typed.isprintable()) or _is_command(event):
            return False
        self.recent_filter.setText(self.recent_filter.text() + typed)
        self.recent_filter.setFocus(Qt.FocusReason.OtherFocusReason)
        return True

    def _on_preference(self, name: str) -> None:
        self._is_recent_stale |= name == "recent"
        if self._is_recent_stale and self.isVisible():  # while hidden, do not render a thumbnail on every save
            self.show_recent()


def _card_beyond(card: QWidget, cards: Sequence[QWidget], *, is_down: bool) -> QWidget:
    """Return the nearest card in the row below or above, or the card itself if there is no such row."""
    here = card.geometry()
    if is_down:
        beyond = [other for other in cards if other.y() > here.bottom()]
    else:
        beyond = [other for other in cards if other.geometry().bottom() < here.top()]
    return min(beyond, key=lambda other: (abs(other.y() - here.y()), abs(other.x() - here.x())), default=card)


def _is_command(event: QKeyEvent) -> bool:
    """Whether Ctrl or Alt is held; both together are AltGr, which types characters."""
    held = event.modifiers()
    return bool(held & Qt.KeyboardModifier.ControlModifier) != bool(held & Qt.KeyboardModifier.AltModifier)


def _age(days: int) -> Message:
    if days <= 0:
        return msg("today")
    return msg_n("{n} day ago", "{n} days ago", days)


def _dropped(urls: Sequence[QUrl]) -> list[str]:
    """Return the local file paths among the dragged URLs."""
    return [url.toLocalFile() for url in urls if url.isLocalFile()]
