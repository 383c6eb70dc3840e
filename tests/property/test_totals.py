"""Whatever is priced and whatever is estimated, more parts never cost less."""

from hypothesis import assume, given
from hypothesis import strategies as st

from designer.costs.difference import cost_difference
from designer.costs.parts import parts_of
from designer.costs.total import total_of
from designer.model.prices import EditedRate, Price, PriceList, Rate
from tests.support.product_designs import offered_designs

AMOUNTS = st.none() | st.sampled_from([0, 1, 900, 25_000, 3_000_000])
RATES = st.lists(st.builds(EditedRate, rate=st.sampled_from(Rate), amount=st.sampled_from([0, 5, 80])), max_size=3)
OTHER_SIZES = ("server/Xeon/2x8/65536///", "server/Xeon/4x32/4194304///", "array/SAN/2/1024", "network-link/100/5")


@st.composite
def price_lists(draw, design):
    prices = PriceList(currency=draw(st.sampled_from([None, "EUR", "CZK"])), rates=tuple(draw(RATES)))
    for kind in sorted({*(part.kind for part in parts_of(design)), *OTHER_SIZES}):
        prices = prices.with_price(kind, Price(once=draw(AMOUNTS), yearly=draw(AMOUNTS)))
    return prices


@given(offered_designs(), st.data())
def test_a_variant_with_the_same_parts_and_one_more_never_costs_less(design, data):
    """A part that the client owns is not bought, so the design as it is has one part more."""
    lists = [name for name in ("nodes", "arrays", "switches", "network_links") if getattr(design, name)]
    name = data.draw(st.sampled_from(lists))
    first, *others = getattr(design, name)
    with_one_less = design.evolve(**{name: (first.evolve(owned=True), *others)})
    prices = data.draw(price_lists(design))
    more, fewer = total_of(design, prices), total_of(with_one_less, prices)
    difference = cost_difference(more, fewer)
    assume(difference.added)

    assert difference.omitted == ()
    assert round(more.amount - fewer.amount, 3) >= 0
    assert difference.amount >= 0
