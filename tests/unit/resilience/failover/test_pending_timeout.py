"""What becomes of VMs whose resources are terminated on their way online, by arithmetic.

See docs/model/failover.md, docs/model/timings.md.
"""

import pytest

from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.scripts import with_share
from tests.unit.engine.kernel.test_pending_timeout import with_resource


def judged(event: str, resource: str, limit_ms: int):
    return row(with_resource(with_share(1, 1, vms=1), resource, pending_timeout_ms=limit_ms), event).verdict


def test_a_vm_that_boots_for_longer_than_its_time_out_stays_down():
    verdict = judged("node:p1", "vm", 59_999)

    assert (verdict.outcome, verdict.rto_us) == (Outcome.O, None)
    assert "Virtual Machine" in str(verdict.reason)
    assert judged("node:p1", "vm", 60_000).rto_us == 85_000_000


@pytest.mark.parametrize(("limit_ms", "protected"), [(4_000, False), (7_000, True)])
def test_a_role_change_that_is_cut_short_is_found_done_by_the_restart_in_place(limit_ms, protected):
    """9 s until the cluster answers, the time-out, 0.5 s until the restart, 66 s for the rest. R2 is writable at once,
    the roles are exchanged after half of the 10 s."""
    verdict = judged("node:p1", "enabler", limit_ms)

    assert verdict.outcome is Outcome.X
    assert verdict.rto_us == (9_000 + limit_ms + 500 + 66_000) * 1000
    assert verdict.unprotected is not protected


def test_an_array_that_takes_over_alone_has_to_be_ready_in_time():
    """20 s are needed."""
    assert judged("site:site-p", "enabler", 19_999).outcome is Outcome.O
    assert judged("site:site-p", "enabler", 20_000).outcome is Outcome.T
