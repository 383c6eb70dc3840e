"""Dashed outlines of the parts that a design lacks. They are buttons over the view, so no export contains them."""

from PySide6.QtCore import QObject, QRect, Qt
from PySide6.QtWidgets import QPushButton

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.drawing.graphics.ink import Role
from designer.editing.next_steps import NextStep, next_steps
from designer.model.view import View


class Outlines(QObject):
    """Follows the design and the view. The outlines belong to the overview, and give way to a tool and its preview."""

    def __init__(self, canvas: DesignCanvas, controller: DocumentController, context: AppContext) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self._controller = controller
        self._context = context
        self._steps: dict[str, NextStep] = {}
        self.buttons: dict[str, QPushButton] = {}
        view = canvas.view
        for signal in (controller.document_changed, controller.design_shown):
            signal.connect(self._follow_design)
        scrolled = view.horizontalScrollBar().valueChanged, view.verticalScrollBar().valueChanged
        for signal in (*scrolled, view.scale_changed, view.resized, canvas.tool_changed, canvas.previewing_changed):
            signal.connect(self._place)
        self._follow_design()

    def _follow_design(self) -> None:
        design = self._controller.design
        steps = next_steps(design, self._context.wording) if design is not None and design.sites else ()
        self._steps = {step.id: step for step in steps}
        for step in steps:
            if step.outline is not None:
                button = self.buttons[step.id] = self.buttons.get(step.id) or self._new_button(step.id)
                button.setToolTip(self._context.text(step.button))
                button.setAccessibleName(button.toolTip())
        self._place()

    def _place(self) -> None:
        canvas, view = self._canvas, self._canvas.view
        is_free = canvas.shown_view is View.OVERVIEW and canvas.tool_name == "select" and not canvas.is_previewing
        for step_id, button in self.buttons.items():
            box = self._steps[step_id].outline if step_id in self._steps else None
            if box is not None:
                corner = view.mapFromScene(box.right, box.bottom)
                button.setGeometry(QRect(view.mapFromScene(box.x, box.y), corner))
                label, room = f"+ {button.toolTip()}", button.width() - 8
                button.setText(label if button.fontMetrics().horizontalAdvance(label) <= room else "+")
            button.setVisible(box is not None and is_free)

    def _new_button(self, step_id: str) -> QPushButton:
        button, ink = QPushButton(self._canvas.view.viewport()), self._context.ink
        button.setObjectName(step_id)
        button.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # Next steps has the same buttons for the keyboard
        button.setCursor(Qt.CursorShape.PointingHandCursor)
        button.setStyleSheet(
            f"QPushButton {{ border: 1px dashed #{ink[Role.PRIMARY]}; border-radius: 8px; padding: 0;"
            f" color: #{ink[Role.PRIMARY]}; font-size: 9pt; }}"
            f"QPushButton:hover {{ background: #{ink[Role.PRIMARY_TINT]}; }}"
        )
        button.clicked.connect(self._add)
        return button

    def _add(self) -> None:
        if (command := self._steps[self.sender().objectName()].command) is not None:
            self._controller.select(())  # returns to the guide
            self._canvas.commit(command)
