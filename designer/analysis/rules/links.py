"""Rules for replication links and SAN paths (docs/rules.md, docs/model/links.md).

The calculations are in :mod:`designer.analysis.figures.replication_link`.
"""

from collections.abc import Iterator

from designer.analysis.bandwidth_remedy import bandwidth_remedy
from designer.analysis.figures.replication_link import (
    LinkLoad,
    independent_paths,
    link_loads,
    needed_rate_text,
    rack_loads,
    write_budget,
)
from designer.analysis.finding import Severity, SharedCause
from designer.analysis.lookups import ids, links_between, lone_carrier, pairs_by_arrays
from designer.analysis.product_labels import replication_label
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import group_by
from designer.base.texts import Decimal, Message, Param, msg, msg_n, sentences
from designer.base.units import milliseconds_text
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.racks import rack_links
from designer.infrastructure.storage.selection import configured_kind
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.topology.fibre import least_rtt_us
from designer.infrastructure.topology.iscsi import iscsi_networks
from designer.model.array import SRDF_FAMILIES, LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.link import LinkProtocol, NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.products import family_of, product_for, product_of
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.set_values import with_each
from designer.model.storage.product import StorageProduct
from designer.planning.sizing.distance import links_shorter_than_sites, site_distance_km
from designer.resilience.evaluation.name_lists import named


def replication_too_far(design: Design) -> Iterator[Observation]:
    """ST13: the maximum supported RTT of the storage product."""
    for arrays, luns in pairs_by_arrays(design).items():
        strictest = _strictest_rtt_limit(design, arrays, luns)
        if strictest is None:
            continue
        product, mode, most = strictest
        for link in (link for link in links_between(design, arrays) if link.rtt_us > most.value):
            name = replication_label(product, mode)
            rtt, limit = milliseconds_text(link.rtt_us), milliseconds_text(most.value)
            yield Observation(
                (link.id,),
                _too_far_text(most.standing, link=link.name, rtt=rtt, product=name, most=limit),
                msg("Reduce the link latency, or replicate asynchronously and accept losing the most recent writes.")
                if mode is ReplicationMode.SYNC and kind_for(product).has_one_source
                else msg("Reduce the latency between the arrays."),
                limit=most,
            )


def srdf_distance(design: Design) -> Iterator[Observation]:
    """ST14: SRDF/S is usually designed for up to 200 km; beyond 300 km, the most quoted, it is an error.

    An entered latency limit replaces both distances; ST13 checks it.
    """
    if design.cluster.generic_arrays.max_rtt_us is not None:
        return
    usual, quoted = limits.SRDF_USUAL_KM, limits.SRDF_QUOTED_KM
    for arrays, luns in pairs_by_arrays(design).items():
        native = [lun for lun in luns if configured_kind(lun).needs_enabler]
        if not _any_synchronous(native) or not {design.array(array).family for array in arrays} <= SRDF_FAMILIES:
            continue
        for link in links_between(design, arrays):
            if link.distance_km > usual.value:
                beyond = link.distance_km > quoted.value
                text = msg(
                    "{link} is {km}\u00a0km long. SRDF/S is usually designed for up to {usual}\u00a0km and quoted "
                    "for {quoted}\u00a0km; every write waits for the round trip.",
                    link=link.name,
                    km=link.distance_km,
                    usual=usual.value,
                    quoted=quoted.value,
                )
                remedy = msg(
                    "Reduce the distance between the arrays, or use SRDF/A and accept losing the most recent writes."
                )
                yield Observation((link.id,), text, remedy, severity=Severity.ERROR if beyond else None)


def latency_below_distance(design: Design) -> Iterator[Observation]:
    """ST51: light needs 0.01 ms for the round trip through each km of fibre, so no link is faster.

    A link between the sites must also suit their distance. If its figures hide an error of ST13 to ST15, it is an
    error.
    """
    circuits = (link for link in design.replication_links if not is_on_routes(design, link))
    links: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *circuits)
    too_short = links_shorter_than_sites(design)
    for link in links:
        if link in too_short:
            yield _shorter_than_sites(design, link)
        elif link.rtt_us < (least_us := least_rtt_us(link.distance_km)):
            yield Observation(
                (link.id,),
                msg(
                    "{link} has a latency (RTT) of {rtt}, but {km}\u00a0km of fibre take at least {least}.",
                    link=link.name,
                    rtt=milliseconds_text(link.rtt_us),
                    km=link.distance_km,
                    least=milliseconds_text(least_us),
                ),
                msg("Enter the measured latency, or correct the distance."),
            )


def _shorter_than_sites(design: Design, link: NetworkLink | ReplicationLink) -> Observation:
    distance_km = site_distance_km(design)
    least_us = least_rtt_us(distance_km)
    text = msg(
        "{link} has a length of {length}\u00a0km and a latency (RTT) of {rtt}, but the sites are {km}\u00a0km apart, "
        "which takes at least {least}.",
        link=link.name,
        length=link.distance_km,
        rtt=milliseconds_text(link.rtt_us),
        km=distance_km,
        least=milliseconds_text(least_us),
    )
    remedy = msg("Make its distance and latency automatic, or correct the distance between the sites.")

    at_best = link.evolve(distance_km=distance_km, rtt_us=max(link.rtt_us, least_us))
    with_best_link = with_each(design, lambda element: at_best if element.id == at_best.id else element)
    if _distance_error_count(with_best_link) > _distance_error_count(design):
        text = sentences(text, msg("That is too far for this replication."))
        return Observation((link.id,), text, remedy, severity=Severity.ERROR)
    return Observation((link.id,), text, remedy)


def _distance_error_count(design: Design) -> int:
    """Count the errors of ST13, which has no warnings, and of ST14 and ST15."""
    graded = (*srdf_distance(design), *slow_writes(design))
    return len(list(replication_too_far(design))) + sum(found.severity is Severity.ERROR for found in graded)


def slow_writes(design: Design) -> Iterator[Observation]:
    """ST15: synchronous replication adds the inter-site RTT to every write.

    It is an error above the design's write latency target or, without one, above 10 ms.
    """
    warning, error = limits.WRITE_WARNING_MS.value, limits.WRITE_ERROR_MS.value
    target = design.cluster.targets.write_ms
    mirrors = [(links_between(design, arrays), luns) for arrays, luns in pairs_by_arrays(design).items()]
    for links, luns in (*mirrors, (rack_links(design), list(design.luns))):
        if not _any_synchronous(luns):
            continue
        can_lag = all(configured_kind(lun).has_one_source for lun in luns)
        for link in links:
            time_ms = write_budget(design, link).total_ms
            if time_ms <= (warning if target is None else target):
                continue
            yield Observation(
                (link.id,),
                msg(
                    "A mirrored write over {link} takes at least {time}\u00a0ms (RTT {rtt}); the write latency target "
                    "is {promised}\u00a0ms.",
                    link=link.name,
                    time=Decimal(time_ms),
                    rtt=milliseconds_text(link.rtt_us),
                    promised=Decimal(target),
                )
                if target is not None
                else msg(
                    "A mirrored write over {link} takes at least {time}\u00a0ms (RTT {rtt}); above {warning}\u00a0ms "
                    "users notice, and above {error}\u00a0ms applications fail.",
                    link=link.name,
                    time=Decimal(time_ms),
                    rtt=milliseconds_text(link.rtt_us),
                    warning=Decimal(warning, 0),
                    error=Decimal(error, 0),
                ),
                _slow_writes_remedy(design, link, can_lag=can_lag),
                severity=Severity.ERROR if target is not None or time_ms > error else None,
            )


def far_mirror(design: Design) -> Iterator[Observation]:
    """ST59: beyond 100 km, a synchronous mirror slows every write. A write latency target that is met settles it."""
    far_links = []
    for arrays, luns in pairs_by_arrays(design).items():
        if _any_synchronous(luns):
            links = links_between(design, arrays)
            far_links += [link for link in links if link.distance_km > limits.FAR_MIRROR_KM.value]
    if not far_links:
        return
    slowest = max(far_links, key=lambda link: write_budget(design, link).total_ms)
    budget = write_budget(design, slowest)
    if not budget.is_bound_assumed and budget.left_ms >= 0:
        return
    yield Observation(
        ids(far_links),
        msg(
            "Mirroring over {km}\u00a0km slows every write from about {local} to {mirrored}\u00a0ms.",
            km=slowest.distance_km,
            local=Decimal(budget.local_ms),
            mirrored=Decimal(budget.total_ms),
        ),
        msg("Agree on a write latency target with the application owners, or choose asynchronous replication."),
    )


def insufficient_bandwidth(design: Design) -> Iterator[Observation]:
    """ST16: bandwidth must cover peak writes plus growth and safety margin; below the average it is an error.

    So must the bandwidth for host I/O to the other site's array. Assumed write rates never cause an error.
    """
    for load in (*link_loads(design), *rack_loads(design)):
        if not load.is_short:
            if load.far and load.far.is_short:
                usual = msg("Add bandwidth between the sites, or let each server use only the array at its site.")
                otherwise = msg("Let each server use only the array at its site.")
                remedy = bandwidth_remedy(design, load.links, usual, otherwise, needed_mbit=load.far.required_mbit)
                yield Observation(load.links, sentences(load.far.reason, load.assumption), remedy)
            continue
        saturated = load.average_mbit - load.assumed_mbit > load.capacity_mbit
        shortfall = (
            msg(
                "The bandwidth of {links} is {capacity}, but average writes alone require {average}. Replication "
                "never catches up: it is suspended, or host I/O is delayed.",
                links=named(design, load.links),
                capacity=needed_rate_text(load.capacity_mbit),
                average=needed_rate_text(load.average_mbit),
            )
            if saturated
            else msg(
                "The bandwidth of {links} is {capacity}; peak writes with growth and safety margin require "
                "{required}. At peak times host I/O is delayed, or replication is suspended.",
                links=named(design, load.links),
                capacity=needed_rate_text(load.capacity_mbit),
                required=needed_rate_text(load.required_mbit),
            )
        )
        yield _about_load(design, load, shortfall, Severity.ERROR if saturated else None)


def single_replication_path(design: Design) -> Iterator[Observation]:
    """ST17: replication needs two independent paths. Paths on the same route count as one.

    It is an error if the arrays have no replication link at all. QU14 reports a single link that carries everything.
    """
    for arrays, luns in pairs_by_arrays(design).items():
        links = links_between(design, arrays)
        count = independent_paths(links)
        if count >= limits.MIN_REPLICATION_PATHS.value or any(lone_carrier(design, link) for link in links):
            continue
        between = msg("{first} and {second}", first=design.name_of(arrays[0]), second=design.name_of(arrays[1]))
        names: dict[str, Param] = {"arrays": between, "luns": named(design, ids(luns))}
        yield Observation(
            tuple(link.id for link in links) or arrays,
            msg(
                "All replication paths between {arrays} share one route. A single failure stops replication of {luns}.",
                **names,
            )
            if sum(link.paths for link in links) > count
            else msg(
                "{arrays} are connected by one replication path. A single failure stops replication of {luns}.", **names
            )
            if count
            else msg("{arrays} have no replication link, so {luns} cannot be replicated.", **names),
            msg("Add a second replication path over a diverse route.")
            if count
            else msg("Draw a replication link between the arrays."),
            severity=None if links else Severity.ERROR,
        )


def insufficient_bandwidth_after_path_loss(design: Design) -> Iterator[Observation]:
    """ST18: the bandwidth left after a path failure must cover the peak. A shortfall with all paths up is ST16."""
    for load in link_loads(design):
        needed = load.normal_required_mbit
        if not (0 < load.surviving_mbit < needed and load.required_mbit <= load.capacity_mbit):
            continue
        yield _about_load(
            design,
            load,
            msg(
                "If a path of {links} fails, {surviving} of {capacity} remains; peak writes with growth and safety "
                "margin require {required}. Replication continues on the second path, but host I/O is delayed.",
                links=named(design, load.links),
                surviving=needed_rate_text(int(load.surviving_mbit)),
                capacity=needed_rate_text(load.capacity_mbit),
                required=needed_rate_text(needed),
            ),
        )


def single_host_path(design: Design) -> Iterator[Observation]:
    """ST24: a single adapter, path, fabric or array port is a single point of failure for a node's storage access."""
    if not design.arrays:
        return
    least_paths, least_fabrics = limits.MIN_HOST_PATHS.value, limits.MIN_FABRICS.value
    paths = dict.fromkeys((node.id for node in design.nodes), 0)
    for san in design.san_links:
        paths[san.node] += san.paths
    iscsi = ids(iscsi_networks(design))
    for node in design.nodes:
        fabrics, adapters = design.site(node.site).fabrics, sum(nic.network in iscsi for nic in node.nics)
        to_storage = (paths[node.id], least_paths, msg_n("{n} path to storage", "{n} paths to storage", paths[node.id]))
        counts = (
            [(adapters, least_paths, msg_n("{n} iSCSI adapter", "{n} iSCSI adapters", adapters)), to_storage]
            if design.uses_iscsi
            else [
                (node.hbas, least_paths, msg_n("{n} host bus adapter", "{n} host bus adapters", node.hbas)),
                to_storage,
                (fabrics, least_fabrics, msg_n("{n} fabric at its site", "{n} fabrics at its site", fabrics)),
            ]
        )
        if short := tuple(text for count, least, text in counts if count < least):
            yield Observation(
                (node.id,),
                msg(
                    "{node} has {short}. It needs more, so that it can reach its disks even when one component fails.",
                    node=node.name,
                    short=short,
                ),
                msg("Give {node} an adapter on each of two iSCSI networks, with a path through each.", node=node.name)
                if design.uses_iscsi
                else msg("Give {node} two HBAs on two fabrics, with a path through each.", node=node.name),
                cause=SharedCause(
                    msg(
                        "Some servers have {short} each. They need more, so that they can reach their disks even when "
                        "one component fails.",
                        short=short,
                    ),
                    msg("Give each server an adapter on each of two iSCSI networks, with a path through each.")
                    if design.uses_iscsi
                    else msg("Give each server two HBAs on two fabrics, with a path through each."),
                ),
            )
        else:
            yield from _single_paths_to_one_array(design, node)
    for array in design.arrays:
        if array.host_ports < least_paths:
            yield Observation(
                (array.id,),
                msg("{array} has one host port. Its cable or switch is a single point of failure.", array=array.name),
                msg("Give each controller a host port on each of two switches."),
            )


def _single_paths_to_one_array(design: Design, node: Node) -> Iterator[Observation]:
    """The node's paths to another array do not make up for these."""
    for array_id, links in group_by(design.san_links_of(node.id), lambda link: link.array).items():
        if sum(link.paths for link in links) < limits.MIN_HOST_PATHS.value:
            names = {"node": node.name, "array": design.name_of(array_id)}
            yield Observation(
                (node.id, *ids(links)),
                msg("{node} has one path to {array}. A single failure disconnects it from that array.", **names),
                msg("Give {node} a path to {array} through each of two switches.", **names),
            )


def replication_over_host_fabric(design: Design) -> Iterator[Observation]:
    """ST25: with shared switches a fabric failure also stops replication, which makes storage failover uncertain.

    In a design with switches the cables say what replication shares, and the failure matrix what that does.
    """
    for link in () if design.switches else design.replication_links:
        if link.shares_host_fabric and link.protocol is not LinkProtocol.SMB:
            yield Observation(
                (link.id,),
                msg(
                    "{link} uses the host fabrics. A fabric failure also stops replication, so the other site must "
                    "fail over the storage without reaching the source array.",
                    link=link.name,
                ),
                msg("Use dedicated switches for replication."),
            )


def slow_resync(design: Design) -> Iterator[Observation]:
    """ST27: until a resync completes, a failure of the source loses data."""
    bound, outage = limits.RESYNC_S.value, limits.OUTAGE_S.value
    for load in link_loads(design):
        # A link saturated by writes alone never resyncs; ST16 reports it.
        if load.resync_s is None or load.resync_s <= bound:
            continue
        text = msg(
            "An outage of {outage}\u00a0h leaves {changed}\u00a0GB to resync over {links}, which takes "
            "{time}\u00a0h under production load; the assumed limit is {bound}\u00a0h. Until then the other site "
            "has no usable copy.",
            outage=outage // 3600,
            changed=Decimal(load.changed_gb, 0),
            links=named(design, load.links),
            time=Decimal(load.resync_s / 3600),
            bound=bound // 3600,
        )
        yield _about_load(design, load, text)


def _too_far_text(standing: Standing, **values: Message | str) -> Message:
    if standing is Standing.PUBLISHED:
        return msg("{link} has a latency (RTT) of {rtt}; {product} allows {most}.", **values)
    if standing is Standing.ENTERED:
        return msg("{link} has a latency (RTT) of {rtt}; the limit given for {product} is {most}.", **values)
    return msg("{link} has a latency (RTT) of {rtt}; the limit assumed for {product} is {most}.", **values)


def _any_synchronous(luns: list[LunPair]) -> bool:
    return any(lun.mode is not ReplicationMode.ASYNC for lun in luns)


def _strictest_rtt_limit(
    design: Design, arrays: tuple[str, str], luns: list[LunPair]
) -> tuple[StorageProduct, ReplicationMode, limits.Limit[int]] | None:
    """Return the LUNs' strictest RTT limit, with the product and mode that it applies to."""
    first, second = (family_of(design, array) for array in arrays)
    known = []
    for (technology, mode), lun in {(lun.technology, lun.mode): lun for lun in luns}.items():
        product = product_of(design, lun)
        most = product.longest_rtt_us(mode)
        # Arrays without a common replication technology cannot mirror at all; ST03 reports them.
        if most is not None and product_for(technology, first) is product_for(technology, second):
            known.append((product, mode, most))
    return min(known, key=lambda entry: entry[2].value, default=None)


def _slow_writes_remedy(design: Design, link: ReplicationLink, *, can_lag: bool) -> Message:
    if can_lag:
        usual = msg("Reduce the link latency, add bandwidth, or replicate asynchronously.")
        otherwise = msg("Reduce the link latency, or replicate asynchronously.")
    else:
        usual = msg("Reduce the link latency, or add bandwidth.")
        otherwise = msg("Reduce the link latency.")
    return bandwidth_remedy(design, (link.id,), usual, otherwise)


def _about_load(design: Design, load: LinkLoad, text: Message, severity: Severity | None = None) -> Observation:
    otherwise = msg("Measure the writes, or replicate fewer VMs.") if load.assumed_mbit else msg("Replicate fewer VMs.")
    remedy = bandwidth_remedy(design, load.links, _usual_remedy(load), otherwise, needed_mbit=load.total_mbit)
    return Observation(load.links, sentences(text, load.assumption), remedy, severity=severity)


def _usual_remedy(load: LinkLoad) -> Message:
    if load.assumed_mbit:
        return msg("Measure the write rate of each LUN and enter it. If it is this high, add replication bandwidth.")
    if load.is_between_racks:
        return msg("Add bandwidth between the racks.")
    return msg("Add bandwidth, enable compression, or replicate fewer LUNs.")


_W, _E = Severity.WARNING, Severity.ERROR
_ASSUMED, _VERIFY = Standing.JUDGEMENT, Standing.TO_VERIFY
RULES: tuple[Rule, ...] = (
    Rule("ST13", _E, msg("Latency above the product limit"), replication_too_far, ("S37", "S41", "S56")),
    Rule("ST14", _W, msg("Unusual distance for SRDF/S"), srdf_distance, ("S38",), _VERIFY),
    Rule("ST15", _W, msg("High write latency"), slow_writes, ("S57",), _ASSUMED),
    Rule("ST16", _W, msg("Insufficient replication bandwidth"), insufficient_bandwidth, ("S58",)),
    Rule("ST17", _W, msg("Missing or single replication path"), single_replication_path, ("S62",)),
    Rule(
        "ST18",
        _W,
        msg("Insufficient bandwidth after a path failure"),
        insufficient_bandwidth_after_path_loss,
        (),
        _ASSUMED,
    ),
    Rule("ST24", _W, msg("Single path from a server to storage"), single_host_path, (), _ASSUMED),
    Rule("ST25", _W, msg("Replication over the host fabric"), replication_over_host_fabric, (), _ASSUMED),
    Rule("ST27", _W, msg("Slow resync"), slow_resync, (), _ASSUMED),
    Rule("ST51", _W, msg("Latency too low for the distance"), latency_below_distance, ("S57",)),
    Rule("ST59", _W, msg("Synchronous mirror over a long distance"), far_mirror, ("S57",), _ASSUMED),
)
