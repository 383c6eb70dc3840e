"""The released form of :attr:`designer.model.design.Design.classes`."""

from collections.abc import Mapping

from designer.base.record import record
from designer.model.design import Design


@record
class Specimens:
    design: Design
    of: Mapping[str, str]
    counts: Mapping[str, int]


def specimens(design: Design) -> Specimens:
    return Specimens(design.reduced, design.classes.vms.of, design.classes.vms.counts)
