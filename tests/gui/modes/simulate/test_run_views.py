"""The states and figures of a run."""

import pytest

from designer.app.modes.simulate.views.run_facts import RunFacts, votes_figure
from designer.base.texts import ENGLISH
from designer.model.array import PairState
from tests.support.estates import estate
from tests.support.scripts import fails, moves, ran, repairs, with_share
from tests.support.shipped import sample_project


def test_the_state_table_counts_the_votes():
    design = with_share()
    timeline = ran(design, None, fails("node:p1"))

    rows = {row.id: ENGLISH.render(row.detail) for row in RunFacts(design, timeline).objects(timeline.start)}

    assert rows["cluster"] == "5 of 5 votes held; 3 needed"  # four nodes and a witness
    assert rows["p1"].endswith(", 1 vote")


def test_replication_is_never_called_synchronized_over_a_dead_site():
    design = with_share()
    timeline = ran(design, None, fails("site:site-p"))
    facts = RunFacts(design, timeline)

    strips = [facts.figures(place, timeline.at_step(place)) for place in range(len(timeline.steps))]

    shown = {str(figure.value) for strip in strips for figure in strip if str(figure.name) == "replication"}
    assert "array down" in shown
    assert "Synchronized" not in shown


@pytest.mark.every_case
def test_pairs_are_counted_together_where_the_product_has_one_word_for_their_states():
    """The VMs restart one by one, so only some of the LUNs have been written to meanwhile."""
    design = sample_project("active-active").design("two-plus-two")
    timeline = ran(design, None, fails("site:site-p"))
    states = (timeline.at_step(place).state for place in range(len(timeline.steps)))
    both = {PairState.PARTITIONED, PairState.SUSPENDED}

    mixed = next(state for state in states if {pair.state for pair in state.pairs} == both)

    assert str(next(RunFacts(design, timeline).storage.figures(mixed)).value) == "Offline"


def test_the_outcome_follows_the_administrators_actions():
    """2+1 with a witness: two of four votes are no majority."""
    design, loss = with_share(2, 1), fails("site:site-p")
    rescue = (repairs("quorum:s1", 100), *(repairs(f"promote:{lun.id}/array-s", 200) for lun in design.luns))

    waiting, rescued = ran(design, None, loss), ran(design, None, loss, *rescue)

    assert str(votes_figure(waiting.end.quorum).value) == "no quorum"
    assert str(RunFacts(design, waiting).ending.title) == "All VMs are down"
    assert str(RunFacts(design, rescued).ending.title) == "The VMs are back after manual intervention"


def test_a_rate_that_compression_raises_says_so():
    design = estate("activecluster", (2, 2), 2)
    timeline = ran(design, moves())
    facts = RunFacts(design, timeline)

    strips = [facts.figures(place, timeline.at_step(place)) for place in range(len(timeline.steps))]

    assert any(str(figure.value).endswith("MiB/s, compressed") for strip in strips for figure in strip)
