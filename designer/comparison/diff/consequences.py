"""Impact of a design change: the criteria, failure outcomes and findings that differ."""

from collections.abc import Iterable
from copy import replace

from msgspec import Struct

from designer.analysis.finding import Finding
from designer.analysis.run import analyse
from designer.assessment.assess import assess
from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_full_stop, with_label
from designer.comparison.compare import FailureLine, tabulate
from designer.comparison.criteria import ESTIMATED_COST, OTHER_COSTS
from designer.comparison.criterion import Criterion
from designer.costs.bill import issued_cost_text, money_text
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline


class Consequences(Struct, frozen=True):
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

    def without_costs(self) -> Consequences:
        """Today's prices say nothing of what an earlier design cost."""
        return replace(self, criteria=tuple(it for it in self.criteria if it.id not in {"cost", *OTHER_COSTS}))


def issued_text(baseline: Baseline, design_id: str, language: str) -> Message | None:
    """Quote the cost and the results of a design as they were issued; None if it was not the one."""
    if (issued := baseline.issued) is None or issued.design != design_id:
        return None
    results = [as_message(result) for result in issued.results_in(language).values()]
    total = issued_cost_text(issued.cost, issued.budget)
    if total is None and (bill := issued.cost):
        priced = sentences(money_text(bill.total, bill.currency), msg_n("over {n} year", "over {n} years", bill.years))
        total = msg("{total} (prices missing)", total=priced)
    if total is not None:
        results.insert(0, with_full_stop(with_label(msg("Cost"), total)))
    return sentences(msg("Issued as version {version}.", version=baseline.name), *results)


def consequences(project: Project, before: Design, after: Design, today: str = "") -> Consequences:
    """Compare ``after`` with ``before`` under the project's settings, with the waivers that hold ``today``."""
    pair = (before.evolve(id="before"), after.evolve(id="after"))
    table = tabulate([assess(design, project, today) for design in pair])
    changed = (criterion for criterion in table.criteria if criterion.cells[0].value != criterion.cells[1].value)
    criteria = tuple(criterion for criterion in changed if criterion.id != ESTIMATED_COST)
    failures = tuple(line for line in table.failures if _outcomes(line)[0] != _outcomes(line)[1])
    old, new = _unwaived(analyse(before, today)), _unwaived(analyse(after, today))
    return Consequences(criteria, failures, _missing(old, new), _missing(new, old))


def _outcomes(line: FailureLine) -> list[tuple[str, bool] | None]:
    return [None if verdict is None else (verdict.outcome.value, verdict.unprotected) for verdict in line.verdicts]


def _unwaived(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    return tuple(finding for finding in findings if not finding.waived)


def _missing(here: tuple[Finding, ...], there: tuple[Finding, ...]) -> tuple[Finding, ...]:
    known = {(finding.rule, finding.subjects) for finding in there}
    return tuple(finding for finding in here if (finding.rule, finding.subjects) not in known)
