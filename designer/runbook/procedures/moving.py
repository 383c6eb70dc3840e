"""Procedures that empty a site for planned work, and that bring its VMs back."""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences, with_label
from designer.base.units import duration_text
from designer.infrastructure.storage.copies import is_left_unreplicated
from designer.infrastructure.storage.selection import array_pairs
from designer.model.array import PairState
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.site import Site
from designer.model.tiers import backup_names, is_from_backup
from designer.model.workload import VirtualMachine
from designer.resilience.failover.durations import AWAY_MS
from designer.resilience.failover.failback import switched_manually
from designer.resilience.network.migration_options import saving_note
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.branch import only_if
from designer.runbook.procedures.offline_return import offline_return
from designer.runbook.procedures.preferred_sites import prefer_other_site, prefer_usual_site
from designer.runbook.procedures.volume_owners import evacuate_volumes, return_volumes
from designer.runbook.procedures.votes import restore_votes, shift_votes, survives_node_shutdowns, survives_outage
from designer.runbook.procedures.witness import move_witness, return_witness, with_witness_check
from designer.runbook.products import storage
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.products.replica import reverse_manually
from designer.runbook.products.storage import Mirrors
from designer.runbook.provisioning.groups import failback_text
from designer.runbook.services import return_step
from designer.runbook.step_actions import FAILBACK, promote, repair_site, resynchronize, together
from designer.runbook.steps import RunbookProcedure, RunbookStep, StaffRole
from designer.runbook.tiers import originals_note, restart_step, staying_note
from designer.runbook.timing.rehearsal import RehearsedMove, RehearsedMoves, Return, SitePair
from designer.runbook.timing.resync_time import resync_time
from designer.runbook.timing.waits import nodes_wait, resync_wait


def planned_migration_procedure(
    design: Design, ends: SitePair, dialect: Dialect, moves: RehearsedMoves
) -> RunbookProcedure:
    """Build the procedure that live-migrates every VM of ``ends.home`` to the other site."""
    title = msg("Move the VMs to {site}", site=ends.other.name)
    about = msg("For planned maintenance at {site}. No VM is restarted.", site=ends.home.name)
    if _staying(design, ends.home, moves.each) or not survives_outage(design, ends.home):
        about = msg("Before planned maintenance at {site}.", site=ends.home.name)
    if not moves.each and _staying(design, ends.home, ()):
        about = msg("No clustered VM of {site} can run at {other}.", site=ends.home.name, other=ends.other.name)
    if roles := tuple(move.vm.name for move in moves.each if not move.vm.is_vm):
        about = sentences(about, msg("These roles are offline while they move: {roles}.", roles=roles))
    if services_nodes_in_turn(design):
        in_turn = msg("After the move, each server is paused, serviced and resumed in turn; they are never all off.")
        about = sentences(about, in_turn)
    kinds = storage_steps(design)
    before = [step for kind in kinds for step in kind.before_move(design, ends.home, ends.other)]
    evacuation = Action(kind=ActionKind.EVACUATE, target=ends.home.id)
    steps = (
        with_witness_check(design, _check(design, dialect)),
        *before,
        *prefer_other_site(design, dialect, ends, moves.each),
        *_standing_for(evacuation, evacuate_volumes(design, dialect, moves.each, ends.other)),
        *_standing_for(evacuation, move_steps(design, dialect, moves.each)),
        *(step for kind in kinds for step in kind.change_preference(design, dialect, ends.home, ends.other)),
        *move_witness(design, dialect, ends.home),
        *shift_votes(design, ends.home),
        *_maintenance(design, ends, dialect, moves.each),
    )
    time_us = _total_us(before) + moves.time_us
    about = sentences(about, saving_note(design) if moves.each else None)
    return RunbookProcedure("Move", title, (about,), steps, time_us or None)


def services_nodes_in_turn(design: Design) -> bool:
    """Whether the planned move includes the work on each node, and so ends with every node Up."""
    return any(kind.services_nodes_in_turn for kind in storage_steps(design))


def _standing_for(action: Action, steps: Iterable[RunbookStep]) -> Iterator[RunbookStep]:
    actions = (action,)
    return (replace(step, actions=actions) for step in steps)


def _total_us(steps: Iterable[RunbookStep]) -> int:
    return sum(step.time_us or 0 for step in steps)


def _check(design: Design, dialect: Dialect) -> RunbookStep:
    mirrors = storage.mirrors_of(design, (lun.id for lun in design.luns))
    words = storage.show(mirrors, dialect)
    return RunbookStep(
        msg("Check cluster health"),
        checks=(cmdlets.show_nodes(), *words.commands),
        seen=sentences(msg("Every server is Up."), storage.in_sync(design, design.luns) if mirrors else None),
        points=words.points,
        notes=words.notes,
        is_condition=True,
    )


def move_steps(design: Design, dialect: Dialect, moves: tuple[RehearsedMove, ...]) -> Iterator[RunbookStep]:
    """Yield one step per VM; with many VMs, one loop for those of a tier that live-migrate to the same node."""
    # Repeated lines are dropped: VMs that share a volume each ask for its reversal.
    known: set[str] = set()
    for step in _move_steps(design, dialect, moves):
        commands = []
        for command in step.commands:
            if lines := [line for line in command.text.split("\n") if line not in known]:
                commands.append(replace(command, text="\n".join(lines)))
                known.update(lines)
        yield replace(step, commands=tuple(commands))


def _move_steps(design: Design, dialect: Dialect, moves: tuple[RehearsedMove, ...]) -> Iterator[RunbookStep]:
    looped = [move for move in moves if move.vm.is_vm and move.refused is None]
    if len(looped) <= cmdlets.MOST_LINES:
        yield from (move_step(design, dialect, move) for move in moves)
        return
    for (tier, node_id), batch in group_by(looped, lambda move: (move.vm.tier, move.to.id)).items():
        node = design.node(node_id)
        title = msg_n("Move {n} VM to {node}", "Move {n} VMs to {node}", len(batch), node=node.name)
        groups = [group for move in batch if (group := design.group_of(move.vm.id)) is not None]
        blackout = duration_text(max(move.blackout_us for move in batch))
        yield RunbookStep(
            with_label(tier, title) if tier else title,
            (cmdlets.live_migrate_each(groups, node, dialect),),
            (cmdlets.show_groups(groups),),
            msg("These VMs are Online on {node}.", node=node.name),
            sum(move.time_us for move in batch),
            notes=(msg("The longest blackout is {time}.", time=blackout),),
            series=msg("Move the VMs one at a time"),
        )
    yield from (move_step(design, dialect, move) for move in moves if not move.vm.is_vm or move.refused is not None)


def move_step(design: Design, dialect: Dialect, move: RehearsedMove) -> RunbookStep:
    """Build the step that live-migrates a VM or moves another role offline, or explains why it cannot be moved."""
    group = design.group_of(move.vm.id)
    assert group is not None
    if move.refused is not None:
        title = msg("{vm} cannot be moved to {node}", vm=move.vm.name, node=move.to.name)
        if not move.vm.is_vm:
            return RunbookStep(title, notes=(move.refused,))
        advice = msg("Resolve this first, or shut the VM down beforehand.")
        return RunbookStep(title, reverse_manually(design, move.vm, move.to), notes=(move.refused, advice))
    blackout = duration_text(move.blackout_us)
    if move.vm.is_vm:
        command = cmdlets.live_migrate(group, move.to, dialect)
        notes = (msg("This includes a blackout of {time}.", time=blackout),) if move.blackout_us else ()
    else:
        command = cmdlets.move_group(group, move.to)
        notes = (msg("The role cannot be live-migrated. It is offline for {time}; notify its users.", time=blackout),)
    return RunbookStep(
        msg("Move {vm} to {node}", vm=move.vm.name, node=move.to.name),
        (command,),
        (cmdlets.show_groups((group,)),),
        msg("{vm} is Online on {node}.", vm=group.name, node=move.to.name),
        move.time_us,
        notes=notes,
        series=msg("Move the VMs one at a time") if move.vm.is_vm else None,
    )


def _maintenance(
    design: Design, ends: SitePair, dialect: Dialect, moves: tuple[RehearsedMove, ...]
) -> tuple[RunbookStep, ...]:
    """Pause the nodes of the emptied site: all at once, unless the storage has its own way."""
    steps = [step for kind in storage_steps(design) for step in kind.maintenance(design, dialect, ends.home)]
    if not steps:
        steps = [_pause(design, ends, dialect, moves)]
    elif not survives_outage(design, ends.home):
        steps[0] = replace(steps[0], notes=(*steps[0].notes, _quorum_note(design, ends.home)))
    first, *others = steps
    notes = (*_left_behind(design, ends, moves), *_single_copy_notes(design, ends.home), *first.notes)
    return replace(first, notes=notes, actions=(Action(kind=ActionKind.EVACUATE, target=ends.home.id),)), *others


def _quorum_note(design: Design, site: Site) -> Message:
    """Say whether the site can be switched off, once the votes have been adjusted."""
    if survives_outage(design, site):
        return msg(
            "The cluster retains quorum without this site. To switch it off, shut down the servers one at a time, "
            "then the storage, and last the network and whatever else runs there. Start them in the reverse order."
        )
    if survives_node_shutdowns(design, site):
        return msg(
            "The servers can be shut down one at a time, but the witness must stay on: without it, the cluster would "
            "lose quorum and every VM would stop. To switch the whole site off, first move the witness elsewhere."
        )
    return msg("Do not shut down all of these servers: the cluster would lose quorum and every VM would stop.")


def _pause(design: Design, ends: SitePair, dialect: Dialect, moves: tuple[RehearsedMove, ...]) -> RunbookStep:
    nodes = design.nodes_in(ends.home.id)
    return RunbookStep(
        msg("Pause the servers of {site}", site=ends.home.name),
        (cmdlets.pause(nodes, dialect, may_drain=not backup_names(design, _staying(design, ends.home, moves))),),
        (cmdlets.show_nodes(),),
        msg_n("{nodes} is Paused.", "{nodes} are Paused.", len(nodes), nodes=tuple(node.name for node in nodes)),
        notes=(_quorum_note(design, ends.home), *(text for kind in storage_steps(design) for text in kind.pause_notes)),
    )


def _staying(design: Design, site: Site, moves: tuple[RehearsedMove, ...]) -> list[VirtualMachine]:
    moved = {move.vm.id for move in moves if move.refused is None}
    return [vm for vm in design.vms if design.node(vm.node).site == site.id and vm.id not in moved]


def _left_behind(design: Design, ends: SitePair, moves: tuple[RehearsedMove, ...]) -> tuple[Message, ...]:
    """Name the VMs that cannot migrate: not clustered, or restricted to nodes of this site."""
    staying = _staying(design, ends.home, moves)
    left = tuple(vm.name for vm in staying if not is_from_backup(design, vm))
    remain = msg_n("{vms} remains at this site.", "{vms} remain at this site.", len(left), vms=left)
    return *((remain,) if left else ()), *staying_note(design, staying)


def _single_copy_notes(design: Design, site: Site) -> Iterator[Message]:
    """Warn that VMs which have left the site still use its storage, where a volume has no second copy."""
    for lun in design.luns:
        if is_left_unreplicated(design, lun) and design.site_of(lun.r1.array) == site.id:
            users = [vm for vm in design.vms_using(lun.id) if not is_from_backup(design, vm)]
            if users:
                yield msg(
                    "{lun} has no second copy. Shut down {vms} before you switch off this site.",
                    lun=lun.name,
                    vms=tuple(vm.name for vm in users),
                )


def failback_procedure(design: Design, ends: SitePair, dialect: Dialect, back: Return) -> RunbookProcedure:
    """Build the failback procedure. After a planned migration, the steps that repair a failure are skipped."""
    repair = only_if(
        msg("Check why the VMs left {site}", site=ends.home.name),
        cmdlets.show_nodes(),
        msg("Did the site or its storage fail, as opposed to a planned move?"),
        repair_steps(design, ends, dialect, back),
        follows_failure=True,
    )
    planned, moving_us = steps_after_outage(design, ends, dialect, back)
    steps = (*repair, *planned, *return_step(design, ends.home.id))
    about = failback_text(design, ends.home)
    about = sentences(about, saving_note(design) if back.moves.time_us else None)
    is_unknown = (
        back.resync_us and resync_time(design, [pair.lun for pair in back.pairs], back.resync_us).time_us is None
    )
    time_us = 0 if is_unknown else back.resync_us + moving_us
    return RunbookProcedure("Return", msg("Failback to {site}", site=ends.home.name), (about,), steps, time_us or None)


def steps_after_outage(
    design: Design, ends: SitePair, dialect: Dialect, back: Return
) -> tuple[tuple[RunbookStep, ...], int]:
    """Return the steps that follow once the site's nodes are members again, and the time of their moves."""
    kinds = storage_steps(design)
    before = [step for kind in kinds for step in kind.before_return(design, design.luns, ends.home)]
    steps = (
        *_resume_array_pairs(design, dialect),
        *_after_resuming(design, ends.home, before),
        *(step for kind in kinds for step in kind.change_preference(design, dialect, ends.home, ends.home)),
        *return_steps(design, dialect, ends.home, back),
        *restore_votes(design, ends.home),
        *return_witness(design, dialect, ends.home),
        health_check_step(design),
    )
    return steps, _total_us(before) + back.moves.time_us


def _after_resuming(design: Design, site: Site, steps: Sequence[RunbookStep]) -> tuple[RunbookStep, ...]:
    """Put the step that resumes the site's nodes before the storage's ``steps``, if the move left them paused."""
    resuming = Action(kind=ActionKind.RESUME, target=site.id)
    if services_nodes_in_turn(design):
        # A scenario pauses the whole site all the same, so the wait for the pool stands for resuming it.
        waiting, *others = steps
        return replace(waiting, actions=(resuming, *waiting.actions)), *others
    resume = RunbookStep(
        msg("Resume paused servers"),
        (cmdlets.resume(),),
        (cmdlets.show_nodes(),),
        msg("Every server is Up."),
        actions=(resuming,),
    )
    return resume, *steps


def _resume_array_pairs(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Replication between arrays stays suspended after one of them was off. The other kinds have their own waits."""
    if lun_ids := [lun.id for lun in array_pairs(design)]:
        mirrors = storage.mirrors_of(design, lun_ids)
        states = storage.show(mirrors, dialect)
        resuming = msg("If an array was switched off, resume each stopped pair from the copy that its VMs use.")
        yield RunbookStep(
            msg("Check that no pair is suspended"),
            checks=states.commands,
            seen=msg("No pair is suspended or still copying."),
            points=(*states.points, resuming),
            notes=(msg("A resync in the wrong direction irreversibly overwrites new data with old."), *states.notes),
            owner=StaffRole.STORAGE,
            is_condition=True,
            runs_on=storage.consoles_of(mirrors),
            wait=resync_wait(design, lun_ids),
            actions=resynchronize(design, lun_ids),
        )


def repair_steps(design: Design, ends: SitePair, dialect: Dialect, back: Return) -> Iterator[RunbookStep]:
    """Yield the steps after which the repaired site's nodes are Up and its copies replicate again."""
    at_home = [lun for lun in design.luns if lun.r2 and design.site_of(lun.writable_array) == ends.home.id]
    yield from prefer_other_site(design, dialect, ends, back.moves.each)
    yield replace(_join_again(design, ends, dialect), points=tuple(originals_note(design, back.loss.planned_off)))
    yield from catch_up(design, dialect, back)
    for kind in storage_steps(design):
        yield from kind.recover(design, at_home)


def return_steps(design: Design, dialect: Dialect, home: Site, back: Return) -> Iterator[RunbookStep]:
    """Yield the moves back: live where the storage follows, else offline; then check the pairs that failed back."""
    promoted, moved = set(back.loss.promoted), {move.vm.id for move in back.moves.each}
    offline = {vm.id: vm.node for vm in design.vms if vm.id not in moved and promoted.intersection(vm.luns)}
    offline |= {move.vm.id: move.to.id for move in back.moves.each if move.refused}
    offline = {
        vm_id: node_id
        for vm_id, node_id in offline.items()
        if design.node(node_id).site == home.id and switched_manually(design, design.vm(vm_id))
    }
    yield from prefer_usual_site(design, dialect, home)
    yield from _standing_for(FAILBACK, return_volumes(design, dialect, home))
    live = tuple(move for move in back.moves.each if move.vm.id not in offline)
    yield from _standing_for(FAILBACK, move_steps(design, dialect, live))
    yield from offline_return(design, dialect, home, offline)
    yield from restart_step(design, back.loss.planned_off)
    yield from _start_unclustered(design, back.loss.down)
    if updated := _updated(design, back):
        mirrors = storage.mirrors_of(design, updated)
        words = storage.show(mirrors, dialect)
        yield RunbookStep(
            msg("Check that the pairs have failed back"),
            checks=words.commands,
            seen=storage.in_sync(design, map(design.lun, updated)),
            points=words.points,
            notes=(
                msg(
                    "A pair that is still R1 Updated is not protected. Cluster Enabler fails it back when its group "
                    "moves; otherwise take its VMs offline and run an SRDF failback."
                ),
            ),
            owner=StaffRole.STORAGE,
            runs_on=storage.consoles_of(mirrors),
        )


def _start_unclustered(design: Design, down: Iterable[VirtualMachine]) -> Iterator[RunbookStep]:
    if vms := [vm for vm in down if design.group_of(vm.id) is None]:
        yield RunbookStep(
            msg("Start the VMs that are not clustered"),
            points=(msg("Start these, unless their host has done so: {vms}.", vms=tuple(vm.name for vm in vms)),),
            actions=together(Action(kind=ActionKind.START, target=vm.id) for vm in vms),
        )


def _updated(design: Design, back: Return) -> list[str]:
    return [pair.lun for pair in back.pairs if storage.is_updated(design, design.lun(pair.lun), pair.state)]


def _caught_up(design: Design, back: Return) -> Message:
    """Name the states in which the resync ends."""
    updated = set(_updated(design, back))
    others = [design.lun(pair.lun) for pair in back.pairs if pair.lun not in updated]
    if not updated:
        return storage.in_sync(design, others)
    if not others:
        return msg("Every pair is R1 Updated.")
    return msg("The pairs that had failed over are R1 Updated, and the others are replicating.")


def health_check_step(design: Design) -> RunbookStep:
    """Build the final health check of a failback."""
    title = msg("Verify that normal operation is restored")
    return with_witness_check(
        design, RunbookStep(title, checks=(cmdlets.show_nodes(),), seen=msg("Every server is Up."))
    )


def _join_again(design: Design, ends: SitePair, dialect: Dialect) -> RunbookStep:
    nodes = design.nodes_in(ends.home.id)
    names = tuple(node.name for node in nodes)
    return RunbookStep(
        msg("Restore the arrays and links first, then {nodes}", nodes=names)
        if design.arrays
        else msg("Restore the links first, then {nodes}", nodes=names),
        (cmdlets.join(nodes, dialect),),
        (cmdlets.show_nodes(),),
        msg_n("{nodes} is Up.", "{nodes} are Up.", len(names), nodes=names),
        notes=(
            msg("If only the storage failed, the servers are still Up: repair it, and leave them running."),
            msg(
                "A server that is down must join the running cluster, not form a new one. The Cluster service starts "
                "with Windows, so keep such a server powered off until it can reach the other site."
            ),
            *cmdlets.joining_notes(dialect),
        ),
        wait=nodes_wait(nodes),
        actions=(repair_site(ends.home),),
        is_condition=True,
    )


def catch_up(design: Design, dialect: Dialect, back: Return) -> Iterator[RunbookStep]:
    """Yield the manual resync steps for pairs that have stopped replicating, if any."""
    pairs = [pair for pair in back.pairs if not pair.needs_recovery]
    if not pairs:
        return
    written = {pair.lun: pair.writable for pair in pairs}
    instructions = []
    for state in dict.fromkeys(pair.state for pair in pairs):
        mirrors = storage.mirrors_of(design, (pair.lun for pair in pairs if pair.state is state), written)
        instructions.append(storage.catch_up(mirrors, dialect, state))
    behind = storage.mirrors_of(design, written, written)
    every = storage.show(behind, dialect)
    yield _check_direction(behind, dialect)
    expected = resync_time(design, written, back.resync_us)
    notes = [msg("After a failover, these pairs do not resume automatically.")]
    if expected.time_us is not None:
        notes.append(msg("The time assumes an outage of {hours}\u00a0hours.", hours=AWAY_MS // 3_600_000))
    notes += expected.notes
    if kept := {pair.lun: pair.writable for pair in pairs if pair.state is PairState.SPLIT}:
        notes.append(
            msg("Both copies have been written to. First decide which one to keep; the other will be overwritten.")
        )
    yield RunbookStep(
        msg("Resume replication"),
        tuple(command for words in instructions for command in words.commands),
        every.commands,
        _caught_up(design, back),
        expected.time_us,
        wait=resync_wait(design, written),
        points=tuple(point for words in instructions for point in words.points),
        notes=(*notes, *dict.fromkeys(note for words in (*instructions, every) for note in words.notes)),
        owner=StaffRole.STORAGE,
        is_condition=True,
        runs_on=storage.consoles_of(behind),
        actions=(*promote(design, kept), *resynchronize(design, written)),
    )


def _check_direction(mirrors: tuple[Mirrors, ...], dialect: Dialect) -> RunbookStep:
    """Verify the direction before a resync, so that a stale copy never overwrites the current one."""
    words = storage.show_direction(mirrors, dialect)
    return RunbookStep(
        msg("Check which copy will be overwritten"),
        checks=words.commands,
        seen=sentences(*storage.right_direction(mirrors)),
        points=words.points,
        notes=(
            msg("A resync in the wrong direction irreversibly overwrites new data with old."),
            msg(
                "If the arrays report anything else, stop: the old mirror must first be removed according to the "
                "vendor's guide."
            ),
            *words.notes,
        ),
        owner=StaffRole.STORAGE,
        is_condition=True,
        runs_on=storage.consoles_of(mirrors),
    )
