"""Ask for the distance between the sites, on which a synchronous mirror depends."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.assessment.assumed_inputs import is_distance_assumed, mirrors_synchronously
from designer.base.texts import Message, msg
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.ranking.order import is_ruled_out
from designer.costs.estimates import EstimateKind
from designer.editing.requirements.table import DISTANCE
from designer.planning.sizing.distance import assumes_one_location, known_distance_km


def distance_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    first, *rivals = order
    design = first.design
    if not is_distance_assumed(design):
        return None
    links = [cost for cost in first.total.parts if cost.kind in {EstimateKind.CIRCUITS, EstimateKind.FIBRE}]
    has_default = known_distance_km(design) is not None and not assumes_one_location(design)
    text = _alternative_text(rivals) or msg("A greater distance slows every write.")
    return OpenQuestion(
        QuestionTopic.DISTANCE,
        title=msg("How far apart are the sites?"),
        text=text,
        amount=sum(cost.amount for cost in links),
        assumptions=(DISTANCE.id,) if has_default else (),
        field=DISTANCE.id,
    )


def _alternative_text(rivals: Sequence[Assessment]) -> Message | None:
    working = [rival for rival in rivals if not rival.idle_count and not is_ruled_out(rival)]
    rival = next((rival for rival in working if not mirrors_synchronously(rival.design)), None)
    if rival is None:
        return None
    label = rival.design.label
    if rival.meets_targets:
        return msg("If the sites are too far apart for a synchronous mirror, {label} ranks first.", label=label)
    return msg(
        "If the sites are too far apart for a synchronous mirror, {label} comes closest to the targets.", label=label
    )
