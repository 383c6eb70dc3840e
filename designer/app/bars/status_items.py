"""The status bar: problem counter, selection, background task, zoom and saved state."""

from collections import Counter
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QMenu, QSizePolicy, QStatusBar, QToolButton, QWidget

from designer.analysis.finding import Severity
from designer.app.bars.task_indicator import TaskIndicator
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.formatting.descriptions import title_of
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg, msg_n
from designer.base.units import percent_text
from designer.drawing.graphics.ink import Role
from designer.editing.layout import bounds

_ZOOMS = (25, 50, 75, 100, 150, 200, 400)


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
        self.problems = self._button(msg("Show or hide the problems"))
        self.problems.setObjectName("problem-counter")
        self.selected = QLabel()
        self.selected.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.lock = self._button(msg("All positions are locked: click to unlock"))
        self.lock.setIcon(context.icon("lock", Role.PENDING))
        self.lock.clicked.connect(partial(actions.trigger, "arrange.lock_all"))
        self.zoom = self._button(msg("Zoom"))
        self.zoom.setMenu(self._build_zooms())
        self.zoom.setPopupMode(QToolButton.ToolButtonPopupMode.InstantPopup)
        self.task = TaskIndicator(context)
        self.saved = QLabel()
        self.addWidget(self.problems)
        self.addWidget(self.selected, 1)
        for item in (self.task, self.lock, self.zoom, self.saved):
            self.addPermanentWidget(item)
        controller.document_opened.connect(self.refresh)
        controller.design_shown.connect(self.refresh)
        controller.selection_changed.connect(self.refresh)
        controller.findings_changed.connect(self._count_findings)
        controller.mode_changed.connect(self.refresh)
        controller.path_changed.connect(self.refresh)
        controller.history_changed.connect(self.refresh)  # follows every change of the document
        self.refresh()

    def refresh(self) -> None:
        design, mode = self._controller.design, self._controller.mode
        in_design = design is not None and mode is Mode.DESIGN
        is_locked = design is not None and bounds.is_fully_locked(design)
        self._actions.action("arrange.lock_all").setChecked(is_locked)
        self.lock.setVisible(in_design and is_locked)
        self.zoom.setVisible(in_design)
        self.selected.setText(self._context.text(self._selection_text()))
        self.saved.setText(self._context.text(self._saved_text()))
        self.saved.setToolTip(str(self._controller.path or ""))
        self._count_findings()

    def show_zoom(self, scale: float) -> None:
        self.zoom.setText(self._text(percent_text(scale * 100)))

    def show_saved(self, time: str) -> None:
        """Show the time of the last autosave in the tooltip of the saved state."""
        self.saved.setToolTip(self._text(msg("recovery copy saved {time}", time=time)))

    def _count_findings(self) -> None:
        judgement = self._controller.judgement
        counts = Counter(finding.severity for finding in judgement.findings if not finding.waived)
        errors, warnings = counts[Severity.ERROR], counts[Severity.WARNING]
        parts = [msg_n("{n} error", "{n} errors", errors) if errors else msg("No errors")]
        if judgement.steps_left and not errors:
            parts = [msg_n("{n} design step left", "{n} design steps left", judgement.steps_left)]
        if warnings:
            parts.append(msg_n("{n} warning", "{n} warnings", warnings))
        is_unknown = judgement.is_stale and not judgement.findings
        text = self._text(msg("Checking…")) if is_unknown else " · ".join(map(self._text, parts))
        _retitle(self.problems, text, "failed" if errors else "")
        self.problems.setVisible(self._controller.design is not None)

    def _saved_text(self) -> Message | str:
        if not self._controller.is_open:
            return ""
        if self._controller.path is None:
            return msg("not saved yet")
        return msg("all changes saved") if self._controller.is_clean else msg("unsaved changes")

    def _selection_text(self) -> Message | str:
        design, chosen = self._controller.design, self._controller.selection
        if design is not None and self._controller.mode is not Mode.DESIGN:
            return msg("Variant {label}", label=design.label)  # the problems beside it are its own
        if design is None or not chosen:
            return ""
        if len(chosen) == 1:
            return msg("{name} selected", name=title_of(design, chosen[0]))
        return msg_n("{n} element selected", "{n} elements selected", len(chosen))

    def _button(self, tip: Message) -> QToolButton:
        button = QToolButton(autoRaise=True)
        button.setToolTip(self._text(tip))
        button.setAccessibleName(self._text(tip))
        return button

    def _build_zooms(self) -> QMenu:
        menu = QMenu(self)
        for percent in _ZOOMS:
            menu.addAction(self._text(percent_text(percent)), partial(self.zoom_asked.emit, percent / 100))
        menu.addSeparator()
        menu.addActions([self._actions.action(action_id) for action_id in ("view.fit", "view.fit_selection")])
        return menu

    def _text(self, message: Message) -> str:
        return self._context.text(message)


def _retitle(button: QToolButton, text: str, tone: str) -> None:
    """Set the text at a fixed size, which avoids a layout of the whole window when only a digit changes."""
    if text != button.text():
        button.setText(text)
        button.setAccessibleName(text)
        if button.isVisible() or button.minimumWidth() == button.maximumWidth():
            button.setFixedSize(button.sizeHint().width(), button.height())
    if tone != button.property("tone"):
        button.setProperty("tone", tone)
        if button.testAttribute(Qt.WidgetAttribute.WA_WState_Polished):
            button.style().unpolish(button)
            button.style().polish(button)
