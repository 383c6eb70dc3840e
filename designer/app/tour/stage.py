"""The tour's access to the window: widget positions, the user's progress, and actions on the user's behalf."""

from collections.abc import Collection

from PySide6.QtCore import QPoint, QRect, QSize
from PySide6.QtWidgets import QApplication, QMainWindow, QWidget

from designer.app.canvas.inline_editing import NameEditor
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.files.welcome import WelcomePage
from designer.app.services.context import AppContext
from designer.editing.next_steps import NextStep, next_steps


class TourStage:
    """A stateless view of the window for the tour."""

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, window: QMainWindow
    ) -> None:
        self._controller = controller
        self._context = context
        self._actions = actions
        self._window = window

    def is_open(self) -> bool:
        return self._controller.is_open

    def is_fit(self) -> bool:
        """Whether there is a design to draw in that is not one of the user's files."""
        return self._controller.design is not None and self._controller.path is None

    def is_simulating(self) -> bool:
        return self._controller.mode is Mode.SIMULATE and self._controller.timeline is not None

    def is_held(self) -> bool:
        """Whether a mouse button is held down."""
        return QApplication.mouseButtons().value != 0

    def is_editing(self) -> bool:
        """Whether the keyboard is in a name on the canvas."""
        return isinstance(QApplication.focusWidget(), NameEditor)

    def has_nodes(self) -> bool:
        return self._controller.design is not None and bool(self._controller.design.nodes)

    def is_elsewhere(self) -> bool:
        """Whether the window shows a page that the tour does not use."""
        return self.is_open() and self._controller.mode not in {Mode.DESIGN, Mode.SIMULATE}

    def has_drawn(self, parts: Collection[str]) -> bool:
        """Whether the next steps with these ids are done."""
        return not any(step.id in parts for step in self._open_steps())

    def open_empty(self) -> None:
        self._actions.trigger("file.blank")

    def show_canvas(self) -> None:
        self._controller.set_mode(Mode.DESIGN)

    def draw(self, parts: Collection[str]) -> None:
        """Take the next steps, in their order, until those with these ids are done."""
        for _ in self._open_steps():
            command = next((step.command for step in self._open_steps() if step.command is not None), None)
            if command is None or self.has_drawn(parts):
                return
            self._controller.break_merging()
            self._controller.run(command)

    def migrate(self) -> None:
        if (design := self._controller.design) is not None:
            self.show_canvas()
            self._controller.select(vm.id for vm in design.vms[:1])
            self._actions.trigger("simulate.move")

    def make_room(self, size: QSize | None) -> None:
        """Have the start page keep a place of this size free, or give it up."""
        if (page := self._window.findChild(WelcomePage)) is not None:
            page.make_room_for_tour(size)

    def area_of(self, name: str) -> QRect | None:
        """Return a widget's rectangle in window coordinates, or None while it is hidden."""
        part = next((widget for widget in self._window.findChildren(QWidget, name) if widget.isVisible()), None)
        return None if part is None else QRect(part.mapTo(self._window, QPoint()), part.size())

    def _open_steps(self) -> list[NextStep]:
        design = self._controller.design
        steps = () if design is None else next_steps(design, self._context.wording)
        return [step for step in steps if step.is_due]
