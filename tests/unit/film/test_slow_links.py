"""A degraded link in the film: what it costs, how it is drawn, and the migrations that it makes too slow."""

import pytest

from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.drawing.graphics.marks import Group, Path, Text
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.kernel.state import Phase
from designer.engine.narration.lines import brief_text, lines_of
from designer.engine.narration.results import result_text
from designer.engine.run import run
from designer.engine.status.run_status import status_of
from designer.film.clocks import clock_readings
from designer.film.film import Film
from designer.film.lanes import vm_lane
from designer.model.link import LinkProtocol
from tests.support.designs import changed, changed_all
from tests.support.ledger.checker import findings_in
from tests.support.ledger.designs import design_named
from tests.support.ledger.stories import written_story
from tests.support.operating import sequence

pytestmark = pytest.mark.slow


def film_of(design, *lines):
    return Film(design, run(design, sequence(*lines)), BundledRuler(), ENGLISH)


def plain(text):
    return str(text).replace("\u00a0", " ")


def briefs(film):
    return [plain(brief_text(film.design, line)) for line in lines_of(film.design, film.timeline)]


def marks_in(marks):
    for mark in marks:
        yield from marks_in(mark.marks) if isinstance(mark, Group) else (mark,)


def texts_in(items):
    return [plain(mark.text) for item in items for mark in marks_in(item.marks) if isinstance(mark, Text)]


def all_that_is_said(film):
    """Return the results, captions, lanes and clocks, and the texts of the picture at the end of each beat."""
    said = [*briefs(film), *(result_text(film.design, result) for result in film.timeline.actions)]
    said += [part.text for part in (*vm_lane(film.timeline), *film.scale)]
    said += [step.text for step in film.timeline.steps]
    for number, beat in enumerate(film.beats):
        cue = film.rest_cue(number)
        _elapsed, downtime = clock_readings(film.timeline, cue.step, cue.time_us)
        said += [beat.title, beat.detail, beat.time_text, downtime.figure, *texts_in(film.frame(cue).items)]
    return " | ".join(map(plain, said))


@pytest.mark.parametrize(("protocol", "wait"), [(LinkProtocol.ISCSI, "6 ms"), (LinkProtocol.FC, "3 ms")])
def test_a_synchronous_write_waits_the_added_latency_once_for_each_round_trip(protocol, wait):
    design = changed_all(design_named("article"), "replication_links", protocol=protocol)

    film = film_of(design, "fail link:link-replication~latency=3")

    (cost,) = briefs(film)
    assert f"waits {wait} longer" in cost
    assert plain(film.beats[1].title) == cost
    assert f"{cost}." in map(plain, status_of(design, film.timeline.end).faults)
    assert cost in plain(film.beats[-1].detail)


@pytest.mark.parametrize(
    ("design", "fault", "words"),
    [
        ("s2d-campus", "link-lan~latency=50", "write now waits 50 ms longer"),
        ("iscsi", "link-lan~latency=50", "write now waits 50 ms longer"),
        ("article", "link-lan~loss=1", "Moving a VM"),
        ("article", "link-replication~latency=50", "too poor for replication"),
        ("storage-replica-async", "link-replication~latency=50", "further behind"),
        ("hyper-v-replica", "link-lan~loss=20", "replicas fall behind"),
    ],
)
def test_each_kind_of_storage_has_its_cost_and_the_repair_ends_it(design, fault, words):
    story = written_story(design, f"fail link:{fault}; wait 60; repair link:{fault.partition('~')[0]}")

    degradation, _, repair = briefs(film_of(story.design, *story.lines))

    assert words in degradation
    assert "no longer slow" in repair
    assert findings_in(story) == []


@pytest.mark.parametrize(
    ("design", "lines", "line_key"),
    [
        ("iscsi", ["fail link:link-lan~loss=0.1,latency=3"], "link-lan"),
        ("iscsi", ["fail link:link-lan~loss=0.1,latency=3", "wait 60"], "link-lan"),
        ("article", ["fail link:link-replication~loss=0.1,latency=3"], "link-replication"),
        ("article", ["fail link:link-lan~loss=0.1,latency=3", "migrate vm-02 s1"], "network"),
        ("hyper-v-replica", ["fail link:link-lan~loss=0.1,latency=3", "wait 60"], "link-lan"),
    ],
)
def test_a_degraded_link_has_a_pattern_and_a_label_of_its_own(design, lines, line_key):
    film = film_of(design_named(design), *lines)

    def dashes(beat):
        (line,) = (item for item in film.frame(film.rest_cue(beat)).items if item.key == line_key)
        return next(mark.stroke.dash for mark in line.marks if isinstance(mark, Path))

    assert dashes(1) != dashes(0)
    assert "+3 ms, 0.1 % loss" in " ".join(texts_in(film.frame(film.rest_cue(1)).items))


@pytest.mark.parametrize(
    "actions",
    [
        "fail link:link-lan~loss=1; migrate vm-01 s1",
        "migrate vm-01 s1; fail link:link-lan~loss=2,latency=50@20",
        "fail link:link-lan~loss=1; migrate vm-01 s1; wait 60",
        "fail link:link-lan~loss=1; migrate vm-01 s1; fail node:s1@5400",
        "fail link:link-lan~loss=1; migrate vm-01 s1; fail node:p1@5400",
    ],
)
def test_no_output_has_a_figure_for_the_pause_of_a_copy_that_does_not_converge(actions):
    """erp-db changes 600 MiB/s, and 1 % loss leaves it about 25 MiB/s."""
    story = written_story("iscsi", actions)
    film = film_of(story.design, *story.lines)
    (pause,) = (outage for outage in film.timeline.ended_outages if outage.vm == "vm-01")

    said = all_that_is_said(film)

    assert "not converge" in said
    assert f" {plain(duration_text(pause.length_us))}" not in said
    assert findings_in(story) == []


def test_a_copy_that_does_not_converge_on_a_healthy_link_is_compared_with_nothing():
    """600 MiB/s is five times what 1 Gbit/s carries."""
    design = design_named("article")
    busy = changed(design, "vms", "vm-01", dirty_mib_s=600.0, hot_set_mib=8192)

    assert film_of(design, "migrate vm-01 s1").comparison is not None
    assert film_of(busy, "migrate vm-01 s1").comparison is None


def test_a_pause_beyond_the_tolerance_of_tcp_keeps_its_figure_and_warns():
    """A rest of 3,000 MiB takes 27 s at 94 % of 1 Gbit/s."""
    design = changed(design_named("article"), "vms", "vm-01", dirty_mib_s=600.0, hot_set_mib=3000)

    film = film_of(design, "migrate vm-01 s1")

    (brief,) = briefs(film)
    assert "outage of" in brief
    assert "sessions drop" in brief
    assert any("lose their connections" in plain(beat.detail) for beat in film.beats)
    assert "sessions" not in briefs(film_of(design_named("article"), "migrate vm-01 s1"))[0]


def test_the_first_round_goes_on_after_the_link_has_degraded_in_it():
    film = film_of(design_named("iscsi"), "migrate vm-01 s1", "fail link:link-lan~latency=50@20")
    steps = film.timeline.steps
    slowdown = next(number for number, beat in enumerate(film.beats) if "in progress slows" in plain(beat.title))

    second_round = next(step for step in steps if step.phase is Phase.MEMORY and "Round 2" in plain(step.text))

    assert film.beats[slowdown + 1].time_us == second_round.time_us
