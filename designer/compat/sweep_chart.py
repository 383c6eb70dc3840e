"""The points and labels of the window's former chart of a sweep."""

from collections.abc import Callable, Sequence

from designer.base.record import record
from designer.base.texts import Message, msg, msg_n
from designer.comparison.compare import figures
from designer.comparison.criteria import ESTIMATED_COST
from designer.comparison.trade_off import COST, DOWNTIME, SERVERS
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList
from designer.model.project_data.reliability import TypedReliability
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import Shape


@record
class VariantPoint:
    """A project variant to plot among the points of a sweep; missing values are None."""

    design: str
    label: str
    minutes: float | None
    cost: float | None
    servers: float | None
    estimated_cost: float | None = None

    def price(self, measure: str) -> float | None:
        """Return the cost or the server count, as ``measure`` selects."""
        return {COST: self.cost, ESTIMATED_COST: self.estimated_cost}.get(measure, self.servers)


def variant_points(
    designs: Sequence[Design], typed: TypedReliability, prices: PriceList = NO_PRICES
) -> tuple[VariantPoint, ...]:
    points = []
    for design in designs:
        criteria = figures(design, (DOWNTIME, COST, SERVERS, ESTIMATED_COST), typed, prices)
        points.append(VariantPoint(design.id, design.label, *(criterion.cells[0].weight for criterion in criteria)))
    return tuple(points)


def shape_label(shape: Shape, silent: tuple[str, ...]) -> Message | str:
    """Return the label of a configuration: node counts, witness, and the nodes without a vote."""
    named = _WITNESS_LABELS[shape.witness](shape.label)
    if not silent:
        return named
    return msg_n(
        "{label}, no vote for {nodes}", "{label}, no votes for {nodes}", len(silent), label=named, nodes=silent
    )


_WITNESS_LABELS: dict[WitnessPlace, Callable[[str], Message | str]] = {
    WitnessPlace.NONE: lambda label: label,
    WitnessPlace.THIRD: lambda label: msg("{label} with FSW", label=label),
    WitnessPlace.PRIMARY: lambda label: msg("{label}, FSW at the primary site", label=label),
    WitnessPlace.SECONDARY: lambda label: msg("{label}, FSW at the secondary site", label=label),
    WitnessPlace.DISK: lambda label: msg("{label} with disk witness", label=label),
    WitnessPlace.CLOUD: lambda label: msg("{label} with cloud witness", label=label),
}
