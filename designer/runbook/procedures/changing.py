"""The procedure that carries out the plan of a variant that changes Today.

It has the steps of the plan, with their numbers, checks and ways back. One step of the plan can take several here: each
server that is opened is drained and resumed as in Maintain, and a new mirror is made as in Build. Commands use the
names and the Windows version that the cluster has at that point. Where no command is known, the step is a checklist.
"""

from collections.abc import Callable, Iterator, Sequence
from copy import replace

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, sentences, with_full_stop, with_label
from designer.comparison.plan.steps import ChangePlan, PlanStep
from designer.comparison.plan.wording import is_rolling_upgrade
from designer.comparison.plan.work import Work
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.node import Node, NodeCondition
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.resilience.cluster.cpu_compatibility import CompatibilityMode, compatibility_mode
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect, dialect_of, is_site_aware
from designer.runbook.loops import array_of, repeated, unless_found, when
from designer.runbook.procedures.maintenance import drain_steps, resume_steps, wait_for_copies
from designer.runbook.procedures.witness import SHOW_WITNESS
from designer.runbook.products import replica, storage
from designer.runbook.provisioning.groups import group_step
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookProcedure, RunbookStep, StaffRole

_Steps = Iterator[RunbookStep]
_OWNERS = {
    **dict.fromkeys((Work.NEW_NETWORK_PART, Work.NETWORK, Work.NEW_LINK), StaffRole.NETWORK),
    **dict.fromkeys(
        (Work.NEW_STORAGE, Work.STORAGE, Work.MIRROR, Work.STOP_MIRROR, Work.SYNCHRONOUS, Work.ASYNCHRONOUS,
         Work.REPLICATION, Work.RESUME_REPLICATION, Work.RESIZE, Work.NEW_VOLUME, Work.MOVE_VOLUME, Work.MEDIATOR),
        StaffRole.STORAGE,
    ),
}  # fmt: skip
_COMPATIBILITY_OPTIONS = {
    CompatibilityMode.OFF: "-CompatibilityForMigrationEnabled $false",
    CompatibilityMode.MINIMUM: "-CompatibilityForMigrationEnabled $true",
    CompatibilityMode.DYNAMIC: "-CompatibilityForMigrationEnabled $true "
    "-CompatibilityForMigrationMode CommonClusterFeatureSet",
}
_ABOUT = msg("Once, to turn the existing cluster into this design. The numbers of the changes are those of the plan.")


def change_procedure(plan: ChangePlan, dialect: Dialect) -> RunbookProcedure:
    """Build the procedure in this dialect, or in an older one until Windows is upgraded."""
    steps = []
    for number, step in enumerate(plan.steps, start=1):
        own_dialect = min(dialect, dialect_of(step.before), key=list(Dialect).index)
        steps += _numbered(number, step, _parts_of(step, own_dialect))
    return RunbookProcedure("Change", msg("Change the cluster"), (_ABOUT,), tuple(steps))


def _parts_of(step: PlanStep, dialect: Dialect) -> list[RunbookStep]:
    """Return the steps that do the work. The commands are for one cluster, so two clusters get a checklist."""
    is_one_cluster = step.before.replica is None and step.after.replica is None and len(step.before.nodes) > 1
    build = _BUILDERS.get(step.work) if is_one_cluster else None
    return list(build(step, dialect)) if build else [_main(step)]


def _numbered(number: int, step: PlanStep, parts: list[RunbookStep]) -> list[RunbookStep]:
    """Begin with the plan's title, outage and way back, and end with its check."""
    label = msg("Change {n}", n=number)
    notes = (*filter(None, [step.outage_text]), with_label(msg("Rollback"), step.way_back))
    if parts[0].title != step.title:
        parts.insert(0, _main(step))
    parts[0] = replace(parts[0], notes=(*notes, *parts[0].notes))
    parts[-1] = replace(parts[-1], seen=sentences(parts[-1].seen, step.check))
    return [replace(part, title=with_label(label, part.title), is_condition=True) for part in parts]


def _main(step: PlanStep, *commands: RunbookCommand | None, checks: Sequence[RunbookCommand] = ()) -> RunbookStep:
    """Return the step with the plan's title. Its details are a checklist, unless commands carry them out."""
    known = tuple(command for command in commands if command is not None and command.text)
    details = tuple(map(with_full_stop, step.details))
    return RunbookStep(
        step.title,
        known,
        tuple(checks),
        points=() if known else details,
        notes=details if known else (),
        owner=_OWNERS.get(step.work, StaffRole.CLUSTER),
    )


def _elements[Kind](design: Design, step: PlanStep, kind: type[Kind]) -> list[Kind]:
    return [element for element in map(design.find, step.ids) if isinstance(element, kind)]


def _failover_test(step: PlanStep, _dialect: Dialect) -> _Steps:
    main = _main(step)
    backed_up = msg("Every VM has a fresh backup.")
    methods = msg("The acceptance tests say how to cause each failure, and what to expect.")
    yield replace(main, points=(backed_up, *main.points), notes=(methods,))


# Quorum and settings


def _repair_servers(step: PlanStep, _dialect: Dialect) -> _Steps:
    nodes = _elements(step.before, step, Node)
    down = [node for node in nodes if node.condition is NodeCondition.DOWN]
    starting = repeated([{"Node": quoted(node.name)} for node in down], "Start-ClusterNode -Name $Node")
    main = _main(step, RunbookCommand(starting), cmdlets.resume(), checks=[cmdlets.show_nodes()])
    yield replace(main, points=(msg("First find out why the server is out of service, and remove the cause."),))


def _repair_witness(step: PlanStep, _dialect: Dialect) -> _Steps:
    starting = RunbookCommand("Start-ClusterResource -Name (Get-ClusterQuorum).QuorumResource.Name")
    reachable = msg("First make sure that every server reaches the witness, and that the cluster may write to it.")
    yield replace(_main(step, starting, checks=[SHOW_WITNESS]), points=(reachable,))


def _witness(step: PlanStep, dialect: Dialect) -> _Steps:
    has_witness = step.after.witness is not None
    checks = [SHOW_WITNESS if has_witness else cmdlets.show_quorum()]
    prepared = msg("First create the storage account, share or disk of the new witness, and give the cluster access.")
    main = _main(step, cmdlets.set_quorum(step.after, dialect), checks=checks)
    yield replace(main, points=(*main.points, prepared)) if has_witness else main


def _votes(step: PlanStep, _dialect: Dialect) -> _Steps:
    rows = [{"Node": quoted(node.name), "Vote": str(node.votes)} for node in _elements(step.after, step, Node)]
    setting = RunbookCommand(repeated(rows, "(Get-ClusterNode -Name $Node).NodeWeight = $Vote"), ("S45",))
    yield _main(step, setting, checks=[cmdlets.show_votes()])


def _quorum(step: PlanStep, dialect: Dialect) -> _Steps:
    old, new = step.before.cluster.quorum, step.after.cluster.quorum
    commands = []
    if old.dynamic != new.dynamic and dialect.knows_hyper_v_cmdlets:
        commands.append(RunbookCommand(f"(Get-Cluster).DynamicQuorum = {int(new.dynamic)}", ("S42",)))
    if new.preferred_site not in {None, old.preferred_site}:
        commands += _site_commands(step.after, dialect)
    yield replace(_main(step), commands=tuple(commands))


def _timeouts(step: PlanStep, dialect: Dialect) -> _Steps:
    old, new = (cmdlets.set_heartbeat(design, dialect) for design in (step.before, step.after))
    changed = [line for line in new.text.split("\n") if line not in old.text.split("\n")]
    yield _main(step, replace(new, text="\n".join(changed)))


def _roles(step: PlanStep, dialect: Dialect) -> _Steps:
    """Set all properties of the changed roles, as Build does. The details stay a checklist for anything else."""
    yield replace(_main(step), commands=_role_commands(step, dialect))


def _new_roles(step: PlanStep, dialect: Dialect) -> _Steps:
    groups = _elements(step.after, step, ResourceGroup)
    rows = [{"Role": quoted(group.name), "Name": quoted(step.after.name_of(group.vm))} for group in groups]
    adding = "Add-ClusterVirtualMachineRole -VirtualMachine $Name -Name $Role"
    command = RunbookCommand(repeated(rows, *unless_found("Get-ClusterGroup -Name $Role", adding)))
    possible_owners, _preferred = _owner_commands(step)  # the role's properties include its preferred owners
    commands = command, *_role_commands(step, dialect), possible_owners
    main = _main(step, *commands, checks=[cmdlets.show_groups(groups)])
    yield replace(main, points=(msg("First check that all files of each VM are on the cluster's storage."),))


def _role_commands(step: PlanStep, dialect: Dialect) -> tuple[RunbookCommand, ...]:
    ids = set(step.ids)
    groups = tuple(group for group in step.after.groups if group.id in ids or group.vm in ids)
    return group_step(step.after.evolve(groups=groups), dialect).commands if groups else ()


def _owners(step: PlanStep, _dialect: Dialect) -> _Steps:
    yield _main(step, *_owner_commands(step))


def _owner_commands(step: PlanStep) -> Iterator[RunbookCommand]:
    """Set the preferred owners of each changed role, and the possible owners of its resources."""
    design = step.after
    preferred, possible = [], []
    for group in _elements(design, step, ResourceGroup):
        old = step.before.group_of(group.vm)
        name = quoted(group.name)
        if group.preferred_owners and (old is None or old.preferred_owners != group.preferred_owners):
            preferred.append({"Name": name, "Owners": array_of(map(design.name_of, group.preferred_owners))})
        if old is None or old.possible_owners != group.possible_owners:
            owners = group.possible_owners or [node.id for node in design.nodes]
            possible.append({"Name": name, "Owners": array_of(map(design.name_of, owners))})
    resources = "Get-ClusterGroup -Name $Name | Get-ClusterResource"
    restricting = "Set-ClusterOwnerNode -Resource $_.Name -Owners $Owners"
    yield RunbookCommand(repeated(possible, f"{resources} | ForEach-Object {{ {restricting} }}"))
    yield RunbookCommand(repeated(preferred, "Set-ClusterOwnerNode -Group $Name -Owners $Owners"))


# VMs


def _move_vms(step: PlanStep, dialect: Dialect) -> _Steps:
    before, after = step.before, step.after
    vms = _elements(after, step, VirtualMachine)
    points = []
    with_new_disks = [vm for vm in vms if vm.luns != before.vm(vm.id).luns]
    if any(before.group_of(vm.id) for vm in with_new_disks):
        points.append(msg("First move the disks: in Failover Cluster Manager, choose Move, Virtual Machine Storage."))
    if without_role := tuple(vm.name for vm in with_new_disks if before.group_of(vm.id) is None):
        points.append(msg("First move the disks of {names} with Hyper-V Manager.", names=without_role))
    commands = list(_owner_commands(step))
    moving = [vm for vm in vms if vm.node != before.vm(vm.id).node]
    for node in after.nodes:
        arriving = [(vm, after.group_of(vm.id)) for vm in moving if vm.node == node.id]
        is_live = {vm.id: vm.is_vm and vm.id not in step.outage.restarted for vm, _ in arriving}
        if live := [group for vm, group in arriving if group and is_live[vm.id]]:
            commands.append(cmdlets.live_migrate_each(live, node, dialect))
        commands += [cmdlets.move_group(group, node) for vm, group in arriving if group and not is_live[vm.id]]
    if step.outage.restarted:
        points.append(msg("Shut down the VMs that need an outage before they move, and start them afterwards."))
    if unclustered := tuple(vm.name for vm in moving if after.group_of(vm.id) is None):
        points.append(msg("Move {names} with Hyper-V Manager.", names=unclustered))
    main = _main(step, *commands, checks=[RunbookCommand("Get-ClusterGroup")])
    yield replace(main, points=(*main.points, *points))


def _compatibility(step: PlanStep, dialect: Dialect) -> _Steps:
    """Hyper-V changes the setting only while a VM is off. A VM that was off stays off.

    The commands are run by hand, since only a person can tell that a VM's applications answer again.
    """
    if not dialect.knows_hyper_v_cmdlets:
        yield _main(step)
        return
    design = step.after
    vms = [vm for node_id in step.ids for vm in design.vms_on(node_id) if vm.is_vm]
    commands = []
    for mode, alike in group_by(vms, lambda vm: compatibility_mode(design, vm)).items():
        rows = [{"Name": quoted(vm.name), "Node": quoted(design.name_of(vm.node))} for vm in alike]
        named = "-ComputerName $Node -Name $Name"
        lines = (
            f"$WasRunning = (Get-VM {named}).State -eq 'Running'",
            *when("$WasRunning", f"Stop-VM {named}"),
            f"Set-VMProcessor -ComputerName $Node -VMName $Name {_COMPATIBILITY_OPTIONS[mode]}",
            *when("$WasRunning", f"Start-VM {named}", "$null = Read-Host -Prompt $Name"),
        )
        commands.append(RunbookCommand(repeated(rows, *lines), ("S73",), by_hand=True))
    waiting = msg("The commands wait after each VM, and show its name. Press Enter when its applications answer.")
    main = _main(step, *commands)
    yield replace(main, notes=(*main.notes, waiting)) if commands else main


# Storage


def _resize(step: PlanStep, _dialect: Dialect) -> _Steps:
    """A larger disk gives the VMs no room until its partition is extended too."""
    main = _main(step)
    luns = _elements(step.after, step, LunPair)
    if larger := tuple(lun.name for lun in luns if lun.r1.size_gib > step.before.lun(lun.id).r1.size_gib):
        extending = msg("Enlarge every copy of {names} on its storage, and then extend the partition.", names=larger)
        main = replace(main, points=(*main.points, extending))
    yield main


def _resume_replication(step: PlanStep, dialect: Dialect) -> _Steps:
    luns = _elements(step.before, step, LunPair)
    mirrors = storage.mirrors_of(step.before, (lun.id for lun in luns))
    resuming = storage.catch_up(mirrors, dialect, luns[0].state)
    direction = msg("First find out why replication stopped, and check that it will copy from the data in use.")
    yield replace(_main(step, *resuming.commands), points=(direction, *resuming.points), notes=resuming.notes)
    yield from wait_for_copies(step.after, dialect, luns)


def _mirror(step: PlanStep, dialect: Dialect) -> _Steps:
    design = step.after
    pairs = [lun for lun in _elements(design, step, LunPair) if lun.r2 is not None]
    by_windows = [lun for lun in pairs if kind_of(design, lun).replicates_by_nodes]
    points = []
    if by_windows:
        points.append(msg("Prepare the new data and log volumes with equal sector sizes, and add them to the cluster."))
    if len(by_windows) < len(pairs):
        points.append(msg("Set up the replication in the arrays' console, and present the copies to the hosts."))
    if step.work is Work.NEW_VOLUME and any(lun.csv for lun in _elements(design, step, LunPair)):
        points.append(msg("Add each new volume for VMs to the Cluster Shared Volumes."))
    main = _main(step)
    yield replace(main, points=(*main.points, *points))
    if by_windows and dialect is Dialect.W2016:
        yield from replica.added_partnerships(design, by_windows)
    if pairs:
        yield from wait_for_copies(design, dialect, pairs)


def _mode(step: PlanStep, dialect: Dialect) -> _Steps:
    design = step.after
    luns = _elements(design, step, LunPair)
    by_windows = [lun for lun in luns if kind_of(design, lun).replicates_by_nodes]
    mode = ReplicationMode.SYNC if step.work is Work.SYNCHRONOUS else ReplicationMode.ASYNC
    main = _main(step, replica.set_mode(design, by_windows, mode))
    if len(by_windows) < len(luns):
        main = replace(main, points=(msg("Change the mode in the arrays' console, as the vendor's guide describes."),))
    yield main
    yield from wait_for_copies(design, dialect, luns)


# Servers


def _site_commands(design: Design, dialect: Dialect) -> tuple[RunbookCommand, ...]:
    sites = [site for site in design.sites if design.nodes_in(site.id)]
    return (cmdlets.name_sites(design, sites),) if is_site_aware(design, dialect) else ()


def _joining(design: Design, nodes: Sequence[Node], dialect: Dialect) -> tuple[RunbookCommand, ...]:
    """Add the nodes without their disks, so that the cluster takes no disk that it was not meant to have."""
    option = " -NoStorage" if dialect.knows_hyper_v_cmdlets else ""
    adding = repeated([{"Node": quoted(node.name)} for node in nodes], f"Add-ClusterNode -Name $Node{option}")
    voteless = [node for node in nodes if not node.votes]
    votes = (cmdlets.take_votes(voteless),) if voteless else ()
    return RunbookCommand(adding), *votes, *_site_commands(design, dialect)


def _evicting(node: Node) -> RunbookCommand:
    return RunbookCommand(f"Remove-ClusterNode -Name {quoted(node.name)} -Force")


def _new_servers(step: PlanStep, dialect: Dialect) -> _Steps:
    design, nodes = step.after, _elements(step.after, step, Node)
    like_others = msg("Give it the Windows version, updates, roles, virtual switch and storage paths of the others.")
    main = _main(step)
    yield replace(main, points=(*main.points, like_others))
    yield RunbookStep(
        msg("Validate the servers together"),
        (cmdlets.validate(design.nodes),),
        seen=msg("The validation report has no error."),
    )
    yield RunbookStep(
        msg("Add {names} to the cluster", names=tuple(node.name for node in nodes)),
        _joining(design, nodes, dialect),
        (cmdlets.show_nodes(),),
    )


def _on_drained_servers(step: PlanStep, dialect: Dialect) -> _Steps:
    """Drain each server, do the work, and bring it back before the next is drained."""
    before, after = step.before, step.after
    details = tuple(map(with_full_stop, step.details))
    yield RunbookStep(step.title, notes=details, points=(msg("The maintenance window is agreed."),))
    for stage in step.stages:
        node = before.node(stage.drained or "")
        if node.condition is not NodeCondition.DOWN:
            yield from drain_steps(before, dialect, node)
        if step.work is Work.RETIRE_SERVER:
            yield _retirement(before, node)
        elif step.work is Work.REPLACE_SERVER or (step.work is Work.WINDOWS and _is_rolling(step)):
            yield from _reinstallation(after, after.node(node.id), dialect)
        else:
            yield _hardware_work(step, node, dialect)
            yield from resume_steps(after, dialect, after.node(node.id))
    if step.work is Work.WINDOWS and _is_rolling(step):
        yield RunbookStep(
            msg("Update the cluster functional level"),
            (RunbookCommand("Update-ClusterFunctionalLevel -Force"),),
            notes=(msg("This cannot be undone. First let the cluster run on the new version for some days."),),
        )


def _is_rolling(step: PlanStep) -> bool:
    return is_rolling_upgrade(step.before, step.after, step.ids[0])


def _hardware_work(step: PlanStep, node: Node, dialect: Dialect) -> RunbookStep:
    is_moved = step.after.node(node.id).site != node.site
    points: list[Message] = [msg("Shut it down, make the change, and start it again.")]
    if is_moved:
        points.append(msg("Give it the addresses of its new site, and paths to the storage as the design has them."))
    return RunbookStep(
        msg("Work on {node}", node=node.name),
        _site_commands(step.after, dialect) if is_moved else (),
        points=tuple(points),
        seen=msg("The work is done, and the server has rejoined the cluster."),
    )


def _retirement(design: Design, node: Node) -> RunbookStep:
    """Evicting a server of a pool can cost data, so that is left to the administrator and Microsoft's guide."""
    title = msg("Evict {node}", node=node.name)
    if node.id in design.pool_by_node and node.drives:
        removal = msg("Remove the server with its drives from the pool, and wait until every volume is Healthy.")
        return RunbookStep(title, points=(removal,))
    return RunbookStep(title, (_evicting(node),), (cmdlets.show_nodes(),))


def _reinstallation(design: Design, node: Node, dialect: Dialect) -> _Steps:
    yield RunbookStep(msg("Evict {node}", node=node.name), (_evicting(node),), (cmdlets.show_nodes(),))
    installing = msg("Install Windows, and set up its roles, virtual switch and storage paths as on the other servers.")
    yield RunbookStep(msg("Work on {node}", node=node.name), points=(installing,))
    yield RunbookStep(
        msg("Add {names} to the cluster", names=node.name),
        _joining(design, [node], dialect),
        (cmdlets.show_nodes(),),
        points=(msg("Move its VMs back to it."),),
        runs_on=msg("a server that has the newest Windows version"),
    )
    yield from wait_for_copies(design, dialect)


_BUILDERS: dict[Work, Callable[[PlanStep, Dialect], _Steps]] = {
    Work.REPAIR_SERVER: _repair_servers,
    Work.REPAIR_WITNESS: _repair_witness,
    Work.RESUME_REPLICATION: _resume_replication,
    Work.WITNESS: _witness,
    Work.GIVE_VOTES: _votes,
    Work.TAKE_VOTES: _votes,
    Work.QUORUM: _quorum,
    Work.TIMEOUTS: _timeouts,
    Work.ROLES: _roles,
    Work.NEW_ROLE: _new_roles,
    Work.MORE_OWNERS: _owners,
    Work.OWNERS: _owners,
    Work.COMPATIBILITY: _compatibility,
    Work.RESIZE: _resize,
    Work.MOVE_VMS: _move_vms,
    Work.SPREAD_VMS: _move_vms,
    Work.MIRROR: _mirror,
    Work.NEW_VOLUME: _mirror,
    Work.SYNCHRONOUS: _mode,
    Work.ASYNCHRONOUS: _mode,
    Work.NEW_SERVER: _new_servers,
    Work.SERVER: _on_drained_servers,
    Work.REMOVE_ADAPTERS: _on_drained_servers,
    Work.MOVE_SERVER: _on_drained_servers,
    Work.REPLACE_SERVER: _on_drained_servers,
    Work.RETIRE_SERVER: _on_drained_servers,
    Work.WINDOWS: _on_drained_servers,
    Work.PROOF: _failover_test,
}
