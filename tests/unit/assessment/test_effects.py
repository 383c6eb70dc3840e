"""The effect of each single failure, and of a site followed by a node."""

from math import inf

from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.sequences import site_then_node, site_then_node_evaluations
from designer.model.array import PairState, ReplicationMode
from designer.model.policy import FailureCase
from designer.model.reference import limits
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed_all
from tests.support.judging import effect_of
from tests.support.pool_designs import campus
from tests.support.replica import replicated

GIB = 1024
THIRD = WitnessPlace.THIRD


def events(design, kind):
    return {found.event for found in single_effects(design).of(kind)}


def test_each_single_failure_has_its_kind():
    design = build(Blueprint(2, 1, witness=THIRD))

    assert events(design, FailureKind.NODE) == {"node:p1", "node:p2", "node:s1"}
    assert events(design, FailureKind.SITE) == {"site:site-p", "site:site-s"}
    assert events(design, FailureKind.LINK) == {"link:link-lan", "link:link-replication"}
    assert events(design, FailureKind.ARRAY) == {"array:array-p", "array:array-s"}
    assert events(design, FailureKind.ARBITER) == {"witness", "site:site-w"}
    assert {"path:site-p", "path:site-s"} <= events(design, FailureKind.PATH)


def test_a_drive_of_the_pool_is_a_single_failure():
    assert events(campus(), FailureKind.ARRAY) == {"drive:p1", "drive:p2", "drive:s1", "drive:s2"}


def test_a_failure_that_disturbs_no_vm_costs_nothing():
    found = effect_of(build(Blueprint(2, 2, witness=THIRD)), "witness")

    assert (found.stopped_count, found.rto_s, found.rpo_s, found.is_automatic) == (0, 0, 0, True)


def test_the_worst_site_is_the_one_that_takes_quorum_with_it():
    worst = single_effects(build(Blueprint(2, 1))).worst(FailureKind.SITE)

    assert (worst.event, worst.stopped_count, worst.is_automatic, worst.left_off) == ("site:site-p", 6, False, ())


def test_a_vm_without_room_has_no_recovery_time():
    """Three VMs of 4 GiB, with their overhead, fit on a node of 16 GiB."""
    found = effect_of(build(Blueprint(1, 1, witness=THIRD, secondary_memory_mib=16 * GIB)), "site:site-p")

    assert (len(found.left_off), found.rto_s, found.rpo_s) == (3, inf, 0)


def test_a_race_takes_the_longer_recovery_of_its_two_endings():
    design = build(Blueprint(2, 2, witness=THIRD))
    endings = dict(row(design, "link:link-lan").verdict.branches)

    found = effect_of(design, "link:link-lan")

    assert found.is_race
    assert found.rto_s == endings["secondary"].rto_us / 1e6 > endings["primary"].rto_us / 1e6


def test_an_asynchronous_replica_lags_by_its_cycles():
    design = build(Blueprint(2, 2, witness=THIRD))
    design = changed_all(design, "luns", mode=ReplicationMode.ASYNC, state=PairState.CONSISTENT, cycle_s=30)

    assert effect_of(design, "site:site-p").rpo_s == limits.ASYNC_CYCLES.value * 30


def test_a_split_brain_has_no_recovery_point():
    found = effect_of(replicated(), "link:link-replication+link:link-lan")

    assert (found.loses_data, found.rpo_s) == (True, inf)


def test_the_loss_of_the_only_copy_has_no_recovery_point():
    design = changed_all(build(Blueprint(2, 2, witness=THIRD)), "luns", r2=None)

    assert effect_of(design, "site:site-p").rpo_s == inf
    assert effect_of(design, "site:site-s").rpo_s == 0


def test_a_vm_that_may_not_run_at_the_other_site_keeps_its_data_there():
    design = build(Blueprint(2, 2, witness=THIRD))
    design = changed_all(design, "groups", possible_owners=("p1", "p2"), preferred_owners=())

    found = effect_of(design, "site:site-p")

    assert (len(found.left_off), found.rto_s, found.rpo_s) == (6, inf, 0)


def test_after_a_site_and_a_node_the_vms_stay_off_that_do_not_fit_on_the_last_node():
    """Two VMs of 4 GiB, with their overhead, fit on a node of 12 GiB."""
    found = site_then_node(build(Blueprint(2, 2, vms=4, witness=THIRD, secondary_memory_mib=12 * GIB)))

    assert found.event.startswith("site:site-p>node:s")
    assert len(found.left_off) == 2


def test_after_a_site_and_the_only_other_node_every_vm_stays_off():
    assert len(site_then_node(build(Blueprint(2, 1, witness=THIRD))).left_off) == 6


def test_a_site_and_then_a_node_have_the_effect_that_playing_the_event_has():
    design = build(Blueprint(2, 2, witness=THIRD, secondary_memory_mib=12 * GIB))

    for found in site_then_node_evaluations(design):
        assert found.effect == effect_of(design, found.effect.event)
    assert len(site_then_node_evaluations(design)) == 4


def test_a_site_and_its_array_are_one_case_and_everything_else_that_fails_alone_is_a_component():
    design = build(Blueprint(2, 1, witness=THIRD))
    sites = {found.event for found in single_effects(design).in_case(FailureCase.SITE)}

    assert sites == {"site:site-p", "site:site-s", "array:array-p", "array:array-s"}
    assert all(found.case is FailureCase.COMPONENT for found in single_effects(design).of() if found.event not in sites)
    assert effect_of(campus(), "drive:p1").case is FailureCase.COMPONENT
    assert effect_of(design, "node:p1+node:s1").case is None
