"""The status bar: selection, zoom, votes, problem counts, background task, autosave time and file name."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLabel, QMenu, QStatusBar, QToolButton, QWidget

from designer.analysis.finding import Severity
from designer.app.bars.task_indicator import TaskIndicator
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.formatting.descriptions import title_of
from designer.app.services.context import AppContext
from designer.app.widgets.steady_label import SteadyLabel
from designer.base.texts import Message, msg, msg_n
from designer.base.units import percent_text
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import Role
from designer.editing.layout import bounds
from designer.resilience.cluster.votes import initial_quorum

_ZOOMS = (25, 50, 75, 100, 150, 200, 400)
_POINTER_MIN_WIDTH = 1100
_WIDEST_NAME = 170
"""Maximum width of the file name in pixels, so that a long name cannot widen the window."""


class StatusItems(QStatusBar):
    """Follows the controller; clicks trigger actions or raise panels."""

    zoom_asked = Signal(float)
    """Requests this zoom factor."""

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self._actions = actions
        self.setSizeGripEnabled(False)
        self.selected = SteadyLabel(self._selection_width())
        self.pointer = SteadyLabel(self.fontMetrics().horizontalAdvance("-0000, -0000"))
        self.grid = self._button(msg("Grid and snap: switch snapping on or off"))
        self.zoom = self._button(msg("Zoom"))
        self.zoom.setMenu(self._build_zooms())
        self.zoom.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.zoom.setStyleSheet("QToolButton::menu-indicator { image: none; }")
        self.lock = self._button(msg("Lock all positions"))
        self.lock.clicked.connect(partial(actions.trigger, "arrange.lock_all"))
        self.votes = self._button(msg("Votes: show the vote table"))
        self.errors = self._button(msg("Errors: show the problems"))
        self.warnings = self._button(msg("Warnings: show the problems"))
        self.task = TaskIndicator(context)
        self.saved = QLabel()
        self._was_clean = True
        self.file = QLabel()
        self.votes.setProperty("tone", "online")
        self.errors.setProperty("tone", "failed")
        self.warnings.setProperty("tone", "pending")
        buttons = (self.grid, self.zoom, self.lock, self.votes, self.errors, self.warnings)
        for widget in (self.selected, self.pointer, *buttons):
            self.addWidget(widget)
        for item in (self.task, self.saved, self.file):
            self.addPermanentWidget(item)
        self.grid.clicked.connect(self._toggle_snap)
        controller.document_opened.connect(self.refresh)
        controller.design_shown.connect(self.refresh)
        controller.selection_changed.connect(self.refresh)
        controller.findings_changed.connect(self._count_findings)
        controller.mode_changed.connect(self.refresh)
        controller.path_changed.connect(self.refresh)
        controller.history_changed.connect(self.refresh)  # follows every change of the document
        self.refresh()

    def refresh(self) -> None:
        design = self._controller.design
        in_design = design is not None and self._controller.mode is Mode.DESIGN
        for widget in (self.grid, self.zoom, self.lock):
            widget.setVisible(in_design)
        self._update_pointer_visibility()
        self.selected.setVisible(design is not None)
        self._count_findings()
        has_votes = design is not None and bool(design.nodes)  # an empty variant has not lost its quorum
        self.votes.setVisible(has_votes and self._controller.mode is not Mode.SIMULATE)
        path = self._controller.path
        name = path.name if path is not None else self._text(msg("not saved yet"))
        self.file.setText(self.fontMetrics().elidedText(name, Qt.TextElideMode.ElideMiddle, _WIDEST_NAME))
        self.file.setToolTip(str(path) if path is not None else "")
        self.file.setVisible(self._controller.is_open)
        self._update_saved_label()
        if design is None:
            return
        self.selected.set_text(self._text(self._selection_text()))
        snaps = self._context.preferences.snap
        self.grid.setText(self._text(msg("Grid 8 · Snap") if snaps else msg("Grid 8 · no snap")))
        self._show_lock(is_firm=bounds.is_fully_locked(design))
        quorum = initial_quorum(design)
        present = quorum.gathered
        _retitle(
            self.votes, self._text(msg("current votes {present}, {need} needed", present=present, need=quorum.need))
        )
        self._set_tone(self.votes, "online" if quorum.winners else "failed")

    def _count_findings(self) -> None:
        self._count(self.errors, Severity.ERROR, "E")
        self._count(self.warnings, Severity.WARNING, "W")

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._update_pointer_visibility()

    def _update_pointer_visibility(self) -> None:
        """Hide the pointer coordinates in a narrow window; the rulers show them too."""
        is_drawing = self._controller.design is not None and self._controller.mode is Mode.DESIGN
        self.pointer.setVisible(is_drawing and self.width() >= _POINTER_MIN_WIDTH)

    def _show_lock(self, *, is_firm: bool) -> None:
        self._actions.action("arrange.lock_all").setChecked(is_firm)
        name, role = ("lock", Role.PENDING) if is_firm else ("lock-open", Role.FAINT)
        icon = self._context.icon(name, role)
        if icon.cacheKey() != self.lock.icon().cacheKey():  # setting an icon triggers a layout of the whole window
            self.lock.setIcon(icon)
        tip = msg("All positions are locked: click to unlock") if is_firm else msg("Lock all positions")
        self.lock.setToolTip(self._text(tip))
        self.lock.setAccessibleName(self._text(tip))

    def _update_saved_label(self) -> None:
        """Show "unsaved changes" from the first edit until autosave replaces the text."""
        clean = self._controller.is_clean or not self._controller.is_open
        if clean:
            is_kept = self._controller.is_open and self._controller.path is not None
            self.saved.setText(self._text(msg("all changes saved")) if is_kept else "")
        elif self._was_clean:
            self.saved.setText(self._text(msg("unsaved changes")))
        self._was_clean = clean

    def show_zoom(self, scale: float) -> None:
        self.zoom.setText(self._text(percent_text(scale * 100)))

    def show_pointer(self, point: Point | None) -> None:
        """Show the pointer coordinates in points; None when the pointer is outside the diagram."""
        self.pointer.set_text("" if point is None else f"{point.x:.0f}, {point.y:.0f}")

    def show_saved(self, time: str) -> None:
        """Show the time of the last autosave."""
        self.saved.setText(self._text(msg("recovery copy saved {time}", time=time)))

    def _selection_width(self) -> int:
        """Return a width that fits typical selection texts, so that the following items do not shift."""
        usual = (msg("nothing selected"), msg_n("{n} element selected", "{n} elements selected", 10))
        return max(self.fontMetrics().horizontalAdvance(self._text(message)) for message in usual)

    def _selection_text(self) -> Message:
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and self._controller.mode is not Mode.DESIGN:
            return msg("Variant {label}", label=design.label)  # the votes and problems beside it are its own
        if design is None or not chosen:
            return msg("nothing selected")
        if len(chosen) == 1:
            return msg("{name} selected", name=title_of(design, chosen[0]))
        return msg_n("{n} element selected", "{n} elements selected", len(chosen))

    def _count(self, button: QToolButton, severity: Severity, letter: str) -> None:
        findings = self._controller.judgement.findings
        count = sum(finding.severity is severity and not finding.waived for finding in findings)
        _retitle(button, f"{letter}\u00a0{self._context.translator.number(count)}")
        button.setVisible(count > 0 and self._controller.design is not None)

    def _button(self, tip: Message) -> QToolButton:
        button = QToolButton()
        button.setToolTip(self._text(tip))
        button.setAccessibleName(self._text(tip))
        button.setAutoRaise(True)
        return button

    def _toggle_snap(self) -> None:
        self._actions.trigger("view.snap")
        self.refresh()

    def _build_zooms(self) -> QMenu:
        menu = QMenu(self)
        for percent in _ZOOMS:
            menu.addAction(self._text(percent_text(percent)), partial(self.zoom_asked.emit, percent / 100))
        menu.addSeparator()
        menu.addActions([self._actions.action(action_id) for action_id in ("view.fit", "view.fit_selection")])
        return menu

    def _set_tone(self, widget: QWidget, tone: str) -> None:
        if widget.property("tone") == tone:
            return
        widget.setProperty("tone", tone)
        if widget.testAttribute(Qt.WidgetAttribute.WA_WState_Polished):
            widget.style().unpolish(widget)
            widget.style().polish(widget)

    def _text(self, message: Message) -> str:
        return self._context.text(message)


def _retitle(button: QToolButton, text: str) -> None:
    """Set the text at a fixed size, which avoids a layout of the whole window when only a digit changes."""
    if text != button.text():
        button.setText(text)
        if button.isVisible() or button.minimumWidth() == button.maximumWidth():
            button.setFixedSize(button.sizeHint().width(), button.height())
