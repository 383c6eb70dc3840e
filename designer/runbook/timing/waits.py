"""Time limits of the waits that the procedures share. They are estimates, not a vendor's figures."""

from collections.abc import Collection, Iterable

from designer.base.texts import msg
from designer.base.units import US_PER_H, US_PER_MIN
from designer.model.design import Design
from designer.model.node import Node
from designer.model.workload import ResourceGroup
from designer.resilience.failover.resync import full_copies
from designer.runbook.quoting import listed
from designer.runbook.steps import Wait

_LEAST_US = 15 * US_PER_MIN


def nodes_wait(nodes: Iterable[Node]) -> Wait:
    """Wait until the nodes are Up."""
    return Wait(
        _LEAST_US,
        msg(
            "Check the Cluster service, the links and the System event log of each server that is not Up, and move no "
            "VM."
        ),
        _all_in_state("Get-ClusterNode", (node.name for node in nodes), "Up"),
    )


def groups_wait(groups: Iterable[ResourceGroup], expected_us: int) -> Wait:
    """Allow twice the simulated time for the groups to come online."""
    return Wait(
        max(_LEAST_US, 2 * expected_us),
        msg("Look up the failed resources in Failover Cluster Manager, disks first, and notify the incident lead."),
        _all_in_state("Get-ClusterGroup", (group.name for group in groups), "Online"),
    )


def resync_wait(design: Design, lun_ids: Collection[str]) -> Wait:
    """Allow twice the time of a full copy under load, and at least an hour."""
    return Wait(
        max([US_PER_H, *(2 * copy.loaded_us for copy in full_copies(design, lun_ids))]),
        msg("Keep waiting while the copy advances. Otherwise check the replication links, and move no VM."),
    )


def _all_in_state(cmdlet: str, names: Iterable[str], state: str) -> str:
    return f"-not ({cmdlet} | Where-Object {{ @({listed(names)}) -contains $_.Name -and $_.State -ne '{state}' }})"
