"""The longest pause of a VM in a live migration to the other site."""

from collections.abc import Iterable, Mapping
from functools import lru_cache

from msgspec import Struct

from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.lookups import swaps_roles
from designer.analysis.rules.products import figures_warning
from designer.base.errors import SimulationRefused
from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import seconds
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.workload import VirtualMachine
from designer.resilience.failover.options import choose_node_apart, designed_neighbours


class Blackout(Struct, frozen=True):
    """``time_s`` is None where no live migration completes, and ``reason`` then says why. ``move`` was simulated."""

    time_s: float | None
    reason: Message
    move: Action | None = None


@lru_cache(maxsize=16)
def simulated_blackout(design: Design) -> Blackout:
    """Simulate the worst cross-site live migration."""
    vm, node_id = _worst_migration(design)
    if vm is None or node_id is None:
        return Blackout(None, msg("No VM can be moved to the other site."))
    migration = Action(kind=ActionKind.MIGRATE, target=vm.id, to=node_id)
    try:
        timeline = run(design, Scenario(id="blackout", name="blackout", sequence=(migration,)))
    except SimulationRefused as refused:
        return Blackout(None, refused.message)
    if timeline.outcome is not RunOutcome.COMPLETED or timeline.is_lasting:
        last = timeline.actions[0].refusal or timeline.steps[-1].text
        reason = msg("The live migration of {vm} does not complete: {why}", vm=vm.name, why=last)
        return Blackout(None, reason, migration)
    value = seconds(timeline.blackout_us)
    pause = msg(
        "{vm}, the VM with the longest blackout, pauses for {value} s when migrating to {node}; the R1/R2 swap time "
        "included in this is an assumption.",
        vm=vm.name,
        value=Decimal(value, 1),
        node=design.name_of(node_id),
    )
    if not swaps_roles(design):
        pause = msg(
            "{vm}, the VM with the longest blackout, pauses for {value} s when migrating to {node}.",
            vm=vm.name,
            value=Decimal(value, 1),
            node=design.name_of(node_id),
        )
    return Blackout(value, sentences(pause, figures_warning(design)), migration)


def _worst_migration(design: Design) -> tuple[VirtualMachine | None, str | None]:
    """Return the clustered VM whose estimated blackout is the longest, and the node that it moves to.

    Each VM is estimated on its way to its own first owner at another site, which is the move that is then simulated.
    """
    moves = moves_of(design)
    neighbours = designed_neighbours(design)
    peers = {vm.id: node_id for vm in design.vms if vm.is_vm and (node_id := _peer(design, vm, neighbours))}

    def hardness(vm: VirtualMachine) -> tuple[float, float, int]:
        move = moves.across_to(vm, peers[vm.id])
        return 0.0 if move is None else move.copied.downtime_s, vm.dirty_mib_s, vm.memory.startup_mib

    hardest = max(map(design.vm, sorted(peers)), key=hardness, default=None)
    return hardest, None if hardest is None else peers[hardest.id]


def _peer(design: Design, vm: VirtualMachine, neighbours: Mapping[str, Iterable[str]]) -> str | None:
    group = design.group_of(vm.id)
    if group is None:
        return None
    home = design.node(vm.node).site
    listed = (*group.preferred_owners, *(group.possible_owners or sorted(design.node_ids)))
    owners = group.hosts_among(dict.fromkeys(listed))
    remote = (node_id for node_id in owners if design.node(node_id).site != home)
    return choose_node_apart(design, vm, remote, neighbours)
