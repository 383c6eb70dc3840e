"""A run in which I/O pauses ends with that pause, wherever it is shown."""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.film.captions.topics import FilmPhase
from designer.model.link import SanProtocol
from designer.model.scenario import Action, ActionKind, Scenario
from tests.support.film_beats import narrated_phases
from tests.support.plain_texts import plain
from tests.support.routes import between_sites


@pytest.mark.parametrize(
    ("product", "san", "target", "time"),
    [
        ("storage-replica", SanProtocol.ISCSI, "switch:switch-p-a", "15 s (an assumed figure)"),
        ("activecluster", SanProtocol.FC, "array:array-s", "30 s"),
    ],
)
def test_the_ending_names_the_pause(product, san, target, time):
    """The initiator's LinkDownTime is 15 s, and ActiveCluster arbitrates for 30 s."""
    design = between_sites(product, san=san)
    scenario = Scenario(id="fault", name="Fault", actions=(Action(kind=ActionKind.FAIL, target=target),))
    expected = f"Disk I/O paused for {time}."

    timeline = run(design, scenario)

    assert timeline.outcome is RunOutcome.UNAFFECTED
    assert plain(ending_of(design, timeline).detail).startswith(expected)
    assert FilmPhase.IO_PAUSE in narrated_phases(design, timeline)
