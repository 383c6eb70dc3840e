"""Assemble a design's runbook: key facts, prerequisites and timed procedures."""

from collections.abc import Iterator

from designer.analysis.rules.products import fitting_product
from designer.analysis.run import analyse
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.recovery_texts import outage_cell
from designer.assessment.target_texts import required_text
from designer.base.errors import ReportFailed
from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_label
from designer.base.units import exact_duration_text
from designer.comparison.plan.steps import plan_of
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.infrastructure.two_clusters.clusters import is_plain_host, local_pools
from designer.model.design import Design
from designer.model.era import facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import EnablerProduct
from designer.model.products import mediator_of
from designer.model.tiers import tier_groups
from designer.model.unknowns import DECIDE_FAILOVER, has_unknown_failover
from designer.planning.assumed_sizes import unknown_values
from designer.resilience.cluster.votes import initial_votes
from designer.runbook import cmdlets
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.by_architecture.procedures import DesignProcedures, KeyFact
from designer.runbook.dialect import Dialect, dialect_of
from designer.runbook.procedures.changing import change_procedure
from designer.runbook.procedures.witness import TEMPORARY_SHARE
from designer.runbook.products.pool import MEDIA_TYPE
from designer.runbook.products.replica import REPLICATION_SUBNET
from designer.runbook.restores import restore_facts
from designer.runbook.steps import Runbook, ScriptParameter, own_clusters
from designer.runbook.tiers import tier_count
from designer.runbook.timing.rehearsal import ends_of

_BLANKS = (
    ScriptParameter(cmdlets.ADDRESS, msg("IP address of the cluster, one for each subnet"), is_list=True),
    ScriptParameter(cmdlets.SHARE, msg("path of the file share witness")),
    TEMPORARY_SHARE,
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
    MEDIA_TYPE,
)


def assemble(design: Design, dialect: Dialect | None = None, *, on: str = "", today: Design | None = None) -> Runbook:
    """Build the runbook, by default in the dialect of the oldest node. Waivers are evaluated ``on`` a date.

    Raises :class:`ReportFailed` for a design without nodes. A procedure that does not apply states why.
    """
    return runbook_of(runbook_procedures(design, dialect), on=on, today=today)


def runbook_procedures(design: Design, dialect: Dialect | None = None) -> DesignProcedures:
    """Return the design's procedures, none of which is simulated yet. Raises as :func:`assemble` does."""
    if not design.nodes:
        raise ReportFailed(
            "runbook-empty", msg("{design} has no servers, so no runbook can be generated.", design=design.label)
        )
    return procedures_of(design, dialect_of(design) if dialect is None else dialect)


def runbook_of(own: DesignProcedures, *, on: str = "", today: Design | None = None) -> Runbook:
    """Build the runbook of these procedures. Waivers are evaluated ``on`` a date.

    A design that changes ``today`` begins with those changes, where a new cluster has Build.
    """
    errors = tuple(_errors(own.design, own.dialect, on))
    building = [] if own.design.is_in_service else list(own.building())
    if today is not None and own.design.changes_today and (plan := plan_of(own.design, today)).steps:
        building.append(change_procedure(plan, own.dialect))
    procedures = (*building, *own.operating())
    offered = (*_BLANKS, *own.parameters())
    blanks = tuple(blank for blank in offered if any(map(blank.is_used_by, procedures)))
    return Runbook(own.design, own.dialect, tuple(_facts(own)), errors, blanks, procedures, own.trials())


def _errors(design: Design, dialect: Dialect, on: str) -> Iterator[Message]:
    """Yield the problems that must be resolved before any procedure is run."""
    if values := unknown_values(design, DECIDE_FAILOVER):
        yield msg("The procedures and their times rest on placeholders. Enter {values} first.", values=values)
    eras = list(Dialect)
    if eras.index(dialect) > eras.index(dialect_of(design)):
        yield msg(
            "The commands are for {systems}, but some servers run an older version that does not support all of them.",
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


def _facts(procedures: DesignProcedures) -> Iterator[KeyFact]:
    design, cluster = procedures.design, procedures.design.cluster
    yield from procedures.names()
    yield msg("Variant"), design.label
    systems = tuple(dict.fromkeys(facts(node.os).label for node in design.nodes))
    yield msg("Operating system"), as_message(systems)
    yield msg("Commands for"), procedures.dialect.label
    if design.arrays:
        yield (
            msg("Arrays"),
            as_message(
                tuple(f"{array.name} ({array.model})" if array.model else array.name for array in design.arrays)
            ),
        )
    if local_pools(design):
        yield msg("Storage"), "Storage Spaces Direct"
    yield from procedures.products()
    if (mediator := mediator_of(design)) and mirrored_volumes(design):
        yield msg("Mediator"), mediator.name
    if cluster.enabler.product is not EnablerProduct.NONE:
        selected = f"{name_of_choice(cluster.enabler.product)} {cluster.enabler.version}"
        yield msg("Cluster Enabler"), fitting_product(design) or selected
    yield from _quorum_facts(design)
    targets = cluster.recovery_targets(procedures.worst_case)
    for group in (groups := tier_groups(design)):
        title = with_label(msg("Recovery"), tier_count(group.name, len(group.vms)))
        yield title, required_text(design, group.tier, procedures.worst_case)
    if not groups:
        yield msg("RTO target"), _target_text(targets.rto_s)
        yield msg("RPO target"), _target_text(targets.rpo_s)
    is_assessed = ends_of(design) and design.vms and not has_unknown_failover(design)
    sites = single_effects(design).of(FailureKind.SITE) if is_assessed else ()
    if (worst := max(sites, key=lambda effect: effect.outage_s, default=None)) is not None:
        time = outage_cell(worst.recovery_of_started)
        yield (
            msg("Calculated outage after a site failure (worst case)"),
            msg("{time} ({site})", time=time, site=worst.title),
        )
    yield from restore_facts(design)


def _quorum_facts(design: Design) -> Iterator[KeyFact]:
    clusters = [cluster for cluster in own_clusters(design) if not is_plain_host(cluster)]
    for cluster in clusters:
        votes = initial_votes(cluster)
        label = msg("Current votes") if cluster is design else msg("Votes of {name}", name=cluster.cluster.name)
        yield label, msg("{total}, {need} needed", total=votes.total, need=votes.need)
    if design.witness is not None and clusters:
        yield msg("Witness"), design.witness.name


def _target_text(seconds: int | None) -> Message:
    return msg("no target set") if seconds is None else exact_duration_text(seconds * 1_000_000)
