"""The theme: the font, and the template's colours in the slots that PowerPoint offers in its colour picker.

Shapes refer to the slots wherever they can, so that a change of the theme's colours recolours the slides.
"""

from designer.drawing.graphics.ink import LIGHT, Role
from designer.model.project_data.authoring import Template
from designer.report.branding import legible
from designer.report.office.powerpoint.markup import NAMESPACES, attribute, solid_fill, theme_colour

_FONT = "Arial"
"""Every Windows PC has it. It is as wide as IBM Plex Sans; its bold is wider by less than the fitting's reserve."""
_SLOTS = {
    Role.TEXT: "tx1",
    Role.PANEL: "bg1",
    Role.BACKGROUND: "bg2",
    Role.PRIMARY: "accent1",
    Role.SECONDARY: "accent2",
    Role.THIRD: "accent3",
    Role.PENDING: "accent4",
    Role.ONLINE: "accent5",
    Role.FAILED: "accent6",
}
_ACCENT_TINT = '<a:schemeClr val="accent1"><a:lumMod val="10000"/><a:lumOff val="90000"/></a:schemeClr>'
HEADING_FILL = solid_fill(theme_colour("tx2"))


class SlideTheme:
    """As in the document, text is darkened until it is legible, and areas keep the exact colour."""

    def __init__(self, template: Template) -> None:
        self._accent = template.accent_colour or f"#{LIGHT[Role.PRIMARY]}"
        self._heading = legible(template.heading_colour or f"#{LIGHT[Role.TEXT]}")

    def fill(self, role: Role) -> str:
        if role is Role.PRIMARY_TINT:
            return solid_fill(_ACCENT_TINT)
        return solid_fill(theme_colour(_SLOTS[role]) if role in _SLOTS else _exact(LIGHT[role]))

    def text_fill(self, role: Role) -> str:
        darkened = legible(self._accent)
        if role is Role.PRIMARY and darkened != self._accent.lower():
            return solid_fill(_exact(darkened))
        return self.fill(role)

    def markup(self, name: str) -> str:
        """Return the theme's part. The schema asks for three styles of each kind; ours are all plain."""
        fonts = f'<a:latin typeface="{_FONT}"/><a:ea typeface=""/><a:cs typeface=""/>'
        fill = solid_fill(theme_colour("phClr"))
        line = f'<a:ln w="12700">{fill}</a:ln>'
        effect = "<a:effectStyle><a:effectLst/></a:effectStyle>"
        named = f"name={attribute(name)}"
        return (
            f"<a:theme {NAMESPACES} {named}><a:themeElements><a:clrScheme {named}>{self._colours()}</a:clrScheme>"
            f'<a:fontScheme name="{_FONT}"><a:majorFont>{fonts}</a:majorFont><a:minorFont>{fonts}</a:minorFont>'
            f"</a:fontScheme><a:fmtScheme {named}><a:fillStyleLst>{fill * 3}</a:fillStyleLst>"
            f"<a:lnStyleLst>{line * 3}</a:lnStyleLst><a:effectStyleLst>{effect * 3}</a:effectStyleLst>"
            f"<a:bgFillStyleLst>{fill * 3}</a:bgFillStyleLst></a:fmtScheme></a:themeElements></a:theme>"
        )

    def _colours(self) -> str:
        colours = {"dk1": LIGHT[Role.TEXT], "lt1": LIGHT[Role.PANEL], "dk2": self._heading}
        colours["lt2"] = LIGHT[Role.BACKGROUND]
        for role, slot in _SLOTS.items():
            if slot.startswith("accent"):
                colours[slot] = self._accent if role is Role.PRIMARY else LIGHT[role]
        colours["hlink"] = legible(self._accent)
        colours["folHlink"] = LIGHT[Role.DIM]
        return "".join(f"<a:{slot}>{_exact(colour)}</a:{slot}>" for slot, colour in colours.items())


def _exact(colour: str) -> str:
    return f'<a:srgbClr val="{colour.removeprefix("#").upper()}"/>'
