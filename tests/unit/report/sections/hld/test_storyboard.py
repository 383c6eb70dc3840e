"""The live migration of the high-level design."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.report.sections.migration import migration_section
from tests.support.documents import gather
from tests.support.shipped import sample_project

SECONDS = {"ms": 0.001, "s": 1, "min": 60}


def seconds_in(text):
    return [float(value) * SECONDS[unit] for value, unit in re.findall(r"([\d.]+)\s(ms|s|min)\b", str(text))]


def labels(frame):
    return [label.text for label, _ in texts_of(frame.scene.marks)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sample", "count", "first", "last", "storage"),
    [
        ("article", 6, ["writable", "replica"], ["replica", "writable"], "is switched to the other site"),
        ("active-active", 5, ["writable", "writable"], ["writable", "writable"], "only memory moves"),
        ("storage-replica", 5, ["writable", "replica"], ["writable", "replica"], "stays at the first site"),
        ("s2d-campus", 5, ["CSV-01"], ["CSV-01"], "only memory moves"),
    ],
)
def test_the_frames_follow_the_storage_and_their_times_add_up(sample, count, first, last, storage):
    project = sample_project(sample)
    evidence = gather(project, ENGLISH, BundledRuler(), design_id=project.main_design().id)

    lead, story, *_ = migration_section(evidence, briefly=True).blocks

    *_, total = seconds_in(lead.text)
    pause, longest_pause = (
        evidence.chosen.migration.blackout_us / 10**6,
        evidence.chosen.assessment.site_switch.downtime_s,
    )
    times = [(seconds_in(frame.time)[0], "VM paused" in labels(frame)) for frame in story.frames]
    assert [frame.number for frame in story.frames] == list(range(1, count + 1))
    assert sum(time for time, _ in times) == pytest.approx(total, rel=0.02)
    assert sum(time for time, is_paused in times if is_paused) == pytest.approx(pause, rel=0.02)
    assert pause <= longest_pause
    assert labels(story.frames[0])[-len(first) :] == first
    assert labels(story.frames[-1])[-len(last) :] == last
    assert storage in str(lead.text)
