"""Settle what the user left open (product, Windows version, node counts and sizes) without building a design."""

from dataclasses import replace

from designer.inventory.default_sizes import mostly_unknown
from designer.inventory.draft import ImportOptions
from designer.inventory.inventory import Inventory
from designer.inventory.selection import chosen, with_guests
from designer.inventory.target.demand import demand_of
from designer.inventory.target.node_sizing import NodeSizing
from designer.inventory.target.plan import TargetPlan
from designer.inventory.target_options import Sized, Target
from designer.model.era import Era
from designer.planning import storage_plans
from designer.planning.advice import products_for


def preview(estate: Inventory, options: ImportOptions) -> tuple[Sized, ...]:
    """Return the variants that the import would make. Raises ``DesignerError`` if there are none."""
    return plan_for(chosen(with_guests(estate, options), options), options).sizes


def plan_for(estate: Inventory, options: ImportOptions) -> TargetPlan:
    """Plan for all VMs of the inventory. Raises ``DesignerError``."""
    target = options.target or Target()
    product = target.storage or products_for(target.era or list(Era)[-1])[0]
    era = target.era or product.usual_era
    demand = demand_of(estate, options, era)

    def variants(wanted: Target) -> tuple[Sized, ...]:
        counts = storage_plans.plan_for(wanted.storage or product).site_nodes(era)
        return NodeSizing(demand.vms, wanted, era, counts).variants()

    smallest = tuple(variants(replace(target.on(each), storage=each))[0] for each in target.products)
    plan = TargetPlan(target, product, era, demand, smallest or variants(target))
    if mostly_unknown(estate, options):
        plan = replace(plan, sizes=tuple(replace(sized, rests_on_defaults=True) for sized in plan.sizes))
    for sized in plan.sizes:
        plan.blueprint(sized)
    return plan
