"""The colour roles of a run's phases."""

from collections.abc import Mapping
from types import MappingProxyType

from designer.drawing.graphics.ink import Role
from designer.engine.kernel.state import Phase

PHASE_ROLES: Mapping[Phase, Role] = MappingProxyType(
    {
        Phase.PRE_CHECK: Role.OFFLINE,
        Phase.SETUP: Role.OFFLINE,
        Phase.MEMORY: Role.PRIMARY,
        Phase.STOP_AND_COPY: Role.PENDING,
        Phase.OFFLINE: Role.PENDING,
        Phase.ROLE_CHANGE: Role.REPLICATION,
        Phase.ONLINE: Role.ONLINE,
        Phase.RESUME: Role.ONLINE,
        Phase.CLEAN_UP: Role.OFFLINE,
        Phase.DETECT: Role.FAILED,
        Phase.REGROUP: Role.THIRD,
        Phase.ARBITRATE: Role.THIRD,
        Phase.RESTART: Role.ONLINE,
        Phase.RETRY: Role.PENDING,
        Phase.RESYNC: Role.REPLICATION,
        Phase.MANUAL: Role.PENDING,
    }
)
