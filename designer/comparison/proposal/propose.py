"""Propose a variant for each product, on the project's facts, and say why one falls short."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import count

from designer.assessment.assess import Assessment, assess
from designer.assessment.available_bandwidth import AVAILABLE_BANDWIDTH
from designer.assessment.drawbacks import drawbacks, tier_miss
from designer.assessment.effects import FailureKind, SingleEffects, evaluated
from designer.assessment.remedies import with_outside_mediator
from designer.assessment.target_texts import result_sentence
from designer.assessment.targets import recovery_checks
from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import Message, msg, sentences
from designer.base.units import milliseconds_text
from designer.comparison.by_architecture import contender_of, one_product_each
from designer.comparison.proposal.candidates import owned_counts
from designer.comparison.proposal.search import CountSearch, sound_shape
from designer.comparison.ranking.common_targets import have_different_targets
from designer.comparison.ranking.order import is_too_far
from designer.editing.commands.reshape import AddDerivedDesign
from designer.editing.support.variant_labels import free_label
from designer.editing.undo.macro import MacroCommand
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.model.set_values import with_automatic
from designer.model.storage.product import StorageProduct
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import WitnessPlace
from designer.planning.extent import inter_site_links, main_sites, node_counts, oldest_era
from designer.planning.generate import generate, with_known_set_values
from designer.planning.labels import label_beside
from designer.planning.network.by_architecture import networking_of
from designer.planning.storage_choice import storage_choice_of
from designer.planning.storage_plans import plan_for
from designer.planning.variants import variant_of
from designer.requirements.differences import has_same_vms
from designer.requirements.fixed_sizes import fixed_shortages
from designer.requirements.inheritance import as_new_variant
from designer.requirements.table import DISTANCE
from designer.requirements.update import with_earlier_sizing
from designer.resilience.cluster.fault_syntax import parse_target
from designer.topology.fibre import usual_rtt_us


@record
class ProposedVariant:
    """``design`` is None if the product cannot work at all. Unless it ``is_new``, it is one of the project's.

    ``reason`` says why the product cannot meet the requirements.
    """

    product: StorageProduct
    design: Design | None
    reason: Message | None
    is_new: bool = False


def propose(
    project: Project,
    shown: str = "",
    *,
    products: Sequence[StorageProduct] = (),
    witness: WitnessPlace | None = None,
    words: DefaultNames = ENGLISH_NAMES,
    progress: Callable[[float], None] = lambda _: None,
) -> tuple[ProposedVariant, ...]:
    """Return the least costly sound variant of each product; by default, one product for each architecture.

    Where the variants differ, facts and product are those of the one ``shown``. Raises ``DesignerError`` without VMs.
    """
    project = with_earlier_sizing(project)
    designs = sorted((it for it in project.designs if it.vms and node_counts(it)), key=lambda it: it.id != shown)
    if not designs:
        raise DesignerError("proposal-empty", msg("Add or import VMs first; the variants are sized for them."))
    products = products or one_product_each(map(_product_of, designs), oldest_era(designs[0]))
    agreeing = _agreeing(designs)

    def best_of(place: int, product: StorageProduct) -> Assessment | Message:
        own, steps = [design for design in agreeing if _product_of(design) == product], count()
        try:
            model = own[0] if own else _converted(agreeing, product, words)
            start = _with_sound_parts(with_automatic(with_known_set_values(model)))
            search = CountSearch(project, start, product, words=words, witness=witness)
            rivals = [assess(design, project) for design in own]
            best = search.best(rivals, lambda: progress((place + 1 - 0.8 ** next(steps)) / len(products)))
        except DesignerError as refusal:
            return refusal.message
        return _too_far_text(best.design, product) if is_too_far(best) else best

    results = [best_of(*each) for each in enumerate(products)]
    beside = [*project.designs, *(it.design for it in results if isinstance(it, Assessment))]

    def proposed(product: StorageProduct, result: Assessment | Message) -> ProposedVariant:
        if not isinstance(result, Assessment):
            return ProposedVariant(product, None, result)
        design = result.design
        if is_new := design not in project.designs:
            label = free_label(project, label_beside(design, beside, words))
            design = design.evolve(label=label, description="", layout=arrange(design))
        if reason := _shortfall(result, design.label):
            reason = sentences(reason, *fixed_shortages(result))
        return ProposedVariant(product, design, reason, is_new)

    return tuple(map(proposed, products, results))


def addition_of(proposal: Iterable[ProposedVariant]) -> MacroCommand:
    added = (AddDerivedDesign(it.design, it.design.label) for it in proposal if it.design and it.is_new)
    return MacroCommand(tuple(added), msg("Propose variants"))


def proposal_summary(proposal: Sequence[ProposedVariant]) -> Iterator[Message]:
    """Labels can contain commas."""
    if added := "; ".join(it.design.label for it in proposal if it.design and it.is_new):
        yield msg("Added: {labels}.", labels=added)
    if kept := "; ".join(it.design.label for it in proposal if it.design and not it.is_new):
        yield msg("Already the best of its architecture: {labels}.", labels=kept)


def _product_of(design: Design) -> StorageProduct | None:
    choice = storage_choice_of(design)
    return choice.product if choice else None


def _agreeing(designs: Sequence[Design]) -> list[Design]:
    """Keep those with the VMs, targets and distance of the first."""
    same = [it for it in designs if has_same_vms(it, designs[0]) and not have_different_targets((it, designs[0]))]
    distance = next(filter(None, map(DISTANCE.read, same)), None)
    return [design for design in same if DISTANCE.read(design) in ({}, distance)]


def _converted(designs: Sequence[Design], product: StorageProduct, words: DefaultNames) -> Design:
    """Start from a design with two sites if there is one, since it knows the second site and the link."""
    source = max(designs, key=lambda design: len(node_counts(design)))
    plain, most = contender_of(product).plain_counts, plan_for(product).site_nodes(oldest_era(source))[-1]
    least = min(max(owned_counts(source)), most)
    shape = sound_shape(source, product, *(n and max(n, least) for n in plain))
    return as_new_variant(variant_of(source, shape, words=words), designs, keeps_stated=False)


def _with_sound_parts(design: Design) -> Design:
    """Add a second route and a mediator where they belong, and replicate as often as the RPOs need."""
    design = networking_of(design).with_routes(with_outside_mediator(design) or design)
    faster = contender_of(design).with_shorter_intervals(design)
    return min((design, *faster), key=_missed_rpos) if faster else design


def _missed_rpos(design: Design) -> int:
    design = generate(design)
    loss = evaluated(design, parse_target(f"site:{main_sites(design)[0].id}", design))
    checks = recovery_checks(design, SingleEffects(((FailureKind.SITE, loss),)))
    return sum(check.id == "rpo" and check.is_met is False for check in checks)


def _too_far_text(design: Design, product: StorageProduct) -> Message:
    km, rtt_us = max((link.distance_km, link.rtt_us) for link in inter_site_links(design))
    if rtt_us > usual_rtt_us(km):
        return msg(
            "A latency of {time} is too high for synchronous replication with {product}.",
            time=milliseconds_text(rtt_us),
            product=product.title,
        )
    return msg("{km}\u00a0km is too far for synchronous replication with {product}.", km=km, product=product.title)


def _shortfall(variant: Assessment, label: str) -> Message | None:
    """Name a target that the variant misses, and all its errors."""
    missed = _missed_target(variant, label)
    if not variant.errors:
        return missed
    errors = msg("{label} has errors: {titles}.", label=label, titles=variant.errors)
    return errors if missed is None else sentences(missed, errors)


def _missed_target(variant: Assessment, label: str) -> Message | None:
    # Too little bandwidth rules out the architecture, and can be the cause of a tier's miss.
    for check in variant.missed_targets:
        if check.id == AVAILABLE_BANDWIDTH:
            return msg("{label} misses a target: {reason}", label=label, reason=result_sentence(check))
    if miss := tier_miss(variant):
        return msg("{label} misses a target: {reason}", label=label, reason=msg("{title}.", title=miss))
    if not variant.meets_targets:
        of_component = any(check.case is FailureCase.COMPONENT for check in variant.missed_targets)
        reasons = drawbacks(variant) or [*map(result_sentence, variant.missed_targets)]
        return msg("{label} misses a target: {reason}", label=label, reason=reasons[0 if of_component else -1])
    return None
