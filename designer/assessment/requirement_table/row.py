"""One row of the table of requirements."""

from enum import StrEnum

from msgspec import Struct

from designer.assessment.event_result import ReplayableResult
from designer.assessment.recovery import Recovery
from designer.assessment.worst_case_texts import worst_event_sentence
from designer.base.texts import Message, msg, msg_in, sentences, with_aside, with_full_stop, with_label
from designer.model.tiers import tier_title

NO_TARGET = msg_in("requirement", "no target set")
DESIGN_ERROR = msg("design error")
NOT_ASSESSED = msg("not assessed")


class RowId(StrEnum):
    """The subjects, in the order of the table. The values are the ids in ``compare --json``.

    An error's row comes last, and has the id of its rule after ``error-``. Today also has rows for its
    warnings, after ``warning-``.
    """

    RUNNING = "running"
    SERVER = "server"
    PATCHING = "patching"
    COMPONENT = "component"
    SITE = "site"
    MEMORY = "memory"
    THEN_SERVER = "then-server"
    SITE_SWITCH = "site-switch"
    RANSOMWARE = "ransomware"
    AVAILABILITY = "availability"
    EVACUATION = "evacuation"
    CPU = "cpu"
    DISK = "disk"
    DATA_REDUCTION = "data-reduction"
    BANDWIDTH = "bandwidth"
    DISTANCE = "distance"
    LATENCY = "latency"
    WRITE_LATENCY = "write-latency"
    STORAGE = "storage"
    WINDOWS = "windows"
    VENDOR_SUPPORT = "vendor-support"
    VOTES = "votes"


_CONFIRMATIONS = frozenset({RowId.VENDOR_SUPPORT, RowId.DATA_REDUCTION})
"""The subjects that need a vendor's word, and are no targets of the client."""


class Status(StrEnum):
    """Whether a row's result meets its target, be that a stated or a default one.

    A row without a target has no status, unless all data can be lost. A row is open if its result is unknown, or
    depends on a vendor's confirmation or on the question of the witness.
    """

    MET = "met"
    OPEN = "open"
    MISSED = "missed"

    @property
    def label(self) -> Message:
        return _STATUS_LABELS[self]


_STATUS_LABELS = {
    Status.MET: msg_in("requirement", "met"),
    Status.OPEN: msg_in("requirement", "open"),
    Status.MISSED: msg_in("requirement", "missed"),
}
_BEST_FIRST = (None, Status.MET, Status.OPEN, Status.MISSED)


def gravity_of(status: Status | None) -> int:
    """Return a key that sorts a missed row last."""
    return _BEST_FIRST.index(status)


class OtherFailure(Struct, frozen=True):
    """A failure that is worse in part than the worst one. ``note`` names it and gives its result."""

    recovery: Recovery
    note: Message


class FailureFigures(Struct, frozen=True):
    """The parts of a failure's result, for a card or a table that shows them apart.

    ``recovery`` is None where the failover cannot work. ``tiers`` name the VMs for which the figures hold, unless that
    is all of them. ``event`` is the worst failure, which they describe, and ``title`` its name. The ``others`` are
    failures that are worse in some respect, such as one that loses no data but takes longer.
    """

    downtime: Message
    data_loss: Message
    recovery: Recovery | None
    event: str
    title: Message | None = None
    others: tuple[OtherFailure, ...] = ()
    is_of_storage: bool = False
    """Whether the worst case of "a site or its storage" is the loss of the storage alone."""
    stopped_without_quorum: int = 0
    """How many of the VMs stop, if the cluster loses quorum."""
    tiers: tuple[str, ...] = ()
    changes_site: bool = False
    is_limited: bool = False
    """Whether another missed row, such as the bandwidth, has taken its downtime or its data loss away."""

    @property
    def recoveries(self) -> tuple[Recovery, ...]:
        """The recovery after the worst failure and after the ``others``; none where the failover cannot work."""
        if self.recovery is None:
            return ()
        return (self.recovery, *(other.recovery for other in self.others))


class RequirementRow(Struct, frozen=True):
    """A subject, what is required of it, and the variant's one result.

    ``result`` says in words what happens, and ``detail`` has the figures. A row that is open or missed has an
    ``action``. Only that and the subject begin with a capital, and no text has a full stop.
    """

    id: str
    subject: Message
    required: Message
    result: Message
    status: Status | None = None
    action: Message | None = None
    detail: Message | None = None
    tier: str | None = None
    """Empty for the VMs without a tier, and None for a row that is about all VMs."""
    kind: str = ""
    """Equal for results that differ only in degree, such as two automatic failovers of 2 and 3 minutes."""
    figures: FailureFigures | None = None
    assumed_facts: tuple[str, ...] = ()
    """The ids of the default targets in ``required``, which nobody has confirmed."""
    is_consequence: bool = False
    """Whether it is open or missed only because another row is, whose action it repeats."""
    shown_by: ReplayableResult | None = None
    """The event that shows the result, for a row that is about one and has a result."""
    demand: Message | None = None
    """What a missed target asks for, as a clause: "recovery must be automatic"."""
    is_total_loss: bool = False
    """Whether it is missed without any target, because all data can be lost."""
    is_accepted: bool = False
    """Whether the client has accepted that loss. The row stays missed, but is no open point."""
    awaits_witness: bool = False
    """Whether it is open only until the question of the witness is answered."""

    @property
    def title(self) -> Message:
        """The subject, with the tier."""
        if self.tier is None:
            return self.subject
        return with_label(self.subject, tier_title(self.tier))

    @property
    def whole_result(self) -> Message:
        return self.result if self.detail is None else with_aside(self.result, self.detail)

    @property
    def status_text(self) -> Message:
        """The word for the status. An error and the loss of all data are as grave as a missed target, but are none."""
        if self.is_total_loss:
            return msg("total data loss")
        if self.is_finding and self.status is Status.MISSED:
            return msg_in("severity", "error")
        if self.is_target and self.status is Status.MISSED:
            return msg("target missed")
        return (self.status or Status.OPEN).label

    @property
    def sentence(self) -> Message:
        """The row without its action, for the architect."""
        title = self.title
        if self.whole_result == DESIGN_ERROR:
            return msg("The design has an error: {title}.", title=title)
        if self.status is not None:
            title = with_aside(title, self.status_text)
        required = (
            None if self.required == NO_TARGET else msg("The requirement is “{required}”.", required=self.required)
        )
        return sentences(with_full_stop(with_label(title, self.whole_result)), self._worst_event, required)

    @property
    def _worst_event(self) -> Message | None:
        """The sentence that names the failure, unless it stops no VM or the result names it already."""
        figures = self.figures
        if figures is None or figures.title is None or figures.is_of_storage:
            return None
        return worst_event_sentence(figures.title) if figures.recovery and figures.recovery.time_s else None

    @property
    def cannot_work(self) -> bool:
        """Whether it has no result, because it rests on a missed row such as that of the bandwidth."""
        return self.kind == "unworkable"

    @property
    def is_finding(self) -> bool:
        """Whether it stands for a rule's errors or warnings."""
        return self.id.startswith(("error-", "warning-"))

    @property
    def is_plain_result(self) -> bool:
        """Whether it only informs, having neither a target nor a status."""
        return self.required == NO_TARGET and self.status is None

    @property
    def is_open_point(self) -> bool:
        return self.status in {Status.OPEN, Status.MISSED} and not self.is_accepted

    @property
    def is_target(self) -> bool:
        """Whether it holds the result against a target of the client."""
        has_target = self.status is not None and self.required != NO_TARGET
        return has_target and not (self.is_finding or self.is_total_loss or self.id in _CONFIRMATIONS)


def marked_as_assumed(text: Message) -> Message:
    return with_aside(text, msg("assumed"))
