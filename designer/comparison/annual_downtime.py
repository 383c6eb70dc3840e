"""Annual downtime and single points of failure of a variant, prepared for side-by-side display."""

from msgspec import Struct

from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import (
    approximation_texts,
    assumption_texts,
    minutes_reason,
    no_single_points_text,
    patching_warning,
)
from designer.assessment.downtime import SHIPPED, downtime_of
from designer.base.texts import Message, msg, sentences
from designer.model.design import Design
from designer.model.project_data.reliability import TypedReliability


class AnnualDowntime(Struct, frozen=True):
    """Annual downtime of one variant. ``minutes`` is None if it has no VM that can run.

    ``single_points`` and ``assumed`` (approximations, and assumptions other than MTTF and MTTR) are sentences.
    """

    design: str
    label: str
    minutes: Minutes | None
    reason: Message
    single_points: tuple[Message, ...] = ()
    assumed: tuple[Message, ...] = ()
    no_single_points: Message | None = None


def yearly(design: Design, typed: TypedReliability = SHIPPED) -> AnnualDowntime:
    """Compute the annual downtime from the catalogue's MTTF and MTTR values and the user's overrides."""
    if not design.vms:
        return AnnualDowntime(design.id, design.label, None, msg("The design has no VM."))
    availability = downtime_of(design, typed)
    if not availability.study.judge.vms:
        return AnnualDowntime(design.id, design.label, None, minutes_reason(availability))
    minutes = availability.solution.minutes
    return AnnualDowntime(
        design.id,
        design.label,
        minutes,
        sentences(minutes_reason(availability), patching_warning(minutes)),
        tuple(cause.sentence for cause in availability.single_points),
        (*approximation_texts(availability), *assumption_texts(availability)),
        None if availability.single_points else no_single_points_text(availability),
    )
