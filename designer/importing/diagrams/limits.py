"""The size limits of drawings, and the refusals that state them."""

from designer.base.texts import msg
from designer.importing.parsing.errors import InventoryUnreadable

MOST_SHAPES_ON_PAGE = 4000
"""Does not apply to a page exported by this program."""
MOST_SHAPES = 40_000
_SHAPE_MARKS = (' vertex="1"', "<node ", "<Shape ")
"""What occurs once per shape in draw.io, GraphML and Visio files."""


def refuse_crowded(xml: bytes | str, name: str) -> None:
    """Count the shapes without parsing the XML. Raises ``InventoryUnreadable`` if there are too many."""
    count = max(xml.count(mark) if isinstance(xml, str) else xml.count(mark.encode()) for mark in _SHAPE_MARKS)
    if count > MOST_SHAPES:
        raise too_many_shapes(name, count)


def too_many_shapes(name: str, count: int) -> InventoryUnreadable:
    message = msg(
        "{name} has too many shapes: {count}. The limit is {page} on a page and {whole} in a file. "
        "Copy the cluster to a new drawing and import that.",
        name=name,
        count=count,
        page=MOST_SHAPES_ON_PAGE,
        whole=MOST_SHAPES,
    )
    return InventoryUnreadable("inventory-swollen", message)


def too_large_unpacked(name: str, most_bytes: int) -> InventoryUnreadable:
    message = msg(
        "The pages of {name} exceed the limit of {limit} MiB when unpacked. "
        "Copy the cluster to a new drawing and import that.",
        name=name,
        limit=most_bytes // 2**20,
    )
    return InventoryUnreadable("inventory-swollen", message)
