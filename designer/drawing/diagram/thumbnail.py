"""The thumbnail of a design in Compare and on the start page."""

from designer.drawing.diagram.miniature import Miniature
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import USUAL_SIZE, Lettering
from designer.drawing.graphics.marks import Mark
from designer.model.design import Design

HEIGHT = 96.0
"""The usual height, which goes with a width of about 230."""
_NAMED_FROM = 120.0
_LARGEST_TEXT = 14.0


def thumbnail(design: Design, lettering: Lettering, width: float, height: float = HEIGHT) -> tuple[Mark, ...]:
    """Draw the sites, servers, storage, replication and witness from the origin. A large one names its sites."""
    text_size = min(max(USUAL_SIZE, height / 12), _LARGEST_TEXT)
    miniature = Miniature(design, lettering, Rect(0, 0, width, height), text_size, has_names=height >= _NAMED_FROM)
    return (
        *miniature.sites(),
        *miniature.servers(),
        *miniature.storage(miniature.copies),
        *miniature.replication(),
        *miniature.witnesses(),
    )
