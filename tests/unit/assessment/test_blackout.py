"""The longest blackout is that of the slowest move to a VM's own first owner at the other site."""

from designer.assessment.blackout import simulated_blackout
from designer.engine.run import run
from designer.model.scenario import Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed


def blackout_s(design, vm_id, node_id):
    movement = Movement(kind=MovementKind.LIVE, vm=vm_id, to=node_id)
    return run(design, Scenario(id="move", name="move", movement=movement)).blackout_us / 1e6


def test_a_quiet_vm_with_a_slow_preferred_owner_can_pause_longest():
    design = built(Blueprint(2, 2, WitnessPlace.THIRD, vms=2, migration_mbit=10_000))
    slow_nics = tuple(nic.evolve(rate_mbit=100) for nic in design.node("s2").nics)
    design = changed(design, "nodes", "s2", nics=slow_nics)
    for vm_id, dirty_mib_s, owner in (("vm-01", 60, "s1"), ("vm-02", 30, "s2")):
        design = changed(design, "vms", vm_id, dirty_mib_s=dirty_mib_s)
        design = changed(design, "groups", design.group_of(vm_id).id, preferred_owners=("p1", "p2", owner))

    assert blackout_s(design, "vm-02", "s2") > blackout_s(design, "vm-01", "s1")
    assert simulated_blackout(design).time_s == blackout_s(design, "vm-02", "s2")
