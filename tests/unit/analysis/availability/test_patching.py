"""Patching: a node that leaves in good order is no lost node, and meanwhile one more failure can be too many."""

import pytest

from designer.analysis.availability.assess import Study
from designer.assets.reliability import reliability
from designer.model.era import Era
from designer.model.project_data.reliability import PartKind, TypedFigures, TypedReliability
from designer.model.workload import StartPriority
from designer.planning.blueprint import Blueprint, WitnessPlace, build

pytestmark = pytest.mark.every_case

HOURS_A_YEAR = 12
WITNESS_PARTS = (PartKind.SHARE, PartKind.WITNESS_PATH)


def planned(nodes, witness=WitnessPlace.NONE, era=Era.W2008R2SP1, typed=None, **changes) -> float:
    design = build(Blueprint(*nodes, witness=witness, era=era, **changes))
    return Study(design, reliability(typed)).minutes().planned


def test_static_votes_stop_a_pair_of_nodes_for_every_patch_and_dynamic_ones_do_not():
    """One of two votes is no majority: 24 times a year whoever patches forces quorum, and the VMs start.

    That takes the disk, the configuration and the guest 75 s, and the array's role change some seconds. Nobody has to
    decide: it was known beforehand. With a share nothing stops, but moves black VMs out for seconds.
    """
    timings = build(Blueprint(1, 1)).cluster.timings
    start_min = (timings.disk_online_ms + timings.config_online_ms + timings.vm_boot_ms) / 60_000
    assert 24 * start_min < planned((1, 1)) - planned((1, 1), WitnessPlace.THIRD) < 24 * (start_min + 0.25)
    never = (1e9, 1e9, 1e9)
    sound = TypedReliability(
        parts=tuple(TypedFigures(kind=kind, mttf_h=never, mttr_h=(1, 1, 1)) for kind in WITNESS_PARTS)
    )
    with_sound_share = planned((1, 1), WitnessPlace.THIRD, Era.W2012R2, typed=sound)
    assert planned((1, 1), era=Era.W2012R2) == pytest.approx(with_sound_share, rel=0.01)


def test_a_failure_that_the_absent_node_would_have_outvoted_counts():
    """2+1, static: while P1 is away, S1 lost leaves one vote of three. S1 is down 1 hour in 100 then.

    With P1 or P2 away, 12 hours a year each, VMs stand still for 1/100 of it, less what a person saves of an hour.
    """
    often = TypedReliability(
        parts=(TypedFigures(kind=PartKind.SERVER, element="s1", mttf_h=(99, 99, 99), mttr_h=(1, 1, 1)),)
    )
    design = build(Blueprint(2, 1))
    forced_h = (design.cluster.timings.manual_decision_ms / 3_600_000) or 1.0
    more = planned((2, 1), typed=often) - planned((2, 1))

    assert more == pytest.approx(2 * HOURS_A_YEAR * 60 * 0.01 * forced_h / (1 + forced_h), rel=0.05)


def test_the_last_node_needs_the_witness_while_the_other_is_patched():
    """1+1, dynamic: the share is down 1 hour in 100, also in the 24 hours a year in which one node is away."""
    often = TypedReliability(parts=(TypedFigures(kind=PartKind.SHARE, mttf_h=(99, 99, 99), mttr_h=(1, 1, 1)),))
    forced_h = build(Blueprint(1, 1)).cluster.timings.manual_decision_ms / 3_600_000
    usual = planned((1, 1), WitnessPlace.THIRD, Era.W2012R2)
    more = planned((1, 1), WitnessPlace.THIRD, Era.W2012R2, typed=often) - usual

    assert more == pytest.approx(2 * HOURS_A_YEAR * 60 * 0.01 * forced_h / (1 + forced_h), rel=0.1)


def test_live_migration_takes_along_what_is_never_started_by_itself():
    """No guest boots when a node is emptied: one boot a patch would be 12 minutes a year for the VM, 6 on the mean."""
    design = build(Blueprint(2, 2, vms=2, witness=WitnessPlace.THIRD, era=Era.W2012R2))
    by_hand = design.evolve(vms=(design.vms[0].evolve(priority=StartPriority.NONE), design.vms[1]))
    minutes = [Study(one, reliability(None)).minutes().planned for one in (design, by_hand)]

    assert minutes[1] == pytest.approx(minutes[0], abs=1.0)
