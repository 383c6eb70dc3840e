"""The arrow and the captions while two clusters replicate from the standby site, and on the return."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.overlays.overlay import condition_at
from tests.support.film_beats import beats_of
from tests.support.operating import played
from tests.support.unstretched import replicated

DESIGN = replicated(2, 2, vms=2)
DISASTER = ("fail site:site-p", "failover", "repair site:site-p")

pytestmark = pytest.mark.every_case


@pytest.mark.parametrize(
    ("lines", "is_reversed", "is_sending", "note"),
    [
        (("planned-failover", "wait 60"), True, True, ""),
        (("planned-failover", "planned-failover"), False, True, ""),
        (("planned-failover", "shutdown site-p", "wait 3600"), True, False, "behind"),
        (("planned-failover", "fail site:site-s", "failover"), True, False, "lost"),
        (DISASTER, False, False, "lost"),
        ((*DISASTER, "reverse", "fail link:link-lan@60"), True, False, "initial replication"),
        ((*DISASTER, "reverse"), True, True, ""),
        ((*DISASTER, "reverse", "planned-failover"), False, True, ""),
    ],
)
def test_the_arrow_has_the_direction_and_the_state_of_replication(lines, is_reversed, is_sending, note):
    timeline = played(DESIGN, *lines)
    shown = condition_at(DESIGN, timeline.at(timeline.total_us))
    arrow = shown.replica

    assert (arrow.is_reversed, arrow.is_sending and arrow.is_flowing) == (is_reversed, is_sending)
    assert ENGLISH.render(arrow.note).endswith(note) if note else arrow.note is None
    assert shown.replica_back is None


def test_the_captions_name_the_nodes_on_which_the_replicas_boot():
    beats = beats_of(DESIGN, played(DESIGN, "planned-failover", "planned-failover"))
    titles = [ENGLISH.render(beat.title) for beat in beats]

    assert [title for title in titles if "copies on" in title] == [
        "2 VMs start from their copies on S1 and S2",
        "2 VMs start from their copies on P1 and P2",
    ]
