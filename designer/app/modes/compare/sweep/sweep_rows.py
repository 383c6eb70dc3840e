"""Table rows, scatter chart and labels for the results of a configuration sweep."""

from collections.abc import Sequence

from designer.analysis.availability.texts import minutes_text
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.verdicts import outcome_cell
from designer.base.texts import Decimal, Message, msg, msg_in, msg_n
from designer.comparison.sweep import Sweep, SweepPoint
from designer.comparison.trade_off import COST, DOWNTIME, SERVERS, VariantPoint
from designer.drawing.charts.axis import linear_axis, log_axis
from designer.drawing.charts.scatter import Dot, PlotAxes, scatter
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import Scene
from designer.model.products import product_named
from designer.report.terms import WITNESS_PLACE

OWN = "own:"
"""The prefix of the chart keys of the project's own variants."""
_WIDE_SPAN = 20.0
_OUTCOMES = ("node-loss", "site-loss", "lan-cut")


def varies_storage(sweep: Sweep) -> bool:
    return any(point.shape.storage for point in sweep.points[:1] + sweep.points[-1:])


def headings(context: AppContext, sweep: Sweep) -> list[FactCell]:
    texts = (
        (msg("Variant"), False),
        *([(msg("Storage"), False)] if varies_storage(sweep) else []),
        (msg("Witness"), False),
        (msg("No vote"), False),
        (msg("Cost") if sweep.price == COST else msg("Nodes"), True),
        (msg_in("column", "Downtime per year"), True),
        (msg("Node failure"), False),
        (msg("Site failure"), False),
        (msg_in("column", "LAN failure"), False),
        (msg("Errors"), True),
    )
    return [FactCell(context.text(text), right=right, hint=context.text(text)) for text, right in texts]


def rows_of(context: AppContext, sweep: Sweep, *, only_front: bool) -> list[FactRow]:
    """Return rows keyed by point index: Pareto-optimal points first, then by downtime."""
    front = set(sweep.front)
    order = sorted(range(len(sweep.points)), key=lambda at: (at not in front, *_sort_key(sweep, at)))
    return [_row(context, sweep, at, in_front=at in front) for at in order if at in front or not only_front]


def sweep_chart(
    lettering: Lettering,
    sweep: Sweep,
    chosen: int | None,
    own: Sequence[VariantPoint] = (),
    *,
    width: float,
    height: float,
) -> Scene:
    """Plot downtime against cost, or against node count if cost is unknown; ``own`` are the project's variants."""
    front = set(sweep.front)
    dots = []
    for at, point in enumerate(sweep.points):
        price, minutes = point.value(sweep.price), point.value(DOWNTIME)
        if isinstance(price, int | float) and isinstance(minutes, int | float):
            hint = summary(point)
            in_front = at in front
            dots.append(Dot(str(at), price, minutes, point.shape.label, hint, in_front, is_chosen=at == chosen))
    dots.sort(key=lambda dot: (dot.in_front, dot.is_chosen))
    for variant in own:
        cost, length = variant.price(sweep.price), variant.minutes
        if dots and cost is not None and length is not None:
            tooltip = msg("Variant {label}: {minutes} per year", label=variant.label, minutes=minutes_text(length))
            dots.append(Dot(f"{OWN}{variant.design}", cost, length, variant.label, tooltip, is_own=True))
    return scatter(lettering, dots, downtime_axes(dots, sweep.price), width, height)


def downtime_axes(dots: Sequence[Dot], price: str) -> PlotAxes:
    """Return the axes for annual downtime against cost; downtime is logarithmic if its range is wide."""
    lengths = [dot.y for dot in dots if dot.y > 0]
    is_wide = bool(lengths) and max(lengths) > _WIDE_SPAN * min(lengths)
    return PlotAxes(
        linear_axis([dot.x for dot in dots], from_zero=False, whole=price == SERVERS, most=8),
        log_axis(lengths) if is_wide else linear_axis(lengths),
        msg("cost") if price == COST else msg("nodes"),
        msg("downtime min/year, log scale") if is_wide else msg("downtime min/year"),
    )


def summary(point: SweepPoint) -> Message:
    minutes = point.value(DOWNTIME)
    shown = minutes_text(minutes) if isinstance(minutes, int | float) else msg("unknown downtime")
    return msg("{variant}: {minutes} per year", variant=point_name(point), minutes=shown)


def point_name(point: SweepPoint) -> Message:
    """Describe a configuration: node counts, witness and the number of non-voting nodes."""
    silent = len(point.silent)
    witness = WITNESS_PLACE[point.shape.witness]
    shape = " ".join(filter(None, (point.shape.label, _product_label(point))))
    if not silent:
        return msg("{shape}, witness: {witness}", shape=shape, witness=witness)
    votes = msg_n("{n} non-voting node", "{n} non-voting nodes", silent)
    return msg("{shape}, witness: {witness}, {votes}", shape=shape, witness=witness, votes=votes)


def _product_label(point: SweepPoint) -> str:
    return product_named(point.shape.storage).label if point.shape.storage else ""


def _sort_key(sweep: Sweep, at: int) -> tuple[float, float]:
    point = sweep.points[at]
    values = (point.value(DOWNTIME), point.value(sweep.price))
    minutes, price = (float(value) if isinstance(value, int | float) else float("inf") for value in values)
    return minutes, price


def _row(context: AppContext, sweep: Sweep, at: int, *, in_front: bool) -> FactRow:
    point, key = sweep.points[at], str(at)
    front = context.text(msg("Pareto-optimal for downtime and cost."))
    name = FactCell(point.shape.label, key=key)
    if in_front:
        name = FactCell(point.shape.label, Role.PRIMARY, bold=True, background=Role.PRIMARY, hint=front, key=key)
    witness = context.text(WITNESS_PLACE[point.shape.witness])
    cells = [
        name,
        *([FactCell(_product_label(point), hint=_product_label(point))] if varies_storage(sweep) else []),
        FactCell(witness, Role.DIM, hint=witness, wraps=True),
        _votes_cell(context, point),
        _number(context, point, sweep.price),
        _number(context, point, DOWNTIME),
    ]
    for measure in _OUTCOMES:
        cell = point.figure(measure).cells[0]
        why = context.text(cell.reason)
        cells.append(
            outcome_cell(context, cell, key) if isinstance(cell.value, str) else FactCell("–", Role.FAINT, hint=why)
        )
    role = Role.FAILED if point.errors else Role.DIM
    cells.append(FactCell(str(point.errors), role, right=True))
    return FactRow(tuple(cells), key)


def _votes_cell(context: AppContext, point: SweepPoint) -> FactCell:
    """Return the number of non-voting nodes at the primary and secondary sites."""
    shape = point.shape
    if not point.silent:
        return FactCell("–", Role.DIM)
    hint = msg("Non-voting: {nodes}", nodes=point.silent)
    return FactCell(f"{shape.silent_primary}+{shape.silent_secondary}", Role.DIM, hint=context.text(hint))


def _number(context: AppContext, point: SweepPoint, measure: str) -> FactCell:
    cell = point.figure(measure).cells[0]
    hint = context.text(cell.reason)
    if not isinstance(cell.value, int | float):
        return FactCell("–", Role.FAINT, right=True, hint=hint)
    if measure == DOWNTIME:
        return FactCell(context.text(minutes_text(cell.value)), right=True, hint=hint)
    return FactCell(context.text(msg("{value}", value=Decimal(cell.value, 0))), right=True, hint=hint)
