"""The quorum witness: file share, disk or cloud."""

from enum import StrEnum
from typing import Annotated, Any, Self

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText
from designer.model.addresses import AddressText


class WitnessKind(StrEnum):
    """Witness type (docs/model/quorum.md)."""

    FILE_SHARE = "file-share"
    DISK = "disk"
    CLOUD = "cloud"


class Witness(Frozen):
    """The quorum witness. ``site`` locates a file share (None: outside all sites, like a cloud witness).

    ``array`` and ``size_mib`` describe a disk witness. ``hosted_by`` names the node or VM that hosts the share, if it
    is part of this design (QU08). A ``mirrored`` disk is an active-active volume, which the arrays arbitrate together
    with the design's other volumes; ``array`` is then its preferred side.
    """

    id: IdText = "witness"
    name: str = Field(min_length=1, max_length=120)
    kind: Annotated[WitnessKind, INDIVIDUAL] = WitnessKind.FILE_SHARE
    site: IdText | None = None
    array: IdText | None = None
    hosted_by: IdText | None = None
    size_mib: int | None = Field(default=None, ge=1, le=1 << 40)
    disk_csv: bool = False
    mirrored: bool = False
    address: AddressText = ""
    is_location_unknown: Annotated[bool, INDIVIDUAL] = False
    """Whether nobody has said where the share is. Until then it is simulated outside all sites."""
    is_failed: Annotated[bool, INDIVIDUAL] = False
    """Whether the witness has failed, and has not been repaired yet."""

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - as in the base class
        """Return a changed copy. Its location is known once it gets another kind, site or host."""
        changed = super().evolve(**changes)
        is_moved = (changed.kind, changed.site, changed.hosted_by) != (self.kind, self.site, self.hosted_by)
        if is_moved and self.is_location_unknown and "is_location_unknown" not in changes:
            return changed.evolve(is_location_unknown=False)
        return changed
