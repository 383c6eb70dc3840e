"""How long a VM waits for a resync before it can start.

See docs/model/storage.md#decision-table rows D5, D10 and D11.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from designer.base.units import KIB_PER_MIB, MIB_PER_GIB, US_PER_S
from designer.infrastructure.storage.pair import COPYING, R2_WRITABLE, REPLICATING_STATES
from designer.model.write_load import write_load
from designer.resilience.cluster.access import running_node
from designer.resilience.cluster.condition import Case, at_start
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.durations import notice_us
from designer.resilience.failover.options import keeps_enabler
from designer.resilience.failover.resync import (
    backlog_kib,
    bundles_of,
    copy_us,
    left_kib_s,
    links_between,
    lun_writes_kib_s,
    total_bps,
    vms_by_lun,
    write_rates,
)
from designer.resilience.network.fair_share import BITS_PER_KIB, Flow, left_bps, shares


def copied_us(case: Case, quorum: Quorum) -> Mapping[str, int]:
    """Return when each running resync ends, in microseconds after the failure. Those that never end are omitted.

    The backlog is what running VMs have written since replication stopped. Pairs on the same links share the bandwidth
    evenly, and get more once the cluster has stopped other writing VMs.
    """
    design, before = case.design, case.before
    if not before.is_copying:
        return {}
    moving = [lun for lun in design.luns if before.pair(lun.id).state in COPYING and case.replicates(lun)]
    if not moving:
        return {}
    written = write_rates(design, {vm_id for vm_id, node in before.vms if node is not None})
    running = _still_running(case)
    stops = _written_until_noticed(case, quorum)
    mirrored = [lun.id for lun in design.luns if before.pair(lun.id).state in REPLICATING_STATES | COPYING]
    writes = []
    for since_us in sorted({0, *stops.values()}):
        live = write_rates(design, running - {vm_id for vm_id, until_us in stops.items() if until_us <= since_us})
        writes.append((since_us, {lun_id: live[lun_id] for lun_id in mirrored}))
    volumes = {lun.id: backlog_kib(lun, written[lun.id]) for lun in moving}
    return _sent_us(case, volumes, writes)


def copied_back_us(
    case: Case, quorum: Quorum, lun_ids: Collection[str], *, begins_us: Mapping[str, int] | None = None
) -> Mapping[str, int]:
    """Return the microseconds that each LUN needs to update R1 from R2 once the VM is down (row D10).

    The volume is the existing backlog plus what VMs wrote until the cluster stopped them. VMs that keep running on a
    shared volume add to it until its copy begins, at ``begins_us``. Pairs on the same links share the bandwidth evenly.
    """
    if not lun_ids:
        return {}
    design, before = case.design, case.before
    moving = [lun for lun in design.luns if lun.id in lun_ids and before.pair(lun.id).state in R2_WRITABLE]
    moving = [lun for lun in moving if case.replicates(lun)]
    if not moving:
        return {}
    start = at_start(design)
    written = write_rates(design, set(start.vm_ids) - start.idle)
    stopped = _written_until_noticed(case, quorum)
    live = write_rates(design, _still_running(case) - stopped.keys())
    volumes, on_lun = {}, vms_by_lun(design)
    for lun in moving:
        whole_us = case.copied.get(lun.id, 0)
        is_updated = start.pair(lun.id).state in COPYING
        lacks = 0 if is_updated else written[lun.id] * lun.stale_s * US_PER_S
        lacks += live[lun.id] * max((begins_us or {}).get(lun.id, 0) - whole_us, 0)
        for vm in on_lun[lun.id]:
            if vm.id in stopped:
                lacks += lun_writes_kib_s(write_load(design), lun, {vm.id}) * max(stopped[vm.id] - whole_us, 0)
        volumes[lun.id] = min(-(-lacks // US_PER_S), lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB)
    mirrored = [lun for lun in design.luns if before.pair(lun.id).state in REPLICATING_STATES]
    return _sent_us(case, volumes, [(0, {lun.id: live[lun.id] for lun in (*mirrored, *moving)})])


def _written_until_noticed(case: Case, quorum: Quorum) -> dict[str, int]:
    """Return the VMs that keep writing after the failure, and after how many microseconds the cluster stops each."""
    return {
        vm.id: notice_us(case, quorum, vm)
        for vm in case.design.vms_by_id(sorted(_still_running(case)))
        if (node := case.before.node_of(vm.id)) is not None
        and case.design.group_of(vm.id) is not None
        and (not quorum.is_active_member(node) or not keeps_enabler(case, vm, node))
    }


def _still_running(case: Case) -> frozenset[str]:
    """Return the VMs still running right after the failure, before the cluster reacts."""
    return frozenset(vm.id for vm in case.design.vms if running_node(case, vm)) - case.down.vms


def _sent_us(case: Case, volumes: Mapping[str, int], writes: Sequence[tuple[int, Mapping[str, int]]]) -> dict[str, int]:
    """Return when each transfer ends, in microseconds. All start together and share the bandwidth evenly.

    ``writes`` gives the host write rates in KiB/s by LUN, each with its start time. Host writes have priority.
    """
    sent_us: dict[str, int] = {}
    left, ahead = dict(volumes), list(writes)
    now, beside = ahead.pop(0)
    while left:
        speed = _speeds(case, left, beside)
        lasts = {lun_id: copy_us(volume, speed[lun_id]) for lun_id, volume in left.items()}
        passed = min(lasts.values())
        if ahead and ahead[0][0] < now + passed:
            until, beside = ahead.pop(0)
            passed = until - now
        now += passed
        sent_us |= {lun_id: now for lun_id, time in lasts.items() if time == passed}
        left = {
            lun_id: volume - volume * passed // lasts[lun_id]
            for lun_id, volume in left.items()
            if lun_id not in sent_us
        }
    return sent_us


def _speeds(case: Case, copying: Collection[str], writes: Mapping[str, int]) -> dict[str, int]:
    """Return each pair's resync rate in KiB/s, limited by its replication links and the IP links that carry them."""
    design = case.design
    capacity: dict[str, int] = {}
    taken: dict[str, int] = {}
    parts: dict[str, tuple[str, ...]] = {}
    beside = Counter[frozenset[str]]()
    for lun_id, rate in writes.items():
        beside[design.lun(lun_id).arrays] += rate
    for lun_id in {*copying, *writes}:
        ends = design.lun(lun_id).arrays
        links = links_between(design, case.down, ends)
        bundles = bundles_of(design, case.down, links)
        for name, bundle in bundles.items():
            taken[name] = taken.get(name, 0) + writes.get(lun_id, 0) * BITS_PER_KIB
            capacity[name] = left_bps(total_bps(bundle), taken[name])
        between = "/".join(sorted(ends))
        capacity[between] = left_kib_s(links, beside[ends]) * BITS_PER_KIB
        parts[lun_id] = (between, *sorted(bundles))
    listed = tuple(copying)
    rates = shares([Flow(place, parts[lun_id]) for place, lun_id in enumerate(listed)], capacity)
    return {lun_id: rates[place] // BITS_PER_KIB for place, lun_id in enumerate(listed)}
