"""Released names that the program no longer uses. They are reached only through the table of old names."""

import dataclasses
from collections.abc import Callable, Collection, Iterable, Sequence
from functools import wraps
from statistics import median
from typing import Any, TypeVar

from pydantic import BaseModel, ConfigDict

from designer.analysis.design_cache import is_same_to_rules, same_except
from designer.base.memoize import memoize
from designer.base.texts import msg
from designer.compat.outcome_tables import MEANINGS, tone_of
from designer.drawing.graphics.scene import SYMBOL_Z, Scene
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.memory_copy import migration_way
from designer.engine.kernel.state import PairWrites
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.link import Network
from designer.model.reference import limits
from designer.model.workload import VirtualMachine
from designer.model.write_load import WriteLoad
from designer.report.content import Align, Cell, Column, Table
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import Row
from designer.resilience.failover.options import confined_to
from designer.resilience.failover.resync import lun_writes_kib_s
from designer.resilience.network.link_quality import NO_DEGRADATION, Quality
from designer.resilience.network.migration_path import MigrationPath, stream_limit_bps
from designer.topology.down import Down

__all__ = [
    "BaseModel",
    "ConfigDict",
    "Part",
    "goodput_mbit",
    "migration_network",
    "migration_rate_mbit",
    "outcome_codes",
    "replace",
    "round_trip_ms",
]

Part = TypeVar("Part")
COUNTED = frozenset(field.name for field in dataclasses.fields(PairWrites))
_MAX_KEPT = 2048


def replace(part: Any, **changes: Any) -> Any:  # noqa: ANN401 - any dataclass
    return dataclasses.replace(part, **changes)


def once(compute: Callable[[Design], Part]) -> Callable[[Design], Part]:
    return memoize(same=is_same_to_rules)(compute)


def once_ignoring(*names: str) -> Callable[[Callable[[Design], Part]], Callable[[Design], Part]]:
    return memoize(same=same_except(*names))


def kept_for_last(compute: Callable[[Any, Any], Part]) -> Callable[[Any, Any], Part]:
    kept = kept_for_same(lambda owner, members: compute(owner, *members))
    return wraps(compute)(lambda owner, member: kept(owner, (member,)))


def kept_for_same(compute: Callable[[Any, Sequence[Any]], Part]) -> Callable[[Any, Sequence[Any]], Part]:
    """Memoize ``compute`` by the identity of an immutable owner and its immutable members, which it keeps alive."""
    known: dict[tuple[int, ...], tuple[object, Part]] = {}

    @wraps(compute)
    def answered(owner: object, members: Sequence[object]) -> Part:
        key = (id(owner), *map(id, members))
        hit = known.get(key)
        if hit is None:
            if len(known) >= _MAX_KEPT:
                known.clear()
            hit = known[key] = ((owner, *members), compute(owner, members))
        return hit[1]

    return answered


def entered_mib_s(lun: LunPair) -> float | None:
    """Return the LUN's entered average write rate, or else its entered peak."""
    return lun.peak_write_mib_s if lun.write_mib_s is None else lun.write_mib_s


def write_rate_kib_s(lun: LunPair, vms: Collection[VirtualMachine], running: Collection[str]) -> int:
    """Return the KiB/s that the running VMs among ``vms`` write to the LUN, without the design's change rate."""
    return lun_writes_kib_s(WriteLoad(tuple(vms), (lun,)), lun, running)


def sizing_mib_s(lun: LunPair) -> float | None:
    """Return the entered write rate to size a link for: the peak if synchronous, the average if asynchronous."""
    if lun.mode is ReplicationMode.ASYNC or lun.peak_write_mib_s is None:
        return entered_mib_s(lun)
    return lun.peak_write_mib_s


def round_trip_ms(km: float, *, route_factor: float, equipment_ms: float) -> float:
    """Return the RTT for a map distance of ``km``: propagation along the real route plus equipment latency."""
    return km * route_factor * limits.WAY_MS_PER_KM.value + equipment_ms


def migration_network(plan: Plan, down: Down, source: str, target: str) -> Network | None:
    """The network of :func:`migration_way`; None where none joins the nodes."""
    way = migration_way(plan, down, None, source=source, target=target)
    return None if way is None else way.network


def migration_rate_mbit(plan: Plan, down: Down, source: str, target: str) -> int:
    """Return the bandwidth between two nodes: the slowest of both adapters and the link; 0 without a network."""
    way = migration_way(plan, down, None, source=source, target=target)
    return 0 if way is None else way.rate_mbit


def goodput_mbit(design: Design, way: MigrationPath, quality: Quality = NO_DEGRADATION) -> float:
    """Return a lone migration's throughput in Mbit/s: the usable bandwidth, capped by the TCP limit."""
    usable = way.rate_mbit * design.cluster.migration.efficiency_percent / 100
    limit = stream_limit_bps(design, way, quality)
    return usable if limit is None else min(usable, limit / 1_000_000)


def outcome_codes(*failures: tuple[Row, ...]) -> Table:
    """The legend of the outcome codes that occur in these matrices."""
    verdicts = [row.verdict for rows in failures for row in rows]
    used = {case.outcome for verdict in verdicts for case in (verdict, *(branch for _, branch in verdict.branches))}
    rows = tuple(
        (Cell(outcome.value, tone_of(outcome), strong=True), Cell(MEANINGS[outcome], capital=True))
        for outcome in Outcome
        if outcome in used
    )
    return Table(msg("Outcome codes"), (Column(msg("Code"), Align.CENTRE), Column(msg("Meaning"), share=9)), rows)


def shift_between(before: Scene, after: Scene) -> tuple[float, float]:
    """Return the median displacement of the symbols common to both scenes; zero if there are none."""
    common = [
        (old.bounds, new.bounds)
        for old in before.items
        if old.z == SYMBOL_Z and (new := after.by_key.get(old.key)) is not None
    ]
    if not common:
        return 0.0, 0.0
    return median(new.x - old.x for old, new in common), median(new.y - old.y for old, new in common)


class Ground:
    """The ``ground`` of a case that shares no answers. Its caches stay empty unless a caller fills them."""

    bonds = tenants = settled = unprotected = None
    is_carried = False
    reached: dict[str, object]
    replicates: dict[str, bool]
    options: dict[object, object]

    def __init__(self) -> None:
        self.reached, self.replicates, self.options = {}, {}, {}

    def __bool__(self) -> bool:
        return False


def may_fail_over(case: Case, vm: VirtualMachine, node_id: str, living: Iterable[str]) -> bool:
    """Whether the failover threshold lets the VM's group come online on this node automatically (S6)."""
    return confined_to(case, vm, living) in {None, node_id}
