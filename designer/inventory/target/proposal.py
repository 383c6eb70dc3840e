"""Settle what the user left open (product, Windows version, node counts and sizes) without building a design."""

from dataclasses import replace

from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import msg
from designer.inventory.default_sizes import mostly_unknown
from designer.inventory.draft import ImportOptions
from designer.inventory.inventory import Inventory
from designer.inventory.selection import chosen, with_guests
from designer.inventory.target.demand import WorkloadDemand, demand_of
from designer.inventory.target.node_sizing import NodeSizing
from designer.inventory.target_options import Sized, Target
from designer.model.era import Era, facts
from designer.model.link import SanProtocol
from designer.model.products import unstretched_product
from designer.model.storage.product import StorageProduct
from designer.planning import storage_plans
from designer.planning.advice import advised, check_fit, products_for, usual_witness_of, witnesses_for
from designer.planning.blueprint import Blueprint, site_misfit
from designer.planning.network.san import iscsi_misfit
from designer.planning.storage_choice import usual_choice


@record
class TargetPlan:
    """A target with its product and Windows version settled, its VMs, and its variants."""

    target: Target
    product: StorageProduct
    era: Era
    demand: WorkloadDemand
    sizes: tuple[Sized, ...]

    @property
    def runs_at_one_site(self) -> bool:
        return self.target.runs_at_one_site(self.product)

    def of(self, sized: Sized) -> "TargetPlan":
        """Return the plan on the variant's own product."""
        return replace(
            self, product=(sized.product or self.product) if sized.secondary else unstretched_product(has_standby=False)
        )

    def blueprint(self, sized: Sized) -> Blueprint:
        """Return the variant without VMs. Raises ``DesignerError`` if product, version and witness do not fit."""
        product = sized.product or self.product
        storage = usual_choice(product, sized.primary, sized.secondary)
        storage = replace(storage, volumes=self.target.volumes or storage.volumes)
        blueprint = Blueprint(sized.primary, sized.secondary, vms=0, era=self.era, storage=storage)
        blueprint = replace(blueprint, witness=self.target.witness or usual_witness_of(blueprint))
        check_fit(blueprint)
        reason = iscsi_misfit(product) if self.target.san is SanProtocol.ISCSI else None
        if reason := reason or site_misfit(product, sized.secondary, blueprint.witness):
            raise DesignerError("storage-misfit", reason)
        if blueprint.witness not in witnesses_for(self.era, product):
            message = msg("{os} has no cloud witness; use a file share.", os=facts(self.era).label)
            raise DesignerError("sizing-witness", message)
        return advised(replace(blueprint, node_size=sized.size, network=self.target.network, san=self.target.san))


def preview(estate: Inventory, options: ImportOptions) -> tuple[Sized, ...]:
    """Return the variants that the import would make. Raises ``DesignerError`` if there are none."""
    return plan_for(chosen(with_guests(estate, options), options), options).sizes


def plan_for(estate: Inventory, options: ImportOptions) -> TargetPlan:
    """Plan for all VMs of the inventory. Raises ``DesignerError``."""
    target = options.target or Target()
    product = target.storage or products_for(target.era or list(Era)[-1])[0]
    era = target.era or product.usual_era
    demand = demand_of(estate, options, era)
    counts = storage_plans.plan_for(product).site_nodes(era)
    plan = TargetPlan(target, product, era, demand, NodeSizing(demand.vms, target, era, counts).variants())
    if mostly_unknown(estate, options):
        plan = replace(plan, sizes=tuple(replace(sized, rests_on_defaults=True) for sized in plan.sizes))
    for sized in plan.sizes:
        plan.blueprint(sized)
    return plan
