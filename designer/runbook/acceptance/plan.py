"""The test plan: a live migration, single failures, the cut of all links and pulled cables, with predicted results."""

from collections.abc import Iterator, Sequence
from math import inf

from msgspec import Struct

from designer.assessment.effect import Effect
from designer.assessment.effects import effect_of, evaluated
from designer.assessment.failure_lines import failure_lines
from designer.assessment.site_link import site_switch
from designer.assessment.targets import exceeds_rpo, exceeds_rto
from designer.assessment.worst_case import WorstCase
from designer.base.texts import Decimal, Message, msg, msg_n, sentences, with_full_stop, with_label
from designer.base.units import US_PER_MS, duration_text, microseconds
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.typical_migration import local_migration, try_migration, typical_migration
from designer.infrastructure.storage.racks import has_racks
from designer.infrastructure.topology.carriers import is_cut_with_routes
from designer.infrastructure.two_clusters.clusters import clusters_of, each_cluster
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.reference.limits import TEST_TOLERANCE
from designer.model.replica import ReplicaProduct
from designer.model.scenario import Scenario
from designer.model.tiers import TierGroup, backup_names, tier_groups, tier_targets
from designer.planning.network.cables import BETWEEN_SITES, CableUse
from designer.planning.network.switch_ports import number_ranges
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, down_by, parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import Row
from designer.resilience.evaluation.name_lists import named
from designer.runbook.acceptance.cable_pulls import CablePull, cable_pulls
from designer.runbook.acceptance.fault_injection import fault_method
from designer.runbook.acceptance.site_move import site_move_method
from designer.runbook.acceptance.timed_restore import timed_restores
from designer.runbook.arbiters import reachable_text
from designer.runbook.recovery import recovery_procedures

MIGRATION = "migration"
"""The event of the live migration test."""
_Test = tuple[str, Message, Message, Message]
"""The event, the step, the expected result and the pass limit."""
_TOLERANCE = TEST_TOLERANCE.value
_NO_TARGETS = RecoveryTargets(None, None, False)
_LIMITS = msg(
    "The time limit is the target. Without one, or for several failures at once, it is at least {factor} times the "
    "estimate. A test also fails if more data is lost than the design allows, or if an automatic recovery needs an "
    "administrator.",
    factor=Decimal(_TOLERANCE, 1),
)
_STRETCHED_RULES = msg(
    "Before each test, all servers are up, all copies are in sync and all VMs are on their home servers. After each "
    "test, repair the failure, clear any quarantine and restore this state. During a test, a client writes numbered "
    "records to a VM at each site that has VMs, which shows the outage and any lost write."
)
_LOCAL_RULES = msg(
    "Before each test, all servers are up and all VMs are on their home servers. After each test, repair the failure, "
    "clear any quarantine and restore this state. During a test, a client writes numbered records to a VM, which "
    "shows the outage and any lost write."
)
RULES = sentences(_STRETCHED_RULES, _LIMITS)


def rules_of(design: Design) -> Message:
    """Return the conditions that apply to every test of the design."""
    tiers = msg("Measure one VM of each tier that has a limit.") if tier_groups(design) else None
    if design.is_stretched:
        return sentences(RULES, tiers) if tiers else RULES
    healthy = msg("That VM has a replica, and replication from the primary to the standby site is healthy.")
    repaired = msg("Before the next test, wait until every volume is Healthy and no repair job is running.")
    return sentences(
        _LOCAL_RULES, healthy if design.replica else None, repaired if design.pool_nodes else None, _LIMITS, tiers
    )


class PlannedTest(Struct, frozen=True):
    """One test. ``event`` is a planned move, a failure, a cable or a restore; ``repeats`` marks a repetition.

    The ``step`` of a failure consists of its title and the ``method`` by which it is caused.
    """

    id: str
    event: str
    step: Message
    expected: Message
    limit: Message
    repeats: bool = False
    method: Message | None = None


def whole_plan(design: Design, rows: Sequence[Row], migration: Timeline | None) -> tuple[PlannedTest, ...]:
    """Return the tests of :func:`plan_tests`, then pulled cables, restores and the site move, which renumber none."""
    tests = list(plan_tests(design, rows, migration))
    for pull in cable_pulls(design):
        method = pull.method(design)
        step = msg("{base}\n{range}", base=pull.title, range=method)
        expected, limit = _after_pull(design, pull)
        tests.append(
            PlannedTest(f"T-{len(tests) + 1:02d}", f"cable:{pull.number}", step, expected, limit, method=method)
        )
    for restore in timed_restores(design):
        step = msg("{base}\n{range}", base=restore.title, range=restore.method)
        test_id = f"T-{len(tests) + 1:02d}"
        tests.append(PlannedTest(test_id, restore.event, step, restore.expected, restore.limit, method=restore.method))
    if moving := site_move_method(design):
        step = msg("{base}\n{range}", base=msg("Planned move and failback"), range=moving)
        expected = msg("the VMs move without a restart, and return with all copies in sync")
        limit = sentences(msg("No migrated VM restarts."), _loss_limit(0), msg("Every step meets its exit criteria."))
        tests.append(PlannedTest(f"T-{len(tests) + 1:02d}", "site-move", step, expected, limit, method=moving))
    return tuple(tests)


def plan_tests(design: Design, rows: Sequence[Row], migration: Timeline | None) -> tuple[PlannedTest, ...]:
    """Number the moves and failures. Repetitions come last, so that every document gives a test the same id."""
    tested = set(tested_events(design, [row.event for row in rows]))
    single = [row for row in rows if row.event in tested]
    repeated = set(_repetitions(design, single))
    failures = (_failure(design, row) for row in sorted(single, key=lambda row: row.event in repeated))
    migrations = ((*test, None) for test in _planned_moves(design, migration))
    return tuple(
        PlannedTest(f"T-{number:02d}", event, step, expected, limit, event in repeated, method)
        for number, (event, step, expected, limit, method) in enumerate((*migrations, *failures), start=1)
    )


def tested_events(design: Design, events: Sequence[str]) -> Iterator[str]:
    """Yield the single failures, with one drive of each pool, and the cuts of the whole LAN and of every link."""
    instants = {event: parse_target(event, design)[0] for event in events if ">" not in event}
    cuts = {
        event: down_by(design, losses).links
        for event, losses in instants.items()
        if all(loss.kind in {LossKind.LINK, LossKind.ROUTE} for loss in losses)
    }

    def simplest_cut(links: set[str]) -> str | None:
        cutting = (event for event, down in cuts.items() if links <= down)
        return min(cutting, key=lambda event: event.count("+"), default=None)

    lan = {link.id for link in design.network_links}
    own = {link.id for link in design.replication_links if not is_cut_with_routes(design, link)}
    drives = {"" if has_racks(design) else node.site: f"drive:{node.id}" for node in reversed(design.pool_nodes)}
    further = {simplest_cut(lan), simplest_cut(lan | own), *drives.values()}
    for event, losses in instants.items():
        if event in further or (len(losses) == 1 and losses[0].kind not in {LossKind.FABRIC_SHARED, LossKind.DRIVE}):
            yield event


def _repetitions(design: Design, rows: list[Row]) -> Iterator[str]:
    """Yield further nodes and drives, and the nodes of a rack, which holds nothing else."""
    yield from _further_nodes(design, rows)
    yield from [row.event for row in rows if row.event.startswith("drive:")][1:]
    if has_racks(design):
        yield from (row.event for row in rows if row.event.startswith("nodes:"))


def _further_nodes(design: Design, rows: list[Row]) -> Iterator[str]:
    """Yield the node failures other than the one with the longest outage at each site."""
    tested: set[str] = set()
    nodes = (row for row in rows if row.event.startswith("node:"))
    for row in sorted(nodes, key=lambda row: (row.verdict.rto_us is not None, -(row.verdict.rto_us or 0))):
        site = design.node(row.event.removeprefix("node:")).site
        if site in tested:
            yield row.event
        tested.add(site)


def _planned_moves(design: Design, migration: Timeline | None) -> Iterator[_Test]:
    if design.is_stretched:
        yield from _migration(design, typical_migration(design), migration)
        return
    production = each_cluster(design)[0]
    if (scenario := local_migration(production)) is not None:
        yield from _migration(production, scenario, try_migration(production, scenario)[0])
    if design.replica is not None:
        yield from _failovers(design)


def _failovers(design: Design) -> Iterator[_Test]:
    clusters, switch = clusters_of(design), site_switch(design)
    if not clusters.standby.nodes or switch is None or switch.downtime_s is None:
        return
    yield (
        "test-failover",
        msg("Run a test failover of the VMs that must survive")
        if backup_names(design, clusters.replicated)
        else msg("Run a test failover of all replicated VMs"),
        msg("every test copy boots at the standby site; replication continues"),
        msg("No VM restarts."),
    )
    limit = msg("Each VM is down for at most {time}.", time=duration_text(microseconds(switch.downtime_s * _TOLERANCE)))
    expected = msg(
        "each VM restarts at the other site after up to {time}; replication reverses",
        time=duration_text(microseconds(switch.downtime_s)),
    )
    yield "planned-failover", msg("Run a planned failover, then a failback"), expected, sentences(limit, _loss_limit(0))


def _migration(design: Design, scenario: Scenario | None, run: Timeline | None) -> Iterator[_Test]:
    if run is None or scenario is None:
        return
    (migration,) = scenario.sequence
    step = msg(
        "Live migrate {vm} to {node} under load, then back",
        vm=design.name_of(migration.target),
        node=design.name_of(migration.to or ""),
    )
    target_ms = design.cluster.targets.blackout_ms
    limit_us = round(run.blackout_us * _TOLERANCE) if target_ms is None else target_ms * US_PER_MS
    if run.outcome is not RunOutcome.COMPLETED or run.is_lasting:
        yield MIGRATION, step, msg("The migration does not complete"), msg("No VM restarts.")
        return
    expected = msg(
        "the VM moves without a restart in about {total}, with a blackout of about {blackout}",
        total=duration_text(run.total_us),
        blackout=duration_text(run.blackout_us),
    )
    yield MIGRATION, step, expected, msg("No restart; blackout at most {time}.", time=duration_text(limit_us))


def _failure(design: Design, row: Row) -> tuple[str, Message, Message, Message, Message]:
    instants = parse_target(row.event, design)
    effect = effect_of(design, instants, row.verdict)
    method = fault_method(design, instants[0])
    if design.replica is not None:
        method = sentences(method, _follow_up(design, effect, row))
    if effect.restore:
        method = sentences(method, msg("The test destroys no disks, so nothing is restored from backup."))
    step = msg("{base}\n{range}", base=row.title, range=method)
    others = [vm.vm for vm in row.verdict.vms if vm.uncovered and not vm.never_ran]
    limit = _pass_limit(design, effect, others)
    if _cuts_sites_apart(design, instants[0]) and (reachable := reachable_text(design)):
        limit = sentences(reachable, limit)
    return row.event, step, _expected_by_tier(design, effect), limit, method


def _cuts_sites_apart(design: Design, losses: Instant) -> bool:
    """Whether only links fail, and every IP link between the sites is among them."""
    are_links = all(loss.kind in {LossKind.LINK, LossKind.ROUTE} for loss in losses)
    lan = {link.id for link in design.network_links}
    return are_links and lan <= down_by(design, losses).links


def _after_pull(design: Design, pull: CablePull) -> tuple[Message, Message]:
    """Return the expected result and the pass limit."""
    if pull.cable.use is CableUse.ISL:
        # A host path to the far array stays in its fabric, so it fares at worst as if that fabric had failed.
        sites = {design.node(link.node).site for link in design.san_links if link.carried_by == pull.cable.link}
        effects = [evaluated(design, ((Loss(LossKind.PATH, site_id),),)) for site_id in sorted(sites)]
        worst = max(effects, key=lambda effect: effect.gravity, default=None)
        if worst is not None and worst.rto_s:
            return msg("at worst: {outcome}", outcome=worst.impact_with_outage), _pass_limit(design, worst, ())
    expected = msg_n(
        "the VMs keep running; cable {numbers} carries the traffic",
        "the VMs keep running; cables {numbers} carry the traffic",
        len(pull.partners),
        numbers=number_ranges(pull.partners),
    )
    proof = msg("Replication continues.") if pull.cable.use in BETWEEN_SITES else msg("Clients still reach every VM.")
    return expected, sentences(_outage_limit(0), _loss_limit(0), proof)


def _follow_up(design: Design, effect: Effect, row: Row) -> Message | None:
    """Say what an administrator must do, because nothing fails over between two clusters by itself.

    Protecting the VMs again takes a full copy, so only the test of the whole site completes its failover.
    """
    if effect.outcome is Outcome.M_T and not row.event.startswith("site:"):
        procedures = tuple(msg("“{name}”", name=title) for title in recovery_procedures(design, row.verdict))
        if clusters_of(design).settings.product is ReplicaProduct.OTHER:
            return msg(
                "Then follow {procedures}, but undo the failover in the product instead of completing it. After the "
                "repair, direct the clients back and resume replication.",
                procedures=procedures,
            )
        return msg(
            "Then follow {procedures}, but do not complete the failover. Cancel it with Stop-VMFailover, which "
            "discards the replicas' new writes. After the repair, direct the clients back and resynchronize.",
            procedures=procedures,
        )
    if effect.outcome is Outcome.M_T:
        return msg("Then run an unplanned failover; after the repair, protect the VMs again and fail back.")
    if row.verdict.resync_due:
        return msg("Then resynchronize the restarted VMs.")
    return msg("After the repair, check that replication catches up.") if row.verdict.unprotected else None


def _expected_by_tier(design: Design, effect: Effect) -> Message:
    lines = failure_lines(design, WorstCase((effect,)))
    if not any(line.tiers for line in lines):
        return effect.impact_with_outage
    results = []
    for line in lines:
        result = line.effect.left_out_note if line.is_left_out else None
        results.append(with_full_stop(line.named(result or line.effect.impact_with_outage)))
    return sentences(*results)


def _pass_limit(design: Design, effect: Effect, others: Sequence[str]) -> Message:
    """Give each tier its limit. Tiers with the same limit share it, and are not named if all do.

    ``others`` are the disturbed VMs without a replica, to which no limit applies.
    """
    is_missed = exceeds_rto(design, effect) or exceeds_rpo(design, effect)
    warning = msg("The design is expected to miss this limit.") if is_missed else None
    if not effect.by_tier:
        return sentences(_limit(design, effect, None, others), warning)

    tiers_by_limit: dict[Message, list[Message]] = {}
    for group in tier_groups(design):
        members = {vm.id for vm in group.vms}
        limit = _limit(design, effect, group, [vm_id for vm_id in others if vm_id in members])
        tiers_by_limit.setdefault(limit, []).append(group.title)
    if len(tiers_by_limit) == 1:
        return sentences(*tiers_by_limit, warning)
    limits = (with_label(tuple(names), limit) for limit, names in tiers_by_limit.items())
    return sentences(*limits, warning)


def _limit(design: Design, of_all: Effect, group: TierGroup | None, others: Sequence[str]) -> Message:
    """Word the limits of one tier, or without a ``group`` those of all VMs."""
    effect = of_all.of_tier(group.name if group else None)
    if effect.planned_off_count:
        return msg("The VMs may stay off until the repair.")
    targets = tier_targets(design, group.tier if group else None, effect.case or FailureCase.SITE) or _NO_TARGETS
    # The tiers start one after another, so the estimate for all keeps their limits alike.
    estimate_s = of_all.rto_s if of_all.rto_s < inf else effect.rto_s
    outage_s = _outage_limit_s(effect, estimate_s, targets)
    loss_s = _loss_limit_s(effect, targets)
    off = effect.left_out
    members = [takeover.member for takeover in effect.takeovers]
    interrupted = [vm_id for vm_id in others if vm_id not in off and vm_id not in members]
    has_exceptions = off or others or members
    return sentences(
        _replicated_outage_limit(outage_s) if has_exceptions else _outage_limit(outage_s),
        _replicated_loss_limit(loss_s) if has_exceptions else _loss_limit(loss_s),
        msg("Off until the repair: {vms}.", vms=named(design, off)) if off else None,
        msg("May be interrupted: {vms}.", vms=named(design, interrupted)) if interrupted else None,
        msg("A partner serves in place of {vms}.", vms=named(design, members)) if members else None,
    )


def _outage_limit_s(effect: Effect, estimate_s: float, targets: RecoveryTargets) -> float:
    """The target applies to the failure of one element. Other tests may take longer, but are never held to less."""
    if not effect.rto_s:
        return 0
    if effect.case is not None and targets.rto_s is not None:
        return targets.rto_s
    return max(estimate_s * _TOLERANCE, targets.rto_s or 0)


def _loss_limit_s(effect: Effect, targets: RecoveryTargets) -> float:
    """A target can only tighten the limit: a synchronous mirror that loses writes is faulty, whatever the RPO."""
    if effect.case is not None and targets.rpo_s is not None:
        return min(effect.rpo_s, targets.rpo_s)
    return effect.rpo_s


def _outage_limit(limit_s: float) -> Message:
    if limit_s == inf:
        return msg("All VMs run again after the repair.")
    if not limit_s:
        return msg("No VM restarts.")
    return msg("All VMs run within {time}.", time=duration_text(microseconds(limit_s)))


def _replicated_outage_limit(limit_s: float) -> Message:
    if limit_s == inf:
        return _outage_limit(limit_s)
    if not limit_s:
        return msg("No replicated VM restarts.")
    return msg("All replicated VMs run within {time}.", time=duration_text(microseconds(limit_s)))


def _replicated_loss_limit(limit_s: float) -> Message:
    if limit_s == inf:
        return _loss_limit(limit_s)
    if not limit_s:
        return msg("No replicated VM loses a write.")
    return msg("They lose at most {time} of writes.", time=duration_text(microseconds(limit_s)))


def _loss_limit(limit_s: float) -> Message:
    if limit_s == inf:
        return msg("Any lost writes are recorded.")
    if not limit_s:
        return msg("No write is lost.")
    return msg("At most {time} of writes are lost.", time=duration_text(microseconds(limit_s)))
