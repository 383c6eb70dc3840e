"""The film of the failure of a switch or route."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import DEFAULT_OPTIONS, PictureOptions
from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.film.beat import Cue
from designer.film.captions.topics import FilmPhase
from designer.film.film import Film
from designer.film.overview import FilmOverview
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import ACTIVECLUSTER
from tests.support.cabled_designs import cabled, on_one_switch
from tests.support.film_beats import beats_of, narrated_phases
from tests.support.pictures import RULER, sample_designs, words_of

DESIGN = cabled(2, ACTIVECLUSTER)
FAILURE = Scenario(id="switch", name="Switch", actions=(Action(kind=ActionKind.FAIL, target="switch:switch-p-a"),))


def first_detail(design):
    return ENGLISH.render(beats_of(design, run(design, FAILURE))[1].detail)


def test_the_captions_show_the_detour_and_who_depended_on_the_switch():
    design = on_one_switch(DESIGN, "p2")
    titles = [str(beat.title) for beat in beats_of(design, run(design, FAILURE))]

    assert first_detail(DESIGN) == "Traffic moves to Switch P-B and LAN B."
    assert [title for title in titles if "hear nothing from P2" in title]


def test_the_closing_caption_still_shows_where_the_traffic_has_gone():
    detail = ending_of(DESIGN, run(DESIGN, FAILURE))[1]
    assert ENGLISH.render(detail) == "No VM was interrupted. Switch P-A is down. Traffic moves to Switch P-B and LAN B."


def test_the_frame_marks_the_switch_and_cuts_only_its_route():
    overview = FilmOverview(DESIGN, run(DESIGN, FAILURE), RULER, ENGLISH, options=DEFAULT_OPTIONS)
    frame = overview.frame(Cue(1, 0, 0))
    assert {"Switch P-A · down", "LAN A · cut"} <= set(words_of(frame))
    assert not frame.by_key["link-lan-b"].is_alarming
    assert overview.bounds.contains(frame.by_key["switch-p-a"].bounds)


def film_of(target):
    scenario = FAILURE.evolve(actions=(Action(kind=ActionKind.FAIL, target=target),))
    return Film(DESIGN, run(DESIGN, scenario), RULER, ENGLISH)


def dots(scene, key):
    item = scene.by_key.get(f"traffic:{key}")
    return 0 if item is None else item.marks[-1].curve.verbs.count("M")


@pytest.mark.parametrize("target", ["switch:switch-p-a", "link:link-lan"])
def test_the_traffic_moves_to_the_other_route_without_an_interruption(target):
    film = film_of(target)
    before, after = (film.frame(film.step_cue(step), reduced_motion=True) for step in (-1, 0))

    assert dots(before, "link-lan") > 0 == dots(after, "link-lan")
    assert dots(after, "link-lan-b") == pytest.approx(2 * dots(before, "link-lan-b"), abs=1)
    assert "LAN B." in ENGLISH.render(film.beats[1].detail)
    assert set(narrated_phases(DESIGN, film.timeline)) == {FilmPhase.FAILURE}
    assert film.bounds.contains(after.bounds)


def test_the_traffic_of_a_node_moves_to_its_other_port_and_keeps_flowing():
    film = film_of("switch:switch-p-a").for_slide()
    before, after, later = (film.frame(film.cue_at(seconds)) for seconds in (0.0, 3.0, 3.2))

    assert dots(before, "switch-p-a:cable:0") > 0 == dots(after, "switch-p-a:cable:0")
    assert dots(after, "switch-p-b:cable:0") > dots(before, "switch-p-b:cable:0")
    assert after.by_key["traffic:switch-p-b:cable:0"] != later.by_key["traffic:switch-p-b:cable:0"]


def test_a_cut_of_all_routes_stays_in_the_overview():
    film = film_of("link:link-lan+link:link-lan-b")
    keys = film.frame(film.step_cue(0)).by_key

    assert "array-p" in keys
    assert "switch-p-b" not in keys


@pytest.mark.slow
@pytest.mark.parametrize("least_text", [17, 12, 22])
def test_no_label_covers_a_node_after_both_switches_of_a_site_fail(least_text):
    design = sample_designs()["active-active-four-plus-two"]
    both = Action(kind=ActionKind.FAIL, target="switch:switch-p-a+switch:switch-p-b")
    timeline = run(design, FAILURE.evolve(actions=(both,)))
    overview = FilmOverview(design, timeline, RULER, ENGLISH, options=PictureOptions(least_text=least_text))

    frame = overview.frame(Cue(1, len(timeline.steps) - 1, timeline.steps[-1].time_us))

    nodes = [frame.by_key[node_id].outline.bounds() for node_id in design.node_ids]
    assert "4 partitions · no quorum" in words_of(frame)
    assert [item.key for item in frame.upper if any(map(item.outline.bounds().overlaps, nodes))] == []
