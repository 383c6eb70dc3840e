"""Live migration memory copy: network choice, bandwidth and pre-copy rounds, in integer KiB and microseconds."""

from math import ceil

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.texts import Message
from designer.base.units import KIB_PER_MIB, US_PER_MS, US_PER_S, mib_per_second, microseconds, rate_text
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import VmState
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.node import Node
from designer.resilience.network.link_quality import NO_DEGRADATION, Quality
from designer.resilience.network.migration_options import saving_percent
from designer.resilience.network.migration_path import MigrationPath, path_between, stream_limit_bps
from designer.resilience.network.precopy import Precopy, PrecopyProgress, precopy_from

BPS_PER_MBIT = 1_000_000


class CopyRound(Struct, frozen=True):
    """One memory round: KiB sent and microseconds taken, both rounded up."""

    volume_kib: int
    time_us: int


class CopyPlan(Struct, frozen=True):
    """The pre-copy rounds of a live migration and the remainder that is sent during the blackout."""

    rounds: tuple[CopyRound, ...]
    rest: CopyRound

    @property
    def sent_kib(self) -> int:
        return sum(copy_round.volume_kib for copy_round in self.rounds) + self.rest.volume_kib


class CopyProgress(Struct, frozen=True):
    """Progress of a copy: KiB left in the current round, its elapsed time, and the number of completed rounds."""

    left_kib: int
    elapsed_us: int = 0
    made: int = 0


def boot_node(plan: Plan, vm: VmState) -> Node:
    """The node whose CPU features the VM has; a run begins with every VM booted on its node in the design."""
    return plan.nodes[vm.booted_on or plan.vms[vm.id].node]


def migration_way(plan: Plan, down: Down, vm_id: str | None, *, source: str, target: str) -> MigrationPath | None:
    """Return the VM's live migration path: the first network in its preference order that connects both nodes."""
    has_own_order = vm_id is not None and plan.vms[vm_id].migration_networks
    return _way_between(plan, down, vm_id if has_own_order else None, (source, target))


@memoize()
def _way_between(plan: Plan, down: Down, vm_id: str | None, ends: tuple[str, str]) -> MigrationPath | None:
    vm = None if vm_id is None else plan.vms[vm_id]
    return path_between(plan.design, down, vm, ends=(plan.nodes[ends[0]], plan.nodes[ends[1]]))


def way_bps(design: Design, way: MigrationPath, quality: Quality = NO_DEGRADATION) -> int:
    """Return the bandwidth that one migration can use on the path, in bit/s, capped by the TCP stream limit."""
    limit = stream_share_bps(design, way, quality)
    rate = way.rate_mbit * BPS_PER_MBIT
    return rate if limit is None else min(rate, limit)


def stream_share_bps(design: Design, way: MigrationPath, quality: Quality) -> int | None:
    """Return the gross bandwidth equivalent to one TCP stream's throughput limit; None if there is no limit."""
    limit = stream_limit_bps(design, way, quality)
    return None if limit is None else max(1, limit * 100 // design.cluster.migration.efficiency_percent)


def rate_text_of(rate_bps: int) -> Message:
    """Format a bandwidth share in whole Mbit/s, at least 1."""
    return rate_text(max(1, round(rate_bps / BPS_PER_MBIT)))


def plan_copy(plan: Plan, vm_id: str, assigned_mib: int, rate_mbit: float) -> CopyPlan:
    """Plan the rounds for a VM with ``assigned_mib`` at ``rate_mbit``, using the design's pre-copy model."""
    return plan_rest(plan, vm_id, assigned_mib, rate_mbit, progress=CopyProgress(assigned_mib * KIB_PER_MIB))


def plan_rest(plan: Plan, vm_id: str, assigned_mib: int, rate_mbit: float, *, progress: CopyProgress) -> CopyPlan:
    """Re-plan a running copy at ``rate_mbit``. The first round returned is the remainder of the current one."""
    settings = plan.design.cluster.migration
    vm = plan.vms[vm_id]
    result = precopy_from(
        PrecopyProgress(progress.left_kib / KIB_PER_MIB, progress.elapsed_us / US_PER_S, progress.made),
        memory_mib=float(assigned_mib),
        rate_mib_s=mib_per_second(rate_mbit, settings.efficiency_percent / 100),
        dirty_mib_s=vm.dirty_mib_s,
        hot_set_mib=None if vm.hot_set_mib is None else float(vm.hot_set_mib),
        law=settings.law.value,
        rounds=settings.rounds if settings.rounds is not None else plan.era_facts.copy_rounds,
        downtime_target_s=settings.downtime_target_ms * US_PER_MS / 1_000_000,
        fixed_downtime_s=0.0,
        time_saving=saving_percent(plan.design) / 100,
    )
    return _to_integers(result)


def plan_after_round(
    plan: Plan, vm_id: str, assigned_mib: int, rate_mbit: float, *, number: int, took_us: int
) -> CopyPlan:
    """Re-plan at ``rate_mbit`` what follows the round ``number``, from 1, which has just ended after ``took_us``."""
    # The model resumes inside a round: the pages dirtied during it decide whether another follows, and how large it is.
    at_end_of_round = CopyProgress(left_kib=0, elapsed_us=took_us, made=number - 1)
    copy = plan_rest(plan, vm_id, assigned_mib, rate_mbit, progress=at_end_of_round)
    _ended_round, *later_rounds = copy.rounds
    return CopyPlan(tuple(later_rounds), copy.rest)


def rest_us(plan: Plan, volume_kib: int, rate_mbit: float) -> int:
    """Return the microseconds needed to send a volume with no further rounds, as during the blackout."""
    rate_mib_s = mib_per_second(rate_mbit, plan.design.cluster.migration.efficiency_percent / 100)
    return microseconds(volume_kib / KIB_PER_MIB / rate_mib_s)


def _to_integers(result: Precopy) -> CopyPlan:
    """Round to whole KiB and microseconds, which hides last-bit differences in ``exp`` between platforms."""
    rounds = tuple(
        CopyRound(_kib(copy_round.sent_mib), microseconds(copy_round.time_s)) for copy_round in result.rounds
    )
    return CopyPlan(rounds, CopyRound(_kib(result.rest_mib), microseconds(result.rest_s)))


def _kib(mib: float) -> int:
    return ceil(round(mib * KIB_PER_MIB, 6))
