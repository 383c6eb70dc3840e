"""Groups that come home by themselves: at once, within their hours, not with Delay Failback.

See docs/model/failover.md, docs/model/storage.md.
"""

import pytest

from designer.engine.operations.failback import opens_in_us
from designer.engine.run import run
from designer.infrastructure.storage.failover_table import CopyAge
from designer.model.design import Design
from designer.model.scenario import Movement, MovementKind, Scenario
from tests.support.designs import changed, changed_all, with_settings
from tests.support.scripts import fails, moves, ran, repairs, running_on, with_share, writing
from tests.support.timelines import cancels

HOUR_US = 3_600_000_000
OUTAGE = (fails("node:p1"), repairs("node:p1", 600))
SITE_OUTAGE = (fails("site:site-p"), repairs("site:site-p", 1000))
FAILBACK = Movement(kind=MovementKind.FAILBACK)


def returning(*, vms: int = 1, delayed: bool = False, **hours: int) -> Design:
    """1+1 with the share at the third site, and VMs that may come home by themselves."""
    of = with_settings(with_share(1, 1, vms=vms), "enabler", delay_failback=delayed)
    return changed_all(of, "groups", auto_failback=True, **hours)


def begun_us(timeline) -> int:
    return next(
        step.time_us for step in timeline.steps if "fails back" in str(step.text) and "is back" in str(step.text)
    )


def test_without_hours_it_returns_as_soon_as_its_owner_is_a_member():
    """P1 is repaired at 600 s; the regroup lasts 2 s. The roles of the arrays change back with the group."""
    timeline = ran(returning(), None, *OUTAGE)

    assert begun_us(timeline) == 602_000_000
    assert running_on(timeline) == {"vm-01": "p1"}
    assert timeline.end.pairs[0].writable == "array-p"
    assert timeline.end.pairs[0].state.value == "Synchronized"
    assert timeline.end.groups[0].is_away is False


def test_it_waits_for_its_hours():
    """The run begins at 09:00; failback is allowed from 22 to 5 o'clock: 13 hours later."""
    timeline = ran(returning(failback_start_h=22, failback_end_h=5), None, *OUTAGE)

    assert begun_us(timeline) == 13 * HOUR_US
    assert running_on(timeline) == {"vm-01": "p1"}


def test_a_person_who_brings_it_home_waits_for_no_hours():
    """P1 is repaired at 600 s and a member 2 s later; the hours hold for the cluster's own failback."""
    of = returning(failback_start_h=22, failback_end_h=5)
    timeline = ran(of, FAILBACK, *OUTAGE)

    assert next(step.time_us for step in timeline.steps if "Failback:" in str(step.text)) == 602_000_000
    assert running_on(timeline) == {"vm-01": "p1"}
    assert timeline.total_us < HOUR_US


def test_the_time_of_day_is_the_scenarios():
    of = returning(failback_start_h=22, failback_end_h=5)
    scenario = Scenario(id="night", name="Night", actions=OUTAGE, begins_at_min=23 * 60)

    assert begun_us(run(of, scenario)) == 602_000_000


@pytest.mark.parametrize(
    ("start", "end", "clock_min", "now_s", "hours"),
    [
        (22, 5, 0, 0, 0),  # midnight lies within 22–5
        (22, 5, 5 * 60, 0, 17),  # five sharp is past it
        (22, 5, 4 * 60 + 59, 0, 0),
        (8, 18, 7 * 60, 0, 1),
        (8, 18, 7 * 60, 3600, 0),
        (8, 18, 18 * 60, 0, 14),
        (8, 18, 20 * 60, 86_400, 12),
        (7, 7, 12 * 60, 0, 0),  # equal hours: all day long
    ],
)
def test_hours_may_pass_midnight(start, end, clock_min, now_s, hours):
    rule = returning(failback_start_h=start, failback_end_h=end).groups[0]

    assert opens_in_us(rule, clock_min, now_s * 1_000_000) == hours * HOUR_US


def test_delay_failback_keeps_the_group_where_it_is():
    timeline = ran(returning(delayed=True), None, *OUTAGE)

    assert running_on(timeline) == {"vm-01": "s1"}
    assert any("Delay Failback" in str(step.why) for step in timeline.steps)


def test_what_a_person_has_moved_stays():
    timeline = ran(returning(), moves(), fails("witness", 100), repairs("witness", 200))

    assert running_on(timeline) == {"vm-01": "s1"}


def test_an_owner_that_is_gone_again_within_the_wait_is_not_waited_for():
    of = returning(failback_start_h=22, failback_end_h=5)
    timeline = ran(of, None, *OUTAGE, fails("node:p1", 7200))

    assert running_on(timeline) == {"vm-01": "s1"}


def after_a_takeover() -> Design:
    """2+2 with one VM that writes 10 MiB/s; 95 s after the loss of the primary site it runs on S1.

    The line carries 4,000 Mbit/s, which is 476.837 MiB/s.
    """
    return writing(with_share(vms=1))


def lasted_us(timeline, text: str) -> list[int]:
    return [step.duration_us for step in timeline.steps if text in str(step.text)]


def test_what_was_written_at_the_other_side_is_copied_before_its_owner_uses_it_again():
    """S1 writes from 95 to 2,000 s: 19,050 MiB, which take 39.951 s; then 10 s for the roles and 66 s for the start.

    The cluster has noticed at 2,009 s.
    """
    timeline = ran(after_a_takeover(), None, *SITE_OUTAGE, fails("nodes:site-s", 2000))

    assert running_on(timeline) == {"vm-01": "p1"}
    assert lasted_us(timeline, "changes are copied back") == [pytest.approx(39_951_000, abs=1000)]
    assert timeline.end.vms[0].outage_us == pytest.approx((9 + 39.951 + 10 + 66) * 1_000_000, abs=1000)
    assert timeline.end.writes[0].lost == 0


def test_an_array_that_dies_before_everything_is_copied_back_takes_the_vm_with_it():
    timeline = ran(after_a_takeover(), None, *SITE_OUTAGE, fails("nodes:site-s", 2000), fails("array:array-s", 2021))

    assert running_on(timeline) == {}
    assert timeline.end.pairs[0].copy is CopyAge.PARTIAL


def test_a_planned_return_copies_while_the_vm_runs_and_only_the_rest_while_it_is_paused():
    """The VM wrote for 907.375 s and goes on: 9,073.75 MiB at 466.837 MiB/s take 19.437 s without an interruption."""
    timeline = ran(after_a_takeover(), FAILBACK, *SITE_OUTAGE)
    paused = lasted_us(timeline, "changes on")

    assert running_on(timeline) == {"vm-01": "p1"}
    assert lasted_us(timeline, "changes are copied back") == [pytest.approx(19_437_000, abs=1000)]
    assert len(paused) == 1
    assert 0 < paused[0] < 2_000_000


def test_a_line_that_is_cut_while_r1_catches_up_leaves_the_vm_where_it_is():
    timeline = ran(after_a_takeover(), FAILBACK, *SITE_OUTAGE, fails("link:link-replication", 1010))

    assert running_on(timeline) == {"vm-01": "s1"}


def test_a_person_who_promotes_r1_gets_it_with_everything_that_r2_has():
    timeline = ran(
        after_a_takeover(), None, *SITE_OUTAGE, fails("nodes:site-s", 2000), repairs("promote:lun-01/array-p", 2001)
    )

    assert timeline.end.pairs[0].writable == "array-p"
    assert timeline.end.writes[0].lost == 0
    assert running_on(timeline) == {"vm-01": "p1"}


def test_two_returns_share_the_line_and_each_goes_on_when_its_own_copy_is_whole():
    """VM-01 writes 10 MiB/s, VM-02 half of it: with its copy whole, the other has the whole line and ends earlier."""
    of = returning(vms=2)
    of = changed(of, "luns", "lun-01", write_mib_s=10)
    of = changed(of, "luns", "lun-02", write_mib_s=5)
    timeline = ran(of, None, *SITE_OUTAGE)

    whole = [step.time_us for step in timeline.steps if step.before == "R1 UpdInProg" and step.after == "R1 Updated"]
    checked = [step.time_us for step in timeline.steps if "the storage of" in str(step.text)]
    assert len(set(whole)) == 2
    assert checked == whole
    assert running_on(timeline) == {"vm-01": "p1", "vm-02": "p1"}


def test_a_return_that_waits_for_its_copy_can_be_cancelled():
    timeline = ran(writing(returning()), None, *SITE_OUTAGE, cancels("vm-01", 1010))

    assert timeline.end.moved[0].outcome == "cancelled"
    assert timeline.end.vms[0].outage_us < 100_000_000
    assert timeline.end.pairs[0].state.value == "R1 Updated"
