"""The latency that a length of fibre causes (docs/model/links.md)."""

from designer.model.reference import limits


def least_rtt_us(distance_km: int) -> int:
    """Return the round trip of light in the fibre."""
    return round(1000 * distance_km * limits.WAY_MS_PER_KM.value)


def usual_rtt_us(distance_km: int) -> int:
    """Return the round trip through the fibre and the equipment at its ends."""
    return least_rtt_us(distance_km) + round(1000 * limits.EQUIPMENT_MS.value)
