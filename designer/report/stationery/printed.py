"""The stored stationery on a document's paper: its pages, and the room that the letterhead leaves."""

from copy import replace
from functools import lru_cache, partial

from designer.base.texts import Message, msg
from designer.model.labels.field_labels import field_label
from designer.model.project_data.authoring import Paper, Template
from designer.model.project_data.stationery import FirmPdf, StationeryPart
from designer.report.paper import MILLIMETRE, Sheet, sheets_of
from designer.report.stationery import refusals
from designer.report.stationery.firm_page import FirmPage
lazy from designer.report.stationery.limits import render_within_limits
lazy from designer.report.stationery.rendering import render_file
lazy from designer.report.stationery.stored import stored_pages

_ABOVE_HEAD, _BELOW_HEAD = 15.0, 18.0
"""The room for a running header of two lines, and from its baseline to the text, in points."""
_BELOW_FOOT, _BELOW_FOOT_WITH_LINE, _ABOVE_FOOT = 4.0, 22.0, 32.0
"""The room under the running footer's baseline, without and with the template's footer, and from there to the text."""
_SAME_SIZE = 3.0
"""Programs round a paper's size by up to this many points."""


def firm_pages(template: Template, part: StationeryPart) -> tuple[FirmPage, ...]:
    """Return the pages of a part; none if the firm has not given it. Raises ``ReportFailed`` for a damaged one."""
    stored = template.stationery.files.get(part)
    return () if stored is None else _read(stored, part)[0]


def printed_sheets(template: Template) -> tuple[Sheet, Sheet]:
    """Return the PDF's portrait and landscape sheets. Only the portrait one has margins for the letterhead."""
    portrait, landscape = sheets_of(template.paper)
    letterhead = template.stationery.letterhead
    if letterhead is None:
        return portrait, landscape

    # The margins are those of the letterhead, so they are scaled and moved with it.
    page = firm_pages(template, StationeryPart.LETTERHEAD)[0]
    placement = page.placed_on(portrait.width, portrait.height)
    millimetre = placement.scale * MILLIMETRE
    side = placement.side + letterhead.side_mm * millimetre
    head = max(portrait.head, placement.edge + letterhead.top_mm * millimetre + _ABOVE_HEAD)
    below_foot = _BELOW_FOOT_WITH_LINE if template.footer else _BELOW_FOOT
    foot = max(portrait.foot, placement.edge + letterhead.bottom_mm * millimetre + below_foot)
    top = max(portrait.top, head + _BELOW_HEAD)
    return replace(portrait, side=side, top=top, bottom=foot + _ABOVE_FOOT, head=head, foot=foot), landscape


def size_warnings(template: Template) -> list[Message]:
    """Name the parts that were made for another paper."""
    portrait, _ = sheets_of(template.paper)
    paper = "A4" if template.paper is Paper.A4 else "Letter"
    warnings = []
    for part in template.stationery.files:
        if not all(_has_size_of(page, portrait) for page in firm_pages(template, part)):
            text = msg(
                "{part}: the file has another size than {paper}, and is scaled to fit.",
                part=field_label(part),
                paper=paper,
            )
            warnings.append(text)
    return warnings


def stationery_text(template: Template, part: StationeryPart) -> str:
    """Return the text on the pages of a part that the firm has given. Raises ``ReportFailed`` for a damaged one."""
    return _read(template.stationery.files[part], part)[1]


def _has_size_of(page: FirmPage, portrait: Sheet) -> bool:
    shorter, longer = sorted((page.width, page.height))
    return abs(shorter - portrait.width) <= _SAME_SIZE and abs(longer - portrait.height) <= _SAME_SIZE


@lru_cache(maxsize=len(StationeryPart))
def _read(stored: FirmPdf, part: StationeryPart) -> tuple[tuple[FirmPage, ...], str]:
    """Return the pages of a stored file, and their text. One that is not yet rendered is rendered now.

    A project can be edited by hand, so a damaged file is refused here too.
    """
    name = msg("“{part}” of the template", part=field_label(part))
    try:
        file = stored.file
    except ValueError as error:
        raise refusals.damaged(name) from error
    if stored.is_rendered:
        return stored_pages(file, name), stored.text
    rendered = render_within_limits(partial(render_file, file, name), name)
    return tuple(result.page for result in rendered), "\n".join(result.text for result in rendered if result.text)
