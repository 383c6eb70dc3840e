"""Whatever way a node takes to another site, it is joined to the storage there like its neighbours, in one step."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.errors import EditRefused
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.commands.properties import SetProperty
from designer.editing.copying.clipboard import Paste, copy, cut, vms_cut_with
from designer.editing.copying.cut_restore import Cutting
from designer.editing.copying.duplicate import CopyElements
from designer.editing.undo.session import Session
from designer.model.design import check_integrity
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import projects


def _pasted_after_cutting(project, design, ids, site):
    gone = tuple(dict.fromkeys((*ids, *vms_cut_with(design, ids))))
    after = RemoveElements(design.id, gone).apply(project)
    cutting = Cutting(design, after.design(design.id), ids)
    return after, Paste(design.id, cut(design, ids), inside=site, cutting=cutting)


WAYS = {
    "drag": lambda project, design, ids, site: (project, MoveIntoSite(design.id, ids, site, 40, 8)),
    "drag with Ctrl": lambda project, design, ids, site: (project, CopyElements(design.id, ids, 600, 0, site)),
    "copy and paste": lambda project, design, ids, site: (project, Paste(design.id, copy(design, ids), inside=site)),
    "cut and paste": _pasted_after_cutting,
    "inspector": lambda project, design, ids, site: (project, SetProperty(design.id, ids[0], "site", site)),
}


@pytest.mark.every_case
@given(st.sampled_from(sorted(WAYS)), st.integers(1, 3), st.integers(1, 3), st.integers(1, 64), st.data())
def test_a_node_gets_the_line_that_its_new_neighbours_have(way, here, there, paths, data):
    design = build(Blueprint(here, there, vms=2))
    links = tuple(link.evolve(paths=paths) if link.array == "array-s" else link for link in design.san_links)
    design = design.evolve(san_links=links)
    ids = tuple(data.draw(st.lists(st.sampled_from([f"p{one + 1}" for one in range(here)]), min_size=1, unique=True)))
    project, command = WAYS[way](Project(title="T", designs=(design,)), design, ids, "site-s")
    session = Session(project)

    session.run(command)

    after = session.project.design(design.id)
    assert len(after.nodes_in("site-s")) == there + (1 if way == "inspector" else len(ids))
    for node in after.nodes_in("site-s"):
        assert [(link.array, link.paths) for link in after.san_links_of(node.id)] == [("array-s", paths)]
    for node in after.nodes_in("site-p"):
        assert after.san_links_of(node.id) == design.san_links_of(node.id)
    session.undo()
    assert session.project == project


@pytest.mark.slow
@given(projects(), st.data())
def test_no_node_comes_to_a_site_and_stands_without_storage_beside_one_that_has_it(project, data):
    moves = [(design, node.id, site.id) for design in project.designs for node in design.nodes for site in design.sites]
    if not moves:
        return
    design, node_id, site_id = data.draw(st.sampled_from(moves))
    try:
        after = MoveIntoSite(design.id, (node_id,), site_id).apply(project).design(design.id)
    except EditRefused:
        return

    check_integrity(after)
    for link in after.san_links:  # only uniform host paths cross the sites, and a replication link carries them
        assert (after.node(link.node).site == after.array(link.array).site) is (link.carried_by is None)
    if design.node(node_id).site != site_id:
        reached = {line.array for line in after.san_links_of(node_id)}
        neighbours = [node.id for node in design.nodes_in(site_id) if design.san_links_of(node.id)]
        assert bool(reached) or not neighbours
