"""The Storage Spaces Direct pool of a campus cluster, made of the drives in all nodes."""

from enum import StrEnum
from typing import Literal

from pydantic import Field

from designer.base.frozen import Frozen
from designer.base.ids import IdText


class PoolPlatform(StrEnum):
    """The operating system of the pool; the two have different limits."""

    WINDOWS_SERVER = "windows-server"
    AZURE_LOCAL = "azure-local"


class StoragePool(Frozen):
    """One pool over two racks, which are the primary and secondary site.

    A volume in it is a LUN without R2 whose ``r1.array`` is the pool's id. Each rack holds half of its ``copies``.
    ``repair_mib_s`` is the assumed rate at which missing copies are rebuilt.
    """

    id: IdText = "pool"
    name: str = Field(min_length=1, max_length=120)
    platform: PoolPlatform = PoolPlatform.WINDOWS_SERVER
    copies: Literal[2, 4] = 2
    repair_mib_s: int = Field(default=500, ge=1, le=1_000_000)

    @property
    def site(self) -> str | None:
        """The site that holds the whole pool; None for one that spans racks."""
        return None
