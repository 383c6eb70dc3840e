"""A slide's table as a native table with a header row."""

from copy import replace

from designer.drawing.graphics.ink import Role
from designer.report.office.powerpoint.markup import PlaceholderKey, ShapeLabel, position
from designer.report.office.powerpoint.text import SlideTextWriter
from designer.report.slides.deck import CELL_PADDING_X, CELL_PADDING_Y, SlideTable, SlideText

PLAIN_TABLE_STYLE = "{2D5ABB26-0587-4C30-8999-92F81FD0307C}"
"""PowerPoint's built-in style "No Style, No Grid". The cells have their own lines, which a new row copies."""
_TABLE_SCHEMA = "http://schemas.openxmlformats.org/drawingml/2006/table"


def table_shape(table: SlideTable, label: ShapeLabel, key: PlaceholderKey | None, text: SlideTextWriter) -> str:
    """Return the table, in the placeholder ``key`` if there is one."""
    scale = text.look.scale
    columns = "".join(f'<a:gridCol w="{scale.emu(width)}"/>' for width in table.column_widths)
    rows = ""
    for number, (row, height) in enumerate(zip(table.rows, table.row_heights, strict=True)):
        rows += f'<a:tr h="{scale.emu(height)}">'
        for column, (cell, merge) in enumerate(_grid_cells(row, len(table.column_widths))):
            rows += _cell(cell, merge, text, is_header=number == 0, is_tinted=table.is_tinted(row, column))
        rows += "</a:tr>"
    return (
        f"<p:graphicFrame><p:nvGraphicFramePr>{label.markup}"
        '<p:cNvGraphicFramePr><a:graphicFrameLocks noGrp="1"/></p:cNvGraphicFramePr>'
        f"{'<p:nvPr/>' if key is None else key.markup}</p:nvGraphicFramePr>"
        f"{position(scale.box(table.box), 'p:xfrm')}"
        f'<a:graphic><a:graphicData uri="{_TABLE_SCHEMA}"><a:tbl>'
        f'<a:tblPr firstRow="1"><a:tableStyleId>{PLAIN_TABLE_STYLE}</a:tableStyleId></a:tblPr>'
        f"<a:tblGrid>{columns}</a:tblGrid>{rows}</a:tbl></a:graphicData></a:graphic></p:graphicFrame>"
    )


def _grid_cells(row: tuple[SlideText, ...], column_count: int) -> list[tuple[SlideText, str]]:
    """Return a cell for every column, each with the attribute that merges it. PowerPoint needs the covered ones too."""
    *others, last = row
    covered_count = column_count - len(row)
    span = f' gridSpan="{covered_count + 1}"' if covered_count else ""
    covered = [(replace(last, text="", note=""), ' hMerge="1"')] * covered_count
    return [*((cell, "") for cell in others), (last, span), *covered]


def _cell(cell: SlideText, merge: str, text: SlideTextWriter, *, is_header: bool, is_tinted: bool) -> str:
    scale = text.look.scale
    none, line = "<a:noFill/>", text.look.fill(Role.LINE)
    # The two cells that share an edge must agree on its line.
    edges = {"lnL": none, "lnR": none, "lnT": none if is_header else line, "lnB": line}
    borders = "".join(f'<a:{edge} w="{scale.emu(1)}">{fill}</a:{edge}>' for edge, fill in edges.items())
    fill = text.look.fill(Role.PRIMARY_TINT) if is_tinted else none
    across, down = scale.emu(CELL_PADDING_X), scale.emu(CELL_PADDING_Y)
    paragraphs = "".join(map(text.paragraph, cell.cell_paragraphs))
    return (
        f"<a:tc{merge}><a:txBody><a:bodyPr/><a:lstStyle/>{paragraphs}</a:txBody>"
        f'<a:tcPr marL="{across}" marR="{across}" marT="{down}" marB="{down}" anchor="ctr">{borders}{fill}</a:tcPr>'
        "</a:tc>"
    )
