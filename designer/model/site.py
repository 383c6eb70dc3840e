"""Sites: two that hold nodes and arrays, and an optional third for the witness."""

from enum import StrEnum
from typing import Annotated

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText


class SiteRole(StrEnum):
    """Role of a site in the design."""

    PRIMARY = "primary"
    SECONDARY = "secondary"
    THIRD = "third"


class Site(Frozen):
    """A site. ``fabrics`` counts its independent SAN fabrics; with two, it survives a fabric failure."""

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    role: Annotated[SiteRole, INDIVIDUAL]
    place: Annotated[str, INDIVIDUAL] = Field(default="", max_length=120)
    fabrics: int = Field(default=2, ge=1, le=8)
    fabrics_owned: Annotated[bool, INDIVIDUAL] = False
