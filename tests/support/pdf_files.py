"""PDF files written object by object, for what ReportLab and pypdf would not write."""

HEADING = "BT /F1 18 Tf 70 760 Td (Terms of business) Tj ET\n"
FONTS = "/Font << /F1 5 0 R >>"


def stream(data: str, entries: str = "") -> str:
    return f"<< {entries} /Length {len(data)} >>\nstream\n{data}\nendstream"


def form(instructions: str, entries: str = "/BBox [0 0 340 30]", resources: str = "") -> str:
    return stream(instructions, f"/Subtype /Form /Resources << {FONTS} {resources} >> {entries}")


def line(text: str, x: float = 70, y: float = 700) -> str:
    return f"BT /F1 14 Tf {x} {y} Td ({text}) Tj ET\n"


def one_page(instructions: str = "", *objects: str, page: str = "", resources: str = "", catalogue: str = "") -> bytes:
    """An A4 page with a heading. Its instructions are object 4, its font is 5, and ``objects`` count from 6.

    The entries of ``page`` replace the usual ones.
    """
    usual = {"/Contents": "4 0 R", "/Resources": f"<< {FONTS} {resources} >>"}
    entries = " ".join(f"{key} {value}" for key, value in usual.items() if key not in page)
    bodies = (
        f"<< /Type /Catalog /Pages 2 0 R {catalogue} >>",
        "<< /Type /Pages /Kids [3 0 R] /Count 1 /MediaBox [0 0 595.28 841.89] >>",
        f"<< /Type /Page /Parent 2 0 R {entries} {page} >>",
        stream(HEADING + instructions),
        "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding >>",
        *objects,
    )
    file = "%PDF-1.7\n"
    index = f"xref\n0 {len(bodies) + 1}\n0000000000 65535 f \n"
    for number, body in enumerate(bodies, start=1):
        index += f"{len(file):010} 00000 n \n"
        file += f"{number} 0 obj\n{body}\nendobj\n"
    trailer = f"trailer\n<< /Size {len(bodies) + 1} /Root 1 0 R >>\nstartxref\n{len(file)}\n%%EOF\n"
    return (file + index + trailer).encode("latin-1")


def annotated(
    entries: str, *objects: str, under: str = "", page: str = "", catalogue: str = "", rect: str = "60 690 400 720"
) -> bytes:
    """A page with one annotation, which is object 6, so ``objects`` count from 7."""
    annotation = f"<< /Type /Annot /Rect [{rect}] {entries} >>"
    return one_page(under, annotation, *objects, page=f"/Annots [6 0 R] {page}", catalogue=catalogue)


def covered_line(text: str = "Earlier Client Ltd") -> bytes:
    """A page on which a white rectangle, which is a comment, covers a line."""
    return annotated("/Subtype /Square /AP << /N 7 0 R >>", form("1 g 0 0 340 30 re f"), under=line(text))


def nested_forms(levels: int = 8) -> bytes:
    """A page of a few kilobytes whose forms each draw the next one ten times, which makes ``10 ** levels`` objects."""
    forms = [form("/X Do " * 10, resources=f"/XObject << /X {7 + level} 0 R >>") for level in range(levels)]
    return one_page("/X Do", *forms, form("0 0 1 1 re f"), resources="/XObject << /X 6 0 R >>")
