"""Writes are counted, so a take-over says exactly what it loses: rate times time, by hand."""

from copy import replace

import pytest

from designer.assets.translations import translator
from designer.engine.kernel.compile import compile_design
from designer.engine.kernel.safety import violations
from designer.engine.kernel.timeline import Timeline
from designer.engine.kernel.write_accounting import changed_kib, wholly_stale
from designer.engine.serialize import run_json
from designer.model.array import PairState, ReplicationMode
from designer.planning.blueprint import WitnessPlace
from tests.support.designs import changed_all
from tests.support.scripts import design, fails, ran, repairs, with_share, writing
from tests.support.write_loads import with_vms

US = 1_000_000


def loss(timeline: Timeline, pair: str = "lun-01") -> tuple[float, float]:
    """MiB and seconds lost with a pair, as the command prints them."""
    end = run_json(timeline, translator("en"))["pairs"][pair]
    return end["lost_mib"], end["lost_s"]


def written(timeline: Timeline) -> tuple[int, int, int]:
    """MiB acknowledged for the first pair, and how far each side has come."""
    account = timeline.end.writes[0]
    mib = 1024 * US
    return account.acknowledged // mib, account.at_first // mib, account.at_second // mib


def test_writes_after_the_cut_are_lost_when_the_other_side_takes_over():
    """1+1, share at S, both links cut: P writes 10 MiB/s for 5 s of heartbeats, 2 s regroup and 2 s arbitration."""
    of = writing(design(1, 1, vms=1, witness=WitnessPlace.SECONDARY))

    timeline = ran(of, None, fails("link:link-replication+link:link-lan", 10))

    assert timeline.end.pair("lun-01").state.value == "Split"
    assert loss(timeline) == (90.0, 9.0)
    assert any(
        ". Data lost: 90\u00a0MiB that existed only on Array P, written within 9.0\u00a0s." in str(step.text)
        for step in timeline.steps
    )


def test_a_take_over_of_a_pair_that_was_equal_loses_nothing():
    timeline = ran(with_share(1, 1, vms=1), None, fails("site:site-p", 100))

    assert timeline.end.pair("lun-01").state.value == "Failed Over"
    assert loss(timeline) == (0.0, 0.0)


@pytest.mark.parametrize(("state", "mib"), [(PairState.SUSPENDED, 5000.0), (PairState.SYNCHRONIZED, 0.0)])
def test_what_the_older_copy_lacked_before_the_run_counts_as_well(state, mib):
    """8 min 20 s old at the start, at 10 MiB/s; a copy in order is not old whatever is typed."""
    of = changed_all(writing(with_share(1, 1, vms=1)), "luns", state=state, stale_s=500)

    timeline = ran(of, None, fails("site:site-p"), repairs("promote:lun-01/array-s", 100))

    assert loss(timeline)[0] == mib


def test_an_asynchronous_copy_lacks_two_cycles_at_most():
    """2 × 30 s at 10 MiB/s when the site goes; nothing when nobody has written for longer than that."""
    of = changed_all(writing(with_share(1, 1, vms=1)), "luns", mode=ReplicationMode.ASYNC)
    taken = repairs("promote:lun-01/array-s", 400)

    assert loss(ran(of, None, fails("site:site-p", 100), taken)) == (600.0, 60.0)
    assert loss(ran(of, None, fails("nodes:site-p", 100), fails("site:site-p", 170), taken)) == (0.0, 0.0)


def test_both_sides_have_what_was_acknowledged_while_the_pair_is_in_order():
    of = writing(with_share(1, 1, vms=1))

    assert written(ran(of, None, fails("node:p1", 100))) == (1000, 1000, 1000)


def test_one_side_alone_has_what_was_acknowledged_after_the_cut():
    of = writing(with_share(1, 1, vms=1))

    assert written(ran(of, None, fails("link:link-replication", 100), fails("node:p1", 160))) == (1600, 1600, 1000)


def test_without_an_entered_rate_a_vm_is_assumed_to_write_5_percent_a_day_whatever_it_does_to_memory():
    """Of 3,375 GiB, that is 2 MiB/s; 9 s after the cut are 18 MiB."""
    of = with_vms(design(1, 1, vms=1, witness=WitnessPlace.SECONDARY), disk_gib=3375)

    assert loss(ran(of, None, fails("link:link-replication+link:link-lan", 10))) == (18.0, 9.0)


def test_what_was_given_up_is_regained_by_going_back_to_its_side():
    """600 MiB lost by taking S from 91 s on; the VM still boots there when P is taken again, which has them all."""
    of = writing(with_share(1, 1, vms=1))
    taken = (fails("link:link-replication", 10), fails("nodes:site-p", 70), repairs("promote:lun-01/array-s", 71))

    there = ran(of, None, *taken)
    back = ran(of, None, *taken, repairs("promote:lun-01/array-p", 92))

    assert loss(there) == (600.0, 60.0)
    assert loss(back) == (0.0, 0.0)


def test_a_line_that_goes_as_replication_is_resumed_leaves_nothing_half_done():
    of = changed_all(writing(with_share(1, 1, vms=1)), "luns", state=PairState.SUSPENDED, stale_s=600)

    timeline = ran(of, None, repairs("pair:lun-01", 1), fails("link:link-replication", 1))

    assert timeline.end.pair("lun-01").state.value == "Suspended"


def test_a_broken_count_is_noticed():
    plan, start = compile_design(with_share(1, 1, vms=1))
    apart = replace(start, writes=(replace(start.writes[0], acknowledged=5, at_first=5),))
    gone = replace(start, writes=(replace(start.writes[0], acknowledged=5),))

    for wrong in (apart, gone):
        found = violations(plan, start, wrong, 1)
        assert {one.promise for one in found} == {"acknowledged-writes-are-on-both-sides"}


def test_copies_that_differ_are_wholly_stale_in_the_end_and_equal_ones_stay_equal():
    """10 MiB/s for an hour are 36,000 MiB; they count as all 100 GiB of the LUN."""
    of = writing(design(1, 1, vms=2))
    plan, _ = compile_design(of)
    apart = ran(of, None, fails("link:link-replication", 10)).end
    whole = ran(of, None).end

    old = wholly_stale(plan, apart, 3600 * US)

    assert [changed_kib(account, lun) for account, lun in zip(old, of.luns, strict=True)] == [100 * 1024**2] * 2
    assert [one.acknowledged for one in old] == [3600 * 10 * 1024 * US] * 2
    assert {changed_kib(account, of.luns[0]) for account in wholly_stale(plan, whole, 3600 * US)} == {0}
