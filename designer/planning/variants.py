"""A design on other node counts or another product, as if it had been made so. What the user chose stays."""

from collections.abc import Container
from dataclasses import replace

from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.node import Node
from designer.model.products import product_named
from designer.model.storage.catalogue import CHOICES
from designer.model.storage.product import StorageProduct
from designer.model.tiers import tier_groups
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import with_advised_settings
from designer.planning.extent import node_counts
from designer.planning.layout_update import updated_layout
from designer.planning.network.host_ports import port_rate_mbit
from designer.planning.reshape import Shape, reshape, shape_of, with_quorum, witness_after
from designer.planning.sizing.links import lacks_bandwidth, with_rates
from designer.planning.sizing.nodes import node_needs, size_of
from designer.planning.sizing.sized import ALL_PARTS, SizedPart, sized
from designer.planning.storage_choice import StorageChoice, storage_choice_of
from designer.planning.structure.storage_change import with_enough_drives, with_storage
from designer.replica.links import site_links

_OF_NODES = frozenset((SizedPart.MEMORY, SizedPart.CPU))


def variant_of(
    design: Design, shape: Shape, *, resize_nodes: bool = True, words: DefaultNames = ENGLISH_NAMES
) -> Design:
    """Return the design in another shape, sized for it. What the user sized may grow, but never shrinks."""
    variant = reshape(design, shape, words).evolve(description="")
    if shape.storage:
        variant = _with_defaults_of(design, variant, product_named(shape.storage))
    variant = _resized(design, variant, ALL_PARTS if resize_nodes else ALL_PARTS - _OF_NODES, grows_nodes=True)
    return variant.evolve(layout=arrange(variant, design.layout))


def with_product(design: Design, choice: StorageChoice, words: DefaultNames = ENGLISH_NAMES) -> Design:
    """Return the design on this storage, sized for it; nodes that the user sized stay. Raises ``DesignerError``."""
    changed, old = with_storage(design, choice, words), storage_choice_of(design)
    if choice == old or not all(node_counts(design)):
        return changed
    if old and choice.product.uses_csv and choice.volumes != old.volumes:
        changed = changed.evolve(cluster=changed.cluster.evolve(automatic_csvs=False))
    parts = ALL_PARTS
    if changed.is_stretched != design.is_stretched:
        # Votes, witness and waivers answered the questions of the other architecture.
        shape = replace(shape_of(changed), silent_primary=0, silent_secondary=0, storage=choice.product.id)
        if changed.witness or changed.is_stretched:
            shape = replace(shape, witness=witness_after(design, shape))
        changed = with_quorum(changed, shape, words).evolve(waivers=())
    elif not design.cluster.spreads_vms:
        parts -= {SizedPart.PLACEMENT}
    changed = _resized(design, _with_defaults_of(design, changed, choice.product), parts, grows_nodes=False)
    return changed.evolve(layout=updated_layout(design, changed))


def _with_defaults_of(before: Design, design: Design, product: StorageProduct) -> Design:
    """Give it the settings of another product, and its arrays in place of those that came with a product."""
    if (old := storage_choice_of(before)) and old.product == product:
        return design
    examples = {other.array for other in CHOICES}
    arrays = tuple(
        array.evolve(family=product.array[0], model=product.array[1])
        if product.array
        and (array.family, array.model) in examples
        and not (array.preset or array.owned)
        and array.cost is None
        else array
        for array in design.arrays
    )
    return with_advised_settings(design.evolve(arrays=arrays), product)


def _resized(before: Design, design: Design, parts: frozenset[SizedPart], *, grows_nodes: bool) -> Design:
    """Size the parts. The user's sizes are those of ``before`` that sizing would not have given it."""
    usual = _as_last_sized(before)
    rates = _rates(usual)
    chosen = dict(_rates(before).items() - rates.items())
    if _volumes_gib(usual) < _volumes_gib(before) <= _volumes_gib(design) and not before.cluster.automatic_csvs:
        parts -= {SizedPart.VOLUMES}
    fresh = sized(_with_plain_lan(design, chosen), parts)
    needs = node_needs(fresh)

    def node_of(own: Node, new: Node) -> Node:
        key = own.id if own.id in before.node_ids else (before.nodes_in(own.site) or before.nodes)[-1].id
        old, automatic, need = before.node(key), usual.node(key), needs[own.id]
        if own.owned:
            return own
        if new.drives and old.drives * old.drive_gib > automatic.drives * automatic.drive_gib:
            new = new.evolve(drives=old.drives, drive_gib=old.drive_gib)
        if size_of(old) == size_of(automatic) and not old.preset:
            return new
        if not grows_nodes or size_of(own).cores >= min(need.cores(own.threads_per_core), size_of(new).cores):
            new = new.with_fields_of(own, ("sockets", "cores_per_socket", "cpu_family"))
        grows = grows_nodes and own.available_mib < min(need.memory_mib, new.available_mib)
        return new if grows else new.evolve(memory_mib=own.memory_mib)

    is_short = bool(chosen) and lacks_bandwidth(design)
    kept = {
        key: chosen[key] if mbit == rates[key] and not is_short else max(mbit, chosen[key])
        for key, mbit in _rates(fresh).items()
        if key in chosen
    }
    return with_enough_drives(with_rates(fresh, kept).evolve(nodes=tuple(map(node_of, design.nodes, fresh.nodes))))


def _as_last_sized(design: Design) -> Design:
    """Size it with or without its tiers, whichever it is closer to: they may have been set since."""
    plain, parts = _with_plain_lan(design, ()), ALL_PARTS - {SizedPart.COPIES}
    results = [sized(plain, parts)]
    if tier_groups(design):
        results.append(sized(plain.evolve(vms=tuple(vm.evolve(tier="") for vm in plain.vms)), parts))
    return max(results, key=lambda it: (it.nodes == design.nodes, _rates(it) == _rates(design)))


def _rates(design: Design) -> dict[str, int]:
    return {link.id: link.rate_mbit for link in design.network_links + design.replication_links}


def _with_plain_lan(design: Design, keeping: Container[str]) -> Design:
    """Give the routes the speed of a node's port, which sizing leaves to those that carry no storage traffic."""
    port = max(map(port_rate_mbit, design.nodes), default=0)
    return with_rates(design, {link.id: port for link in site_links(design) if port and link.id not in keeping})


def _volumes_gib(design: Design) -> int:
    used = {key for vm in design.vms for key in vm.luns}
    return sum(lun.r1.size_gib for lun in design.luns if lun.csv or lun.id in used)
