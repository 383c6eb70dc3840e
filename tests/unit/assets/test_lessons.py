"""What the samples' explanations say is true: each test plays a lesson, and then what its conclusion advises."""

import pytest

from designer.analysis.run import analyse
from designer.app.modes.simulate.scenarios.lesson_scenario import lesson_scenario
from designer.assets.samples import LESSONS, sample
from designer.engine.run import run
from designer.engine.status.facts import FactKind, FactReader
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.verdict import evaluate
from tests.support.designs import with_settings
from tests.support.operating import played
from tests.support.sample_projects import with_second_lan_link
from tests.support.shipped import sample_project

pytestmark = pytest.mark.every_case

GIB = 1024
LOSE_PRIMARY = "fail site:site-p"
CUT_LAN = "fail link:link-lan"


def variant(name, design_id=None):
    return sample_project(name).design(design_id or sample(name).lesson.design)


def lesson_run(name, design=None):
    """Play the lesson's scenario, in its own variant unless another design is given."""
    scenario = lesson_scenario(sample_project(name), sample(name).lesson)
    return run(design or variant(name), scenario.evolve(design=None))


def recovers(timeline):
    """Whether the VMs that stopped have restarted. In these runs, nobody acts after the last failure."""
    return timeline.has_restart and not timeline.still_down


def outcome(design, event):
    return evaluate(design, parse_target(event, design)).outcome


def vm_state(timeline, vm_id):
    return next(vm for vm in timeline.end.vms if vm.id == vm_id)


def test_every_lesson_is_played_here():
    tests = [name for name in globals() if name.startswith("test_")]

    for lesson in LESSONS:
        assert any(test.startswith(f"test_{lesson.name.replace('-', '_')}_") for test in tests), lesson.name


def test_quorum_is_lost_with_two_of_four_votes_and_kept_without_the_vote_of_p2():
    design = variant("quorum")
    assert [(node.site, node.votes) for node in design.nodes] == [("site-p", 1), ("site-p", 1), ("site-s", 1)]
    assert design.witness.site == "site-w"
    assert len(lesson_run("quorum").still_down) == len(design.vms)

    for design_id in ("two-plus-one-adjusted", "one-plus-one-share", "two-plus-two-share"):
        assert recovers(lesson_run("quorum", variant("quorum", design_id)))
        assert outcome(variant("quorum", design_id), "link:link-lan") == "R"
    assert outcome(design, "link:link-lan") == "N"  # so the race is the price of the change


def test_lan_cut_starts_a_race_that_either_server_can_win_and_a_second_link_prevents():
    design = variant("lan-cut")
    won_by_p1 = lesson_run("lan-cut")
    won_by_s1 = lesson_run("lan-cut", with_settings(design, "quorum", core_group_site="site-s"))
    assert outcome(design, "link:link-lan") == "R"
    assert (won_by_p1.end.quorum.members, won_by_p1.has_restart) == (("p1",), False)
    assert (won_by_s1.end.quorum.members, won_by_s1.has_restart) == (("s1",), True)

    assert played(with_second_lan_link(design), CUT_LAN).end.quorum.members == ("p1", "s1")
    majority = variant("lan-cut", "two-plus-one")
    assert (majority.witness, outcome(majority, "link:link-lan")) == (None, "N")
    assert len(played(majority, LOSE_PRIMARY).still_down) == len(majority.vms)


def test_rolling_disaster_waits_for_an_administrator_unless_the_copy_is_current():
    design, timeline = variant("rolling-disaster"), lesson_run("rolling-disaster")
    link_failure, site_failure = timeline.actions
    assert link_failure.left_down == ()
    assert timeline.times_us[site_failure.steps.start] == 600_000_000
    assert len(timeline.still_down) == len(design.vms)
    assert outcome(design, "link:link-replication>site:site-p") == "M-T"

    resumed = [f"repair pair:{lun.id}" for lun in design.luns]
    link_repair = ("fail link:link-replication", "wait 600", "repair link:link-replication")
    assert played(design, *link_repair, LOSE_PRIMARY).still_down  # replication does not resume by itself
    repaired = played(design, *link_repair, *resumed, LOSE_PRIMARY)
    saved = {scenario.name: scenario for scenario in sample_project("rolling-disaster").scenarios}
    for prevented in (repaired, run(design, saved["The primary site at once"])):
        assert recovers(prevented)
        assert not any(fact.kind is FactKind.DATA_LOST for fact in FactReader(design).facts(prevented.end))


def test_small_survivor_starts_all_vms_only_with_more_memory_or_dynamic_memory():
    static, dynamic = variant("small-survivor"), variant("small-survivor", "dynamic-memory")
    assert static.node("s1").memory_mib == 16 * GIB
    assert (len(static.vms), sum(vm.memory.startup_mib for vm in static.vms)) == (5, 23 * GIB)
    assert lesson_run("small-survivor").still_down == ("vm-04", "vm-05")  # 10 + 3 + 1 GiB leave no room for 7 or 2

    larger = static.evolve(nodes=tuple(node.evolve(memory_mib=48 * GIB) for node in static.nodes))
    assert recovers(lesson_run("small-survivor", larger))
    squeezed = lesson_run("small-survivor", dynamic)
    assert recovers(squeezed)
    assert sum(vm.assigned_mib for vm in squeezed.end.vms) < sum(vm.memory.demand_mib for vm in dynamic.vms)


def test_storage_replica_leaves_the_disk_behind_until_the_volume_is_moved():
    design, timeline = variant("storage-replica"), lesson_run("storage-replica")
    moved = vm_state(timeline, "vm-01")
    assert (design.name_of("vm-01"), moved.node, moved.restarted) == ("VM-01", "s1", False)
    assert design.node(moved.through).site == "site-p"

    with_volume = played(design, "migrate vm-01 s1", "move-volume lun-01 s1")
    assert (timeline.end.pairs[0].source, with_volume.end.pairs[0].source) == ("array-p", "array-s")
    assert {design.node(vm.node).site for vm in with_volume.end.vms} == {"site-s"}
    assert not any(vm.through for vm in with_volume.end.vms)


def test_s2d_campus_keeps_two_copies_on_four_servers_and_one_on_two():
    four, two = variant("s2d-campus"), variant("s2d-campus", "one-plus-one")
    assert sample("s2d-campus").lesson.ends_well
    assert (four.arrays, len(four.nodes), four.name_of("site-p")) == ((), 4, "Rack 1")
    assert [pool.copies for design in (four, two) for pool in design.pools] == [4, 2]
    for design in (four, two):
        timeline = lesson_run("s2d-campus", design)
        assert recovers(timeline)
        assert {design.node(vm.node).site for vm in timeline.end.vms} == {"site-s"}

    assert not played(four, LOSE_PRIMARY, "fail drive:s1").still_down
    assert played(two, LOSE_PRIMARY, "fail drive:s1").still_down
    assert {"ME11", "ME14"} <= {finding.rule for finding in analyse(two)}


@pytest.mark.parametrize(
    ("name", "design_id", "lost_site", "is_automatic"),
    [
        ("existing-cluster", "today", "site-p", False),
        ("existing-cluster", "improved", "site-p", True),
        ("active-active", "four-plus-two", "site-p", False),
        ("active-active", "four-plus-two", "site-s", True),
        ("active-active", "two-plus-two", "site-p", True),
        ("active-active", "two-plus-two", "site-s", True),
        ("active-active", "three-plus-three", "site-p", True),
        ("active-active", "three-plus-three", "site-s", True),
    ],
)
def test_an_example_says_which_variants_survive_a_site_automatically(name, design_id, lost_site, is_automatic):
    design = variant(name, design_id)

    down = played(design, f"fail site:{lost_site}").still_down

    assert len(down) == (0 if is_automatic else len(design.vms))
