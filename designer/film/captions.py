"""Captions in plain words: a title and one line of detail for each passage of a film."""

from collections.abc import Callable, Iterable
from dataclasses import replace

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, exact_duration_text, memory_text
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import (
    CLUSTER,
    STANDBY_CLUSTER,
    ClusterState,
    NodeCondition,
    ProcedureKind,
    ResourceKind,
    VmCondition,
)
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.film.planned_captions import PLANNED_TELLERS
from designer.film.replica_captions import REPLICA_TELLERS
from designer.film.storage_captions import STORAGE_TELLERS, new_source_text, separation_caption
from designer.film.topics import Caption, Passage, Topic, movement_of, moving_vms
from designer.film.traffic import detour_text
from designer.help.role_texts import counted
from designer.model.array import LunPair
from designer.model.design import Design
from designer.topology.links import links_in

_NAMES_LISTED = 4


def caption_of(design: Design, passage: Passage) -> Caption:
    """Return the caption of a passage; one without a known topic is told by its first step."""
    subjects = {*_subjects(passage), *passage.after.queue}
    passage = replace(passage, has_roles=any(not vm.is_vm and vm.id in subjects for vm in design.vms))
    if passage.topic in _TELLERS:
        return _TELLERS[passage.topic](design, passage)
    return _own_words(passage) if passage.topic is Topic.OTHER else _movement(design, passage)


def running_text(state: ClusterState, *, roles: bool) -> Message:
    if not state.vms:
        return msg("The design has no VMs")
    running = sum(vm.condition is VmCondition.RUNNING for vm in state.vms)
    if running == len(state.vms):
        return msg("All roles are running") if roles else msg("All VMs are running")
    return (
        msg("Roles running: {running} of {total}", running=running, total=len(state.vms))
        if roles
        else msg("VMs running: {running} of {total}", running=running, total=len(state.vms))
    )


def failed_move_title(outcome: str, *, roles: bool) -> Message:
    if outcome == RunOutcome.REFUSED:
        return msg("The request is rejected") if roles else msg("The migration is rejected")
    if outcome == RunOutcome.CANCELLED:
        return msg("The move is cancelled") if roles else msg("The migration is cancelled")
    return msg("The move fails") if roles else msg("The migration fails")


def _own_words(passage: Passage) -> Caption:
    first, more = passage.steps[0], len(passage.steps) - 1
    if not more:
        return first.text, first.why
    return first.text, sentences(first.why, msg_n("{n} similar step follows.", "{n} similar steps follow.", more))


def listed_names(design: Design, ids: Iterable[str]) -> tuple[str | Message, ...]:
    names = [design.name_of(element) for element in dict.fromkeys(ids)]
    if len(names) <= _NAMES_LISTED:
        return tuple(names)
    return (*names[: _NAMES_LISTED - 1], msg_n("{n} other", "{n} others", len(names) - _NAMES_LISTED + 1))


def _subjects(passage: Passage) -> tuple[str, ...]:
    return tuple(dict.fromkeys(step.subject for step in passage.steps))


def _vms(passage: Passage, *kinds: StepKind) -> tuple[str, ...]:
    """Return the VMs that the passage is about, or those of its steps of these kinds."""
    known = {vm.id for vm in passage.after.vms}
    steps = (step for step in passage.steps if step.subject in known)
    return tuple(dict.fromkeys(step.subject for step in steps if not kinds or step.kind in kinds))


def _hosts(design: Design, state: ClusterState, vms: Iterable[str]) -> tuple[str | Message, ...]:
    wanted = set(vms)
    return listed_names(design, (vm.node for vm in state.vms if vm.id in wanted))


def _outage_us(passage: Passage, vm_id: str) -> int:
    """Return the VM's outage that ends in the passage. The state has only its longest so far."""
    before, after = passage.before.vm(vm_id), passage.after.vm(vm_id)
    if after.outage_us > before.outage_us or before.down_since_us is None:
        return after.outage_us
    own_steps = (step for step in passage.steps if step.subject == vm_id)
    back_us = (step.time_us for step in own_steps if step.state.vm(vm_id).down_since_us is None)
    return next(back_us, passage.steps[-1].time_us) - before.down_since_us


def _movement(design: Design, passage: Passage) -> Caption:
    """Tell one part of the migration of a single VM."""
    movement = movement_of(passage.steps[0], passage.before)
    assert movement is not None
    vm, source, target = (design.name_of(key) for key in (movement.subject, movement.source, movement.target))
    memory = memory_text(passage.after.vm(movement.subject).assigned_mib)
    group = passage.after.group_of(movement.subject)
    enabler = group is not None and group.resource(ResourceKind.ENABLER) is not None
    is_running = passage.after.vm(movement.subject).condition is VmCondition.RUNNING
    online_order = (
        msg("The reverse order: Cluster Enabler, disk, IP address, network name, service.")
        if passage.has_roles
        else msg("The reverse order: Cluster Enabler, disk, configuration, VM.")
    )
    captions: dict[Topic, Caption] = {
        Topic.CHECKS: (
            msg("The cluster checks that {vm} can move", vm=vm),
            (
                msg("{node} must be able to run the service and reach its storage.", node=target)
                if passage.has_roles
                else msg("{node} must be able to run the VM and reach its storage.", node=target)
            ),
        ),
        Topic.SETUP: (
            msg("{node} prepares to receive {vm}", node=target, vm=vm),
            msg("It creates a planned VM and reserves {memory} of memory.", memory=memory),
        ),
        Topic.FIRST_ROUND: (
            msg("Memory is copied while {vm} keeps running", vm=vm),
            msg("Round 1 sends all {memory}; meanwhile the VM changes some pages.", memory=memory),
        ),
        Topic.LATER_ROUNDS: (
            msg("Changed pages are sent again"),
            msg("Each round resends the pages that changed during the round before."),
        ),
        Topic.PAUSE: (
            msg("{vm} is paused: the blackout begins", vm=vm),
            msg("The last pages and the CPU state are sent to {node}.", node=target),
        ),
        Topic.SAVE: (
            msg("{vm} stops and its memory is saved", vm=vm),
            msg("The VM is unavailable while {memory} are written to its disk.", memory=memory),
        ),
        Topic.SHUT_DOWN: (
            (msg("The service of {vm} stops", vm=vm) if passage.has_roles else msg("{vm} shuts down", vm=vm)),
            (
                msg("It is unavailable until it has started on {node}.", node=target)
                if passage.has_roles
                else msg("The VM is unavailable until it has booted on {node}.", node=target)
            ),
        ),
        Topic.OFFLINE: (
            msg("Resources go offline, top down"),
            msg("The disk goes offline before the Cluster Enabler resource that it depends on.")
            if enabler
            else msg("Each resource goes offline before those that it depends on."),
        ),
        Topic.OWNER: (
            msg("The resources move to {node}", node=target),
            msg("{source} hands the cluster group of {vm} over to {target}.", source=source, vm=vm, target=target),
        ),
        Topic.SWAP: _swap(design, passage, enabler=enabler),
        Topic.ONLINE: (
            msg("Resources come online, bottom up"),
            online_order if enabler else msg("Each resource follows those that it depends on."),
        ),
        Topic.RESTORE: (
            msg("The memory of {vm} is restored on {node}", vm=vm, node=target),
            msg("The VM is unavailable while {memory} are read from its disk.", memory=memory),
        ),
        Topic.RESUME: (
            msg("{vm} runs again, now on {node}", vm=vm, node=target),
            msg("It was unavailable for {time}.", time=duration_text(_outage_us(passage, movement.subject)))
            if is_running
            else None,
        ),
        Topic.CLEAN_UP: (
            msg("{node} cleans up", node=source),
            (
                msg("It frees the memory of {vm}.", vm=vm)
                if passage.has_roles
                else msg("It frees the memory and removes the configuration of {vm}.", vm=vm)
            ),
        ),
        Topic.ROLL_BACK: (msg("{vm} returns to {node}", vm=vm, node=source), passage.steps[0].text),
    }
    return captions[passage.topic]


def _swap(design: Design, passage: Passage, *, enabler: bool) -> Caption:
    pairs = zip(passage.before.pairs, passage.after.pairs, strict=True)
    changed = [(old, new) for old, new in pairs if new.writable is not None and new.writable != old.writable]
    if not changed:
        return _own_words(passage)
    old, new = changed[0]
    array = design.name_of(new.writable or "")
    if new.source == old.source:
        title = msg("The storage fails over to the other site")
        return title, msg("{array} becomes writable; replication is not reversed.", array=array)
    title = (
        msg("Cluster Enabler swaps the storage roles") if enabler else msg("The direction of replication is reversed")
    )
    return title, msg("{array} becomes writable, and replication reverses.", array=array)


def _move_ends(design: Design, passage: Passage) -> Caption:
    first, subjects = passage.steps[0], _subjects(passage)
    if isinstance(design.find(first.subject), LunPair):
        return first.text, first.why
    if len(subjects) > 1 or len(passage.after.moved) != 1 or passage.after.queue:
        count = len(subjects)
        return msg_n(
            "{who} does not move", "{who} do not move", count, who=counted(count, roles=passage.has_roles)
        ), first.text
    return failed_move_title(passage.after.moved[0].outcome, roles=passage.has_roles), first.text


def _moves(design: Design, passage: Passage) -> Caption:
    moving = moving_vms(passage.steps)
    if not moving:
        return _own_words(passage)
    targets = listed_names(design, (movement.target for movement in moving.values()))
    count = len(moving)
    title = msg_n(
        "{who} moves to {nodes}",
        "{who} move to {nodes}",
        count,
        who=counted(count, roles=passage.has_roles) if count > 1 else design.name_of(next(iter(moving))),
        nodes=targets,
    )
    if all(movement.kind is ProcedureKind.LIVE for movement in moving.values()):
        return title, msg("Each VM keeps running while its memory is copied, and pauses only for the handover.")
    return title, (
        msg("A role that is not live migrated is unavailable while it moves.")
        if passage.has_roles
        else msg("A VM that is not live migrated is unavailable while it moves.")
    )


def _node_drain(design: Design, passage: Passage) -> Caption:
    node_id = passage.steps[0].subject
    node = design.name_of(node_id)
    if not any(vm.node == node_id and vm.condition is VmCondition.RUNNING for vm in passage.before.vms):
        return msg("{node} is drained", node=node), msg("Nothing runs there, so it is only paused.")
    return msg("{node} is drained", node=node), (
        msg("Its roles move to other nodes, and it accepts no new ones.")
        if passage.has_roles
        else msg("Its VMs move to other nodes, and it accepts no new ones.")
    )


def _fault(design: Design, passage: Passage) -> Caption:
    first, *others = passage.steps
    if others:
        return first.text, msg("At the same time: {events}.", events=tuple(step.text for step in others))
    if first.subject in passage.after.switches_down:
        return first.text, _switch_effect(design, passage)
    nodes = zip(passage.before.nodes, passage.after.nodes, strict=True)
    lost = [new.id for old, new in nodes if new.condition is NodeCondition.DOWN and old.condition is not new.condition]
    if lost and lost != [first.subject]:
        return first.text, msg("Nodes lost: {nodes}.", nodes=listed_names(design, lost))
    is_watched = any(len(quorum.votes) > 1 and first.subject in dict(quorum.votes) for quorum in passage.after.quorums)
    return first.text, msg("The cluster has not noticed it yet.") if lost and is_watched else _detour(design, passage)


def _detour(design: Design, passage: Passage) -> Message | None:
    return detour_text(design, passage.before, passage.after)


def _switch_effect(design: Design, passage: Passage) -> Message:
    """Tell which nodes lose all their cables with a switch, and which routes end on it."""
    switch, links = design.switch(passage.steps[0].subject), links_in(design, down_of(passage.after))
    nodes = design.nodes_in(switch.site)
    cut = [
        node.id for node in nodes if node.nics and not any(links.adapter_works(node, nic.network) for nic in node.nics)
    ]
    cut += [node.id for node in nodes if not links.has_uplink(node)]
    routes = [link.id for link in design.network_links if switch.id in link.switches]
    return sentences(
        msg("Nodes without a network: {nodes}.", nodes=listed_names(design, cut)) if cut else None,
        msg("Routes lost: {routes}.", routes=listed_names(design, routes)) if routes else None,
        _detour(design, passage) or (None if cut else msg("Every node still has a cable to a working switch.")),
    )


def _vms_down(design: Design, passage: Passage) -> Caption:
    vms = _vms(passage)
    title = msg_n("{who} goes down", "{who} go down", len(vms), who=counted(len(vms), roles=passage.has_roles))
    if len(vms) == 1:
        return title, passage.steps[0].text
    return title, msg("They were running on {nodes}.", nodes=_hosts(design, passage.before, vms))


def _preemption(design: Design, passage: Passage) -> Caption:
    vms = _vms(passage)
    title = msg_n(
        "{n} VM of lower priority is saved to free memory on {nodes}",
        "{n} VMs of lower priority are saved to free memory on {nodes}",
        len(vms),
        nodes=_hosts(design, passage.before, vms),
    )
    return title, passage.steps[0].why


def _vms_frozen(_design: Design, passage: Passage) -> Caption:
    first, count = passage.steps[0], len(_vms(passage))
    who = counted(count, roles=passage.has_roles)
    title = msg_n("{who} stops responding", "{who} stop responding", count, who=who)
    return title, first.text if count == 1 else first.why


def _replication(design: Design, passage: Passage) -> Caption:
    titles = {
        Topic.REPLICATION_STOPS: msg("Replication stops"),
        Topic.UNREPLICATED: msg("Writes continue without replication"),
        Topic.RESYNC: msg("The copies are being resynchronized"),
        Topic.IN_SYNC: msg("Replication has caught up"),
    }
    if passage.topic is Topic.REPLICATION_STOPS and (caption := separation_caption(design, passage)) is not None:
        return caption
    if passage.topic is Topic.IN_SYNC:
        return titles[passage.topic], passage.steps[-1].text
    return titles[passage.topic], msg("This affects {luns}.", luns=listed_names(design, _subjects(passage)))


def _heartbeats(_design: Design, passage: Passage) -> Caption:
    return passage.steps[-1].text, passage.steps[-1].why


def _regroup(_design: Design, passage: Passage) -> Caption:
    return msg("The nodes count their votes"), passage.steps[-1].text


def _arbitration(_design: Design, passage: Passage) -> Caption:
    return msg("The witness decides"), passage.steps[-1].text


def _quorum(design: Design, passage: Passage) -> Caption:
    quorums = zip((CLUSTER, STANDBY_CLUSTER), passage.after.quorums, strict=False)
    living = [node_id for subject, quorum in quorums if subject in _subjects(passage) for node_id in quorum.living]
    if not living:
        return msg("Quorum is lost: the cluster stops"), msg("No group of nodes has enough votes to run VMs.")
    return msg("The cluster has quorum"), msg("It runs on {nodes}.", nodes=listed_names(design, living))


def _forced_quorum(design: Design, passage: Passage) -> Caption:
    node = design.name_of(passage.steps[0].subject)
    return msg("An administrator forces quorum on {node}", node=node), msg("The cluster starts without a majority.")


def _administrator(_design: Design, passage: Passage) -> Caption:
    return msg("The cluster waits for an administrator"), passage.steps[0].text


def _decision(_design: Design, passage: Passage) -> Caption:
    count = len(_vms(passage))
    title = msg_n(
        "{who} waits for an administrator",
        "{who} wait for an administrator",
        count,
        who=counted(count, roles=passage.has_roles),
    )
    return title, passage.steps[0].why


def _promotion(design: Design, passage: Passage) -> Caption:
    pairs = zip(passage.before.pairs, passage.after.pairs, strict=True)
    promoted = {new.id: new.writable for old, new in pairs if new.writable is not None and new.writable != old.writable}
    if not promoted:
        return _own_words(passage)
    title = msg("An administrator promotes the storage on {arrays}", arrays=listed_names(design, promoted.values()))
    return title, msg("This makes {luns} writable there.", luns=listed_names(design, promoted))


def _resumption(design: Design, passage: Passage) -> Caption:
    luns = listed_names(design, _subjects(passage))
    return msg("An administrator resumes replication"), msg("This affects {luns}.", luns=luns)


def _failback(design: Design, passage: Passage) -> Caption:
    vms = listed_names(design, passage.after.queue)
    return msg("The failback begins"), (
        msg("These roles are to return to their home nodes: {vms}.", vms=vms)
        if passage.has_roles
        else msg("These VMs are to return to their home nodes: {vms}.", vms=vms)
    )


def _nodes_awaited(design: Design, passage: Passage) -> Caption:
    return msg("The cluster waits for {nodes}", nodes=listed_names(design, _subjects(passage))), msg(
        "A node has {time} to return before its VMs fail over.", time=exact_duration_text(passage.steps[0].duration_us)
    )


def _nodes_given_up(design: Design, passage: Passage) -> Caption:
    title = msg("The cluster stops waiting for {nodes}", nodes=listed_names(design, _subjects(passage)))
    if not passage.after.quorum.living:
        return title, msg("Without quorum, the cluster starts nothing.")
    return title, msg("The VMs may now start on other nodes.")


def _takeover(design: Design, passage: Passage) -> Caption:
    usual = (
        msg("Storage and other resources must be online before a role runs.")
        if passage.has_roles
        else msg("Storage and other resources must be online before a VM runs.")
    )
    return msg("The cluster begins the recovery"), new_source_text(design, passage) or usual


def _boot(design: Design, passage: Passage) -> Caption:
    vms = _vms(passage, StepKind.VM_BOOTING)
    if not vms:
        return _own_words(passage)
    hosts = _hosts(design, passage.after, vms)
    who = counted(len(vms), roles=passage.has_roles)
    title = msg_n("{who} starts on {nodes}", "{who} start on {nodes}", len(vms), who=who, nodes=hosts)
    if len(vms) == 1:
        vm = design.name_of(vms[0])
        title = (
            msg("The service of {vm} starts on {node}", vm=vm, node=hosts)
            if passage.has_roles
            else msg("{vm} boots on {node}", vm=vm, node=hosts)
        )
    return title, (
        msg("The start is from the data on disk; what was in memory is gone.")
        if passage.has_roles
        else msg("The guest operating system starts from its disk; what was in memory is gone.")
    )


def _running_again(design: Design, passage: Passage) -> Caption:
    vms = _vms(passage, StepKind.VM_RUNNING, StepKind.VM_CONTINUED, StepKind.DISK_RESPONDS)
    if not vms:
        return _own_words(passage)
    longest = duration_text(max(_outage_us(passage, vm) for vm in vms))
    who, hosts = counted(len(vms), roles=passage.has_roles), _hosts(design, passage.after, vms)
    if len(passage.steps) > 1:  # the caption is already shown while most of them are down
        title = msg_n("{who} is coming back", "{who} are coming back", len(vms), who=who)
    else:
        title = msg_n("{who} runs again", "{who} run again", len(vms), who=who)
    return title, msg("On {nodes}, after up to {time} of downtime.", nodes=hosts, time=longest)


_TELLERS: dict[Topic, Callable[[Design, Passage], Caption]] = {
    **STORAGE_TELLERS,
    **REPLICA_TELLERS,
    **PLANNED_TELLERS,
    Topic.MOVE_ENDS: _move_ends,
    Topic.MOVES: _moves,
    Topic.NODE_DRAIN: _node_drain,
    Topic.FAULT: _fault,
    Topic.REPAIR: _fault,
    Topic.UNREPLICATED: _replication,
    Topic.VMS_DOWN: _vms_down,
    Topic.PREEMPTION: _preemption,
    Topic.VMS_FROZEN: _vms_frozen,
    Topic.REPLICATION_STOPS: _replication,
    Topic.RESYNC: _replication,
    Topic.IN_SYNC: _replication,
    Topic.HEARTBEATS: _heartbeats,
    Topic.REGROUP: _regroup,
    Topic.ARBITRATION: _arbitration,
    Topic.QUORUM: _quorum,
    Topic.FORCED_QUORUM: _forced_quorum,
    Topic.ADMINISTRATOR: _administrator,
    Topic.DECISION: _decision,
    Topic.PROMOTION: _promotion,
    Topic.RESUMPTION: _resumption,
    Topic.FAILBACK: _failback,
    Topic.NODES_AWAITED: _nodes_awaited,
    Topic.NODES_GIVEN_UP: _nodes_given_up,
    Topic.TAKEOVER: _takeover,
    Topic.BOOT: _boot,
    Topic.RUNNING: _running_again,
}
