"""The theme of our own master: the font, and the template's colours in the slots of PowerPoint's colour picker."""

from designer.drawing.graphics.ink import LIGHT, Role
from designer.model.project_data.authoring import Template
from designer.report.branding import accent_text, firm_palette, heading_text
from designer.report.office.powerpoint.markup import NAMESPACES, attribute, exact_colour, solid_fill, theme_colour

_FONT = "Arial"
"""Every Windows PC has it. It is as wide as IBM Plex Sans; its bold is wider by less than the fitting's reserve."""
_FURTHER_ACCENTS = (Role.SECONDARY, Role.THIRD, Role.PENDING, Role.ONLINE, Role.FAILED)
HEADING_FILL = solid_fill(theme_colour("tx2"))


def theme_markup(template: Template) -> str:
    """Return the theme's part. The schema asks for three styles of each kind; ours are all plain."""
    fonts = f'<a:latin typeface="{_FONT}"/><a:ea typeface=""/><a:cs typeface=""/>'
    fill = solid_fill(theme_colour("phClr"))
    line = f'<a:ln w="12700">{fill}</a:ln>'
    effect = "<a:effectStyle><a:effectLst/></a:effectStyle>"
    named = f"name={attribute(template.company or 'Slides')}"
    return (
        f"<a:theme {NAMESPACES} {named}><a:themeElements><a:clrScheme {named}>{_colours(template)}</a:clrScheme>"
        f'<a:fontScheme name="{_FONT}"><a:majorFont>{fonts}</a:majorFont><a:minorFont>{fonts}</a:minorFont>'
        f"</a:fontScheme><a:fmtScheme {named}><a:fillStyleLst>{fill * 3}</a:fillStyleLst>"
        f"<a:lnStyleLst>{line * 3}</a:lnStyleLst><a:effectStyleLst>{effect * 3}</a:effectStyleLst>"
        f"<a:bgFillStyleLst>{fill * 3}</a:bgFillStyleLst></a:fmtScheme></a:themeElements></a:theme>"
    )


def _colours(template: Template) -> str:
    colours = {
        "dk1": LIGHT[Role.TEXT],
        "lt1": LIGHT[Role.PANEL],
        "dk2": heading_text(template),
        "lt2": LIGHT[Role.BACKGROUND],
        "accent1": firm_palette(template)[Role.PRIMARY],
    }
    for number, role in enumerate(_FURTHER_ACCENTS, start=2):
        colours[f"accent{number}"] = LIGHT[role]
    colours["hlink"] = accent_text(template)
    colours["folHlink"] = LIGHT[Role.DIM]
    return "".join(f"<a:{slot}>{exact_colour(colour)}</a:{slot}>" for slot, colour in colours.items())
