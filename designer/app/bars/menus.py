"""The menu bar and the context menus, defined as lists of action ids."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMainWindow, QMenu, QPushButton, QWidget

from designer.app.bars.tool_bar import ToolBar
from designer.app.canvas.placer import Placeable
from designer.app.commands.actions import ActionSet
from designer.app.commands.mnemonics import MnemonicMenu, shown, with_mnemonics
from designer.app.formatting.descriptions import icon_of
from designer.app.formatting.panel_names import PANELS
from designer.app.services.context import AppContext
from designer.assets.samples import EXAMPLES, LESSONS
from designer.base.texts import Message, msg, msg_in
from designer.model.design import Element
from designer.model.node import Node
from designer.model.site import Site
from designer.model.workload import VirtualMachine

_Groups = tuple[str, ...]
"""The groups of a menu. Each lists action ids and names of submenus, separated by spaces."""
_BOTTOM_PANELS = " ".join(f"panel.{name}" for name in PANELS["bottom"])
_SUBMENUS: dict[str, tuple[Message, _Groups]] = {
    "diagram": (msg("Diagram view"), ("view.overview view.network view.storage",)),
    "zoom": (msg("Zoom"), ("view.zoom_in view.zoom_out view.actual_size view.fit",)),
    "canvas": (msg("Canvas tools"), ("tool.select tool.pan", "view.grid view.snap")),
    "panels": (msg("Panels"), ("window.left window.right", _BOTTOM_PANELS, "window.reset")),
    "insert": (
        msg_in("menu", "Insert"),
        (
            "insert.site insert.third_site",
            "insert.node insert.vm insert.file_server insert.sql_server insert.generic_service",
            "insert.array insert.lun insert.mediator",
            "insert.witness insert.backup",
            "insert.switch insert.firewall insert.router insert.wan insert.users insert.network",
            "insert.box insert.note",
            "tool.link",
        ),
    ),
    "align": (
        msg("Align and distribute"),
        (
            "arrange.left arrange.centre arrange.right",
            "arrange.top arrange.middle arrange.bottom",
            "arrange.across arrange.down",
        ),
    ),
    "variant": (
        msg_in("menu", "Variant"),
        (
            "variant.duplicate variant.rename variant.recommend variant.delete",
            "variant.today variant.changes_today",
            "variant.enter_prices",
        ),
    ),
    "more": (
        msg_in("palette", "More"),
        (
            "edit.copy_picture edit.copy_table edit.paste_properties",
            "edit.select_kind edit.select_connected view.fit_selection",
            "tool.join align arrange.into_site arrange.lock arrange.unpoint",
        ),
    ),
}
"""The title and entries of each submenu, by its name."""
_MENUS: tuple[tuple[Message, _Groups], ...] = (
    (
        msg_in("menu", "File"),
        (
            "file.blank file.blueprint",
            "file.open recent samples file.import",
            "file.save file.save_as file.recovered",
            "file.export_pdf file.export file.print",
            "file.close file.quit",
        ),
    ),
    (
        msg_in("menu", "Edit"),
        (
            "edit.undo edit.redo",
            "edit.cut edit.copy edit.copy_picture edit.paste",
            "edit.duplicate edit.delete edit.rename",
            "edit.select_all tools.palette",
            "edit.preferences",
        ),
    ),
    (
        msg_in("menu", "View"),
        (
            "mode.requirements mode.design mode.compare mode.simulate mode.document",
            "panels diagram zoom",
            "view.full_screen view.present",
        ),
    ),
    (
        msg_in("menu", "Design"),
        (
            "insert arrange.auto arrange.lock_all",
            "tools.properties tools.next_problem",
            "variant.new variant",
            "variant.storage variant.enabler",
        ),
    ),
    (
        msg_in("menu", "Simulate"),
        (
            "simulate.fail simulate.move",
            "simulate.play simulate.step simulate.back simulate.reset",
        ),
    ),
    (
        msg_in("menu", "Help"),
        ("help.manual help.whats_this help.tour help.glossary help.shortcuts help.diagnostics help.about",),
    ),
)
_ELEMENT_MENU = (
    "simulate.fail simulate.move",
    "tools.properties edit.rename edit.dependencies arrange.frame arrange.straighten",
    "edit.cut edit.copy edit.paste edit.duplicate edit.delete",
    "more",
)
_CANVAS_MENU = ("insert edit.paste edit.copy_picture", "edit.select_all view.fit canvas", "arrange.auto")
_VARIANT_MENU = (
    "variant.rename variant.duplicate variant.recommend",
    "variant.today variant.changes_today",
    "variant.set_values variant.release_values",
    "variant.delete",
)


class Menus(QWidget):
    """Builds menus from the lists. The recent files are listed anew whenever a menu opens."""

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
        self._submenus = {"recent": self._recent, "samples": self._samples()}

    def fill_menu_bar(self) -> None:
        bar = self._window.menuBar()
        for title, groups in _MENUS:
            bar.addMenu(self._filled_menu(title, groups))
        with_mnemonics(bar.actions())

    def build_tool_bar(self, search: QPushButton) -> ToolBar:
        return ToolBar(self._context, self._actions, search=search)

    def element_menu(self, chosen: Sequence[Element]) -> QMenu:
        """Build the context menu of the selected elements, without the actions that do not apply to them."""
        menu = self._temporary_menu(_ELEMENT_MENU)
        single = chosen[0] if len(chosen) == 1 else None
        applies = {"simulate.move": isinstance(single, VirtualMachine), "edit.paste": isinstance(single, Site | Node)}
        for action in menu.actions():
            if not (action.isEnabled() and applies.get(action.objectName(), True)):
                menu.removeAction(action)
        return menu

    def site_menu(self, site: Site, addable: Iterable[Placeable], add: Callable[[Placeable], None]) -> QMenu:
        """Build the context menu of a site, with Add before Properties."""
        menu = self.element_menu((site,))
        adding = MnemonicMenu(self._context.text(msg_in("action", "Add")), menu)
        self._add_placeables(adding, addable, add)
        menu.insertMenu(self._actions.action("tools.properties"), adding)
        return menu

    def vm_menu(self, vms: Iterable[VirtualMachine], select: Callable[[str], None], edit: Callable[[], None]) -> QMenu:
        """Build a list of VMs to select from, followed by the way to their table."""
        menu = QMenu(self._window)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.ensurePolished()  # or the menu misses the change of its style
        menu.setStyleSheet("QMenu { menu-scrollable: 1; }")
        for vm in vms:
            menu.addAction(self._context.icon(icon_of(vm)), shown(vm.name), partial(select, vm.id))
        menu.addSeparator()
        menu.addAction(self._context.text(msg("Edit VMs")), edit)
        return menu

    def background_menu(self) -> QMenu:
        """Build the context menu of the empty canvas."""
        return self._temporary_menu(_CANVAS_MENU)

    def variant_menu(self) -> QMenu:
        return self._temporary_menu(_VARIANT_MENU)

    def insert_menu(self, offered: tuple[Placeable, ...], head: Message | None = None) -> QMenu:
        """Build a menu of insertable elements under an optional heading; emits ``placeable_chosen``."""
        menu = self._temporary_menu(())
        if head is not None:
            menu.addAction(self._context.text(head)).setEnabled(False)
            menu.addSeparator()
        self._add_placeables(menu, offered, self.placeable_chosen.emit)
        return menu

    def _add_placeables(self, menu: QMenu, offered: Iterable[Placeable], choose: Callable[[Placeable], None]) -> None:
        for placeable in offered:
            if self._actions.reason(placeable.enabling_action) is None:
                icon, text = self._context.icon(placeable.icon), self._context.text(placeable.text)
                menu.addAction(icon, text, partial(choose, placeable))

    def _temporary_menu(self, groups: _Groups) -> QMenu:
        menu = self._menu("")
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self._fill(menu, groups)
        return menu

    def _filled_menu(self, title: Message, groups: _Groups) -> QMenu:
        menu = self._menu(title)
        self._fill(menu, groups)
        return menu

    def _menu(self, title: Message | str) -> QMenu:
        menu = MnemonicMenu(self._context.text(title), self._window)
        menu.setToolTipsVisible(False)
        menu.aboutToShow.connect(self._enable_submenus)
        return menu

    def _enable_submenus(self) -> None:
        """Let a submenu open only if it has an entry to choose."""
        self._fill_recent()
        for submenu in self._submenus.values():
            entries = (entry for entry in submenu.actions() if not entry.isSeparator())
            submenu.menuAction().setEnabled(any(entry.isEnabled() for entry in entries))

    def _fill(self, menu: QMenu, groups: _Groups) -> None:
        for place, group in enumerate(groups):
            if place:
                menu.addSeparator()
            for entry in group.split():
                menu.addAction(self._actions.action(entry) if "." in entry else self._submenu(entry).menuAction())

    def _submenu(self, name: str) -> QMenu:
        if name not in self._submenus:
            self._submenus[name] = self._filled_menu(*_SUBMENUS[name])
            self._submenus[name].setToolTipsVisible(name == "insert")  # they say why an entry is disabled
        return self._submenus[name]

    def _samples(self) -> QMenu:
        menu = self._menu(msg("Open sample"))
        for group in (EXAMPLES, LESSONS):
            menu.addSeparator()  # Qt hides the one at the top
            for sample in group:
                menu.addAction(self._context.text(sample.label)).setData(sample.name)
        menu.triggered.connect(self._choose_sample)
        return menu

    def _choose_sample(self, action: QAction) -> None:
        self.sample_chosen.emit(str(action.data()))

    def _fill_recent(self) -> None:
        self._recent.clear()
        for path in self._context.preferences.listed:
            action = self._recent.addAction(shown(path))
            action.triggered.connect(partial(self.recent_chosen.emit, path))
        with_mnemonics(self._recent.actions())
