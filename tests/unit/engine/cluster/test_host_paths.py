"""Host paths: one of two fabrics or storage processors lost is a warning, both are an outage, and repairs go back."""

from designer.engine.kernel.state import FabricCondition
from designer.engine.kernel.timeline import RunOutcome
from designer.infrastructure.topology.down import Down
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed_all
from tests.support.scripts import fails, ran, repairs, running_on, with_share

PATH = "path:site-p"


def condition(timeline):
    return timeline.end.fabric("site-p").condition


def test_one_path_lost_is_borne():
    timeline = ran(with_share(), None, fails(PATH, 10))

    assert (timeline.outcome, condition(timeline)) == (RunOutcome.UNAFFECTED, FabricCondition.DEGRADED)


def test_the_second_path_takes_the_disks_away():
    """As the loss of all fabrics: the arrays see each other, so the roles are swapped.

    See row 6 of docs/model/failures.md.
    """
    of = with_share()

    assert condition(ran(of, None, fails(PATH, 10), fails(PATH, 20))) is FabricCondition.LOST
    for event in (f"{PATH}>{PATH}", f"{PATH}+{PATH}"):
        assert row(of, event).verdict.outcome is Outcome.X
        assert differences(of, event) == []


def test_one_path_repaired_is_enough_and_the_other_makes_it_whole():
    of = with_share()
    lost = (fails(PATH, 10), fails(PATH, 20))

    one = ran(of, None, *lost, repairs(PATH, 40))
    both = ran(of, None, *lost, repairs(PATH, 40), repairs(PATH, 50))

    assert (one.outcome, one.blackout_us, condition(one)) == (
        RunOutcome.RECOVERED,
        20_000_000,
        FabricCondition.DEGRADED,
    )
    assert condition(both) is FabricCondition.FULL


def test_replication_that_shares_the_host_fabric_goes_and_comes_with_it():
    of = changed_all(with_share(), "replication_links", shares_host_fabric=True)

    lost = ran(of, None, fails(PATH, 10), fails(PATH, 20))
    back = ran(of, None, fails(PATH, 10), fails(PATH, 20), repairs(PATH, 40))

    assert lost.end.link("link-replication").health.value == "down"
    assert back.end.link("link-replication").health.value == "up"
    assert row(of, f"{PATH}>{PATH}").verdict.after.down.links == Down(links=frozenset({"link-replication"})).links


def test_a_node_that_alone_loses_its_paths_passes_its_vms_to_the_neighbour():
    """The I/O time-out of 60 s, one restart in place of 30, then disk, configuration and boot: 5 + 1 + 60 s.

    The neighbour reaches the array, so that nothing is tried there in vain (docs/model/timings.md).
    """
    of = with_share(vms=1)
    timeline = ran(of, None, fails("link:san-p1"))

    assert (running_on(timeline), timeline.blackout_us) == ({"vm-01": "p2"}, 156_000_000)
    assert differences(of, "link:san-p1") == []


def test_a_disk_that_is_back_while_it_is_tried_comes_online_at_once():
    """Given up after 60 s, back 5 s later: 66 s more for disk, configuration and boot."""
    timeline = ran(with_share(1, 1, vms=1), None, fails("fabric:site-p"), repairs("fabric:site-p", 65))

    assert (running_on(timeline), timeline.blackout_us) == ({"vm-01": "p1"}, 131_000_000)


def test_a_disk_that_is_back_while_the_neighbour_tries_it_comes_online_there():
    """60 s time-out, 30 s in place; then the neighbour has the group, and who is preferred no longer matters."""
    timeline = ran(with_share(vms=1), None, fails("fabric:site-p"), repairs("fabric:site-p", 100))

    assert (running_on(timeline), timeline.blackout_us) == ({"vm-01": "p2"}, 166_000_000)
