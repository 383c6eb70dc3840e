"""Failure outcomes in words, shared by the window and the documents. The codes are for JSON only."""

from collections.abc import Mapping
from enum import StrEnum
from math import inf

from msgspec import Struct

from designer.analysis.caveats import has_synchronous_replica
from designer.analysis.recovery_point import replica_lag_s
from designer.assessment.by_architecture import failure_words_of
from designer.base.texts import Message, msg, msg_in, msg_n, with_aside, with_semicolons
from designer.base.units import duration_text, microseconds
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.labels.role_texts import has_only_vms
from designer.model.tiers import is_from_backup
from designer.resilience.cluster.outcome import WITHOUT_QUORUM, Outcome, notable
from designer.resilience.evaluation.configured_off import configured_off_note, off_as_configured
from designer.resilience.evaluation.single_failures import worse_ending
from designer.resilience.evaluation.summary import Verdict, changes_site, only_of


class Judgement(StrEnum):
    """Absolute rating of a value, independent of other designs."""

    GOOD = "good"
    DOUBTFUL = "doubtful"
    BAD = "bad"


class OutcomeWords(Struct, frozen=True):
    """An outcome's capitalised label, its rating, and the lower-case meaning of its code."""

    label: Message
    tone: Judgement
    meaning: Message


_AUTOMATIC_FAILOVER = msg_in("outcome", "Automatic failover")
_MANUAL_FAILOVER = msg_in("outcome", "Manual failover")
OUTCOME_WORDS: Mapping[Outcome, OutcomeWords] = {
    Outcome.N: OutcomeWords(msg_in("outcome", "No impact"), Judgement.GOOD, msg("no impact")),
    Outcome.L: OutcomeWords(msg_in("outcome", "Automatic restart"), Judgement.GOOD, msg("restart on the same storage")),
    Outcome.X: OutcomeWords(_AUTOMATIC_FAILOVER, Judgement.GOOD, msg("failover to the other site, replication up")),
    Outcome.T: OutcomeWords(
        _AUTOMATIC_FAILOVER, Judgement.GOOD, msg("forced failover to the other site, the other copy unreachable")
    ),
    Outcome.T_SPLIT: OutcomeWords(
        msg_in("outcome", "Split-brain risk"),
        Judgement.DOUBTFUL,
        msg("forced failover to the other site while the isolated servers can still write: risk of split brain"),
    ),
    Outcome.M_X: OutcomeWords(_MANUAL_FAILOVER, Judgement.DOUBTFUL, msg("manual failover, replication up")),
    Outcome.M_T: OutcomeWords(
        _MANUAL_FAILOVER, Judgement.DOUBTFUL, msg("manual forced failover to the other site, replication down")
    ),
    Outcome.Q: OutcomeWords(
        msg_in("outcome", "Manual restart"),
        Judgement.DOUBTFUL,
        msg("quorum is lost; an administrator forces quorum on surviving servers whose storage is writable"),
    ),
    Outcome.QX: OutcomeWords(
        _MANUAL_FAILOVER,
        Judgement.DOUBTFUL,
        msg("quorum is lost; an administrator forces quorum on the surviving servers, replication up"),
    ),
    Outcome.QT: OutcomeWords(
        _MANUAL_FAILOVER,
        Judgement.DOUBTFUL,
        msg("quorum is lost; an administrator forces quorum on the surviving servers, replication down"),
    ),
    Outcome.O: OutcomeWords(msg_in("outcome", "Outage"), Judgement.BAD, msg("outage until repair")),
    Outcome.R: OutcomeWords(
        msg_in("outcome", "Race for the witness"), Judgement.DOUBTFUL, msg("race for the witness: either side may win")
    ),
}
_RESTARTS_ON_SITE = SiteText(msg_in("outcome", "VMs restart on site"), msg_in("outcome", "VMs restart in the rack"))
RESTARTS_ELSEWHERE = SiteText(
    msg_in("outcome", "VMs restart at other site"), msg_in("outcome", "VMs restart in other rack")
)
ASSUMED_LOSS = msg("data loss assumed")
_DATA_LOSS_NOTES = {
    DataLoss.SECONDS: msg("seconds of data lost"),
    DataLoss.SINCE_SUSPEND: msg("unreplicated data lost"),
    DataLoss.POSSIBLE: msg("data may be lost"),
}


class Impact(Struct, frozen=True):
    """A failure's effect in words: a capitalised label and lower-case qualifiers, gravest first.

    ``tone`` rates the outcome alone. The colour to show is that of ``failure_rating``, which also knows the targets.
    """

    label: Message
    tone: Judgement
    notes: tuple[Message, ...] = ()

    @property
    def note(self) -> Message | None:
        """The qualifiers on one line; None without any."""
        return joined(*self.notes)

    @property
    def text(self) -> Message:
        """The label with its qualifiers in parentheses."""
        return self.label if self.note is None else with_aside(self.label, self.note)


def outcome_impact(outcome: Outcome) -> Impact:
    """Describe an outcome without its verdict. Prefer :func:`impact_of`, which knows where the VMs restart."""
    words = OUTCOME_WORDS[outcome]
    return Impact(words.label, words.tone)


def impact_of(design: Design, verdict: Verdict) -> Impact:
    """Describe a verdict. A restart on storage that both sites share is a failover if VMs change site.

    Where a single failed node sends its VMs to the other site, the label says so: their own site is still there.
    """
    if verdict.branches:
        return _race_impact(design, verdict)
    words = OUTCOME_WORDS[verdict.outcome]
    label = words.label
    if is_only_migration(verdict):
        label = msg_in("outcome", "Unreachable until migrated")
    elif verdict.outcome in {Outcome.N, Outcome.O} and planned_off_count(design, verdict) and not verdict.affected:
        label = msg("No restart") if _io_pause_note(verdict) else OUTCOME_WORDS[Outcome.O].label
        return Impact(label, Judgement.DOUBTFUL, _notes(design, verdict))
    elif _io_pause_note(verdict) or _redirection_note(verdict):
        label = msg("No restart")
    elif verdict.outcome is Outcome.L:
        label = _AUTOMATIC_FAILOVER if changes_site(design, verdict) else worded_for(_RESTARTS_ON_SITE, design)
    elif (verdict.outcome is Outcome.Q and changes_site(design, verdict)) or (
        verdict.outcome is Outcome.O and fails_over_in_part(design, verdict)
    ):
        label = _MANUAL_FAILOVER
    if label is _AUTOMATIC_FAILOVER and _is_one_node(verdict.after.down) and changes_site(design, verdict):
        label = worded_for(RESTARTS_ELSEWHERE, design)
    notes = (
        _only_local(design, verdict)
        if verdict.outcome is Outcome.O and label is words.label
        else _notes(design, verdict)
    )
    return Impact(label, Judgement.BAD if verdict.not_started else words.tone, notes)


def _is_one_node(down: Down) -> bool:
    """Whether one node has failed, and neither a site nor its storage or connections."""
    return len(down.nodes) == 1 and not (down.sites or down.arrays or down.fabrics or down.links or down.switches)


def _only_local(design: Design, verdict: Verdict) -> tuple[Message, ...]:
    """Qualify an outage that hits only VMs which their tier keeps at one site, and say what the others suffer."""
    off_ids = {vm.vm for vm in verdict.affected if vm.outcome is Outcome.O}
    if not off_ids or not all(design.vm(vm_id).kept_local for vm_id in off_ids):
        return ()
    others = only_of(verdict, {vm.vm for vm in verdict.vms} - off_ids)
    if not others.affected:
        return (msg("only of the VMs that are kept at one site"),)
    impact = impact_of(design, others)
    kept = msg_n("{n} VM that is kept at one site", "{n} VMs that are kept at one site", len(off_ids))
    return kept, msg("the others: {outcome}", outcome=impact.label), *impact.notes


def fails_over_in_part(design: Design, verdict: Verdict) -> bool:
    """Whether replicas start, although roles that cannot have one stay off."""
    return verdict.outcome is Outcome.O and changes_site(design, verdict) and bool(replicated_vms(design))


def is_only_migration(verdict: Verdict) -> bool:
    """Whether the affected VMs have only lost their network, and are live migrated."""
    return verdict.outcome is Outcome.L and all(vm.disconnected or vm.never_ran for vm in verdict.affected)


def is_loss_assumed(design: Design, verdict: Verdict) -> bool:
    """Whether the only data loss is the one assumed for a Storage Replica source that is cut off."""
    is_split = verdict.outcome is Outcome.T_SPLIT and verdict.data_loss is DataLoss.SECONDS
    return is_split and has_synchronous_replica(design)


def is_path_pause(verdict: Verdict) -> bool:
    """Whether the longest I/O pause is the assumed one of a failed iSCSI path."""
    return verdict.io_pause_us > max((vm.io_pause_us for vm in verdict.vms), default=0)


def pause_length(time_us: int, *, is_assumed: bool) -> Message:
    return msg("{time} (assumed)", time=duration_text(time_us)) if is_assumed else duration_text(time_us)


def _io_pause_note(verdict: Verdict) -> Message | None:
    """Say how long the I/O waits in a failure that stops no VM; None if it does not wait."""
    if verdict.outcome is not Outcome.N or not verdict.io_pause_us:
        return None
    return msg("I/O pauses for {time}", time=pause_length(verdict.io_pause_us, is_assumed=is_path_pause(verdict)))


def _redirection_note(verdict: Verdict) -> Message | None:
    """Say that VMs run in CSV redirected access after a failure that stops none."""
    if verdict.outcome is Outcome.N and any(vm.through for vm in notable(verdict.vms)):
        return msg("redirected I/O, which is slower")
    return None


def protection_note(design: Design, verdict: Verdict) -> Message | None:
    """Say that the data has fewer copies after the failure; None if it has as many."""
    return failure_words_of(design).protection_note(design, verdict) if verdict.unprotected else None


def left_out_note(count: int, planned: int = 0) -> Message:
    """Of ``count`` VMs that stay off, ``planned`` are restored from backup and the others have no replica."""
    bare = msg_n("{n} VM without a replica stays off", "{n} VMs without a replica stay off", count - planned)
    if not planned:
        return bare
    as_planned = msg_n("{n} VM stays off as planned", "{n} VMs stay off as planned", planned)
    return as_planned if planned == count else with_semicolons(bare, as_planned)


def on_site_label(design: Design, count: int) -> Message:
    on_site = msg_n("{n} VM restarts at its site", "{n} VMs restart at their site", count)
    in_rack = msg_n("{n} VM restarts in its rack", "{n} VMs restart in their rack", count)
    return worded_for(SiteText(on_site, in_rack), design)


def stop_text(design: Design, count: int) -> Message:
    """Say that this many VMs stop."""
    if count == len(design.vms):
        return msg_n("the only VM stops", "all {n} VMs stop", count)
    return msg_n("{n} VM stops", "{n} VMs stop", count)


def stay_off_note(design: Design, count: int) -> Message:
    if has_only_vms(design):
        return msg_n("{n} VM stays off", "{n} VMs stay off", count)
    return msg_n("{n} role stays off", "{n} roles stay off", count)


def planned_off_count(design: Design, verdict: Verdict) -> int:
    return sum(is_from_backup(design, design.vm(vm_id)) for vm_id in verdict.left_out)


def lost_data_note(rpo_s: float) -> Message:
    """Say how much Hyper-V Replica has not sent when the primary fails."""
    if rpo_s == inf:
        return _DATA_LOSS_NOTES[DataLoss.SINCE_SUSPEND]
    return msg("{time} of data lost", time=duration_text(microseconds(rpo_s)))


def data_loss_note(design: Design, verdict: Verdict) -> Message | None:
    if verdict.data_loss is DataLoss.INTERVAL:
        return lost_data_note(replica_lag_s(design, verdict))
    return ASSUMED_LOSS if is_loss_assumed(design, verdict) else _DATA_LOSS_NOTES.get(verdict.data_loss)


def joined(*parts: Message | None) -> Message | None:
    """Join phrases with semicolons, leaving out None; None if nothing remains."""
    return with_semicolons(*parts) if any(parts) else None


def _race_impact(design: Design, verdict: Verdict) -> Impact:
    """Name the worse ending of a race, with its qualifiers."""
    ending = impact_of(design, worse_ending(verdict))
    race = OUTCOME_WORDS[Outcome.R]
    at_worst = msg("at worst: {outcome}", outcome=ending.label)
    return Impact(race.label, Judgement.BAD if ending.tone is Judgement.BAD else race.tone, (at_worst, *ending.notes))


def _notes(design: Design, verdict: Verdict) -> tuple[Message, ...]:
    notes = []
    if off := len(verdict.not_started):
        notes.append(stay_off_note(design, off))
    stranded = verdict.affected if fails_over_in_part(design, verdict) else ()
    if off := len(verdict.left_out) + sum(vm.outcome is Outcome.O and not vm.never_ran for vm in stranded):
        notes.append(left_out_note(off, planned_off_count(design, verdict)))
    if (loss := data_loss_note(design, verdict)) is not None:
        notes.append(loss)
    if configured := configured_off_note(design, off_as_configured(design, verdict.vms)):
        notes.append(configured)
    if verdict.outcome in WITHOUT_QUORUM:
        notes.append(msg_in("outcome note", "quorum lost"))
    if (pause := _io_pause_note(verdict)) is not None:
        notes.append(pause)
    if (redirection := _redirection_note(verdict)) is not None:
        notes.append(redirection)
    if (protection := protection_note(design, verdict)) is not None:
        notes.append(protection)
    return tuple(notes)
