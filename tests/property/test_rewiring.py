"""Lines taken over from a picture before are the ones that would be drawn anew, whatever was edited in between."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.assets.translations import translator
from designer.base.texts import msg
from designer.drawing.diagram.compose import compose
from designer.drawing.diagram.link_cache import wire, wired
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState, MemoryTransfer
from designer.editing.commands.elements import RenameElement
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.link import NetworkRole
from tests.support.builders import applied_or_same, commands, full_project, project_of, two_plus_one
from tests.support.designs import changed_all
from tests.support.pictures import RULER

ENGLISH = Lettering(RULER, translator("en"))


@pytest.mark.slow
@given(st.data())
def test_lines_after_an_edit_are_those_drawn_anew(data: st.DataObject) -> None:
    project = data.draw(st.sampled_from([full_project(), project_of(two_plus_one())]))
    for _ in range(data.draw(st.integers(1, 6))):
        _compare(project.designs[0])
        project = applied_or_same(data.draw(commands(project)), project)
        if not project.designs:
            return
    _compare(project.designs[0])


@pytest.mark.parametrize(
    ("collection", "changes"),
    [
        ("luns", {"mode": ReplicationMode.ASYNC}),
        ("networks", {"roles": (NetworkRole.HEARTBEAT,)}),
        ("network_links", {"rate_mbit": 40_000}),
        ("replication_links", {"rtt_us": 7_000}),
        ("san_links", {"rate_mbit": 4_000}),
        ("witness_paths", {"rtt_us": 9_000}),
    ],
)
def test_an_edit_of_what_a_line_shows_is_seen(collection: str, changes: dict[str, object]) -> None:
    before = two_plus_one()
    after = changed_all(before, collection, **changes)
    shown = compose(before, RULER, translator("en"))

    assert compose(after, RULER, translator("en")) != shown
    _compare(after)


def test_a_line_reports_the_new_name_of_its_node_and_is_led_as_before() -> None:
    project = project_of(two_plus_one())
    before = project.designs[0]
    line = next(link for link in before.san_links if link.node == "p1")
    other = next(link for link in before.san_links if link.node != "p1")
    shown = compose(before, RULER, translator("en"))

    after = compose(RenameElement(before.id, "p1", "ALPHA").apply(project).designs[0], RULER, translator("en"))

    assert "ALPHA" in translator("en").render(after.by_key[line.id].hint)
    assert after.by_key[line.id].outline is shown.by_key[line.id].outline
    assert after.by_key[other.id] is shown.by_key[other.id]


def test_what_moves_between_nodes_is_not_left_behind_in_the_next_picture() -> None:
    design = two_plus_one()
    moving = DisplayState(flows=(MemoryTransfer(design.vms[0].id, "p1", "s1", msg("LAN"), 0.5),))

    first, second = (compose(design, RULER, translator("en"), condition=moving) for _ in range(2))

    assert first == second


def _compare(design: Design) -> None:
    placing = places_of(design)
    anew = LinkPainter(design, placing, AS_DESIGNED, ENGLISH)
    wire(anew)
    kept = wired(design, placing, AS_DESIGNED, ENGLISH)
    assert (kept.items, kept.labels, kept.kinds) == (anew.items, anew.labels, anew.kinds)
    assert kept.router.taken == anew.router.taken
