"""Dashed outlines of the parts that a design lacks. They are buttons over the view, so no export contains them.

A part with a symbol of its own is outlined where it will stand. The others, such as the VMs, form a row below the
diagram. Tab reaches the outlines after the diagram's elements, in the usual order of drawing.
"""

from PySide6.QtCore import QObject, QRect, Qt
from PySide6.QtWidgets import QPushButton, QWidget

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.rendering.qt_marks import rect_f
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.drawing.diagram.outline_places import outline_places
from designer.drawing.graphics.ink import Role
from designer.editing.next_steps import NextStep, next_steps
from designer.editing.quick_fixes import missing_parts
from designer.model.view import View

_ROW_HEIGHT, _GAP, _PADDING = 24, 4, 12


class Outlines(QObject):
    """Follows the design and the view. The outlines belong to the overview, and give way to a tool and its preview."""

    def __init__(self, canvas: DesignCanvas, controller: DocumentController, context: AppContext) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self._controller = controller
        self._context = context
        self._steps: dict[str, NextStep] = {}
        """The steps that can be taken now."""
        self.buttons: dict[str, QPushButton] = {}
        view = canvas.view
        controller.document_changed.connect(self._follow_design)
        controller.design_shown.connect(self._follow_design)
        scrolled = view.horizontalScrollBar().valueChanged, view.verticalScrollBar().valueChanged
        for signal in (*scrolled, view.scale_changed, view.resized, view.settled):
            signal.connect(self._place)
        for signal in (canvas.tool_changed, canvas.previewing_changed):
            signal.connect(self._place)
        self._follow_design()

    def _follow_design(self) -> None:
        design = self._controller.design
        steps = () if design is None else next_steps(design, self._context.wording, vms=missing_parts.USUAL_VMS)
        self._steps = {step.id: step for step in steps if step.command is not None}
        previous: QWidget = self._canvas.view
        for step in self._steps.values():
            button = self.buttons[step.id] = self.buttons.get(step.id) or self._new_button(step.id)
            button.setToolTip(self._context.text(step.button))
            button.setAccessibleName(button.toolTip())
            QWidget.setTabOrder(previous, button)
            previous = button
        if design is not None and not self._canvas.picture.items:
            self._canvas.view.fit()  # the view of a diagram that was removed may not show the first outline
        self._place()

    def _place(self) -> None:
        canvas = self._canvas
        is_free = canvas.shown_view is View.OVERVIEW and canvas.tool_name == "select" and not canvas.is_previewing
        places = self._places() if is_free else {}
        for step_id, button in self.buttons.items():
            if step_id in places:
                button.setGeometry(places[step_id])
                fits = _label_width(button) + 2 * _GAP <= button.width()
                button.setText(f"+ {button.toolTip()}" if fits else "+")
            elif button.hasFocus():
                canvas.view.setFocus(Qt.FocusReason.OtherFocusReason)
            button.setVisible(step_id in places)

    def _places(self) -> dict[str, QRect]:
        """Return the area of each outline in the viewport."""
        view, places = self._canvas.view, {}
        diagram = view.mapFromScene(rect_f(self._canvas.picture.bounds)).boundingRect()
        wanted = {step.id: step.outline for step in self._steps.values() if step.outline is not None}
        site_ids = {step.id: step.site for step in self._steps.values() if step.site is not None}
        for step_id, box in outline_places(self._canvas.picture, wanted, site_ids).items():
            places[step_id] = QRect(view.mapFromScene(box.x, box.y), view.mapFromScene(box.right, box.bottom))
            diagram = diagram.united(places[step_id])
        left = diagram.left()
        for step_id in self._steps:
            if step_id not in places:
                width = _label_width(self.buttons[step_id]) + 2 * _PADDING
                places[step_id] = QRect(left, diagram.bottom() + _GAP, width, _ROW_HEIGHT)
                left += width + 2 * _GAP
        return places

    def _new_button(self, step_id: str) -> QPushButton:
        button, ink = QPushButton(self._canvas.view.viewport()), self._context.ink
        button.setObjectName(step_id)
        button.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # after a click, letters still reach the canvas
        button.setAutoDefault(True)  # Enter clicks, as Space does
        button.setCursor(Qt.CursorShape.PointingHandCursor)
        button.setStyleSheet(
            f"QPushButton {{ border: 1px dashed #{ink[Role.PRIMARY]}; border-radius: 8px; padding: 0; min-height: 0;"
            f" color: #{ink[Role.PRIMARY]}; font-size: 9pt; }}"
            f"QPushButton:hover, QPushButton:focus {{ background: #{ink[Role.PRIMARY_TINT]}; }}"
            "QPushButton:focus { border-width: 2px; }"
        )
        button.ensurePolished()
        button.clicked.connect(self._add)
        return button

    def _add(self) -> None:
        step_id, before = self.sender().objectName(), self._controller.project
        button, command, design = self.buttons[step_id], self._steps[step_id].command, self._controller.design
        had_focus, corner = button.hasFocus(), button.pos()
        self._controller.select(())
        if design is None or command is None or not self._canvas.commit(command):
            return
        if step_id == "vms":
            (first,) = missing_parts.vms(design, 1)
            self._canvas.host.vm_count.ask(before, first, corner, missing_parts.USUAL_VMS)
        elif had_focus and self._steps:
            self.buttons[next(iter(self._steps))].setFocus(Qt.FocusReason.TabFocusReason)


def _label_width(button: QPushButton) -> int:
    return button.fontMetrics().horizontalAdvance(f"+ {button.toolTip()}")
