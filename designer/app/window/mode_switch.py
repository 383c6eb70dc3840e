"""Shows the page, the docks and the bars that belong to the current mode."""

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QLayout, QWidget

from designer.app.canvas.presenter import Presenter
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.panels.side_panels import SidePanels
from designer.app.services.preferences import Preferences
from designer.app.window.pages import Pages


class ModeController(QObject):
    """Follows the mode, the opening of a project and the presentation."""

    switched = Signal()

    def __init__(
        self,
        controller: DocumentController,
        preferences: Preferences,
        pages: Pages,
        *,
        panels: SidePanels,
        presenter: Presenter,
        centre: QLayout,
    ) -> None:
        super().__init__(pages)
        self._controller = controller
        self._preferences = preferences
        self._pages = pages
        self._panels = panels
        self._presenter = presenter
        self._centre = centre
        self.project_bars: tuple[QWidget, ...] = ()
        """Shown while a project is open."""
        self.variant_bars: tuple[QWidget, ...] = ()
        """Shown in the modes that have a current variant."""
        self.design_tools: tuple[QWidget, ...] = ()
        """Shown together with the docks."""

    @property
    def shows_docks(self) -> bool:
        return self._controller.is_open and self._controller.mode is Mode.DESIGN and not self._presenter.is_on

    @property
    def _shows_minimap(self) -> bool:
        return self._preferences.minimap and not self._presenter.is_on

    def show(self) -> None:
        """Show the page, docks and bars of the current mode."""
        pages, mode, is_open = self._pages, self._controller.mode, self._controller.is_open
        is_presenting = self._presenter.is_on
        page = pages.of(mode) if is_open else pages.welcome
        if not self.shows_docks:
            self._panels.show(shown=False)  # before a wide page can shrink them
        pages.switch_to(page)
        if pages.has("simulate"):
            pages.simulate.canvas.show_minimap(shown=self._shows_minimap)
            pages.simulate.set_presenting(presenting=is_presenting)
        if pages.has("compare"):
            pages.compare.set_presenting(presenting=is_presenting)
        for bar in self.project_bars:
            bar.setVisible(is_open and not is_presenting)
        for bar in self.variant_bars:
            bar.setVisible(is_open and mode in {Mode.DESIGN, Mode.SIMULATE} and not is_presenting)
        for tool in self.design_tools:
            tool.setVisible(self.shows_docks)
        self._centre.activate()  # lay out now: the page may start a long computation next
        self._panels.show(shown=self.shows_docks)
        self.switched.emit()

    def follow_presenter(self) -> None:
        """Enter or leave the presentation."""
        self._pages.canvas.set_presenting(presenting=self._presenter.is_on)
        self._pages.canvas.view.show_minimap(shown=self._shows_minimap)
        self.show()

    def focus_page(self) -> None:
        """Focus the current page so that its shortcuts work immediately."""
        if self.shows_docks:
            self._pages.canvas.view.setFocus(Qt.FocusReason.OtherFocusReason)
        elif not self._controller.is_open:
            self._pages.welcome.focus_default()
        elif self._controller.mode is Mode.SIMULATE:
            self._pages.simulate.focus_default()
