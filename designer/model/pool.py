"""A Storage Spaces Direct pool, made of the drives in the nodes of two racks or of one site."""

from enum import StrEnum
from typing import Literal, Self

from pydantic import Field, model_validator

from designer.base.frozen import Frozen
from designer.base.ids import IdText

Copies = Literal[2, 3, 4]


class PoolPlatform(StrEnum):
    """The operating system of the pool; the two have different limits."""

    WINDOWS_SERVER = "windows-server"
    AZURE_LOCAL = "azure-local"


class StoragePool(Frozen):
    """The pool of one ``site``, or without one a pool over two racks, which are the primary and secondary site.

    The copies of a LUN name the pool's id as their ``array``. Each rack holds half of a pool's ``copies``.
    Four copies at one site are a nested mirror, with two in each of two nodes.
    ``repair_mib_s`` is the assumed rate at which missing copies are rebuilt.
    """

    id: IdText = "pool"
    name: str = Field(min_length=1, max_length=120)
    platform: PoolPlatform = PoolPlatform.WINDOWS_SERVER
    copies: Copies = 2
    repair_mib_s: int = Field(default=500, ge=1, le=1_000_000)
    site: IdText | None = None

    @model_validator(mode="after")
    def _check_copies(self) -> Self:
        if self.copies == 3 and self.site is None:
            raise ValueError("a pool over two racks keeps 2 or 4 copies")
        return self

    @property
    def site_copies(self) -> int:
        """The number of copies in one rack or site."""
        return self.copies // 2 if self.site is None else self.copies
