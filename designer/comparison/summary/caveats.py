"""The sentences that must stand below the overview, because its rows could be misread without them."""

from collections.abc import Iterator, Sequence

from designer.analysis.rules.products import figures_note
from designer.base.texts import Message, msg, sentences, with_label
from designer.comparison.ranking.common_targets import have_different_targets
from designer.editing.requirements.differences import differences
from designer.editing.requirements.equipment_texts import owned_items, unused_equipment_text
from designer.editing.requirements.table import FACT_BY_ID
from designer.model.design import Design


def design_caveats(designs: Sequence[Design]) -> tuple[Message, ...]:
    """Name unequal requirements, a product that the figures stand in for, and equipment that is not in the cost."""
    unequal = msg("The table checks each variant's own targets; the ranking uses the strictest.")
    targets = unequal if have_different_targets(designs) else None
    notes = (differences_note(designs), targets, *map(figures_note, designs), *_ownership_notes(designs))
    return tuple(dict.fromkeys(note for note in notes if note is not None))


def _ownership_notes(designs: Sequence[Design]) -> Iterator[Message | None]:
    if any(map(owned_items, designs)):
        yield msg("Costs exclude what the client already owns.")
    for design in designs:
        if unused := unused_equipment_text(design, designs):
            yield with_label(design.label, unused)


def differences_note(designs: Sequence[Design], *, with_values: int = 3) -> Message | None:
    """Name every fact on which the variants differ, the first few with their values; None if they agree."""
    if not (found := differences(designs)):
        return None
    titles = (FACT_BY_ID.get(difference.fact, difference).title for difference in found[with_values:])
    rest = tuple(dict.fromkeys(titles))
    return sentences(
        msg("The variants' requirements differ."),
        *(difference.text for difference in found[:with_values]),
        msg("Other differences: {facts}.", facts=rest) if rest else None,
    )
