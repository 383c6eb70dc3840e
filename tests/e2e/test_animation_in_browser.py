"""The exported HTML animation in headless Chromium."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from designer.drawing.graphics.ink import LIGHT
from designer.drawing.graphics.marks import texts_of
from designer.engine.simulation import Simulation
from designer.film.film import Film
from designer.model.scenario import Action, ActionKind
from designer.report.animation.export import animation
from tests.support.browser import CHROMIUM, DRIVER, END, HOME, LEFT, PAGE_DOWN, RIGHT, Browser, chromium
from tests.support.exported_films import migration_film

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not (CHROMIUM and DRIVER), reason="needs Chromium: apt-get install chromium chromium-driver"),
]

NAME = "</script><img src=x>"
TIME = "Number(scrubber.value)"
PAUSED = 'picture.getAttribute("aria-busy") === "false"'


@pytest.fixture(scope="module")
def film() -> Film:
    return migration_film(NAME)


@pytest.fixture(scope="module")
def page(film: Film, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("animation") / "film.html"
    path.write_bytes(animation(film, "html", LIGHT, title=f"</title>{NAME}"))
    return path


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with chromium() as started:
        yield started


def load(browser: Browser, page: Path, *, reduced_motion: bool = False) -> None:
    browser.open(page, reduced_motion=reduced_motion)
    browser.wait_for("picture.children.length > 0")


def end_ms(film: Film, beat: int) -> int:
    return round(1000 * (film.beats[beat].start_s + film.beats[beat].length_s))


def assert_at_end_of(browser: Browser, film: Film, beat: int, *, reduced_motion: bool = False) -> None:
    scene = film.for_slide().frame(
        film.cue_at(film.beats[beat].start_s + film.beats[beat].length_s - 1e-6), reduced_motion=reduced_motion
    )
    assert browser.value(TIME) == end_ms(film, beat)
    assert browser.value("headline.textContent") == film.translator.render(film.beats[beat].title)
    assert browser.value("[...picture.querySelectorAll('text')].map(text => text.textContent)") == [
        text.text for text, _ in texts_of(scene.marks)
    ]


def test_it_plays_and_pauses(browser: Browser, page: Path, film: Film) -> None:
    load(browser, page)
    opening = browser.value("picture.innerHTML")
    assert (browser.value(TIME), browser.value("play.textContent")) == (0, "Play")

    browser.click("#play")
    browser.wait_for(f"{TIME} > {end_ms(film, 1)}")
    assert browser.value("play.textContent") == "Pause"
    browser.press(" ")
    paused_at, clock = browser.value(f"[{TIME}, performance.now()]")
    browser.wait_for(f"performance.now() > {clock + 200}")

    assert browser.value(TIME) == paused_at
    assert browser.value("picture.innerHTML") != opening


def test_it_steps_by_beat(browser: Browser, page: Path, film: Film) -> None:
    load(browser, page)

    browser.click("#next")
    browser.wait_for(PAUSED)
    assert_at_end_of(browser, film, 1)
    browser.press(PAGE_DOWN)
    browser.wait_for(PAUSED)
    assert_at_end_of(browser, film, 2)
    browser.click("#previous")
    assert_at_end_of(browser, film, 1)
    browser.press(END)
    assert_at_end_of(browser, film, len(film.beats) - 1)
    browser.press(LEFT)
    assert_at_end_of(browser, film, len(film.beats) - 2)
    browser.press(HOME)
    assert browser.value(TIME) == 0


def test_a_second_click_finishes_a_step_at_once(browser: Browser, page: Path, film: Film) -> None:
    load(browser, page)

    was_moving = browser.value(f"(next.click(), !({PAUSED}) && (next.click(), true))")

    assert was_moving
    assert_at_end_of(browser, film, 1)


def test_it_scrubs(browser: Browser, page: Path, film: Film) -> None:
    load(browser, page)

    browser.click("#scrubber")

    time_s = browser.value(TIME) / 1000
    assert time_s == pytest.approx(film.length_s / 2, rel=0.02)
    beat = film.beats[film.cue_at(time_s - 0.0005).beat]
    assert browser.value("headline.textContent") == film.translator.render(beat.title)


def test_with_reduced_motion_a_step_is_a_cut(browser: Browser, page: Path, film: Film) -> None:
    load(browser, page, reduced_motion=True)

    for beat in range(1, len(film.beats)):
        browser.press(RIGHT)
        assert_at_end_of(browser, film, beat, reduced_motion=True)


def test_names_stay_text_and_nothing_is_requested(browser: Browser, page: Path, film: Film) -> None:
    load(browser, page, reduced_motion=True)
    captions, pictures = "", ""

    for _ in film.beats:
        captions += browser.value("caption.textContent")
        pictures += browser.value("picture.textContent")
        assert browser.value("document.querySelectorAll('img, image').length") == 0
        browser.press(RIGHT)

    assert NAME in captions
    assert "</script>" in pictures
    assert browser.value("document.title") == f"</title>{NAME}"
    assert browser.requests() == [page.as_uri()]
    assert browser.console() == []


def test_a_scenario_has_a_segment_for_each_action(browser: Browser, film: Film, tmp_path: Path) -> None:
    simulation = Simulation(film.design)
    simulation.play(Action(kind=ActionKind.WAIT, wait_ms=60_000), Action(kind=ActionKind.WAIT, wait_ms=7_200_000))
    scenario = Film(film.design, simulation.timeline(), film.ruler, film.translator)
    path = tmp_path / "scenario.html"
    path.write_bytes(animation(scenario, "html", LIGHT))
    load(browser, path)
    browser.click("#acts button:last-child")
    assert browser.value("[...acts.children].map(segment => segment.ariaCurrent)") == ["false", "true"]
    assert browser.value("headline.textContent") == "2 hours later"
