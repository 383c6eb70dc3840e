"""Distribute VMs over sites, nodes and volumes, and size nodes, volumes, drives and links for them.

The functions take plain values, so they serve a generated design, a changed one and an imported inventory alike. All
margins are assumptions (docs/model/sizes.md).
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from math import ceil

from designer.base.ids import natural_key
from designer.infrastructure.storage.capacity.pool_capacity import MOST_RESERVE_DRIVES
from designer.model.node import root_reserve_mib
from designer.model.product_size import ListedDrive
from designer.model.reference import limits
from designer.model.workload import VOLUME_FILL_PERCENT, VirtualMachine
from designer.planning.arithmetic.hardware import GIB
from designer.planning.arithmetic.vm_mix import is_mix

USUAL_CSV_GIB = 16_000
"""The size above which the data is divided among more CSVs."""
CSV_STEP_GIB = 500
"""The size of a CSV is a multiple of this."""
MOST_USUAL_CSVS = limits.POOL_VOLUMES.value
"""The most CSVs that are generated, on any storage."""
_MEMORY_GIB = (96, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096, 6144, 8192, 12_288, 16_384)
_DRIVE_GIB = (1788, 3576, 7153, 14_305, 28_610)
"""Flash drives of 1.92 to 30.72 TB."""
_FEWEST_DRIVES, _USUAL_DRIVES, _MOST_DRIVES = 4, 12, 256
_MOST_LISTED_DRIVES = 24
"""The bays of a usual two-unit server."""
_MOST_NEIGHBOURS = 7
"""The nodes that share a failed node's VMs. More gain little, and each owner order is a VM class to evaluate."""


def apportion(weights: Mapping[str, int], count: int) -> tuple[str, ...]:
    """Give ``count`` turns to the keys in proportion to their weights, and return the key of each turn.

    Every key with a positive weight first gets one turn, in the order given. The rest follow the Sainte-Laguë method,
    which interleaves the keys: the weights ``{"p": 2, "s": 1}`` give six turns as p, s, p, p, s, p.
    """
    keys = [key for key, weight in weights.items() if weight > 0]
    if not keys:
        return ()
    turns = keys[:count]
    turns_by_key = dict.fromkeys(keys, 1)
    while len(turns) < count:
        # The key with the highest quotient, weight / (2 × turns + 1), is next. That is the lowest reciprocal.
        next_key = min(keys, key=lambda key: (2 * turns_by_key[key] + 1) / weights[key])
        turns_by_key[next_key] += 1
        turns.append(next_key)
    return tuple(turns)


def deal(homes: Sequence[str], places: Mapping[str, Sequence[str]]) -> tuple[str, ...]:
    """Deal items round the places of their home, such as VMs round the nodes or the volumes of their site."""
    turns = dict.fromkeys(places, 0)
    dealt = []
    for home in homes:
        dealt.append(places[home][turns[home] % len(places[home])])
        turns[home] += 1
    return tuple(dealt)


def weights(vms: Sequence[VirtualMachine], load: Callable[[VirtualMachine], int]) -> dict[str, int]:
    """Return the VMs' loads in the order in which they are placed, which does not depend on the order given.

    The largest come first. The VMs of a mix all weigh 1 and start with the smallest, so they are dealt round.
    """
    sign = 1 if is_mix(vms) else -1
    keys = {vm.id: (sign * load(vm), sign * (vm.disk_gib or 0), natural_key(vm.sort_name or vm.name)) for vm in vms}
    return {vm.id: 1 if sign > 0 else load(vm) for vm in sorted(vms, key=lambda vm: keys[vm.id])}


def balance(loads: Mapping[str, int], capacities: Mapping[str, int], used: Mapping[str, int]) -> dict[str, str]:
    """Map each load, largest first, to the place that is then least full. ``used`` is what the places already hold."""
    places, sizes = list(capacities), [max(capacity, 1) for capacity in capacities.values()]
    held = [used.get(place, 0) for place in places]
    are_equal = len(set(sizes)) == 1
    placed = {}
    for key, load in sorted(loads.items(), key=lambda item: -item[1]):
        fills: Sequence[float] = held  # of equal places, the one that holds least is the least full
        if not are_equal:
            fills = [(own + load) / size for own, size in zip(held, sizes, strict=True)]
        emptiest = fills.index(min(fills))
        placed[key] = places[emptiest]
        held[emptiest] += load
    return placed


def local_owners(vms: Iterable[VirtualMachine], sites: Iterable[Sequence[str]]) -> dict[str, tuple[str, ...]]:
    """Return each VM's preferred owners at its own site, given the node ids of each site. Its node comes first.

    The VMs of a node differ in their second owner, so that the node's failure spreads their memory evenly.
    """
    needs: defaultdict[str, dict[str, int]] = defaultdict(dict)
    for vm in vms:
        needs[vm.node][vm.id] = memory_need_mib(vm)
    owners: dict[str, tuple[str, ...]] = {}
    for node_ids in sites:
        for home in node_ids:
            neighbours = starting_at(node_ids, home)[1:]
            if not neighbours:
                owners |= dict.fromkeys(needs[home], (home,))
                continue
            for vm_id, second in balance(needs[home], dict.fromkeys(neighbours[:_MOST_NEIGHBOURS], 1), {}).items():
                owners[vm_id] = (home, *starting_at(neighbours, second))
    return owners


def owners_by_turn(node_ids: Sequence[str], home: str, turn: int) -> tuple[str, ...]:
    """Return the preferred owners at its site for a node's VM number ``turn``; the neighbours take turns as second."""
    neighbours = starting_at(node_ids, home)[1:]
    shift = turn % min(len(neighbours), _MOST_NEIGHBOURS) if neighbours else 0
    return (home, *neighbours[shift:], *neighbours[:shift])


def starting_at(node_ids: Sequence[str], first: str) -> tuple[str, ...]:
    """Rotate the ids so that ``first`` leads."""
    start = node_ids.index(first)
    return (*node_ids[start:], *node_ids[:start])


def memory_need_mib(vm: VirtualMachine) -> int:
    """Return the host memory that a VM takes: its overhead, and its startup memory or its buffered demand."""
    memory = vm.memory
    wanted = (memory.demand_mib or 0) * (100 + memory.buffer_percent) // 100 if memory.is_dynamic else 0
    return max(memory.startup_mib, min(wanted, memory.largest_mib)) + memory.overhead_mib


def memory_for_vms_mib(needs: Sequence[int], survivors: int, headroom_percent: int, growth_percent: int = 0) -> int:
    """Return the memory that each survivor must offer to VMs with these needs, in whatever order they start."""
    share = sum(needs) / survivors
    # VMs are indivisible: an even share plus the largest VM always fits.
    unevenness = max(needs, default=0) * (survivors - 1) / survivors
    return ceil(max(share * (100 + growth_percent) / (100 - headroom_percent), share + unevenness))


def memory_step_mib(needed: int, reserve_mib: int | None = None) -> int:
    """Return the smallest usual memory size that leaves ``needed`` MiB after the host reserve."""
    for size in (gib * GIB for gib in _MEMORY_GIB):
        if size - (root_reserve_mib(size) if reserve_mib is None else reserve_mib) >= needed:
            return size
    step = 1024 * GIB
    return ceil(needed / (step - root_reserve_mib(step))) * step


def volume_size_gib(used_gib: float, *, shared: bool) -> int:
    """Return the size of a volume for this much data: in steps of 500 GiB for a CSV, of 10 GiB for a VM's own LUN."""
    step = CSV_STEP_GIB if shared else 10
    return max(1, ceil(used_gib * 100 / VOLUME_FILL_PERCENT / step)) * step


def whole_tib_in_gib(size_gib: int) -> int:
    return ceil(size_gib / 1024) * 1024


def csvs_for_data(size_gib: float, least: int) -> int:
    """Return the number of CSVs for volumes of this total size: an even number, unless ``least`` is more."""
    pairs = ceil(size_gib / USUAL_CSV_GIB / 2)
    return min(max(2 * pairs, least), MOST_USUAL_CSVS)


def csvs_for_pool(wanted: int, site_nodes: int, sites: int = 1) -> int:
    """Round a number of CSVs up to a multiple of the nodes, so that each owns equally many (S100).

    ``sites`` is the number of sites that need CSVs of their own.
    """
    rounds = max(ceil(wanted / site_nodes), sites)
    return min(rounds * site_nodes, MOST_USUAL_CSVS)


def drives_needed(volumes_gib: int, copies: int, rack_nodes: int, drive_gib: int) -> int:
    """Return the drives per node at which a site holds this many copies, beside the reserve for repairs."""
    drives = ceil(volumes_gib * copies / drive_gib) + min(rack_nodes, MOST_RESERVE_DRIVES)
    return max(_FEWEST_DRIVES, ceil(drives / rack_nodes))


def drives_for(volumes_gib: int, copies: int, rack_nodes: int, listed: Sequence[ListedDrive] = ()) -> tuple[int, int]:
    """Return the number of drives per node and their size in GiB: the least costly listed ones, or else small ones."""
    return _chosen_drives(lambda size: drives_needed(volumes_gib, copies, rack_nodes, size), listed)


def mirrored_drives_for(needed_gib: int, listed: Sequence[ListedDrive] = ()) -> tuple[int, int]:
    """Return the number and size of a single host's drives, in mirrored pairs."""
    return _chosen_drives(lambda size: 2 * ceil(needed_gib / size), listed)


def _chosen_drives(count_of: Callable[[int], int], listed: Sequence[ListedDrive]) -> tuple[int, int]:
    sufficient = [drive for drive in listed if count_of(drive.capacity_gib) <= _MOST_LISTED_DRIVES]
    if sufficient:
        size = min(sufficient, key=lambda drive: count_of(drive.capacity_gib) * drive.amount).capacity_gib
    else:
        size = next((size for size in _DRIVE_GIB if count_of(size) <= _USUAL_DRIVES), _DRIVE_GIB[-1])
    return min(count_of(size), _MOST_DRIVES), size


def rack_link_mbit(rack_nodes: int, port_mbit: int) -> int:
    """Return the bandwidth between the racks of a pool: two storage ports for each node of a rack (S88)."""
    return min(2 * rack_nodes * port_mbit, 10_000_000)
