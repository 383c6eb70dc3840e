"""A client can read the small overview: VMs look alike, roles are in words, and labels stay between the sites."""

import pytest

from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.overlays.overlay import condition_at
from designer.engine.run import run
from designer.model.scenario import Action, ActionKind, Scenario
from designer.planning.repository_boxes import with_repository_boxes
from tests.support.pictures import drawn, words_of
from tests.support.pool_designs import stretch
from tests.support.restores import two_tiers

ON_A_SLIDE = PictureOptions(least_text=20)


def test_a_pool_says_in_words_of_how_many_volumes_it_is_the_source():
    words = " ".join(words_of(drawn(stretch(vms=4, spread=True), options=ON_A_SLIDE)))

    assert words.count("source volume") == 2


@pytest.mark.parametrize("links", ["network_links", "replication_links"])
def test_after_a_site_loss_a_long_label_stays_between_the_sites(links):
    design = stretch()
    lan = design.network_links[0].evolve(name="Dark fibre from Leeds to Wakefield by the northern route")
    design = design.evolve(network_links=(lan, *design.network_links[1:]))
    timeline = run(design, Scenario(id="s", name="S", actions=(Action(kind=ActionKind.FAIL, target="site:site-p"),)))

    items = drawn(design, options=ON_A_SLIDE, condition=condition_at(design, timeline.at(timeline.total_us))).by_key

    label = items[f"{getattr(design, links)[0].id}:label"].outline.bounds()
    assert items["site-p"].outline.bounds().right <= label.x
    assert label.right <= items["site-s"].outline.bounds().x


@pytest.mark.parametrize(("least_text", "title"), [(0, "Off-site copy"), (30, "Off site")])
def test_a_backup_copy_outside_the_sites_says_so(least_text, title):
    design = with_repository_boxes(two_tiers())

    assert title in words_of(drawn(design, options=PictureOptions(least_text=least_text)))
