"""The names and colour roles of a run's phases."""

from collections.abc import Mapping
from types import MappingProxyType

from designer.base.texts import Message, msg_in
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.state import Phase
from designer.film.chapters import FilmChapter
from designer.report.terms import PHASE

PHASE_NAMES: Mapping[str, Message] = MappingProxyType(
    {
        **{phase.value: name for phase, name in PHASE.items()},
        FilmChapter.HARMLESS: msg_in("phase", "No interruption"),
        FilmChapter.FAILURE: msg_in("phase", "Failure"),
        FilmChapter.REPAIR: msg_in("phase", "Repair"),
        FilmChapter.POWER_OFF: msg_in("phase", "Power off"),
        FilmChapter.POWER_ON: msg_in("phase", "Power on"),
        FilmChapter.WAIT: msg_in("phase", "Wait"),
        FilmChapter.IO_PAUSE: msg_in("phase", "I/O pause"),
        FilmChapter.DETECTION: msg_in("phase", "Detection"),
        FilmChapter.QUORUM: msg_in("phase", "Quorum"),
        FilmChapter.WAITING: msg_in("phase", "Waiting for nodes"),
        FilmChapter.ADMINISTRATOR: msg_in("phase", "Manual intervention"),
        FilmChapter.RECOVERY: msg_in("phase", "Recovery"),
        FilmChapter.START: msg_in("phase", "VMs start"),
        FilmChapter.SHUTDOWN: msg_in("phase", "VMs shut down"),
        FilmChapter.BACKLOG: msg_in("phase", "Backlog grows"),
        FilmChapter.ADDRESSES: msg_in("phase", "Client access"),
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
        FilmChapter.HARMLESS: Role.ONLINE,
        FilmChapter.FAILURE: Role.FAILED,
        FilmChapter.REPAIR: Role.SECONDARY,
        FilmChapter.POWER_OFF: Role.OFFLINE,
        FilmChapter.POWER_ON: Role.SECONDARY,
        FilmChapter.WAIT: Role.OFFLINE,
        FilmChapter.IO_PAUSE: Role.PENDING,
        FilmChapter.DETECTION: Role.FAILED,
        FilmChapter.QUORUM: Role.THIRD,
        FilmChapter.WAITING: Role.PENDING,
        FilmChapter.ADMINISTRATOR: Role.OFFLINE,
        FilmChapter.RECOVERY: Role.ONLINE,
        FilmChapter.START: Role.ONLINE,
        Phase.REPLICATION: Role.REPLICATION,
        FilmChapter.SHUTDOWN: Role.PENDING,
        FilmChapter.BACKLOG: Role.PENDING,
        FilmChapter.ADDRESSES: Role.SECONDARY,
    }
)
