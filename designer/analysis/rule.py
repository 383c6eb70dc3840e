"""The design rule record: id, severity, sources and check function."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from msgspec import Struct

from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Finding, Severity, SharedCause
from designer.analysis.outage_causes import Cause
from designer.base.texts import Message
from designer.model.design import Design
from designer.model.era import Era
from designer.model.reference.limits import Limit, Standing

EVERY_ERA = frozenset(Era)


def eras_before(era: Era) -> frozenset[Era]:
    order = list(Era)
    return frozenset(order[: order.index(era)])


class Observation(Struct, frozen=True):
    """The result of a rule's check function, from which the rule builds a finding.

    ``severity`` overrides the rule's own. ``limit`` is the limit that was exceeded, if the rule has several; the
    finding then cites that limit's source. A rule that observes each VM or node singly gives the ``cause``, by which
    the findings are merged.
    """

    subjects: tuple[str, ...]
    message: Message
    remedy: Message
    severity: Severity | None = None
    limit: Limit[Any] | None = None
    cause: SharedCause | None = None
    outage_cause: Cause | None = None


Check = Callable[[Design], Iterable[Observation]]


class Rule(Struct, frozen=True):
    """A design rule. ``check`` accepts any design that the rule applies to, however incomplete, and never raises.

    ``eras`` are the Windows versions that the rule applies to; it is skipped if no node runs one of them.
    ``judges_names`` is true if a name can violate the rule; other rules use names only in messages.
    """

    id: str
    severity: Severity
    title: Message
    check: Check
    references: tuple[str, ...] = ()
    standing: Standing = Standing.PUBLISHED
    eras: frozenset[Era] = EVERY_ERA
    judges_names: bool = False

    def findings(self, design: Design) -> Iterator[Finding]:
        """Run the check, without applying waivers."""
        if self.eras is not EVERY_ERA and not any(node.os in self.eras for node in design.nodes):
            return
        analysis = analysis_of(design)
        for observation in self.check(design) if analysis.applies(self.id) else ():
            finding = Finding(
                rule=self.id,
                severity=observation.severity or self.severity,
                subjects=observation.subjects,
                message=observation.message,
                remedy=observation.remedy,
                references=self.references if observation.limit is None else observation.limit.references,
                standing=self.standing if observation.limit is None else observation.limit.standing,
                cause=observation.cause,
                outage_cause=observation.outage_cause,
            )
            yield analysis.cited(finding)
