"""Copy what a viewer shows of a page's comments, stamps and form fields, by chapter 12.5 of ISO 32000-1.

PDF calls them all annotations. Each brings a form that draws it, its *appearance*. Nothing else of it is copied, so
neither the text of a closed note nor its author is.
"""

from designer.base.record import record
from designer.report.stationery import layers
from designer.report.stationery.copying import Copier, LayerUse, TooComplex, resources_of
from designer.report.stationery.firm_page import IDENTITY, Matrix, PageBox, PdfObject, new_form
from designer.report.stationery.objects import Dictionary, Malformed, PdfStream, spelled

_HIDDEN_FLAG, _NO_VIEW_FLAG = 2, 32
_MOST_ANNOTATIONS = 300
_MOST_PARENTS = 32


@record
class Annotation:
    """A copied comment, stamp or form field. ``form`` draws it into ``box``, in the coordinates of its page."""

    form: PdfObject
    box: PageBox
    layers: LayerUse
    is_field: bool
    expected_text: str
    """The value of a field that a viewer draws anew, since the file says that its appearance may be out of date."""


def copy_annotations(page: Dictionary, page_box: PageBox, copier: Copier) -> tuple[list[Annotation], bool]:
    """Return the visible annotations from the lowest to the topmost, and whether all of them could be copied."""
    copies: list[Annotation] = []
    is_complete = True
    try:
        listed = page.get("/Annots")
    except Malformed:
        return [], False
    for entry in listed if isinstance(listed, list) else ():
        try:
            annotation = page.file.as_dictionary(entry)
            if not _is_shown(annotation, page_box):
                continue
            if len(copies) == _MOST_ANNOTATIONS:
                return copies, False
            if appearance := _appearance(annotation):
                copies += _copied(annotation, appearance, page, copier)
            elif _is_drawn_by_viewer(annotation):
                is_complete = False
        except (Malformed, TooComplex):  # the page can be printed without it
            is_complete = False
    return copies, is_complete


def _is_shown(annotation: Dictionary, page_box: PageBox) -> bool:
    if annotation.get("/Rect") is None or annotation.get("/Subtype") == "/Popup":
        return False
    if int(annotation.number("/F", 0)) & (_HIDDEN_FLAG | _NO_VIEW_FLAG) or layers.is_hidden(annotation.get("/OC")):
        return False
    visible = PageBox.between(annotation.numbers("/Rect", 4)).within(page_box)
    return visible.width > 0 and visible.height > 0


def _appearance(annotation: Dictionary) -> PdfStream | None:
    """Return the normal appearance. A check box has one for each state."""
    appearance = annotation.dictionary("/AP").get("/N")
    if isinstance(appearance, Dictionary) and not isinstance(appearance, PdfStream):
        state = annotation.get("/AS") or _field_entry(annotation, "/V")
        appearance = appearance.get(str(state))
    return appearance if isinstance(appearance, PdfStream) else None


def _is_drawn_by_viewer(annotation: Dictionary) -> bool:
    """Whether a viewer makes up an appearance for an annotation that has none. Links and empty fields need none."""
    if annotation.get("/Subtype") != "/Widget":
        return annotation.get("/Subtype") != "/Link"
    if _field_entry(annotation, "/FT") == "/Btn":
        return annotation.get("/AS") not in (None, "/Off")
    return bool(_field_entry(annotation, "/V"))


def _copied(annotation: Dictionary, appearance: PdfStream, page: Dictionary, copier: Copier) -> list[Annotation]:
    """Fit the appearance into the annotation's rectangle (12.5.5). An appearance without an area shows nothing."""
    box = PageBox.between(annotation.numbers("/Rect", 4))
    own_box = PageBox.between(appearance.numbers("/BBox", 4))
    own_matrix = _matrix_of(appearance)
    drawn = own_box.transformed(own_matrix)
    if drawn.width <= 0 or drawn.height <= 0:
        return []
    across, upward = box.width / drawn.width, box.height / drawn.height
    fit = (across, 0, 0, upward, box.left - across * drawn.left, box.bottom - upward * drawn.bottom)

    drawing = copier.drawing([appearance], resources_of(appearance, page.dictionary("/Resources")))
    form = new_form(drawing.instructions, drawing.resources, own_box, own_matrix)
    placed = new_form(b"%f %f %f %f %f %f cm /Appearance Do" % fit, {b"/XObject": {b"/Appearance": form}}, box)
    is_field = annotation.get("/Subtype") == "/Widget"
    return [Annotation(placed, box, drawing.layers, is_field, _expected_text(annotation))]


def _matrix_of(form: PdfStream) -> Matrix:
    if form.get("/Matrix") is None:
        return IDENTITY
    a, b, c, d, e, f = form.numbers("/Matrix", 6)
    return a, b, c, d, e, f


def _expected_text(annotation: Dictionary) -> str:
    needs_appearances = annotation.file.catalogue().dictionary("/AcroForm").get("/NeedAppearances")
    if needs_appearances is None or spelled(needs_appearances) != b"true":
        return ""
    value = _field_entry(annotation, "/V")
    return value if isinstance(value, str) and _field_entry(annotation, "/FT") == "/Tx" else ""


def _field_entry(field: Dictionary, key: str) -> object:
    """Return an entry of a form field, which it may inherit."""
    for _ in range(_MOST_PARENTS):
        if (value := field.get(key)) is not None:
            return value
        field = field.dictionary("/Parent")
    return None
