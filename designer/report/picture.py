"""Export a scene as SVG, PDF or PNG, without a display or Qt."""

import io
from collections.abc import Iterator, Sequence
from typing import Literal, get_args

lazy import pypdfium2
lazy from PIL.Image import Image
lazy from reportlab.pdfgen.canvas import Canvas

from designer.base.texts import Translator, msg, with_label
from designer.drawing.export.svg import svg
from designer.drawing.graphics.geometry import Curve, Point, Rect
from designer.drawing.graphics.ink import Face, Palette, Role
from designer.drawing.graphics.marks import Text
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.model.design import Design
from designer.model.project import Project
from designer.report.pdfium import PDFIUM_LOCK, opened_pdf, page_image
lazy from designer.report.fonts.embedding import register_fonts
lazy from designer.report.fonts.ruler import FallbackRuler
lazy from designer.report.typesetting.marks import draw_marks

PictureKind = Literal["svg", "png", "pdf"]
KINDS: tuple[PictureKind, ...] = get_args(PictureKind)
MARGIN = 24.0
_CAPTION_SIZE = 15.0


def picture(  # noqa: PLR0913 - the export options
    scene: Scene,
    palette: Palette,
    kind: PictureKind,
    *,
    scale: float = 2.0,
    margin: float = MARGIN,
    view: Rect | None = None,
    title: str = "",
    caption: str = "",
    reproducible: bool = True,
) -> bytes:
    """Render the scene with a ``margin`` in points, or crop it to ``view``. The ``caption`` stands in the margin.

    ``scale`` is pixels per point and applies to PNG only. ``reproducible`` omits the date and the random id from a PDF;
    SVG and PNG are always reproducible.
    """
    view = (scene.bounds.grown(margin) if view is None else view).whole()
    scene = _captioned(scene, caption, view) if caption else scene
    if kind == "svg":
        return svg(scene.marks, palette, view, title=title).encode("utf-8")
    page = _pdf([(scene, view)], palette, title=title, reproducible=reproducible or kind == "png")
    return page if kind == "pdf" else _png(page, scale)


def variant_caption(project: Project, design: Design, translator: Translator) -> str:
    """Name the variant, if the project has others."""
    caption = with_label(msg("Variant"), design.label)
    return translator.render(caption) if len(project.designs) > 1 else ""


def images(pages: Sequence[tuple[Scene, Rect]], palette: Palette, scale: float) -> Iterator[Image]:
    """Render each scene, cropped to its view, as an RGB image; ``scale`` is pixels per point."""
    if not pages:
        return
    file = _pdf(pages, palette, title="", reproducible=True, compress=False)
    # The lock is not held while the caller works on an image.
    with PDFIUM_LOCK:
        document = pypdfium2.PdfDocument(file)
    try:
        for index in range(len(pages)):
            # The size is rounded up: without the reduction, a rounding error would stretch the image by a pixel.
            yield page_image(document, index, scale * (1 - 1e-5))
    finally:
        with PDFIUM_LOCK:
            document.close()


def _pdf(
    pages: Sequence[tuple[Scene, Rect]], palette: Palette, *, title: str, reproducible: bool, compress: bool = True
) -> bytes:

    register_fonts()
    target = io.BytesIO()
    canvas = Canvas(target, invariant=int(reproducible), initialFontName=Face.REGULAR.value, pageCompression=compress)
    canvas.setTitle(title)
    for scene, view in pages:
        canvas.setPageSize((view.width, view.height))
        canvas.setFillColorRGB(*palette.rgb(Role.CANVAS))
        canvas.rect(0, 0, view.width, view.height, stroke=0, fill=1)
        draw_marks(canvas, scene.marks, palette, left=-view.x, top=view.height + view.y)
        canvas.showPage()
    canvas.save()
    return target.getvalue()


def _png(page: bytes, scale: float) -> bytes:
    target = io.BytesIO()
    with opened_pdf(page) as document:
        image = page_image(document, 0, scale)
    image.convert("RGB").save(target, format="PNG", optimize=False)
    return target.getvalue()


def _captioned(scene: Scene, caption: str, view: Rect) -> Scene:
    width = FallbackRuler().width(caption, 1.0, Face.SEMIBOLD)
    size = min(_CAPTION_SIZE, (view.width - MARGIN) / width)
    text = Text(Point(view.x + MARGIN, view.y + _CAPTION_SIZE + 2), caption, width * size, size, Face.SEMIBOLD)
    return Scene((*scene.items, SceneItem("variant-caption", "", 0, (text,), Curve("", ()), view)))
