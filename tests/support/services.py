"""Designs whose first two VMs are one service."""

from functools import cache

from designer.base.ids import replace_by_id
from designer.editing.requirements.service_marks import MarkService
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.model.workload import ServiceKind
from designer.planning.generate import generate
from designer.planning.structure.by_architecture import with_reachable_targets
from tests.support.tiers import tiered
from tests.support.unstretched import replicated

CORE = Tier(name="Core", site=TierTargets(rto_s=3600, rpo_s=3600))


def with_vm(design, *vms):
    return design.evolve(vms=replace_by_id(design.vms, *vms))


def marked(design, kind, count=2):
    command = MarkService(design.id, "S", kind, tuple(vm.id for vm in design.vms[:count]))
    return generate(command.apply(Project(designs=(design,))).designs[0])


@cache
def paired(tier=CORE):
    """Hyper-V Replica with an unmarked service: VM-01 has no replica, and VM-02 runs at the standby."""
    [design] = with_reachable_targets([replicated(2, 2, vms=8)])
    spread = marked(tiered(design, (tier, slice(2))), ServiceKind.ASYNC_GROUP)
    members = (vm.evolve(kept_local=False, replicated=False, service_kind=None) for vm in spread.vms[:2])
    return generate(with_vm(spread, *(as_set(vm, ValueKind.NODE, ValueKind.SECOND_COPY) for vm in members)))
