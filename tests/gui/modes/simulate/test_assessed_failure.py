"""The scenario that a card or a risk plays."""

from designer.app.modes.simulate.scenarios.assessed_failure import assessed_failure
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built


def test_a_card_plays_the_ending_that_stops_the_vms() -> None:
    design = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=1))
    played = {"link:link-lan": "link:link-lan+race:site-s", "node:p1": "node:p1", "node:deleted": "node:deleted"}

    for target, expected in played.items():
        assert [action.target for action in assessed_failure(design, target).actions] == [expected]
