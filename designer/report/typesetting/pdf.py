"""Typeset the content tree as a PDF with ReportLab.

The flowables are built and measured once. Trial passes place them without drawing, to find the page numbers and to
avoid nearly empty pages; a single pass then draws them.
"""

import io
from collections.abc import Callable
from datetime import UTC, datetime

from reportlab import rl_config
from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import (
    BaseDocTemplate,
    Flowable,
    NextPageTemplate,
    PageTemplate,
    Spacer,
)
from reportlab.platypus import PageBreak as PdfPageBreak

from designer.base.texts import Translator
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import TextRuler
from designer.report.content import (
    Document,
)
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.floats import Floats
from designer.report.typesetting.flowables import (
    Anchored,
    Places,
    StoryPicture,
)
from designer.report.typesetting.frames import TextFrame
from designer.report.typesetting.grid import Grid
from designer.report.typesetting.marks import register_fonts
from designer.report.typesetting.page_balance import PartEnd, PartHeights
from designer.report.typesetting.pages import PageDecor, draw_cover
from designer.report.typesetting.story import TURNED, UPRIGHT, Story
from designer.report.typesetting.text import Typesetter

Progress = Callable[[float], None]
_COVER = "cover"
_MOST_PASSES = 8
_SHARE_OF_TRIALS = 0.4


def pdf(
    document: Document,
    translator: Translator,
    ruler: TextRuler,
    *,
    reproducible: bool = False,
    progress: Progress | None = None,
) -> bytes:
    """Return the PDF. ``reproducible`` derives date and id from the document, so the bytes never vary.

    ``progress`` receives values from 0 to 1.
    """
    register_fonts()
    setter = Typesetter(translator, ruler)
    story = [NextPageTemplate(UPRIGHT), PdfPageBreak(), *Story(document, setter).flowables()]
    content = _Layout(document, setter, progress, reproducible=reproducible).write(story)
    if progress is not None:
        progress(1.0)
    return content


class _PassProgress:
    """Reports the progress of one pass, from ``start`` to just below ``end``."""

    def __init__(self, progress: Progress, start: float, end: float) -> None:
        self._progress = progress
        self._start, self._span = start, end - start
        self._whole = 1
        self._most = 0

    def __call__(self, kind: str, value: int) -> None:
        """Handle ReportLab's callbacks: first the number of flowables, then how many are laid out."""
        if kind == "SIZE_EST":
            self._whole = max(1, value)
        elif kind == "PROGRESS" and self._most < value <= self._whole:  # splitting a flowable makes the count go back
            self._most = value
            self._progress(self._start + self._span * value / (self._whole + 1))


class _UntilDrawn(Spacer):  # type: ignore[misc]  # reportlab has no types
    """Makes ReportLab repeat its passes until one has drawn the pages."""

    is_drawn = False

    def isIndexing(self) -> bool:  # noqa: N802 - reportlab's name
        return True

    def isSatisfied(self) -> bool:  # noqa: N802 - as above
        return self.is_drawn

    def draw(self) -> None:
        self.is_drawn = True

    def beforeBuild(self) -> None:  # noqa: N802 - as above
        pass

    def afterBuild(self) -> None:  # noqa: N802 - as above
        pass


class _Layout(BaseDocTemplate):  # type: ignore[misc]  # reportlab has no types
    """Lays out the story in trials until the page heights are settled, and then draws it."""

    def __init__(
        self, document: Document, setter: Typesetter, progress: Progress | None, *, reproducible: bool
    ) -> None:
        self._target = io.BytesIO()
        self._brand = brand = Brand(document.template)
        super().__init__(
            self._target,
            pagesize=(brand.portrait.width, brand.portrait.height),
            initialFontName=Face.REGULAR.value,
            invariant=int(reproducible),
            lang=setter.translator.language,
            title=setter.plain(document.cover.title),
            author=setter.plain(document.author),
            subject=setter.plain(document.subject),
            keywords=", ".join(setter.plain(word) for word in document.keywords),
            creator=document.marks.program,
            producer=document.marks.program,
            displayDocTitle=1,
            pageCompression=1,
        )
        self._document = document
        self._setter = setter
        self._progress = progress
        self._passes, self._is_trial = 0, True
        self._before, self._now = Places(), Places()
        self._chapters: dict[str, object] = {}
        self._decor = PageDecor(document.marks, setter, brand)
        self._reproducible = reproducible
        self._heights = PartHeights()
        self._story: list[Flowable] = []
        self._floats = Floats()
        self._needs_footnote = False
        self._part, self._part_begins, self._is_measured = 0, 1, False
        for name, sheet in ((_COVER, brand.portrait), (UPRIGHT, brand.portrait), (TURNED, brand.landscape)):
            self.addPageTemplates(PageTemplate(name, [TextFrame(sheet)], pagesize=(sheet.width, sheet.height)))

    def write(self, story: list[Flowable]) -> bytes:
        """Return the PDF, with the cover before the story."""
        ascii_before = rl_config.useA85
        rl_config.useA85 = 0
        try:
            self.multiBuild([_UntilDrawn(1, 1), *story], maxPasses=_MOST_PASSES, canvasmaker=self._canvas)
        finally:
            rl_config.useA85 = ascii_before
        return self._target.getvalue()

    def build(self, flowables: list[Flowable], **options: object) -> None:
        """Make one pass."""
        self._is_trial = not self._passes or (not self._heights.is_settled and self._passes < _MOST_PASSES)
        self._heights.is_settled = True
        self._before, self._now = self._now, Places()
        self._part, self._part_begins, self._is_measured = 0, 1, False
        self._story, self._floats = flowables, Floats()
        self.setProgressCallBack(self._pass_progress())
        super().build(flowables, **options)
        self._end_part()
        self._now.total = self.page
        self._passes += 1
        if self._chapters:  # viewers find these names, and a URL reaches them with #nameddest=
            self.canv.setCatalogEntry("Dests", self._chapters)

    def beforePage(self) -> None:  # noqa: N802 - reportlab's name
        """Apply the part's height adjustment to the page, and draw what surrounds the text."""
        area, canvas = self.pageTemplate.frames[0], self.canv
        area.begin_page(self._heights.more(self._part), is_trial=self._is_trial)
        if self._is_trial:
            return
        if self.pageTemplate.id == _COVER:
            self._decor.draw_watermark(canvas, area.sheet)
            draw_cover(canvas, self._document.cover, self._setter, self._brand)
            canvas.bookmarkPage("cover")
            canvas.addOutlineEntry(self._setter.plain(self._document.cover.title), "cover", level=0)
        else:
            self._decor.draw(canvas, area.sheet, self._before)

    def afterPage(self) -> None:  # noqa: N802 - reportlab's name
        if self._needs_footnote and not self._is_trial:
            self._decor.draw_footnote(self.canv, self.frame.sheet)
        self._needs_footnote = False

    def filterFlowables(self, flowables: list[Flowable]) -> None:  # noqa: N802 - reportlab's name
        if flowables is self._story:  # ReportLab also passes its own list of pending actions
            self._floats.arrange(flowables, self.frame, self.page)

    def afterFlowable(self, flowable: Flowable) -> None:  # noqa: N802 - reportlab's name
        """Record link targets, assumed figures, and storyboard frames, which need the page's full height."""
        if isinstance(flowable, Anchored):
            self._now.pages[flowable.key] = self.page
            if flowable.chapter and not self._is_trial:
                self._chapters[flowable.chapter] = flowable.destination
        self._is_measured = self._is_measured or isinstance(flowable, StoryPicture)
        self._needs_footnote = self._needs_footnote or (isinstance(flowable, Grid) and flowable.has_assumed)

    def handle_pageBreak(self, slow: int | None = None) -> None:  # noqa: N802 - reportlab's name
        self._end_part()
        super().handle_pageBreak(slow)

    def _end_part(self) -> None:
        if self.page < self._part_begins:
            return  # nothing follows a break at the end of the document
        if self._is_trial:
            end = PartEnd(self.page - self._part_begins + 1, self.frame.filled, self._is_measured)
            self._heights.learn(self._part, self.frame.sheet, end)
        self._part, self._part_begins, self._is_measured = self._part + 1, self.page + 1, False

    def _pass_progress(self) -> _PassProgress | None:
        """The first trial and the drawing report their progress; further trials are short."""
        if self._progress is None or (self._is_trial and self._passes):
            return None
        start, end = (0.0, _SHARE_OF_TRIALS) if self._is_trial else (_SHARE_OF_TRIALS, 1.0)
        return _PassProgress(self._progress, start, end)

    def _canvas(self, *arguments: object, **options: object) -> Canvas:
        canvas = Canvas(*arguments, **options)
        canvas.places_before = self._before
        canvas.showOutline()
        if self._reproducible:
            canvas.setDateFormatter(lambda *_now: _pdf_date(self._document.date))
        return canvas


def _pdf_date(date: str) -> str:
    """Return the document date in UTC, or 2000-01-01 without one, to hide the generation time."""
    try:
        moment = datetime.fromisoformat(date)
    except ValueError:
        moment = datetime(2000, 1, 1, tzinfo=UTC)
    return f"D:{moment.year:04}{moment:%m%d%H%M%S}+00'00'"
