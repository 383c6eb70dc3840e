"""The colours, font and scale in which our content is written on a master.

Text and accents refer to the master's theme, so they change with it. Colours with a meaning, such as the red of a
failure or the blue of a site, are fixed values: those of the window's light theme, or on a dark master of its dark one.
"""

from designer.base.record import record
from designer.drawing.graphics.ink import DARK, PRINT, Palette, Role
from designer.report.contrast import TEXT_CONTRAST, contrast, legible
from designer.report.office.powerpoint.inheritance import Placeholder
from designer.report.office.powerpoint.markup import Scale, attribute, exact_colour, solid_fill, theme_colour

_WHITE, _BLACK = "FFFFFF", "000000"
_DIAGRAM_FONT = "Arial"
_TINT_OPACITY = 0.1
_DARK_TINT_OPACITY, _DARK_LINE_OPACITY = 0.25, 0.4


@record
class SlideLook:
    """The defaults are those of our own master. Colours are ``RRGGBB``, but ``text_colour`` is markup."""

    is_dark: bool = False
    background: str = _WHITE
    accent: str = PRINT[Role.PRIMARY]
    text_colour: str = theme_colour("tx1")
    typeface: str = "+mn-lt"
    has_wide_font: bool = False
    scale: Scale = Scale()

    @classmethod
    def of(cls, text: Placeholder, background: str | None, accent: str, scale: Scale) -> "SlideLook":
        """A master is dark if its text is light. Its background says less: it may be a picture, or lie under one."""
        is_dark = contrast(text.rgb, _BLACK) > contrast(text.rgb, _WHITE)
        if background is None or contrast(text.rgb, background) < TEXT_CONTRAST:
            background = (DARK if is_dark else PRINT)[Role.CANVAS]
        return cls(is_dark, background, accent, text.colour, text.typeface, text.place.has_wide_font, scale)

    @property
    def palette(self) -> Palette:
        """The colours of diagrams and films, whose canvas is the slide's background."""
        palette = DARK if self.is_dark else PRINT
        return Palette(palette.name, {**palette.colours, Role.CANVAS: self.background})

    @property
    def font(self) -> str:
        return f"<a:latin typeface={attribute(self.typeface)}/>"

    @property
    def diagram_font(self) -> str:
        """A diagram's labels have no room for a wide font."""
        return f'<a:latin typeface="{_DIAGRAM_FONT}"/>' if self.has_wide_font else self.font

    def fill(self, role: Role) -> str:
        if role is Role.TEXT:
            return solid_fill(self.text_colour)
        if role is Role.PRIMARY:
            return solid_fill(theme_colour("accent1"))
        if role is Role.PRIMARY_TINT:
            return solid_fill(theme_colour("accent1", _DARK_TINT_OPACITY if self.is_dark else _TINT_OPACITY))
        if role is Role.LINE and self.is_dark:
            return solid_fill(exact_colour(DARK[Role.DIM], _DARK_LINE_OPACITY))
        return solid_fill(exact_colour(self.palette[role]))

    def text_fill(self, role: Role) -> str:
        """As in the document, text is changed until it is legible, and areas keep the exact colour."""
        if role is not Role.PRIMARY or contrast(self.accent, self.background) >= TEXT_CONTRAST:
            return self.fill(role)
        if self.is_dark:
            return self.fill(Role.TEXT)
        return solid_fill(exact_colour(legible(self.accent)))
