"""Say what a proposal added, replaced, removed and kept. Labels can contain commas, so semicolons part them."""

from collections.abc import Sequence

from designer.base.texts import Message, msg
from designer.comparison.by_architecture import contender_of
from designer.comparison.proposal.propose import ProposedVariant, proposal_command
from designer.comparison.proposal.start import product_of
from designer.model.design import Design
from designer.model.project import Project


def proposal_summary(before: Project, proposal: Sequence[ProposedVariant]) -> list[Message]:
    """Return the sentences, without the reasons of the products that fall short."""
    command = proposal_command(proposal)
    after = command.apply(before)
    lines = [msg("Nothing has changed.")] if after is before else []
    if command.added:
        lines.append(msg("Added: {labels}.", labels=_labels(command.added)))

    resized, removed = [], []
    for old_id, successor in command.successors:
        old = before.design(old_id)
        if successor is None:
            removed.append(old)
        elif successor.id == old_id:
            resized.append(successor)
        else:
            lines.append(msg("{new} replaces {old}.", new=successor.label, old=old.label))
    if resized:
        lines.append(msg("Sized anew: {labels}.", labels=_labels(resized)))
    if removed:
        lines.append(msg("Removed: {labels}.", labels=_labels(removed)))

    kept = [proposed.design for proposed in proposal if proposed.design and not proposed.is_new]
    # Products are searched one by one, so beside another product nothing is claimed for the whole architecture.
    if best := [design for design in kept if not _has_rival_product(design, after)]:
        lines.append(msg("Already the best of its architecture: {labels}.", labels=_labels(best)))
    if others := [design for design in kept if design not in best]:
        lines.append(msg("Already the best on its product: {labels}.", labels=_labels(others)))
    return lines


def _has_rival_product(design: Design, project: Project) -> bool:
    peers = [other for other in project.designs if other.vms and contender_of(other) is contender_of(design)]
    return any(product_of(other) != product_of(design) for other in peers)


def _labels(designs: Sequence[Design]) -> str:
    return "; ".join(design.label for design in designs)
