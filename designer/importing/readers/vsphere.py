"""Helpers shared by the readers of VMware exports: which VMs to skip, their power state and their memory demand."""

import re

from designer.base.texts import Message, msg
from designer.importing.parsing.table import InventoryRow

_OFF = frozenset({"poweredoff", "powered off", "off"})
_ORPHANED = frozenset({"orphaned", "inaccessible", "invalid"})
_VCLS = re.compile(r"vCLS[- (]")
"""vSphere Cluster Services agent VMs."""


def why_left_out(row: InventoryRow, name: str) -> Message | None:
    """Return the reason for skipping the VM, or None to import it."""
    if not name:
        return msg("no name")
    if row.flag("Template"):
        return msg("template")
    if row.flag("SRM Placeholder"):
        return msg("Site Recovery Manager placeholder")
    # The primary has the role 1:
    # https://developer.broadcom.com/xapis/virtual-infrastructure-json-api/latest/data-structures/FaultToleranceConfigInfo
    if (row.whole("FT Role", "FTInfoRole") or 0) > 1:
        return msg("Fault Tolerance secondary")
    if _VCLS.match(name):
        return msg("vSphere system VM (vCLS)")
    if row.text("Connection state").casefold() in _ORPHANED:
        return msg("orphaned or inaccessible")
    return None


def is_on(row: InventoryRow) -> bool:
    """Return whether the VM is running."""
    is_running = row.flag("IsRunning")
    return not is_suspended(row) and (_state(row) not in _OFF if is_running is None else is_running)


def is_suspended(row: InventoryRow) -> bool:
    return _state(row) == "suspended"


def memory_demand_mib(consumed_mib: float | None, memory_mib: float | None) -> int | None:
    """Take the consumed memory as the demand. Active memory will not do: it counts only recently touched pages.

    The consumed memory may include the VM's overhead, and so exceed its size:
    https://www.yellow-bricks.com/2010/12/20/vcenter-and-memory-metrics/
    """
    if not consumed_mib:
        return None
    return round(min(consumed_mib, memory_mib or consumed_mib))


def _state(row: InventoryRow) -> str:
    return row.text("Powerstate", "Power State").casefold()
