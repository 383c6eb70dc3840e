"""Where the money goes: a stacked bar for each variant, in amounts for the architect or in per cent for the client."""

from collections.abc import Collection, Sequence

from designer.assessment.assess import Assessment
from designer.base.texts import Message, capitalised, msg, with_label
from designer.base.units import percent_text
from designer.costs.categories import CATEGORY_NAMES, CostCategory, amount_text, cost_by_category, total_figure
from designer.costs.pricing import cost_terms
from designer.costs.total import comparable_prices, total_of
from designer.drawing.charts.axis import linear_axis
from designer.drawing.charts.bars import Bar, BarChart, BarSeries, stacked_bars
from designer.drawing.charts.flat_bars import flat_bars
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import Scene
from designer.model.design import Design
from designer.model.project import Project

_THICKNESS = 26.0
_MOST_STEPS = 8
_ROLES = {
    CostCategory.SERVERS: Role.PRIMARY,
    CostCategory.LICENCES: Role.THIRD,
    CostCategory.STORAGE: Role.REPLICATION,
    CostCategory.NETWORK: Role.OFFLINE,
    CostCategory.CIRCUITS: Role.SECONDARY,
    CostCategory.BACKUP: Role.ONLINE,
    CostCategory.OTHER: Role.PENDING,
}
_SERIES = tuple(BarSeries(capitalised(CATEGORY_NAMES[category]), _ROLES[category]) for category in CostCategory)


def amount_bars(lettering: Lettering, project: Project, width: float, left_out_ids: Collection[str] = ()) -> Scene:
    """Chart the amounts of all variants for the screen. Estimates are marked ≈, and unranked variants as left out."""
    prices = comparable_prices(project)
    currency, _ = cost_terms(project.designs[0], prices)
    bars = []
    for design in project.designs:
        total = total_of(design, prices)
        costs = cost_by_category(total, prices).values()
        texts = [amount_text(cost.amount, total, is_estimated=cost.is_estimated) for cost in costs]
        figure = total_figure(total, currency)
        if design.id in left_out_ids:
            figure = msg("{amount} (left out)", amount=figure)
        bars.append(_bar(design, [cost.amount for cost in costs], texts, figure))
    return flat_bars(lettering, bars, _SERIES, width)


def percent_bars(lettering: Lettering, variants: Sequence[Assessment], reference: Assessment, width: float) -> Scene:
    """Chart the costs in per cent of the reference's total. The scene holds no amount; it is empty if that is 0."""
    if not reference.total.amount:
        return Scene()
    bars = []
    for variant in variants:
        costs = cost_by_category(variant.total, variant.prices).values()
        percents = [100 * cost.amount / reference.total.amount for cost in costs]
        texts = [percent_text(round(percent)) for percent in percents]
        bars.append(_bar(variant.design, percents, texts, percent_text(round(sum(percents)))))
    axis = linear_axis([sum(bar.parts) for bar in bars], most=_MOST_STEPS)
    unused = tuple(series for place, series in enumerate(_SERIES) if not any(bar.parts[place] for bar in bars))
    return stacked_bars(lettering, BarChart(tuple(bars), _SERIES, axis, "%", unused, _THICKNESS), width)


def _bar(design: Design, lengths: Sequence[float], texts: Sequence[Message], figure: Message) -> Bar:
    hints = []
    for series, text in zip(_SERIES, texts, strict=True):
        hints.append(with_label(series.title, text))
    return Bar(design.id, design.label, tuple(lengths), figure, tuple(hints))
