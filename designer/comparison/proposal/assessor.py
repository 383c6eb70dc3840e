"""Assess designs that the project does not have, with its prices and reliability figures."""

from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.sequences import site_then_node
from designer.base.lazy import cached_property
from designer.base.memoize import passing_owners
from designer.costs.total import candidate_prices
from designer.model.design import Design
from designer.model.project import Project


class _Candidate(Assessment):
    """No document is written about it, so it keeps a tie's last figure without the verdicts behind that."""

    @cached_property
    def site_then_node(self) -> Effect | None:
        with passing_owners():
            return site_then_node(self.design)


class Assessor:
    def __init__(self, project: Project, today: str = "") -> None:
        self.project = project
        self._today = today

    def assess(self, design: Design) -> Assessment:
        prices = candidate_prices(design, self.project.prices)
        return _Candidate(design, self.project.reliability, prices, today=self._today)
