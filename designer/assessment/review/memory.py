"""Too little memory as a cause, with the memory that each server needs.

The need counts the VMs that only the review's other remedies let fail over: those without a second copy, a clustered
role or a possible owner at the other site. For example, two servers with 371 GiB between them must take VMs of 565 GiB
and keep 10 % free. They lack 257 GiB, or 129 GiB each, which is rounded up to 160 GiB.
"""

from collections.abc import Iterable, Iterator, Mapping
from math import ceil

from designer.analysis.finding import Finding
from designer.analysis.headroom import (
    Headroom,
    headrooms_with_all_vms,
    on_site_headrooms_with,
    vms_to_free,
    worst_headroom,
)
from designer.analysis.outage_causes import Cause
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import RequirementTable
from designer.assessment.review.cause import OpenFindings, Purchase, ReviewCause, UnsizedCost
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import MIB_PER_GIB, memory_text, percent_text
from designer.editing.support.lookups import with_element
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.node import Node
from designer.model.unknowns import has_unknown_memory
from designer.resilience.evaluation.name_lists import named

_MEMORY_RULES = ("ME01", "ME02", "ME04", "ME07", "ME11", "HR04")
_MODULE_MIB = 32 * MIB_PER_GIB
"""Memory is added in multiples of this."""
_RESTART_ELSEWHERE = SiteText(
    msg("Some VMs then restart at the other site."), msg("Some VMs then restart in the other rack.")
)


def memory_causes(today: Design, findings: OpenFindings, table: RequirementTable) -> Iterator[ReviewCause]:
    """Yield the shortage that the VMs suffer, and then the one at a site which the other site makes up for.

    They are one cause if they concern the same servers, so that no server is given memory twice.
    """
    if has_unknown_memory(today):
        return
    freed = vms_to_free(today)
    missed = {row.id for row in table.rows if row.status is Status.MISSED and row.is_open_point}
    is_reported = RowId.MEMORY in missed or findings.has(*_MEMORY_RULES) or any(map(_lacks_memory, findings.left))
    # If the memory suffices today, any shortage comes from the other remedies, and no finding reports it yet.
    is_reported = is_reported or (bool(freed) and not _short(today, filter(None, [worst_headroom(today)])))
    short = _short(today, headrooms_with_all_vms(today)) if is_reported else []
    short_on_site = _short(today, on_site_headrooms_with(today, freed)) if is_reported or RowId.SERVER in missed else []
    if not _nodes_of(short).isdisjoint(_nodes_of(short_on_site)):
        short, short_on_site = short + short_on_site, []

    for key, rooms in (("memory", short), ("memory-on-site", short_on_site)):
        if rooms:
            taken = (*findings.take(*_MEMORY_RULES), *findings.take_if(_lacks_memory))
            yield _cause(today, key, rooms, taken)


def _lacks_memory(finding: Finding) -> bool:
    return finding.outage_cause is Cause.MEMORY


def _short(today: Design, rooms: Iterable[Headroom]) -> list[Headroom]:
    return [room for room in rooms if not room.meets(today.cluster.targets.headroom_percent)]


def _nodes_of(rooms: Iterable[Headroom]) -> set[str]:
    return {node_id for room in rooms for node_id in room.nodes}


def _cause(today: Design, key: str, rooms: list[Headroom], findings: tuple[Finding, ...]) -> ReviewCause:
    worst = min(rooms, key=lambda room: (room.is_on_site, not room.not_started, room.percent))
    sites = {today.node(node_id).site for node_id in _nodes_of(rooms)}
    title = msg("The servers have too little memory")
    if len(sites) == 1 and not today.is_single_site:
        title = msg("Too little memory at {site}", site=today.name_of(sites.pop()))
    balance = msg(
        "If {site} is lost, the remaining servers have {available} of memory for VMs that need {wanted}.",
        site=today.name_of(worst.lost),
        available=memory_text(worst.pool.available_mib),
        wanted=memory_text(worst.pool.wanted_mib),
    )
    explanation = sentences(balance, _consequence(today, worst))
    added_mib = _added_mib(today, rooms)
    enlarged = [_with_more(today.node(node_id), mib) for node_id, mib in added_mib.items()]
    row_ids = [RowId.MEMORY]
    if any(room.is_on_site or room.lost in today.node_ids for room in rooms):
        row_ids.append(RowId.SERVER)
    if any(room.not_started and not room.is_on_site for room in rooms) and not today.is_single_site:
        row_ids.append(RowId.SITE)
    return ReviewCause(
        key,
        title,
        explanation,
        _remedy(today, added_mib),
        Purchase(today, with_element(today, *enlarged)) if enlarged else UnsizedCost.NOT_ESTIMATED,
        is_serious=not worst.has_overflow and (bool(worst.not_started) or worst.percent < 0),
        findings=findings,
        row_ids=tuple(row_ids),
    )


def _consequence(today: Design, room: Headroom) -> Message:
    if room.has_overflow:
        return worded_for(_RESTART_ELSEWHERE, today)
    if room.not_started:
        return msg("Some VMs then cannot start.")
    if room.percent < 0:
        return msg("The VMs then do not all get the memory that they need.")
    target = percent_text(today.cluster.targets.headroom_percent or 0)
    return msg("Less than the reserve of {share} then stays free.", share=target)


def _added_mib(today: Design, rooms: Iterable[Headroom]) -> dict[str, int]:
    """Return the memory to add to each server, in the design's order. The servers of one case get equal shares."""
    usable_share = 1 - (today.cluster.targets.headroom_percent or 0) / 100
    lacking_mib: dict[str, float] = {}
    for room in rooms:
        share_mib = (room.pool.wanted_mib / usable_share - room.pool.available_mib) / len(room.nodes)
        if room.not_started:  # a VM needs all its memory on one server, even where the sum would suffice
            largest = max((today.vm(vm_id).memory for vm_id in room.not_started), key=lambda vm: vm.startup_mib)
            share_mib = max(share_mib, largest.startup_mib + largest.overhead_mib)
        for node_id in room.nodes:
            lacking_mib[node_id] = max(lacking_mib.get(node_id, 0), share_mib)

    added_mib = {}
    for node in today.nodes:
        if lacking_mib.get(node.id, 0) > 0:
            mib = _MODULE_MIB * ceil(lacking_mib[node.id] / _MODULE_MIB)
            while _with_more(node, mib).available_mib - node.available_mib < lacking_mib[node.id]:
                mib += _MODULE_MIB  # the host keeps a part of it
            added_mib[node.id] = mib
    return added_mib


def _with_more(node: Node, mib: int) -> Node:
    return node.evolve(memory_mib=node.memory_mib + mib)


def _remedy(today: Design, added_mib: Mapping[str, int]) -> Message:
    if not added_mib:
        return msg("Add memory to the servers that take over, or lower the VMs' startup memory.")
    steps = []
    for mib, node_ids in group_by(added_mib, added_mib.__getitem__).items():
        step = msg_n(
            "Add {memory} to {nodes}.",
            "Add {memory} to each of {nodes}.",
            len(node_ids),
            memory=memory_text(mib),
            nodes=named(today, node_ids),
        )
        steps.append(step)
    return sentences(*steps)
