"""Let an estimate follow the known prices of its kind (docs/model/costs.md#known-prices).

A part's *rated* amount is what the rates alone give for it. The known prices of a kind, ordered by their rated amounts,
are joined by straight lines. If arrays rated at 50,000 and 70,000 are quoted at 30,000 and 40,000, one that is rated at
60,000 is estimated at 35,000. Purchase and yearly cost each have their own line.

Servers with and without pool drives are *siblings*, as are arrays with and without active-active replication. Each has
its own lines, and uses its sibling's line for a column in which it has no known price.

The rates take a link to be rented. One that is quoted with a purchase and a yearly 0 is *bought*, and such links have a
line of their own, on which they are rated as fibre and optics. Other links follow it in place of their rent.

A known price is a typed one, or that of a row of the firm's price list. ``price_ceilings`` has the last word.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from msgspec import Struct

from designer.costs.estimates import KINDS_WITH_SUPPORT, EstimateKind, PriceEstimate, plain_estimate, support_for
from designer.costs.part_sizes import is_no_larger, is_richer_sibling
from designer.costs.parts import FIBRE
from designer.costs.price_ceilings import PriceCeiling, PriceCeilings
from designer.costs.rates import Rates
from designer.costs.specifications import CircuitSpec, product_word, specification_of
from designer.model.prices import Price, PriceColumn
from designer.model.project_data.part_kinds import spelled_kind
from designer.model.requirements import USUAL_DISTANCE_KM


class _KnownPrice(Struct, frozen=True):
    """One known cell. ``rated`` and ``amount`` are in the project's currency."""

    part_kind: str
    rated: float
    amount: float


class KnownPrices:
    """Estimates in a currency of which one euro buys ``per_euro``. ``plain`` is always the part's plain estimate.

    The ``prices`` are by part kind. They are added to those of the ``base``, since a long list is read only once.
    """

    def __init__(
        self,
        prices: Iterable[tuple[str, Price]],
        rates: Rates,
        per_euro: float,
        years: int,
        *,
        base: KnownPrices | None = None,
    ) -> None:
        self._rates = rates
        self._per_euro = per_euro
        self._years = years
        self._known: dict[tuple[EstimateKind, bool, PriceColumn], list[_KnownPrice]] = {}
        self._ceilings: dict[EstimateKind, list[PriceCeiling]] = {}
        self._bought_links: list[_KnownPrice] = []
        if base is not None:
            known, ceilings, bought_links = base._known, base._ceilings, base._bought_links  # noqa: SLF001 - of the same class
            self._known = {key: list(cells) for key, cells in known.items()}
            self._ceilings = {kind: list(of_kind) for kind, of_kind in ceilings.items()}
            self._bought_links = list(bought_links)
        for part_kind, price in prices:
            plain = plain_estimate(part_kind, rates)
            # A free part says nothing about the others.
            if plain is not None and (price.once or price.yearly):
                self._add(part_kind, plain, price)

    def estimate(self, part_kind: str, plain: PriceEstimate, own_price: Price) -> PriceEstimate:
        """Estimate both cells. The empty one may follow the other, which is the part's ``own_price``."""
        ceilings = self._ceilings_for(part_kind, plain)
        # A typed rent, even one of 0, says that nothing is bought.
        bought_links = self._followed_links(part_kind) if own_price.yearly is None else []
        if bought_links:
            once = _estimated(part_kind, self._as_fibre(part_kind).once * self._per_euro, bought_links)
            return ceilings.capped_total(PriceEstimate(plain.kind, once), own_price)

        purchases, yearly_costs = self._followed(part_kind, plain.kind)
        once = ceilings.capped_purchase(_estimated(part_kind, plain.once * self._per_euro, purchases))
        if yearly_costs:
            yearly = _estimated(part_kind, plain.yearly * self._per_euro, yearly_costs)
        else:
            yearly = self._yearly_for(plain, once if own_price.once is None else own_price.once)
        return ceilings.capped_total(PriceEstimate(plain.kind, once, ceilings.capped_yearly(yearly)), own_price)

    def least_estimate(self, part_kind: str, plain: PriceEstimate) -> PriceEstimate:
        """Return a lower bound for the estimate of any such part that is rated at ``plain`` or more."""
        if plain.kind is EstimateKind.CIRCUITS and self._bought_links:
            return PriceEstimate(plain.kind)  # it may have no rent, and a rented one has no purchase
        capped_once, capped_yearly = self._ceilings_for(part_kind, plain).lowest_cells()
        purchases, yearly_costs = self._followed(part_kind, plain.kind)
        once = min(_lowest_from(plain.once * self._per_euro, purchases), capped_once)
        if yearly_costs:
            yearly = _lowest_from(plain.yearly * self._per_euro, yearly_costs)
        else:
            yearly = self._yearly_for(plain, once)
        return PriceEstimate(plain.kind, once, min(yearly, capped_yearly))

    def has_price_like(self, part_kind: str, kind: EstimateKind) -> bool:
        return any(self._followed(part_kind, kind))

    def nearest_kind(self, part_kind: str, plain: PriceEstimate) -> str | None:
        """Return the kind of part whose known price is nearest to this one on its line; None if it follows none."""
        purchases, yearly_costs = self._followed(part_kind, plain.kind)
        if bought_links := self._followed_links(part_kind):
            purchases = bought_links
            plain = self._as_fibre(part_kind)
        rated = (plain.once if purchases else plain.yearly) * self._per_euro
        nearest = min(purchases or yearly_costs, key=lambda known: abs(known.rated - rated), default=None)
        return nearest.part_kind if nearest else None

    def has_own_purchase(self, part_kind: str, kind: EstimateKind) -> bool:
        """Whether a purchase of the part's kind is known, and not only one of its sibling."""
        return (kind, is_richer_sibling(part_kind), PriceColumn.ONCE) in self._known

    def _add(self, part_kind: str, plain: PriceEstimate, price: Price) -> None:
        self._ceilings.setdefault(plain.kind, []).append(PriceCeiling(part_kind, plain, price))
        if plain.kind is EstimateKind.CIRCUITS and price.once and price.yearly == 0:
            as_fibre = self._as_fibre(part_kind)
            self._ceilings.setdefault(EstimateKind.FIBRE, []).append(PriceCeiling(part_kind, as_fibre, price))
            if as_fibre.once:
                self._bought_links.append(_KnownPrice(part_kind, as_fibre.once * self._per_euro, price.once))
        for column in PriceColumn:
            amount = price.cell(column)
            rated = plain.cell(column) * self._per_euro
            if amount is None or not rated:  # a circuit's set-up fee, for example, has no rate
                continue
            # Support that a purchase includes is known support.
            if amount or (price.once and plain.kind in KINDS_WITH_SUPPORT):
                key = plain.kind, is_richer_sibling(part_kind), column
                self._known.setdefault(key, []).append(_KnownPrice(part_kind, rated, amount))

    def _ceilings_for(self, part_kind: str, plain: PriceEstimate) -> PriceCeilings:
        return PriceCeilings(self._ceilings.get(plain.kind, ()), part_kind, plain, self._years)

    def _followed_links(self, part_kind: str) -> list[_KnownPrice]:
        """Return the bought links that are at least as long as this one, unless one for its purpose is rented."""
        if not self._bought_links or not isinstance(specification_of(part_kind), CircuitSpec):
            return []
        _, rents = self._followed(part_kind, EstimateKind.CIRCUITS)
        if any(product_word(rent.part_kind) == product_word(part_kind) for rent in rents):
            return []
        return [link for link in self._bought_links if _length_km(link.part_kind) >= _length_km(part_kind)]

    def _as_fibre(self, circuit_kind: str) -> PriceEstimate:
        plain = plain_estimate(spelled_kind(FIBRE, circuit_kind), self._rates)
        assert plain is not None
        return plain

    def _followed(self, part_kind: str, kind: EstimateKind) -> tuple[list[_KnownPrice], list[_KnownPrice]]:
        """Return the known purchases and yearly costs that the part's estimate follows.

        Each column falls back to the sibling by itself, so that typing the estimated purchase changes no total.
        """
        is_richer = is_richer_sibling(part_kind)

        def followed(column: PriceColumn) -> list[_KnownPrice]:
            return self._known.get((kind, is_richer, column)) or self._known.get((kind, not is_richer, column), [])

        return followed(PriceColumn.ONCE), followed(PriceColumn.YEARLY)

    def _yearly_for(self, plain: PriceEstimate, purchase: float) -> float:
        """Return the rated yearly cost, with the support for this purchase in place of that for the rated one."""
        if plain.kind not in KINDS_WITH_SUPPORT or not plain.yearly:
            return plain.yearly * self._per_euro
        running_cost = plain.yearly - support_for(self._rates, plain.once)
        return running_cost * self._per_euro + support_for(self._rates, purchase)


def _estimated(part_kind: str, rated: float, known: Sequence[_KnownPrice]) -> float:
    amount = _on_line(rated, known)
    for price in known:
        if price.amount > amount and price.rated <= rated and is_no_larger(price.part_kind, part_kind):
            amount = price.amount
    return amount


def _lowest_from(rated: float, known: Sequence[_KnownPrice]) -> float:
    larger = [price.amount for price in known if price.rated >= rated]
    return min([_on_line(rated, known), *larger])


def _on_line(rated: float, known: Sequence[_KnownPrice]) -> float:
    if not known:
        return rated
    by_rated = defaultdict[float, list[float]](list)
    for price in known:
        by_rated[price.rated].append(price.amount)

    # The line starts at zero, so a part below the smallest known one is in proportion to it.
    lower_rated = lower_amount = 0.0
    for upper_rated, amounts in sorted(by_rated.items()):
        upper_amount = sum(amounts) / len(amounts)
        if rated <= upper_rated:
            share = (rated - lower_rated) / (upper_rated - lower_rated)
            return lower_amount + share * (upper_amount - lower_amount)
        lower_rated = upper_rated
        lower_amount = upper_amount

    # A discount may not extend to a larger part, but a surcharge is taken to.
    with_extra = lower_amount + rated - lower_rated
    in_proportion = lower_amount * rated / lower_rated
    return max(with_extra, in_proportion)


def _length_km(circuit_kind: str) -> int:
    circuit = specification_of(circuit_kind)
    assert isinstance(circuit, CircuitSpec)
    return circuit.distance_km or USUAL_DISTANCE_KM
