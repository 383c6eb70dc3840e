"""Why these servers: the failure that they must carry, and whether memory or CPU runs out first."""

from collections.abc import Iterator
from math import floor

from msgspec import Struct

from designer.analysis.figures.survivors import not_counted_text
from designer.analysis.headroom import (
    Headroom,
    checked_headroom,
    fullest_node,
    node_loads,
    today_and_grown,
    worst_cpu_load,
    worst_cpu_use,
)
from designer.assessment.assess import Assessment
from designer.assessment.memory_left import shortage
from designer.base.texts import Message, msg, msg_in, msg_n, sentences, site_text
from designer.base.units import memory_text, percent_text
from designer.infrastructure.storage.racks import SiteText
from designer.model.design import Design
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.sizing.listed import listed_servers
from designer.planning.sizing.nodes import fitted_node, node_needs, size_of, with_sized_nodes
from designer.resilience.evaluation.reasons import never_running_text

_DOUBLED_PERCENT = 100
_NOTICEABLE_PERCENT = 2


class _Limit(Struct, frozen=True):
    """Memory or CPU in its worst case. Today's load can grow by ``spare_percent`` before it reaches the target."""

    name: Message
    case: Headroom
    spare_percent: float


def servers_conclusion(assessment: Assessment) -> Message:
    design = assessment.design
    if not design.vms:
        return msg("The design has no VMs, so the size of the servers is not checked against a workload.")
    if assessment.idle_count:
        return sentences(never_running_text(assessment.idle_count), *_memory_shortage(assessment))
    cpu = worst_cpu_load(design)
    memory = checked_headroom(design) or cpu
    if memory is None:
        return msg("No server can take over the workload after a failure.")

    use = worst_cpu_use(design)
    limits = [_memory_limit(design, memory), *_cpu_limit(design, cpu)]
    if use is not None:
        limits.append(_Limit(msg_in("tighter limit", "the measured CPU use"), use, use.most_busy_growth()))
    tightest = min(limits, key=lambda limit: limit.spare_percent)
    has_room = tightest.spare_percent >= memory.growth_percent and not memory.not_started
    missed = list(_missed_targets(design, memory, cpu))
    if use is not None and use.grown.lacks_cores:
        missed.append(msg("The servers have too few cores for the measured CPU use."))
    return sentences(
        _origin(design, tightest.case, is_enough=has_room),
        _room_to_grow(tightest, is_only_limit=len(limits) == 1) if has_room else None,
        *missed,
        _fullest_node(design, memory),
        None if missed else _busiest_node(design),
        *_memory_shortage(assessment),
    )


def _memory_limit(design: Design, room: Headroom) -> _Limit:
    least_free = design.cluster.targets.headroom_percent or 0
    return _Limit(msg_in("tighter limit", "memory"), room, room.most_memory_growth(least_free))


def _cpu_limit(design: Design, load: Headroom | None) -> Iterator[_Limit]:
    """Without a target for the vCPUs per core, CPU sets no limit."""
    most = design.cluster.requirements.vcpus_per_core
    if load is not None and most is not None:
        yield _Limit(msg_in("tighter limit", "CPU"), load, load.most_cpu_growth(most))


def _origin(design: Design, hardest: Headroom, *, is_enough: bool) -> Message:
    """Say where the size comes from. Only a size that the program would choose today is said to be derived."""
    if not hardest.lost:
        return msg("The size is checked for normal operation, since no failure adds to the load.")
    case = SiteText(msg_in("hardest case", "the loss of a site"), msg_in("hardest case", "the loss of a rack"))
    failure = case.in_document(design)
    if hardest.lost in design.node_ids:
        failure = msg_in("hardest case", "the failure of one server")

    if owned := sum(node.owned for node in design.nodes):
        return msg_n(
            "The design reuses {n} existing server, and its capacity is checked against the hardest case, {failure}.",
            "The design reuses {n} existing servers, and its capacity is checked against the hardest case, {failure}.",
            owned,
            failure=failure,
        )
    if is_enough and _has_derived_sizes(design):
        return _sized_for_local_restart(design) or msg(
            "The servers are sized for the hardest case, {failure}, and rounded up to a usual configuration.",
            failure=failure,
        )
    return msg("The specified servers are checked against the hardest case, {failure}.", failure=failure)


def _sized_for_local_restart(design: Design) -> Message | None:
    """Return None unless the servers have more memory so that a failed one's VMs can stay at their site."""
    needs = node_needs(design, with_local_restart=False)
    listed = listed_servers(design)
    enough_mib = max(fitted_node(node, needs[node.id], listed).memory_mib for node in design.nodes)
    memory_mib = max(node.memory_mib for node in design.nodes)
    if enough_mib >= memory_mib:
        return None
    sizes = {"memory": memory_text(memory_mib), "enough": memory_text(enough_mib)}
    reason = SiteText(
        msg(
            "The servers have {memory} so that the VMs of a failed one can restart at their own site. For the loss of "
            "a site, which decides the cores, {enough} would do.",
            **sizes,
        ),
        msg(
            "The servers have {memory} so that the VMs of a failed one can restart in their own rack. For the loss of "
            "a rack, which decides the cores, {enough} would do.",
            **sizes,
        ),
    )
    one_type = msg("All are of one type, so that any can replace another.") if design.cluster.same_servers else None
    return sentences(reason.in_document(design), one_type)


def _has_derived_sizes(design: Design) -> bool:
    if any(is_fixed(node, kind) for node in design.nodes for kind in (ValueKind.MEMORY, ValueKind.CPU)):
        return False
    return list(map(size_of, design.nodes)) == list(map(size_of, with_sized_nodes(design).nodes))


def _fullest_node(design: Design, average: Headroom) -> Message | None:
    """Return None unless the VMs restart so that a node is noticeably fuller than the worst average."""
    fullest = fullest_node(design)
    if fullest is None or max(fullest.percent, 0) > average.percent - _NOTICEABLE_PERCENT:
        return None
    return msg(
        "The VMs do not restart evenly: after the loss of {lost}, {node} is the fullest server until they are "
        "rebalanced (free memory: {figures}).",
        lost=site_text(design.name_of(fullest.lost)),
        node=design.name_of(fullest.nodes[0]),
        figures=today_and_grown(fullest),
    )


def _busiest_node(design: Design) -> Message | None:
    """Return None unless a restart takes one node above the ratio that the nodes meet together."""
    most = design.cluster.requirements.vcpus_per_core
    busiest = max(node_loads(design), key=lambda room: room.grown.vcpus_per_core, default=None)
    if most is None or busiest is None or busiest.grown.vcpus_per_core <= most:
        return None
    return msg(
        "Right after a failure, one server can exceed the target with {ratio} vCPUs per core. Its VMs run, but may be "
        "slower until some are live migrated to the other servers.",
        ratio=busiest.grown.ratio_text,
    )


def _room_to_grow(limit: _Limit, *, is_only_limit: bool) -> Message | None:
    if limit.spare_percent >= _DOUBLED_PERCENT:
        if is_only_limit:
            return msg("The memory would still suffice for twice today's load.")
        return msg("The tighter limit is {part}, and even that allows twice today's load.", part=limit.name)
    if limit.spare_percent < 1:
        return msg("The servers have no room for growth.")
    growth = percent_text(floor(limit.spare_percent))
    if is_only_limit:
        return msg("The memory allows today's load to grow by {growth}.", growth=growth)
    return msg(
        "The tighter limit is {part}, which allows today's load to grow by {growth} in all.",
        part=limit.name,
        growth=growth,
    )


def _missed_targets(design: Design, memory: Headroom, cpu: Headroom | None) -> Iterator[Message]:
    least_free, most_vcpus = design.cluster.targets.headroom_percent, design.cluster.requirements.vcpus_per_core
    if least_free is not None and not memory.meets(least_free):
        yield msg("The memory headroom target of {target} is missed.", target=percent_text(least_free))
    if most_vcpus is not None and cpu is not None and cpu.grown.vcpus_per_core > most_vcpus:
        yield msg("The servers have too few cores to meet the target for vCPUs per core.")


def _memory_shortage(assessment: Assessment) -> Iterator[Message]:
    """Say what a lack of memory does to the VMs."""
    design, room = assessment.design, assessment.headroom
    if room is None:
        return
    if off := len(room.not_started):
        yield msg_n("{n} VM fits on no node.", "{n} VMs fit on no node.", off)
    elif (loss := assessment.tightest_site_loss) is not None and shortage(design, loss.memory) is not None:
        yield msg("All VMs start only because Dynamic Memory gives them less than they demand, so they run slower.")
        yield from filter(None, (not_counted_text(design, loss.effect.event.partition(":")[2]),))
    elif room.fits_only_without_buffers:
        yield msg("In the worst case the VMs fit only because Dynamic Memory reduces their buffers.")
