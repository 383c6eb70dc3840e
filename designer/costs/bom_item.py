"""One line of a bill of materials."""

from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message
from designer.costs.specifications import EqualUnits
from designer.model.prices import NO_PRICE, Price, RowReference


class PartGroup(StrEnum):
    """The headings of a cost breakdown, in order."""

    SERVERS = "servers"
    ARRAYS = "arrays"
    SWITCHES = "switches"
    LINKS = "links"
    LICENCES = "licences"
    BACKUP = "backup"
    BOXES = "boxes"
    OTHER = "other"


class BomItem(Struct, frozen=True):
    """Equal units of one ``kind``. ``subjects`` are the ids of their elements, or the name of a licensed product.

    Only a box and a named cost have an ``own_price``. ``protected_vms`` is the size of a replication product.
    """

    kind: str
    group: PartGroup
    title: Message
    count: int
    subjects: tuple[str, ...] = ()
    own_price: Price = NO_PRICE
    owned: bool = False
    protected_vms: int | None = None
    sites: tuple[str, ...] = ()
    """The site of each unit, for equipment that is no element of the design; empty for a unit outside the sites."""
    is_replaced: bool = False
    """Whether it is a box or a further cost for backup, in whose place the repositories count."""

    # The price list needs to know more than the kind: the picked preset, a switch's speed, and a host's own drives.
    preset: str = ""
    rate_mbit: int = 0
    drives: EqualUnits | None = None
    list_row: RowReference | None = None
    """The row that was chosen for a named cost."""
