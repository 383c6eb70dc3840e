"""The latency that a length of fibre causes (docs/model/links.md)."""

from designer.model.link import NetworkLink
from designer.model.reference import limits

_UNKNOWN_RTT_US = NetworkLink.model_fields["rtt_us"].default
"""What a link has while its distance is not known."""


def least_rtt_us(distance_km: int) -> int:
    """Return the round trip of light in the fibre."""
    return round(1000 * distance_km * limits.WAY_MS_PER_KM.value)


def usual_rtt_us(distance_km: int) -> int:
    """Return the round trip through the fibre and the equipment at its ends."""
    return least_rtt_us(distance_km) + round(1000 * limits.EQUIPMENT_MS.value)


def rtt_after_change_us(rtt_us: int, old_km: int, new_km: int) -> int:
    """Return a link's latency at a new distance. One that was entered is kept as long as it is possible."""
    is_derived = rtt_us in ({least_rtt_us(old_km), usual_rtt_us(old_km)} if old_km else {_UNKNOWN_RTT_US})
    follows = new_km not in {0, old_km} and (is_derived or rtt_us < least_rtt_us(new_km))
    return usual_rtt_us(new_km) if follows else rtt_us
