"""Rules for live migration (docs/rules.md, docs/model/migration.md, docs/model/timings.md).

The network and DNS rules of this family (MG04, MG07 to MG09) are in :mod:`designer.analysis.rules.network`.
"""

from collections.abc import Iterator
from itertools import combinations, combinations_with_replacement

from designer.analysis.bandwidth_remedy import bandwidth_remedy
from designer.analysis.by_architecture import analysis_of
from designer.analysis.figures.migration_estimate import migration_mbit, moves_of
from designer.analysis.finding import Severity, SharedCause
from designer.analysis.lookups import ids, ip_between, swaps_roles
from designer.analysis.rule import Observation, Rule, eras_before
from designer.base.grouping import group_by
from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import (
    duration_text,
    exact_duration_text,
    microseconds,
    rate_text,
    seconds_text,
)
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.node import CpuVendor, Node
from designer.model.reference import limits
from designer.model.reference.cpu_generations import CpuOrder, cpu_order
from designer.model.reference.limits import Standing
from designer.model.workload import VirtualMachine
from designer.resilience.evaluation.name_lists import named
from designer.resilience.migration.checks import (
    blackout_limit_s,
    diverging_moves,
    guest_cluster_timeouts,
    long_blackouts,
    slow_drains,
)
from designer.resilience.network.migration_options import cluster_facts, saving_note, transport_of


def different_cpu_vendors(design: Design) -> Iterator[Observation]:
    """MG01: moving a VM between CPU vendors requires a restart."""
    vendors = dict.fromkeys(node.cpu_vendor for node in design.nodes)
    if len(vendors) > 1:
        yield Observation(
            ids(design.nodes),
            msg(
                "The servers have CPUs from different vendors: {vendors}. Live migration between them is not "
                "possible; failover with a restart still works.",
                vendors=tuple(name_of_choice(vendor) for vendor in vendors),
            ),
            msg("Use CPUs from the same vendor in all servers."),
        )


def different_cpu_families(design: Design) -> Iterator[Observation]:
    """MG02: a VM started on a newer CPU cannot move to an older one, unless it runs in processor compatibility mode."""
    for vendor in CpuVendor:
        nodes = [node for node in design.nodes if node.cpu_vendor is vendor]
        models = {(node.cpu_family, node.cpu_year): node for node in nodes}.values()
        orders = {cpu_order(first, second) for first, second in combinations(models, 2)} - {CpuOrder.SAME}
        strict = [node for node in nodes if not node.processor_compatibility]
        if not (orders and strict):
            continue
        mixed = msg(
            "The servers have different CPUs ({families}), and VMs on {nodes} do not run in compatibility mode. A VM "
            "started on a newer CPU cannot move to an older one without a restart; this includes failback after a "
            "failover.",
            families=tuple(dict.fromkeys(node.cpu_family or msg("model not known") for node in nodes)),
            nodes=named(design, ids(strict)),
        )
        unordered = msg("Without the launch years of the CPUs, a move is assumed to fail in both directions.")
        yield Observation(
            ids(nodes),
            sentences(mixed, unordered if CpuOrder.UNKNOWN in orders else None),
            msg("Enable processor compatibility mode for the VMs."),
        )


def no_migration_network(design: Design) -> Iterator[Observation]:
    """MG03: every pair of nodes needs a common 1 Gbit/s live migration network, including the inter-site link.

    Findings are merged per pair of sites to keep large designs readable.
    """
    alike = group_by(design.nodes, lambda node: (node.site, *((nic.network, nic.rate_mbit) for nic in node.nics)))
    worst: dict[tuple[str, str], tuple[int, frozenset[str]]] = {}
    for some, others in combinations_with_replacement(alike.values(), 2):
        if some is others and len(some) < 2:
            continue
        first, second = some[0], others[-1]
        mbit = migration_mbit(design, first, second)
        if mbit < limits.MIGRATION_MBIT.value:
            sites = (min(first.site, second.site), max(first.site, second.site))
            best, ends = worst.get(sites, (mbit, frozenset[str]()))
            worst[sites] = (min(best, mbit), ends.union(ids(some), ids(others)))
    needed = rate_text(limits.MIGRATION_MBIT.value)
    for sites, (mbit, ends) in worst.items():
        concerned = [node.id for node in design.nodes if node.id in ends]
        links = ip_between(design, *sites) if sites[0] != sites[1] else ()
        slow_link_ids = [link.id for link in links if link.rate_mbit < limits.MIGRATION_MBIT.value]
        remedy = bandwidth_remedy(
            design,
            slow_link_ids,
            analysis_of(design).migration_remedy(needed),
            msg("Use two clusters with replication instead of a stretched one."),
            needed_mbit=limits.MIGRATION_MBIT.value,
        )
        no_network = SharedCause(
            msg("Servers have no common live migration network. Running VMs cannot be migrated."), remedy
        )
        yield Observation(
            (*concerned, *(link.id for link in links)),
            msg(
                "There is no live migration network of {needed} between {nodes}; the fastest has {rate}.",
                nodes=named(design, concerned),
                needed=needed,
                rate=rate_text(mbit),
            )
            if mbit
            else msg(
                "There is no common live migration network between {nodes}. Running VMs cannot be migrated.",
                nodes=named(design, concerned),
            ),
            remedy,
            cause=None if mbit else no_network,
        )


def long_blackout(design: Design) -> Iterator[Observation]:
    """MG05: a blackout longer than the TCP session tolerance is an outage for clients.

    The design's blackout target applies instead if it is shorter.
    """
    tolerance_ms, target_ms = design.cluster.migration.tcp_tolerance_ms, design.cluster.targets.blackout_ms
    bound_s = blackout_limit_s(design)
    slow = long_blackouts(design, moves_of(design))
    if slow:
        longest = max(slow, key=lambda move: move.copied.downtime_s)
        vms = named(design, (move.vm.id for move in slow))
        blackout = duration_text(microseconds(longest.copied.downtime_s))
        if target_ms is None or tolerance_ms < target_ms:
            text = msg(
                "The live migration blackout of {vm} is estimated at {blackout}; TCP sessions tolerate {tolerance}. "
                "Affected VMs: {vms}.",
                blackout=blackout,
                vm=longest.vm.name,
                tolerance=seconds_text(bound_s, 0),
                vms=vms,
            )
        else:
            text = msg(
                "The live migration blackout of {vm} is estimated at {blackout}; the target is {promised}. Affected "
                "VMs: {vms}.",
                blackout=blackout,
                vm=longest.vm.name,
                promised=exact_duration_text(microseconds(bound_s)),
                vms=vms,
            )
        yield Observation(tuple(move.vm.id for move in slow), text, _blackout_remedy(design, longest.vm))


def _blackout_remedy(design: Design, vm: VirtualMachine) -> Message:
    usual = msg("Add bandwidth, or migrate these VMs when they are idle.")
    if swaps_roles(design):
        usual = msg(
            "Add bandwidth, migrate these VMs when they are idle, or measure the R1/R2 swap and enter its duration."
        )
    return _migration_remedy(design, vm, usual, msg("Migrate these VMs when they are idle."))


def _migration_remedy(design: Design, vm: VirtualMachine, usual: Message, otherwise: Message) -> Message:
    """The routes between the sites limit only a VM that can be migrated over them."""
    if moves_of(design).across(vm) is None:
        return usual
    return bandwidth_remedy(design, (route.id for route in design.network_links), usual, otherwise)


def pause_sensitive_guests(design: Design) -> Iterator[Observation]:
    """MG12: a guest cluster declares a member down after 5 s, so a longer blackout triggers a guest failover."""
    most = limits.GUEST_CLUSTER_S.value
    slow = guest_cluster_timeouts(design, moves_of(design))
    if slow:
        longest = max(slow, key=lambda move: move.copied.downtime_s)
        text = msg(
            "The live migration blackout of {vm} is estimated at {blackout}; guest cluster members and "
            "pause-sensitive VMs tolerate {most}. Affected VMs: {vms}. A guest cluster would evict the member.",
            blackout=duration_text(microseconds(longest.copied.downtime_s)),
            vm=longest.vm.name,
            most=seconds_text(most, 0),
            vms=named(design, (move.vm.id for move in slow)),
        )
        remedy = msg(
            "Raise the guest cluster's heartbeat timeout, or move its roles to another member before migrating the VM."
        )
        yield Observation(tuple(move.vm.id for move in slow), text, remedy)


def never_converges(design: Design) -> Iterator[Observation]:
    """MG06: if the dirty rate reaches the goodput, pre-copy rounds do not shrink and the rest extends the blackout."""
    hot = diverging_moves(design, moves_of(design))
    if hot:
        worst = max(hot, key=lambda move: move.load)
        overrun = msg(
            "{vm} dirties memory at {dirty}\u00a0MiB/s and its live migration throughput is {rate}\u00a0MiB/s. "
            "Pre-copy does not converge: after all {rounds} rounds, {rest}\u00a0MiB remain to be copied during "
            "the blackout.",
            vm=worst.vm.name,
            dirty=Decimal(worst.vm.dirty_mib_s),
            rate=Decimal(worst.rate_mib_s),
            rounds=len(worst.copied.rounds),
            rest=Decimal(worst.copied.rest_mib, 0),
        )
        others = [move.vm.id for move in hot if move is not worst]
        yield Observation(
            tuple(move.vm.id for move in hot),
            sentences(overrun, msg("Also affected: {vms}.", vms=named(design, others)) if others else None),
            _migration_remedy(
                design,
                worst.vm,
                msg("Add live migration bandwidth, or migrate the VM when it is less busy."),
                msg("Migrate these VMs when they are idle."),
            ),
        )


def slow_drain(design: Design) -> Iterator[Observation]:
    """MG10: with one live migration at a time, as on 2008 R2 and by default from 2022 on, a drain is the sum of all."""
    for node, moves in slow_drains(design, moves_of(design)):
        total_s = sum(move.total_s for move in moves)
        remedy = msg("Plan a longer maintenance window, or add live migration bandwidth.")
        if len(design.nodes_in(node.site)) == 1:  # its VMs go to the other site
            remedy = _migration_remedy(design, moves[0].vm, remedy, msg("Plan a longer maintenance window."))
        text = msg(
            "Draining {node} takes {n} consecutive live migrations, about {minutes}\u00a0min; a "
            "maintenance window of {window}\u00a0min is assumed.",
            node=node.name,
            n=len(moves),
            minutes=Decimal(total_s / 60, 0),
            window=limits.MAINTENANCE_WINDOW_S.value // 60,
        )
        yield Observation((node.id,), sentences(text, saving_note(design)), remedy)


def different_switches(design: Design) -> Iterator[Observation]:
    """MG11: a VM connects to its virtual switch by name, so a different name leaves it disconnected."""
    names = dict.fromkeys(node.virtual_switch for node in design.nodes)
    if len(names) > 1:
        yield Observation(
            ids(_switch_outliers(design.nodes)),
            msg(
                "The virtual switches have different names: {names}. A VM that moves between these servers loses its "
                "network connection.",
                names=tuple(name or "–" for name in names),
            ),
            msg("Use the same virtual switch name on all servers."),
        )


def unavailable_transport(design: Design) -> Iterator[Observation]:
    """MG13: compression and SMB came with 2012 R2; an older cluster migrates over TCP/IP whatever is chosen."""
    chosen = design.cluster.migration.transport
    if chosen is not None and chosen is not transport_of(design):
        version = cluster_facts(design)
        yield Observation(
            ids([node for node in design.nodes if not facts(node.os).migration_transports]),
            msg(
                "{version} does not have the live migration transport “{transport}”. The times assume TCP/IP.",
                version=version.label,
                transport=name_of_choice(chosen),
            ),
            msg("Choose TCP/IP, or use Windows Server 2012 R2 or later on all servers."),
        )


def _switch_outliers(nodes: tuple[Node, ...]) -> list[Node]:
    """Return the nodes whose virtual switch does not have the most common name."""
    names = [node.virtual_switch for node in nodes]
    usual = max(dict.fromkeys(names), key=names.count)
    return [node for node in nodes if node.virtual_switch != usual]


_E, _W = Severity.ERROR, Severity.WARNING
_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("MG01", _E, msg("Mixed CPU vendors"), different_cpu_vendors, ("S16",)),
    Rule("MG02", _W, msg("Mixed CPU generations without compatibility mode"), different_cpu_families, ("S16", "S73")),
    Rule("MG03", _E, msg("No 1\u00a0Gbit/s live migration network"), no_migration_network, ("S15",)),
    Rule("MG05", _W, msg("Long blackout"), long_blackout, ("S18",), _ASSUMED),
    Rule("MG06", _W, msg("Pre-copy does not converge"), never_converges, (), _ASSUMED),
    Rule("MG10", _W, msg("Slow drain"), slow_drain, ("S11", "S71"), _ASSUMED),
    Rule("MG11", _W, msg("Virtual switch names differ"), different_switches, (), _ASSUMED),
    Rule("MG12", _W, msg("Blackout too long for a guest cluster"), pause_sensitive_guests, ("S18",)),
    Rule(
        "MG13",
        _W,
        msg("Live migration transport not available"),
        unavailable_transport,
        ("S13", "S72"),
        eras=eras_before(Era.W2012R2),
    ),
)
