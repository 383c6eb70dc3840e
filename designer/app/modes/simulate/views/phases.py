"""The names and colour roles of a run's phases."""

from collections.abc import Mapping
from types import MappingProxyType

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.state import Phase
from designer.film.captions.topics import FilmPhase
from designer.report.terms import PHASE

PHASE_NAMES: Mapping[str, Message] = MappingProxyType(
    {
        **{phase.value: name for phase, name in PHASE.items()},
        FilmPhase.FAILURE: msg_in("phase", "Failure"),
        FilmPhase.DEGRADATION: msg_in("phase", "Slow link"),
        FilmPhase.REPAIR: msg_in("phase", "Repair"),
        FilmPhase.POWER_OFF: msg_in("phase", "Power off"),
        FilmPhase.POWER_ON: msg_in("phase", "Power on"),
        FilmPhase.WAIT: msg_in("phase", "Wait"),
        FilmPhase.IO_PAUSE: msg_in("phase", "I/O pause"),
        FilmPhase.DETECTION: msg_in("phase", "Detection"),
        FilmPhase.QUORUM: msg_in("phase", "Quorum"),
        FilmPhase.WAITING: msg_in("phase", "Waiting for servers"),
        FilmPhase.ADMINISTRATOR: msg_in("phase", "Manual intervention"),
        FilmPhase.TEST: msg("Test failover"),
        FilmPhase.RECOVERY: msg_in("phase", "Recovery"),
        FilmPhase.START: msg_in("phase", "VMs start"),
        FilmPhase.SHUTDOWN: msg_in("phase", "VMs shut down"),
        FilmPhase.ADDRESSES: msg_in("phase", "Client access"),
    }
)
PHASE_ROLES: Mapping[str, Role] = MappingProxyType(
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
        FilmPhase.FAILURE: Role.FAILED,
        FilmPhase.DEGRADATION: Role.PENDING,
        FilmPhase.REPAIR: Role.SECONDARY,
        FilmPhase.POWER_OFF: Role.OFFLINE,
        FilmPhase.POWER_ON: Role.SECONDARY,
        FilmPhase.WAIT: Role.OFFLINE,
        FilmPhase.IO_PAUSE: Role.PENDING,
        FilmPhase.DETECTION: Role.FAILED,
        FilmPhase.QUORUM: Role.THIRD,
        FilmPhase.WAITING: Role.PENDING,
        FilmPhase.ADMINISTRATOR: Role.OFFLINE,
        FilmPhase.TEST: Role.PRIMARY,
        FilmPhase.RECOVERY: Role.ONLINE,
        FilmPhase.START: Role.ONLINE,
        Phase.REPLICATION: Role.REPLICATION,
        FilmPhase.SHUTDOWN: Role.PENDING,
        FilmPhase.ADDRESSES: Role.SECONDARY,
    }
)
