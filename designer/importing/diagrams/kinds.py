"""Kinds of shapes and connectors, by the names stored in exported diagrams."""

from enum import StrEnum

from msgspec import Struct

from designer.model.link import NetworkLink, ReplicationLink, SanLink, WitnessPath


class ShapeKind(StrEnum):
    """The kind of a shape. Those from ``DEVICE`` on occur only in third-party diagrams."""

    SITE = "site"
    NODE = "node"
    ARRAY = "array"
    POOL = "pool"
    MEDIATOR = "mediator"
    VM = "vm"
    LUN = "lun"
    COPY = "lun-copy"
    """A LUN's replica, or a second cluster's witness. It is drawn, but its data is stored with the original."""
    WITNESS = "witness"
    NOTE = "note"
    BOX = "box"
    ICON = "icon"
    """The symbol inside a box, which is not a design element."""
    DEVICE = "device"
    """A switch, router or similar device, which is not a design element."""
    FRAME = "frame"
    """A container that is not a site, such as a rack or a cluster."""
    CAPTION = "caption"
    """A text inside a node or an array that describes it."""


class LineKind(Struct, frozen=True):
    """A link element's collection, its type, and the field name and shape kind of each end.

    A link with only one such end leads to the witness.
    """

    collection: str
    type: type[ReplicationLink | NetworkLink | SanLink | WitnessPath]
    ends: tuple[tuple[str, ShapeKind], ...]


LINES = {
    "replication-link": LineKind(
        "replication_links", ReplicationLink, (("a", ShapeKind.ARRAY), ("b", ShapeKind.ARRAY))
    ),
    "network-link": LineKind("network_links", NetworkLink, (("a", ShapeKind.SITE), ("b", ShapeKind.SITE))),
    "san-link": LineKind("san_links", SanLink, (("node", ShapeKind.NODE), ("array", ShapeKind.ARRAY))),
    "witness-path": LineKind("witness_paths", WitnessPath, (("site", ShapeKind.SITE),)),
}
ARROW = "arrow"
"""The kind of the user's arrow between any two shapes."""
MEDIATOR_PATH = "mediator-path"
"""The kind of the connector from the mediator to an array; not a design element."""
REPLICA_ARROW = "replica-arrow"
"""The kind of the connector between two clusters with Hyper-V Replica; not a design element."""
TWO_WAY = "two-way"
"""The shape data key that marks a replication link whose volumes are writable at both ends."""
CALLOUT = "callout"
"""The kind of the connector from a note to its subject; not a design element."""
