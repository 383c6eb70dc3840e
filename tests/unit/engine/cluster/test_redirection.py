"""A node that loses its paths to a Cluster Shared Volume goes on through another one (S68); a plain disk fails over."""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.model.design import Design
from designer.model.era import Era
from designer.model.scenario import MovementKind
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, row
from tests.support.agreement import differences
from tests.support.designs import changed_all
from tests.support.scripts import fails, moves, ran, repairs, running_on, with_share

PATH = "link:san-p1"


def shared(*shape: int, era: Era = Era.W2019, csv: bool = True, **numbers: object) -> Design:
    """VM-01 on P1; the array of the primary site hosts all volumes."""
    design = with_share(*(shape or (3, 1)), era=era, **{"vms": 1, **numbers})
    return changed_all(design, "luns", csv=csv)


def narrated(timeline) -> list[str]:
    return [str(step.text) for step in timeline.steps if step.subject == "vm-01"]


def carried_by(timeline) -> str:
    return timeline.end.vm("vm-01").through


def test_a_vm_runs_on_through_a_neighbour():
    timeline = ran(shared(), None, fails(PATH))

    assert (timeline.outcome, timeline.blackout_us, carried_by(timeline)) == (RunOutcome.UNAFFECTED, 0, "p2")
    assert "redirected access: its disk I/O goes through P2" in narrated(timeline)[0]


def test_a_vm_boots_through_another_node_when_its_volume_has_just_changed_sides():
    """20 GiB carry four VMs: P2 takes one of the three of P1, the other two take the common volume to S1."""
    design = shared(2, 2, vms=6, node_memory_mib=20 * 1024, secondary_memory_mib=64 * 1024)
    design = changed_all(design, "vms", luns=("lun-01",))

    timeline = ran(design, None, fails("node:p1"))

    assert (running_on(timeline)["vm-01"], carried_by(timeline)) == ("p2", "s1")
    assert differences(design, "node:p1") == []


def test_a_plain_cluster_disk_fails_over():
    timeline = ran(shared(csv=False), None, fails(PATH))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert running_on(timeline)["vm-01"] != "p1"


def test_when_its_path_is_back_the_vm_has_direct_access_again():
    timeline = ran(shared(), None, fails(PATH), repairs(PATH, 60))

    assert carried_by(timeline) == ""
    assert "direct access" in narrated(timeline)[-1]


def test_when_the_node_that_carries_it_dies_another_one_does():
    timeline = ran(shared(), None, fails(PATH), fails("node:p2", 60))

    assert (timeline.outcome, carried_by(timeline)) == (RunOutcome.UNAFFECTED, "p3")


def test_when_nobody_is_left_who_reaches_the_volume_it_fails_over_under_the_paused_vm():
    timeline = ran(shared(2, 1), None, fails(PATH), fails("node:p2", 60))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert (running_on(timeline), carried_by(timeline)) == ({"vm-01": "p1"}, "s1")
    assert not timeline.end.vm("vm-01").restarted


def test_a_node_that_is_cut_off_from_the_cluster_is_carried_by_nobody():
    networks = [nic.network for nic in shared().nodes[0].nics]
    cut = "+".join(f"nic:p1/{network}" for network in networks)
    timeline = ran(shared(), None, fails(f"{PATH}+{cut}"))

    assert running_on(timeline)["vm-01"] != "p1"


@pytest.mark.parametrize(("era", "stretched", "letter"), [
    (Era.W2008R2SP1, True, Outcome.N),
    (Era.W2008R2SP1, False, Outcome.X),
    (Era.W2019, False, Outcome.N),
])  # fmt: skip
def test_between_the_sites_2008_r2_needs_a_stretched_subnet(era, stretched, letter):
    """S69: the traffic of shared volumes is not routed there. S1 has a path to the array of the other site."""
    design = changed_all(shared(1, 1, era=era), "networks", stretched=stretched)
    across = design.san_links[0].evolve(id="san-across", node="s1")
    design = design.evolve(san_links=(*design.san_links, across))

    assert row(design, PATH).verdict.outcome is (Outcome.L if letter is Outcome.X else letter)
    assert differences(design, PATH) == []


@pytest.mark.parametrize("kind", [MovementKind.LIVE, MovementKind.QUICK])
def test_a_carried_vm_can_be_moved_to_a_node_with_paths(kind):
    timeline = ran(shared(), moves(kind, to="p3"), fails(PATH))

    assert (timeline.outcome, running_on(timeline), carried_by(timeline)) == (RunOutcome.COMPLETED, {"vm-01": "p3"}, "")


def test_a_vm_can_be_moved_to_a_node_without_paths():
    timeline = ran(shared(), moves(to="p2"), fails("link:san-p2"))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert (running_on(timeline), carried_by(timeline)) == ({"vm-01": "p2"}, "p1")


def test_a_node_that_never_had_a_path_runs_vms_on_shared_volumes():
    design = shared()
    design = design.evolve(san_links=design.san_links[1:])

    assert ran(design).end.vm("vm-01").condition.value == "running"
    assert row(design, "node:p2").verdict.outcome is Outcome.N


def test_the_failure_table_says_that_it_is_slower():
    verdict = row(shared(), PATH).verdict

    assert verdict.outcome is Outcome.N
    assert str(verdict.reason).startswith("1 VM keeps running with redirected access")


@pytest.mark.slow
@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2012R2, Era.W2019])
@pytest.mark.parametrize("shape", [(1, 1), (2, 1), (3, 2)])
def test_judgement_and_run_agree(shape, era):
    design = shared(*shape, era=era, vms=3)
    paths = [f"link:{link.id}" for link in design.san_links]
    events = [*events_of(design), *paths, f"{PATH}>node:p1", f"{PATH}>{paths[1]}", f"{PATH}>link:link-lan"]

    assert [(event, found) for event in events if (found := differences(design, event))] == []
