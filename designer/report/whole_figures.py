"""Write out the names that a document's figures have cut, and keep their text legible on paper."""

from collections.abc import Iterator
from copy import replace

from designer.drawing.diagram.legibility import PAPER_TEXT, fitting_scale
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import TextRuler
from designer.drawing.graphics.scene import Scene
from designer.drawing.graphics.whole_names import with_legible_names, with_whole_names
from designer.report.content import Block, Figure, Landscape, Section, Storyboard, Table
from designer.report.paper import LANDSCAPE, PORTRAIT, SMALLEST_TEXT, Sheet

_SLIGHT_GROWTH, _MOST_HEIGHT = 1.15, 0.8
"""A figure grows by up to that factor to spare a name the key, and never beyond that share of a page."""


def with_whole_figures(blocks: tuple[Block, ...], ruler: TextRuler, sheet: Sheet = PORTRAIT) -> Iterator[Block]:
    """A figure that gains a key takes more of the page."""
    for block in blocks:
        match block:
            case Section():
                yield replace(block, blocks=tuple(with_whole_figures(block.blocks, ruler, sheet)))
            case Landscape():
                yield Landscape(tuple(with_whole_figures(block.blocks, ruler, LANDSCAPE)))
            case Figure():
                yield _legible_figure(replace(block, scene=with_whole_names(block.scene, ruler)), ruler, sheet)
            case Table(pictures=pictures) if pictures:
                yield replace(block, pictures=tuple(with_whole_names(scene, ruler) for scene in pictures))
            case Storyboard():
                frames = (replace(frame, scene=with_whole_names(frame.scene, ruler)) for frame in block.frames)
                yield replace(block, frames=tuple(frames))
            case _:
                yield block


def legible_at(scene: Scene, scale: float, ruler: TextRuler) -> Scene:
    """Move the names that would be too small at this scale to a key."""
    return with_legible_names(scene, ruler, SMALLEST_TEXT / scale, PAPER_TEXT / scale)


def _legible_figure(figure: Figure, ruler: TextRuler, sheet: Sheet) -> Figure:
    """Enlarge a figure whose text is too small. If that would take much, its shrunk names go to a key instead."""
    scene = figure.scene
    sizes = [(text.size * transform.a, text.shrunk_from) for text, transform in texts_of(scene.marks)]
    scale = min(figure.scale or 1.0, sheet.room_width / scene.bounds.width)
    if not sizes or min(sizes)[0] * scale >= SMALLEST_TEXT:
        return figure

    largest = max(scale, fitting_scale(scene.bounds, sheet.room_width, _MOST_HEIGHT * sheet.room_height))
    for_all = SMALLEST_TEXT / min(sizes)[0]
    if for_all <= min(largest, _SLIGHT_GROWTH * scale):
        return replace(figure, scale=for_all)
    for_unshrunk = max((SMALLEST_TEXT / size for size, shrunk_from in sizes if not shrunk_from), default=scale)
    scale = max(scale, min(for_unshrunk, largest))
    return replace(figure, scene=legible_at(scene, scale, ruler), scale=scale)
