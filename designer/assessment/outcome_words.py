"""Failure outcomes in words, shared by the window and the documents. The codes are for JSON only."""

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType

from designer.base.record import record
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.base.units import duration_text
from designer.help.role_texts import has_only_vms
from designer.model.design import Design
from designer.resilience.cluster.outcome import RANK, Outcome, affected
from designer.resilience.evaluation.verdict import Verdict
from designer.storage.failover_table import DataLoss


class Judgement(StrEnum):
    """Absolute rating of a value, independent of other designs."""

    GOOD = "good"
    DOUBTFUL = "doubtful"
    BAD = "bad"


SHORT_WORDS: Mapping[Outcome, Message] = MappingProxyType(
    {
        Outcome.N: msg_in("outcome", "no impact"),
        Outcome.L: msg_in("outcome", "restart"),
        Outcome.X: msg_in("outcome", "other site"),
        Outcome.T: msg_in("outcome", "failover"),
        Outcome.T_SPLIT: msg_in("outcome", "split brain?"),
        Outcome.M_X: msg_in("outcome", "manual"),
        Outcome.M_T: msg_in("outcome", "manual"),
        Outcome.Q: msg_in("outcome", "no quorum"),
        Outcome.QX: msg_in("outcome", "no quorum"),
        Outcome.QT: msg_in("outcome", "no quorum"),
        Outcome.O: msg_in("outcome", "outage"),
        Outcome.R: msg_in("outcome", "race"),
    }
)
"""Labels of one or two words, for use inside a sentence."""

_AUTOMATIC_FAILOVER = msg_in("outcome", "Automatic failover")
_MANUAL_FAILOVER = msg_in("outcome", "Manual failover")
_LABELS: Mapping[Outcome, tuple[Message, Judgement]] = {
    Outcome.N: (msg_in("outcome", "No impact"), Judgement.GOOD),
    Outcome.L: (msg_in("outcome", "Automatic restart"), Judgement.GOOD),
    Outcome.X: (_AUTOMATIC_FAILOVER, Judgement.GOOD),
    Outcome.T: (_AUTOMATIC_FAILOVER, Judgement.GOOD),
    Outcome.T_SPLIT: (msg_in("outcome", "Split-brain risk"), Judgement.DOUBTFUL),
    Outcome.M_X: (_MANUAL_FAILOVER, Judgement.DOUBTFUL),
    Outcome.M_T: (_MANUAL_FAILOVER, Judgement.DOUBTFUL),
    Outcome.Q: (msg_in("outcome", "Manual restart"), Judgement.DOUBTFUL),
    Outcome.QX: (_MANUAL_FAILOVER, Judgement.DOUBTFUL),
    Outcome.QT: (_MANUAL_FAILOVER, Judgement.DOUBTFUL),
    Outcome.O: (msg_in("outcome", "Outage"), Judgement.BAD),
    Outcome.R: (msg_in("outcome", "Race for the witness"), Judgement.DOUBTFUL),
}
_DATA_LOSS_NOTES = {
    DataLoss.SECONDS: msg("seconds of data lost"),
    DataLoss.SINCE_SUSPEND: msg("unreplicated data lost"),
    DataLoss.POSSIBLE: msg("data may be lost"),
}


@record
class Impact:
    """A failure's effect in words: a capitalised label, its rating, and lower-case qualifiers, gravest first."""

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
        return self.label if self.note is None else msg("{label} ({note})", label=self.label, note=self.note)


def outcome_impact(outcome: Outcome) -> Impact:
    """Describe an outcome without its verdict. Prefer :func:`impact_of`, which knows where the VMs restart."""
    return Impact(*_LABELS[outcome])


def impact_of(design: Design, verdict: Verdict) -> Impact:
    """Describe a verdict. A restart on storage that both sites share is a failover if VMs change site."""
    if verdict.branches:
        return _race_impact(design, verdict)
    label, tone = _LABELS[verdict.outcome]
    if verdict.outcome is Outcome.L:
        label = _AUTOMATIC_FAILOVER if changes_site(design, verdict) else msg_in("outcome", "Restarts on site")
    elif verdict.outcome is Outcome.Q and changes_site(design, verdict):
        label = _MANUAL_FAILOVER
    notes = () if verdict.outcome is Outcome.O else _notes(design, verdict)
    return Impact(label, Judgement.BAD if verdict.not_started else tone, notes)


def changes_site(design: Design, verdict: Verdict) -> bool:
    """Whether any affected VM restarts at another site than the one it is designed to run at."""
    sites = {node.id: node.site for node in design.nodes}
    return any(
        vm.started and vm.node is not None and sites[vm.node] != sites[design.vm(vm.vm).node]
        for vm in affected(verdict.vms)
    )


def io_pause_note(verdict: Verdict) -> Message | None:
    """Say how long the I/O waits in a failure that stops no VM; None if it does not wait."""
    if verdict.outcome is not Outcome.N or not verdict.io_pause_us:
        return None
    return msg("I/O pauses for {time}", time=duration_text(verdict.io_pause_us))


def joined(*parts: Message | None) -> Message | None:
    """Join phrases with semicolons, leaving out None; None if nothing remains."""
    whole = None
    for part in parts:
        if part is not None:
            whole = part if whole is None else msg("{first}; {second}", first=whole, second=part)
    return whole


def _race_impact(design: Design, verdict: Verdict) -> Impact:
    """Name the worse ending of a race, with its qualifiers."""
    worse = max((branch for _, branch in verdict.branches), key=lambda b: (RANK[b.outcome], len(b.not_started)))
    ending = impact_of(design, worse)
    label, tone = _LABELS[Outcome.R]
    at_worst = msg("at worst: {outcome}", outcome=ending.label)
    return Impact(label, Judgement.BAD if ending.tone is Judgement.BAD else tone, (at_worst, *ending.notes))


def _notes(design: Design, verdict: Verdict) -> tuple[Message, ...]:
    found = []
    if off := len(verdict.not_started):
        found.append(
            msg_n("{n} VM stays off", "{n} VMs stay off", off)
            if has_only_vms(design)
            else msg_n("{n} role stays off", "{n} roles stay off", off)
        )
    if verdict.data_loss is not DataLoss.NONE:
        found.append(_DATA_LOSS_NOTES[verdict.data_loss])
    if verdict.outcome in {Outcome.Q, Outcome.QX, Outcome.QT}:
        found.append(msg_in("outcome note", "quorum lost"))
    if (pause := io_pause_note(verdict)) is not None:
        found.append(pause)
    if verdict.unprotected:
        found.append(msg("replication stops") if design.pool is None else msg("redundancy reduced"))
    return tuple(found)


BRIEF_WORDS: Mapping[Outcome, Message] = MappingProxyType(
    dict(SHORT_WORDS)
    | {
        Outcome.N: msg_in("outcome, briefly", "runs"),
        Outcome.X: msg_in("outcome, briefly", "moves"),
        Outcome.T: msg_in("outcome, briefly", "moves"),
        Outcome.T_SPLIT: msg_in("outcome, briefly", "split?"),
        Outcome.M_X: msg_in("outcome, briefly", "waits"),
        Outcome.M_T: msg_in("outcome, briefly", "waits"),
        Outcome.Q: msg_in("outcome, briefly", "stops"),
        Outcome.QX: msg_in("outcome, briefly", "stops"),
        Outcome.QT: msg_in("outcome, briefly", "stops"),
        Outcome.O: msg_in("outcome, briefly", "down"),
    }
)
"""Labels of about six letters, for narrow columns."""
