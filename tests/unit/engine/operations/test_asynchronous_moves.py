"""A planned move of a VM on an asynchronous pair: what is on its way is sent first.

See docs/model/storage.md#decision-table row D12, docs/model/links.md.
"""

import pytest

from designer.analysis.figures.migration_estimate import moves_of
from designer.model.array import PairState, ReplicationMode
from designer.model.design import Design
from designer.model.scenario import MovementKind
from tests.support.agreement import started
from tests.support.scripts import design, fails, moves, ran, running_on, writing

LINE_MIB_S = 4_000_000_000 / 8 / 1024**2
"""4000 Mbit/s."""


def asynchronous(vms: int = 1, **numbers: object) -> Design:
    of = writing(design(2, 1, vms=vms))
    return of.evolve(luns=tuple(lun.evolve(mode=ReplicationMode.ASYNC, **numbers) for lun in of.luns))


def drained_s(timeline) -> float:
    return next(step.duration_us for step in timeline.steps if "pending writes are sent" in str(step.text)) / 1e6


def test_what_was_written_in_the_last_two_cycles_goes_over_the_line():
    """Two cycles of 30 s at 10 MiB/s, less the 1.32 s since the pause, at 476.84 MiB/s: 1.23 s more of blackout."""
    timeline, mirrored = ran(asynchronous(), moves()), ran(design(2, 1, vms=1), moves())

    paused = next(step for step in timeline.steps if step.after == "paused")
    age_s = paused.duration_us / 1e6 + 0.3 + 1.0  # the last pages, the VM's state, and going offline
    assert drained_s(timeline) == pytest.approx((60 - age_s) * 10 / LINE_MIB_S, rel=1e-4)
    assert timeline.blackout_us - mirrored.blackout_us == pytest.approx(drained_s(timeline) * 1e6, abs=1)
    assert (timeline.end.pairs[0].state.value, timeline.end.pairs[0].writable) == ("Consistent", "array-s")


def test_other_machines_go_on_writing_over_the_same_line():
    """The second VM writes 10 MiB/s, which the line has not left."""
    alone, beside = drained_s(ran(asynchronous(), moves())), drained_s(ran(asynchronous(2), moves()))

    assert beside / alone == pytest.approx(LINE_MIB_S / (LINE_MIB_S - 10), rel=1e-4)


def test_a_resync_over_the_same_line_is_slowed_by_it_and_slows_it():
    """LUN-02 copies for an hour and more of writes while VM-01 moves: each has half of what the writes leave."""
    of = asynchronous(2)
    busy = of.evolve(luns=(of.luns[0], of.luns[1].evolve(state=PairState.SYNC_IN_PROGRESS, stale_s=4000)))
    timeline = ran(busy, moves())
    drained = next(step for step in timeline.steps if "pending writes are sent" in str(step.text))
    shared = [step for step in timeline.steps if step.subject == "lun-02" and "continues at" in str(step.text)]

    assert drained_s(timeline) / drained_s(ran(of, moves())) == pytest.approx(2, rel=1e-4)
    halved = next(step for step in shared if step.time_us == drained.time_us)
    assert "1.96" in str(halved.text)  # of 3.92 Gbit/s that one writing VM leaves of 4
    assert drained.end_us in {step.time_us for step in shared}


def test_saved_memory_is_on_its_way_as_well():
    """4,096 MiB are saved at 100 MiB/s in 40.96 s, within two cycles of 30 s; 18 s of writes are left beside it."""
    timeline = ran(asynchronous(), moves(MovementKind.QUICK))

    assert drained_s(timeline) == pytest.approx((4096 + (60 - 40.96 - 1.0) * 10) / LINE_MIB_S, rel=1e-3)


def test_what_was_saved_before_the_last_two_cycles_is_at_the_other_side():
    """Two cycles of 10 s: the last 19 s of saving, since resources have gone off for 1 s; no writes any more."""
    timeline = ran(asynchronous(cycle_s=10), moves(MovementKind.QUICK))

    assert drained_s(timeline) == pytest.approx(19 * 100 / LINE_MIB_S, rel=1e-3)


def test_a_slow_line_is_behind_by_all_that_it_could_not_take():
    """At 250 Mbit/s, 29.8 MiB/s, the line has taken 1,251 MiB of 4,096 when the resources are offline."""
    of = asynchronous(cycle_s=1)
    of = of.evolve(replication_links=tuple(link.evolve(rate_mbit=250) for link in of.replication_links))
    line = LINE_MIB_S / 16

    assert drained_s(ran(of, moves(MovementKind.QUICK))) == pytest.approx((4096 - 41.96 * line) / line, rel=1e-3)


def test_memory_that_is_saved_after_a_take_over_has_to_be_copied_back_whole():
    """R1 lacks all of it, and nothing else: nobody has written before, and the VM stops at once."""
    of = writing(design(2, 1, vms=1), 0.0)
    of = started(of.evolve(vms=(of.vms[0].evolve(node="s1"),)), state=PairState.FAILED_OVER)
    timeline = ran(of, moves(MovementKind.QUICK, to="p1"))
    copied = next(step for step in timeline.steps if step.subject == "lun-01" and step.duration_us)

    assert running_on(timeline) == {"vm-01": "p1"}
    assert copied.duration_us / 1e6 == pytest.approx(4096 / LINE_MIB_S, rel=1e-3)


def test_the_closed_form_of_the_analysis_agrees():
    of = asynchronous()
    found = moves_of(of).across(of.vms[0])

    assert found is not None
    assert found.copied.downtime_s == pytest.approx(ran(of, moves()).blackout_us / 1e6, abs=0.01)


def test_a_line_that_is_cut_meanwhile_brings_the_vm_back_without_loss():
    of = asynchronous(cycle_s=600)
    timeline = ran(of, moves(), fails("link:link-replication", 45))

    assert running_on(timeline) == {"vm-01": "p1"}
    assert not timeline.end.vms[0].restarted
    assert timeline.end.writes[0].lost == 0
