"""Rank a project's variants after a proposal, reusing what its search has concluded."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment, assess
from designer.comparison.proposal.propose import ProposedVariant
from designer.comparison.ranking.order import can_be_ranked, first_ranked
from designer.costs.total import comparable_prices
from designer.editing.revision.proposals import with_first_design
from designer.model.project import Project


def with_best_first(project: Project, proposal: Sequence[ProposedVariant], today: str) -> Project:
    """Move the variant that ranks first to the front of a project to which the proposal has been added."""
    proposed_by_id = {proposed.design.id: proposed for proposed in proposal if proposed.design}
    variants = []
    for design in project.designs:
        proposed = proposed_by_id.get(design.id)
        variant = assess(design, project, today) if proposed is None else assessed_in(project, proposed)
        if can_be_ranked(variant):
            variants.append(variant)
    return with_first_design(project, first_ranked(variants).design.id) if variants else project


def assessed_in(project: Project, proposed: ProposedVariant) -> Assessment:
    """Assess a proposal as a variant of the project, keeping the conclusions of the search where they still hold."""
    assert proposed.design is not None
    assert proposed.assessment is not None
    return proposed.assessment.carried_over(project.design(proposed.design.id), comparable_prices(project))
