"""The procedure that builds and validates the cluster (see docs/runbook.md), and the acceptance tests."""

from collections.abc import Iterator

from designer.analysis.rules.products import fitting_product
from designer.analysis.single_verdicts import rows_of
from designer.base.texts import Message, msg, msg_n
from designer.base.units import duration_text
from designer.engine.typical_migration import simulate_migration
from designer.infrastructure.storage.racks import site_fault_domains
from designer.infrastructure.storage.selection import array_pairs, mirrored_volumes, replica_volumes
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.unknowns import has_unknown_witness
from designer.resilience.cluster.votes import witness_vote_configured
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.failover.options import has_enabler
from designer.runbook import cmdlets
from designer.runbook.acceptance.plan import tested_events, whole_plan
from designer.runbook.dialect import BuiltInGroup, Dialect, is_site_aware
from designer.runbook.procedures.preferred_sites import prefer_usual_sites
from designer.runbook.procedures.volume_owners import place_volumes
from designer.runbook.procedures.witness import SHOW_WITNESS, WITNESS_ONLINE
from designer.runbook.products import storage
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.products.storage import Mirrors
from designer.runbook.provisioning import disks, groups, hosts, networks
from designer.runbook.provisioning.checklists import merged
from designer.runbook.provisioning.host_network import host_network_steps
from designer.runbook.provisioning.iscsi import iscsi_steps
from designer.runbook.provisioning.migration_options import migration_steps
from designer.runbook.provisioning.prerequisites import prerequisite_steps, witness_points
from designer.runbook.provisioning.resources import resource_steps
from designer.runbook.provisioning.roles import role_steps
from designer.runbook.provisioning.single_host import host_vm_steps
from designer.runbook.provisioning.vms import vm_steps
from designer.runbook.quoting import quoted
from designer.runbook.services import site_link_step
from designer.runbook.steps import (
    EVERY_NODE,
    AcceptanceTest,
    RunbookCommand,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
)
from designer.runbook.timing.rehearsal import RehearsedMoves
from designer.runbook.tools import ReplicationTool

_AGENTS = {ReplicationTool.SRDF: "Solutions Enabler", ReplicationTool.MIRRORVIEW: "Navisphere Secure CLI"}


def build(design: Design, dialect: Dialect, whole: Design | None = None) -> RunbookProcedure:
    """Return the procedure that builds and validates a cluster.

    ``whole`` is the design with two clusters of which this is one.
    """
    about = msg("Builds and validates the cluster {cluster} as designed.", cluster=design.cluster.name)
    # A node with ports reaches the domain through its virtual switch, which needs Hyper-V.
    networking = tuple(host_network_steps(design, dialect))
    features = (_features_step(design, dialect),)
    servers = (
        *prerequisite_steps(design, dialect, whole),
        *((*features, *networking) if networking else ()),
        *hosts.domain_steps(design),
        *iscsi_steps(design, dialect),
        *hosts.multipath_step(design, dialect),
    )
    if is_plain_host(design):
        about = msg("Builds the Hyper-V host {name} as designed. It is in no cluster.", name=design.nodes[0].name)
        own = (
            *hosts.switch_step(design, dialect),
            *disks.format_step(design, dialect),
            *host_vm_steps(design, dialect, whole or design),
            *site_link_step(design, whole or design),
        )
        return RunbookProcedure(
            "Build", msg("Build and validate"), (about,), (*servers, *(() if networking else features), *own)
        )
    steps = (
        *servers,
        *_storage_prerequisites(design, dialect),
        *(() if networking else features),
        *_cluster_steps(design, dialect),
        *_site_step(design, dialect),
        *(step for kind in storage_steps(design) for step in kind.create_storage(design)),
        *_configuration_steps(design, dialect),
        *disks.disk_steps(design, dialect),
        _quorum_step(design, dialect),
        *_workload_steps(design, dialect, whole),
        *site_link_step(design, whole or design),
    )
    return RunbookProcedure("Build", msg("Build and validate"), (about,), steps)


def trials_of(design: Design, moves: RehearsedMoves) -> tuple[AcceptanceTest, ...]:
    """Return the tests of the design's plan, then a move of every role that is not a VM."""
    row_of = rows_of(design)
    rows = [row_of(event) for event in tested_events(design, events_of(design))]
    planned = whole_plan(design, rows, simulate_migration(design)[0])
    return (*(AcceptanceTest(test.step, test.expected, test.id, test.limit) for test in planned), *_role_moves(moves))


def _role_moves(moves: RehearsedMoves) -> Iterator[AcceptanceTest]:
    for move in moves.each:
        if move.refused is None and not move.vm.is_vm:
            yield AcceptanceTest(
                msg("Move {vm} to {node}", vm=move.vm.name, node=move.to.name),
                msg(
                    "The role is offline for {time}; clients then reconnect to {name}.",
                    time=duration_text(move.blackout_us),
                    name=move.vm.network_name or move.vm.name,
                ),
            )


def _storage_prerequisites(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    # Array pairs exist beforehand; the other kinds create their copies in later steps.
    mirrors = storage.mirrors_of(design, (lun.id for lun in array_pairs(design)))
    words = storage.show(mirrors, dialect)
    yield RunbookStep(
        msg("Check the prerequisites"),
        checks=words.commands,
        points=tuple(_conditions(design, mirrors)),
        notes=words.notes,
        owner=StaffRole.STORAGE,
        is_condition=True,
        runs_on=EVERY_NODE,
    )
    for kind in storage_steps(design):
        yield from kind.prepare_arrays(design, dialect)


def _features_step(design: Design, dialect: Dialect) -> RunbookStep:
    if is_plain_host(design):
        installed = msg("The role is installed and still present after a restart.")
        return RunbookStep(msg("Install Hyper-V"), (cmdlets.add_hyper_v(dialect),), seen=installed)
    replicas = bool(replica_volumes(design))
    return RunbookStep(
        msg("Install Hyper-V, failover clustering and Storage Replica on every server")
        if replicas
        else msg("Install Hyper-V and failover clustering on every server"),
        (cmdlets.add_features(dialect, replica=replicas),),
        seen=msg("The features are installed on {nodes} and still present after a restart.", nodes=_names(design)),
    )


def _cluster_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    yield from hosts.switch_step(design, dialect)
    yield from disks.format_step(design, dialect)
    for kind in storage_steps(design):
        yield from kind.prepare_volumes(design)
    yield _validation_step(design)
    yield RunbookStep(
        msg("Create the cluster"),
        (cmdlets.create(design),),
        (cmdlets.show_nodes(),),
        msg_n("{nodes} is Up.", "{nodes} are Up.", len(design.nodes), nodes=_names(design)),
    )


def _validation_step(design: Design) -> RunbookStep:
    title = msg("Validate the servers")
    documented = msg("The validation report shows no failures, and any skipped tests are documented.")
    if commands := tuple(command for kind in storage_steps(design) if (command := kind.validation(design))):
        return RunbookStep(title, commands, seen=documented)
    if mirrored_volumes(design) or cmdlets.shares_disks(design):
        return RunbookStep(
            title,
            (cmdlets.validate(design.nodes, storage=True),),
            seen=msg("The validation report shows no failures, and includes the storage tests."),
            notes=(msg("The storage tests interrupt access to the shared disks, so nothing may be using them."),),
        )
    skipped = msg("Storage tests may be skipped if the servers at the two sites do not share disks.")
    return RunbookStep(title, (cmdlets.validate(design.nodes),), seen=documented, notes=(skipped,))


def _conditions(design: Design, mirrors: tuple[Mirrors, ...]) -> Iterator[Message]:
    """Yield the prerequisites from docs/model/storage.md that apply to the design."""
    if mirrors:
        yield msg("Every pair has been created and is Synchronized.")
        yield msg("All LUNs of a VM are in one consistency group.")
        yield msg("Hosts can write to the copy of their own site only.")
    for kind in storage_steps(design):
        yield from kind.prerequisites(design)
    for agent in dict.fromkeys(_AGENTS[mirror.tool] for mirror in mirrors if mirror.tool in _AGENTS):
        yield msg("{agent} is installed on every server and can reach the arrays.", agent=agent)
    yield msg("Drive letters and mount points are the same on every server.")
    if design.arrays and not mirrored_volumes(design) and any(node.hbas > 1 for node in design.nodes):
        yield msg("Multipathing works on every server.")


def _quorum_step(design: Design, dialect: Dialect) -> RunbookStep:
    non_voting = [node for node in design.nodes if not node.votes]
    quorum = cmdlets.set_quorum(design, dialect)
    commands = [] if quorum is None else [quorum]
    witness = design.witness
    if witness is not None and witness.array and quorum is not None and f"${cmdlets.DISK}" in quorum.text:
        commands.insert(0, disks.start_disks(disks.node_beside(design, witness.array), f"${cmdlets.DISK}", dialect))
    notes = []
    if quorum is None:
        notes.append(
            msg("This Windows version has no command for a cloud witness, which requires Windows Server 2016.")
        )
    if non_voting:
        commands.append(cmdlets.take_votes(non_voting))
        if dialect is Dialect.W2008R2:
            notes.append(msg("Removing a vote requires hotfix KB2494036 on every server."))
    if dialect.knows_hyper_v_cmdlets and not design.cluster.quorum.dynamic:
        commands.append(cmdlets.keep_votes_static())
    core_site = design.cluster.quorum.core_group_site
    if core_site is not None and (owners := design.nodes_in(core_site)):
        commands.append(_move_core_group(owners[0].name, dialect))
    return RunbookStep(
        msg("Configure quorum and votes"),
        tuple(commands),
        (SHOW_WITNESS if witness_vote_configured(design) else cmdlets.show_quorum(), cmdlets.show_votes()),
        _quorum_exit_criteria(design, non_voting=tuple(node.name for node in non_voting)),
        points=tuple(witness_points(design)),
        references=("S575",) if witness is not None else (),
        notes=tuple(notes),
    )


def _move_core_group(node: str, dialect: Dialect) -> RunbookCommand:
    return RunbookCommand(
        f"$Core = {dialect.find_group(BuiltInGroup.CORE)}\n"
        f"if ($Core.OwnerNode.Name -ne {quoted(node)}) {{\n"
        f"    Move-ClusterGroup -Name $Core.Name -Node {quoted(node)}\n}}"
    )


def _site_step(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the step that configures site awareness, if the cluster uses it.

    The sites precede the storage, because Storage Spaces Direct creates a pool for each site that it finds.
    """
    if is_site_aware(design, dialect):
        yield RunbookStep(msg("Configure site awareness"), (cmdlets.name_sites(design, site_fault_domains(design)),))


def _configuration_steps(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    if dialect is Dialect.W2016:
        why = msg(
            "By default, Windows migrates VMs off busy servers when a server joins and every 30 minutes. The "
            "procedures and the simulation assume that it does not. Check Dynamic Optimization too if VMM manages the "
            "cluster."
        )
        yield RunbookStep(msg("Turn off VM load balancing"), (cmdlets.stop_balancing(),), notes=(why,))
    yield from networks.network_steps(design, dialect)
    yield RunbookStep(
        msg("Configure the heartbeat and VM resiliency")
        if dialect is Dialect.W2016
        else msg("Configure the heartbeat"),
        (cmdlets.set_heartbeat(design, dialect),),
    )
    yield from migration_steps(design, dialect)
    yield from hosts.service_step(design)


def _quorum_exit_criteria(design: Design, non_voting: tuple[str, ...]) -> Message:
    shown = WITNESS_ONLINE if witness_vote_configured(design) else msg("There is no witness.")
    if has_unknown_witness(design):
        shown = msg("The witness, if there is one, is online.")
    if not non_voting:
        return msg("{witness} Every server has a vote.", witness=shown)
    return msg_n(
        "{witness} {nodes} has no vote.",
        "{witness} {nodes} have no vote.",
        len(non_voting),
        witness=shown,
        nodes=non_voting,
    )


def _workload_steps(design: Design, dialect: Dialect, whole: Design | None) -> Iterator[RunbookStep]:
    yield from disks.shared_volume_step(design, dialect)
    yield from place_volumes(design, dialect)
    yield from vm_steps(design, dialect, whole)
    yield from networks.vm_network_step(design, dialect)
    yield from role_steps(design, dialect)
    for kind in storage_steps(design):
        yield from kind.start_replication(design, dialect)
    if not design.groups:
        yield networks.dns_step(design)
        return
    yield from _enabler_step(design)
    yield groups.group_step(design, dialect)
    yield from prefer_usual_sites(design, dialect)
    yield from resource_steps(design)
    yield networks.dns_step(design)
    yield groups.start_step(design)


def _enabler_step(design: Design) -> Iterator[RunbookStep]:
    """Yield the step that configures the Cluster Enabler in its own console, following S1."""
    enabled = [group for group in design.groups if has_enabler(design, group)]
    if not enabled:
        return
    settings = design.cluster.enabler
    product = fitting_product(design) or name_of_choice(settings.product)
    nodes = tuple(node.name for node in design.nodes if node.cluster_enabler_installed)
    policies = (
        (group.name, msg("set the failover policy: {policy}.", policy=name_of_choice(group.policy or settings.policy)))
        for group in enabled
    )
    yield RunbookStep(
        msg("Install {product} and enable the groups", product=product),
        seen=msg_n(
            "{n} group has a Cluster Enabler resource, on which its disk depends.",
            "{n} groups have a Cluster Enabler resource, on which their disks depend.",
            len(enabled),
        ),
        points=(
            msg(
                "Install {product} {version} on {nodes}.", product=product, version=settings.version, nodes=nodes or "–"
            ),
            msg("In CE Manager, select the cluster {cluster}.", cluster=design.cluster.name),
            msg("Run storage discovery on all servers."),
            msg("Enable the groups of all roles.")
            if len(enabled) == len(design.groups)
            else msg("Enable these groups: {groups}.", groups=tuple(group.name for group in enabled)),
            *merged(policies, msg("Every group with a Cluster Enabler resource")),
            msg("Allow automatic failover while the other array is unreachable.")
            if settings.takeover_link_down
            else msg("Do not allow automatic failover while the other array is unreachable."),
            msg("Turn Delay Failback on.") if settings.delay_failback else msg("Turn Delay Failback off."),
        ),
        references=("S1",),
        runs_on=EVERY_NODE,
    )


def _names(design: Design) -> tuple[str, ...]:
    return tuple(node.name for node in design.nodes)
