"""What a caption can be about, with its general rule and its phase on the timeline."""

from enum import Enum, StrEnum, auto

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.film.captions.episodes import Episode


class Topic(Enum):
    """What a caption is about. If several passages end with the same step, the first in this order gives the title."""

    RECORDED = auto()
    """A step that is narrated in its own words, such as a refusal or a change of a vote."""
    FAILURE = auto()
    REPAIRED = auto()
    SWITCHED_OFF = auto()
    SWITCHED_ON = auto()
    NODE_PAUSED = auto()
    NODE_RESUMED = auto()
    MIGRATION_STAGE = auto()
    HEARTBEATS_MISSED = auto()
    HEARTBEATS_BACK = auto()
    VOTE_COUNT = auto()
    NODES_AWAITED = auto()
    QUARANTINED = auto()
    DOWN_WITH_NODE = auto()
    TURNED_OFF = auto()
    DOWN = auto()
    SHUTDOWN_CUT_SHORT = auto()
    SHUT_DOWN = auto()
    SHUT_DOWN_FOR_FAILOVER = auto()
    SAVED = auto()
    FROZEN = auto()
    PAUSED_IN_ISOLATION = auto()
    CUT_OFF = auto()
    NOT_MOVED = auto()
    MOVE_CANCELLED = auto()
    MOVE_FAILED = auto()
    POOL_OFFLINE = auto()
    POOL_ONLINE = auto()
    POOL_BEHIND = auto()
    REPLICATION_STOPS = auto()
    REPLICAS_OUTDATED = auto()
    IO_HELD = auto()
    PATH_FAILOVER = auto()
    SERVED_ALONE = auto()
    PROMOTED = auto()
    WRITABLE = auto()
    SPLIT = auto()
    DATA_LOST = auto()
    VOLUME_SWITCH = auto()
    VOLUME_OWNER = auto()
    LIVE_MIGRATED = auto()
    MOVED = auto()
    REDIRECTED = auto()
    DIRECT = auto()
    BLOCKED = auto()
    OFF_AS_PLANNED = auto()
    REPLICATION_REVERSED = auto()
    RESTARTED = auto()
    STARTED = auto()
    REPLICAS_STARTED = auto()
    RESTORED = auto()
    AWAITING_CLIENTS = auto()
    RUNNING_AGAIN = auto()
    CONTINUING = auto()
    RESYNC_REQUESTED = auto()
    COPIES_CURRENT = auto()
    POOL_REPAIRED = auto()
    REPLICAS_CURRENT = auto()
    MOVING = auto()
    COPYING = auto()
    REQUEST = auto()
    """An action that has no other remark, narrated by its title."""
    LATER = auto()


class Remark(Struct, frozen=True):
    """One thing that a caption should say about a ``subject``, once the step with the index ``step`` is shown.

    It comes from an ``episode``, or else from that step. Remarks on one topic with different ``variant`` stay apart.
    """

    topic: Topic
    step: int
    subject: str = ""
    episode: Episode | None = None
    variant: object = None


AT_ONCE = frozenset(
    {
        Topic.RECORDED,
        Topic.FAILURE,
        Topic.REPAIRED,
        Topic.SWITCHED_OFF,
        Topic.HEARTBEATS_MISSED,
        Topic.DOWN_WITH_NODE,
        Topic.TURNED_OFF,
        Topic.DOWN,
        Topic.SHUTDOWN_CUT_SHORT,
        Topic.FROZEN,
        Topic.PAUSED_IN_ISOLATION,
        Topic.CUT_OFF,
    }
)
"""Harm is narrated at its instant. The other topics are gathered until an action begins or a part goes down."""

RULES: dict[Topic, Message] = {
    Topic.NODE_PAUSED: msg("A paused node keeps its vote, but accepts no roles."),
    Topic.HEARTBEATS_MISSED: msg("A node counts as lost only after several missed heartbeats in a row."),
    Topic.NODES_AWAITED: msg("A lost node gets time to return, so that a short interruption restarts nothing."),
    Topic.QUARANTINED: msg("A node that drops out repeatedly is kept out for a while."),
    Topic.POOL_OFFLINE: msg("A pool needs a majority of its drives, and a running cluster."),
    Topic.POOL_BEHIND: msg("A mirror works on with its other copies, as long as the pool has enough of them."),
    Topic.REPLICATION_STOPS: msg("While replication is stopped, any new write exists on one side only."),
    Topic.REPLICAS_OUTDATED: msg("A failover loses whatever has not reached the replica."),
    Topic.IO_HELD: msg("Arrays that lose contact must agree which of them continues."),
    Topic.PATH_FAILOVER: msg("Multipath I/O retries on a path that is left."),
    Topic.SERVED_ALONE: msg("Mirrored arrays that are apart must never both take writes."),
    Topic.WRITABLE: msg("Only one copy of a replicated volume takes writes."),
    Topic.SPLIT: msg("Copies that are written separately cannot be merged."),
    Topic.DATA_LOST: msg("What has not reached a copy is gone once that copy takes over."),
    Topic.VOLUME_SWITCH: msg("A replicated volume goes offline briefly to change its direction."),
    Topic.VOLUME_OWNER: msg("The owner of a shared volume only coordinates it."),
    Topic.REDIRECTED: msg("A node without its own path to a shared volume uses that of another node."),
    Topic.COPIES_CURRENT: msg("A second copy protects only once it has caught up."),
    Topic.COPYING: msg("A second copy protects only once it has caught up."),
    Topic.POOL_REPAIRED: msg("A pool repairs itself in the background."),
}
RULES_FOR_VMS: dict[Topic, Message] = {
    Topic.DOWN_WITH_NODE: msg("A VM's memory is lost with its node."),
    Topic.TURNED_OFF: msg("A node outside the majority must stop its VMs, so that none runs twice."),
    Topic.SHUT_DOWN_FOR_FAILOVER: msg(
        "Memory is not replicated, so a VM cannot move to the other cluster while it runs."
    ),
    Topic.SAVED: msg("Where memory is short, VMs of higher priority come first."),
    Topic.FROZEN: msg("A guest waits for its disk, and continues if that returns in time."),
    Topic.PAUSED_IN_ISOLATION: msg("A node outside the majority may not write to shared volumes."),
    Topic.CUT_OFF: msg("A VM without a network runs on, but serves nobody."),
    Topic.LIVE_MIGRATED: msg("A VM keeps running while its memory is copied, and pauses only for the handover."),
    Topic.MOVED: msg("A VM that is not live migrated is unavailable while it moves."),
    Topic.REPLICATION_REVERSED: msg("Each VM sends its last changes first, so no data is lost."),
    Topic.RESTARTED: msg("The guest operating system starts from its disk; what was in memory is gone."),
    Topic.REPLICAS_STARTED: msg("A replica is a separate copy, which is off until a failover."),
}
"""The rules that do not hold for other roles."""


class FilmPhase(StrEnum):
    """The phases of the timeline that are not the engine's. The values differ from those of ``Phase``."""

    FAILURE = "failure"
    REPAIR = "repair"
    POWER_OFF = "power-off"
    POWER_ON = "power-on"
    WAIT = "wait"
    IO_PAUSE = "io-pause"
    DETECTION = "detection"
    QUORUM = "quorum"
    WAITING = "waiting"
    ADMINISTRATOR = "administrator"
    TEST = "test"
    START = "start"
    RECOVERY = "recovery"
    SHUTDOWN = "shutdown"
    ADDRESSES = "addresses"


PHASES: dict[Topic, FilmPhase] = {
    Topic.FAILURE: FilmPhase.FAILURE,
    Topic.REPAIRED: FilmPhase.REPAIR,
    Topic.SWITCHED_OFF: FilmPhase.POWER_OFF,
    Topic.SWITCHED_ON: FilmPhase.POWER_ON,
    Topic.HEARTBEATS_MISSED: FilmPhase.DETECTION,
    Topic.VOTE_COUNT: FilmPhase.QUORUM,
    Topic.NODES_AWAITED: FilmPhase.WAITING,
    Topic.SHUT_DOWN: FilmPhase.SHUTDOWN,
    Topic.SHUT_DOWN_FOR_FAILOVER: FilmPhase.SHUTDOWN,
    Topic.IO_HELD: FilmPhase.IO_PAUSE,
    Topic.PATH_FAILOVER: FilmPhase.IO_PAUSE,
    Topic.PROMOTED: FilmPhase.ADMINISTRATOR,
    Topic.WRITABLE: FilmPhase.RECOVERY,
    Topic.RESTARTED: FilmPhase.START,
    Topic.STARTED: FilmPhase.START,
    Topic.REPLICAS_STARTED: FilmPhase.START,
    Topic.RESTORED: FilmPhase.START,
    Topic.AWAITING_CLIENTS: FilmPhase.ADDRESSES,
    Topic.CONTINUING: FilmPhase.RECOVERY,
    Topic.RESYNC_REQUESTED: FilmPhase.ADMINISTRATOR,
    Topic.LATER: FilmPhase.WAIT,
}
"""The topics that begin a phase."""
IN_PHASES_OF_THE_ENGINE = frozenset(
    {
        Topic.MIGRATION_STAGE,
        Topic.NODE_PAUSED,
        Topic.NODE_RESUMED,
        Topic.LIVE_MIGRATED,
        Topic.MOVED,
        Topic.MOVING,
        Topic.VOLUME_SWITCH,
        Topic.VOLUME_OWNER,
        Topic.COPIES_CURRENT,
        Topic.POOL_REPAIRED,
        Topic.REPLICAS_CURRENT,
    }
)
"""The engine's phases narrate a move or a copy in order. Any other topic continues the phase before it."""
