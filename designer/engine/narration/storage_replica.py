"""Step explanations that only Storage Replica needs (S56)."""

from designer.base.texts import msg
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind


def explain_former_source(volume: str, former: str) -> Narration:
    """Explain that the side which lost quorum becomes the destination when the sites are reconnected."""
    return Narration(
        msg("{volume}: the former source on {former} becomes the destination", volume=volume, former=former),
        msg("The side that kept quorum owns the volume; writes that only the other side has are discarded."),
        msg("The two copies would stay different, and the volume unprotected."),
        "docs/storage/storage-replica.md; S56",
        StepKind.FORMER_SOURCE_DEMOTED,
    )
