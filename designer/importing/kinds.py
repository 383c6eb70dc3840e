"""Inventory format names and the reader interface. The readers are registered in ``formats``."""

from collections.abc import Callable
from enum import StrEnum

from msgspec import Struct

from designer.importing.draft import Reading
from designer.importing.parsing.contents import Contents


class InventoryKind(StrEnum):
    """Values of ``--kind``."""

    RVTOOLS = "rvtools"
    LIVE_OPTICS = "liveoptics"
    HYPER_V = "hyperv"
    AZURE_MIGRATE = "azure-migrate"
    NUTANIX = "nutanix"
    NETBOX = "netbox"
    DRAWIO = "drawio"
    GRAPHML = "graphml"
    VSDX = "vsdx"


class Format(Struct, frozen=True):
    """A format and its reader.

    ``recognises`` is a quick check of names and headers; ``read`` parses everything. Both may raise
    ``InventoryUnreadable``, ``read`` also for a file of another format. ``accepts`` is a more lenient check, for when
    the user has named the format.
    """

    kind: InventoryKind
    product: str
    recognises: Callable[[Contents], bool]
    read: Callable[[Contents], Reading]
    accepts: Callable[[Contents], bool] | None = None
