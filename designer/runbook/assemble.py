"""Assemble a design's runbook: key facts, prerequisites and timed procedures."""

from collections.abc import Iterator

from designer.analysis.run import analyse
from designer.assessment.effects import FailureKind, single_effects
from designer.base.errors import ReportFailed
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, exact_duration_text
from designer.model.design import Design
from designer.model.era import facts
from designer.model.policy import FailureCase
from designer.model.products import mediator_of, products_of
from designer.resilience.cluster.votes import initial_votes
from designer.runbook import cmdlets, unstretched
from designer.runbook.dialect import Dialect, dialect_of
from designer.runbook.procedures.building import PRODUCT_NAMES, build, trials_of
from designer.runbook.procedures.forcing import quorum_procedure, storage_procedure
from designer.runbook.procedures.incident import link_failure_procedure, secondary_loss_procedure, take_over
from designer.runbook.procedures.moving import failback_procedure, planned_migration_procedure
from designer.runbook.products.replica import REPLICATION_SUBNET
from designer.runbook.steps import (
    AcceptanceTest,
    Runbook,
    RunbookProcedure,
    ScriptParameter,
    is_plain_host,
    name_of,
    own_clusters,
)
from designer.runbook.timing.rehearsal import (
    RehearsedMoves,
    SitePair,
    cut_of,
    ends_of,
    simulate_evacuation,
    simulate_failback,
    simulate_failure,
    with_serial_migrations,
)
from designer.storage.selection import mirrored_volumes

_BLANKS = (
    ScriptParameter(cmdlets.ADDRESS, msg("IP address of the cluster, one for each subnet"), is_list=True),
    ScriptParameter(cmdlets.SHARE, msg("path of the file share witness")),
    ScriptParameter(cmdlets.DISK, msg("name of the witness disk resource")),
    ScriptParameter(cmdlets.ACCOUNT, msg("storage account of the cloud witness")),
    ScriptParameter(cmdlets.KEY, msg("access key of the storage account")),
    ScriptParameter(
        cmdlets.STORAGE_TESTS,
        msg("category of the storage tests, as Test-Cluster -List names it in the language of Windows"),
        default="'Storage'",
    ),
    ScriptParameter(
        cmdlets.POOL_TESTS,
        msg("categories of the validation tests, as Test-Cluster -List names them in the language of Windows"),
        is_list=True,
        default="@('Storage Spaces Direct', 'Inventory', 'Network', 'System Configuration')",
    ),
    REPLICATION_SUBNET,
)


def assemble(design: Design, dialect: Dialect | None = None, *, on: str = "") -> Runbook:
    """Build the runbook, by default in the dialect of the oldest node. Waivers are evaluated ``on`` a date.

    Raises :class:`ReportFailed` for a design without nodes. A procedure that does not apply states why.
    """
    if not design.nodes:
        raise ReportFailed(
            "runbook-empty", msg("{design} has no nodes, so no runbook can be generated.", design=design.label)
        )
    used_dialect = dialect_of(design) if dialect is None else dialect
    errors = tuple(_errors(design, used_dialect, on))
    if not design.is_stretched:
        return _unstretched(design, used_dialect, errors)
    ends = ends_of(design)
    building = build(design, used_dialect)
    blanks = tuple(blank for blank in _BLANKS if _is_used(blank, building))
    moving: tuple[RunbookProcedure, ...] = (_nothing_to_move(design),)
    trials: tuple[AcceptanceTest, ...] = ()
    if ends is not None and design.vms:
        serial = with_serial_migrations(design)
        moves = simulate_evacuation(serial, ends)
        trials = trials_of(design, ends, moves)
        loss = simulate_failure(serial, f"site:{ends.home.id}", ends.other)
        moving = (
            planned_migration_procedure(design, ends, used_dialect, moves),
            take_over(design, ends, used_dialect, loss),
            _secondary_loss(design, SitePair(ends.other, ends.home), used_dialect),
            *_link_failure(design, ends, used_dialect),
            quorum_procedure(design, used_dialect),
            storage_procedure(design, ends, used_dialect),
            failback_procedure(design, ends, used_dialect, simulate_failback(serial, loss)),
        )
    known = tuple(_facts(design, used_dialect, ends))
    return Runbook(design, used_dialect, known, errors, blanks, (building, *moving), trials)


def _unstretched(design: Design, dialect: Dialect, errors: tuple[Message, ...]) -> Runbook:
    procedures = (*unstretched.building_procedures(design, dialect), *unstretched.operating_procedures(design, dialect))
    offered = (*_BLANKS, *unstretched.parameters(design))
    blanks = tuple(blank for blank in offered if any(_is_used(blank, procedure) for procedure in procedures))
    trials = trials_of(design, None, RehearsedMoves()) if design.vms else ()
    known = tuple(_facts(design, dialect, ends_of(design)))
    return Runbook(design, dialect, known, errors, blanks, procedures, trials)


def _secondary_loss(design: Design, ends: SitePair, dialect: Dialect) -> RunbookProcedure:
    serial = with_serial_migrations(design)
    loss = simulate_failure(serial, f"site:{ends.home.id}", ends.other)
    return secondary_loss_procedure(design, ends, dialect, simulate_failback(serial, loss))


def _link_failure(design: Design, ends: SitePair, dialect: Dialect) -> Iterator[RunbookProcedure]:
    event = cut_of(design)
    if event:
        serial = with_serial_migrations(design)
        yield link_failure_procedure(
            design, ends, dialect, simulate_failback(serial, simulate_failure(serial, event, ends.home))
        )


def _errors(design: Design, dialect: Dialect, on: str) -> Iterator[Message]:
    """Yield the problems that must be resolved before any procedure is run."""
    eras = list(Dialect)
    if eras.index(dialect) > eras.index(dialect_of(design)):
        yield msg(
            "The commands are for {systems}, but some nodes run an older version that does not support all of them.",
            systems=dialect.label,
        )
    patterns = cmdlets.patterns_in(design)
    if patterns:
        yield msg_n(
            "{names} contains * ? [ or ] and may be treated as a wildcard pattern. Rename it; the script does not run "
            "commands that use it.",
            "{names} contain * ? [ or ] and may be treated as wildcard patterns. Rename them; the script does not run "
            "commands that use them.",
            len(patterns),
            names=patterns,
        )
    for finding in analyse(design, on):
        if finding.is_open_error:
            yield sentences(finding.message, finding.remedy)


def _is_used(blank: ScriptParameter, procedure: RunbookProcedure) -> bool:
    return any(blank.is_used(command) for step in procedure.steps for command in (*step.commands, *step.looks))


def _nothing_to_move(design: Design) -> RunbookProcedure:
    if not design.vms:
        why = msg("The design has no VMs, so migration, failover and failback do not apply.")
    else:
        why = msg(
            "Only one site has nodes: its VMs cannot be migrated to another site or recovered after a site failure."
        )
    return RunbookProcedure("Move", msg("Migration, failover and failback"), (why,))


def _facts(design: Design, dialect: Dialect, ends: SitePair | None) -> Iterator[tuple[Message, Message | str]]:
    cluster = design.cluster
    for own in own_clusters(design):
        if design.replica is not None:
            yield msg("{names}", names=design.name_of(own.nodes[0].site)), name_of(own)
        else:
            yield msg("Host") if is_plain_host(own) else msg("Cluster"), name_of(own)
    yield msg("Variant"), design.label
    systems = tuple(dict.fromkeys(facts(node.os).label for node in design.nodes))
    yield msg("Operating system"), msg("{systems}", systems=systems)
    yield msg("Commands for"), dialect.label
    if design.arrays:
        yield msg("Arrays"), msg("{names}", names=tuple(f"{array.name} ({array.model})" for array in design.arrays))
    products = products_of(design)
    if design.replica is not None:
        yield msg("Replication"), "Hyper-V Replica"
    elif labels := tuple(product.label for product in products if product.is_identified):
        yield msg("Replication") if design.arrays else msg("Storage"), msg("{products}", products=labels)
    if (mediator := mediator_of(design)) and mirrored_volumes(design):
        yield msg("Mediator"), mediator.name
    if cluster.enabler.product in PRODUCT_NAMES:
        yield msg("Cluster Enabler"), f"{PRODUCT_NAMES[cluster.enabler.product]} {cluster.enabler.version}"
    yield from _quorum_facts(design)
    targets = cluster.recovery_targets(FailureCase.COMPONENT if design.is_single_site else FailureCase.SITE)
    yield msg("RTO target"), _target_text(targets.rto_s)
    yield msg("RPO target"), _target_text(targets.rpo_s)
    sites = single_effects(design).of(FailureKind.SITE) if ends is not None and design.vms else ()
    if (worst := max(sites, key=lambda effect: effect.outage_s, default=None)) is not None:
        time = msg("until repair") if worst.outage_us is None else duration_text(worst.outage_us)
        yield (
            msg("Calculated outage after a site failure (worst case)"),
            msg("{time} ({site})", time=time, site=worst.title),
        )


def _quorum_facts(design: Design) -> Iterator[tuple[Message, Message | str]]:
    clusters = [cluster for cluster in own_clusters(design) if not is_plain_host(cluster)]
    for cluster in clusters:
        votes = initial_votes(cluster)
        label = msg("Current votes") if cluster is design else msg("Votes of {name}", name=cluster.cluster.name)
        yield label, msg("{total}, {need} needed", total=votes.total, need=votes.need)
    if design.witness is not None and clusters:
        yield msg("Witness"), design.witness.name


def _target_text(seconds: int | None) -> Message:
    return msg("no target set") if seconds is None else exact_duration_text(seconds * 1_000_000)
