"""The sentences for each transition of a pair. ``source`` and ``target`` are its two stores before the transition."""

from collections.abc import Mapping

from msgspec.structs import replace

from designer.base.texts import msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.step_kind import StepKind

STALE_COPY_RULE = msg("Hosts use the copy that is writable. The other one is never treated as current until a resync.")

TRANSITIONS = {
    PairTrigger.SEPARATE: Narration(
        msg("{pair}: {source} and {target} have lost connectivity"),
        msg("Replication needs both arrays, and a path between them."),
        msg("Writes would be acknowledged only once they are on both arrays."),
        "docs/model/storage.md; S26, S32",
        StepKind.REPLICATION_STOPPED,
    ),
    PairTrigger.SUSPEND: Narration(
        msg("{pair}: replication is suspended; the copy on {target} counts as stale"),
        STALE_COPY_RULE,
        msg("A later failure could bring the stale copy online and lose all writes from now on (rolling disaster)."),
        "docs/model/storage.md#decision-table row D7, docs/model/failures.md",
        StepKind.WRITES_UNREPLICATED,
    ),
    PairTrigger.FAIL_OVER: Narration(
        msg("{pair}: {source} is write-disabled, {target} becomes writable"),
        msg("With both arrays connected, the writable side can change without data loss."),
        msg("The disk could not come online on the other side, where the copy is write-disabled."),
        "docs/model/storage.md#decision-table row D3; S30, S34",
        StepKind.STORAGE_FAILOVER,
    ),
    PairTrigger.SWAP: Narration(
        msg("{pair}: replication is reversed and runs from {target} to {source}"),
        msg("Reverse replication protects the pair again as soon as its copies are in sync."),
        msg("The writable copy would stay unprotected."),
        "docs/model/storage.md#decision-table row D3; S31, S35",
        StepKind.REPLICATION_REVERSED,
    ),
    PairTrigger.SYNCHRONIZED: Narration(
        msg("{pair}: the copies are in sync again"),
        msg("All outstanding writes have been copied."),
        msg("Failover to the other site would be impossible, because its copy would be incomplete."),
        "docs/model/storage.md; S26",
        StepKind.IN_SYNC,
    ),
    PairTrigger.TAKE_OVER: Narration(
        msg("{pair}: {target} is made writable without {source}"),
        msg("Without the other side, a copy has only the writes that were replicated before the interruption."),
        msg("The VM would stay down until {source} is back."),
        "docs/model/storage.md#decision-table row D6; S34",
        StepKind.STORAGE_TAKEOVER,
    ),
    PairTrigger.TAKE_OVER_BESIDE: Narration(
        msg("{pair}: {target} is made writable while hosts could still write to {source}"),
        msg(
            "Servers that drop out of the cluster can write for seconds after the link fails; such writes exist only "
            "there."
        ),
        msg(
            "The VM would stay down until the link is restored. The trade-off is a split pair: one side's writes "
            "will be discarded."
        ),
        "docs/model/storage.md#decision-table row D6, docs/model/failures.md",
        StepKind.STORAGE_TAKEOVER,
    ),
    PairTrigger.TAKE_BACK: Narration(
        msg("{pair}: {source} is made writable again without {target}"),
        msg("{target} is unreachable, and no host had written to it yet."),
        msg("The VM would stay down until {target} is back."),
        "docs/model/migration.md, docs/model/storage.md#decision-table row D6; S34",
        StepKind.STORAGE_TAKEOVER,
    ),
    PairTrigger.TAKE_BACK_BESIDE: Narration(
        msg("{pair}: {source} is made writable again while hosts could still write to {target}"),
        msg("{target} is unreachable, and no host had written to it yet."),
        msg("The VM would stay down until the link is restored. The trade-off is a split pair."),
        "docs/model/storage.md#decision-table row D6, docs/model/failures.md",
        StepKind.STORAGE_TAKEOVER,
    ),
    PairTrigger.RESUME: Narration(
        msg("{pair}: replication is resumed from {source} to {target}"),
        msg("Changes since the interruption are copied; the remote copy is unusable until the resync completes."),
        msg("The pair would stay suspended, and the copy would be stale at the next failure."),
        "docs/model/storage.md#decision-table; S34, S62",
        StepKind.RESYNC_STARTED,
    ),
    PairTrigger.UPDATE: Narration(
        msg("{pair}: changes are copied back from {target} to {source}"),
        msg("Only {target} has the writes since the storage failover; {source} is updated from it."),
        msg("{source} would keep the data from the time of the failure."),
        "docs/model/storage.md; S30",
        StepKind.SOURCE_UPDATING,
    ),
    PairTrigger.RETURN: Narration(
        msg("{pair}: {source} becomes the writable side again"),
        msg("A failback copies the changes on {target} to {source}, so that no write is lost."),
        msg("The group could not run on this side."),
        "docs/model/storage.md#decision-table row D10; S30, S34",
        StepKind.STORAGE_FAILBACK,
    ),
    PairTrigger.HALT: Narration(
        msg("{pair}: domino mode makes both sides not ready"),
        msg("In domino mode neither side may continue alone, so the copies cannot diverge."),
        msg("One side could accept writes that are not replicated."),
        "docs/model/storage.md, docs/model/links.md; S32, S35, S59",
        StepKind.DOMINO_HALT,
    ),
    PairTrigger.LINE_BACK: Narration(
        msg("{pair}: the arrays are reconnected, but replication stays suspended"),
        msg(
            "Resync does not start automatically when the link is restored: it needs an administrator or auto "
            "link recovery."
        ),
        msg("A copy is unusable during resync, so an administrator chooses the time."),
        "docs/model/storage.md#decision-table; S34, S62",
        StepKind.LINK_RESTORED,
    ),
    PairTrigger.SPLIT: Narration(
        msg("{pair}: an administrator splits the pair; {source} and {target} are both writable"),
        msg("Each side of a split pair accepts its own writes, so the copies can diverge."),
        msg("The pair would keep replicating."),
        "docs/model/storage.md#decision-table row D8; S30",
        StepKind.PAIR_SPLIT,
    ),
    PairTrigger.CAUGHT_UP: Narration(
        msg("{pair}: the asynchronous copy has caught up"),
        msg("Everything older than two cycles is on both sides."),
        msg("Failover to the other site would be impossible, because its copy would be incomplete."),
        "docs/model/storage.md, docs/model/links.md; S32",
        StepKind.IN_SYNC,
    ),
    PairTrigger.PROMOTE_TARGET: Narration(
        msg("{pair}: an administrator promotes the copy on {target}"),
        msg("The administrator accepts the loss of data that exists only on {source}."),
        msg("The cluster would not choose between the copies."),
        "docs/model/storage.md#decision-table rows D7, D8; S30, S33",
        StepKind.COPY_PROMOTED,
    ),
    PairTrigger.PROMOTE_SOURCE: Narration(
        msg("{pair}: an administrator promotes the copy on {source}"),
        msg("The administrator accepts the loss of data that exists only on {target}."),
        msg("The cluster would not choose between the copies."),
        "docs/model/storage.md#decision-table rows D7, D8; S30, S33",
        StepKind.COPY_PROMOTED,
    ),
}

R1_R2_TRANSITIONS = TRANSITIONS | {
    PairTrigger.SWAP: replace(
        TRANSITIONS[PairTrigger.SWAP],
        text=msg("{pair}: R1 and R2 are swapped, and replication runs from {target} to {source}"),
    ),
}

REPLICA_TRANSITIONS = TRANSITIONS | {
    PairTrigger.SEPARATE: Narration(
        msg("{pair}: Storage Replica stops replicating from {source} to {target}"),
        msg(
            "The servers replicate over SMB. That needs a server with storage at each site, and the links between them."
        ),
        msg("Writes would reach both sites."),
        "docs/model/links.md; S56",
        StepKind.REPLICATION_STOPPED,
    ),
    PairTrigger.FAIL_OVER: Narration(
        msg(
            "{pair}: its disk moves to the other site; the volume on {source} is dismounted and the one on "
            "{target} replaces it"
        ),
        msg("Storage Replica replicates from the site that owns the disk. The log volumes move with it."),
        msg("The disk could not come online at the other site, where its volume is kept dismounted."),
        "docs/model/storage.md#decision-table row D3, docs/model/links.md; S56",
        StepKind.STORAGE_FAILOVER,
    ),
    PairTrigger.SWAP: replace(
        TRANSITIONS[PairTrigger.SWAP],
        text=msg("{pair}: Storage Replica now replicates from {target} to {source}"),
        source="docs/model/links.md; S56",
    ),
    PairTrigger.TAKE_OVER: replace(
        TRANSITIONS[PairTrigger.TAKE_OVER],
        text=msg("{pair}: the volume on {target} comes online without {source}"),
        source="docs/model/storage.md#decision-table row D6, docs/model/links.md; S56",
    ),
}


def explain_transition(
    pair: str, trigger: str, source: str, target: str, *, table: Mapping[PairTrigger, Narration] = R1_R2_TRANSITIONS
) -> Narration:
    return table[PairTrigger(trigger)].naming(pair=pair, source=source, target=target)
