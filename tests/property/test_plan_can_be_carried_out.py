"""For seeded edits of a copy of Today, the plan leads to the copy, and keeps the cluster running unless it says so.

The planner asks the evaluator. This test asks the simulation engine instead: it really drains each server, shuts it
down, and looks at which VMs still run.
"""

from contextlib import suppress
from random import Random

import pytest

from designer.base.errors import EditRefused
from designer.comparison.diff.difference import difference
from designer.comparison.plan.edits import applied, without_drawing
from designer.comparison.plan.steps import StepGroup, plan_of
from designer.comparison.plan.work import Work
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.network import SetSan
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.requirements.commands import SetFact
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.engine.kernel.state import VmCondition
from designer.engine.simulation import Simulation
from designer.model.array import PairState, ReplicationMode
from designer.model.era import Era
from designer.model.link import SanProtocol
from designer.model.node import NodeCondition
from designer.model.scenario import Action, ActionKind
from designer.model.storage.catalogue import ACTIVECLUSTER, HYPER_V_REPLICA, S2D_CAMPUS, STORAGE_REPLICA
from designer.model.witness import WitnessKind
from designer.runbook.dialect import dialect_of
from designer.runbook.procedures.changing import change_procedure
from tests.support.today import TODAY_ID, edited, with_today

SHAPES = [
    (STORAGE_REPLICA, 3, 2),
    (ACTIVECLUSTER, 2, 2),
    (S2D_CAMPUS, 2, 2),
    (STORAGE_REPLICA, 2, 1),
    (HYPER_V_REPLICA, 2, 2),
]
ILL = (NodeCondition.PAUSED, NodeCondition.DOWN)


def random_edit(random, design):
    key = design.id
    node, vm, lun = random.choice(design.nodes), random.choice(design.vms), random.choice(design.luns or design.vms)
    site = random.choice(design.nodes).site
    edits = [
        SetProperty(key, node.id, "memory_mib", random.choice([96, 256, 768]) * 1024),
        SetProperty(key, node.id, "cores_per_socket", 24),
        SetProperty(key, node.id, "votes", 1 - node.votes),
        SetProperty(key, node.id, "site", site),
        SetProperty(key, vm.id, "node", node.id),
        SetProperty(key, vm.id, "vcpus", vm.vcpus + 2),
        SetProperty(key, "witness", "kind", random.choice([WitnessKind.CLOUD, WitnessKind.FILE_SHARE])),
        SetClusterSetting(key, "heartbeat.cross_site_threshold", 40),
        SetClusterSetting(key, "quorum.dynamic", random.random() < 0.5),
        AddElement(key, ElementKind.NODE, inside=site, wired=True),
        RemoveElements(key, (node.id,)),
        RemoveElements(key, (random.choice(design.switches or design.vms).id,)),
        RemoveElements(key, (vm.id,)),
        SetFact(key, "era", Era.W2025),
        SetSan(key, SanProtocol.ISCSI),
    ]
    if design.witness:
        edits.append(RemoveElements(key, (design.witness.id,)))
    if design.luns:
        edits.append(SetProperty(key, lun.id, "mode", random.choice(list(ReplicationMode))))
        edits.append(SetProperty(key, lun.id, "r1", lun.r1.evolve(size_gib=2 * lun.r1.size_gib)))
    return random.choice(edits)


def random_fault(random, today):
    faults = [SetProperty(TODAY_ID, random.choice(today.nodes).id, "condition", condition) for condition in ILL]
    if today.witness:
        faults.append(SetProperty(TODAY_ID, today.witness.id, "is_failed", value=True))
    faults += [SetProperty(TODAY_ID, lun.id, "state", PairState.SUSPENDED) for lun in today.luns if lun.r2][:1]
    return random.choice(faults)


def today_and_copy(seed):
    random = Random(seed)
    project = with_today(*SHAPES[seed % len(SHAPES)])
    if random.random() < 0.3:
        project = edited(project, random_fault(random, project.today))
    project = edited(project, DuplicateDesign(TODAY_ID))
    for _ in range(random.randint(2, 6)):
        copy = project.designs[1]
        if len(copy.nodes) > 2:
            with suppress(EditRefused):
                project = revise(project, random_edit(random, copy)).project
    return project.designs


def stopped_vms(simulation):
    return {vm.id for vm in simulation.state.vms if vm.condition is not VmCondition.RUNNING}


def assert_runs_while_drained(state, node_id, off_today):
    simulation = Simulation(state, checks_invariants=False)
    simulation.play(Action(kind=ActionKind.DRAIN, target=node_id))
    assert {vm.id for vm in simulation.state.vms if vm.node == node_id} & {vm.id for vm in state.vms} <= off_today
    (result,) = simulation.play(Action(kind=ActionKind.SHUTDOWN, target=node_id))
    assert set(result.vms_down) <= off_today
    assert not result.restarted


@pytest.mark.every_case
@pytest.mark.parametrize(
    "seed", [*range(20), *(pytest.param(seed, marks=pytest.mark.release) for seed in range(20, 300))]
)
def test_the_steps_lead_to_the_copy_and_say_when_they_need_an_outage(seed):
    today, copy = today_and_copy(seed)
    off_today = stopped_vms(Simulation(today))

    plan = plan_of(copy, today)

    state = without_drawing(today)
    for step in plan.steps:
        for stage in step.stages:
            opened = {edit.element for edit in stage.edits if edit.path in {("memory_mib",), ("site",), ("ports",)}}
            assert opened & state.node_ids <= {stage.drained}
            if stage.drained and not step.outage_text:
                assert_runs_while_drained(state, stage.drained, off_today)
            state = applied(state, stage.edits)
            stopped = stopped_vms(Simulation(state))
            assert step.outage_text or stopped <= off_today, str(step.title)
            off_today &= stopped
    assert difference(applied(state, plan.facts), without_drawing(copy)).is_empty

    groups = [step.group for step in plan.steps]
    assert groups == sorted(groups, key=list(StepGroup).index)
    assert Work.REBUILD not in {step.work for step in plan.steps}
    titles = [str(step.title) for step in change_procedure(plan, dialect_of(copy)).steps]
    assert all(f"Change {number}: {step.title}" in titles for number, step in enumerate(plan.steps, start=1))
