"""Ask for the server vendor's support, where S2D stretch would rank first with it."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import msg
from designer.comparison.questions.question import OpenQuestion, QuestionTopic
from designer.comparison.ranking.order import difference_of, winner_with_support
from designer.model.requirements import VENDOR_SUPPORT


def support_question(order: Sequence[Assessment]) -> OpenQuestion | None:
    """Return the question with the saving; None if a confirmation would not change the first place."""
    winner = winner_with_support(order)
    if winner is None:
        return None
    difference = difference_of(winner, order[0])
    text = msg(
        "With written confirmation from the vendor, {label} would rank first. "
        "Compared with {first}, it costs {difference}.",
        first=order[0].design.label,
        label=winner.design.label,
        difference=difference.text,
    )
    return OpenQuestion(
        QuestionTopic.SUPPORT,
        title=msg("Does the server vendor support S2D stretch?"),
        text=text,
        amount=abs(difference.amount),
        assumptions=(VENDOR_SUPPORT,),
    )
