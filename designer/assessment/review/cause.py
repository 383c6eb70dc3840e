"""One cause of a cluster's weakness, and the findings that have not been given a cause yet."""

from collections.abc import Callable, Iterable
from enum import Enum, auto

from msgspec import Struct

from designer.analysis.finding import Finding, Severity
from designer.base.texts import Message, sentences
from designer.model.design import Design


class UnsizedCost(Enum):
    """What can be said about the cost of a remedy that has no price."""

    NO_PURCHASE = auto()
    NOT_ESTIMATED = auto()


class Purchase(Struct, frozen=True):
    """The cluster before and after a remedy that is bought. Its price is that of a variant which makes this change.

    It ``may_be_needless`` if nobody knows whether the equipment has the room already.
    """

    before: Design
    after: Design
    may_be_needless: bool = False


class ReviewCause(Struct, frozen=True):
    """A cause with its remedy. The ``explanation`` says what we found and what follows from it.

    ``effect`` is the short form for the summary, if the explanation is too long for it. ``findings`` and ``row_ids``
    are the findings and the rows of the requirements that the cause stands for.
    """

    key: str
    title: Message
    explanation: Message
    remedy: Message
    cost: Purchase | UnsizedCost
    is_serious: bool
    effect: Message | None = None
    findings: tuple[Finding, ...] = ()
    row_ids: tuple[str, ...] = ()
    is_present_fault: bool = False


class OpenFindings:
    """The open errors and warnings that no cause has taken yet. Each can be taken only once."""

    def __init__(self, findings: Iterable[Finding]) -> None:
        judged = [finding for finding in findings if finding.severity is not Severity.INFO]
        self.left = [finding for finding in judged if not finding.waived]
        self.accepted = [finding for finding in judged if finding.waived]

    def has(self, *rules: str) -> bool:
        return any(finding.rule in rules for finding in self.left)

    def take(self, *rules: str) -> tuple[Finding, ...]:
        return self.take_if(lambda finding: finding.rule in rules)

    def take_if(self, belongs: Callable[[Finding], bool]) -> tuple[Finding, ...]:
        taken = tuple(filter(belongs, self.left))
        self.left = [finding for finding in self.left if not belongs(finding)]
        return taken


def has_error(findings: Iterable[Finding]) -> bool:
    return any(finding.severity is Severity.ERROR for finding in findings)


def messages_of(findings: Iterable[Finding]) -> Message:
    return sentences(*dict.fromkeys(finding.message for finding in findings))
