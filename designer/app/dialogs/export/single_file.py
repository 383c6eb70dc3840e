"""What Export offers as one file, under a name that the user chooses."""

from collections.abc import Callable
from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message


class SingleKind(StrEnum):
    DOCUMENT = "document"
    DIAGRAM = "diagram"
    ANIMATION = "animation"


FORMATS = {
    SingleKind.DOCUMENT: {"pdf": "PDF", "docx": "Word"},
    SingleKind.DIAGRAM: {"svg": "SVG", "png": "PNG", "pdf": "PDF", "drawio": "draw.io", "graphml": "GraphML"},
    SingleKind.ANIMATION: {"html": "HTML", "gif": "GIF", "mp4": "MP4"},
}
"""The names of each kind's formats, by suffix."""
EDITABLE_FORMATS = ("drawio", "graphml")


class SingleFile(Struct, frozen=True):
    """``write`` takes a path, whose suffix decides the format. ``refusal`` says why there is nothing to write.

    ``write_with_design`` also puts the design's data into one of the ``EDITABLE_FORMATS``.
    """

    title: Message
    stem: str
    write: Callable[[str], None]
    refusal: Message | None = None
    write_with_design: Callable[[str], None] | None = None
