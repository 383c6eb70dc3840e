"""Say what a proposal added, replaced, removed and kept. Labels can contain commas, so semicolons part them."""

from collections.abc import Sequence

from designer.base.texts import Message, msg
from designer.comparison.proposal.propose import ProposedVariant, proposal_command
from designer.editing.support.variant_labels import with_distinct_labels
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.platforms import platform_of


def proposal_summary(before: Project, proposal: Sequence[ProposedVariant]) -> list[Message]:
    """Return the sentences, without the reasons of the products that fall short."""
    command = proposal_command(proposal)
    after = with_distinct_labels(before, command.apply(before))
    lines = [msg("There is nothing new to propose.")] if after.designs == before.designs else []
    if command.added:
        lines.append(msg("Added: {labels}.", labels=_labels(command.added)))

    resized, removed = [], []
    for old_id, successor in command.successors:
        old = before.design(old_id)
        if successor is None:
            removed.append(old)
        elif replacement := _replacement_text(old, successor):
            lines.append(replacement)
        else:
            resized.append(successor)
    if resized:
        lines.append(msg("Sized anew: {labels}.", labels=_labels(resized)))
    if removed:
        lines.append(msg("Removed: {labels}.", labels=_labels(removed)))

    if kept := [after.design(proposed.design.id) for proposed in proposal if proposed.design and not proposed.is_new]:
        lines.append(msg("Kept: {labels}.", labels=_labels(kept)))

    if after.designs != before.designs and (caveat := missing_network_text(after.designs)):
        lines.append(caveat)
    return lines


def missing_network_text(designs: Sequence[Design]) -> Message | None:
    """Name the variants whose cost looks too low beside a proposal's, because they have no switches."""
    without_network = [design for design in designs if design.nodes and not design.switches]
    if not without_network:
        return None
    return msg(
        "Without a network layout, the cost can lack the switches and the second route that a proposal has: {labels}.",
        labels=_labels(without_network),
    )


def _replacement_text(old: Design, successor: Design) -> Message | None:
    """Return None where the successor is the same variant in other sizes."""
    if successor.id == old.id:
        return None
    if successor.label != old.label:
        return msg("{new} replaces {old}.", new=successor.label, old=old.label)
    product = platform_of(successor).product
    if product != platform_of(old).product:
        return msg("{label} now uses {product}.", label=old.label, product=product.label)
    return None


def _labels(designs: Sequence[Design]) -> str:
    return "; ".join(design.label for design in designs)
