"""Write a deck of slides as a .pptx file."""

import io
from collections.abc import Callable
from functools import partial

from pptx.presentation import Presentation

from designer.base.texts import Translator
from designer.report.office.archive import LOCALES, LONGEST_PROPERTY, repacked, time_stamp
from designer.report.office.powerpoint.package import empty_presentation
from designer.report.office.powerpoint.settings import add_notes_master, add_settings
from designer.report.office.powerpoint.slide import SlideWriter
from designer.report.office.powerpoint.slide_master import SlideMaster
from designer.report.office.powerpoint.text import one_line
from designer.report.slides.deck import Deck

_FILM_EFFORT = 30
"""For the progress bar: a slide with a film takes about as long as this many others."""


def powerpoint(
    deck: Deck,
    translator: Translator,
    *,
    master: SlideMaster | None = None,
    reproducible: bool = False,
    progress: Callable[[float], None] = lambda _share: None,
) -> bytes:
    """Return the PowerPoint file. ``translator`` names the layouts, and speaks the deck's language.

    The slides are added to a firm's ``master``, for whose frame the deck was built, or else to our own.
    ``progress`` is called for every frame of a film, and may raise to cancel. Raises ``ReportFailed`` for a bad logo.
    """
    master = master or SlideMaster(empty_presentation(deck, translator))
    presentation = master.presentation
    add_settings(presentation)
    add_notes_master(presentation)
    efforts = [1 if slide.film is None else _FILM_EFFORT for slide in deck.slides]

    def report_progress(index: int, share_of_slide: float) -> None:
        progress((sum(efforts[:index]) + efforts[index] * share_of_slide) / sum(efforts))

    for index in range(len(deck.slides)):
        SlideWriter(master, deck, index, translator).write(partial(report_progress, index))
        report_progress(index, 1.0)
    _describe(presentation, deck, reproducible=reproducible)
    target = io.BytesIO()
    presentation.save(target)
    return repacked(target.getvalue())


def _describe(presentation: Presentation, deck: Deck, *, reproducible: bool) -> None:
    properties = presentation.core_properties
    texts = {
        "title": deck.slides[0].headline,
        "subject": deck.footer,
        "author": deck.author,
        "last_modified_by": deck.author,
        "language": LOCALES[deck.language],
    }
    for name, text in texts.items():
        setattr(properties, name, one_line(text)[:LONGEST_PROPERTY])
    properties.created = properties.modified = time_stamp(deck.date, reproducible=reproducible)
    properties.revision = 1
