"""The films of Hyper-V Replica and of a single site."""

import re

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.overlays.overlay import condition_at
from designer.engine.run import run
from designer.film.next_action import next_action
from designer.model.scenario import Movement, MovementKind
from tests.support.film_beats import beats_of, narrated_phases
from tests.support.unstretched import PLANNED, replicated, script, single_site


def titles(design, *events):
    return [ENGLISH.render(beat.title) for beat in beats_of(design, run(design, script(*events)))]


@pytest.mark.every_case
@pytest.mark.parametrize("vms", [20, 60])
def test_a_planned_failover_has_one_beat_for_each_stage(vms):
    narrated = titles(replicated(vms=vms), PLANNED)[1:]

    assert [re.split(" on | after ", title)[0] for title in narrated] == [
        f"A planned move of {vms} VMs to the secondary site begins",
        f"The last of {vms} VMs shuts down",
        f"Replication of {vms} VMs now runs in the opposite direction",
        f"The last of {vms} VMs starts from its copy",
        f"The last of {vms} VMs has started, but users cannot reach it yet",
        f"{vms} VMs run again",
        "All VMs are running at the secondary site",
    ]


@pytest.mark.every_case
def test_the_loss_of_the_primary_is_narrated_in_phases_and_ends_with_the_data_lost():
    design = replicated(vms=60)
    timeline = run(design, script("site:site-p", "+failover@1800"))
    beats = beats_of(design, timeline)

    assert len(beats) == 10
    assert list(dict.fromkeys(narrated_phases(design, timeline))) == ["failure", "administrator", "start", "addresses"]
    assert "of changes are lost" in ENGLISH.render(beats[-1].detail)


def test_the_arrow_shows_a_backlog_that_grows_with_time():
    design = replicated(vms=4)
    design = design.evolve(vms=tuple(vm.evolve(disk_gib=2328) for vm in design.vms))  # 500 GB of changes a day
    timeline = run(design, script("link:link-lan"))
    arrows = [condition_at(design, timeline.at(hours * 3_600_000_000)).replica for hours in (2, 6)]

    assert [ENGLISH.render(arrow.note).split() for arrow in arrows] == [["42", "GB", "behind"], ["120", "GB", "behind"]]
    assert not any(arrow.is_flowing for arrow in arrows)


def test_the_administrator_fails_over_repairs_and_returns():
    design, scenario, labels = replicated(vms=2), script("site:site-p"), []
    while (action := next_action(design, scenario, run(design, scenario))) is not None:
        labels.append(ENGLISH.render(action.label))
        scenario = action.scenario

    assert labels == [
        "Fail over to the replicas",
        "Repair: Primary site",
        "Reverse replication",
        "Planned failback to the primary site",
    ]


@pytest.mark.parametrize(
    "events",
    [
        ("node:p1", "+node:p1@600", Movement(kind=MovementKind.FAILBACK)),
        ("node:p1+node:p2+witness",),
        ("site:site-p",),
        ("array:array-p",),
        (Movement(kind=MovementKind.LIVE, vm="vm-01", to="p2"),),
    ],
)
def test_a_single_site_never_mentions_another(events):
    design = single_site(vms=3)
    timeline = run(design, script(*events))
    said = [text for step in timeline.steps for text in (step.text, step.why, step.otherwise)]
    said += [text for beat in beats_of(design, timeline) for text in (beat.title, beat.detail) if text]

    assert not re.findall("other site|sites|replica|stretch|one side|site failure", " ".join(map(ENGLISH.render, said)))
