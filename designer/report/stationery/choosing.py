"""Take a PDF that the architect has chosen as a part of the stationery."""

import base64
from functools import partial
from pathlib import Path

from msgspec import Struct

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
lazy from designer.report.stationery.embedding import pdf_of
lazy from designer.report.stationery.limits import render_within_limits
lazy from designer.report.stationery.measuring import free_margins, title_percent
lazy from designer.report.stationery.rendering import opened_stationery, render_file, render_page, trimmed_page

_LEAST_WIDTH, _MOST_HEIGHT = 145 * MILLIMETRE, 435 * MILLIMETRE
"""A cover or letterhead is between A5 and A3 or Tabloid."""


class ChosenPdf(Struct, frozen=True):
    """What the project stores of a file, and what the architect should know about it."""

    stored: FirmPdf
    notices: tuple[Message, ...] = ()


def choose_pdf(part: StationeryPart, path: Path) -> ChosenPdf:
    """Check a PDF and render its pages for the project to store as this part of the stationery.

    Raises a ``DesignerError`` that says why the file cannot be used.
    """
    name = shown_name(path)
    data = read_bytes(path, name, MAX_STATIONERY_BYTES, lambda _name: stationery_too_large())
    return render_within_limits(partial(_render_part, part, data, name), name)


def _render_part(part: StationeryPart, data: bytes, name: str) -> ChosenPdf:
    notices = []
    if part is StationeryPart.CLOSING_PAGES:
        rendered = render_file(data, name)
    else:
        with opened_stationery(data, name) as document:
            first_page = trimmed_page(document, 0, _is_portrait)
            if not _is_portrait(*first_page.get_size()):
                raise refusals.not_portrait(name)
            if len(document) > 1:
                notices.append(msg("Only the first page of {name} is used.", name=name))
            rendered = [render_page(first_page, name)]

    file = pdf_of([result.page for result in rendered])
    if len(file) > MAX_STATIONERY_BYTES:
        raise stationery_too_large()
    pdf = base64.b64encode(file).decode()
    text = "\n".join(result.text for result in rendered if result.text)
    if part is StationeryPart.CLOSING_PAGES:
        return ChosenPdf(FirmPdf(pdf=pdf, is_rendered=True, text=text))
    if part is StationeryPart.COVER:
        cover = FirmCover(pdf=pdf, is_rendered=True, text=text, title_percent=title_percent(file))
        return ChosenPdf(cover, tuple(notices))

    margins = free_margins(file)
    if not margins.is_clear:
        notices.append(msg("The text will be printed over a part of {name} that the margins cannot hold.", name=name))
    letterhead = Letterhead(
        pdf=pdf, is_rendered=True, text=text, top_mm=margins.top, bottom_mm=margins.bottom, side_mm=margins.side
    )
    return ChosenPdf(letterhead, tuple(notices))


def _is_portrait(width: float, height: float) -> bool:
    """Whether a page of this size, in points, is upright and between A5 and A3 or Tabloid."""
    return _LEAST_WIDTH <= width <= height <= _MOST_HEIGHT
