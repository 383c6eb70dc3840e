"""What the import sizes each architecture for, and how it says so."""

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from designer.base.texts import Decimal, Message, msg, msg_n
from designer.base.units import memory_text
from designer.importing.target.plan import TargetPlan
from designer.importing.target_options import Sized
from designer.infrastructure.storage.lookup import kind_for
from designer.model.architecture import Architecture
from designer.model.era import Era, facts
from designer.model.products import on_pools
from designer.model.replica import ReplicaProduct
from designer.model.site import SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.workload import VOLUME_FILL_PERCENT
from designer.model.write_load import USUAL_CHANGE_PERCENT, change_text
from designer.planning.arithmetic.hardware import NodeSize
from designer.planning.storage_choice import Variant
from designer.planning.storage_plans import POOL_RESERVE_MIB


class ClusterNodes(NamedTuple):
    """A cluster's nodes, how many of them must run all VMs, and the memory that a pool takes on each."""

    total: int
    survivors: int
    pool_mib: int


class OneSiteSizing:
    """One cluster, which runs all VMs with a node down."""

    load_title = msg("Load after growth and a failure:")

    def smallest(self, survivors: int) -> Variant:
        """Return the smallest variant in which this many nodes survive."""
        return Variant(survivors + 1, 0)

    def clusters(self, variant: Variant) -> tuple[ClusterNodes, ...]:
        return (ClusterNodes(variant.primary, max(variant.primary - 1, 1), _pool_mib(variant, SiteRole.PRIMARY)),)

    def none_fits(self, _survivors: int, size: NodeSize) -> Message:
        return msg(
            "The largest cluster, with servers of {size}, cannot run these VMs with a server down. Choose larger "
            "servers, fewer VMs, less growth or a higher vCPU ratio.",
            size=size.label,
        )

    def too_few(self, label: str, fewest: int, _era: Era) -> Message:
        return msg("{label} has too few servers: these VMs need {fewest} running.", label=label, fewest=fewest)

    def shortfall(self, sized: Sized) -> Message:
        return msg(
            "{label} misses the sizing targets: after growth and a failure, VMs need {memory}\u00a0% of the memory and "
            "{ratio} vCPUs per core.",
            label=sized.label,
            memory=sized.memory_percent,
            ratio=Decimal(sized.vcpus_per_core),
        )

    def assumptions(self, plan: TargetPlan, _product: StorageProduct) -> Iterator[Message]:
        target = plan.target
        yield msg("The new servers run {system}.", system=facts(plan.era).label)
        yield msg("Memory, vCPUs and disks are sized for {growth}\u00a0% growth.", growth=target.growth_percent)
        yield msg(
            "If one server fails, a single-site cluster must still run all VMs, with {headroom}\u00a0% of its memory "
            "free and at most {ratio} vCPUs per core.",
            headroom=target.headroom_percent,
            ratio=Decimal(target.vcpus_per_core),
        )
        yield from _shortfalls(plan)
        yield msg("Server models and adapters are typical values, to be confirmed.")


class TwoClusterSizing(OneSiteSizing):
    """Adds a standby, which runs all VMs on all its nodes."""

    def smallest(self, survivors: int) -> Variant:
        return Variant(survivors + 1, survivors)

    def clusters(self, variant: Variant) -> tuple[ClusterNodes, ...]:
        standby = ClusterNodes(variant.secondary, variant.secondary, _pool_mib(variant, SiteRole.SECONDARY))
        return *super().clusters(variant), standby

    def assumptions(self, plan: TargetPlan, product: StorageProduct) -> Iterator[Message]:
        *sizing, hardware = super().assumptions(plan, product)
        typed = plan.target.on(product).product_name if product.plain_id == ReplicaProduct.OTHER else ""
        name = typed or on_pools(product, ()).title
        standby = msg("With {product}, the standby is sized for all VMs.", product=name)
        yield from (*sizing, standby, *_unmeasured(plan), hardware)


class StretchedSizing:
    """One cluster, whose smaller site alone runs all VMs."""

    load_title = msg("Load after growth and the loss of a site:")

    def smallest(self, survivors: int) -> Variant:
        return Variant(survivors, survivors)

    def clusters(self, variant: Variant) -> tuple[ClusterNodes, ...]:
        primary, secondary, product = variant
        pool_mib = POOL_RESERVE_MIB if product and not kind_for(product).has_arrays else 0
        return (ClusterNodes(primary + secondary, min(primary, secondary), pool_mib),)

    def none_fits(self, survivors: int, size: NodeSize) -> Message:
        return msg(
            "Even {most}+{most} servers of {size} cannot run these VMs after the loss of a site. Choose larger "
            "servers, fewer VMs, less growth or a higher vCPU ratio.",
            most=survivors,
            size=size.label,
        )

    def too_few(self, label: str, fewest: int, era: Era) -> Message:
        return msg(
            "With {label} servers, the loss of a site exceeds what a host on {os} supports. These VMs need at least "
            "{fewest}+{fewest}.",
            label=label,
            os=facts(era).label,
            fewest=fewest,
        )

    def shortfall(self, sized: Sized) -> Message:
        return msg(
            "{label} with servers of {size} misses the sizing targets: after growth and the loss of a site, VMs need "
            "{memory}\u00a0% of the memory and {ratio} vCPUs per core. Check the failure matrix for VMs that do not "
            "start.",
            label=sized.label,
            size=sized.size.label,
            memory=sized.memory_percent,
            ratio=Decimal(sized.vcpus_per_core),
        )

    def assumptions(self, plan: TargetPlan, product: StorageProduct) -> Iterator[Message]:
        target = plan.target
        yield msg(
            "The new servers run {system}. The storage product is {product}.",
            system=facts(plan.era).label,
            product=product.label,
        )
        yield msg("Memory, vCPUs and disks are sized for {growth}\u00a0% growth.", growth=target.growth_percent)
        yield msg(
            "If one site is lost, the other site must run all VMs and still have {headroom}\u00a0% of its memory free.",
            headroom=target.headroom_percent,
        )
        yield msg(
            "If one site is lost, there must be no more than {ratio} vCPUs per physical core.",
            ratio=Decimal(target.vcpus_per_core),
        )
        yield from _shortfalls(plan)
        fill = VOLUME_FILL_PERCENT
        if product.uses_csv:
            yield msg(
                "VMs are spread over the CSVs so that these fill evenly. Each CSV is sized to be at most "
                "{fill}\u00a0% full after the planned growth.",
                fill=fill,
            )
        else:
            yield msg("Each VM has its own LUN, which after growth is at most {fill}\u00a0% full.", fill=fill)
        if target.runs_at_one_site(product):
            yield msg("All VMs run at the primary site, because only one site can write to their single CSV.")
        else:
            yield from plan.demand.sites.assumptions(len(plan.demand.vms))
        if product.protocol is None:
            yield msg(
                "The link between the racks is sized for two storage ports per server, not for a measured write load."
            )
        else:
            yield from _unmeasured(plan)
        yield msg("Server models, adapters and the latency between the sites are typical values, to be confirmed.")


_SIZINGS: dict[Architecture, OneSiteSizing | StretchedSizing] = {
    Architecture.ONE_SITE: OneSiteSizing(),
    Architecture.STRETCHED: StretchedSizing(),
    Architecture.TWO_CLUSTERS: TwoClusterSizing(),
}


def sizing_for(product: StorageProduct | None) -> OneSiteSizing | StretchedSizing:
    return _SIZINGS[product.architecture if product else Architecture.STRETCHED]


def sizing_of(variant: Variant | Sized) -> OneSiteSizing | StretchedSizing:
    """Without secondary nodes, any product gives one site."""
    return sizing_for(variant.product) if variant.secondary else _SIZINGS[Architecture.ONE_SITE]


def load_title(sizes: Sequence[Sized]) -> Message:
    """Name the failure that the variants are sized for, if it is the same for all."""
    first, *others = {sizing_of(sized).load_title for sized in sizes}
    return OneSiteSizing.load_title if others else first


def assumptions_of(plan: TargetPlan) -> Iterator[Message]:
    """Yield the assumptions of all variants, each once."""
    yield from _of_each_variant(plan)
    if reserve := max(nodes.pool_mib for sized in plan.sizes for nodes in sizing_of(sized).clusters(sized.variant)):
        yield msg("Storage Spaces Direct is assumed to take {memory} on each server.", memory=memory_text(reserve))


def sizing_sentences_of(plan: TargetPlan) -> tuple[Message, ...]:
    """Return the assumptions that say what the variants are sized for, and not how the inventory was read."""
    of_inventory = tuple(plan.demand.sites.assumptions(len(plan.demand.vms)))
    return tuple(assumption for assumption in _of_each_variant(plan) if assumption not in of_inventory)


def _of_each_variant(plan: TargetPlan) -> Iterator[Message]:
    each = (sizing_of(sized).assumptions(plan, sized.product or plan.product) for sized in plan.sizes)
    yield from dict.fromkeys(chain.from_iterable(each))


def _pool_mib(variant: Variant, role: SiteRole) -> int:
    """A single host has no pool."""
    nodes = variant.primary if role is SiteRole.PRIMARY else variant.secondary
    return POOL_RESERVE_MIB if nodes > 1 and variant.product and role in variant.product.pooled_sites else 0


def _shortfalls(plan: TargetPlan) -> Iterator[Message]:
    for sized in plan.sizes:
        if not sized.fits:
            yield sizing_of(sized).shortfall(sized)
        if sized.busy_percent > 100:
            yield msg(
                "{label} misses the sizing targets: after growth and a failure, the measured CPU use takes "
                "{share}\u00a0% of the cores.",
                label=sized.label,
                share=sized.busy_percent,
            )


def _unmeasured(plan: TargetPlan) -> Iterator[Message]:
    if count := sum(vm.measured_write_mib_s is None for vm in plan.demand.vms):
        yield msg_n(
            "The inventory has no write load for {n} VM; {rate} is assumed.",
            "The inventory has no write load for {n} VMs; {rate} is assumed.",
            count,
            rate=change_text(USUAL_CHANGE_PERCENT),
        )
