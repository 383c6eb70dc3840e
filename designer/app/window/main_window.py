"""The main window: wires together the mode pages, docks, menus, toolbar and status bar."""

from functools import partial

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QCloseEvent, QDragEnterEvent, QDropEvent, QShowEvent
from PySide6.QtWidgets import QMainWindow, QWidget

from designer.app.action_handlers.action_context import action_state_of
from designer.app.action_handlers.canvas import CanvasHandlers
from designer.app.action_handlers.edit import EditHandlers
from designer.app.action_handlers.equipment import EquipmentHandlers
from designer.app.action_handlers.file import FileHandlers
from designer.app.action_handlers.help import HelpHandlers
from designer.app.action_handlers.history import HistoryHandlers
from designer.app.action_handlers.importing import ImportHandlers
from designer.app.action_handlers.price_files import PriceFileHandlers
from designer.app.action_handlers.problem import ProblemHandlers
from designer.app.action_handlers.run import RunHandlers
from designer.app.action_handlers.search import SearchHandlers
from designer.app.action_handlers.variant import VariantHandlers
from designer.app.action_handlers.view import ViewHandlers
from designer.app.bars.context_menus import ContextMenus
from designer.app.bars.menus import Menus
from designer.app.bars.palette_rail import PaletteRail
from designer.app.bars.project_tabs import ProjectTabs
from designer.app.bars.stale_bar import StaleBar
from designer.app.bars.status_items import StatusItems
from designer.app.bars.tool_bar import ActionButton
from designer.app.bars.variant_tabs import VariantTabs
from designer.app.canvas.accessibility import CanvasAnnouncer
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.outlines import Outlines
from designer.app.canvas.placer import all_placeables
from designer.app.commands.actions import ActionSet
from designer.app.commands.removal_keys import RemovalGuard
from designer.app.dialogs.variants.platform_button import PlatformButton
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.files.document_files import DocumentFiles
from designer.app.layouts import column, container, grows
from designer.app.panels.side_panels import SidePanels
from designer.app.runtime.screens import available_geometry
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice
from designer.app.widgets.ask_text import TextPrompt
from designer.app.widgets.notice_strip import NoticeStrip
from designer.app.window.empty_canvas import EmptyCanvas
from designer.app.window.export_opener import ExportOpener
from designer.app.window.mode_switch import ModeController
from designer.app.window.pages import Pages
from designer.app.window.panel_handlers import PanelHandlers
from designer.app.window.part_opener import PartOpener
from designer.app.window.window_layout import WindowLayout
from designer.base.lazy import cached_property
from designer.base.texts import msg, msg_in
from designer.editing.layout import bounds
lazy from designer.app.dialogs.preferences import PreferencesDialog
lazy from designer.app.files.welcome import WelcomePage
lazy from designer.app.modes.compare.compare_page import ComparePage
lazy from designer.app.present.presenter import Presenter
lazy from designer.app.tour.stage import TourStage
lazy from designer.app.tour.tour import Tour

LEAST_SIZE = QSize(1024, 640)


class MainWindow(QMainWindow):
    """The window of one document. Rebuilt around the same controller when the language or theme changes."""

    closed = Signal()
    closing_asked = Signal()
    """Asks the shell to close the window, prompting for each project. Emitted only if :attr:`has_host`."""
    recovery_decided = Signal(str)
    """The user's choice for recovered work."""
    recovered_asked = Signal()
    """Requests the list of recovered work."""
    welcomed = Signal()
    """The welcome page was shown."""
    tour_asked = Signal()
    """Requests the tour on a separate project. Emitted only if :attr:`has_host`."""
    restart_asked = Signal()
    """Requests a restart to apply a setting."""
    project_stepped = Signal(int)
    """Requests the project tab at this offset."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self.setObjectName("main-window")
        self._controller = controller
        self._context = context
        self._may_close = False
        self.has_host = False
        self.actions_set = ActionSet(context, self)
        self.files = DocumentFiles(controller, context, self)
        self._build_centre()
        self.panels = SidePanels(controller, context, self.actions_set, self)
        self.sides, self.docks = self.panels.tabs, self.panels.docks
        self.each = self.panels.each
        self._build_bars()
        self._build_modes()
        self._bind_actions()
        self._connect()
        self.setAcceptDrops(True)
        self.setMinimumSize(LEAST_SIZE.boundedTo(available_geometry(self).size()))
        if controller.is_open:
            self._modes.show()
        self.refresh()

    def close_quietly(self) -> None:
        """Close without prompting."""
        self._may_close = True
        self.close()

    def refresh(self) -> None:
        """Update the title, the actions and the empty-canvas hint."""
        controller = self._controller
        name = self.files.shown_name() if controller.is_open else ""
        design = controller.design
        variant = f" – {design.label}" if design is not None else ""
        self.setWindowTitle(f"{name}[*]{variant} – Geocluster Designer" if name else "Geocluster Designer")
        self.tool_bar.title.setText(name and (controller.project.title or name))
        self.setWindowModified(controller.is_open and not controller.is_clean)
        self._enable_actions()
        state = self._history.state()
        undo, redo = msg_in("action", "Undo"), msg_in("action", "Redo")
        self.actions_set.set_text("edit.undo", undo if state.undo is None else msg("Undo: {step}", step=state.undo))
        self.actions_set.set_text("edit.redo", redo if state.redo is None else msg("Redo: {step}", step=state.redo))
        self._update_empty_hint()

    def _enable_actions(self) -> None:
        history, view = self._history.state(), self.canvas.shown_view
        state = action_state_of(self._controller, history, view, plays_jointly=self.pages.plays_jointly)
        self.actions_set.refresh(state)
        self.rail.show_design(self._controller.design)

    def _update_empty_hint(self) -> None:
        """Show the getting-started hint while the variant is empty and no element is being placed."""
        design = self._controller.design
        elements = () if design is None else design.elements()
        is_empty = self._controller.is_open and not any(bounds.has_place(element) for element in elements)
        if is_empty:
            self.empty.show_hints(variant=design is not None)
        if is_empty or "empty" in vars(self):
            is_free = self.canvas.tool_name == "select" and not self.canvas.is_previewing
            self.empty.setVisible(is_empty and is_free)

    # Pages

    def _connect_welcome(self, page: WelcomePage) -> None:
        page.new_requested.connect(self.files.new_from)
        page.open_requested.connect(self.files.ask_open)
        page.path_requested.connect(self.files.open_file)
        page.dropped.connect(self.imports.open_dropped)
        page.import_requested.connect(self.imports.ask_file)
        page.inventory_requested.connect(self.imports.show_file)
        page.sample_requested.connect(self.files.open_sample)
        page.recovery_requested.connect(self.recovery_decided)
        page.discarded_requested.connect(self.recovered_asked)
        page.shown.connect(self.welcomed)
        page.tour_requested.connect(self.ask_tour)

    def _connect_compare(self, page: ComparePage) -> None:
        page.play_requested.connect(self._run.play_event)
        page.scenario_requested.connect(self._run.play_result)
        page.star_clicked.connect(self._variant.toggle_star)
        page.requirement_asked.connect(self.pages.show_requirement)
        page.cost.price_list_asked.connect(self.price_files.ask_file)
        page.cost.quotation_asked.connect(self.price_files.ask_quotation)
        page.new_asked.connect(self._variant.ask_new)
        page.film_toggled.connect(self.refresh)

    @cached_property
    def empty(self) -> EmptyCanvas:
        """The hint on an empty canvas, built lazily."""
        empty = EmptyCanvas(self._context, self.actions_set, self.canvas.view.viewport())
        self.canvas.view.resized.connect(empty.reposition)
        empty.wizard_asked.connect(self._variant.ask_blueprints)
        return empty

    @cached_property
    def tour(self) -> Tour:
        """The guided tour over this window."""
        stage = TourStage(
            self._controller,
            actions=self.actions_set,
            files=self.files,
            pages=self.pages,
            window=self,
            centre=self._column,
        )
        tour = Tour(self._context, stage, self)
        tour.ended.connect(self._modes.focus_page)
        return tour

    @cached_property
    def presenter(self) -> Presenter:
        """Shows the project's slides over this window."""
        return Presenter(self._controller, self._context, self)

    def _present(self) -> None:
        run = self.pages.simulate.presented_run() if self._controller.mode is Mode.SIMULATE else None
        self.presenter.begin(self.pages.document_order(), self.pages.compared_assessments(), run)

    def ask_tour(self) -> None:
        if self.has_host:
            self.tour_asked.emit()
        else:
            self.tour.begin()

    def copy_runs_from(self, former: MainWindow) -> None:
        """Carry over the simulation runs and the tour step from the window this one replaces."""
        if "tour" in vars(former) and former.tour.step is not None:
            step = former.tour.step
            former.tour.end()
            self.tour.begin(step)
        self.pages.copy_runs_from(former.pages)

    # Building

    def _build_centre(self) -> None:
        controller, context = self._controller, self._context
        self.canvas = DesignCanvas(controller, context, self.actions_set)
        self.pages = Pages(controller, context, self.canvas)
        self.pages.welcome_made.connect(self._connect_welcome)
        self.pages.compare_made.connect(self._connect_compare)
        self.variants = VariantTabs(controller, context)
        self.variants.add_tool(ActionButton(self.actions_set.action("arrange.auto")))
        self.platform = PlatformButton(controller, context)
        self.variants.add_tool(self.platform)
        self.outlines = Outlines(self.canvas, controller, context)
        self._line = _line()
        self.projects = ProjectTabs(context)
        self.stale_bar = StaleBar(controller, context)
        self._column = column(self.projects, self.stale_bar, self.variants, self._line, grows(self.pages), spacing=0)
        self.setCentralWidget(container(self._column))

    def _build_bars(self) -> None:
        self.search = SearchHandlers(self._controller, self._context, self.actions_set, canvas=self.canvas, window=self)
        self.menus = Menus(self._context, self.actions_set, self)
        self.menus.fill_menu_bar()
        self._popups = ContextMenus(self._controller, self.canvas, self.menus)
        self.tool_bar = self.menus.build_tool_bar(self.search.build_button())
        self.addToolBar(self.tool_bar)
        self.rail = PaletteRail(self._context, self.actions_set)
        self.addToolBar(Qt.ToolBarArea.LeftToolBarArea, self.rail)
        self.rail.hide()
        self.status = StatusItems(self._controller, self._context, self.actions_set)
        self.status.show_zoom(self.canvas.view.current_scale)
        self.status.zoom_asked.connect(self.canvas.view.zoom_to)
        self.setStatusBar(self.status)
        self.strip = NoticeStrip(self._context, self, self._column, self.status.selected)

    def _build_modes(self) -> None:
        controller, preferences = self._controller, self._context.preferences
        modes = self._modes = ModeController(controller, self.pages, panels=self.panels, centre=self._column)
        modes.project_bars = (self.tool_bar,)
        modes.variant_bars = (self.variants, self._line)
        modes.design_tools = (self.variants.tools, self.rail, self.canvas.overlays.zoom_buttons)
        self.saved_layout = WindowLayout(self, self.panels, controller, preferences, modes=modes)

    def _bind_actions(self) -> None:
        bind = self.actions_set.bind
        RemovalGuard(self.actions_set, self)
        self.files.simulate = self.pages.built_simulate
        self._history = HistoryHandlers(self._controller, self.pages.built_simulate)
        self._history.bind(self.actions_set)
        self._edit = EditHandlers(self._controller, self._context, self.canvas, self)
        self._variant = VariantHandlers(self._controller, self._context, self)
        self._view = ViewHandlers(
            self._controller, self._context, self.canvas, of_run=lambda: self.pages.simulate.canvas, window=self
        )
        self.picture = CanvasHandlers(self._controller, self._context, self.canvas, self)
        self._file = FileHandlers(
            self._controller,
            self._context,
            self.files,
            pictures=self.picture.pictures,
            document=lambda: self.pages.document,
            window=self,
        )
        self.problem_verbs = ProblemHandlers(
            self._controller, self._context, self.canvas, panels=self.panels, window=self
        )
        self._run = RunHandlers(self._controller, lambda: self.pages.simulate, lambda: self.pages.playback, self)
        self._help = HelpHandlers(self._controller, self._context, self.panels, self)
        self.imports = ImportHandlers(self._controller, self._context, self.files, self)
        self._panel = PanelHandlers(self._controller, self.panels, self.pages, self.rail)
        self.price_files = PriceFileHandlers(self._controller, self._context, self)
        self.price_files.loaded.connect(self.pages.show_prices)
        own = (self._file, self.imports, self.price_files, self._edit, self._variant, self._view, self.picture)
        for handlers in (*own, self.problem_verbs, self._run, self._help, self.search, self._panel):
            handlers.bind(self.actions_set)
        self._view.restart_asked.connect(self.restart_asked)
        bind("file.recovered", self.recovered_asked.emit)
        self._edit.table_wanted.connect(self._panel.paste_table)
        bind("edit.preferences", self.open_preferences)
        bind("insert.quick", self._popups.insert_at_selection)
        bind("document.registers", self.pages.show_registers)
        bind("window.reset", self.saved_layout.reset)
        bind("window.next_project", partial(self.project_stepped.emit, 1))
        bind("window.previous_project", partial(self.project_stepped.emit, -1))
        ExportOpener(self._controller, self._context, self.pages, self.actions_set).bind(self.actions_set)
        bind("variant.storage", self._choose_storage)
        bind("variant.enter_prices", self.pages.show_prices)
        bind("view.present", self._present)
        bind("help.tour", self.ask_tour)
        for action_id in self.actions_set.ids():
            self.addAction(self.actions_set.action(action_id))

    def _connect(self) -> None:
        controller = self._controller
        for signal in (
            controller.document_opened,
            controller.history_changed,  # follows every change of the document
            controller.design_shown,
            controller.selection_changed,
            controller.timeline_changed,
            controller.path_changed,
            self._modes.switched,
        ):
            signal.connect(self.refresh)
        controller.findings_changed.connect(self._enable_actions)
        self._modes.switched.connect(self._view.mark)
        for signal in (controller.mode_changed, controller.document_opened):
            signal.connect(self._modes.show)
            signal.connect(self._modes.focus_page)
        self.actions_set.refused.connect(lambda reason: controller.notify(Notice(reason)))
        controller.noticed.connect(self.strip.show_notice)
        controller.history_changed.connect(self.strip.prune_persistent)
        for signal in (controller.document_changed, controller.design_shown, self._view.mode_leaving):
            signal.connect(self.strip.dismiss_obsolete)
        for signal in (controller.document_changed, controller.document_opened):
            signal.connect(self._follow_price_list)
        self._follow_price_list()
        self._connect_canvas()
        self._connect_panels()
        self._connect_pages()
        self.files.closing_agreed.connect(self._close_agreed)

    def _connect_canvas(self) -> None:
        self.canvas.view.scale_changed.connect(self.status.show_zoom)
        self.panels.opening.connect(self.canvas.view.keep_zoom)
        self.canvas.tool_changed.connect(self._update_empty_hint)
        self.canvas.previewing_changed.connect(self._update_empty_hint)
        self.canvas.tool_changed.connect(self.rail.mark_tool)
        self.canvas.view_shown.connect(self._enable_actions)
        EquipmentHandlers(self._controller, self._context, self.canvas, self)
        CanvasAnnouncer(self.canvas, self._controller, self._context)

    def _connect_panels(self) -> None:
        opener = PartOpener(self._controller, self.panels, self.pages)
        self.canvas.host.part_opened.connect(opener.open)
        self.pages.vms_asked.connect(opener.list_vms)
        self._popups.vms_asked.connect(opener.list_vms)
        self.each.replicas_asked.connect(opener.list_replicas)
        self.each.adapters_asked.connect(opener.list_adapters)
        self.each.presets_changed.connect(self._offer_presets)
        self.each.preset_name_asked.connect(self._ask_preset_name)
        self.rail.chosen.connect(self.canvas.use_place)
        self.each.play_asked.connect(self._run.play_event)
        self.canvas.view.pressed.connect(self.each.canvas_clicked)
        self.canvas.view_shown.connect(self.each.canvas_clicked)
        self.each.rename_asked.connect(self.canvas.host.rename)
        self.each.revealed.connect(self.canvas.reveal)
        self.each.menu_asked.connect(self._popups.show_of_element)
        self.each.insert_asked.connect(self._popups.insert_at_selection)
        self.variants.more_asked.connect(self._variant.ask_new)
        self.variants.rename_asked.connect(self._variant.ask_label)
        self.variants.menu_asked.connect(self._popups.show_of_variant)
        self.status.problems.clicked.connect(partial(self._panel.toggle_bottom, "problems"))

    def _connect_pages(self) -> None:
        self.pages.proposal_asked.connect(self._variant.ask_proposals)
        self.pages.import_asked.connect(self.imports.ask_file)
        self.pages.collector_asked.connect(self.imports.ask_collector)
        self.pages.update_asked.connect(partial(self.actions_set.trigger, "file.update"))
        self.search.requirement_wanted.connect(self.pages.show_requirement)
        self.search.tree_asked.connect(self._panel.show_in_tree)
        self.search.sample_wanted.connect(self.files.open_sample)
        self.search.term_wanted.connect(self._help.show_glossary)
        self.search.event_wanted.connect(self._run.play_event)
        self.search.scenario_wanted.connect(self._run.run_scenario)
        self.menus.sample_chosen.connect(self.files.open_sample)
        self.menus.recent_chosen.connect(self.files.open_file)

    def _choose_storage(self) -> None:
        self._controller.set_mode(Mode.DESIGN)
        self.platform.click()

    def _ask_preset_name(self, name: str) -> None:
        title, label = msg("Save as custom preset"), msg("Name")
        dialog = TextPrompt(self._context, title, label, name, parent=self)
        dialog.given.connect(self.each.inspector.save_preset)
        dialog.open_once()

    def _follow_price_list(self) -> None:
        if self._context.presets.follow_price_list(self._controller.project.prices.product_list):
            self._offer_presets()

    def _offer_presets(self) -> None:
        self.canvas.placer.offered = all_placeables(self._context.presets)

    def open_preferences(self) -> None:
        PreferencesDialog(self._context, self).open_once()

    def _close_agreed(self) -> None:
        if not self.has_host:
            self.close_quietly()

    # Qt

    def showEvent(self, event: QShowEvent) -> None:
        """Reload presets saved in other tabs, and show the welcome page if no project is open."""
        if self._context.presets.reload():
            self._offer_presets()
        if not self._controller.is_open:
            self._modes.show()
            self._modes.focus_page()
        super().showEvent(event)

    def closeEvent(self, event: QCloseEvent) -> None:
        """Ask about unsaved changes first."""
        if not self._may_close and self.has_host:
            self.closing_asked.emit()
            if not self._may_close:  # otherwise no prompt was needed, and Qt ignores a nested close
                event.ignore()
                return
        if not self._may_close and self.files.would_lose_work():
            event.ignore()
            self.files.ask_close()
            return
        if self.isVisible():  # a background tab may never have been laid out
            self.saved_layout.store()
        event.accept()
        self.closed.emit()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        if _dropped_files(event):
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        """Open the dropped projects; import anything else."""
        event.acceptProposedAction()
        self.imports.open_dropped(_dropped_files(event))


def _dropped_files(event: QDropEvent) -> list[str]:
    return [url.toLocalFile() for url in event.mimeData().urls() if url.isLocalFile()]


def _line() -> QWidget:
    line = QWidget()
    line.setObjectName("line")
    line.setFixedHeight(1)
    line.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
    return line
