"""Impact of a design change: the criteria, failure outcomes and findings that differ."""

from collections.abc import Iterable

from designer.analysis.finding import Finding
from designer.analysis.run import analyse
from designer.assessment.assess import assess
from designer.base.record import record
from designer.comparison.compare import FailureLine, tabulate
from designer.comparison.criterion import Criterion
from designer.model.design import Design
from designer.model.project import Project


@record
class Consequences:
    """The criteria and failures that differ, each with two cells: before and after.

    ``gone`` and ``new`` are unwaived findings, matched by rule and subjects.
    """

    criteria: tuple[Criterion, ...]
    failures: tuple[FailureLine, ...]
    gone: tuple[Finding, ...]
    new: tuple[Finding, ...]

    @property
    def count(self) -> int:
        return len(self.criteria) + len(self.failures) + len(self.gone) + len(self.new)


def consequences(project: Project, before: Design, after: Design) -> Consequences:
    """Compare ``after`` with ``before`` under the project's settings."""
    pair = (before.evolve(id="before"), after.evolve(id="after"))
    table = tabulate([assess(design, project) for design in pair])
    criteria = tuple(criterion for criterion in table.criteria if criterion.cells[0].value != criterion.cells[1].value)
    failures = tuple(line for line in table.failures if _outcomes(line)[0] != _outcomes(line)[1])
    old, new = _unwaived(analyse(before)), _unwaived(analyse(after))
    return Consequences(criteria, failures, _missing(old, new), _missing(new, old))


def _outcomes(line: FailureLine) -> list[tuple[str, bool] | None]:
    return [None if verdict is None else (verdict.outcome.value, verdict.unprotected) for verdict in line.verdicts]


def _unwaived(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    return tuple(finding for finding in findings if not finding.waived)


def _missing(here: tuple[Finding, ...], there: tuple[Finding, ...]) -> tuple[Finding, ...]:
    known = {(finding.rule, finding.subjects) for finding in there}
    return tuple(finding for finding in here if (finding.rule, finding.subjects) not in known)
