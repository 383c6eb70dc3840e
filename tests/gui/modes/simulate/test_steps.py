"""The steps in the left column, held against the run together with the picture and the caption."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.base.texts import ENGLISH
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, bounds_of, texts_of
from designer.engine.kernel.state import ResourceStatus, VmCondition
from designer.film.lanes import VMS_LANE
from designer.model.project import Project
from designer.resilience.failover.dependencies import VM
from tests.support.designs import changed_all
from tests.support.ledger.stories import sequence
from tests.support.shipped import sample_project

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("This plugin does not support")]
LEFT, Key = Qt.MouseButton.LeftButton, Qt.Key
MIGRATION = "migrate vm-01 s1"
FORMER_WIDTH = 870
"""The most that the close-up had at 1366 x 768 while Status stood beside it."""
WORDS = {
    ResourceStatus.ONLINE: "Online",
    ResourceStatus.OFFLINE: "Offline",
    ResourceStatus.ONLINE_PENDING: "Coming online",
}


@pytest.fixture
def simulate(open_simulate):
    def opened(sample: str, *lines: str, design=None) -> SimulatePage:
        project = sample_project(sample)
        page = open_simulate(Project(designs=(design or project.design(project.recommended or project.designs[0].id),)))
        page.run_scenario(sequence(*lines))
        page.playback.to_start()
        QApplication.processEvents()
        return page

    return opened


def walk(page: SimulatePage) -> Iterator[int]:
    """Step up to the last step, with a second press that finishes each motion, and yield the number of steps."""
    for count in range(1, len(page.playback.film.beats) - 1):
        page.window().actions_set.trigger("simulate.step")
        page.window().actions_set.trigger("simulate.step")
        yield count


def drawn_states(page: SimulatePage) -> dict[str, set[str]]:
    """Return the words in the row of each resource of the close-up."""
    items = page.canvas.canvas.value.by_key
    return {
        key.removeprefix("resource:"): {text.text for text, _ in texts_of(item.marks)}
        for key, item in items.items()
        if key.startswith("resource:")
    }


def click(page: SimulatePage, item) -> None:
    lines = page.column.lines
    lines.scrollToItem(item)
    QTest.mouseClick(lines.viewport(), LEFT, pos=lines.visualItemRect(item).center())


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("sample", "story"),
    [
        ("article", (MIGRATION,)),
        ("active-active", (MIGRATION,)),
        ("storage-replica", (MIGRATION,)),
        ("s2d-campus", (MIGRATION,)),
        ("article", (MIGRATION, "fail link:link-replication@180")),
    ],
)
def test_list_picture_and_caption_agree_with_the_run_at_every_step(simulate, sample, story):
    page = simulate(sample, *story)
    film, lines, caption = page.playback.film, page.column.lines, page.view.film_screen.caption
    assert film.is_closeup
    told, cues = [], [page.playback.cue]

    for number in walk(page):
        beat = film.beats[number]
        told += beat.steps
        cues.append(page.playback.cue)
        state = film.timeline.state_after(len(told) - 1)

        (row,) = lines.selectedItems()
        assert row.text().split("\n") == [
            ENGLISH.render(text) for text in (beat.title, beat.time_text, beat.why) if text
        ]
        assert lines.viewport().rect().contains(lines.visualItemRect(row))
        assert lines.events_link.isVisible() == bool(beat.steps)
        assert not beat.steps or lines.visualItemRect(row).contains(lines.events_link.geometry())
        assert caption.title.text() == ENGLISH.render(beat.title)
        drawn, resources = drawn_states(page), state.group_of("vm-01").resources
        assert drawn
        statuses = {resource.kind: resource.status for resource in resources}
        for key, words in drawn.items():
            is_paused = key == VM and state.vm("vm-01").condition is VmCondition.PAUSED
            is_online = statuses[key] is ResourceStatus.ONLINE
            assert ("Paused" if is_paused and is_online else WORDS[statuses[key]]) in words, (number, key)

    assert told == list(range(len(film.timeline.steps)))
    page.playback.step_forward()
    assert page.playback.is_at_end
    for cue in reversed(cues):
        page.window().actions_set.trigger("simulate.back")
        assert page.playback.cue == cue


def test_the_articles_resources_stop_one_a_step_and_start_in_reverse_after_the_swap(simulate):
    page = simulate("article", MIGRATION)
    frames = []
    for _ in walk(page):
        offline = {key for key, words in drawn_states(page).items() if words.isdisjoint({"Online", "Paused"})}
        state = page.facts.timeline.state_after(page.playback.cue.step)
        frame = offline, state.pair("lun-01").writable
        if frame not in frames[-1:]:
            frames.append(frame)

    assert [len(offline) for offline, _ in frames] == [0, 1, 2, 3, 4, 4, 3, 2, 1, 0]
    assert [offline for offline, _ in frames] == [offline for offline, _ in reversed(frames)]
    assert [writable for _, writable in frames] == ["array-p"] * 5 + ["array-s"] * 5


def test_only_the_line_at_the_playhead_is_unfolded_and_clicks_and_keys_go_to_its_steps(simulate):
    page = simulate("article", "drain p1", "fail node:s1", "resume p1")
    playback, lines = page.playback, page.column.lines
    first, second, last = map(playback.film.script.beats_of, range(3))
    assert (lines.steps, lines.count(), lines.selectedItems()) == (first, 3 + len(first), [])

    click(page, lines.line_item(1))
    assert (lines.steps, lines.count()) == (second, 3 + len(second))
    click(page, lines.step_item(second[0]))
    assert playback.cue == playback.film.rest_cue(second[0])
    QTest.keyClick(lines, Key.Key_Up)
    assert (playback.cue.beat, lines.steps) == (first[-1], first)
    QTest.keyClick(lines, Key.Key_PageDown)
    assert lines.marked == 1
    QTest.keyClick(lines, Key.Key_End)
    assert (playback.is_at_end, lines.steps, lines.marked) == (True, last, 2)


def test_next_stops_on_a_step_without_events(simulate):
    page = simulate("article", "fail node:p1", "repair node:p1@28800")
    beats, lines = page.playback.film.beats, page.column.lines
    assert not all(beat.steps for beat in beats[1:-1])

    for number in walk(page):
        assert page.view.film_screen.caption.beat is beats[number]
        assert lines.selectedItems() == [lines.step_item(number)]


def test_the_link_opens_the_events_of_the_step_until_the_filter_is_cleared(simulate):
    page = simulate("article", MIGRATION)
    playback, panel = page.playback, page.view.panel
    beats, table = playback.film.beats, panel.events.table
    playback.go_to_beat(7)

    QTest.mouseClick(page.column.lines.events_link, LEFT)
    assert playback.cue == playback.film.rest_cue(7)
    assert panel.card.what.text() == ENGLISH.render(page.facts.timeline.steps[beats[7].steps[-1]].text)
    for number in (7, 8):
        assert [int(row.key) - 1 for row in table.facts.rows] == list(beats[number].steps)
        QTest.keyClick(table, Key.Key_Right)

    panel.events.filter.clear()
    playback.step_forward()
    assert table.facts.rowCount() == len(page.facts.timeline.steps)
    QTest.keyClick(panel.events.filter, Key.Key_Escape)
    assert (panel.isVisible(), page.window().focusWidget()) == (False, page.column.lines)


def test_a_single_migration_computes_no_outlook_until_status_is_asked_for(simulate, qtbot):
    page = simulate("article", MIGRATION)
    view = page.view
    page.playback.to_end()
    qtbot.wait(50)
    assert (view.status.isVisible(), view.lanes.isVisible(), view.outlooks.current) == (False, False, None)

    QTest.mouseClick(view.film_screen.status_link, LEFT)

    qtbot.waitUntil(lambda: view.outlooks.current is not None)
    assert (view.status.moves.isVisible(), view.status.faults.text()) == (True, "")


def test_the_pause_of_a_migration_is_a_sliver_of_the_bar(simulate):
    page = simulate("active-active", MIGRATION)
    timeline, marks = page.facts.timeline, page.view.scale_bar.scene().by_key["scale"].marks

    width, pause = (bounds_of([mark]).width for mark in marks if isinstance(mark, Path))

    assert page.view.scale_bar.isVisible()
    assert pause == pytest.approx(max(width * timeline.blackout_us / timeline.total_us, 3))


def test_a_scenario_keeps_status_and_its_outage_carries_its_length(simulate):
    page = simulate("three-variants", "fail node:p1", "wait 600")
    view, outages = page.view, page.facts.timeline.ended_outages

    (part,) = (part for part in view.lanes.lanes[VMS_LANE] if part.role is Role.FAILED)

    assert (view.status.isVisible(), view.lanes.isVisible(), view.scale_bar.isVisible()) == (True, True, False)
    assert part.brief == duration_text(max(outage.length_us for outage in outages))
    assert ENGLISH.render(part.brief) in ENGLISH.render(part.text)


def test_the_speed_is_chosen_in_the_player(simulate):
    page = simulate("article", MIGRATION)
    button = page.view.transport.speed

    next(entry for entry in button.menu().actions() if entry.text() == "4×").trigger()

    assert (page.playback.speed, button.text()) == (4, "4×")


@pytest.mark.every_case
@pytest.mark.parametrize("name", [None, "Offenbach Ausweichrechenzentrum Süd, 2OG", "X" * 40])
def test_the_close_up_has_the_whole_width_and_no_step_is_cut(simulate, name):
    design = sample_project("article").design("two-plus-one")
    for collection in ("sites", "nodes", "arrays", "vms", "luns") if name else ():
        design = changed_all(design, collection, name=name)
    page = simulate("article", MIGRATION, design=design)
    lines = page.column.lines

    for _ in walk(page):
        QApplication.processEvents()
        assert page.playback.film.bounds.width * page.canvas.current_scale >= 1.2 * FORMER_WIDTH
        assert lines.viewport().rect().contains(lines.visualItemRect(lines.currentItem()))
