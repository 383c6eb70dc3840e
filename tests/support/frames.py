"""Questions about frames, answered from rectangles and stored ids alone."""

from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.drawing.graphics.scene import FRAME_Z
from designer.editing.layout import bounds


def round_them(design, element_ids, margin=8):
    """The rectangle that one would drag round these elements."""
    rects = bounds.boxes(design)
    return bounds.bounding_box(rects[key] for key in element_ids).grown(margin)


def members(design, frame_id):
    return set(design.layout.place_of(frame_id).members)


def holds(design, frame_id, *element_ids):
    rects = bounds.boxes(design)
    return all(rects[frame_id].around(rects[key]) == rects[frame_id] for key in element_ids)


def covered_titles(scene):
    """Each frame whose title lies under a card or a label, with the key of that."""
    cards = [item for item in scene.items if item.z > FRAME_Z and not item.is_line and item.key != "legend"]
    covered = []
    for frame in (item for item in scene.items if item.z == FRAME_Z):
        for text, transform in texts_of(frame.marks):
            title = transform.apply_to_rect(text_bounds(text))
            covered += [(frame.key, card.key) for card in cards if card.outline.bounds().overlaps(title)]
    return covered


def overlap(one, other):
    """Whether two boxes overlap, judged without the layout's own code."""
    return one.x < other.right and other.x < one.right and one.y < other.bottom and other.y < one.bottom
