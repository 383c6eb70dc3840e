"""The names and colour roles of a run's phases."""

from collections.abc import Mapping
from types import MappingProxyType

from designer.base.texts import Message, msg_in
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.state import Phase
from designer.film.chapters import Chapter
from designer.report.terms import PHASE

PHASE_NAMES: Mapping[str, Message] = MappingProxyType(
    {
        **{phase.value: name for phase, name in PHASE.items()},
        Chapter.HARMLESS: msg_in("phase", "No interruption"),
        Chapter.FAILURE: msg_in("phase", "Failure"),
        Chapter.REPAIR: msg_in("phase", "Repair"),
        Chapter.IO_PAUSE: msg_in("phase", "I/O pause"),
        Chapter.DETECTION: msg_in("phase", "Detection"),
        Chapter.QUORUM: msg_in("phase", "Quorum"),
        Chapter.WAITING: msg_in("phase", "Waiting for nodes"),
        Chapter.ADMINISTRATOR: msg_in("phase", "Manual intervention"),
        Chapter.RECOVERY: msg_in("phase", "Recovery"),
        Chapter.START: msg_in("phase", "VMs start"),
        Chapter.SHUTDOWN: msg_in("phase", "VMs shut down"),
        Chapter.BACKLOG: msg_in("phase", "Backlog grows"),
        Chapter.ADDRESSES: msg_in("phase", "New addresses"),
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
        Chapter.HARMLESS: Role.ONLINE,
        Chapter.FAILURE: Role.FAILED,
        Chapter.REPAIR: Role.SECONDARY,
        Chapter.IO_PAUSE: Role.PENDING,
        Chapter.DETECTION: Role.FAILED,
        Chapter.QUORUM: Role.THIRD,
        Chapter.WAITING: Role.PENDING,
        Chapter.ADMINISTRATOR: Role.OFFLINE,
        Chapter.RECOVERY: Role.ONLINE,
        Chapter.START: Role.ONLINE,
        Phase.REPLICATION: Role.REPLICATION,
        Chapter.SHUTDOWN: Role.PENDING,
        Chapter.BACKLOG: Role.PENDING,
        Chapter.ADDRESSES: Role.SECONDARY,
    }
)
