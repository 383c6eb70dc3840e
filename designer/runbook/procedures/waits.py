"""Time limits of the waits that the procedures share. They are estimates, not a vendor's figures."""

from collections.abc import Collection

from designer.base.texts import msg
from designer.base.units import US_PER_H
from designer.model.design import Design
from designer.resilience.failover.resync import full_copies
from designer.runbook.steps import Wait

NODES_UP = Wait(
    US_PER_H // 4,
    msg("Check the Cluster service, the links and the System event log of each node that is not Up, and move no VM."),
)


def resync_wait(design: Design, lun_ids: Collection[str]) -> Wait:
    """Allow twice the time of a full copy under load, and at least an hour."""
    return Wait(
        max([US_PER_H, *(2 * copy.loaded_us for copy in full_copies(design, lun_ids))]),
        msg("Keep waiting while the copy advances. Otherwise check the replication links, and move no VM."),
    )
