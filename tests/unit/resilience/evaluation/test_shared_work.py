"""The evaluator shares work between equal VMs and between node failures, and gives the results of doing it afresh."""

from pathlib import Path

import pytest

from designer.model.era import Era
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.condition import Case
from designer.resilience.evaluation import verdict
from designer.resilience.evaluation.matrix import events_of, matrix, row
from designer.resilience.failover import options, placement

ROOT = Path(__file__).resolve().parents[4]


def _sample(name):
    return load(ROOT / "samples" / f"{name}.geocluster", name=name).designs[0]


def _calls(monkeypatch, module, name):
    calls, real = [], getattr(module, name)

    def counted(*values, **named):
        calls.append(values)
        return real(*values, **named)

    monkeypatch.setattr(module, name, counted)
    return calls


@pytest.mark.parametrize("name", ["article", "active-active", "storage-replica", "s2d-campus"])
def test_shared_work_gives_the_verdicts_of_each_vm_and_event_on_its_own(name, monkeypatch):
    design = _sample(name)
    first, last = design.nodes[0].id, design.nodes[-1].id
    later = [f"fabric:{design.nodes[0].site}>node:{last}", f"node:{first}>node:{last}"]
    shared = [*matrix(design), *(row(design, event) for event in later)]

    monkeypatch.setattr(verdict, "case_of_loss", Case)
    for module in (verdict, placement):
        monkeypatch.setattr(module, "stand_in", lambda _case, vm: vm)
    monkeypatch.setattr(verdict, "leaders", lambda _case, vms, _sources: {vm.id: vm for vm in vms})
    monkeypatch.setattr(options, "_class_of", lambda _design, vm, _group: vm.id)

    assert shared == [row(design, event) for event in (*events_of(design), *later)]


def test_more_vms_of_the_same_kind_need_no_more_storage_plans(monkeypatch):
    plans, counts = _calls(monkeypatch, options, "storage_plan"), []
    for vms in (8, 40):
        plans.clear()
        matrix(build(Blueprint(2, 2, WitnessPlace.THIRD, vms=vms, era=Era.W2022)))
        counts.append(len(plans))

    assert counts[0] == counts[1] > 0


@pytest.mark.parametrize("name", ["active-active", "storage-replica", "s2d-campus"])
def test_node_failures_examine_the_storage_of_a_vm_that_stays_only_once(name, monkeypatch):
    design = _sample(name)
    start, examined = verdict.at_start(design), _calls(monkeypatch, verdict, "_stays")

    for node in design.nodes:
        row(design, f"node:{node.id}", start)

    assert len(examined) == len(design.vms)
