"""Steps that the vendors' documents call for: log types, host types, and safe maintenance and shutdown."""

import pytest

from designer.model.array import ReplicationMode
from designer.model.era import Era
from designer.report.sections.lld.volumes import volume_layout
from designer.runbook.acceptance.plan import whole_plan
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.building import build
from designer.runbook.procedures.maintenance import stretched_maintenance
from designer.runbook.procedures.power import shutdown_procedure
from tests.support.designs import changed, changed_all
from tests.support.runbook_designs import on_s2d, stretched
from tests.support.runbook_texts import commands


def step_before_the_drain(design):
    steps = stretched_maintenance(design, Dialect.W2016).steps
    return steps[[str(step.title) for step in steps].index("Drain the server") - 1]


@pytest.mark.parametrize(
    ("product", "unformatted"), [("storage-replica", "-notcontains '<LUN>'"), ("s2d-stretch", "New-VirtualDisk")]
)
@pytest.mark.parametrize(("oldest", "is_raw"), [(Era.W2025, True), (Era.W2022, False)])
def test_the_enhanced_log_needs_2025_on_every_node(product, unformatted, oldest, is_raw):
    """S586."""
    design = changed(stretched(2, 2, product), "nodes", "s2", os=oldest)
    text = commands(*build(design, Dialect.W2016).steps)

    assert ("-LogType Raw" in text) is is_raw
    assert (unformatted in text) is is_raw
    assert [row[2] == "RAW" for row in volume_layout(design).rows] == [is_raw and not lun.csv for lun in design.luns]


@pytest.mark.parametrize(
    ("product", "words"), [("peer-persistence", "persona 15"), ("snapmirror-active-sync", "hyper_v")]
)
def test_hosts_get_the_vendors_type_for_windows(product, words):
    """S587 and S588."""
    steps = build(stretched(1, 1, product), Dialect.W2016).steps

    assert any(words in str(point) for step in steps for point in step.points)


@pytest.mark.parametrize(("nodes", "alone"), [((1, 1), ["P1", "S1"]), ((2, 1), ["S1"]), ((2, 2), [])])
def test_the_volumes_leave_a_sites_only_node_before_the_drain(nodes, alone):
    text = commands(step_before_the_drain(stretched(*nodes, "storage-replica")))

    assert [name for name in ("P1", "P2", "S1", "S2") if f"$NodeName -eq '{name}'" in text] == alone
    assert text.count("Move-ClusterSharedVolume") == len(alone)


def test_an_asynchronous_volume_cannot_leave_online_in_2016():
    """S56."""
    design = changed(stretched(1, 1, "storage-replica", Era.W2016), "luns", "lun-01", mode=ReplicationMode.ASYNC)
    step = step_before_the_drain(design)

    assert "CSV-01" not in commands(step)
    assert str(step.points[0]).endswith("cannot move online: CSV-01.")


def test_a_guest_that_refuses_is_reported_and_not_forced():
    step = shutdown_procedure(stretched(1, 1), Dialect.W2016).steps[1]

    assert "catch { Write-Warning" in commands(step)
    assert "-Force" not in commands(step)
    assert "-Force" in str(step.notes[-1])


def test_the_planned_move_is_rehearsed_where_vms_can_change_sites():
    rehearsal = whole_plan(stretched(1, 1), (), None)[-1]
    pinned = changed_all(stretched(1, 1), "groups", possible_owners=("p1",), preferred_owners=("p1",))

    assert "“Move the VMs to the secondary site”, then “Failback to the primary site”" in str(rehearsal.step)
    for design in (pinned, on_s2d(2, 0), on_s2d(2, 2)):
        assert "site-move" not in [test.event for test in whole_plan(design, (), None)]
