"""The expected resync time after a site loss, compared with a full copy under the same load."""

from collections.abc import Collection

from msgspec import Struct

from designer.base.texts import Decimal, Message, msg, sentences
from designer.base.units import KIB_PER_MIB, duration_text
from designer.model.design import Design
from designer.resilience.failover.resync import FullCopy, full_copies


class ResyncTime(Struct, frozen=True):
    """The time to print, or None if it cannot be predicted, and notes on its basis."""

    time_us: int | None
    notes: tuple[Message, ...]


def resync_time(design: Design, lun_ids: Collection[str], simulated_us: int) -> ResyncTime:
    """Return the simulated time, unless writes saturate a link: the arrays' host throttling is unknown."""
    copies = full_copies(design, lun_ids)
    is_saturated = any(copy.is_saturated for copy in copies)
    return ResyncTime(None if is_saturated else simulated_us or None, tuple(map(_note, copies)))


def _note(copy: FullCopy) -> Message:
    mib_s, bandwidth = copy.writes_kib_s / KIB_PER_MIB, round(copy.bandwidth_kib_s / KIB_PER_MIB)
    writes = Decimal(mib_s, 2 if mib_s < 10 else 1, keep_zeros=False)
    if copy.is_saturated:
        text = msg(
            "Writes of {writes}\u00a0MiB/s saturate the replication bandwidth of {bandwidth}\u00a0MiB/s, so the resync "
            "time cannot be predicted. With the writes stopped, it takes at most as long as a full copy: {idle}.",
            writes=writes,
            bandwidth=bandwidth,
            idle=duration_text(copy.idle_us),
        )
    else:
        text = msg(
            "A resync takes at most as long as a full copy: {loaded} under a write load of {writes}\u00a0MiB/s, "
            "{idle} on an idle link.",
            loaded=duration_text(copy.loaded_us),
            writes=writes,
            idle=duration_text(copy.idle_us),
        )
    assumed = msg("The write rate is assumed; enter the measured rate of each LUN.")
    return sentences(text, assumed if copy.is_assumed else None)
