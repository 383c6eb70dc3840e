"""The improvements of the best proposal, as the lines that Propose and the import print."""

from collections.abc import Sequence

from designer.base.texts import Message, msg
from designer.comparison.improvements.search import improvements_of_proposal
from designer.comparison.proposal.first_place import assessed_in
from designer.comparison.proposal.propose import ProposedVariant
from designer.comparison.ranking.order import first_ranked
from designer.model.defaults.names import DefaultNames
from designer.model.project import Project


def proposal_advice(project: Project, proposal: Sequence[ProposedVariant], words: DefaultNames) -> tuple[Message, ...]:
    """Return a heading and the text of each improvement, or nothing. The project already has the proposed variants."""
    variants = [proposed.assessment for proposed in proposal if proposed.assessment is not None]
    if not variants:
        return ()
    winner = first_ranked(variants)
    best = assessed_in(project, next(proposed for proposed in proposal if proposed.assessment is winner))
    texts = [improvement.text for improvement in improvements_of_proposal(project, best, words)]
    if not texts:
        return ()
    return msg("Not proposed, but worth comparing with {label}:", label=best.design.label), *texts
