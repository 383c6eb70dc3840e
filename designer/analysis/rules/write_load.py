"""Rules on whether the write load, and the link sized for it, are plausible (docs/model/links.md)."""

from collections.abc import Iterator

from designer.analysis.figures.replication_link import estimated_rate_text, link_loads, rack_loads
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import group_by
from designer.base.texts import Message, Param, msg
from designer.base.units import rate_text
from designer.infrastructure.two_clusters.links import replica_links
from designer.infrastructure.two_clusters.sizing import replica_load
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import LinkProtocol
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.workload import VirtualMachine
from designer.model.write_load import (
    WriteLoad,
    WriteOrigin,
    WriteRate,
    entered_change_percent,
    throughput_text,
    write_load,
)
from designer.resilience.evaluation.name_lists import named


def link_beyond_ports(design: Design) -> Iterator[Observation]:
    """ST52: every write passes a port of a node, so replication cannot use more than the ports of the larger site."""
    by_hosts = any(link.protocol is LinkProtocol.SMB for link in design.replication_links)
    over_ethernet = by_hosts or design.uses_iscsi or not design.replication_links
    sites = (design.nodes_in(site.id) for site in design.sites)
    ports = max((sum(_ports_mbit(node, over_ethernet=over_ethernet) for node in nodes) for nodes in sites), default=0)
    for links, needed, provided in _links(design) if ports else ():
        names: dict[str, Param] = {"links": named(design, links), "ports": rate_text(ports)}
        if needed > ports:
            text = msg(
                "The writes need {rate} on {links}, but the ports of all servers at one site carry only {ports}.",
                rate=estimated_rate_text(needed),
                **names,
            )
            remedy = msg("Check the write rates. If they are right, give the servers more or faster ports.")
            yield Observation(links, text, remedy)
        elif provided > ports:
            text = msg(
                "The bandwidth of {links} is {rate}, but the ports of all servers at one site carry only {ports}.",
                rate=rate_text(provided),
                **names,
            )
            remedy = msg("Choose a slower link, unless other traffic or a faster resync needs this one.")
            yield Observation(links, text, remedy)


def contradictory_writes(design: Design) -> Iterator[Observation]:
    """ST53: two stored figures on the same writes must fit each other. Averages may differ by a factor of two."""
    load, remedy = write_load(design), msg("Correct or clear the figure that is out of date.")
    if low := tuple(_low_peaks(design, load)):
        text = msg("The peak write throughput given for {names} is below the average.", names=named(design, low))
        yield Observation(low, text, remedy)
    for text in (*_rival_averages(design, load), *_above_hosts(design, load)):
        yield Observation((), text, remedy)


def added_peaks(design: Design) -> Iterator[Observation]:
    """ST54: entered peaks are added up. Over 20 times the average, they probably do not come at the same time."""
    load = write_load(design)
    streams = [stream for stream in load.streams if stream.entered_peak_mib_s is not None]
    rate = load.total(streams)
    if len(streams) > 1 and not rate.is_assumed and rate.peak_mib_s > rate.average_mib_s * limits.PEAK_RATIO.value:
        holders: tuple[LunPair | VirtualMachine, ...] = (*design.luns, *design.vms)
        yield Observation(
            tuple(holder.id for holder in holders if holder.peak_write_mib_s is not None),
            msg(
                "The given write peaks add up to {peak}, against an average of {average}. They are taken to come at "
                "the same time, which the peaks in an inventory do not.",
                peak=throughput_text(rate.peak_mib_s),
                average=throughput_text(rate.average_mib_s),
            ),
            msg("Clear the peaks to have them estimated, or import the inventory again."),
        )


def _links(design: Design) -> Iterator[tuple[tuple[str, ...], float, int]]:
    """Yield links with the Mbit/s that replication needs and has. Those between racks serve more than replication."""
    yield from ((load.links, load.required_mbit, load.capacity_mbit) for load in link_loads(design))
    yield from ((load.links, load.required_mbit, 0) for load in rack_loads(design))
    if (wan := replica_load(design)).data_gb and (links := ids(replica_links(design))):
        yield links, wan.needed_mbit, int(wan.link_mbit)


def _ports_mbit(node: Node, *, over_ethernet: bool) -> int:
    return sum(port.rate_mbit for port in node.ports or node.nics) if over_ethernet else node.hbas * node.hba_rate_mbit


def _low_peaks(design: Design, load: WriteLoad) -> Iterator[str]:
    """VMs with a peak but no average of their own count together: that peak may be their even share of a volume's."""

    def is_low(peak_mib_s: float, rate: WriteRate) -> bool:
        return round(rate.average_mib_s - rate.assumed_mib_s - peak_mib_s, 4) > 0

    for lun in design.luns:
        if lun.peak_write_mib_s is not None and is_low(lun.peak_write_mib_s, load.of_luns((lun,))):
            yield lun.id
    peaked = (vm for vm in design.vms if vm.peak_write_mib_s is not None)
    for vms in group_by(peaked, lambda vm: "" if vm.write_mib_s is None else vm.id).values():
        if is_low(sum(vm.peak_write_mib_s or 0 for vm in vms), load.of_vms(ids(vms))):
            yield from ids(vms)


def _rival_averages(design: Design, load: WriteLoad) -> Iterator[Message]:
    """Compare the averages that count with each kind of figure that they override."""
    if all(stream.origin >= WriteOrigin.MEASURED for stream in load.streams):
        return
    vms = [vm if vm.write_mib_s is None else vm.evolve(write_mib_s=None) for vm in design.vms]
    luns = [lun.evolve(write_mib_s=None, peak_write_mib_s=None) for lun in design.luns]
    rivals = {
        WriteOrigin.ENTERED: WriteLoad(design.vms, luns),
        WriteOrigin.CHANGE_RATE: WriteLoad(vms, luns, entered_change_percent(design)),
        WriteOrigin.MEASURED: WriteLoad(vms, luns),
    }
    for origin, rival in rivals.items():
        both = zip(load.streams, rival.streams, strict=True)
        pairs = [
            (own, other) for own, other in both if other.origin is origin and own.average_mib_s != other.average_mib_s
        ]
        used, unused = (load.total([pair[side] for pair in pairs]) for side in (0, 1))
        low, high = sorted((used.average_mib_s, unused.average_mib_s))
        if high > low * limits.AVERAGES_RATIO.value:
            yield msg(
                "The same VMs have two average write rates: {used} and {unused}. The first is used.",
                used=used.text,
                unused=unused.text,
            )


def _above_hosts(design: Design, load: WriteLoad) -> Iterator[Message]:
    known = (stream for stream in load.streams if stream.origin is not WriteOrigin.ASSUMED)
    most = design.cluster.host_peak_mib_s
    if most is not None and (least := load.total(list(known), peak_factor=1, sustained=True).peak_mib_s) > most:
        yield msg(
            "The write rates add up to {rate}, but the measured peak of the hosts is only {peak}.",
            rate=throughput_text(least),
            peak=throughput_text(most),
        )


RULES: tuple[Rule, ...] = (
    Rule(
        "ST52",
        Severity.WARNING,
        msg("More bandwidth than the ports can fill"),
        link_beyond_ports,
        (),
        Standing.JUDGEMENT,
    ),
    Rule("ST53", Severity.WARNING, msg("Contradictory write rates"), contradictory_writes, (), Standing.JUDGEMENT),
    Rule("ST54", Severity.WARNING, msg("Write peaks far above the average"), added_peaks, (), Standing.JUDGEMENT),
)
