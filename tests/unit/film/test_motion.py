"""What moves while a presenter steps through a film, and where each step comes to rest."""

from functools import cache
from itertools import pairwise

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ruler import BundledRuler
from designer.engine.kernel.step_kind import StepKind
from designer.engine.status.run_status import status_of
from designer.film.film import Film
from tests.support.operating import played
from tests.support.shipped import sample_project

DISASTER = ("fail site:site-p", "wait 28800", "repair site:site-p", "failback")


@cache
def film_of(sample, design_id, *story):
    design = sample_project(sample).design(design_id)
    return Film(design, played(design, *story), BundledRuler(), ENGLISH)


def article():
    return film_of("article", "two-plus-one", "migrate vm-01 s1")


def beat_with(film, kind):
    return film.script.beat_of(next(index for index, step in enumerate(film.timeline.steps) if step.kind is kind))


def motion(film, number, count=20):
    beat = film.beats[number]
    return [film.frame(film.cue_at(beat.start_s + beat.length_s * (at + 0.5) / count)) for at in range(count)]


def centres(frames, key):
    return [frame.by_key[key].bounds.centre.x for frame in frames if key in frame.by_key]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sample", "design_id"),
    [
        ("article", "two-plus-one"),
        ("active-active", "two-plus-two"),
        ("storage-replica", "two-plus-two"),
        ("s2d-campus", "two-plus-two"),
    ],
)
def test_every_step_of_a_migration_has_ten_different_frames_without_its_clocks(sample, design_id):
    design = sample_project(sample).design(design_id)
    vm = next(vm for vm in design.vms if vm.node == "p1")
    film = film_of(sample, design_id, f"migrate {vm.id} s1")

    for number in range(1, len(film.beats) - 1):
        frames = motion(film, number, count=round(30 * film.beats[number].motion_s))
        pictures = {tuple(item for item in frame.items if item.key not in {"elapsed", "outage"}) for frame in frames}
        assert len(pictures) >= 10, film.beats[number].title


def test_a_step_plays_for_between_half_a_second_and_two():
    assert all(0.5 <= beat.motion_s <= 2 for beat in article().beats)


def test_the_settings_cross_the_link_after_the_last_pages_and_within_the_former_pause():
    film = article()
    last_pages, settings = beat_with(film, StepKind.FINAL_COPY), beat_with(film, StepKind.STATE_SENT)
    frames = motion(film, settings)
    source, target = (frames[0].by_key[node_id].bounds for node_id in ("p1", "s1"))

    assert settings == last_pages + 1
    assert film.beats[settings].duration_us == 300_000  # final_state_ms
    assert sum(source.right < x < target.x for x in centres(frames, "settings")) >= 10


def test_the_card_travels_from_node_to_node_and_leaves_its_outline_behind():
    film = article()
    number = beat_with(film, StepKind.OWNER_CHANGED)
    before, after = (film.frame(film.rest_cue(rest)).by_key for rest in (number - 1, number))
    way = centres(motion(film, number), "vm")

    assert before["p1"].bounds.contains(before["vm"].bounds)
    assert after["s1"].bounds.contains(after["vm"].bounds)
    assert ("s1:outline" in before, "p1:outline" in after) == (True, True)
    assert way == sorted(way)
    assert any(before["p1"].bounds.right < x < after["s1"].bounds.x for x in way)


def places_between_nodes(film, kind, vm_id):
    """Return in how many frames of the beat that moves the VM it is on no node."""
    owner_changes = (
        index
        for index, step in enumerate(film.timeline.steps)
        if step.kind is kind and step.state.vm(vm_id).node != film.timeline.start.vm(vm_id).node
    )
    frames = motion(film, film.script.beat_of(next(owner_changes)), count=60)
    cards = [frames[0].by_key[node.id].bounds for node in film.design.nodes]
    chips = (frame.by_key[vm_id].bounds.centre for frame in frames if vm_id in frame.by_key)
    return sum(not any(card.holds(centre) for card in cards) for centre in chips)


@pytest.mark.slow
def test_in_the_overview_a_migration_travels_and_a_restart_does_not():
    drain = film_of("article", "one-plus-one", "drain p1")
    failure = film_of("article", "one-plus-one", "fail node:p1")

    assert places_between_nodes(drain, StepKind.OWNER_CHANGED, "vm-01") >= 5
    assert places_between_nodes(failure, StepKind.OWNER_CHANGED, "vm-01") == 0


@pytest.mark.slow
def test_a_vm_travels_although_its_nodes_only_count_their_vms():
    film = film_of("active-active", "two-plus-two", "drain p1")
    vm_ids = {vm.id for vm in film.design.vms}
    frames = motion(film, beat_with(film, StepKind.OWNER_CHANGED))
    cards = [frames[0].by_key[node.id].bounds for node in film.design.nodes]

    chips = (item for frame in frames for item in frame.items if item.key in vm_ids)

    assert any(not any(card.holds(chip.bounds.centre) for card in cards) for chip in chips)


@pytest.mark.slow
def test_the_clock_never_runs_past_the_rest_of_a_step():
    film = film_of("three-variants", "two-plus-one", *DISASTER)
    times_us = []
    for number, beat in enumerate(film.beats[1:-1], start=1):
        times_us += [film.cue_at(beat.start_s + beat.length_s * share).time_us for share in (0.01, 0.5, 0.99)]
        times_us.append(film.rest_cue(number).time_us)

    assert all(earlier <= later for earlier, later in pairwise(times_us))


@pytest.mark.slow
def test_the_step_in_which_volumes_change_sides_rests_when_all_are_in_use_again():
    film = film_of("three-variants", "two-plus-one", *DISASTER)
    rest = film.rest_cue(beat_with(film, StepKind.VOLUME_RESUMED))

    status = status_of(film.design, film.timeline.state_after(rest.step))

    assert (status.running_count, len(status.unprotected)) == (10, 0)
