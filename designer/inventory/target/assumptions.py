"""The assumptions behind the sized variants, and the warning for one that falls short."""

from collections.abc import Iterator
from itertools import chain

from designer.base.texts import Decimal, Message, msg, msg_n
from designer.inventory.target.proposal import TargetPlan
from designer.inventory.target_options import Sized
from designer.model.era import facts
from designer.model.workload import VOLUME_FILL_PERCENT
from designer.model.write_load import USUAL_CHANGE_PERCENT, change_text
from designer.storage.lookup import kind_for


def assumptions_of(plan: TargetPlan) -> Iterator[Message]:
    """Yield the assumptions of all variants, each once."""
    plans = [plan.of(sized) for sized in plan.sizes]
    each = (
        _stretched(variant) if kind_for(variant.product).is_protected else _unstretched(variant) for variant in plans
    )
    yield from dict.fromkeys(chain.from_iterable(each))


def _unstretched(plan: TargetPlan) -> Iterator[Message]:
    target = plan.target
    yield msg("The new nodes run {system}.", system=facts(plan.era).label)
    yield msg("Memory, vCPUs and disks are sized for {growth}\u00a0% growth.", growth=target.growth_percent)
    yield msg(
        "A cluster at one site is to run all VMs with a node down, {headroom}\u00a0% of its memory free and at most "
        "{ratio} vCPUs per core.",
        headroom=target.headroom_percent,
        ratio=Decimal(target.vcpus_per_core),
    )
    yield from (shortfall(sized) for sized in plan.sizes if not sized.fits)
    if plan.product.replicates_vms:
        yield msg("With Hyper-V Replica, the standby is sized for all VMs.")
        yield from _unmeasured(plan)
    yield msg("Server models and adapters are typical values, to be confirmed.")


def _stretched(plan: TargetPlan) -> Iterator[Message]:
    target, product = plan.target, plan.product
    yield msg("The new nodes run {system}, with {product}.", system=facts(plan.era).label, product=product.label)
    yield msg("Memory, vCPUs and disks are sized for {growth}\u00a0% growth.", growth=target.growth_percent)
    yield msg(
        "After the loss of a site, the other is to run all VMs with {headroom}\u00a0% of its memory free.",
        headroom=target.headroom_percent,
    )
    yield msg(
        "After the loss of a site, a physical core is to carry at most {ratio} vCPUs; CPU use is not considered.",
        ratio=Decimal(target.vcpus_per_core),
    )
    yield from (shortfall(sized) for sized in plan.sizes if not sized.fits)
    yield (
        msg(
            "VMs are packed onto CSVs by disk size; after growth, a CSV is at most {fill}\u00a0% full.",
            fill=VOLUME_FILL_PERCENT,
        )
        if product.uses_csv
        else msg("Each VM has its own LUN, which after growth is at most {fill}\u00a0% full.", fill=VOLUME_FILL_PERCENT)
    )
    if plan.runs_at_one_site:
        yield msg("All VMs run at the primary site, because only one site can write to their single CSV.")
    else:
        yield from plan.demand.sites.assumptions(len(plan.demand.vms))
    if product.protocol is None:
        yield msg("The link between the racks is sized for two storage ports per node, not for a measured write load.")
    else:
        yield from _unmeasured(plan)
    yield msg("Server models, adapters and the latency between the sites are typical values, to be confirmed.")


def _unmeasured(plan: TargetPlan) -> Iterator[Message]:
    if count := sum(vm.measured_write_mib_s is None for vm in plan.demand.vms):
        yield msg_n(
            "The inventory has no write load for {n} VM; {rate} is assumed.",
            "The inventory has no write load for {n} VMs; {rate} is assumed.",
            count,
            rate=change_text(USUAL_CHANGE_PERCENT),
        )


def shortfall(sized: Sized) -> Message:
    """Warn that a variant misses the sizing targets."""
    if not sized.is_stretched:
        return msg(
            "{label} misses the sizing targets: after growth and a failure, VMs need {memory}\u00a0% of the memory and "
            "{ratio} vCPUs per core.",
            label=sized.label,
            memory=sized.memory_percent,
            ratio=Decimal(sized.vcpus_per_core),
        )
    return msg(
        "{label} with nodes of {size} misses the sizing targets: after growth and the loss of a site, VMs need "
        "{memory}\u00a0% of the memory and {ratio} vCPUs per core. Check the failure matrix for VMs that do not start.",
        label=sized.label,
        size=sized.size.label,
        memory=sized.memory_percent,
        ratio=Decimal(sized.vcpus_per_core),
    )
