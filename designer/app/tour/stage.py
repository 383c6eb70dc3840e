"""The tour's access to the window: widget positions, the user's progress, and actions on the user's behalf."""

from typing import TYPE_CHECKING, Protocol

from PySide6.QtCore import QPoint, QRect, QSize
from PySide6.QtWidgets import QApplication, QMainWindow, QWidget

from designer.app.canvas.inline_editing import NameEditor
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.files.document_files import DocumentFiles
from designer.assets.samples import ARTICLE, THREE_VARIANTS

if TYPE_CHECKING:  # a page is imported when it is first shown
    from designer.app.files.welcome import WelcomePage
    from designer.app.modes.simulate.simulate_page import SimulatePage


class TourPages(Protocol):
    """The pages that the tour visits. The window, which has them, imports this package."""

    @property
    def welcome(self) -> "WelcomePage": ...

    @property
    def simulate(self) -> "SimulatePage": ...

    def has(self, name: str) -> bool: ...


class TourStage:
    """A stateless view of the window for the tour."""

    def __init__(
        self,
        controller: DocumentController,
        actions: ActionSet,
        *,
        files: DocumentFiles,
        pages: TourPages,
        window: QMainWindow,
    ) -> None:
        self._controller = controller
        self._actions = actions
        self._files = files
        self._pages = pages
        self._window = window

    def is_open(self) -> bool:
        return self._controller.is_open

    def shows_sample(self) -> bool:
        """Whether the open project is one of the two samples that the cards describe."""
        titles = THREE_VARIANTS.title.text, ARTICLE.title.text
        return self._controller.is_sample and self._controller.project.title in titles

    @property
    def mode(self) -> Mode:
        return self._controller.mode

    def is_playing(self) -> bool:
        """Whether Simulate is playing a film, or computing the next one."""
        if self.mode is not Mode.SIMULATE:
            return False
        return self._pages.simulate.playback.is_playing or self._pages.simulate.is_computing

    def has_played_migration(self) -> bool:
        """Whether the film of a move has reached its end."""
        if self.mode is not Mode.SIMULATE or self.is_playing():
            return False
        page = self._pages.simulate
        return page.shows_move and page.playback.is_at_end

    def is_held(self) -> bool:
        """Whether a mouse button is held down."""
        return QApplication.mouseButtons().value != 0

    def is_editing(self) -> bool:
        """Whether the keyboard is in a name on the canvas."""
        return isinstance(QApplication.focusWidget(), NameEditor)

    def open_sample(self) -> None:
        self._files.open_sample(THREE_VARIANTS.name)

    def show_mode(self, mode: Mode) -> None:
        self._controller.set_mode(mode)

    def migrate(self) -> None:
        """Play the article's migration, in which the arrays swap roles."""
        self._files.replace_with_sample(ARTICLE.name, then=self._move_first_vm)

    def _move_first_vm(self) -> None:
        """Play the first VM's move to the other site."""
        if (design := self._controller.design) is not None:
            self.show_mode(Mode.DESIGN)
            self._controller.select(vm.id for vm in design.vms[:1])
            self._actions.trigger("simulate.move")
            self._controller.select(())

    def make_room(self, size: QSize | None) -> None:
        """Have the start page keep a place of this size free, or give it up."""
        if self._pages.has("welcome"):
            self._pages.welcome.make_room_for_tour(size)

    def area_of(self, name: str) -> QRect | None:
        """Return a widget's rectangle in window coordinates, or None while it is hidden."""
        part = next((widget for widget in self._window.findChildren(QWidget, name) if widget.isVisible()), None)
        return None if part is None else QRect(part.mapTo(self._window, QPoint()), part.size())
