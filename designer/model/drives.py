"""Name a server's data drives as they are sold: in decimal terabytes, although the design counts in GiB."""

from designer.base.texts import Decimal, Message, msg
from designer.base.units import gib_text
from designer.model.era import Era
from designer.model.node import Node

_SOLD_TB = (0.96, 1.6, 1.92, 3.2, 3.84, 6.4, 7.68, 12.8, 15.36, 30.72, 61.44)
"""The usual sizes of read-intensive and mixed-use flash drives."""
_GIB_PER_TB = 10**12 / 2**30
_SAS_ERAS = frozenset({Era.W2008R2, Era.W2008R2SP1, Era.W2012, Era.W2012R2})


def drive_size_text(drive_gib: int) -> Message:
    """``1.92 TB`` for 1,788 GiB. A size in which no flash drive is sold stays as it was typed."""
    size_tb = _sold_tb(drive_gib)
    if size_tb is None:
        return gib_text(drive_gib)
    return msg("{value}\u00a0TB", value=Decimal(size_tb, 2, keep_zeros=False))


def drive_text(node: Node) -> Message:
    """``1.92 TB NVMe SSD``. The kind of an owned drive is not known, nor the interface of an unusual size."""
    size = drive_size_text(node.drive_gib)
    if node.owned:
        return msg("{size} drive", size=size)
    if _sold_tb(node.drive_gib) is None:
        return msg("{size} SSD", size=size)
    interface = "SAS" if node.hardware_era in _SAS_ERAS else "NVMe"
    return msg("{size} {interface} SSD", size=size, interface=interface)


def drives_text(node: Node) -> Message:
    return msg("{n} × {facts}", n=node.drives, facts=drive_text(node))


def is_usual_drive_size(capacity_gib: int) -> bool:
    return _sold_tb(capacity_gib) is not None


def _sold_tb(drive_gib: int) -> float | None:
    for size_tb in _SOLD_TB:
        if abs(size_tb * _GIB_PER_TB - drive_gib) < 1:
            return size_tb
    return None
