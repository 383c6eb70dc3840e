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
    LINK_DEGRADED = auto()
    LINK_RESTORED = auto()
    SWITCHED_OFF = auto()
    SWITCHED_ON = auto()
    NODE_PAUSED = auto()
    NODE_RESUMED = auto()
    MIGRATION_STAGE = auto()
    UNCONVERGED = auto()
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
    MIGRATED_UNCONVERGED = auto()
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
    RESUME_AWAITED = auto()
    BACK_AFTER_UNCONVERGED = auto()
    SESSIONS_DROPPED = auto()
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
        Topic.LINK_DEGRADED,
        Topic.LINK_RESTORED,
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
    Topic.NODE_PAUSED: msg("Windows shows the server as Paused. It keeps its vote, but accepts no VMs or other roles."),
    Topic.NODE_RESUMED: msg(
        "A resumed server accepts VMs again. The VMs that were drained from it return if they can."
    ),
    Topic.HEARTBEATS_MISSED: msg(
        "Servers exchange heartbeats. A server counts as lost only when several in a row are missing."
    ),
    Topic.HEARTBEATS_BACK: msg(
        "A server stays in the cluster if its heartbeats return before the threshold is reached."
    ),
    Topic.NODES_AWAITED: msg(
        "The cluster gives a lost server time to return, so that a brief outage does not restart its VMs."
    ),
    Topic.QUARANTINED: msg("A server that drops out repeatedly is kept out for a while."),
    Topic.POOL_OFFLINE: msg(
        "A storage pool goes offline without a majority of its drives, or without a running cluster."
    ),
    Topic.POOL_BEHIND: msg("The storage pool is degraded. It keeps working as long as enough other copies are left."),
    Topic.REPLICATION_STOPS: msg("While replication is stopped, new data exists at one site only."),
    Topic.REPLICAS_OUTDATED: msg("A failover would lose all changes that have not reached the replica."),
    Topic.IO_HELD: msg("Arrays that lose contact hold all I/O until it is decided which of them continues."),
    Topic.SERVED_ALONE: msg("If both arrays took writes without contact, their copies would differ (split brain)."),
    Topic.PROMOTED: msg("The copy on this array becomes writable. Any changes that had not reached it are lost."),
    Topic.WRITABLE: msg("In a storage failover, the other copy of a volume becomes the writable one."),
    Topic.SPLIT: msg("The pair is split. Copies that are written separately cannot be merged later."),
    Topic.DATA_LOST: msg("Changes that were not replicated are gone once the other copy takes over."),
    Topic.VOLUME_SWITCH: msg("A replicated volume goes offline briefly when it switches to the other site."),
    Topic.VOLUME_OWNER: msg("The owner server of a Cluster Shared Volume only coordinates the access to it."),
    Topic.DIRECT: msg("Access to the Cluster Shared Volume is no longer redirected through another server."),
    Topic.RESYNC_REQUESTED: msg("Replication is resumed, and a resynchronization brings the other copy up to date."),
    Topic.COPIES_CURRENT: msg("A copy protects the data only once its resynchronization is complete."),
    Topic.COPYING: msg("A copy protects the data only once its resynchronization is complete."),
    Topic.POOL_REPAIRED: msg("Storage Spaces Direct repairs its pool in the background."),
}
RULES_FOR_VMS: dict[Topic, Message] = {
    Topic.DOWN_WITH_NODE: msg("For a VM, the loss of its server is like a power cut: what was in memory is gone."),
    Topic.TURNED_OFF: msg("A server without quorum must stop its VMs, so that none runs twice (split brain)."),
    Topic.SHUT_DOWN_FOR_FAILOVER: msg(
        "Memory is not replicated, so a VM cannot move to the other cluster while it runs."
    ),
    Topic.SAVED: msg("When memory is short, the cluster saves the state of VMs with a lower priority."),
    Topic.FROZEN: msg("A VM that cannot reach its disks waits for them, and continues if they return in time."),
    Topic.PAUSED_IN_ISOLATION: msg(
        "A server without quorum is isolated, and may not write to the Cluster Shared Volumes."
    ),
    Topic.CUT_OFF: msg("A VM keeps running when its server loses the client network."),
    Topic.LIVE_MIGRATED: msg("In a live migration, a VM keeps running while its memory is copied."),
    Topic.MOVED: msg("A VM that is not live migrated is unavailable while it moves."),
    Topic.REPLICATION_REVERSED: msg(
        "Replication is reversed. Each VM sends its last changes first, so no data is lost."
    ),
    Topic.RESTARTED: msg("This is a restart, not a live migration: the operating system boots from its disk."),
    Topic.STARTED: msg("The operating system boots from its disk."),
    Topic.REPLICAS_STARTED: msg("The replica is a separate copy of the VM, which stays off until a failover."),
    Topic.RESTORED: msg("Hyper-V reads the saved state back into memory, so the VM does not restart."),
    Topic.RUNNING_AGAIN: msg("This does not include the time that the applications need to start."),
    Topic.CONTINUING: msg("A VM that has kept its memory goes on from where it stopped."),
}
"""The rules that do not hold for other roles."""


class FilmPhase(StrEnum):
    """The phases of the timeline that are not the engine's. The values differ from those of ``Phase``."""

    FAILURE = "failure"
    DEGRADATION = "degradation"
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
    Topic.LINK_DEGRADED: FilmPhase.DEGRADATION,
    Topic.LINK_RESTORED: FilmPhase.REPAIR,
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
        Topic.UNCONVERGED,
        Topic.MIGRATED_UNCONVERGED,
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
