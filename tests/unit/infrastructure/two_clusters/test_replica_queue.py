"""Every sizing formula against a simulated queue of logs. 10.8 GB that change 100 % a day are 1 Mbit/s."""

from itertools import islice

import pytest

from designer.infrastructure.two_clusters.sizing import ReplicaLoad
from tests.support.log_queue import log_queue


def load(usable_mbit, interval_s=300, **more):
    """10.8 GB that are written at 10 Mbit/s."""
    return ReplicaLoad(10.8, 1000, usable_mbit / 0.8, interval_s, **more)


def oldest_s(usable_mbit, interval_s, peak_mbit=30, begins_s=900):
    def written(now):
        return peak_mbit if 0 <= now - begins_s < 3600 else 10

    return max(age for _, age, _ in islice(log_queue(written, lambda _: usable_mbit, interval_s), 14_000))


def emptied_s(queue, after_s=0):
    return next(now for now, _, unsent in queue if now > after_s and unsent <= 10) - after_s


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("interval_s", [30, 300, 900])
@pytest.mark.parametrize("usable_mbit", [11, 15, 29, 30, 100])
def test_the_rpo_is_the_greatest_age_of_the_replica_whenever_the_peak_begins(usable_mbit, interval_s):
    oldest = max(oldest_s(usable_mbit, interval_s, begins_s=begins_s) for begins_s in (900, 1010, 1790))

    assert load(usable_mbit, interval_s).rpo_s == pytest.approx(oldest, abs=1)


@pytest.mark.parametrize("peak_mbit", [10, 14, 20])
def test_the_rpo_follows_a_lower_peak(peak_mbit):
    assert load(15, peak_factor=peak_mbit / 10).rpo_s == pytest.approx(oldest_s(15, 300, peak_mbit), abs=1)


def test_the_needed_link_is_the_least_on_which_no_log_of_a_grown_peak_waits():
    needed = load(0, growth_percent=30).needed_mbit

    assert oldest_s(needed * 0.8, 300, peak_mbit=39) <= 600 < oldest_s((needed - 1) * 0.8, 300, peak_mbit=39)


@pytest.mark.parametrize("usable_mbit", [14, 30, 100])
def test_the_first_copy_and_catching_up_end_when_the_queue_is_empty(usable_mbit):
    first = log_queue(lambda _: 10, lambda _: usable_mbit, first_mbit=86_400)
    cut = log_queue(lambda _: 10, lambda now: usable_mbit * (now >= 2000))

    assert load(usable_mbit).first_copy_s == pytest.approx(emptied_s(first), abs=3)
    assert load(usable_mbit).catch_up_s(2000) == pytest.approx(emptied_s(cut, 2000), abs=3)


def test_without_a_link_the_logs_grow_to_half_of_the_disks():
    now, _, unsent = next(state for state in log_queue(lambda _: 10, lambda _: 0) if state[2] >= 86_400 / 2)

    assert load(0).log_limit_s == pytest.approx(now)
    assert (load(0).backlog_gb(now), load(0).log_space_gb) == pytest.approx((unsent / 8000,) * 2)


@pytest.mark.parametrize("usable_mbit", [9.9, 10.1])
def test_a_link_keeps_up_if_a_backlog_shrinks(usable_mbit):
    *_, (_, _, unsent) = islice(log_queue(lambda _: 10, lambda _: usable_mbit, first_mbit=1000), 100)

    assert load(usable_mbit).keeps_up == (unsent < 1000)
