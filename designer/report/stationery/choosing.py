"""Take a PDF that the architect has chosen as a part of the stationery."""

import base64
from pathlib import Path

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.model.project_data.stationery import (
    MAX_STATIONERY_BYTES,
    FirmCover,
    FirmPdf,
    Letterhead,
    StationeryPart,
    stationery_too_large,
)
from designer.persistence.files import read_bytes, shown_name
from designer.report.paper import MILLIMETRE
from designer.report.stationery import refusals
from designer.report.stationery.comparing import differences
from designer.report.stationery.cropping import without_cropped_content
from designer.report.stationery.embedding import redrawn
from designer.report.stationery.measuring import free_margins, title_percent
from designer.report.stationery.reading import read_pages

_LEAST_WIDTH, _MOST_HEIGHT = 145 * MILLIMETRE, 435 * MILLIMETRE
"""A cover or letterhead is between A5 and A3 or Tabloid."""


@record
class ChosenPdf:
    """What the project stores of a file, and what the architect should know about it."""

    stored: FirmPdf
    notices: tuple[Message, ...] = ()
    difference_warning: Message | None = None
    """Says how the pages differ from what a viewer shows. The window then refuses the file, and a command warns."""


def choose_pdf(part: StationeryPart, path: Path) -> ChosenPdf:
    """Check a PDF and copy its pages for the project to store as this part of the stationery.

    Raises a ``DesignerError`` that says why the file cannot be used.
    """
    name = shown_name(path)
    data = read_bytes(path, name, MAX_STATIONERY_BYTES, lambda _name: stationery_too_large())
    is_one_page = part is not StationeryPart.CLOSING_PAGES
    sources = read_pages(data, name, checks_streams=True, can_serve=_is_portrait if is_one_page else None)
    notices = []
    if is_one_page:
        if not _is_portrait(*sources[0].frame.size):
            raise refusals.not_portrait(name)
        if len(sources) > 1:
            notices.append(msg("Only the first page of {name} is used.", name=name))
        sources = sources[:1]

    pages = [without_cropped_content(source.whole()) for source in sources]
    found = differences(sources, pages, data)
    warning = refusals.differs_from_viewer(name, found) if found else None
    file = redrawn(pages)
    pdf = base64.b64encode(file).decode()
    if part is StationeryPart.CLOSING_PAGES:
        return ChosenPdf(FirmPdf(pdf=pdf, differences=found), (), warning)
    if part is StationeryPart.COVER:
        cover = FirmCover(pdf=pdf, differences=found, title_percent=title_percent(file))
        return ChosenPdf(cover, tuple(notices), warning)

    margins = free_margins(file)
    if not margins.is_clear:
        notices.append(msg("The text will be printed over a part of {name} that the margins cannot hold.", name=name))
    letterhead = Letterhead(
        pdf=pdf, differences=found, top_mm=margins.top, bottom_mm=margins.bottom, side_mm=margins.side
    )
    return ChosenPdf(letterhead, tuple(notices), warning)


def _is_portrait(width: float, height: float) -> bool:
    """Whether a page of this size, in points, is upright and between A5 and A3 or Tabloid."""
    return _LEAST_WIDTH <= width <= height <= _MOST_HEIGHT
