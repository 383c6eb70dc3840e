"""The views of a design's diagram. Each box, arrow and note stands in one of them."""

from enum import StrEnum


class View(StrEnum):
    """A view of the diagram. The architect arranges the overview; the other two lay the cluster out themselves."""

    OVERVIEW = "overview"
    NETWORK = "network"
    STORAGE = "storage"
