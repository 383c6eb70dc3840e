"""The network view."""

from collections.abc import Iterator

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.scene import SceneItem
from designer.drawing.views.frame import Frame


def network_items(frame: Frame) -> Iterator[SceneItem]:
    """Yield the items of the network view."""
    for at, site in enumerate(frame.sites):
        yield frame.site_item(site, Rect(400 * at, 0, 300, 300))
