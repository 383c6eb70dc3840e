"""However a design is made, a failed node's VMs spread over the other nodes of its site."""

from collections import Counter

import pytest

from designer.editing.support.new_elements import new_group
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host, Inventory, Machine, Origin
from designer.importing.target_options import Target
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.reshape import Shape, reshape
from designer.resilience.evaluation.matrix import row


def imported(target):
    hosts = tuple(Host(f"h{n}", datacenter="AB"[n // 4], memory_mib=262_144) for n in range(8))
    machines = tuple(Machine(f"app{n}", host=f"h{n % 8}", memory_mib=4096) for n in range(48))
    return compose(Inventory(Origin("List"), hosts, machines), ImportOptions(target=target), "list.csv").design


def regrouped():
    design = build(Blueprint(4, 4, WitnessPlace.THIRD, vms=24))
    return design.evolve(groups=tuple(new_group(design, vm, f"group-{vm.id}") for vm in design.vms))


@pytest.mark.parametrize(
    "make",
    [
        lambda: imported(None),
        lambda: imported(Target(nodes=((4, 4),))),
        lambda: build(Blueprint(4, 4, WitnessPlace.THIRD, vms=24)),
        regrouped,
        lambda: reshape(build(Blueprint(1, 1, vms=24)), Shape(4, 4, WitnessPlace.THIRD)),
    ],
    ids=["as it is", "sized", "new", "edited", "reshaped"],
)
def test_six_vms_go_to_three_neighbours_two_each(make):
    design = make()
    moved = {vm.id for vm in design.vms if vm.node == "p1"}
    verdict = row(design, "node:p1").verdict

    assert Counter(vm.node for vm in verdict.vms if vm.vm in moved) == {"p2": 2, "p3": 2, "p4": 2}
