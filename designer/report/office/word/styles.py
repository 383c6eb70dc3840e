"""The named styles of a Word document. A template's own style of the same name takes precedence."""

from copy import replace

from msgspec import Struct

from designer.drawing.graphics.ink import Palette, Role
from designer.model.project_data.authoring import Template
from designer.report.branding import accent_text, firm_palette, heading_text
from designer.report.cards import CARD_PADDING, FIGURE_SIZE, LONG_FIGURE_SIZE
from designer.report.office.word.markup import twips
from designer.report.typesetting.styles import BODY_SIZE, CAPTION_SIZE, CODE_SIZE, NOTE_SIZE, TABLE_SIZE

HEADING_LEVELS = 4
INSET = 6.0
"""Separates a column of text from the numbers to its left."""
_BODY_LEADING = 13.0
_MONO = '<w:rFonts w:ascii="Consolas" w:hAnsi="Consolas" w:cs="Consolas"/>'
_CENTRED = '<w:ind w:left="0" w:firstLine="0"/><w:jc w:val="center"/>'
_FLUSH_LEFT = '<w:ind w:left="0" w:firstLine="0"/><w:jc w:val="left"/>'
_KEEP = "<w:keepNext/><w:keepLines/>"


class WordStyle(Struct, frozen=True):
    """A paragraph, character or table style; lengths are in points, and None inherits.

    ``flow`` and ``place`` are the paragraph properties that the schema orders before and after the spacing.
    """

    name: str
    base: str = "Normal"
    size: float | None = None
    before: float | None = None
    after: float | None = None
    leading: float | None = None
    bold: bool = False
    italic: bool = False
    mono: bool = False
    colour: str = ""
    ground: str = ""
    flow: str = ""
    place: str = ""
    kind: str = "paragraph"
    table: str = ""
    built_in: bool = False

    def properties(self) -> str:
        """The style's paragraph, run and table properties."""
        lengths = (("before", self.before), ("after", self.after))
        spacing = "".join(f' w:{name}="{twips(length)}"' for name, length in lengths if length is not None)
        if self.leading is not None:
            spacing += f' w:line="{twips(self.leading)}" w:lineRule="atLeast"'
        layout = self.flow + (f"<w:spacing{spacing}/>" if spacing else "") + self.place
        half_points = round(2 * (self.size or 0))
        letters = (
            _MONO if self.mono else "",
            "<w:b/><w:bCs/>" if self.bold else "",
            "<w:i/><w:iCs/>" if self.italic else "",
            "<w:noProof/>" if self.mono else "",
            f'<w:color w:val="{self.colour}"/>' if self.colour else "",
            f'<w:sz w:val="{half_points}"/><w:szCs w:val="{half_points}"/>' if half_points else "",
            shading(self.ground) if self.ground else "",
        )
        return (f"<w:pPr>{layout}</w:pPr>" if layout else "") + f"<w:rPr>{''.join(letters)}</w:rPr>{self.table}"


def catalogue(template: Template, widths: tuple[float, float]) -> dict[str, WordStyle]:
    """All styles by name, each after its base. ``widths`` are those of the portrait and the landscape text area."""
    palette = firm_palette(template)
    heading = heading_text(template) if template.heading_colour else ""
    accent = accent_text(template)
    rule = palette[Role.PRIMARY if template.accent_colour else Role.LINE]
    built_in = [replace(style, built_in=True) for style in _built_in(palette, heading, accent)]
    own = (*_text(palette, accent, rule, widths), *_cells(palette), *_characters(palette), *_tables(palette))
    return {style.name: style for style in (*built_in, *own)}


def _built_in(palette: Palette, heading: str, accent: str) -> list[WordStyle]:
    dim = palette[Role.DIM]
    headings = ((17, 20, 9), (12, 15, 5), (10.5, 11, 4), (BODY_SIZE, 9, 3))
    return [
        WordStyle("Normal", "", BODY_SIZE, colour=palette[Role.TEXT]),
        WordStyle("Body Text", after=7, leading=_BODY_LEADING),
        *(
            WordStyle(
                f"heading {at + 1}", "Normal", *lengths, bold=True, colour=heading, flow=_KEEP, place=_outline(at)
            )
            for at, lengths in enumerate(headings)
        ),
        WordStyle("Title", "Normal", 28, 0, 8, bold=True, colour=heading),
        WordStyle("Subtitle", "Normal", 14, 0, 8, colour=dim),
        WordStyle("caption", "Normal", CAPTION_SIZE, 6, 10, colour=dim, flow="<w:keepLines/>"),
        WordStyle("List Bullet", after=4, leading=_BODY_LEADING),
        WordStyle("List Number", after=4, leading=_BODY_LEADING),
        WordStyle("List Continue", after=4, leading=_BODY_LEADING, place=_indent(16)),
        WordStyle(
            "Quote", "Body Text", italic=True, flow=_border("pBdr", palette[Role.LINE], left=12), place=_indent(12)
        ),
        WordStyle("toc 1", "Normal", BODY_SIZE, 3, 0, bold=True),
        WordStyle("toc 2", "Normal", TABLE_SIZE, 0.5, 0),
        WordStyle("Strong", "", bold=True, kind="character"),
        WordStyle("Emphasis", "", italic=True, kind="character"),
        WordStyle("Hyperlink", "", colour=accent, kind="character"),
    ]


def _text(palette: Palette, accent: str, rule: str, widths: tuple[float, float]) -> list[WordStyle]:
    dim, line = palette[Role.DIM], palette[Role.LINE]
    unnumbered = '<w:numPr><w:numId w:val="0"/></w:numPr>'
    styles = [
        WordStyle("Lead", "Body Text", 11, 10, 6, 15),
        WordStyle("Note", "Body Text", NOTE_SIZE, 3, 6, 10.5, colour=dim),
        WordStyle("Summary Text", "Body Text", 10, 0, 4, 13),
        WordStyle("Summary Bullet", "List Bullet", 10, 0, 3, 13),
        WordStyle("Summary Number", "List Number", 10, 0, 3, 13),
        WordStyle("Summary Lead", "Lead", 11, 8, 3, 15, flow="<w:keepNext/>"),
        WordStyle(
            "Summary Headline",
            "Normal",
            14,
            0,
            6,
            18,
            bold=True,
            colour=accent or palette[Role.PRIMARY],
            place=_FLUSH_LEFT,
        ),
        WordStyle("Footer Identity", "Normal", NOTE_SIZE, 0, 0, 9.5, colour=dim, place=_FLUSH_LEFT),
        WordStyle("Checklist", after=4, leading=_BODY_LEADING),
        WordStyle("Commands", "Normal", CODE_SIZE, 2, 8, 10.5, mono=True, flow=shading("F3F5F8"), place=_FLUSH_LEFT),
        WordStyle("Figure", before=6, after=0, flow="<w:keepNext/>", place=_CENTRED),
        WordStyle("Table Caption", "caption", before=9, after=4, flow="<w:keepNext/>"),
        WordStyle("Table Note", "Note", NOTE_SIZE, 3, 9, 10),
        WordStyle("Table Gap", "Normal", 4, 0, 9),
        WordStyle("Cover Kind", "Normal", 10, 20, 8, bold=True, colour=accent),
        WordStyle("Cover Figure", "Figure", before=56),
        WordStyle("Cover Caption", "caption", after=72),
        *(
            WordStyle(f"Unnumbered Heading {at}", f"heading {at}", flow=unnumbered, place=_indent(0) + _outline(9))
            for at in range(1, HEADING_LEVELS + 1)
        ),
        *(
            WordStyle(f"Appendix Heading {at}", f"Unnumbered Heading {at}", place=_outline(at - 1))
            for at in range(1, HEADING_LEVELS + 1)
        ),
        WordStyle("Cover Logo", place='<w:jc w:val="right"/>'),
    ]
    for name, width in zip(("Portrait", "Landscape"), widths, strict=True):
        tabs = f'<w:tabs><w:tab w:val="right" w:leader="none" w:pos="{twips(width)}"/></w:tabs>'
        styles.append(
            WordStyle(
                f"Header {name}", "Normal", NOTE_SIZE, 0, 0, colour=dim, flow=_border("pBdr", rule, bottom=4) + tabs
            )
        )
        styles.append(
            WordStyle(f"Footer {name}", "Normal", NOTE_SIZE, 0, 0, colour=dim, flow=_border("pBdr", line, top=4) + tabs)
        )
    for name, bar, fill in (
        ("Callout", Role.PRIMARY, Role.PRIMARY_TINT),
        ("Callout Good", Role.ONLINE, Role.SECONDARY_TINT),
        ("Callout Caution", Role.REPLICATION, Role.REPLICATION_TINT),
        ("Callout Bad", Role.FAILED, Role.FAILED_TINT),
    ):
        box = _box(palette[bar], palette[fill])
        indents = '<w:ind w:left="220" w:right="120"/>'
        styles.append(WordStyle(name, "Body Text", BODY_SIZE, 10, 14, _BODY_LEADING, flow=box, place=indents))
    return styles


def _cells(palette: Palette) -> list[WordStyle]:
    dim = palette[Role.DIM]
    styles = [
        WordStyle("Table Text", "Normal", TABLE_SIZE, 0, 0, 11, place=_FLUSH_LEFT),
        WordStyle("Table Head", "Table Text", TABLE_SIZE, bold=True, colour=dim, flow="<w:keepNext/>"),
        WordStyle("Table Group", "Table Text", before=3, bold=True, flow="<w:keepNext/>"),
        WordStyle("Fact Name", "Table Text", TABLE_SIZE, colour=dim),
        WordStyle("Fact Value", "Table Text", TABLE_SIZE),
        WordStyle("Key Figure", "Table Text", 18, 6, bold=True, flow="<w:keepNext/>"),
        WordStyle("Card Figure", "Table Text", FIGURE_SIZE, 6, 1, bold=True),
        WordStyle("Card Long Figure", "Card Figure", LONG_FIGURE_SIZE),
        WordStyle("Card Text", "Table Text", TABLE_SIZE, 0, 6),
        WordStyle("Key Figure Label", "Table Text", 8, colour=dim),
        WordStyle("Frame Title", "Table Text", 10, 4, 1, bold=True),
        WordStyle("Frame Text", "Table Text", after=3),
        WordStyle("Frame Note", "Frame Text", colour=dim),
        WordStyle("Frame Picture", "Table Text", before=4, after=4),
    ]
    for base in ("Table Text", "Table Head"):
        styles.append(WordStyle(f"{base} Inset", base, place=_indent(INSET)))
        styles.append(WordStyle(f"{base} Right", base, place='<w:jc w:val="right"/>'))
        styles.append(WordStyle(f"{base} Centre", base, place='<w:jc w:val="center"/>'))
    return styles


def _characters(palette: Palette) -> list[WordStyle]:
    styles = (
        WordStyle("Code", mono=True),
        WordStyle("Table Code", size=CODE_SIZE, mono=True),
        WordStyle("Key Figure Mark", size=11),
        WordStyle("Strong Emphasis", bold=True, italic=True),
        WordStyle("Status Faint", colour=palette[Role.DIM]),
        WordStyle("Status Good", colour=palette[Role.ONLINE]),
        WordStyle("Status Caution", colour=palette[Role.PENDING]),
        WordStyle("Status Bad", colour=palette[Role.FAILED]),
    )
    strong = (replace(it, name=f"{it.name} Strong", bold=True) for it in styles if it.name.startswith("Status"))
    return [replace(style, base="", kind="character") for style in (*styles, *strong)]


def _tables(palette: Palette) -> list[WordStyle]:
    line = palette[Role.LINE]
    head = (
        '<w:tblStylePr w:type="firstRow"><w:tcPr>'
        f"{_border('tcBorders', line, bottom=8)}"
        '<w:vAlign w:val="bottom"/></w:tcPr></w:tblStylePr>'
    )
    rules = _border("tblBorders", line, bottom=4, insideH=4)
    layouts = {
        "Design Table": _table(rules, 4) + head,
        "Design Facts": _table(rules, 4),
        "Design Key Figures": _table(_border("tblBorders", line, insideV=4), 8),
        "Design Cards": _table(_border("tblBorders", "FFFFFF", insideV=48), CARD_PADDING),
        "Design Storyboard": _table(_border("tblBorders", line, top=4, insideH=4), 4),
    }
    return [WordStyle(name, "", kind="table", table=layout) for name, layout in layouts.items()]


def _table(borders: str, side: float) -> str:
    margins = (("top", 1.75), ("left", side), ("bottom", 2.25), ("right", side))
    padding = "".join(f'<w:{edge} w:w="{twips(length)}" w:type="dxa"/>' for edge, length in margins)
    return f"<w:tblPr>{borders}<w:tblCellMar>{padding}</w:tblCellMar></w:tblPr>"


def _border(tag: str, colour: str, **eighths: int) -> str:
    space = 4 if tag == "pBdr" else 0
    edges = (
        f'<w:{edge} w:val="single" w:sz="{size}" w:space="{space}" w:color="{colour}"/>'
        for edge, size in eighths.items()
    )
    return f"<w:{tag}>{''.join(edges)}</w:{tag}>"


def _box(bar: str, fill: str) -> str:
    """A tinted box with a bar at its left; the other borders are its padding."""
    edges = (("top", 4, 6, fill), ("left", 24, 8, bar), ("bottom", 4, 6, fill), ("right", 4, 6, fill))
    borders = "".join(
        f'<w:{edge} w:val="single" w:sz="{size}" w:space="{space}" w:color="{colour}"/>'
        for edge, size, space, colour in edges
    )
    return f"<w:keepLines/><w:pBdr>{borders}</w:pBdr>{shading(fill)}"


def shading(colour: str) -> str:
    return f'<w:shd w:val="clear" w:color="auto" w:fill="{colour}"/>'


def _indent(points: float) -> str:
    return f'<w:ind w:left="{twips(points)}" w:firstLine="0"/>'


def _outline(level: int) -> str:
    return f'<w:outlineLvl w:val="{level}"/>'
