"""Facts pasted onto others, and copies joined like the original."""

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.properties import SetProperty
from designer.editing.copying.clipboard import copy
from designer.editing.copying.duplicate import CopyBeside, PasteProperties
from tests.support.builders import project_of, two_plus_one

D = "two-plus-one"


def test_facts_are_pasted_but_not_who_and_where_an_element_is():
    project = SetProperty(D, "p1", "memory_mib", 65536).apply(project_of())
    text = copy(project.design(D), ("p1",))

    after = PasteProperties(D, ("p2", "s1", "array-p"), text).apply(project).design(D)

    before = project.design(D)
    for node_id in ("p2", "s1"):
        node, old = after.node(node_id), before.node(node_id)
        assert node.memory_mib == 65536
        assert (node.name, node.site, node.nics) == (old.name, old.site, old.nics)
    assert after.array("array-p") == before.array("array-p")
    assert after.layout == before.layout


def test_a_pasted_vote_or_reference_does_not_replace_an_elements_own():
    project = SetProperty(D, "p1", "votes", 0).apply(project_of())
    design = project.design(D)
    first, *_, last = design.san_links
    text = copy(design, ("p1", first.id))

    assert PasteProperties(D, ("s1", last.id), text).apply(project) is project


def test_facts_of_another_kind_are_refused():
    text = copy(two_plus_one(), ("p1",))

    with pytest.raises(EditRefused) as refused:
        PasteProperties(D, ("array-p",), text).apply(project_of())
    assert refused.value.code == "no-such-kind"

    with pytest.raises(EditRefused):
        PasteProperties(D, ("p1",), "not ours").apply(project_of())


def test_a_copy_beside_is_joined_like_its_original():
    command = CopyBeside(D, "p1", 248, 0)

    after = command.apply(project_of()).design(D)

    new_id = command.new_id(project_of())
    assert after.node(new_id).site == "site-p"
    assert {link.array for link in after.san_links if link.node == new_id} == {"array-p"}


def test_a_copy_beside_covers_no_neighbour_but_stands_behind_it():
    command = CopyBeside(D, "p1", 248, 0)

    after = command.apply(project_of()).design(D)

    places = [after.layout.place_of(one) for one in ("p1", "p2", command.new_id(project_of()))]
    assert [(place.x - places[0].x, place.y - places[0].y) for place in places] == [(0, 0), (248, 0), (496, 0)]


def test_only_nodes_and_arrays_are_copied_with_their_lines():
    with pytest.raises(EditRefused):
        CopyBeside(D, "site-p", 10, 0).apply(project_of())
