"""A stretched cluster with Storage Replica turns its pairs by itself, as Microsoft's guide to it says (S56)."""

import pytest

from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed_all, with_settings
from tests.support.scripts import fails, moves, ran, repairs, with_share
from tests.unit.engine.test_agreement import same_end


def stretched(
    *shape: int, era: Era = Era.W2019, mode: ReplicationMode = ReplicationMode.SYNC, **changes: object
) -> Design:
    design = with_share(*shape, era=era)
    design = changed_all(design, "luns", technology=ReplicationTechnology.STORAGE_REPLICA, mode=mode, **changes)
    return with_settings(design, "enabler", product=EnablerProduct.NONE)


def test_a_live_migration_turns_the_direction_of_a_plain_disk():
    timeline = ran(stretched(csv=False), moves())

    pair = timeline.end.pairs[0]
    assert timeline.outcome.value == "completed"
    assert (pair.writable, pair.state) == ("array-s", PairState.SYNCHRONIZED)
    assert "Cluster Enabler" not in " ".join(str(step.text) + str(step.why) for step in timeline.steps)


@pytest.mark.parametrize("event", ["array:array-p", "site:site-p"])
def test_the_cluster_takes_over_by_itself(event):
    assert row(stretched(), event).verdict.outcome is Outcome.T


def test_what_was_lost_catches_up_by_itself_when_it_is_back():
    timeline = ran(stretched(), None, fails("site:site-p"), repairs("site:site-p", 3_600_000))

    states = {(pair.writable, pair.state) for pair in timeline.end.pairs}
    assert states == {("array-s", PairState.SYNCHRONIZED)}


@pytest.mark.parametrize(("era", "outcome"), [(Era.W2016, "cancelled"), (Era.W2019, "completed")])
def test_an_asynchronous_disk_moves_with_its_group_since_2019(era, outcome):
    timeline = ran(stretched(era=era, mode=ReplicationMode.ASYNC), moves())

    assert timeline.outcome.value == outcome
    assert ("Set-SRPartnership" in str(timeline.steps[-1].text)) is (outcome == "cancelled")


@pytest.mark.slow
@pytest.mark.parametrize("shape", [(1, 1), (2, 1), (2, 2)])
@pytest.mark.parametrize("era", [Era.W2012R2, Era.W2016, Era.W2022])
@pytest.mark.parametrize("mode", ReplicationMode)
def test_judgement_and_run_agree(shape, era, mode):
    same_end(stretched(*shape, era=era, mode=mode))
