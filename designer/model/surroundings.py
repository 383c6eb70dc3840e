"""What stands around the cluster: boxes and arrows. They are drawn and priced, but not simulated.

They are facts of the client, so a variant also keeps those whose site or end it lacks, without showing them.
"""

from enum import StrEnum
from typing import Annotated

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText
from designer.base.texts import msg
from designer.model.colour import CardColour
from designer.model.layout import Waypoint
from designer.model.prices import Price
from designer.model.view import View

FOLLOWS_POLICY = msg("A repository follows the backup policy. Change or remove it on Requirements.")
SMALLEST_BOX, LARGEST_BOX = (96, 48), (1600, 1200)
"""Width and height in points."""


class BoxIcon(StrEnum):
    """The symbol beside a box's name."""

    SERVER = "server"
    BACKUP = "backup"
    FIREWALL = "firewall"
    ROUTER = "router"
    SWITCH = "switch"
    DIRECTORY = "directory"
    DATABASE = "database"
    USERS = "users"
    CLOUD = "cloud"
    PLAIN = "plain"


class ExternalBox(Frozen):
    """Something that is no part of the cluster. ``detail`` is its second line; ``site`` None is outside all sites.

    One that ``is_repository`` is generated from the backup policy. It belongs to its variant, and has no price.
    ``width`` and ``height`` are None for the usual size. Unlike a position, they are the same in all variants.

    One that ``is_frame`` is only a named outline round other things. It has no site and no price. Its size and its
    members are in its ``Place``, since what it surrounds differs between variants.
    Only a box in the overview has a site.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    detail: Annotated[str, INDIVIDUAL] = Field(default="", max_length=120)
    icon: BoxIcon = BoxIcon.PLAIN
    site: IdText | None = None
    price: Price = Price()
    is_repository: Annotated[bool, INDIVIDUAL] = False
    colour: CardColour = CardColour.PLAIN
    width: Annotated[int | None, INDIVIDUAL] = Field(default=None, ge=SMALLEST_BOX[0], le=LARGEST_BOX[0])
    height: Annotated[int | None, INDIVIDUAL] = Field(default=None, ge=SMALLEST_BOX[1], le=LARGEST_BOX[1])
    is_frame: Annotated[bool, INDIVIDUAL] = False
    view: Annotated[View, INDIVIDUAL] = View.OVERVIEW

    @property
    def is_floating(self) -> bool:
        """Whether it takes no part in the overview's layout."""
        return self.is_frame or self.view is not View.OVERVIEW


class ArrowHeads(StrEnum):
    """The ends of an arrow that have a head."""

    END = "end"
    BOTH = "both"
    NONE = "none"


class Arrow(Frozen):
    """An arrow from the element ``a`` to the element ``b``. ``name`` is its label, and may be empty.

    Without ``b``, it ends on the empty canvas, at ``free_end``. That point is measured from the top left corner of
    the symbol of ``a``, because each variant has the symbol at its own place.
    """

    id: IdText
    name: str = Field(default="", max_length=120)
    a: IdText
    b: IdText | None = None
    free_end: Annotated[Waypoint | None, INDIVIDUAL] = None
    heads: ArrowHeads = ArrowHeads.END
    is_dashed: bool = False
    view: Annotated[View, INDIVIDUAL] = View.OVERVIEW

    @property
    def ends(self) -> tuple[str, ...]:
        """The ids of the one or two elements to which it is attached."""
        return (self.a,) if self.b is None else (self.a, self.b)
