"""Step explanations for replication pairs: state transitions, links, resync and manual operations.

S-numbers in a source refer to the list of sources.
"""

from designer.base.texts import Message, msg
from designer.base.units import KIB_PER_MIB, US_PER_S, memory_text, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.step_kind import StepKind

_KINDS = {
    PairTrigger.SEPARATE: StepKind.REPLICATION_STOPPED,
    PairTrigger.SUSPEND: StepKind.WRITES_UNREPLICATED,
    PairTrigger.FAIL_OVER: StepKind.STORAGE_FAILOVER,
    PairTrigger.SWAP: StepKind.REPLICATION_REVERSED,
    PairTrigger.SYNCHRONIZED: StepKind.IN_SYNC,
    PairTrigger.TAKE_OVER: StepKind.STORAGE_TAKEOVER,
    PairTrigger.TAKE_OVER_BESIDE: StepKind.STORAGE_TAKEOVER,
    PairTrigger.TAKE_BACK: StepKind.STORAGE_TAKEOVER,
    PairTrigger.TAKE_BACK_BESIDE: StepKind.STORAGE_TAKEOVER,
    PairTrigger.RESUME: StepKind.RESYNC_STARTED,
    PairTrigger.UPDATE: StepKind.SOURCE_UPDATING,
    PairTrigger.RETURN: StepKind.STORAGE_FAILBACK,
    PairTrigger.HALT: StepKind.DOMINO_HALT,
    PairTrigger.LINE_BACK: StepKind.LINK_RESTORED,
    PairTrigger.SPLIT: StepKind.PAIR_SPLIT,
    PairTrigger.CAUGHT_UP: StepKind.IN_SYNC,
    PairTrigger.PROMOTE_TARGET: StepKind.COPY_PROMOTED,
    PairTrigger.PROMOTE_SOURCE: StepKind.COPY_PROMOTED,
}


def explain_transition(pair: str, trigger: str, source: str, target: str) -> Narration:
    """Explain a pair's transition; ``source`` and ``target`` name the R1 and R2 arrays before it."""
    texts: dict[PairTrigger, tuple[Message, Message, Message, str]] = {
        PairTrigger.SEPARATE: (
            msg("{pair}: {source} and {target} have lost connectivity", pair=pair, source=source, target=target),
            msg("Both arrays are up, but no replication path remains between them."),
            msg("Writes would be acknowledged only once they are on both arrays."),
            "docs/model/storage.md; S26, S32",
        ),
        PairTrigger.SUSPEND: (
            msg(
                "{pair}: the cluster continues writing to {source} only; the copy on {target} becomes stale",
                pair=pair,
                source=source,
                target=target,
            ),
            msg(
                "The VM keeps running with unreplicated writes; this is recorded, so the stale copy is never treated "
                "as current."
            ),
            msg(
                "A later failure would bring the stale copy online and lose all writes from now on (rolling disaster)."
            ),
            "docs/model/storage.md#decision-table row D7, docs/model/failures.md",
        ),
        PairTrigger.FAIL_OVER: (
            msg(
                "{pair}: {source} is write-disabled, {target} becomes writable", pair=pair, source=source, target=target
            ),
            msg("No host is writing and the copies are in sync, so the writable side can change without data loss."),
            msg("The disk could not come online on the other side, where the copy is write-disabled."),
            "docs/model/storage.md#decision-table row D3; S30, S34",
        ),
        PairTrigger.SWAP: (
            msg(
                "{pair}: R1 and R2 are swapped, and replication runs from {target} to {source}",
                pair=pair,
                source=source,
                target=target,
            ),
            msg("The link and both arrays are up, so reverse replication protects the pair immediately."),
            msg("The VM would run on an unprotected copy."),
            "docs/model/storage.md#decision-table row D3; S31, S35",
        ),
        PairTrigger.SYNCHRONIZED: (
            msg("{pair}: the copies are in sync again", pair=pair),
            msg("All outstanding writes have been copied."),
            msg("Failover to the other array would be impossible, because its copy would be incomplete."),
            "docs/model/storage.md; S26",
        ),
        PairTrigger.TAKE_OVER: (
            msg("{pair}: {target} is made writable without {source}", pair=pair, source=source, target=target),
            msg(
                "The other array is unreachable, and the pair was Synchronized until then: no acknowledged write is "
                "missing."
            ),
            msg("The VM would stay down until the other array is back."),
            "docs/model/storage.md#decision-table row D6; S34",
        ),
        PairTrigger.TAKE_OVER_BESIDE: (
            msg(
                "{pair}: {target} is made writable while hosts could still write to {source}",
                pair=pair,
                source=source,
                target=target,
            ),
            msg(
                "The nodes on the other side dropped out of the cluster but kept writing for seconds after the link "
                "failed; those writes exist only there."
            ),
            msg(
                "The VM would stay down until the link is restored. The trade-off is a split pair: one side's writes "
                "will be discarded."
            ),
            "docs/model/storage.md#decision-table row D6, docs/model/failures.md",
        ),
        PairTrigger.TAKE_BACK: (
            msg("{pair}: {source} is made writable again without {target}", pair=pair, source=source, target=target),
            msg("{target} has failed before any host wrote to it: no data is missing.", target=target),
            msg("The VM would stay down until the other array is back."),
            "docs/model/migration.md, docs/model/storage.md#decision-table row D6; S34",
        ),
        PairTrigger.TAKE_BACK_BESIDE: (
            msg(
                "{pair}: {source} is made writable again while hosts could still write to {target}",
                pair=pair,
                source=source,
                target=target,
            ),
            msg("{target} is unreachable, and no host had written to it yet.", target=target),
            msg("The VM would stay down until the link is restored. The trade-off is a split pair."),
            "docs/model/storage.md#decision-table row D6, docs/model/failures.md",
        ),
        PairTrigger.RESUME: (
            msg("{pair}: replication is resumed from {source} to {target}", pair=pair, source=source, target=target),
            msg("Changes since the interruption are copied; the remote copy is unusable until the resync completes."),
            msg("The pair would stay suspended, and the copy would be stale at the next failure."),
            "docs/model/storage.md#decision-table; S34, S62",
        ),
        PairTrigger.UPDATE: (
            msg("{pair}: changes are copied back from {target} to {source}", pair=pair, source=source, target=target),
            msg("Only R2 has the writes since the storage failover; R1 is updated from it."),
            msg("R1 would keep the data from the time of the failure."),
            "docs/model/storage.md; S30",
        ),
        PairTrigger.RETURN: (
            msg("{pair}: {source} becomes the writable side again", pair=pair, source=source, target=target),
            msg("The group fails back to the R1 side; the changes on R2 are copied."),
            msg("The group could not run on this side."),
            "docs/model/storage.md#decision-table row D10; S30, S34",
        ),
        PairTrigger.HALT: (
            msg("{pair}: domino mode makes both sides not ready", pair=pair, source=source, target=target),
            msg(
                "A write could not be mirrored. In domino mode neither side may continue alone, so the copies cannot "
                "diverge."
            ),
            msg("The VM would keep running with unreplicated writes."),
            "docs/model/storage.md, docs/model/links.md; S32, S35, S59",
        ),
        PairTrigger.LINE_BACK: (
            msg("{pair}: the arrays are reconnected, but replication stays suspended", pair=pair),
            msg(
                "Resync does not start automatically when the link is restored: it needs an administrator or auto "
                "link recovery."
            ),
            msg("A copy is unusable during resync, so an administrator chooses the time."),
            "docs/model/storage.md#decision-table; S34, S62",
        ),
        PairTrigger.SPLIT: (
            msg(
                "{pair}: an administrator splits the pair; {source} and {target} are both writable",
                pair=pair,
                source=source,
                target=target,
            ),
            msg("Each side now accepts its own writes, and the copies diverge."),
            msg("The pair would keep replicating."),
            "docs/model/storage.md#decision-table row D8; S30",
        ),
        PairTrigger.CAUGHT_UP: (
            msg("{pair}: the asynchronous copy has caught up", pair=pair),
            msg("Everything older than two cycles is on both sides."),
            msg("Failover to the other array would be impossible, because its copy would be incomplete."),
            "docs/model/storage.md, docs/model/links.md; S32",
        ),
        PairTrigger.PROMOTE_TARGET: (
            msg("{pair}: an administrator promotes the copy on {target}", pair=pair, target=target),
            msg("The administrator accepts the loss of data that exists only on {source}.", source=source),
            msg("The group would stay down: no automatic choice between the copies is safe."),
            "docs/model/storage.md#decision-table rows D7, D8; S30, S33",
        ),
        PairTrigger.PROMOTE_SOURCE: (
            msg("{pair}: an administrator promotes the copy on {source}", pair=pair, source=source),
            msg("The administrator accepts the loss of data that exists only on {target}.", target=target),
            msg("The group would stay down: no automatic choice between the copies is safe."),
            "docs/model/storage.md#decision-table rows D7, D8; S30, S33",
        ),
    }
    return Narration(*texts[PairTrigger(trigger)], _KINDS[PairTrigger(trigger)])


def explain_replica_transition(pair: str, trigger: str, source: str, target: str) -> Narration:
    """Like :func:`explain_transition`, in Storage Replica's terms where they differ."""
    texts: dict[PairTrigger, tuple[Message, Message, Message, str]] = {
        PairTrigger.FAIL_OVER: (
            msg(
                "{pair}: its disk moves to the other site; the volume on {source} is dismounted and the one on "
                "{target} replaces it",
                pair=pair,
                source=source,
                target=target,
            ),
            msg("Storage Replica replicates from the site that owns the disk. The log volumes move with it."),
            msg("The disk could not come online at the other site, where its volume is kept dismounted."),
            "docs/model/storage.md#decision-table row D3, docs/model/links.md; S56",
        ),
        PairTrigger.SWAP: (
            msg(
                "{pair}: Storage Replica now replicates from {target} to {source}",
                pair=pair,
                source=source,
                target=target,
            ),
            msg("The sites are connected, so reverse replication protects the pair immediately."),
            msg("The VM would run on an unprotected copy."),
            "docs/model/links.md; S56",
        ),
        PairTrigger.TAKE_OVER: (
            msg(
                "{pair}: the volume on {target} comes online without {source}", pair=pair, source=source, target=target
            ),
            msg("The other side has failed and no acknowledged write is missing, so a stretched cluster fails over."),
            msg("The VM would stay down until the other array is back."),
            "docs/model/storage.md#decision-table row D6, docs/model/links.md; S56",
        ),
    }
    parts = texts.get(PairTrigger(trigger))
    return (
        explain_transition(pair, trigger, source, target)
        if parts is None
        else Narration(*parts, _KINDS[PairTrigger(trigger)])
    )


def explain_partition(pair: str, left: str, suspended: str) -> Narration:
    """Explain a partition of an active-active pair; ``left`` is the array that continues."""
    return Narration(
        msg(
            "{pair}: the arrays have lost connectivity; {left} continues, and {suspended} suspends I/O",
            pair=pair,
            left=left,
            suspended=suspended,
        ),
        msg("Only one side may continue: the preferred side or, if a witness confirms its failure, the other."),
        msg("Both sides would accept writes and diverge (split brain)."),
        "docs/model/storage.md#decision-table rows D15, D16; S28, S41",
        StepKind.ARRAYS_SEPARATED,
    )


def explain_stop(pair: str, lost: str, suspended: str) -> Narration:
    """Explain the failure of an active-active pair's preferred array without a mediator."""
    return Narration(
        msg(
            "{pair}: {lost} has failed, and {suspended} suspends I/O because no mediator confirms the failure",
            pair=pair,
            lost=lost,
            suspended=suspended,
        ),
        msg(
            "Without a witness, an array failure looks like a link failure, in which only the preferred side may "
            "continue."
        ),
        msg("A link failure alone would leave both sides accepting writes."),
        "docs/model/storage.md#decision-table row D16; S28, S41",
        StepKind.ARRAYS_SEPARATED,
    )


def explain_automatic_resync(pair: str, product: Message | str = msg("The storage")) -> Narration:  # noqa: B008 - immutable
    """Explain that an active-active product resynchronizes the suspended side without being asked."""
    return Narration(
        msg("{pair}: the arrays are reconnected, and the suspended side is resynchronized", pair=pair),
        msg("{product} resumes replication automatically.", product=product),
        msg("Only one side would be writable until an administrator resumes the other."),
        "docs/model/storage.md; S41",
        StepKind.AUTO_RESUME,
    )


def explain_r1_updated(pair: str, source: str, target: str) -> Narration:
    """Explain that R1 has caught up while hosts still write to R2."""
    return Narration(
        msg("{pair}: {source} has caught up and is ready for failback", pair=pair, source=source),
        msg("Further writes to {target} are copied when the roles are swapped.", target=target),
        msg("The VM would be down for the whole resync during failback."),
        "docs/model/storage.md (R1 Updated); S26, S30",
        StepKind.SOURCE_UPDATED,
    )


def loss_text(array: str, lost: int, time_us: int) -> Message:
    """Describe the data loss: ``lost`` millionths of a KiB, written within ``time_us``."""
    return msg(
        "Data lost: {volume} that existed only on {array}, written within {time}.",
        volume=memory_text(-(-lost // (US_PER_S * KIB_PER_MIB))),
        array=array,
        time=seconds_text(time_us / US_PER_S),
    )


def explain_limbo(pair: str, wait_us: int) -> Narration:
    return Narration(
        msg("{pair}: its link is down; writes wait up to {time}", pair=pair, time=seconds_text(wait_us / US_PER_S)),
        msg("The link limbo period rides out a short link outage, so no resync is needed afterwards."),
        msg("The pair would be partitioned immediately."),
        "docs/model/storage.md; S32",
        StepKind.LINK_LIMBO,
    )


def explain_limbo_end(pair: str) -> Narration:
    return Narration(
        msg("{pair}: its link is restored in time; the pair state is unchanged", pair=pair),
        msg("The outage was shorter than the link limbo period."),
        msg("The pair would have been partitioned and would need a manual resume."),
        "docs/model/storage.md; S32",
        StepKind.LINK_LIMBO_ENDED,
    )


def explain_autolink(pair: str) -> Narration:
    return Narration(
        msg("The link of {pair} is restored; auto link recovery resumes replication", pair=pair),
        msg("Auto link recovery is enabled for this pair."),
        msg("The pair would stay suspended until resumed manually."),
        "docs/model/storage.md; S32, S62",
        StepKind.AUTO_RESUME,
    )


def explain_resumption(pair: str) -> Narration:
    return Narration(
        msg("{pair}: the sites are reconnected, and Storage Replica resumes", pair=pair),
        msg("The source sends the changes in its log, and those that no longer fitted in it."),
        msg("The other site would keep a stale copy, which never comes online automatically."),
        "docs/model/links.md; S56",
        StepKind.AUTO_RESUME,
    )


def explain_resync_interrupted(pair: str, newer: str, older: str, only_there: tuple[int, int]) -> Narration:
    """Explain the failure of the source array during a resync; ``only_there`` is (KiB not copied, their span in µs)."""
    left_kib, time_us = only_there
    return Narration(
        msg(
            "{pair}: {older} lacks {volume} that only {newer} has, written within {time}",
            pair=pair,
            older=older,
            newer=newer,
            volume=memory_text(-(-left_kib // KIB_PER_MIB)),
            time=seconds_text(time_us / US_PER_S, 0),
        ),
        msg("The resync was interrupted: the copy on {older} is partly overwritten and inconsistent.", older=older),
        msg(
            "After a complete resync, hosts could continue on {older}. Now {newer} or a backup is needed.",
            older=older,
            newer=newer,
        ),
        "docs/model/storage.md#decision-table rows D5 and D11",
        StepKind.RESYNC_INTERRUPTED,
    )


def explain_manual_suspend(pair: str, source: str, target: str) -> Narration:
    return Narration(
        msg(
            "{pair}: an administrator suspends replication from {source} to {target}",
            pair=pair,
            source=source,
            target=target,
        ),
        msg(
            "Hosts continue on {source}; this is recorded, so the copy on {target} is never treated as current.",
            source=source,
            target=target,
        ),
        msg("The pair would keep replicating."),
        "docs/model/storage.md#decision-table row D7; S30",
        StepKind.MANUAL_SUSPEND,
    )


def explain_manual_resume(pair: str) -> Narration:
    return Narration(
        msg("An administrator resumes replication of {pair}", pair=pair),
        msg("Resync does not start automatically when the link is restored."),
        msg("The pair state would not change, and the copy would be stale at the next failure."),
        "docs/model/storage.md#decision-table; S34",
        StepKind.MANUAL_RESUME,
    )


def explain_manual_promote(pair: str, array: str) -> Narration:
    return Narration(
        msg("An administrator makes the copy of {pair} on {array} writable", pair=pair, array=array),
        msg("This is a storage failover by hand. The R1/R2 roles are swapped only if the other array is reachable."),
        msg("That copy would stay inaccessible to hosts."),
        "docs/model/storage.md, docs/model/timings.md; S30",
        StepKind.MANUAL_PROMOTION,
    )


def explain_rejection(what: Message, reason: Message) -> Narration:
    """Explain that a manual operation on a pair was rejected."""
    return Narration(
        msg("Not done: {what}", what=what),
        reason,
        msg("The arrays reject operations that the pair state does not allow."),
        "docs/model/storage.md; S30",
        StepKind.OPERATION_REJECTED,
    )


def explain_pending_writes(pair: str, target: str) -> Narration:
    """Explain that an asynchronous pair drains its pending writes before a role swap."""
    return Narration(
        msg("{pair}: pending writes are sent to {target}", pair=pair, target=target),
        msg("The pair is asynchronous, so its copy is up to two cycles behind. Nothing is written to it meanwhile."),
        msg("The VM would lose its most recent writes."),
        "docs/model/storage.md#decision-table row D12, docs/model/links.md; S32",
        StepKind.PENDING_WRITES_SENT,
    )


def explain_copy_back(pair: str, first: str, second: str) -> Narration:
    """Explain the copy of R2's changes to R1 before failback; ``first`` is the R1 array, ``second`` the R2 array."""
    return Narration(
        msg("{pair}: changes on {second} are copied to {first}", pair=pair, first=first, second=second),
        msg("{first} becomes writable again only when it has all acknowledged writes.", first=first),
        msg("The VM would lose the writes it made on the other side."),
        "docs/model/storage.md#decision-table row D10, docs/model/timings.md, docs/model/links.md; S30, S34",
        StepKind.CHANGES_COPIED_BACK,
    )


def explain_running_resync(pair: str, first: str, second: str) -> Narration:
    """Explain a resync that was already running at the start of the simulation."""
    return Narration(
        msg("{pair}: resync from {first} to {second} is in progress", pair=pair, first=first, second=second),
        msg("The resync started earlier; it uses the bandwidth left over by the VMs' writes."),
        msg("The copy on {second} would stay incomplete, and no VM could use it.", second=second),
        "docs/model/storage.md, docs/model/links.md; S26",
        StepKind.RESYNC_RUNNING,
    )


def explain_swap_failed(pair: str, writable: str, other: str) -> Narration:
    return Narration(
        msg("{pair}: the roles are not swapped; {array} continues without a mirror", pair=pair, array=writable),
        msg("The swap failed although the arrays are connected. The copies were in sync, so this one is safe to use."),
        msg("{array} would stay up to date and be available for the next failover.", array=other),
        "docs/model/storage.md#decision-table row D4; S35",
        StepKind.REVERSAL_FAILED,
    )
