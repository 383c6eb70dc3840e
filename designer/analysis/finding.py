"""Findings of the design rules: severity, message, remedy and source."""

from enum import StrEnum

from msgspec import Struct

from designer.analysis.sources import titled
from designer.base.texts import Message, as_message, msg
from designer.model.note import Waiver
from designer.model.reference.limits import Standing
lazy from designer.analysis.outage_causes import Cause


class Severity(StrEnum):
    """Severity of a finding, most severe first."""

    ERROR = "error"
    WARNING = "warning"
    INFO = "info"

    @property
    def rank(self) -> int:
        """Sort key: 0 for an error, 1 for a warning, 2 for information."""
        return list(Severity).index(self)


class SharedCause(Struct, frozen=True):
    """A problem and its remedy in words that name no subject, so that the findings of many can be merged into one."""

    text: Message
    remedy: Message


class Finding(Struct, frozen=True):
    """A rule violation: the affected elements, the problem and its remedy.

    ``subjects`` are element ids in display order. ``references`` are keys of :data:`designer.analysis.sources.SOURCES`.
    ``waived`` is true while a waiver applies; ``waiver`` stays set after it has expired and the finding is open again.
    A finding about the result of a failure has the ``outage_cause`` that the evaluator gave.
    """

    rule: str
    severity: Severity
    subjects: tuple[str, ...]
    message: Message
    remedy: Message
    references: tuple[str, ...] = ()
    standing: Standing = Standing.PUBLISHED
    waived: bool = False
    waiver: Waiver | None = None
    cause: SharedCause | None = None
    outage_cause: "Cause | None" = None  # noqa: UP037 - quoted, so that start-up does not load its module

    @property
    def is_open_error(self) -> bool:
        return self.severity is Severity.ERROR and not self.waived

    @property
    def source(self) -> str:
        """The rule's source in English, for JSON and logs."""
        return str(self.source_text)

    @property
    def source_text(self) -> Message:
        """The rule's source, with a caveat if it is not published."""
        return source_text(self.references, self.standing)


def source_text(references: tuple[str, ...], standing: Standing) -> Message:
    """List the sources by number and title, and mark anything unpublished as engineering judgement."""
    listed = tuple(titled(reference) for reference in references)
    match standing:
        case Standing.PUBLISHED:
            return as_message(listed)
        case Standing.ENTERED:
            return msg("entered by the architect")
        case Standing.JUDGEMENT if listed:
            return msg("{sources}; the threshold is engineering judgement", sources=listed)
        case Standing.JUDGEMENT:
            return msg("engineering judgement")
        case Standing.TO_VERIFY if listed:
            return msg("{sources}; engineering judgement, verify with the vendor", sources=listed)
        case Standing.TO_VERIFY:
            return msg("engineering judgement, verify with the vendor")
