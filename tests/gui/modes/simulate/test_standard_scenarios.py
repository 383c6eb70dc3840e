"""The failures that the scenario list offers."""

from designer.app.modes.simulate.scenarios.standard_scenarios import standard_failures
from tests.support.networked import networked


def test_the_chosen_switch_can_fail() -> None:
    offers = {str(offer.title): offer for offer in standard_failures(networked(), {"switch": "switch-s-b"})}
    assert [action.target for action in offers["A switch"].scenario.actions] == ["switch:switch-s-b"]
