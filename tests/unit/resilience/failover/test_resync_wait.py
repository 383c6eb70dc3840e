"""How long copies that are not whole yet keep their VMs off, by arithmetic.

See docs/model/storage.md#decision-table rows D5, D11; 7.3, 9.5.
"""

import pytest

from designer.model.array import PairState
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import started
from tests.support.scripts import with_share, writing

LINE_MIB_S = 4_000_000_000 / 8 / 1024**2
"""4000 Mbit/s."""


def judged(vms: int, stale_s: int):
    of = writing(with_share(1, 1, vms=vms))
    return row(started(of, state=PairState.SYNC_IN_PROGRESS, stale_s=stale_s), "node:p1").verdict


def test_a_vm_starts_when_its_copy_is_whole():
    """5,000 s at 10 MiB/s are 50,000 MiB; then the swap, 10 s, disk, 5 s, configuration, 1 s, and boot, 60 s."""
    verdict = judged(1, 5_000)

    assert verdict.outcome is Outcome.X
    assert verdict.rto_us / 1e6 == pytest.approx(50_000 / LINE_MIB_S + 76, abs=0.01)


def test_a_copy_that_is_whole_before_the_cluster_answers_costs_nothing():
    """1,000 MiB are there after 2 s; heartbeats, regroup and arbitration take 9 s."""
    assert judged(1, 100).rto_us == 85_000_000


def test_pairs_on_one_line_have_even_shares():
    """Two equal volumes take twice the time of one; the second VM comes online 1 s after the first."""
    assert judged(2, 5_000).rto_us / 1e6 == pytest.approx(100_000 / LINE_MIB_S + 77, abs=0.01)


def test_nobody_says_since_when_so_the_whole_lun_is_copied():
    """100 GiB, the size of a LUN that nobody has set."""
    assert judged(1, 0).rto_us / 1e6 == pytest.approx(102_400 / LINE_MIB_S + 76, abs=0.01)
