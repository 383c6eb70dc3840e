"""The film of a switch's failure."""

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import DEFAULT_OPTIONS
from designer.engine.run import run
from designer.film.beat import Cue
from designer.film.captions import caption_of
from designer.film.overview import Overview
from designer.film.topics import passages_of
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import ACTIVECLUSTER
from tests.support.cabled_designs import cabled, on_one_switch
from tests.support.pictures import RULER, words_of

DESIGN = cabled(2, ACTIVECLUSTER)
FAILURE = Scenario(id="switch", name="Switch", actions=(Action(kind=ActionKind.FAIL, target="switch:switch-p-a"),))


def first_detail(design):
    return ENGLISH.render(caption_of(design, passages_of(run(design, FAILURE))[0])[1])


def test_the_caption_tells_who_depended_on_the_switch():
    assert first_detail(DESIGN) == "Every node still has a cable to a working switch. Routes lost: LAN A."
    assert first_detail(on_one_switch(DESIGN, "p2")) == "Nodes without a network: P2. Routes lost: LAN A."


def test_the_frame_marks_the_switch_and_cuts_only_its_route():
    overview = Overview(DESIGN, run(DESIGN, FAILURE), RULER, ENGLISH, options=DEFAULT_OPTIONS)
    frame = overview.frame(Cue(1, 0, 0))
    assert {"Switch P-A · down", "LAN A · cut"} <= set(words_of(frame))
    assert not frame.by_key["link-lan-b"].is_alarming
    assert overview.bounds.contains(frame.by_key["switch-p-a"].bounds)
