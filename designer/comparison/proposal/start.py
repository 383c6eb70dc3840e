"""The design from which the search of a product starts.

It is built anew, as the wizard would, and then given the client's facts. So it has none of a variant's mistakes, set
sizes or own costs, and none of the defaults of the way in which the project began. Of the variants it takes only what
this module names: a few things that the architect stated, such as Fibre Channel or a line's speed, and the assumptions
without which the results would not compare, such as the time that a VM takes to boot.
"""

from collections.abc import Sequence
from copy import replace

from designer.assessment.witness_question import is_third_site_ruled_out
from designer.comparison.by_architecture import contender_of
from designer.comparison.ranking.common_targets import have_different_targets
from designer.editing.requirements.differences import has_same_vms
from designer.editing.requirements.equipment_texts import owned_items
from designer.editing.requirements.inheritance import with_facts_of_others
from designer.editing.requirements.table import DISTANCE, ERA
from designer.editing.revision.link_rates import with_typed_rates
from designer.editing.support.lookups import with_element
from designer.editing.support.naming import free_id
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.equipment import EquipmentKind
from designer.model.link import SanProtocol
from designer.model.policy import Costs, MigrationSettings
from designer.model.pool import Copies
from designer.model.project import Project
from designer.model.set_values import as_set, is_fixed
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup
from designer.planning.advice import advised, check_fit, witnesses_for
from designer.planning.blueprint import Blueprint, WitnessPlace, build, site_misfit
from designer.planning.extent import inter_site_links, node_counts, oldest_era
from designer.planning.network.by_architecture import networking_of
from designer.planning.network.layouts import layout_for
from designer.planning.network.san import usual_san
from designer.planning.reshape import witness_place
from designer.planning.sizing.disk_demand import disk_demand_of
from designer.planning.storage_choice import (
    MediatorPlace,
    StorageChoice,
    host_paths,
    mediator_without_third_site,
    storage_choice_of,
    usual_choice,
)
from designer.planning.storage_plans import plan_for
from designer.planning.structure.era_change import with_servers_of

_MIGRATION_SETTINGS = ("parallel", "transport")
"""These are set on the hosts. The other fields of a migration are assumptions."""


def sizable_designs(project: Project, shown: str) -> list[Design]:
    """Return the designs that have VMs and a main site, the one that is ``shown`` first.

    Proposals are new clusters, so they start from an existing one only where there is no other.
    """
    designs = [design for design in project.designs if design.vms and node_counts(design)]
    new = [design for design in designs if not design.is_in_service]
    return sorted(new or designs, key=lambda design: (design.is_today, design.id != shown))


def agreeing_designs(designs: Sequence[Design]) -> list[Design]:
    """Keep those with the Windows version, VMs, targets and distance of the first."""
    on_same_version = [design for design in designs if ERA.read(design) == ERA.read(designs[0])]
    on_same_vms = [design for design in on_same_version if has_same_vms(design, designs[0])]
    same = [design for design in on_same_vms if not have_different_targets((design, designs[0]))]
    distance = next(filter(None, map(DISTANCE.read, same)), None)
    return [design for design in same if DISTANCE.read(design) in ({}, distance)]


def product_of(design: Design) -> StorageProduct | None:
    choice = storage_choice_of(design)
    return choice.product if choice else None


def counts_of(design: Design) -> tuple[int, int]:
    """Return the nodes at the primary and the secondary site."""
    primary, secondary, *_ = (*node_counts(design), 0, 0)
    return primary, secondary


def sound_witness(designs: Sequence[Design], product: StorageProduct, counts: tuple[int, int]) -> WitnessPlace:
    """Return the product's usual witness, which moves to the primary site if the client has no third one."""
    blueprint = Blueprint(*counts, era=oldest_era(designs[0]), storage=StorageChoice(product))
    place = contender_of(product).sound_witness(blueprint)
    if place is WitnessPlace.THIRD and is_third_site_ruled_out(designs):
        return WitnessPlace.PRIMARY
    return place


def chosen_witness(
    designs: Sequence[Design], product: StorageProduct, named: WitnessPlace | None
) -> WitnessPlace | None:
    """Return the witness that replaces the usual one, if the product can have it.

    A cloud witness is never a mistake. An unedited proposal has any other unusual one because its import named it.
    """
    places = [named] if named else []
    for design in designs:
        place = witness_place(design)
        its_product = product_of(design)
        is_usual = its_product is None or place is sound_witness(designs, its_product, counts_of(design))
        if not is_usual and (design.is_proposal or place is WitnessPlace.CLOUD):
            places.append(place)
    _, secondary = contender_of(product).plain_counts
    possible = witnesses_for(oldest_era(designs[0]), product)
    return next((place for place in places if place in possible and not site_misfit(product, secondary, place)), None)


def search_start(
    designs: Sequence[Design], product: StorageProduct, words: DefaultNames, copies: Copies | None = None
) -> Design:
    """The ``designs`` agree on the facts. Raises ``DesignerError``."""
    # The architect's variants have the last word, and one with two sites knows more than one with a single site.
    designs = sorted(designs, key=lambda design: (design.is_proposal, -len(node_counts(design))))
    model = designs[0]
    blueprint = replace(_blueprint(designs, product, copies), wording=words)
    check_fit(blueprint)
    design = with_servers_of(build(blueprint), model.nodes[0].hardware_era if model.nodes else blueprint.era)
    if copies is None:
        design = plan_for(product).with_advised_standby(design)
    design = networking_of(design).with_routes(design).evolve(id=free_id("start", {other.id for other in designs}))
    design = _with_assumptions(design, model)
    design = _with_product_settings(design, designs, product)
    design = _with_typed_latency(design, designs)
    design = with_typed_rates(design, designs)
    return with_facts_of_others(design, [_with_plain_roles(model), *designs[1:]])


def _blueprint(designs: Sequence[Design], product: StorageProduct, named_copies: Copies | None) -> Blueprint:
    """Describe a small cluster without VMs."""
    counts = contender_of(product).plain_counts
    storage = usual_choice(product, *counts)
    if named_copies != storage.copies:
        storage = replace(storage, copies=_advised_copies(designs[0], product, counts))
    for design in reversed(designs):
        choice = storage_choice_of(design)
        if choice is None or choice.product != product:
            continue
        if host_paths(product):
            storage = storage.keeping(choice.paths, choice.mediator if choice.mediator is MediatorPlace.CLOUD else None)
        if _has_named_copies(design, product):
            storage = replace(storage, copies=choice.copies)
            counts = counts_of(design)

    if storage.mediator is MediatorPlace.THIRD and is_third_site_ruled_out(designs):
        storage = storage.keeping(None, mediator_without_third_site(product))

    volumes = _named_volumes(designs)
    has_chosen_fibre_channel = _has_chosen_fibre_channel(designs)
    owns_fabrics = any(item.kind is EquipmentKind.FABRICS for item in owned_items(designs[0]))
    blueprint = Blueprint(
        *counts,
        witness=sound_witness(designs, product, counts),
        vms=0,
        era=oldest_era(designs[0]),
        storage=replace(storage, volumes=volumes or storage.volumes),
        network=_layout(designs, product),
        san=SanProtocol.FC if has_chosen_fibre_channel or owns_fabrics else usual_san(product),
        has_chosen_fibre_channel=has_chosen_fibre_channel,
        automatic_csvs=volumes is None,
        automatic_array_csvs=True,
        automatic_votes=True,
    )
    return advised(blueprint)


def _advised_copies(design: Design, product: StorageProduct, counts: tuple[int, int]) -> Copies:
    plan = plan_for(product)
    return plan.advised_copies(plan.mirror_nodes(*counts), oldest_era(design))


def _has_named_copies(design: Design, product: StorageProduct) -> bool:
    """Whether it is an unedited proposal with neither the usual copies nor the advised ones: its import named them."""
    unusual = disk_demand_of(design).copies if design.is_proposal else None
    return unusual is not None and unusual != _advised_copies(design, product, counts_of(design))


def _named_volumes(designs: Sequence[Design]) -> int | None:
    """Return the number of CSVs that the import of an unedited proposal named."""
    for design in designs:
        choice = storage_choice_of(design)
        if choice and choice.product.uses_csv and design.is_proposal and not design.cluster.automatic_csvs:
            return choice.volumes
    return None


def _has_chosen_fibre_channel(designs: Sequence[Design]) -> bool:
    """The first variant that has chosen it, or that is on iSCSI, decides."""
    for design in designs:
        if design.has_chosen_fibre_channel or design.uses_iscsi:
            return design.has_chosen_fibre_channel
    return False


def _layout(designs: Sequence[Design], product: StorageProduct) -> NetworkLayout:
    """Return the layout that the import of an unedited proposal named, or else the usual one."""
    era = oldest_era(designs[0])
    for design in designs:
        layout = design.network_layout
        if design.is_proposal and layout is not None and layout is not layout_for(product_of(design), era):
            return layout
    return layout_for(product, era)


def _with_assumptions(design: Design, model: Design) -> Design:
    """Take the model's requirements, assumed times and terms of cost. Owned equipment follows with the other facts."""
    theirs = model.cluster
    cluster = design.cluster.evolve(
        requirements=theirs.requirements.evolve(unused_equipment=(), planned_equipment=()),
        timings=theirs.timings.evolve(io_pause_ms=None),
        migration=theirs.migration.with_fields_of(MigrationSettings(), _MIGRATION_SETTINGS),
        costs=Costs(currency=theirs.costs.currency, years=theirs.costs.years),
        spreads_vms=theirs.spreads_vms or theirs.is_spread_unstated,
        same_servers=True,
    )
    return design.evolve(cluster=cluster)


def _with_product_settings(design: Design, designs: Sequence[Design], product: StorageProduct) -> Design:
    """Take what the project states about this product, such as its name, its latency limit or a set interval."""
    for other in designs:
        its_product = product_of(other)
        if its_product is not None and its_product.plain_id == product.plain_id:
            cluster = design.cluster.with_fields_of(other.cluster, ("generic_arrays", "replica", "timings"))
            return design.evolve(cluster=cluster)
    return design


def _with_typed_latency(design: Design, designs: Sequence[Design]) -> Design:
    """A latency that was typed describes the way between the sites, whatever runs over it."""
    links = next(filter(None, map(inter_site_links, designs)), ())
    typed_us = [link.rtt_us for link in links if is_fixed(link, ValueKind.LATENCY)]
    if not typed_us:
        return design
    slowed = [as_set(link.evolve(rtt_us=max(typed_us)), ValueKind.LATENCY) for link in inter_site_links(design)]
    return with_element(design, *slowed)


def _with_plain_roles(design: Design) -> Design:
    """Reset how the VMs replicate and fail over. Anti-affinity and further resources describe the workload."""
    vms = tuple(vm.evolve(replicated=True, replica_interval_s=None, migration_networks=()) for vm in design.vms)
    groups = []
    for group in design.groups:
        if group.further_resources or not design.vm(group.vm).is_vm:
            groups.append(group)
        else:
            groups.append(ResourceGroup(id=group.id, name=group.name, vm=group.vm, anti_affinity=group.anti_affinity))
    return design.evolve(vms=vms, groups=tuple(groups))
