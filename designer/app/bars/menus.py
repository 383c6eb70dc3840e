"""The menu bar and the context menus, defined as lists of action ids."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMainWindow, QMenu, QPushButton, QWidget

from designer.app.bars.tool_bar import ToolBar
from designer.app.canvas.placer import Placeable
from designer.app.commands.actions import ActionSet
from designer.app.commands.mnemonics import MnemonicMenu, shown, with_mnemonics
from designer.app.formatting.panel_names import PANELS
from designer.app.services.context import AppContext
from designer.assets.samples import SAMPLES
from designer.base.texts import Message, msg, msg_in

SEPARATOR = "-"
_INSERTS = (
    "insert.site",
    "insert.third_site",
    SEPARATOR,
    "insert.node",
    "insert.vm",
    "insert.file_server",
    "insert.sql_server",
    "insert.generic_service",
    SEPARATOR,
    "insert.array",
    "insert.lun",
    "insert.mediator",
    SEPARATOR,
    "insert.witness",
    "insert.network",
    "insert.note",
)
_ALIGNS = (
    "arrange.left",
    "arrange.centre",
    "arrange.right",
    SEPARATOR,
    "arrange.top",
    "arrange.middle",
    "arrange.bottom",
    SEPARATOR,
    "arrange.across",
    "arrange.down",
    "arrange.centres_across",
    "arrange.centres_down",
)
_LAYERS = (
    "view.layers",
    "view.all_layers",
    SEPARATOR,
    "layer.compute",
    "layer.vms",
    "layer.storage",
    "layer.replication",
    "layer.heartbeat",
    "layer.notes",
)
_PANELS = tuple(entry for titles in PANELS.values() for entry in (*(f"panel.{name}" for name in titles), SEPARATOR))[
    :-1
]
_EXPORTS = (
    "file.export_pdf",
    "file.export_word",
    "file.export_excel",
    SEPARATOR,
    "file.export_picture",
    "file.export_animation",
    "file.export_drawing",
)
_MENUS: tuple[tuple[Message, tuple[str, ...]], ...] = (
    (
        msg_in("menu", "File"),
        (
            "file.blank",
            "file.blueprint",
            "samples",
            SEPARATOR,
            "file.open",
            "recent",
            "file.recovered",
            "file.discarded",
            "file.import",
            "file.collector",
            SEPARATOR,
            "file.save",
            "file.save_as",
            "file.save_copy",
            "file.versions",
            SEPARATOR,
            "export",
            "file.export_view",
            "file.export_selection",
            "file.runbook",
            SEPARATOR,
            "file.print",
            SEPARATOR,
            "file.close",
            "file.quit",
        ),
    ),
    (
        msg_in("menu", "Edit"),
        (
            "edit.undo",
            "edit.redo",
            SEPARATOR,
            "edit.cut",
            "edit.copy",
            "edit.copy_picture",
            "edit.copy_view",
            "edit.copy_table",
            "edit.paste",
            "edit.paste_properties",
            "edit.duplicate",
            "edit.delete",
            "edit.rename",
            "edit.dependencies",
            SEPARATOR,
            "edit.select_all",
            "edit.select_none",
            "edit.select_kind",
            "edit.select_connected",
            "edit.select_site",
            SEPARATOR,
            "edit.find",
            "edit.find_next",
            "edit.find_previous",
            "edit.preferences",
        ),
    ),
    (
        msg_in("menu", "View"),
        (
            "mode.design",
            "mode.compare",
            "mode.simulate",
            "mode.document",
            SEPARATOR,
            "tool.select",
            "tool.pan",
            SEPARATOR,
            "view.zoom_in",
            "view.zoom_out",
            "view.actual_size",
            "view.fit",
            "view.fit_selection",
            "view.fit_site",
            "view.fit_problem",
            SEPARATOR,
            "view.grid",
            "view.snap",
            "view.rulers",
            "view.minimap",
            "layers",
            SEPARATOR,
            "theme",
            "text_size",
            "language",
            "view.full_screen",
            "view.present",
        ),
    ),
    (msg_in("menu", "Insert"), (*_INSERTS, SEPARATOR, "tool.link", "tool.join", "insert.quick")),
    (
        msg_in("menu", "Arrange"),
        (
            *_ALIGNS,
            SEPARATOR,
            "arrange.into_site",
            "arrange.lock",
            "arrange.lock_all",
            "arrange.straighten",
            "arrange.unpoint",
            "arrange.auto",
        ),
    ),
    (
        msg_in("menu", "Variant"),
        (
            "variant.new",
            "variant.empty",
            "variant.storage",
            "variant.workload",
            "variant.enabler",
            "variant.sweep",
            "variant.enter_prices",
            "variant.reliability",
            "variant.era",
            "variant.swap_sites",
            "variant.duplicate",
            "variant.rename",
            "variant.recommend",
            "variant.baseline",
            "variant.document",
            "variant.delete",
            SEPARATOR,
            "variant.next",
            "variant.previous",
        ),
    ),
    (
        msg_in("menu", "Simulate"),
        (
            "mode.simulate",
            SEPARATOR,
            "simulate.fail",
            "simulate.move",
            "simulate.play",
            "simulate.step",
            "simulate.back",
            "simulate.reset",
            SEPARATOR,
            "simulate.halt",
            "simulate.fork",
        ),
    ),
    (
        msg_in("menu", "Document"),
        ("mode.document", "document.registers", SEPARATOR, "file.export_pdf", "file.runbook", "file.print"),
    ),
    (
        msg_in("menu", "Tools"),
        (
            "tools.palette",
            SEPARATOR,
            "tools.next_problem",
            "tools.previous_problem",
            "tools.fix",
            "tools.accept",
            SEPARATOR,
            "tools.properties",
        ),
    ),
    (
        msg_in("menu", "Window"),
        (
            "window.left",
            "window.right",
            "window.bottom",
            "panels",
            "window.tools",
            SEPARATOR,
            "window.next_pane",
            "window.previous_pane",
            SEPARATOR,
            "window.next_project",
            "window.previous_project",
            SEPARATOR,
            "window.reset",
        ),
    ),
    (
        msg_in("menu", "Help"),
        (
            "help.manual",
            "help.whats_this",
            "help.tour",
            "help.glossary",
            "help.shortcuts",
            "help.diagnostics",
            "help.about",
        ),
    ),
)
_ELEMENT_MENU = (
    "edit.rename",
    "edit.dependencies",
    "tools.properties",
    SEPARATOR,
    "edit.cut",
    "edit.copy",
    "edit.paste",
    "edit.duplicate",
    "edit.delete",
    SEPARATOR,
    "edit.select_kind",
    "edit.select_connected",
    "edit.select_site",
    "view.fit_selection",
    SEPARATOR,
    "align",
    "tool.join",
    "arrange.into_site",
    "arrange.lock",
    "arrange.straighten",
    SEPARATOR,
    "simulate.fail",
    "simulate.move",
    "variant.document",
    SEPARATOR,
    "edit.copy_picture",
    "edit.copy_table",
)
_CANVAS_MENU = (
    "insert",
    "edit.paste",
    "edit.copy_picture",
    SEPARATOR,
    "edit.select_all",
    "view.fit",
    "layers",
    SEPARATOR,
    "arrange.auto",
)
_VARIANT_MENU = (
    "variant.rename",
    "variant.duplicate",
    "variant.recommend",
    "variant.document",
    SEPARATOR,
    "variant.delete",
)
_ADD_VARIANT_MENU = ("variant.duplicate", "variant.empty", "variant.new", "variant.sweep")


class Menus(QWidget):
    """Builds menus from the lists. Recent files and samples are filled when their menu opens."""

    sample_chosen = Signal(str)
    recent_chosen = Signal(str)
    placeable_chosen = Signal(object)

    def __init__(self, context: AppContext, actions: ActionSet, window: QMainWindow) -> None:
        super().__init__(window)
        self.hide()
        self._context = context
        self._actions = actions
        self._window = window
        self._recent = self._menu(msg("Open recent"))
        self._recent.aboutToShow.connect(self._fill_recent)
        self._submenus: dict[str, QMenu] = {}
        self._submenus |= {
            "recent": self._recent,
            "samples": self._samples(),
            "theme": self._filled_menu(msg("Theme"), ("view.theme_system", "view.theme_light", "view.theme_dark")),
            "text_size": self._filled_menu(
                msg("Text size"), ("view.text_larger", "view.text_smaller", "view.text_usual")
            ),
            "language": self._filled_menu(msg("Language"), ("view.language_en", "view.language_cs")),
            "align": self._filled_menu(msg("Align and distribute"), _ALIGNS),
            "insert": self._filled_menu(msg_in("menu", "Insert"), _INSERTS),
            "layers": self._filled_menu(msg_in("menu", "Layers"), _LAYERS),
            "export": self._filled_menu(msg_in("action", "Export"), _EXPORTS),
            "panels": self._filled_menu(msg("Panels"), _PANELS),
        }

    def fill_menu_bar(self) -> None:
        bar = self._window.menuBar()
        for title, ids in _MENUS:
            bar.addMenu(self._filled_menu(title, ids))
        with_mnemonics(bar.actions())

    def build_tool_bar(self, search: QPushButton) -> ToolBar:
        return ToolBar(
            self._context, self._actions, align=self._submenus["align"], export=self._submenus["export"], search=search
        )

    def element_menu(self) -> QMenu:
        return self._temporary_menu(_ELEMENT_MENU)

    def background_menu(self) -> QMenu:
        """Build the context menu of the empty canvas."""
        return self._temporary_menu(_CANVAS_MENU)

    def variant_menu(self) -> QMenu:
        return self._temporary_menu(_VARIANT_MENU)

    def more_menu(self) -> QMenu:
        """Build the menu for adding a variant."""
        return self._temporary_menu(_ADD_VARIANT_MENU)

    def insert_menu(self, offered: tuple[Placeable, ...], head: Message | None = None) -> QMenu:
        """Build a menu of insertable elements under an optional heading; emits ``placeable_chosen``."""
        menu = self._temporary_menu(())
        if head is not None:
            menu.addAction(self._context.text(head)).setEnabled(False)
            menu.addSeparator()
        for placeable in offered:
            action = menu.addAction(self._context.icon(placeable.icon), self._context.text(placeable.text))
            action.triggered.connect(partial(self._choose, placeable))
        return menu

    def _choose(self, placeable: Placeable) -> None:
        self.placeable_chosen.emit(placeable)

    def _temporary_menu(self, ids: tuple[str, ...]) -> QMenu:
        menu = self._menu("")
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._fill(menu, ids)
        return menu

    def _filled_menu(self, title: Message, ids: tuple[str, ...]) -> QMenu:
        menu = self._menu(title)
        self._fill(menu, ids)
        return menu

    def _menu(self, title: Message | str) -> QMenu:
        menu = MnemonicMenu(self._context.text(title), self._window)
        menu.setToolTipsVisible(False)
        return menu

    def _fill(self, menu: QMenu, ids: tuple[str, ...]) -> None:
        for entry_id in ids:
            if entry_id == SEPARATOR:
                menu.addSeparator()
            elif entry_id in self._submenus:
                menu.addMenu(self._submenus[entry_id])
            else:
                menu.addAction(self._actions.action(entry_id))

    def _samples(self) -> QMenu:
        menu = self._menu(msg("Open sample"))
        for sample in SAMPLES:
            action = menu.addAction(self._context.text(sample.title))
            action.setData(sample.name)
        menu.triggered.connect(self._choose_sample)
        return menu

    def _choose_sample(self, action: QAction) -> None:
        self.sample_chosen.emit(str(action.data()))

    def _fill_recent(self) -> None:
        self._recent.clear()
        for path in self._context.preferences.listed:
            action = self._recent.addAction(shown(path))
            action.triggered.connect(partial(self.recent_chosen.emit, path))
        if not self._recent.actions():
            none = self._recent.addAction(self._context.text(msg("No recent projects")))
            none.setEnabled(False)
        with_mnemonics(self._recent.actions())
