"""The bandwidth between nodes and arrays, over Fibre Channel or iSCSI."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import group_by
from designer.base.texts import msg
from designer.base.units import mib_per_second, rate_text
from designer.infrastructure.topology.carriers import mbit_on
from designer.infrastructure.topology.iscsi import target_networks
from designer.model.design import Design
from designer.model.link import SanLink
from designer.model.reference.limits import Standing
from designer.model.write_load import WriteRate, write_load
from designer.resilience.evaluation.name_lists import named


def slow_storage_ports(design: Design) -> Iterator[Observation]:
    """NE26: the ports must carry the peak of the writes, at line rate and with all paths up. Reads are not counted.

    An array, and the nodes of its site together, must carry all its volumes, as after a failover. A node must carry
    its own VMs.
    """
    load = write_load(design)
    for array in design.arrays:
        links = [link for link in design.san_links if link.array == array.id]
        streams = [stream for lun in design.luns if array.id in lun.arrays for stream in load.by_lun[lun.id]]
        by_node = group_by(streams, lambda stream: stream.vm and design.vm(stream.vm).node)
        ports = {link.node: _paths_mbit(design, link) for link in links if design.node(link.node).site == array.site}
        total, array_mbit = load.total(streams), array.host_ports * max((link.rate_mbit for link in links), default=0)
        yield from _overload(design, (array.id,), total, array_mbit)
        together = list(_overload(design, tuple(ports), total, sum(ports.values())))
        yield from together
        for node_id in () if together else ports:
            yield from _overload(design, (node_id,), load.total(by_node.get(node_id, ())), ports[node_id])


def _overload(design: Design, subjects: tuple[str, ...], writes: WriteRate, mbit: int) -> Iterator[Observation]:
    if 0 < mib_per_second(mbit) < writes.peak_mib_s:
        text = msg(
            "The storage ports of {names} carry {rate}, but the writes peak at {peak}. Their average is {average}.",
            names=named(design, subjects),
            rate=rate_text(mbit),
            peak=rate_text(round(writes.peak_mib_s / mib_per_second(1))),
            average=writes.text,
        )
        yield Observation(subjects, text, msg("Use faster ports, or more of them."))


def _paths_mbit(design: Design, link: SanLink) -> int:
    """Return the bandwidth of a node's paths to an array, which is at most that of the ports that they use."""
    node = design.node(link.node)
    if not design.uses_iscsi:
        return min(link.paths * link.rate_mbit, min(link.paths, node.hbas) * node.hba_rate_mbit)
    networks = frozenset(ids(target_networks(design, link.array)[: link.paths]))
    return min(link.paths * link.rate_mbit, mbit_on(node, networks))


RULES: tuple[Rule, ...] = (
    Rule(
        "NE26",
        Severity.WARNING,
        msg("Storage ports too slow for the writes"),
        slow_storage_ports,
        (),
        Standing.JUDGEMENT,
    ),
)
