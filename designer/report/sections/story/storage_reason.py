"""Why the documented variant has its storage. The answer never claims more than was assessed."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, sentences
from designer.comparison.proposal.considered import current_options, has_lapsed_options, products_in
from designer.comparison.proposal.products import has_own_disks, is_accepted, storage_of
from designer.comparison.proposal.start import counts_of, product_of
from designer.comparison.ranking.order import (
    can_be_ranked,
    difference_of,
    is_clearly_cheaper,
    is_close_call,
    lacks_only_support,
)
from designer.editing.requirements.equipment_texts import owned_items
from designer.model.design import Design
from designer.model.equipment import EquipmentKind
from designer.model.products import is_vendor_neutral, products_of
from designer.model.requirements import AcceptedStorage
from designer.model.storage.product import StorageProduct
from designer.planning.assumed_sizes import has_assumed_sizes
from designer.report.by_kind import texts_for
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of

_KIND_NAMES = {
    AcceptedStorage.ARRAYS: msg("array storage"),
    AcceptedStorage.S2D: msg("the servers' own drives"),
    AcceptedStorage.ANY: msg("an array at one site and the servers' own drives at the other"),
}


def storage_reason(evidence: Evidence) -> Message | None:
    """Return None without storage, and where the document leaves out the variants that the answer rests on."""
    chosen = evidence.chosen.assessment
    product = product_of(chosen.design)
    if product is None or len(evidence.designs) < len(evidence.project.designs):
        return None
    considered = [other for other in products_in(current_options(evidence.project)) if other != product]
    kinds = {_kind(chosen.design, product), *map(storage_of, considered)}
    rivals = []
    for variant in evidence.designs:
        other = product_of(variant.design)
        if other is None or not can_be_ranked(variant.assessment):
            continue
        kind = _kind(variant.design, other)
        kinds.add(kind)
        if other != product or kind is not _kind(chosen.design, product):
            rivals.append(variant.assessment)

    constraint = _constraint(chosen.design, product)
    parts = [storage_text(chosen.design, product), constraint]
    if rivals:
        parts.append(_against_rivals(chosen, rivals))
    if has_lapsed_options(evidence.project):
        return sentences(*parts)  # other storage was assessed, but on other facts or prices
    if not rivals and not considered:
        parts.append(msg("No other storage product was assessed."))
    elif kinds == {AcceptedStorage.ARRAYS}:
        parts.append(msg("Storage without arrays was not assessed."))
    elif kinds == {AcceptedStorage.S2D}:
        parts.append(msg("Arrays were not assessed."))
    return sentences(*parts)


def _kind(design: Design, product: StorageProduct) -> AcceptedStorage:
    """A single host's own disks count with the pools: neither needs an array."""
    return AcceptedStorage.S2D if has_own_disks(product, max(counts_of(design))) else storage_of(product)


def storage_text(design: Design, product: StorageProduct) -> Message:
    """Say what holds the data. A product is not named again if the variant's label or its storage names it."""
    pooling = texts_for(product).pooling(design.label) if product in products_of(design) else None
    if pooling:
        return pooling
    names = writer_of(design).product_names(design)
    if names and all(str(name) in design.label for name in names) and not is_vendor_neutral(design):
        return msg("{label} uses {storage}.", label=design.label, storage=_KIND_NAMES[_kind(design, product)])
    return storage_sentence(design, product)


def storage_sentence(design: Design, product: StorageProduct) -> Message:
    if is_vendor_neutral(design):
        return msg("{label} uses arrays with active-active replication.", label=design.label)
    storage = _KIND_NAMES[_kind(design, product)]
    if names := writer_of(design).product_names(design):
        return msg("{label} uses {storage}, with {products}.", label=design.label, storage=storage, products=names)
    return msg("{label} uses {storage}.", label=design.label, storage=storage)


def _constraint(design: Design, product: StorageProduct) -> Message | None:
    """Name the fact of the client's that narrows the choice."""
    if any(item.kind is EquipmentKind.ARRAY for item in owned_items(design)):
        return msg("It reuses storage that you already own.")
    is_restricted = design.cluster.requirements.accepted_storage is not AcceptedStorage.ANY
    if is_restricted and is_accepted(product, design):
        return msg("Your requirements accept only this kind of storage.")
    return None


def _against_rivals(chosen: Assessment, rivals: Sequence[Assessment]) -> Message:
    sound = [rival for rival in rivals if rival.meets_targets]
    if labels := tuple(rival.design.label for rival in sound if lacks_only_support(rival, chosen)):
        return msg("Unlike {labels}, it needs no confirmation of support from the server vendor.", labels=labels)
    if not sound:
        return msg("Among these variants, none with other storage or replication meets every target.")
    similar, cheaper = [], []
    for rival in sound:
        if is_clearly_cheaper(rival, chosen):
            cheaper.append(rival.design.label)
        elif difference_of(rival, chosen).amount <= 0 or is_close_call(chosen, rival):
            similar.append(rival.design.label)
    targets = msg("the assessed targets") if has_assumed_sizes(chosen.design) else msg("the targets")
    if not similar and not cheaper:
        return msg(
            "Among these variants, meeting {targets} with other storage or replication costs more.", targets=targets
        )
    at_similar_cost = msg(
        "{labels} would meet {targets} too, with other storage or replication and at a similar cost.",
        labels=tuple(similar),
        targets=targets,
    )
    at_lower_cost = msg(
        "{labels} would meet {targets} too, with other storage or replication and at a lower cost.",
        labels=tuple(cheaper),
        targets=targets,
    )
    return sentences(at_similar_cost if similar else None, at_lower_cost if cheaper else None)
