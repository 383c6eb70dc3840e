"""The template's colours and logo, prepared for any output format.

Outside diagrams, ``Role.PRIMARY`` stands for the firm's accent and ``Role.PRIMARY_TINT`` for its tint. Bars and rules
keep the exact colour, and text takes the nearest shade that can be read. Colours are ``RRGGBB``.
"""

import base64
from collections.abc import Iterable, Iterator
from math import dist

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.drawing.graphics.ink import PRINT, Palette, Role
from designer.drawing.graphics.marks import Group, Mark, Path
from designer.model.project_data.authoring import MAX_LOGO_BYTES, Template
from designer.report.content import Figure
from designer.report.contrast import BLACK, WHITE, contrast, legible, mixed
from designer.report.images import Bitmap, decoded

_TINT_CONTRAST = 1.14
"""How far a tint may differ from the paper. Grey text and the colours of states stay legible on it."""
_STRONGEST_TINT_PERCENT = 25
_PALEST_ACCENT = 1.25
"""The contrast with the paper below which a bar or a tint would not be seen."""
_LEAST_DISTANCE = 80
"""Colours that are nearer than this in RGB are mistaken for each other in a chart."""
_SERIES_ROLES = {Role.SECONDARY, Role.THIRD, Role.REPLICATION, Role.ONLINE, Role.PENDING, Role.OFFLINE, Role.FAILED}
_MAX_LOGO_PIXELS = 16_000_000


def firm_palette(template: Template) -> Palette:
    """Return the print palette, with the firm's accent and its tint in place of ours.

    A firm that gives only the colour of its headings has that as its accent too.
    """
    accent = _digits(template.accent_colour or template.heading_colour)
    if not accent:
        return PRINT
    while contrast(accent, WHITE) < _PALEST_ACCENT:
        accent = mixed(BLACK, accent, 0.02)
    tint = mixed(accent, WHITE, tint_opacity(accent))
    return Palette(PRINT.name, {**PRINT.colours, Role.PRIMARY: accent, Role.PRIMARY_TINT: tint})


def tint_opacity(accent: str, ground: str = WHITE, most_contrast: float = _TINT_CONTRAST) -> float:
    """A strong colour is thinned more than a weak one, so that all tints stand out about equally."""
    percent = _STRONGEST_TINT_PERCENT
    while contrast(mixed(accent, ground, percent / 100), ground) > most_contrast:
        percent -= 1
    return percent / 100


def accent_text(template: Template) -> str:
    """Return the accent for text, which may stand on the paper or on the tint."""
    palette = firm_palette(template)
    return legible(palette[Role.PRIMARY], (WHITE, palette[Role.PRIMARY_TINT]))


def heading_text(template: Template) -> str:
    return legible(_digits(template.heading_colour) or PRINT[Role.TEXT])


def figure_palette(template: Template, figure: Figure) -> Palette:
    """Return a figure's colours. Where the firm's accent looks like another series of a chart, slate stands in."""
    palette = firm_palette(template)
    if not figure.is_chart or palette is PRINT:
        return PRINT
    accent = accent_text(template)  # bars carry white figures
    others = [PRINT[role] for role in _SERIES_ROLES.intersection(_fills(figure.scene.marks))]
    if any(dist(bytes.fromhex(accent), bytes.fromhex(other)) < _LEAST_DISTANCE for other in others):
        accent = PRINT[Role.CHASSIS]
    return Palette(palette.name, {**palette.colours, Role.PRIMARY: accent})


def read_logo(data: bytes) -> Bitmap:
    """Check an image file; raises ``ReportFailed`` if it is too large, damaged, or neither PNG nor JPEG."""
    if len(data) > MAX_LOGO_BYTES:
        raise logo_too_large()
    return Bitmap(data, *decoded(data, _MAX_LOGO_PIXELS, logo_too_large, _unreadable).size)


def logo_of(template: Template) -> Bitmap | None:
    """Return the template's logo, if it has one; raises ``ReportFailed`` for a damaged one."""
    if not template.logo:
        return None
    try:
        data = base64.b64decode(template.logo)
    except ValueError as error:
        raise _unreadable() from error
    return read_logo(data)


def logo_too_large() -> ReportFailed:
    return ReportFailed(
        "logo-too-large",
        msg(
            "The logo is larger than {most}\u00a0KiB or {pixels} megapixels. Choose a smaller image.",
            most=MAX_LOGO_BYTES // 1024,
            pixels=_MAX_LOGO_PIXELS // 1_000_000,
        ),
    )


def _fills(marks: Iterable[Mark]) -> Iterator[Role]:
    for mark in marks:
        if isinstance(mark, Group):
            yield from _fills(mark.marks)
        elif isinstance(mark, Path) and mark.fill is not None:
            yield mark.fill


def _digits(colour: str) -> str:
    return colour.removeprefix("#").upper()


def _unreadable() -> ReportFailed:
    return ReportFailed("logo-unreadable", msg("The logo is damaged or is not a PNG or JPEG image. Choose another."))
