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


def choose_pdf(part: StationeryPart, path: Path) -> ChosenPdf:
    """Raises a ``DesignerError`` that says why the file cannot serve."""
    name = shown_name(path)
    data = read_bytes(path, name, MAX_STATIONERY_BYTES, lambda _name: stationery_too_large())
    pages = read_pages(data, name, checks_streams=True)
    if part is StationeryPart.CLOSING_PAGES:
        return ChosenPdf(FirmPdf(pdf=_base64(redrawn(pages))))

    first = pages[0]
    if not _LEAST_WIDTH <= first.width <= first.height <= _MOST_HEIGHT:
        raise refusals.not_portrait(name)
    file = redrawn([first])
    notices = []
    if len(pages) > 1:
        notices.append(msg("Only the first page of {name} is used.", name=name))
    if part is StationeryPart.COVER:
        return ChosenPdf(FirmCover(pdf=_base64(file), title_percent=title_percent(file)), tuple(notices))

    margins = free_margins(file)
    if not margins.is_clear:
        notices.append(msg("The text will be printed over a part of {name} that the margins cannot hold.", name=name))
    letterhead = Letterhead(pdf=_base64(file), top_mm=margins.top, bottom_mm=margins.bottom, side_mm=margins.side)
    return ChosenPdf(letterhead, tuple(notices))


def _base64(file: bytes) -> str:
    return base64.b64encode(file).decode()
