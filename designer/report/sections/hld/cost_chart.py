"""Where the money goes, in per cent, so that the client sees no estimate as an amount."""

from designer.base.texts import msg, msg_n, with_aside
from designer.comparison.ranking.order import can_be_ranked
from designer.drawing.charts.cost_bars import percent_bars
from designer.report.content import Figure
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.story.option_rows import chosen_first

_SCALE = 0.8
"""The chart is lettered for the screen; this gives its smallest text the size of a note's."""


def cost_chart(evidence: Evidence) -> tuple[Figure, ...]:
    """Return a bar for each variant, against the chosen one; nothing if that has no cost, or beside Today."""
    reference = evidence.chosen.assessment
    variants = list(filter(can_be_ranked, chosen_first(evidence)))
    if not reference.total.amount or not variants or evidence.today is not None:
        return ()
    caption = msg(
        "Where the money goes {period}, as a percentage of the total cost of variant {label}",
        period=msg_n("over {n} year", "over {n} years", reference.total.years),
        label=reference.design.label,
    )
    if any(variant.total.is_estimated for variant in variants):
        caption = with_aside(caption, msg("estimated"))
    width = (evidence.sheet or PORTRAIT).room_width / _SCALE
    bars = percent_bars(evidence.chosen.lettering, variants, reference, width)
    return (Figure(bars, caption, caption, _SCALE, name="cost-chart", is_chart=True),)
