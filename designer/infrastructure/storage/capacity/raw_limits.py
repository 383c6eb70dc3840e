"""Microsoft's limits for the raw capacity of a server and of a pool (S102), in decimal terabytes."""

from collections.abc import Sequence

from designer.model.era import Era
from designer.model.reference import limits

_TB_PER_GIB = 2**30 / 10**12


def raw_tb(drives: int, drive_gib: int) -> float:
    return drives * drive_gib * _TB_PER_GIB


def raw_limits_tb(era: Era) -> tuple[int, int]:
    """Return the limits of a server and of a pool. Windows Server 2019 raised both."""
    order = list(Era)
    is_raised = order.index(era) >= order.index(Era.W2019)
    return limits.POOL_RAW_TB.value if is_raised else limits.POOL_RAW_TB_2016.value


def exceeds_raw_limits(servers_tb: Sequence[float], era: Era) -> bool:
    """Whether one of the servers has too much raw capacity, or all of them together."""
    server_limit_tb, pool_limit_tb = raw_limits_tb(era)
    return max(servers_tb, default=0) > server_limit_tb or sum(servers_tb) > pool_limit_tb
