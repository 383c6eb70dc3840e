"""Step explanations for two clusters. A step about many VMs is narrated once for all of them."""

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, two_digits
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.state import ReplicaState
from designer.engine.kernel.step_kind import StepKind
from designer.resilience.cluster.host_fit import Misfit

REPLICA_SOURCES = _OVERVIEW, _FAILOVER, _RESYNC = "S270", "S271", "S274"

CANCELLED = msg("an administrator requested it")
LINK_TOO_SLOW = msg("the link cannot keep up with the changes")
NO_FAILBACK = msg("a failback stays within a cluster; only a planned failover moves VMs between the sites")
NO_EVACUATION = msg("each site is a cluster of its own; only a planned failover moves VMs between the sites")
ALL_FROM_BACKUP = msg("all replicated VMs are in tiers that are restored from backup")
NOT_CURRENT = msg("a failure has interrupted replication")
NO_PATH = msg("no link carries replication, so the standby site has no replicas")
NOTHING_DOWN = msg("no replicated VM is down")
NOTHING_REPLICATED = msg("no running VM is replicated")
RESYNC_DUE = msg("VMs have gone down and must be resynchronized first")
SUBNET_IN_USE = msg("moving the subnet would cut off the VMs that still run")
VMS_DOWN = msg("some replicated VMs are down")
BUSY = msg("another operation is in progress")
CATCHING_UP = msg("the replicas have not caught up yet")
FAILOVER_RUNS = msg("a failover is in progress")
FAILOVER_BEGUN = msg("a failover that has begun is not cancelled")
ONLY_BACKUP_DOWN = msg("the VMs that are down are in tiers that are restored from backup")
NO_REPLICA = msg("the VMs that failed over have no replica until replication is reversed")
NOT_COPIED = msg("the initial replication has not finished")
NOTHING_TO_REVERSE = msg("no VM has failed over")
RESYNC_AWAITED = msg("restarted VMs must be resynchronized first, which starts between 18:30 and 06:00")
HOST_UNUSABLE = msg("a VM that is off needs its host and its disks to send its last changes")
WOULD_RUN_TWICE = msg(
    "the VMs still run, cut off from their replicas; a real failover would start those too, and that split brain is "
    "not simulated"
)


class Direction(Struct, frozen=True):
    """The reasons that name the site which receives the changes."""

    is_return: bool
    link_down: Message
    cannot_start: Message
    cannot_receive: Message
    misfits: dict[Misfit, Message]


TO_STANDBY = Direction(
    is_return=False,
    link_down=msg("the link to the standby site is down"),
    cannot_start=msg("the standby site cannot start the replicas"),
    cannot_receive=msg("the standby site cannot receive the replicas"),
    misfits={
        Misfit.MEMORY: msg("the standby site has no memory for them"),
        Misfit.PROCESSORS: msg("the standby servers have too few logical processors"),
        Misfit.VERSION: msg("the standby servers do not accept the VM configuration version"),
    },
)
TO_PRIMARY = Direction(
    is_return=True,
    link_down=msg("the link to the primary site is down"),
    cannot_start=msg("the primary site cannot start the replicas"),
    cannot_receive=msg("the primary site cannot receive the replicas"),
    misfits={
        Misfit.MEMORY: msg("the primary site has no memory for them"),
        Misfit.PROCESSORS: msg("the primary servers have too few logical processors"),
        Misfit.VERSION: msg("the primary servers do not accept the VM configuration version"),
    },
)


def single_host(node: str) -> Message:
    return msg("{node} is a single host, without a cluster", node=node)


def other_cluster(node: str) -> Message:
    return msg("{node} belongs to the other cluster; only a planned failover moves VMs between the sites", node=node)


def backlog_text(gb: float) -> Message:
    if (mb := two_digits(gb * 1000)).value < 1000:
        return msg("{value}\u00a0MB", value=mb)
    return msg("{value}\u00a0GB", value=two_digits(gb))


def lost_text(lost_us: int | None) -> Message:
    """Say what an unplanned failover loses."""
    if lost_us is None:
        return msg("The link never kept up, so the data loss has no bound.")
    if not lost_us:
        return msg("No data was lost.")
    return msg("Up to {time} of changes are lost.", time=duration_text(lost_us))


def replica_warnings(replica: ReplicaState | None) -> tuple[Message, ...]:
    """Say where Windows would have acted otherwise than the simulation."""
    if replica is None:
        return ()
    full, stale = len(replica.full_volumes), len(replica.never_resynchronized)
    pause = msg_n(
        "Warning: the replication logs filled {n} volume. Its VMs would pause, which is not simulated.",
        "Warning: the replication logs filled {n} volumes. Their VMs would pause, which is not simulated.",
        full,
    )
    resync = msg_n(
        "Warning: the data loss of {n} VM counts from its crash. A completed off-peak resynchronization would reduce "
        "it, but is not simulated.",
        "Warning: the data loss of {n} VMs counts from their crash. A completed off-peak resynchronization would "
        "reduce it, but is not simulated.",
        stale,
    )
    return tuple(text for count, text in ((full, pause), (stale, resync)) if count)


def explain_slow_link(count: int, link_mbit: float) -> Narration:
    return Narration(
        msg_n("Replication of {n} VM falls behind", "Replication of {n} VMs falls behind", count),
        msg("The remaining {rate}\u00a0Mbit/s cannot keep up with the changes.", rate=two_digits(link_mbit)),
        msg("The replicas would stay within one interval of the VMs."),
        "assumed",
        StepKind.REPLICA_BEHIND,
    )


def explain_backlog_begins(count: int, limit_us: int, filling: Message | None) -> Narration:
    backlog = msg(
        "The VMs keep running and log their changes. After about {limit}, they would need a resynchronization.",
        limit=duration_text(limit_us),
    )
    return Narration(
        msg_n("Replication of {n} VM stops", "Replication of {n} VMs stops", count),
        sentences(backlog, filling),
        msg("The replicas would stay within one interval of the VMs."),
        f"{_RESYNC}; assumed",
        StepKind.REPLICA_BEHIND,
    )


def explain_replicas_age(count: int, product: Message | str) -> Narration:
    return Narration(
        msg_n("Replication of {n} VM stops", "Replication of {n} VMs stops", count),
        msg("The VMs keep running. {product} is assumed to catch up after an outage of any length.", product=product),
        msg("The replicas would stay within one interval of the VMs."),
        "assumed",
        StepKind.REPLICA_BEHIND,
    )


def explain_backlog(passed_us: int, gb: float) -> Narration:
    return Narration(
        msg("The backlog passes {size} after {time}", time=duration_text(passed_us), size=backlog_text(gb)),
        msg("If the site of these VMs were lost now, these changes would be lost too."),
        msg("The replicas would stay within one interval of the VMs."),
        f"{_OVERVIEW}; assumed",
        StepKind.REPLICA_BACKLOG,
    )


def explain_log_limit(passed_us: int, gb: float, filling: Message | None) -> Narration:
    return Narration(
        msg(
            "After {time}, the unsent changes reach their limit of {size}",
            time=duration_text(passed_us),
            size=backlog_text(gb),
        ),
        sentences(
            msg("A VM whose replication log reaches half the size of its disks must be resynchronized."), filling
        ),
        msg("The logs would fill the VMs' volumes."),
        _RESYNC,
        StepKind.REPLICA_LOG_FULL,
    )


def explain_catching_up(gb: float, time_us: int) -> Narration:
    return Narration(
        msg("The backlog of {size} is sent", size=backlog_text(gb)),
        msg("At the present rate, this takes about {time}.", time=duration_text(time_us)),
        msg("The replicas would stay behind."),
        f"{_OVERVIEW}; assumed",
        StepKind.REPLICA_CATCHING_UP,
    )


def explain_resync(gb: float, time_us: int) -> Narration:
    return Narration(
        msg("An administrator resynchronizes the replicas"),
        msg(
            "The disks are compared block by block. Sending the {size} that differ takes at least {time}.",
            size=backlog_text(gb),
            time=duration_text(time_us),
        ),
        msg("The resynchronization would wait for its off-peak window."),
        f"{_RESYNC}; assumed",
        StepKind.REPLICA_RESYNC_STARTED,
    )


def explain_off_peak_resync(gb: float, time_us: int) -> Narration:
    return Narration(
        msg("The replicas are resynchronized in the off-peak window"),
        msg(
            "The disks are compared block by block. Sending the {size} that differ takes at least {time}.",
            size=backlog_text(gb),
            time=duration_text(time_us),
        ),
        msg("The restarted VMs would stay unprotected."),
        f"{_RESYNC}; assumed",
        StepKind.REPLICA_RESYNC_STARTED,
    )


def explain_backlog_stands(gb: float) -> Narration:
    return Narration(
        msg("The backlog stays at {size}", size=backlog_text(gb)),
        msg("Its VMs are not running, so they neither write nor send changes."),
        msg("The replicas would stay within one interval of the VMs."),
        "assumed",
        StepKind.REPLICA_BACKLOG,
    )


def explain_reversed_already() -> Narration:
    return Narration(
        msg("Replication is reversed already"),
        msg("It is reversed only once: by a planned failover itself, or by hand after an unplanned one."),
        msg("The VM would run without a replica."),
        _FAILOVER,
        StepKind.REPLICA_REVERSE_REQUESTED,
    )


def explain_reverse_request(count: int, site: str) -> Narration:
    return Narration(
        msg_n(
            "An administrator reverses the direction in which {n} VM is copied",
            "An administrator reverses the direction in which {n} VMs are copied",
            count,
        ),
        msg("With reverse replication, the old copies at {site} become replicas, and will be overwritten.", site=site),
        msg("The VM would run without a replica."),
        _FAILOVER,
        StepKind.REPLICA_REVERSE_REQUESTED,
    )


def explain_initial_copy(count: int, gb: float, time_us: int) -> Narration:
    size, time = backlog_text(gb), duration_text(time_us)
    what = msg_n(
        "A full copy of {n} VM begins, with {size} to send",
        "A full copy of {n} VMs begins, with {size} to send",
        count,
        size=size,
    )
    why = msg("This initial replication is assumed to send the whole disks, which takes at least {time}.", time=time)
    otherwise = msg("The VMs would stay unprotected.")
    return Narration(what, why, otherwise, f"{_FAILOVER}; assumed", StepKind.REPLICA_COPY_STARTED)


def explain_initial_copy_pauses(gb: float) -> Narration:
    return Narration(
        msg("The initial replication stops with {size} left", size=backlog_text(gb)),
        msg("It is assumed to go on from there once the VMs reach their replicas again."),
        msg("The VMs would stay unprotected."),
        "assumed",
        StepKind.REPLICA_BEHIND,
    )


def explain_initial_copy_done(count: int) -> Narration:
    return Narration(
        msg_n("{n} VM is protected again", "{n} VMs are protected again", count),
        msg("Changes are sent at every interval again."),
        msg("The VMs would stay unprotected."),
        _OVERVIEW,
        StepKind.REPLICA_CAUGHT_UP,
    )


def explain_never_catching_up() -> Narration:
    return Narration(
        msg("The replicas never catch up"),
        msg("The VMs write more than the link carries."),
        msg("A faster link would clear the backlog."),
        "assumed",
        StepKind.REPLICA_BACKLOG,
    )


def explain_caught_up() -> Narration:
    return Narration(
        msg("Replication has caught up"),
        msg("Changes are sent at every interval again."),
        msg("The replicas would stay behind."),
        _OVERVIEW,
        StepKind.REPLICA_CAUGHT_UP,
    )


def explain_resync_due(count: int) -> Narration:
    return Narration(
        msg_n("{n} restarted VM is unprotected", "{n} restarted VMs are unprotected", count),
        msg("After a crash, nothing is replicated until a resynchronization, which waits for its off-peak window."),
        msg("The replica would miss the last writes before the crash."),
        _RESYNC,
        StepKind.REPLICA_RESYNC_DUE,
    )


def explain_failover_needed(count: int) -> Narration:
    return Narration(
        msg_n(
            "{n} VM waits for an administrator to start its copy",
            "{n} VMs wait for an administrator to start their copies",
            count,
        ),
        msg("The failover to a replica at the other site is never automatic."),
        msg("After a link failure, the same VM could run at both sites."),
        _OVERVIEW,
        StepKind.FAILOVER_NEEDED,
    )


def explain_failover(count: int, site: str, lost_us: int | None) -> Narration:
    what = msg_n(
        "An administrator switches {n} VM over to {site}",
        "An administrator switches {n} VMs over to {site}",
        count,
        site=site,
    )
    otherwise = msg("The VMs would stay down until their site is repaired.")
    return Narration(what, lost_text(lost_us), otherwise, f"{_FAILOVER}; assumed", StepKind.FAILOVER_STARTED)


def explain_failover_rejected(reason: Message) -> Narration:
    return Narration(
        msg("Nothing is failed over: {reason}", reason=reason),
        msg("A failover needs a VM that is down, and its replica at a site with quorum and storage."),
        msg("The same VM could run at both sites."),
        _FAILOVER,
        StepKind.OPERATION_REJECTED,
    )


def explain_misfit(misfit: Misfit, count: int, site: str, direction: Direction) -> Narration:
    if misfit is not Misfit.MEMORY:
        reason = direction.misfits[misfit]
        what = msg_n("{n} replica cannot start: {reason}", "{n} replicas cannot start: {reason}", count, reason=reason)
        why = msg("A host needs a logical processor for each vCPU of a VM, and must accept its configuration version.")
        return Narration(what, why, msg("Hyper-V would refuse the start."), "S420, S421", StepKind.VM_STAYS_OFF)
    return Narration(
        msg_n(
            "{n} VM cannot start at {site} for lack of memory",
            "{n} VMs cannot start at {site} for lack of memory",
            count,
            site=site,
        ),
        msg("VMs start in order of priority until the memory is used up."),
        msg("The servers would be overcommitted."),
        "assumed",
        StepKind.VM_STAYS_OFF,
    )


def explain_old_copies(count: int, direction: Direction) -> Narration:
    text = msg_n(
        "{n} old copy is kept off at the primary site", "{n} old copies are kept off at the primary site", count
    )
    if direction.is_return:
        text = msg_n(
            "{n} old copy is kept off at the standby site", "{n} old copies are kept off at the standby site", count
        )
    return Narration(
        text,
        msg("An administrator must keep them off, and then reverse replication to protect the VMs again."),
        msg("The same VM could run at both sites."),
        _FAILOVER,
        StepKind.OLD_COPIES_KEPT_OFF,
    )


def explain_planned_failover(count: int, site: str, pace: Message) -> Narration:
    what = msg_n(
        "A planned move of {n} VM to {site} begins",
        "A planned move of {n} VMs to {site} begins",
        count,
        site=site,
    )
    why = sentences(pace, msg("A VM's downtime lasts from its shutdown until users can reach it at the other site."))
    otherwise = msg("The VMs would stay where they are.")
    return Narration(what, why, otherwise, _FAILOVER, StepKind.PLANNED_FAILOVER_STARTED)


def explain_planned_refusal(reason: Message) -> Narration:
    return Narration(
        msg("The planned failover is refused: {reason}", reason=reason),
        msg("It must send the last changes to a current replica, so that no data is lost."),
        msg("Data would be lost."),
        f"{_FAILOVER}, {_RESYNC}",
        StepKind.MOVE_REFUSED,
    )


def explain_left_behind(count: int, reason: Message, direction: Direction) -> Narration:
    text = msg_n(
        "{n} VM stays at the primary site: {reason}", "{n} VMs stay at the primary site: {reason}", count, reason=reason
    )
    if direction.is_return:
        text = msg_n(
            "{n} VM stays at the standby site: {reason}",
            "{n} VMs stay at the standby site: {reason}",
            count,
            reason=reason,
        )
    return Narration(
        text,
        msg("The planned failover had not begun for them."),
        msg("They would be shut down needlessly."),
        _FAILOVER,
        StepKind.MOVE_CANCELLED,
    )


def explain_turned_back(vm: str) -> Narration:
    return Narration(
        msg("The planned failover of {vm} fails", vm=vm),
        msg("It must send the last changes to a current replica, so that no data is lost."),
        msg("Data would be lost."),
        _FAILOVER,
        StepKind.MOVE_FAILED,
    )


def explain_not_reached(vm: str) -> Narration:
    return Narration(
        msg("The planned failover of {vm} fails", vm=vm),
        msg("It was handed over, but the other cluster has lost it before its clients reached it."),
        msg("It would serve its clients from the other site."),
        _FAILOVER,
        StepKind.MOVE_FAILED,
    )


def explain_guest_shutdown(vm: str) -> Narration:
    return Narration(
        msg("{vm} shuts down", vm=vm),
        msg("Memory is not replicated, so a VM cannot move to the other cluster while it runs."),
        msg("It would go on changing its disks."),
        _FAILOVER,
        StepKind.VM_SHUT_DOWN,
    )


def explain_last_changes(vm: str) -> Narration:
    return Narration(
        msg("The last changes of {vm} are sent", vm=vm),
        msg("Once they have arrived, the replica equals the VM."),
        msg("Data would be lost."),
        f"{_FAILOVER}; assumed",
        StepKind.PENDING_WRITES_SENT,
    )


def explain_reversal(vm: str, direction: Direction) -> Narration:
    what = msg("Replication of {vm} is reversed", vm=vm)
    if direction.is_return:
        why = msg("The copy at the standby site becomes the replica again, and cannot be started.")
    else:
        why = msg("The copy at the primary site becomes the replica, and cannot be started.")
    otherwise = msg("The VM would run without a replica.")
    return Narration(what, why, otherwise, f"{_FAILOVER}; assumed", StepKind.REPLICATION_REVERSED)


def explain_host_unusable(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} cannot start on {node}", vm=vm, node=node),
        msg("The server is down or paused, or lacks storage or memory."),
        msg("It would boot there."),
        "assumed",
        StepKind.RESTART_ABORTED,
    )


def explain_new_address(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} runs on {node} with a new IP address", vm=vm, node=node),
        msg("Clients reach it once DNS and their caches have the new address."),
        msg("In a stretched subnet, it would be reachable at once."),
        "assumed",
        StepKind.VM_RUNNING,
    )


def explain_kept_address(vm: str, node: str) -> Narration:
    return Narration(
        msg("{vm} runs on {node} and waits for its subnet", vm=vm, node=node),
        msg("The subnet moves as a whole, after the last VM has booted."),
        msg("In a stretched subnet, it would be reachable at once."),
        "S440",
        StepKind.VM_RUNNING,
    )


def explain_reachable(vm: str, outage_us: int, *, moves_subnet: bool = False) -> Narration:
    what = msg("Clients reach {vm} after {time} of downtime", vm=vm, time=duration_text(outage_us))
    if moves_subnet:
        why = msg("Its subnet is now routed to this site.")
    else:
        why = msg("DNS and the clients' caches have its new address.")
    return Narration(what, why, msg("Clients would still try the old site."), "assumed", StepKind.VM_RECONNECTED)
