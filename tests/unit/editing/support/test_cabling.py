"""A node or an array that comes to a site without a line of its own is joined like most of its kind there."""

from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.support.cabling import cabled
from designer.editing.support.lookups import with_element, with_new
from designer.model.link import SanLink
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import project_of, two_plus_one


def _moved(design, *ids):
    """The lines of each node after the move to the secondary site: array, paths, rate."""
    after = MoveIntoSite(design.id, ids, "site-s").apply(project_of(design)).design(design.id)
    lines = {node.id: after.san_links_of(node.id) for node in after.nodes}
    return {node_id: [(one.array, one.paths, one.rate_mbit) for one in found] for node_id, found in lines.items()}


def _with_second_array(design):
    """A second array at the secondary site, which no node uses yet."""
    return with_new(design, [design.array("array-s").evolve(id="array-s2", name="Second")])


def test_the_line_has_the_paths_and_the_rate_of_the_neighbour():
    design = two_plus_one()
    (line,) = design.san_links_of("s1")

    lines = _moved(with_element(design, line.evolve(paths=8, rate_mbit=4000)), "p2")

    assert lines["p2"] == [("array-s", 8, 4000)]


def test_no_path_is_faster_than_the_adapters_of_the_node():
    design = two_plus_one()
    (line,) = design.san_links_of("s1")
    slow = design.node("p2").evolve(hba_rate_mbit=4000)

    assert _moved(with_element(design, line.evolve(rate_mbit=16000), slow), "p2")["p2"] == [("array-s", 2, 4000)]


def test_a_node_is_joined_to_every_array_that_its_neighbour_uses():
    design = with_new(_with_second_array(two_plus_one()), [SanLink(id="more", node="s1", array="array-s2", paths=4)])

    assert _moved(design, "p2")["p2"] == [("array-s", 2, 8000), ("array-s2", 4, 8000)]


def test_where_neighbours_differ_most_of_them_decide():
    design = _with_second_array(build(Blueprint(2, 3)))
    others = [design.san_links_of(one)[0].evolve(array="array-s2") for one in ("s2", "s3")]

    assert _moved(with_element(design, *others), "p2")["p2"] == [("array-s2", 2, 8000)]


def test_without_a_neighbour_the_only_array_is_meant_and_of_several_none():
    design = two_plus_one()
    alone = RemoveElements(design.id, ("s1",)).apply(project_of(design)).design(design.id)

    assert _moved(alone, "p2")["p2"] == [("array-s", 2, 8000)]
    assert _moved(_with_second_array(alone), "p2")["p2"] == []


def test_a_node_that_brings_its_array_keeps_to_it():
    assert _moved(two_plus_one(), "p2", "array-p")["p2"] == [("array-p", 2, 8000)]


def test_an_array_that_comes_alone_is_reached_by_the_nodes_there():
    assert _moved(two_plus_one(), "array-p") == {"p1": [], "p2": [], "s1": [("array-s", 2, 8000), ("array-p", 2, 8000)]}


def test_an_array_that_comes_to_nodes_without_storage_is_reached_by_all_of_them():
    design = build(Blueprint(1, 2))
    bare = RemoveElements(design.id, ("array-s",)).apply(project_of(design)).design(design.id)

    lines = _moved(bare, "array-p")

    assert lines == {"p1": [], "s1": [("array-p", 2, 8000)], "s2": [("array-p", 2, 8000)]}


def _pasted_where_ids_differ(design, *ids):
    """What is pasted into a project whose only array at the primary site is called otherwise, and its new ids."""
    array = two_plus_one().array("array-p").evolve(id="vmax-1", name="VMAX")
    there = RemoveElements("two-plus-one", ("array-p",)).apply(project_of()).design("two-plus-one")
    there = cabled(with_new(there, [array]), ("vmax-1",))
    after = Paste(there.id, copy(design, ids)).apply(project_of(there)).design(there.id)
    return after, [node.id for node in after.nodes if node.id not in there.by_id]


def test_a_node_pasted_where_its_array_has_another_id_reaches_that_one():
    after, (new_id,) = _pasted_where_ids_differ(two_plus_one(), "p1")

    assert [line.array for line in after.san_links_of(new_id)] == ["vmax-1"]


def test_a_copy_of_a_node_without_storage_has_none_either():
    alone = RemoveElements("two-plus-one", ("san-p1",)).apply(project_of())

    after = Paste("two-plus-one", copy(alone.designs[0], ["p1"])).apply(alone).designs[0]

    assert "p3" in after.node_ids
    assert not after.san_links_of("p3")
