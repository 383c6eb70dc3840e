"""Step explanations for replication pairs: links, resync and manual operations."""

from designer.base.texts import Message, msg
from designer.base.units import KIB_PER_MIB, US_PER_S, memory_text, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.transitions import STALE_COPY_RULE

R1_R2_PROMOTION = msg(
    "This is a storage failover by hand. The R1/R2 roles are swapped only if the other array is reachable."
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


def explain_replica_resume(pair: str) -> Narration:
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
        STALE_COPY_RULE,
        msg("The pair would keep replicating."),
        "docs/model/storage.md#decision-table row D7; S30",
        StepKind.MANUAL_SUSPEND,
    )


def explain_manual_resume(pair: str) -> Narration:
    return Narration(
        msg("An administrator resumes replication of {pair}", pair=pair),
        msg("Replication that does not resume automatically waits for an administrator."),
        msg("The pair state would not change, and the copy would be stale at the next failure."),
        "docs/model/storage.md#decision-table; S34",
        StepKind.MANUAL_RESUME,
    )


def explain_manual_promote(pair: str, array: str, why: Message = R1_R2_PROMOTION) -> Narration:
    return Narration(
        msg("An administrator begins to make the copy of {pair} on {array} writable", pair=pair, array=array),
        why,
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
    """Explain that an asynchronous pair flushes its pending writes before a role swap."""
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


def explain_former_source(volume: str, former: str) -> Narration:
    """Explain that the side which lost quorum becomes the destination when the sites are reconnected."""
    return Narration(
        msg("{volume}: the former source on {former} becomes the destination", volume=volume, former=former),
        msg("The side that kept quorum owns the volume; writes that only the other side has are discarded."),
        msg("The two copies would stay different, and the volume unprotected."),
        "docs/storage/storage-replica.md; S56",
        StepKind.FORMER_SOURCE_DEMOTED,
    )
