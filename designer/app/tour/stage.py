"""The tour's access to the window: widget positions, the user's progress, and actions on the user's behalf."""

from typing import TYPE_CHECKING, Protocol

from PySide6.QtCore import QPoint, QRect
from PySide6.QtWidgets import QApplication, QBoxLayout, QMainWindow, QWidget

from designer.app.canvas.inline_editing import NameEditor
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.files.document_files import DocumentFiles
from designer.assets.samples import THREE_VARIANTS
from designer.editing.commands.elements import AddElement
from designer.editing.support.new_elements import ElementKind
from designer.model.scenario import Action, ActionKind
from designer.model.site import SiteRole
from designer.model.workload import VirtualMachine

if TYPE_CHECKING:  # a page is imported when it is first shown
    from designer.app.modes.simulate.simulate_page import SimulatePage

_SAMPLE_NODES = 9
"""Those of 1+1, 2+1 and 2+2."""


class TourPages(Protocol):
    """The page on which the tour plays. The window, which has it, imports this package."""

    @property
    def simulate(self) -> SimulatePage: ...


class TourStage:
    """A stateless view of the window for the tour."""

    def __init__(
        self,
        controller: DocumentController,
        *,
        actions: ActionSet,
        files: DocumentFiles,
        pages: TourPages,
        window: QMainWindow,
        centre: QBoxLayout,
    ) -> None:
        self._controller = controller
        self._actions = actions
        self._files = files
        self._pages = pages
        self._window = window
        self._centre = centre

    def is_open(self) -> bool:
        return self._controller.is_open

    def shows_sample(self) -> bool:
        """Whether the open project is the sample that the cards describe."""
        sample = self._controller.sample
        return sample is not None and sample.about is THREE_VARIANTS and self._controller.path is None

    def has_drawn_node(self) -> bool:
        """Whether the variants have more nodes than those of the sample."""
        return sum(len(design.nodes) for design in self._controller.project.designs) > _SAMPLE_NODES

    def has_removed_node(self) -> bool:
        return not self.has_drawn_node()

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
        is_stopped = self.mode is Mode.SIMULATE and not self.is_playing()
        return is_stopped and self._pages.simulate.playback.is_at_end and self._run_crosses_sites()

    def _run_crosses_sites(self) -> bool:
        """Whether the run moves a VM to the other site."""
        facts = self._pages.simulate.facts
        if facts is None:
            return False
        design = facts.design
        for result in facts.timeline.actions:
            if result.action.to:
                home_sites = {design.node(design.vm(vm_id).node).site for vm_id in result.moved}
                if home_sites - {design.node(result.action.to).site}:
                    return True
        return False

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

    def show_recommended(self) -> None:
        """Show the variant of which the cards speak."""
        design = self._controller.project.main_design()
        if design is not None:
            self._controller.show_design(design.id)

    def draw_node(self) -> None:
        """Add a node to the secondary site, as a drag from the palette does."""
        self.show_mode(Mode.DESIGN)
        design = self._controller.design
        if design is not None:
            site_id = next((site.id for site in design.sites if site.role is SiteRole.SECONDARY), None)
            self._controller.run(AddElement(design.id, ElementKind.NODE, inside=site_id, wired=True))

    def show_answers(self) -> None:
        """Show the whole design beside the panel "If this fails", which a selection would replace."""
        self._controller.select(())
        self._actions.trigger("view.fit")

    def undo_drawing(self) -> None:
        while self.has_drawn_node() and self._controller.history_state().undo is not None:
            self._controller.undo()

    def clear_scenario(self) -> None:
        """Open Simulate on the recommended variant, with nothing played yet."""
        self.show_recommended()
        self.show_mode(Mode.SIMULATE)
        self._pages.simulate.start_again()

    def move_across(self) -> None:
        """Play the first VM's move to the other site, or the rest of the user's own."""
        self.show_mode(Mode.SIMULATE)
        page = self._pages.simulate
        if self._run_crosses_sites():
            page.playback.play()
        elif page.facts is not None and page.facts.design.vms:
            design = page.facts.design
            vm = design.vms[0]
            across = [node.id for node in design.nodes if node.site != design.node(vm.node).site]
            if across:
                self._move(vm, across[0])

    def _move(self, vm: VirtualMachine, node_id: str) -> None:
        page = self._pages.simulate
        page.playback.to_end()
        page.add_action(Action(kind=ActionKind.MIGRATE if vm.is_vm else ActionKind.MOVE, target=vm.id, to=node_id))

    def show_above_page(self, card: QWidget) -> None:
        self._centre.insertWidget(1, card)  # below the projects' tabs
        card.show()

    def area_of(self, name: str) -> QRect | None:
        """Return a widget's rectangle in window coordinates, or None while it is hidden."""
        part = next((widget for widget in self._window.findChildren(QWidget, name) if widget.isVisible()), None)
        return None if part is None else QRect(part.mapTo(self._window, QPoint()), part.size())
