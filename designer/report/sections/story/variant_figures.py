"""Which variants the slide on the options shows, and what a price leaves out."""

import re
from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg
from designer.comparison.ranking.order import can_be_ranked, ranked
from designer.costs.bill import excluded_text
from designer.costs.parts import listed_parts
from designer.report.evidence import Evidence
from designer.report.left_out import bill_has_own_items, main_needs
from designer.report.sections.story.option_rows import chosen_first, today_first
from designer.report.stated_cost import StatedCost

_MOST_VARIANTS = 4
"""As many as Compare has columns."""
_LABEL_TERMS = {
    "Storage Replica": msg("mirroring by Windows"),
    "Replica": msg("copies of the VMs at a standby site"),
    "S2D": msg("storage on the servers' own drives (Storage Spaces Direct)"),
    "active-active": msg("two storage arrays that mirror each other"),
    "campus": msg("two racks in one location"),
} | dict.fromkeys(("stretched", "stretch", "roztažený"), msg("one cluster over both sites"))
"""The technical words of generated labels. One that contains another comes first."""


def slide_variants(evidence: Evidence) -> list[Assessment]:
    """Return Today, the chosen variant, and then the best of the others, in the document's order."""
    chosen, *others = chosen_first(evidence)
    today = [variant for variant in others if variant.design.is_today]
    best = [*today, *ranked(list(filter(can_be_ranked, others)))][: _MOST_VARIANTS - 1]
    best_ids = {variant.design.id for variant in best}
    return today_first([chosen, *(variant for variant in others if variant.design.id in best_ids)])


def omitted_labels(evidence: Evidence) -> tuple[str, ...]:
    """Name the variants that only the document compares."""
    shown_ids = {variant.design.id for variant in slide_variants(evidence)}
    return tuple(variant.design.label for variant in evidence.designs if variant.design.id not in shown_ids)


def labels_legend(variants: Sequence[Assessment]) -> Message | None:
    """Explain the technical words in the labels. The recommendation explains the counts, such as 2+1."""
    labels = " ".join(variant.design.label for variant in variants)
    terms = dict.fromkeys(re.findall(rf"\b(?:{'|'.join(_LABEL_TERMS)})\b", labels))
    meanings = tuple(msg("“{term}” means {meaning}", term=term, meaning=_LABEL_TERMS[term]) for term in terms)
    return msg("In a variant's name, {meanings}.", meanings=meanings) if meanings else None


def price_caveats(chosen: Assessment, price: StatedCost) -> tuple[Message, ...]:
    """Say what the price of one variant leaves out."""
    has_own_equipment = any(part.owned for part in listed_parts(chosen.design))
    caveats = (
        msg("The budget does not use the bill's prices, which are in another currency.") if price.omits_bill else None,
        msg("Equipment that you already own is not in the price.") if has_own_equipment else None,
        excluded_text(chosen.cost),
        _extras_note(chosen),
    )
    return tuple(filter(None, caveats))


def _extras_note(chosen: Assessment) -> Message:
    if bill_has_own_items(chosen):
        return msg("The price covers only the bill of materials.")
    return msg("Items such as {item} are extra.", item=main_needs(chosen.design))
