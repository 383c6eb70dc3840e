"""A design on other node counts or another product, as if it had been made so. Set sizes and placed VMs stay."""

from copy import replace

from designer.base.ids import replace_by_id
from designer.infrastructure.storage.racks import spans_racks
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.ownership import as_new_cluster
from designer.model.products import product_named
from designer.model.set_values import PLACEMENT, as_set, automatic_values, is_fixed, with_automatic
from designer.model.storage.catalogue import CHOICES, CLASSIC_ARRAY
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import WitnessPlace, with_advised_settings
from designer.planning.carried_layout import carried_layout
from designer.planning.extent import node_counts
from designer.planning.generate import generate
from designer.planning.owned_equipment import keeping_owned
from designer.planning.reshape import Shape, has_third_site, reshape, shape_of, with_witness_at, witness_after
from designer.planning.sizing.placement import lone_standby
from designer.planning.sizing.votes import with_all_votes_set, with_fewest_votes_set
from designer.planning.storage_choice import StorageChoice, mediator_without_third_site, storage_choice_of
from designer.planning.structure.storage_change import with_storage


def variant_of(
    design: Design, shape: Shape, *, words: DefaultNames = ENGLISH_NAMES, exact_votes: bool = False
) -> Design:
    """Return the design in another shape, generated for it and arranged like the original.

    Its votes are automatic, unless the shape removes some or ``exact_votes`` asks for the shape's in any case.
    One that is made from Today, or from a change of it, is a new cluster.
    """
    design = as_new_cluster(design)
    variant = keeping_owned(with_automatic(design, PLACEMENT), lambda planned: reshape(planned, shape, words))
    variant = _with_placed_vms(design, variant)
    # The description and the costs that were entered for the original stay with it.
    shared_costs = variant.cluster.costs.evolve(named_costs=())
    variant = variant.evolve(description="", cluster=variant.cluster.evolve(costs=shared_costs))
    if shape.storage:
        variant = _with_defaults_of(design, variant, product_named(shape.storage))
    if exact_votes or shape.removes_votes:
        variant = with_fewest_votes_set(generate(with_all_votes_set(variant)))
    else:
        variant = generate(variant)
    return variant.evolve(layout=carried_layout(design, variant))


def comparable_variant(
    design: Design, shape: Shape, *, words: DefaultNames = ENGLISH_NAMES, assumes_third_site: bool = False
) -> Design:
    """Return the design in another shape, as :func:`variant_of` does, but add no third site only for a mediator."""
    variant = variant_of(design, shape, words=words)
    may_have_third_site = assumes_third_site or has_third_site(design) or shape.witness is WitnessPlace.THIRD
    choice = storage_choice_of(variant)
    if may_have_third_site or not has_third_site(variant) or choice is None:
        return variant
    choice = replace(choice, mediator=mediator_without_third_site(choice.product))
    variant = generate(with_storage(variant, choice, words))
    return variant.evolve(layout=carried_layout(design, variant))


def with_product(design: Design, choice: StorageChoice, words: DefaultNames = ENGLISH_NAMES) -> Design:
    """Return the design on this storage, generated for it. Raises ``DesignerError``."""
    old = storage_choice_of(design)
    if choice == old or not all(node_counts(design)):
        return with_storage(design, choice, words)

    changed = keeping_owned(design, lambda planned: with_storage(planned, choice, words))
    if old and choice.product.uses_csv and choice.volumes != old.volumes:
        changed = changed.evolve(cluster=changed.cluster.evolve(automatic_csvs=False))
    has_new_architecture = changed.is_stretched != design.is_stretched
    if has_new_architecture:
        # The witness and the waivers answered the questions of the other architecture.
        if changed.witness or changed.is_stretched:
            shape = replace(shape_of(changed), storage=choice.product.id)
            # The chosen storage may have a mediator at a third site, or need a witness outside its two racks.
            uses_third_site = has_third_site(changed) or spans_racks(changed)
            place = witness_after(design, shape, assumes_third_site=uses_third_site)
            changed = with_witness_at(changed, place, words)
        changed = _with_placed_vms(design, with_automatic(changed.evolve(waivers=()), PLACEMENT))

    changed = _with_defaults_of(design, changed, choice.product)
    changed = generate(with_automatic(changed, (ValueKind.VOLUMES, ValueKind.SECOND_COPY, ValueKind.DIRECTION)))
    return changed.evolve(layout=carried_layout(design, changed))


def _with_placed_vms(original: Design, variant: Design) -> Design:
    """Put each VM whose node is set back on that node, if the variant has it and the VM is still at its site.

    A VM that has lost its node stays set on a lone standby, because generating would move it to the other site.
    """
    set_nodes = _nodes_to_keep(original, variant)
    standby = None if variant.cluster.spreads_vms else lone_standby(variant)
    placed = []
    for vm in variant.vms:
        if vm.id not in set_nodes:
            continue
        neighbour_ids = {node.id for node in variant.nodes_in(variant.node(vm.node).site)}
        if set_nodes[vm.id] in neighbour_ids:
            placed.append(as_set(vm.evolve(node=set_nodes[vm.id]), ValueKind.NODE))
        elif standby is not None and vm.node == standby.id:
            placed.append(as_set(vm, ValueKind.NODE))
    return variant.evolve(vms=replace_by_id(variant.vms, *placed)) if placed else variant


def _nodes_to_keep(original: Design, variant: Design) -> dict[str, str]:
    """Return the set node of each VM that stays on it, by the VM's id.

    In a cluster that is frozen or imported as it is, all VMs are set. Keeping them would leave added nodes empty, so
    those of a site that gains nodes are spread again.
    """
    is_frozen = not any(automatic_values(original, (ValueKind.NODE, ValueKind.MEMORY, ValueKind.CPU)))
    growing_sites = {node.site for node in variant.nodes if node.id not in original.by_id} if is_frozen else set()
    placed = (vm for vm in original.vms if is_fixed(vm, ValueKind.NODE))
    return {vm.id: vm.node for vm in placed if original.node(vm.node).site not in growing_sites}


def _with_defaults_of(before: Design, design: Design, product: StorageProduct) -> Design:
    """Give it the settings of another product, and its arrays in place of those that came with a product."""
    if (old := storage_choice_of(before)) and old.product == product:
        return design
    examples = {other.array for other in CHOICES} | {CLASSIC_ARRAY}
    arrays = tuple(
        array.evolve(family=product.array[0], model=product.array[1])
        if product.array and (array.family, array.model) in examples and not (array.preset or array.owned)
        else array
        for array in design.arrays
    )
    return with_advised_settings(design.evolve(arrays=arrays), product)
