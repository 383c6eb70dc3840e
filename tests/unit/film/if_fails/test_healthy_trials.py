"""The failures of the healthy design are played only as far as a question needs, and give the same answers."""

from concurrent.futures import CancelledError

import pytest

from designer.assessment.effects import FailureKind
from designer.engine.simulation import Simulation
from designer.film.if_fails import healthy_trials
from designer.film.if_fails.cards import outlook_cards
from designer.film.if_fails.outlook import Lookout
from designer.film.if_fails.trial import stops_at_least, try_failure, working_parts
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.ledger.designs import NAMES, design_named
from tests.support.ledger.stories import sequence

DRAIN = sequence("drain p1").sequence


@pytest.fixture(scope="module")
def design():
    return build(Blueprint(3, 3, vms=12, era=Era.W2025, witness=WitnessPlace.THIRD))


@pytest.mark.slow
def test_the_cards_after_a_drain_need_no_loss_of_a_site_in_the_healthy_design(design, monkeypatch):
    played_kinds = set()

    def noted_trial(simulation, loss, kind):
        played_kinds.add(kind)
        yield from try_failure(simulation, loss, kind)

    monkeypatch.setattr(healthy_trials, "try_failure", noted_trial)
    lookout = Lookout(design)

    outlook = lookout.after(DRAIN)
    outlook_cards(lookout, outlook)

    assert outlook.on_card(FailureKind.SITE).stopped
    assert FailureKind.SITE not in played_kinds
    assert lookout.designed == Lookout(design).designed
    assert FailureKind.SITE in played_kinds


@pytest.mark.slow
def test_a_trial_that_is_interrupted_is_played_again(design, monkeypatch):
    def interrupted_trial(*_):
        raise CancelledError

    lookout = Lookout(design)
    with monkeypatch.context() as patch:
        patch.setattr(Simulation, "play", interrupted_trial)
        with pytest.raises(CancelledError):
            lookout.after(())

    assert lookout.designed == Lookout(design).designed


@pytest.mark.every_case
@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("name", NAMES)
def test_the_first_steps_promise_no_more_than_the_whole_trial_gives(name):
    simulation = Simulation(design_named(name), checks_invariants=False)

    for loss, kind in working_parts(simulation):
        result, *_ = try_failure(simulation, loss, kind)

        assert not stops_at_least(simulation, loss, len(result.stopped) + 1, by_crash=False), loss
        if not (result.restarted or result.down_count):
            assert not stops_at_least(simulation, loss, 1, by_crash=True), loss
