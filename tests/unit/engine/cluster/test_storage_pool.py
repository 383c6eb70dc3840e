"""A Storage Spaces Direct campus cluster in the evaluator and the engine (docs/storage/s2d-campus.md)."""

from copy import replace

import pytest

from designer.base.errors import UnknownElement
from designer.base.texts import ENGLISH
from designer.engine.kernel.compile import compile_design
from designer.engine.kernel.safety import violations
from designer.engine.serialize import run_json
from designer.engine.verify.explore import with_first_vms
from designer.infrastructure.storage.racks import heartbeat_between_sites
from designer.resilience.cluster.access import access
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import events_of, matrix, row
from designer.resilience.evaluation.verdict import apply_instant
from tests.support.agreement import differences
from tests.support.pool_designs import campus, preferring
from tests.support.scripts import changes, design, fails, moves, phases, ran, repairs, running_on, writing
from tests.support.whole_runs import explore

LAN = "link:link-lan"
LOSSES = [
    # nodes in a rack, copies, event, outcome, unprotected, data loss
    (1, 2, "drive:p1", "N", False, "none"),
    (2, 4, "drive:p1", "N", False, "none"),
    (1, 2, "node:p1", "L", True, "none"),
    (2, 2, "node:p1", "L", True, "none"),
    (2, 4, "node:p1", "L", False, "none"),
    (2, 2, "node:p1+node:s1", "O", True, "none"),
    (2, 2, "node:s1>node:p1", "O", True, "none"),
    (2, 4, "node:p1+node:s1", "L", False, "none"),
    (3, 4, "node:p1+node:p2+node:s1", "L", True, "none"),
    (5, 4, "node:p1+node:p2+node:s1+node:s2", "O", True, "none"),
    (1, 2, "site:site-p", "L", True, "none"),
    (2, 2, "site:site-p", "L", True, "none"),
    (2, 4, "site:site-p", "L", True, "none"),
    (2, 4, "site:site-s", "N", True, "none"),
    (2, 2, "site:site-p>node:s1", "O", True, "none"),
    (2, 2, "site:site-s>drive:p1", "O", True, "possible"),
    # Microsoft's table (S88): with four copies, the surviving rack sustains one more drive or node.
    *((nodes, 4, "site:site-s>drive:p1", "N", True, "none") for nodes in (2, 3, 4)),
    *((nodes, 4, "site:site-s>node:p1", "L", True, "none") for nodes in (2, 3, 4)),
    *((nodes, 4, "site:site-p+node:s1", "Q", True, "none") for nodes in (2, 3, 4)),
    (2, 4, "node:s1>site:site-p", "Q", True, "none"),
    (2, 4, "site:site-s+drive:p1", "N", True, "none"),
    (2, 4, "site:site-s>drive:p1>drive:p2", "O", True, "none"),
    (3, 4, "site:site-s>node:p3>node:p2", "O", True, "none"),
    # A nested two-way mirror (S110) survives two drives, or a node and a drive.
    (1, 4, "drive:p1+drive:s1", "N", False, "none"),
    (1, 4, "node:s1+drive:p1", "N", True, "none"),
    (1, 4, "node:p1", "L", True, "none"),
    (1, 2, "node:s1+drive:p1", "O", True, "none"),
    (1, 2, LAN, "R", True, "none"),
    (2, 4, LAN, "R", True, "none"),
    (2, 4, f"race:site-s+{LAN}", "L", True, "none"),
    (2, 4, "witness", "N", False, "none"),
    (2, 4, f"{LAN}+witness", "Q", True, "none"),
    (2, 4, f"witness>{LAN}", "N", True, "none"),
    (2, 4, f"race:site-p+{LAN}>site:site-p", "O", True, "possible"),
    (2, 4, "drive:s1>site:site-p", "L", True, "none"),
    (2, 2, "drive:p1+drive:s1", "O", True, "possible"),
    (2, 2, "drive:p1>drive:p1+drive:s1", "N", False, "none"),
    (2, 2, "drive:p1>drive:s1", "N", False, "none"),
    (2, 4, "drive:p1+drive:s1", "N", False, "none"),
]


@pytest.mark.parametrize(("nodes", "copies", "event", "outcome", "unprotected", "lost"), LOSSES)
def test_loss_table(nodes, copies, event, outcome, unprotected, lost):
    cluster = campus(nodes, copies)
    verdict = row(cluster, event).verdict

    assert (verdict.outcome, verdict.unprotected, verdict.data_loss.value) == (outcome, unprotected, lost)
    assert differences(cluster, event) == []


def test_a_rack_and_a_node_at_once_leave_two_of_five_votes():
    quorum = row(campus(2, 4), "site:site-p+node:s1").verdict.quorum

    assert (quorum.gathered, quorum.total, quorum.active_members) == (2, 5, ())


@pytest.mark.slow
@pytest.mark.parametrize(("nodes", "copies"), [(1, 2), (1, 4), (2, 2), (2, 4)])
def test_the_matrix_agrees_with_single_rows_and_the_engine(nodes, copies):
    cluster = campus(nodes, copies)

    for found in matrix(cluster):
        assert found.verdict == row(cluster, found.event).verdict
        assert differences(cluster, found.event) == [], found.event


@pytest.mark.parametrize(
    ("event", "words"),
    [("site:site-s>drive:p1", "7 of 16 drives are left. Microsoft states"), ("site:site-p+node:s1", "by hand")],
)
def test_a_row_says_where_it_rests_on_microsofts_word(event, words):
    assert words in str(row(campus(2, 4), event).verdict.reason)


def test_a_rack_fails_a_day_after_a_drive():
    timeline = ran(campus(2, 4), None, fails("drive:p1"), fails("site:site-s", 86_400))

    assert running_on(timeline) == {"vm-01": "p1", "vm-02": "p2"}


def test_forced_quorum_starts_the_vms_on_the_last_node():
    timeline = ran(campus(2, 4), None, fails("site:site-s+node:p2"), repairs("quorum:p1", 600))

    assert running_on(timeline) == {"vm-01": "p1", "vm-02": "p1"}


@pytest.mark.every_case
@pytest.mark.parametrize("site", ["site-p", "site-s"])
def test_a_preferred_site_changes_nothing_between_racks(site):
    plain, stored = campus(2, 4), preferring(campus(2, 4), site)

    assert [found.verdict for found in matrix(stored)] == [found.verdict for found in matrix(plain)]
    assert "This is not certain" in str(row(stored, "witness>site:site-s").verdict.reason)
    assert differences(stored, LAN) == []


def test_racks_do_not_use_the_cross_site_heartbeat():
    cluster = campus().cluster
    heartbeat = cluster.heartbeat.evolve(same_subnet_threshold=12, cross_site_threshold=40)

    assert heartbeat_between_sites(campus().evolve(cluster=cluster.evolve(heartbeat=heartbeat))) == (1000, 12)


def test_a_run_that_ends_with_the_pool_offline_says_so():
    cluster = campus()
    timeline = ran(cluster, None, fails("site:site-s"), fails("drive:p1", 600))
    record = run_json(timeline, ENGLISH, cluster)

    assert {(pair["state"], pair["writable"]) for pair in record["pairs"].values()} == {("Offline", None)}
    assert [vm["outage_s"] for vm in record["vms"].values()] == [None, None]
    assert "VM-01 stays off: no surviving server can access a usable copy of its disk" in [
        step["text"] for step in record["steps"]
    ]


def test_a_nested_mirror_rebuilds_a_drive_within_its_node():
    timeline = ran(campus(1, 4, gib=500, link={"rate_mbit": 1000}), None, fails("drive:p1"))

    # Two copies of 1,000 GiB over four drives, at the pool's rate and not the link's.
    assert repair_times_s(timeline) == [pytest.approx(500 * 1024 / 500)]


def test_the_matrix_has_drives_instead_of_arrays():
    events = events_of(campus())

    assert not [event for event in events if event.startswith(("array", "path", "fabric")) or "replication" in event]
    assert {"drive:p1", "drive:s2", "site:site-p+node:s1", "site:site-p>node:s1"} <= set(events)


def test_only_a_pool_has_drives():
    with pytest.raises(UnknownElement):
        parse_target("drive:p1", design())


def access_after(cluster, event, node_id):
    case, _ = apply_instant(cluster, at_start(cluster), parse_target(event, cluster)[0])
    return access(case, cluster.luns[0], node_id)


def test_one_question_answers_for_pools_and_arrays():
    plain = design()
    shared = plain.evolve(luns=tuple(lun.evolve(csv=True) for lun in plain.luns))

    assert access_after(campus(), "node:p1", "s1") == "direct"
    assert access_after(campus(), "node:p1+node:s2", "s1") == "none"
    assert access_after(plain, "node:p2", "p1") == "direct"
    assert access_after(plain, "link:san-p1", "p1") == "none"
    assert access_after(shared, "link:san-p1", "p1") == "redirected"


def repair_times_s(timeline):
    return [step.duration_us / 1e6 for step in timeline.steps if step.subject == "pool" and step.duration_us]


@pytest.mark.parametrize(
    ("copies", "rate_mbit", "seconds"),
    [
        (2, 100_000, 250 * 1024 / 500),  # 2,000 GiB over the rack's 8 drives
        (2, 1000, 250 * 1024 / 119),  # 1 Gbit/s is 119 MiB/s
        (4, 1000, 500 * 1024 / 500),  # from the other node of the rack
    ],
)
def test_a_failed_drive_is_rebuilt(copies, rate_mbit, seconds):
    timeline = ran(campus(2, copies, link={"rate_mbit": rate_mbit}), None, fails("drive:p1"))

    assert repair_times_s(timeline) == [pytest.approx(seconds)]
    assert changes(timeline, "pool") == ["In Service", "Healthy"]


def test_without_room_a_drive_is_rebuilt_only_once_it_is_replaced():
    full = campus(1, gib=2000)
    timeline = ran(full, None, fails("drive:p1"), repairs("drive:p1", 100))

    assert row(full, "drive:p1").verdict.unprotected
    assert [step.time_us for step in timeline.steps if step.after == "In Service"] == [100_000_000]


def test_a_returning_rack_receives_what_it_missed():
    timeline = ran(writing(campus(), 50), None, fails("site:site-s"), repairs("site:site-s", 1000))

    # About 1,000 s at 100 MiB/s, half on each node, at 500 MiB/s.
    assert repair_times_s(timeline) == [pytest.approx(100, rel=0.1)] * 2
    assert changes(timeline, "pool")[-1] == "Healthy"


@pytest.mark.parametrize(("at_s", "running"), [(1050, {}), (2000, {"vm-01": "s1", "vm-02": "s1"})])
def test_a_returned_copy_serves_alone_only_after_its_repair(at_s, running):
    actions = fails("node:s1"), repairs("node:s1", 1000), fails("node:p1", at_s)

    assert running_on(ran(writing(campus(1), 50), None, *actions)) == running


def test_forcing_quorum_does_not_bring_a_stale_copy_online():
    actions = fails(LAN), fails("site:site-p", 600), repairs("quorum:s1", 900)

    assert running_on(ran(campus(), None, *actions)) == {}


def test_the_volumes_return_with_a_node():
    timeline = ran(campus(), None, fails("node:p1+node:s1"), repairs("node:s1", 600))

    assert changes(timeline, "pool")[0] == "Offline"
    assert set(running_on(timeline)) == {"vm-01", "vm-02"}


def test_an_unclustered_vm_loses_its_volume_with_quorum():
    cluster = campus()

    assert differences(cluster.evolve(groups=cluster.groups[1:]), f"{LAN}+witness") == []
    assert differences(cluster.evolve(groups=cluster.groups[1:]), f"race:site-s+{LAN}") == []


def test_live_migration_between_racks_copies_memory_only():
    timeline = ran(campus(), moves())

    assert running_on(timeline)["vm-01"] == "s1"
    assert not {"role-change", "resync"} & set(phases(timeline))
    assert not [step for step in timeline.steps if "R1" in f"{step.text}{step.why}{step.otherwise}"]


def test_a_copy_that_becomes_current_without_a_repair_is_noticed():
    plan, start = compile_design(campus(1))
    stale = replace(start, nodes=(replace(start.nodes[0], missed_us=(0,)), start.nodes[1]))
    both = replace(start, nodes=tuple(replace(node, missed_us=(0,)) for node in start.nodes))

    assert violations(plan, start, stale, step=1) == ()
    assert [violation.subject for violation in violations(plan, stale, start, step=1)] == ["p1"]
    assert [violation.subject for violation in violations(plan, stale, both, step=1)] == ["pool"]


@pytest.mark.release
@pytest.mark.parametrize(("nodes", "copies"), [(1, 2), (2, 4)])
def test_single_faults_violate_nothing(nodes, copies):
    found = explore(with_first_vms(campus(nodes, copies), 1))

    assert found.runs
    assert (found.violations, found.dead_ends) == ((), ())
