"""The kinds of values that are generated unless the architect sets them."""

from enum import StrEnum
from typing import Annotated

from designer.base.frozen import INDIVIDUAL


class ValueKind(StrEnum):
    """One value of an element. It can span several fields: ``CPU`` is the sockets and their cores."""

    MEMORY = "memory"
    CPU = "cpu"
    DRIVES = "drives"
    VOTE = "vote"
    VOLUME_SIZE = "volume-size"
    BANDWIDTH = "bandwidth"
    DISTANCE = "distance"
    LATENCY = "latency"
    NODE = "node"
    VOLUMES = "volumes"
    SECOND_COPY = "second-copy"
    PREFERRED_OWNERS = "preferred-owners"
    POSSIBLE_OWNERS = "possible-owners"
    CPU_FAMILY = "cpu-family"
    COMPATIBILITY = "processor-compatibility"
    DIRECTION = "direction"
    INTERVAL = "interval"


SetValues = Annotated[tuple[ValueKind, ...], INDIVIDUAL]
"""The values of an element that the architect has set. Its other values are automatic."""
