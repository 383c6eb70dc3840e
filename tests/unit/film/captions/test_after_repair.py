"""What a repair does not put right is said, and the action that the sentence asks for makes it go away."""

import pytest

from designer.engine.status.ending import ending_of
from tests.support.film_beats import beats_of
from tests.support.ledger.checker import findings_in
from tests.support.ledger.stories import written_story

LINK_BACK = "fail link:link-replication; wait 60; repair link:link-replication"
RESUME_ALL = "repair " + "+".join(f"pair:lun-0{number}" for number in range(1, 7))


def ending(design_name, actions):
    story = written_story(design_name, actions)
    return str(ending_of(story.design, story.play()).detail)


def titles(design_name, actions):
    story = written_story(design_name, actions)
    return " ".join(f"{beat.title} {beat.detail}" for beat in beats_of(story.design, story.play())[1:-1])


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("design", "story", "remedy", "words"),
    [
        ("article", LINK_BACK, RESUME_ALL, "until an administrator resumes it"),
        ("san", "fail node:p1; repair node:p1", "failback", "Automatic failback is off"),
        ("san", "vote p1 0; shutdown p1; start p1", "vote p1 1", "P1 has no vote"),
        ("iscsi", "fail array:array-p; repair array:array-p", "failback", "4 volumes stay at the other site"),
        (
            "hyper-v-replica",
            "fail site:site-p; failover; repair site:site-p",
            "reverse; planned-failover",
            "only with a planned failover",
        ),
    ],
)
def test_the_ending_names_what_waiting_does_not_mend_and_an_administrator_does(design, story, remedy, words):
    assert words in ending(design, story)
    assert words in ending(design, f"{story}; wait 86400")
    assert words not in ending(design, f"{story}; {remedy}")
    assert findings_in(written_story(design, story)) == []


@pytest.mark.slow
def test_only_replication_that_needs_an_administrator_is_said_to_stay_stopped():
    assert "6 volumes are still not copied" in titles("article", LINK_BACK)
    assert "still not copied" not in titles("article", "fail link:link-replication; wait 60")
    assert "still not copied" not in titles("storage-replica", LINK_BACK)


@pytest.mark.slow
def test_no_failback_is_asked_for_while_the_node_is_down_or_after_a_move_on_purpose():
    assert "failback" not in ending("san", "fail node:p1")
    assert "failback" not in ending("san", "migrate vm-01 p2")
