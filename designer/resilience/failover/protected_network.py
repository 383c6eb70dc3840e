"""Protected networks: the cluster moves a VM off a node that no client reaches (docs/model/failures.md)."""

from collections.abc import Iterator

from designer.base.units import US_PER_S
from designer.infrastructure.topology.links import nodes_without_uplink
from designer.model.design import Design
from designer.model.era import Era
from designer.model.node import Node
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.cpu_compatibility import cpu_obstacle
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.failover.options import choices, without_paused
from designer.resilience.network.migration_path import path_between

_ERAS_WITHOUT_IT = frozenset({Era.W2008R2, Era.W2008R2SP1, Era.W2012})
DETECTION_US = 60 * US_PER_S
"""How long the cluster takes to notice. It is an assumption: one thorough health check of the VM, at its default."""


def is_protected(design: Design, vm: VirtualMachine) -> bool:
    """Whether the cluster watches the network: a VM's by default from 2012 R2 on, and another role's IP address."""
    is_watched = not vm.is_vm or _ERAS_WITHOUT_IT.isdisjoint(design.eras)
    return is_watched and bool(vm.luns) and design.group_of(vm.id) is not None


def migration_targets(
    case: Case,
    vm: VirtualMachine,
    source: Node,
    active_members: tuple[str, ...],
    *,
    restart: FailoverOption | None = None,
) -> Iterator[str]:
    """Yield the members with an uplink that can take the VM without a storage failover, those of its site first.

    ``restart`` is the option by which the VM has come to ``source`` in this case. Its storage failover is done by then.
    """
    design = case.design
    if source.id not in active_members or not is_protected(design, vm):
        return
    done = (restart.effort, restart.changes) if restart and restart.changes else (FailoverKind.LOCAL, ())
    cut = nodes_without_uplink(design, case.down)
    options = without_paused(design, choices(case, vm, active_members)).by_node.values()
    able = [design.node(way.node) for way in options if (way.effort, way.changes) == done and way.node not in cut]
    for target in sorted(able, key=lambda node: node.site != source.site):
        if not vm.is_vm or _can_migrate(case, vm, source, target):
            yield target.id


def _can_migrate(case: Case, vm: VirtualMachine, source: Node, target: Node) -> bool:
    if cpu_obstacle(source, target) is not None:
        return False
    return path_between(case.design, case.down, vm, ends=(source, target)) is not None
