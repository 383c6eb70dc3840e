"""Cut and paste inside a variant is a move, whatever is cut and whatever happens in between."""

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from designer.base.errors import EditRefused
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.copying.clipboard import Paste, cut, vms_cut_with
from designer.editing.copying.cut_restore import Cutting
from designer.model.design import check_integrity
from designer.model.layout import Layout
from tests.support.builders import applied_or_same, commands, projects

_edited = projects().filter(lambda project: any(design.nodes for design in project.designs))


@st.composite
def _cuttings(draw, *collections):
    """A project, the same with something cut out of a design, that design, and the paste that follows."""
    project = draw(_edited)
    design = draw(st.sampled_from([design for design in project.designs if design.nodes]))
    ids = [one.id for name in collections for one in getattr(design, name)] or list(design.by_id)
    chosen = tuple(draw(st.lists(st.sampled_from(ids), min_size=1, max_size=4, unique=True)))
    text = cut(design, chosen)
    gone = dict.fromkeys((*chosen, *vms_cut_with(design, chosen)))
    after = RemoveElements(design.id, tuple(gone)).apply(project)
    return project, after, design, Paste(design.id, text, cutting=Cutting(design, after.design(design.id), chosen))


@pytest.mark.slow
@given(_cuttings())
def test_what_is_cut_and_pasted_is_what_it_was(cutting):
    before, after, design, paste = cutting

    assert paste.apply(after).design(design.id) == before.design(design.id)


@pytest.mark.slow
@given(_cuttings(), st.data())
def test_whatever_happens_in_between_a_paste_brings_back_what_was_chosen(cutting, data):
    _, project, design, paste = cutting
    for _ in range(data.draw(st.integers(1, 4))):
        project = applied_or_same(data.draw(commands(project)), project)
    here = next((one for one in project.designs if one.id == design.id), None)
    assume(here is not None)

    try:
        after = paste.apply(project).design(design.id)
    except EditRefused:
        return

    check_integrity(after)
    # A design whose first node is a single host has no cluster, and so loses the cluster's networks.
    is_single_host = not here.nodes and len(after.nodes) == 1
    networks = {network.id for network in here.networks} if is_single_host else set()
    assert here.by_id.keys() - networks < after.by_id.keys()


@pytest.mark.slow
@given(_cuttings("nodes", "arrays"), st.data())
def test_pasting_into_another_site_is_moving_there(cutting, data):
    before, after, design, paste = cutting
    site = data.draw(st.sampled_from(design.sites))
    try:
        moved = MoveIntoSite(design.id, paste.cutting.element_ids, site.id).apply(before).design(design.id)
    except EditRefused:
        return

    pasted = Paste(design.id, paste.text, inside=site.id, cutting=paste.cutting).apply(after).design(design.id)

    assert pasted.evolve(layout=Layout()) == moved.evolve(layout=Layout())


@pytest.mark.slow
@given(_cuttings())
def test_a_second_paste_makes_copies_and_leaves_the_first_alone(cutting):
    _, after, design, paste = cutting
    once = paste.apply(after)

    try:
        twice = paste.apply(once).design(design.id)
    except EditRefused:
        return

    assert design.by_id.keys() < twice.by_id.keys()
    for node in once.design(design.id).nodes:
        assert twice.node(node.id) == node
