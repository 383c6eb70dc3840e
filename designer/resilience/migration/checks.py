"""The limits that live migrations must keep.

The rules MG05, MG06, MG10 and MG12 report these checks. The rate of a route, and the latency that the carrier may
deliver, are chosen so that the same checks pass.
"""

from collections.abc import Iterable, Iterator
from enum import StrEnum

from designer.base.units import US_PER_MS, seconds
from designer.model.design import Design
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.workload import VirtualMachine
from designer.resilience.migration.moves import Move, Moves
from designer.resilience.network.migration_options import parallel_migrations


class MigrationCheck(StrEnum):
    BLACKOUT = "blackout"
    GUEST_CLUSTER = "guest-cluster"
    CONVERGENCE = "convergence"
    DRAIN = "drain"


FailedCheck = tuple[MigrationCheck, str]
"""A check with the id of the VM that fails it; for a drain, that of the node."""


def failed_checks(design: Design, moves: Moves) -> set[FailedCheck]:
    failed = {(MigrationCheck.BLACKOUT, move.vm.id) for move in long_blackouts(design, moves)}
    failed |= {(MigrationCheck.GUEST_CLUSTER, move.vm.id) for move in guest_cluster_timeouts(design, moves)}
    failed |= {(MigrationCheck.CONVERGENCE, move.vm.id) for move in diverging_moves(design, moves)}
    failed |= {(MigrationCheck.DRAIN, node.id) for node, _ in slow_drains(design, moves)}
    return failed


def blackout_limit_s(design: Design) -> float:
    """Return what TCP sessions tolerate, or the design's blackout target if that is shorter."""
    limit_ms = design.cluster.migration.tcp_tolerance_ms
    if design.cluster.targets.blackout_ms is not None:
        limit_ms = min(limit_ms, design.cluster.targets.blackout_ms)
    return seconds(limit_ms * US_PER_MS)


def long_blackouts(design: Design, moves: Moves) -> list[Move]:
    return _pausing_longer(moves, design.vms, blackout_limit_s(design))


def guest_cluster_timeouts(design: Design, moves: Moves) -> list[Move]:
    sensitive = [vm for vm in design.vms if vm.time_sensitive]
    return _pausing_longer(moves, sensitive, limits.GUEST_CLUSTER_S.value)


def diverging_moves(design: Design, moves: Moves) -> list[Move]:
    """Return the migrations of the VMs that dirty their memory at least as fast as it is copied."""
    return [move for vm in design.vms if (move := moves.overrun(vm)) is not None]


def slow_drains(design: Design, moves: Moves) -> Iterator[tuple[Node, list[Move]]]:
    """Yield the nodes whose VMs, moved one at a time, do not leave within a maintenance window; each with its moves."""
    if parallel_migrations(design) > 1:
        return
    for node in design.nodes:
        possible = (moves.inside(vm) or moves.across(vm) for vm in design.vms_on(node.id))
        drain = [move for move in possible if move is not None]
        if sum(move.total_s for move in drain) > limits.MAINTENANCE_WINDOW_S.value:
            yield node, drain


def _pausing_longer(moves: Moves, vms: Iterable[VirtualMachine], limit_s: float) -> list[Move]:
    possible = (moves.across(vm) or moves.inside(vm) for vm in vms)
    return [move for move in possible if move is not None and move.copied.downtime_s > limit_s]
