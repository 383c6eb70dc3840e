"""The criterion of cost: nothing until somebody enters a price, then the sum of what was entered."""

from designer.comparison.metrics import cost
from designer.model.prices import Price
from tests.support.designs import changed, sound
from tests.support.prices import prices_for


def test_cost_is_unknown_until_a_price_is_entered():
    assert cost(sound()).value is None


def test_cost_is_the_sum_of_what_was_entered_and_says_what_is_missing():
    found = cost(
        changed(sound(), "arrays", "array-s", model="Other"), prices_for(sound(), {"array": Price(once=50_000)})
    )

    assert found.value == 50_000
    assert "arrays 50,000" in str(found.reason)
    assert "There is no price yet for servers, Array S," in str(found.reason)
    assert found.weight is None
