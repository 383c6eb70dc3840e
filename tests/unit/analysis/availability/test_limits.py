"""VMs that a placement limit strands count at every size, and the stated error covers what is left out."""

from itertools import combinations
from math import prod

import pytest

from designer.analysis.availability.approximations import approximations
from designer.analysis.availability.assess import Study, assess_downtime
from designer.analysis.availability.dynamic_votes import solve_markov
from designer.analysis.availability.logic import limits
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.analysis.availability.logic.states import UNTIL_REPAIR
from designer.assets.reliability import reliability
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.workload import StartPriority, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed, changed_all, with_settings
from tests.support.estates import estate

YEAR = 525_600
NEVER = (1e30, 1e-30)


def down_minutes(study, *parts):
    return YEAR * sum(mttr / (mttf + mttr) for mttf, mttr in map(study.figures().get, parts))


def tight(primary=2, secondary=2, **options):
    """Each node holds three VMs, and each primary node runs two."""
    options = {"vms": 2 * primary, "node_memory_mib": 16_384, "era": Era.W2022} | options
    return build(Blueprint(primary, secondary, WitnessPlace.THIRD, **options))


@pytest.mark.slow
@pytest.mark.parametrize("vms", [60, 90, 180])
@pytest.mark.parametrize("product", ["activecluster", "storage-replica"])
def test_vms_that_a_lost_site_strands_are_down_as_long_as_the_site(product, vms):
    """Three nodes of 96 GiB hold 11 VMs of 8 GiB each."""
    design = estate(product, (3, 3), vms, node_memory_mib=1_048_576, secondary_memory_mib=98_304)
    study = Study(design, reliability())

    minutes = study.solve(with_exact=False).minutes

    assert len(row(design, "site:site-p").verdict.not_started) == vms - 33
    assert minutes.repair == pytest.approx((vms - 33) / vms * down_minutes(study, "site-p", "site-p-disaster"), abs=0.2)
    assert minutes.error < 0.1


@pytest.mark.slow
@pytest.mark.parametrize("nodes", [2, pytest.param(8, marks=pytest.mark.slow)])
def test_every_single_failure_counts_without_any_budget(monkeypatch, nodes):
    """All nodes are full, so each VM is down whenever its node is."""
    monkeypatch.setattr(limits, "MOST_JUDGED", 0)
    study = Study(tight(nodes, nodes, vms=6 * nodes, spread=True), reliability())
    only = {part: hours for part, hours in study.figures().items() if part in study.design.node_ids}

    solution = study.solve(dict.fromkeys(study.figures(), NEVER) | only, Assumptions(windows_per_year=0))

    assert solution.minutes.total == pytest.approx(down_minutes(study, "p1"), rel=1e-3)
    shares = [part.minutes_per_year for part in solution.parts if part.part.id in only]
    assert shares == pytest.approx([solution.minutes.total / len(only)] * len(only), rel=1e-3)


@pytest.mark.slow
@pytest.mark.parametrize("budget", [0, 400, limits.MOST_JUDGED])
def test_the_error_covers_the_sum_over_all_single_and_double_failures(monkeypatch, budget):
    monkeypatch.setattr(limits, "MOST_JUDGED", budget)
    found = assess_downtime(tight(2, 1), reliability())
    lived, down = found.study.likely, list(found.study.probabilities().values())
    expected = 0.0
    for state in (*combinations(range(len(down)), 1), *combinations(range(len(down)), 2)):
        levels = lived.judge.levels_of(lived.derivation.outcomes(lived.losses(state.__contains__))).values()
        chance = prod(q if at in state else 1 - q for at, q in enumerate(down))
        expected += YEAR * chance * sum(level in UNTIL_REPAIR for level in levels) / len(levels)

    stated, _ = approximations(found)

    triple_failures = YEAR * sum(down) ** 3 / 6
    assert -triple_failures <= expected - found.solution.minutes.repair <= stated.bound_minutes < 1


@pytest.mark.slow
def test_a_vm_that_memory_sends_to_the_other_site_waits_for_the_administrator():
    study = Study(tight(2, 1, policy=FailoverPolicy.RESTRICT, secondary_memory_mib=65_536), reliability())

    assert study.minutes().manual == pytest.approx(solve_markov(study, study.design).minutes.manual, rel=0.02)


@pytest.mark.slow
def test_vms_without_automatic_start_wait_in_a_large_cluster_too():
    """The node is back after 1,000 hours, so each failure costs the whole manual recovery."""
    design = changed_all(build(Blueprint(8, 8, vms=240, era=Era.W2022)), "vms", priority=StartPriority.NONE)
    study = Study(design, reliability())
    only = dict.fromkeys(study.figures(), NEVER) | {"p3": (875_000.0, 1000.0)}

    expected = max(vm.rto_us or 0 for vm in row(design, "node:p3").verdict.vms) / 60e6 / 100 / 8
    assert study.minutes(only).manual == pytest.approx(expected, rel=0.02)


@pytest.mark.every_case
@pytest.mark.parametrize("budget", [0, limits.MOST_JUDGED])
def test_a_failure_during_patching_strands_what_the_third_node_cannot_hold(monkeypatch, budget):
    """Of six VMs on three nodes, three stay off: in each node's 12 hours, while one of the two others is down."""
    monkeypatch.setattr(limits, "MOST_JUDGED", budget)
    study = Study(tight(3, 0), reliability())
    never = dict.fromkeys(study.figures(), NEVER)

    minutes = study.minutes(never | dict.fromkeys(("p1", "p2", "p3"), (9999.0, 1.0)))

    assert minutes.planned - study.minutes(never).planned == pytest.approx(3 * 12 * 60 * 2 * 1e-4 / 2, rel=1e-3)


@pytest.mark.every_case
def test_a_vm_that_the_other_site_is_too_narrow_for_is_down_as_long_as_its_site():
    design = changed(build(Blueprint(2, 1, WitnessPlace.THIRD, vms=4, era=Era.W2022)), "vms", "vm-01", vcpus=8)
    study = Study(changed(design, "nodes", "s1", sockets=1, cores_per_socket=2), reliability())

    lost = down_minutes(study, "site-p", "site-p-disaster", "array-p")
    assert study.minutes().repair == pytest.approx(lost / 4, abs=0.1)


@pytest.mark.every_case
def test_a_vm_that_no_node_can_run_is_down_all_year():
    design = changed(build(Blueprint(2, 1)), "vms", "vm-01", memory=VmMemory(startup_mib=524_288))

    assert YEAR / 6 < Study(design, reliability()).minutes().total < YEAR / 6 + 100


@pytest.mark.every_case
@pytest.mark.parametrize("changes_addresses", [True, False])
def test_replicas_start_for_stranded_vms_unless_their_subnet_is_still_in_use(changes_addresses):
    """Both primary nodes are full. P1 is down for 100 hours in a million, and a failover takes under one."""
    design = estate("hyper-v-replica", (2, 2), 6, node_memory_mib=32_768, secondary_memory_mib=65_536)
    design = with_settings(design, "replica", changes_addresses=changes_addresses)
    study = Study(design, reliability(), Assumptions(windows_per_year=0))

    minutes = study.minutes(dict.fromkeys(study.figures(), NEVER) | {"p1": (999_900.0, 100.0)})

    hours = row(design, "node:p1").verdict.rto_us / 3.6e9 if changes_addresses else 100
    assert minutes.total == pytest.approx(YEAR * hours / 1e6 / 2, rel=0.02)
