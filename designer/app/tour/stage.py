"""The tour's access to the window: widget positions, the user's progress, and actions on the user's behalf."""

from typing import TYPE_CHECKING, Protocol

from PySide6.QtCore import QPoint, QRect, QSize
from PySide6.QtWidgets import QApplication, QMainWindow, QWidget

from designer.app.canvas.inline_editing import NameEditor
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.files.document_files import DocumentFiles
from designer.assets.samples import ARTICLE, THREE_VARIANTS
from designer.model.scenario import Action, ActionKind
from designer.model.workload import VirtualMachine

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
        *,
        files: DocumentFiles,
        pages: TourPages,
        window: QMainWindow,
    ) -> None:
        self._controller = controller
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

    def has_moved_across(self) -> bool:
        """Whether a film has reached its end in which a VM went to the other site."""
        return self._has_film_ended() and bool(self._travellers())

    def has_moved_back(self) -> bool:
        return self._has_film_ended() and any(self._travellers().values())

    def _has_film_ended(self) -> bool:
        return self.mode is Mode.SIMULATE and not self.is_playing() and self._pages.simulate.playback.is_at_end

    def _travellers(self) -> dict[str, bool]:
        """Return the VMs that the run moves to the other site, and for each whether it ends at its own again."""
        facts = self._pages.simulate.facts
        if facts is None:
            return {}
        design, timeline = facts.design, facts.timeline
        travellers = {}
        for result in timeline.actions:
            for vm_id in result.moved if result.action.to else ():
                home = design.node(design.vm(vm_id).node).site
                if design.node(result.action.to or "").site != home:
                    travellers[vm_id] = design.node(timeline.end.vm(vm_id).node).site == home
        return travellers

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

    def show_article(self) -> None:
        """Open the article's cluster, whose arrays swap roles in a migration, with nothing played yet."""
        if self._controller.project.title == ARTICLE.title.text:
            self.show_mode(Mode.SIMULATE)
        else:
            self._files.replace_with_sample(ARTICLE.name, then=self._clear_scenario)

    def _clear_scenario(self) -> None:
        self.show_mode(Mode.SIMULATE)
        self._pages.simulate.start_again()

    def move_across(self) -> None:
        """Play the first VM's move to the other site, or the rest of the user's own."""
        self.show_mode(Mode.SIMULATE)
        page = self._pages.simulate
        if self._travellers():
            page.playback.play()
        elif page.facts is not None and page.facts.design.vms:
            design = page.facts.design
            vm = design.vms[0]
            across = [node.id for node in design.nodes if node.site != design.node(vm.node).site]
            if across:
                self._move(vm, across[0])

    def move_back(self) -> None:
        """Return the VM that went across, or play the rest of the user's own move."""
        self.show_mode(Mode.SIMULATE)
        page, travellers = self._pages.simulate, self._travellers()
        if any(travellers.values()):
            page.playback.play()
        elif travellers and page.facts is not None:
            vm = page.facts.design.vm(next(iter(travellers)))
            self._move(vm, vm.node)
        else:
            self.move_across()

    def _move(self, vm: VirtualMachine, node_id: str) -> None:
        page = self._pages.simulate
        page.playback.to_end()
        page.add_action(Action(kind=ActionKind.MIGRATE if vm.is_vm else ActionKind.MOVE, target=vm.id, to=node_id))

    def make_room(self, size: QSize | None) -> None:
        """Have the start page keep a place of this size free, or give it up."""
        if self._pages.has("welcome"):
            self._pages.welcome.make_room_for_tour(size)

    def area_of(self, name: str) -> QRect | None:
        """Return a widget's rectangle in window coordinates, or None while it is hidden."""
        part = next((widget for widget in self._window.findChildren(QWidget, name) if widget.isVisible()), None)
        return None if part is None else QRect(part.mapTo(self._window, QPoint()), part.size())
