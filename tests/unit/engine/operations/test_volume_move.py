"""A VM and its Cluster Shared Volume change sites separately."""

import pytest

from designer.engine.kernel.state import VmCondition
from designer.model.array import PairState, ReplicationMode
from designer.model.scenario import Action, ActionKind, Movement, MovementKind
from tests.support.designs import changed_all, with_settings
from tests.support.replica import replicated, sources
from tests.support.scripts import fails, ran, repairs

AT_P, AT_S = ("array-p", PairState.SYNCHRONIZED), ("array-s", PairState.SYNCHRONIZED)


def move(to="s1"):
    return Movement(kind=MovementKind.MOVE_VOLUME, lun="lun-01", to=to)


def places(timeline):
    return [(vm.node, vm.through) for vm in timeline.end.vms]


def story(timeline):
    return "\n".join(str(step.text) for step in timeline.steps)


def test_a_vm_migrates_to_the_other_site_with_the_blackout_of_a_local_migration():
    design = replicated()

    near, far = (ran(design, Movement(kind=MovementKind.LIVE, vm="vm-01", to=to)) for to in ("p2", "s1"))

    assert (far.outcome.value, places(far), sources(far)) == ("completed", [("s1", "p1"), ("p2", "")], [AT_P])
    assert far.blackout_us == pytest.approx(near.blackout_us, abs=100_000)


def test_the_only_node_of_a_site_is_drained():
    timeline = ran(replicated(1, 1), Movement(kind=MovementKind.DRAIN, node="p1"))

    assert (timeline.outcome.value, places(timeline), sources(timeline)) == ("completed", [("s1", "p1")] * 2, [AT_P])


def test_the_volume_reverses_replication_and_its_vms_follow():
    design = with_settings(replicated(vms=3, volumes=2), "timings", role_change_ms=3000)

    timeline = ran(design, move("s2"))

    assert (timeline.outcome.value, sources(timeline)) == ("completed", [AT_S, AT_P])
    assert places(timeline) == [("s2", ""), ("p2", ""), ("s2", "")]
    assert [vm.outage_us for vm in timeline.end.vms] == [3_000_000, 0, 3_000_000]
    assert "(assumed)" in story(timeline)
    assert timeline.end.writes[0].lost == 0


def test_an_asynchronous_volume_sends_its_pending_writes_first():
    design = replicated()

    sync, lagging = ran(design, move()), ran(changed_all(design, "luns", mode=ReplicationMode.ASYNC), move())

    assert sources(lagging) == [("array-s", PairState.CONSISTENT)]
    assert lagging.blackout_us > sync.blackout_us


def test_the_volumes_of_one_vm_move_together():
    timeline = ran(changed_all(replicated(volumes=2), "vms", luns=("lun-01", "lun-02")), move())

    assert (timeline.outcome.value, sources(timeline)) == ("completed", [AT_S, AT_S])


@pytest.mark.parametrize(("product", "to"), [("storage-replica", "p2"), ("activecluster", "s1"), ("s2d-campus", "s1")])
def test_a_node_that_reaches_the_volume_only_becomes_its_owner(product, to):
    timeline = ran(replicated(product=product), move(to))

    assert (timeline.outcome.value, timeline.blackout_us) == ("completed", 0)
    assert (timeline.end.pairs, timeline.end.vms) == (timeline.start.pairs, timeline.start.vms)
    assert f"{to.upper()} now owns CSV-01" in story(timeline)


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"state": PairState.SYNC_IN_PROGRESS}, "is not in sync (Initial Block Copy)"),
        ({"csv": False}, "is not a Cluster Shared Volume"),
    ],
)
def test_a_move_is_refused_with_the_reason(changes, reason):
    timeline = ran(changed_all(replicated(), "luns", **changes), move())

    assert (timeline.outcome.value, timeline.blackout_us) == ("refused", 0)
    assert reason in story(timeline)


@pytest.mark.parametrize("event", ["link:link-replication", "node:s1", "array:array-s"])
@pytest.mark.parametrize(("at_s", "outcome", "pause_us"), [(0.2, "cancelled", 0), (1.5, "failed", 1_000_000)])
def test_a_fault_during_the_move_leaves_the_volume_where_it_was(event, at_s, outcome, pause_us):
    timeline = ran(replicated(), move(), fails(event, at_s))

    assert (timeline.outcome.value, timeline.blackout_us) == (outcome, pause_us)
    assert (timeline.end.pairs[0].writable, places(timeline)) == ("array-p", [("p1", ""), ("p2", "")])


def test_the_loss_of_the_source_during_the_pause_is_an_ordinary_failover():
    end = ran(replicated(), move(), fails("site:site-p", 1.5)).end

    assert (end.pairs[0].writable, end.writes[0].lost) == ("array-s", 0)
    assert {vm.condition for vm in end.vms} == {VmCondition.RUNNING}


def test_an_administrator_cancels_the_move():
    timeline = ran(replicated(), move(), Action(kind=ActionKind.CANCEL, target="movement", at_ms=200))

    assert (timeline.outcome.value, sources(timeline), timeline.blackout_us) == ("cancelled", [AT_P], 0)


def test_a_failback_moves_each_volume_once():
    actions = fails("site:site-p"), repairs("site:site-p", 1000)

    timeline = ran(replicated(vms=4, volumes=2), Movement(kind=MovementKind.FAILBACK), *actions)

    assert (timeline.outcome.value, sources(timeline)) == ("completed", [AT_P, AT_P])
    assert places(timeline) == [("p1", ""), ("p2", "")] * 2
    assert story(timeline).count("now owns") == 2
