"""With Restart on site, a site must keep the headroom on the nodes that a failed one leaves it."""

import pytest

from designer.analysis.headroom import on_site_headrooms, worst_headroom
from designer.assessment.assess import Assessment
from designer.assessment.drawbacks import drawbacks
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import judged_table
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.sizing.nodes import node_needs
from tests.support.client_facts import plain
from tests.support.designs import changed_all, with_settings

pytestmark = pytest.mark.every_case

VM_MIB = 4096 + 56
"""4 GiB with the overhead of 32 MiB for the first GiB and 8 MiB for each further one."""


def cluster(available_mib, nodes=2, vms=12):
    """All VMs run at the primary site, on equal nodes."""
    design = build(Blueprint(nodes, nodes, vms=vms, witness=WitnessPlace.THIRD))
    return changed_all(design, "nodes", memory_mib=available_mib + 2048, reserve_mib=2048)


def nearly_full():
    """One node holds all twelve VMs with 300 of 50,124 MiB left, which is 0.599 %."""
    return cluster(12 * VM_MIB + 300)


def without_target(design):
    return with_settings(design, "targets", restart_on_site=False)


def test_the_neighbour_of_a_failed_node_is_judged():
    room = worst_headroom(nearly_full())

    assert (room.lost, room.nodes, room.percent) == ("p1", ("p2",), 0.5)
    assert [check.id for check in Assessment(nearly_full()).missed_targets] == ["headroom"]


def test_half_a_percent_is_not_rounded_away_and_is_blamed_on_the_node():
    variant = Assessment(nearly_full())

    assert (
        plain(judged_table(variant).overall(RowId.MEMORY).detail) == "0.5 % stays free on site if only a server fails"
    )
    assert list(map(plain, drawbacks(variant))) == ["If a server fails, only 0.5 % of memory stays free."]


def test_without_the_target_the_average_is_judged():
    variant = Assessment(without_target(nearly_full()))

    assert variant.meets_targets
    assert plain(judged_table(variant).overall(RowId.MEMORY).detail).startswith("50 %")


def test_sizing_keeps_the_headroom_on_the_remaining_node():
    """Twelve VMs take 49,824 MiB, which is 90 % of 55,360."""
    assert node_needs(cluster(16 * VM_MIB))["p1"].memory_mib == 55_360


def test_vms_that_must_leave_the_site_count_as_its_shortage():
    """P2 holds eleven of the twelve VMs, so that one restarts at the other site."""
    variant = Assessment(cluster(11 * VM_MIB + 300))
    table = judged_table(variant)

    assert {room.pool.wanted_mib for room in on_site_headrooms(variant.design)} == {12 * VM_MIB}
    assert plain(table.overall(RowId.MEMORY).detail).startswith("4 GiB short")
    assert plain(table.overall(RowId.SERVER).action).startswith("Add memory to P")
