"""Where Next stops, the caption is true of the state that is shown, and a cause comes before its effect."""

from designer.engine.kernel.guest_status import GuestStatus
from designer.engine.status.run_status import status_of
from designer.resilience.evaluation.vote_texts import quorum_text
from tests.support.film_beats import beats_of
from tests.support.ledger.designs import design_named
from tests.support.operating import played
from tests.support.shipped import sample_project
from tests.support.unstretched import replicated


def stops(design, *lines):
    """Return the beats of the last action, each with the state at which Next stops."""
    timeline = played(design, *lines)
    beats = [beat for beat in beats_of(design, timeline)[1:-1] if beat.steps.stop > timeline.actions[-1].steps.start]
    return [(beat, timeline.state_after(beat.steps.stop - 1)) for beat in beats]


def test_vms_that_fail_over_one_after_another_are_not_all_said_to_be_in_one_stage():
    design = replicated(vms=20)
    stages = {
        "shuts down": GuestStatus.DOWN,
        "starts from": GuestStatus.STARTING,
        "cannot reach": GuestStatus.UNREACHABLE,
    }
    narrated = stops(design, "planned-failover")

    for words, status in stages.items():
        ((beat, state),) = (stop for stop in narrated if words in stop[0].title.text)
        shown = [own for _, own in status_of(design, state).not_running]
        assert 0 < dict(beat.title.params)["n"] <= shown.count(status), words


def test_nodes_that_join_are_not_explained_by_the_votes_from_before_they_joined():
    design = design_named("active-active")

    beat, state = stops(design, "shutdown site-p", "start site-p@3600")[-1]

    assert state.quorums[0].total == 5
    assert beat.why is not None
    assert not beat.why.params
    assert "votes" in str(beat.why)


def test_an_array_is_switched_on_before_its_copies_are_current():
    design = design_named("active-active")

    titles = [str(beat.title) for beat, _ in stops(design, "shutdown site-p", "start site-p@3600")]

    array, copies, nodes = (
        next(place for place, title in enumerate(titles) if words in title) for words in ("Array P", "up to date", "P1")
    )
    assert array < copies < nodes


def test_copies_that_catch_up_while_their_node_joins_are_said_once_it_has_joined():
    design = design_named("storage-replica-1+1")

    narrated = stops(design, "shutdown s1", "start s1@60")

    ((_, state),) = (stop for stop in narrated if "up to date" in f"{stop[0].title} {stop[0].detail}")
    assert "s1" in state.quorums[0].active_members


def test_nodes_without_any_vote_are_not_said_to_have_at_most_none():
    design = sample_project("three-variants").design("two-plus-one")
    timeline = played(design, "fail witness", "fail site:site-p")
    count = next(step.count for step in reversed(timeline.steps) if step.count is not None)

    assert (count.gathered, count.winners) == (0, ())
    for text in (beats_of(design, timeline)[-2].detail, quorum_text(design, count)):
        assert "vote" in str(text)
        assert "0" not in str(text)
