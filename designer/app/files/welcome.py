"""The welcome page: a sample, drawing and importing, each above its quieter relatives, and the recovery banner."""

from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QUrl, Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QKeyEvent, QShowEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QFrame,
    QHBoxLayout,
    QListWidget,
    QListWidgetItem,
    QMenu,
    QScrollArea,
    QSizePolicy,
    QVBoxLayout,
    QWidget,
)

from designer.app.files.thumbnails import THUMBNAIL, Thumbnails
from designer.app.layouts import LEFT, STRETCH, TOP, aligned, column, extend, grid, grows, row
from designer.app.search.command_palette import folded
from designer.app.services.context import AppContext
from designer.app.widgets.design_card import DesignCard, DesignThumbnail, icon_picture, variants_picture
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
from designer.assets.samples import ARTICLE, INVENTORY, SAMPLES, THREE_VARIANTS, Sample
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.drawing.graphics.ink import Face, Role
from designer.model.project import Project
from designer.persistence.codec import decode

_PATH = Qt.ItemDataRole.UserRole
_FEW = 4
"""Up to this many recent projects, the filter is hidden until the user types."""
_ENTER = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter})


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
        body.setMaximumWidth(1360)
        inside = Scrolled(row(body, margins=(2 * PADDING, 4 * UNIT, 2 * PADDING, PADDING)))
        inside.setObjectName("modePage")
        cells = grid(spacing=(4 * UNIT, 4 * UNIT), shares=(1, 1, 1))
        body.setLayout(cells)
        cells.addLayout(self._build_head(), 0, 0, 1, 3)
        for place, card in enumerate(self._build_first_choices()):
            cells.addWidget(card, 1, place)
        cells.addLayout(self._build_samples(), 2, 0)
        cells.addLayout(self._build_starts(), 2, 1)
        cells.addLayout(self._build_recent(), 2, 2)
        cells.setRowStretch(3, 1)
        self._scroll.setWidget(inside)  # this shows the cards, and only a shown card takes the focus
        context.preferences.changed.connect(self._on_preference)
        self.show_recent()

    def focus_default(self) -> None:
        """Focus the first action."""
        self.build()
        self.samples[0].setFocus(Qt.FocusReason.OtherFocusReason)

    def make_room_for_tour(self, size: QSize | None) -> None:
        """Keep a place free for the tour's first card."""
        self.build()
        self._tour_room.setVisible(size is not None)
        self._tour_room.setMinimumSize(size or QSize(0, 0))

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
        text = msg("Design a two-site failover cluster, simulate its failures, and generate the design document.")
        head = column(
            plain_label(self._context, "Geocluster Designer", points=18, face=Face.SEMIBOLD),
            plain_label(self._context, text, points=10.5, role=Role.DIM, wrap=True),
            spacing=2,
        )
        self.tour = push_button(self._context, msg("Guided tour"), self.tour_requested, icon="flag")
        self.open = push_button(self._context, msg("Open…"), self.open_requested, icon="folder-open")
        return row(grows(head), aligned(self.tour, TOP), aligned(self.open, TOP), spacing=2 * UNIT)

    def _build_first_choices(self) -> tuple[DesignCard, ...]:
        context = self._context
        project = _project_of(THREE_VARIANTS)
        variants = variants_picture(context, project.designs, project.recommended)
        title = msg("Explore a sample")
        first_sample = DesignCard(context, title, THREE_VARIANTS.shows, variants, is_large=True)
        self.samples: list[QAbstractButton] = []
        self._offer_sample(first_sample, THREE_VARIANTS)

        text = msg("Drag sites, nodes and storage onto the canvas. Each edit shows what a failure would do.")
        self.empty = DesignCard(context, msg("Draw a cluster"), text, icon_picture(context, "pencil"), is_large=True)
        self.empty.setObjectName("start:empty")
        self.empty.clicked.connect(partial(self.new_requested.emit, None))

        title = msg("Import an inventory…")
        text = msg("Size a new cluster from an RVTools export or a list of VMs. You can also drop the file here.")
        self.inventory = DesignCard(context, title, text, icon_picture(context, "file-import"), is_large=True)
        self.inventory.clicked.connect(self.import_requested)
        return first_sample, self.empty, self.inventory

    def _build_samples(self) -> QVBoxLayout:
        """List the other samples: the article as a card, and the rest by their titles."""
        context = self._context
        design = _project_of(ARTICLE).main_design()
        picture = QWidget() if design is None else DesignThumbnail(context, design)
        text = msg("A real cluster on Windows Server 2008 R2, from a published article.")
        article = DesignCard(context, ARTICLE.title, text, picture)
        self._offer_sample(article, ARTICLE)
        links = column(spacing=2)
        for sample in SAMPLES:
            if sample not in {THREE_VARIANTS, ARTICLE}:
                link = push_button(context, sample.title, tip=sample.shows)
                link.setProperty("kind", "link")
                self._offer_sample(link, sample)
                extend(links, aligned(link, LEFT))
        return column(section_head(context, msg("More samples")), article, links, STRETCH, spacing=2 * UNIT)

    def _offer_sample(self, button: QAbstractButton, sample: Sample) -> None:
        button.setObjectName(f"sample:{sample.name}")
        button.clicked.connect(partial(self.sample_requested.emit, sample.name))
        self.samples.append(button)

    def _build_starts(self) -> QVBoxLayout:
        self.generate = push_button(self._context, msg("New cluster wizard…"), self._generate)
        self.generate.setProperty("kind", "link")
        return column(aligned(self.generate, LEFT), STRETCH)

    def _build_recent(self) -> QVBoxLayout:
        panel = Panel()
        self._tour_room = QWidget()
        self._tour_room.setObjectName("start:tour")
        self._tour_room.hide()
        panel.setMinimumWidth(240)
        self.recent_filter = filter_field(self._context, msg("Filter the recent projects"))
        self.recent_filter.textChanged.connect(self._filter_recent)
        self.recent_filter.installEventFilter(self)
        self.recent = named(QListWidget(), "recentProjects", self._context.text(msg("Recent projects")))
        self.recent.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        self.recent.setMinimumHeight(2 * THUMBNAIL.height())
        self.recent.installEventFilter(self)
        self.recent.setIconSize(THUMBNAIL)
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
        head = section_head(self._context, msg("Recent projects"))
        return column(
            aligned(self._build_sample_inventory(), LEFT), self._tour_room, head, grows(panel), spacing=2 * UNIT
        )

    def _build_sample_inventory(self) -> QAbstractButton:
        request = partial(self.inventory_requested.emit, str(resource_path(INVENTORY.resource)))
        link = push_button(self._context, msg("Try the sample inventory…"), request, tip=INVENTORY.shows)
        link.setObjectName("start:inventory")
        link.setProperty("kind", "link")
        return link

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
        """Move between cards with the arrow keys and activate with Enter, which not every desktop does."""
        moves = {Qt.Key.Key_Right: 1, Qt.Key.Key_Down: 1, Qt.Key.Key_Left: -1, Qt.Key.Key_Up: -1}
        everything = [self.samples[0], self.empty, self.inventory, *self.samples[1:]]
        present = next((place for place, card in enumerate(everything) if card.hasFocus()), None)
        step = moves.get(Qt.Key(event.key()))
        focused = self.focusWidget()
        if isinstance(focused, QAbstractButton) and event.key() in _ENTER:
            focused.click()
            return
        if self._into_filter(event):
            return
        if present is None or step is None:
            super().keyPressEvent(event)
            return
        everything[(present + step) % len(everything)].setFocus(Qt.FocusReason.TabFocusReason)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Route keys between the filter and the list; by default the page would scroll and the list would jump."""
        if not isinstance(event, QKeyEvent) or event.type() is not QEvent.Type.KeyPress:
            return False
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
        from designer.app.dialogs.new_cluster import NewClusterDialog  # noqa: PLC0415 - loads the engine and the report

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


def _project_of(sample: Sample) -> Project:
    """Return the sample's project, or an empty one if it cannot be read; opening it then says why."""
    try:
        return decode(sample.content, sample.name)
    except DesignerError:
        return Project()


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
