"""Failback of VMs whose storage does not follow its group, so that they must be offline while it is switched."""

from collections.abc import Iterable, Iterator, Mapping
from copy import replace

from designer.base.texts import msg
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.site import Site
from designer.model.tiers import is_from_backup
from designer.model.workload import ResourceGroup
from designer.resilience.failover.failback import switched_manually
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.branch import only_if
from designer.runbook.procedures.forcing import writable_step
from designer.runbook.products import storage
from designer.runbook.quoting import listed, quoted
from designer.runbook.step_actions import FAILBACK, promote, together
from designer.runbook.steps import RunbookCommand, RunbookStep
from designer.runbook.tiers import in_tier_order, restart_note
from designer.runbook.timing.rehearsal import copies_at


def offline_return(design: Design, dialect: Dialect, home: Site, targets: Mapping[str, str]) -> tuple[RunbookStep, ...]:
    """Take the VMs offline, switch each volume once, and start the VMs on their ``targets`` (node ids by VM id)."""
    luns = {lun.id: lun for vm_id in targets for lun in switched_manually(design, design.vm(vm_id))}
    together = {lun.consistency_group for lun in luns.values()} - {None}
    luns |= {lun.id: lun for lun in design.luns if lun.consistency_group in together}
    groups = [group for group in design.groups if not luns.keys().isdisjoint(design.vm(group.vm).luns)]
    if not groups:
        return ()
    places = {group.name: targets.get(group.vm, design.vm(group.vm).node) for group in groups}
    started = [it for it in in_tier_order(design, groups) if not is_from_backup(design, design.vm(it.vm))]
    starting = (cmdlets.start_groups(started),) if started else ()
    stop = _stop(groups, [lun.name for lun in luns.values() if lun.csv])
    switch = _switch(design, dialect, home, luns)
    moves = RunbookCommand("\n".join(_moves(design, home, luns.values(), places)))
    start = RunbookStep(
        msg("Start the VMs at {site}", site=home.name),
        (moves, *starting),
        (cmdlets.show_groups(groups),),
        msg("Every VM is Online."),
        points=tuple(restart_note(design, (design.vm(group.vm) for group in groups))),
        actions=(*_on_each(groups, ActionKind.START), FAILBACK),
    )
    steps = (stop, switch, start)
    return only_if(
        msg("Check where the VMs are that cannot be live-migrated"),
        cmdlets.show_groups(groups),
        msg("Do these VMs have to return to {site}?", site=home.name),
        steps,
        follows_failure=True,
    )


def _on_each(groups: Iterable[ResourceGroup], kind: ActionKind) -> tuple[Action, ...]:
    return together(Action(kind=kind, target=group.vm) for group in groups)


def _stop(groups: list[ResourceGroup], volumes: list[str]) -> RunbookStep:
    lines = [cmdlets.for_each((group.name for group in groups), "Stop-ClusterGroup -Name $_")]
    if volumes:
        lines.append(f"Get-ClusterSharedVolume -Name {listed(volumes)} | Stop-ClusterResource")
    return RunbookStep(
        msg("Take the VMs offline"),
        (RunbookCommand("\n".join(lines)),),
        (cmdlets.show_groups(groups),),
        msg("These VMs are Offline."),
        notes=(msg("Their storage cannot be switched while they run. Agree on the downtime with their users first."),),
        is_condition=True,
        actions=_on_each(groups, ActionKind.SHUTDOWN),
    )


def _switch(design: Design, dialect: Dialect, home: Site, luns: Iterable[str]) -> RunbookStep:
    arrays = copies_at(design, luns, home)
    mirrors = storage.mirrors_of(design, arrays, arrays)
    step = writable_step(home, mirrors, storage.fail_back(mirrors, dialect, design.cluster.name))
    return replace(step, actions=promote(design, arrays))


def _moves(design: Design, home: Site, luns: Iterable[LunPair], places: dict[str, str]) -> Iterator[str]:
    if volumes := [lun.name for lun in luns if lun.csv]:
        owner = quoted(design.nodes_in(home.id)[0].name)
        yield cmdlets.for_each(volumes, f"Move-ClusterSharedVolume -Name $_ -Node {owner}")
        yield f"Get-ClusterSharedVolume -Name {listed(volumes)} | Start-ClusterResource"
    for node_id in dict.fromkeys(places.values()):
        names = (name for name, place in places.items() if place == node_id)
        yield cmdlets.for_each(names, f"Move-ClusterGroup -Name $_ -Node {quoted(design.name_of(node_id))}")
