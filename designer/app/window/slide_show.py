"""The slides of a presentation: the views of the design, the variants compared and in one film, and the scenarios."""

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from designer.app.canvas.presenter import Presenter
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.services.notices import Notice
from designer.app.window.pages import Pages
from designer.base.texts import msg
from designer.drawing.views.view import View


class SlideShow(QObject):
    """Turns from whatever the window shows to the next or previous slide."""

    def __init__(self, controller: DocumentController, pages: Pages, presenter: Presenter, strip: QWidget) -> None:
        super().__init__(pages)
        self._controller = controller
        self._canvas = pages.canvas
        self._pages = pages
        self._presenter = presenter
        self._strip = strip
        presenter.changed.connect(self._begin_or_end)
        presenter.turned.connect(self._turn)

    def _begin_or_end(self) -> None:
        """A presentation begins where the window is, unless that is no slide."""
        if not self._presenter.is_on:
            self._strip.hide()
            self._canvas.use_select()
            return
        if self._controller.mode in {Mode.REQUIREMENTS, Mode.DOCUMENT}:
            self._show(View.OVERVIEW)
        self._canvas.use_pan()
        self._canvas.view.fit()
        self._controller.notify(Notice(msg("Page Down goes forward, Page Up goes back; Esc ends the presentation.")))

    def _turn(self, back: bool) -> None:
        """Go one slide on; a run is stepped through by its beats."""
        self._strip.hide()  # it would cover the slide
        mode, slides = self._controller.mode, self._slides()
        if mode is Mode.SIMULATE:
            if not self._pages.simulate.turn_slide(back=back) and back:
                self._show(slides[-2])
                if slides[-2] is Mode.COMPARE:
                    self._pages.compare.play_deciding()
            return
        if mode is Mode.COMPARE and self._turn_film(back=back):
            return
        here = self._canvas.shown_view if mode is Mode.DESIGN else mode
        place = (slides.index(here) if here in slides else len(slides) - 2) + (-1 if back else 1)
        self._show(slides[max(place, 0)])

    def _turn_film(self, *, back: bool) -> bool:
        """Go from the comparison to its film, and from there to the film's end. False if the turn leaves Compare."""
        player = self._pages.compare.player
        if not player.is_open:
            return not back and self._pages.compare.play_deciding()
        if player.is_playing and not back:
            player.to_end()
            return True
        player.stop()
        return back

    def _slides(self) -> list[View | Mode]:
        design = self._controller.design
        slides: list[View | Mode] = [View.OVERVIEW]
        if design is not None and design.nodes:
            slides += (View.NETWORK, View.STORAGE)
        if self._controller.project.designs[1:]:
            slides.append(Mode.COMPARE)
        return [*slides, Mode.SIMULATE]

    def _show(self, slide: View | Mode) -> None:
        if isinstance(slide, View):
            self._controller.set_mode(Mode.DESIGN)
            self._canvas.show_view(slide)
            self._canvas.use_pan()
            self._canvas.view.fit()
        else:
            self._controller.set_mode(slide)
            if slide is Mode.SIMULATE:
                self._pages.simulate.present_first()
            else:
                self._pages.compare.player.stop()
