"""Why a product cannot meet the requirements."""

from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import AVAILABLE_BANDWIDTH
from designer.assessment.drawbacks import drawbacks, tier_miss
from designer.assessment.fixed_sizes import fixed_shortages
from designer.assessment.target_texts import result_sentence
from designer.base.texts import Message, msg, sentences
from designer.base.units import milliseconds_text
from designer.infrastructure.topology.fibre import usual_rtt_us
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.storage.product import StorageProduct
from designer.planning.extent import inter_site_links
from designer.planning.sizing.distance import is_own_fibre


def too_far_text(design: Design, product: StorageProduct) -> Message:
    km, rtt_us = max((link.distance_km, link.rtt_us) for link in inter_site_links(design))
    if rtt_us > usual_rtt_us(km):
        return msg(
            "A latency of {time} is too high for synchronous replication with {product}.",
            time=milliseconds_text(rtt_us),
            product=product.title,
        )
    if km and is_own_fibre(design):
        return msg("The sites are {km}\u00a0km apart, but a campus cluster must be in one location.", km=km)
    return msg("{km}\u00a0km is too far for synchronous replication with {product}.", km=km, product=product.title)


def shortfall_text(variant: Assessment, label: str) -> Message | None:
    """Name a target that the variant misses, all its errors, and the set or owned sizes that are too small."""
    missed = _missed_target(variant, label)
    errors = msg("{label} has errors: {titles}.", label=label, titles=variant.errors) if variant.errors else None
    faults = [text for text in (missed, errors) if text is not None]
    return sentences(*faults, *fixed_shortages(variant)) if faults else None


def _missed_target(variant: Assessment, label: str) -> Message | None:
    # Too little bandwidth rules out the architecture, and can be the cause of a tier's miss.
    for check in variant.missed_targets:
        if check.id == AVAILABLE_BANDWIDTH:
            return msg("{label} misses a target: {reason}", label=label, reason=result_sentence(check))
    if miss := tier_miss(variant):
        return msg("{label} misses a target: {reason}", label=label, reason=miss)
    if not variant.meets_targets:
        of_component = any(check.case is FailureCase.COMPONENT for check in variant.missed_targets)
        reasons = drawbacks(variant) or [*map(result_sentence, variant.missed_targets)]
        return msg("{label} misses a target: {reason}", label=label, reason=reasons[0 if of_component else -1])
    return None
