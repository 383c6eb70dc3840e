"""Decide whether the memory copy of a live migration has failed to converge, so that its pause cannot be estimated.

The rounds of a copy are meant to leave a rest that is sent in a moment. The longest pause among the measurements of
docs/model/migration.md is 4 s, and the model is off by 135 % where a VM changes its memory faster than the link copies
it. A rest that needs over a minute is far outside that range. Such a migration still plays with the model's times, but
its VM is marked, and no text gives a figure for the pause.
"""

from msgspec.structs import replace

from designer.base.units import US_PER_MIN
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.memory_copy import BPS_PER_MBIT, rest_us
from designer.engine.kernel.state import Procedure

_LONGEST_FINAL_COPY_US = US_PER_MIN


def mark_if_unconverged(context: EventContext, migration: Procedure, rest_kib: int) -> None:
    """Mark a paused VM if the rest of its memory takes too long at the migration's current bandwidth."""
    if not migration.rate_bps:
        return
    if rest_us(context.plan, rest_kib, migration.rate_bps / BPS_PER_MBIT) > _LONGEST_FINAL_COPY_US:
        vm = context.vm(migration.subject)
        context.put_vm(replace(vm, unconverged_since_us=vm.down_since_us))
