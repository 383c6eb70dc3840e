"""A design drawn for another program comes back from there as it was, whatever it holds."""

import json
import re
from contextlib import suppress
from xml.etree.ElementTree import fromstring, tostring

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.assets.loader import sample_names
from designer.assets.translations import translator
from designer.drawing.diagram.placement import places_of
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.model.design import Design
from designer.model.layout import Layout
from designer.model.view import View
from designer.report.diagram.files import DIAGRAM_KINDS, diagram
from tests.support.builders import full_project, projects
from tests.support.shipped import sample_project
from tests.support.unstretched import replicated, single_site

KINDS = pytest.mark.parametrize("kind", DIAGRAM_KINDS)
NONSENSE = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.sampled_from(["p1", "site-p", "", "ž", "\u0000"]),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(["id", "array", "vm"]), inner),
    max_leaves=6,
).map(json.dumps)
_BEYOND_XML = re.compile("[^\t\n\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


@pytest.mark.sweep(every=7)
@KINDS
@pytest.mark.parametrize("name", sample_names())
def test_the_designs_of_the_samples_come_back(name: str, kind: str) -> None:
    for design in sample_project(name).designs:
        _comes_back(design, kind)


@pytest.mark.every_case
@KINDS
@pytest.mark.parametrize("design", [replicated(3, 2), replicated(1, 1), replicated(1, 3), single_site()])
def test_two_clusters_and_a_single_site_come_back(design: Design, kind: str) -> None:
    _comes_back(design, kind)


@pytest.mark.every_case
def test_a_drawing_in_czech_comes_back() -> None:
    design = replicated(3, 2)
    data = diagram(design, "drawio", View.OVERVIEW, translator("cs"), with_design=True)

    restored = read(Contents("drawing", data))[1].drafted(ImportOptions()).design

    assert restored.evolve(layout=Layout()) == design.evolve(layout=Layout(), is_proposal=False)


@pytest.mark.release
@KINDS
@given(project=projects())
def test_any_design_comes_back(project, kind: str) -> None:
    for design in project.designs:
        _comes_back(_writable(design), kind)


@pytest.mark.slow
@given(data=st.data())
def test_whatever_is_typed_beside_a_shape_makes_a_design_or_is_refused(data) -> None:
    file = fromstring(diagram(full_project().designs[0], "drawio", with_design=True))
    for _ in range(data.draw(st.integers(1, 4))):
        one = data.draw(st.sampled_from([one for one in file.iter() if len(one.attrib) > 1]))
        fact = data.draw(st.sampled_from(sorted(one.attrib)))
        one.set(fact, data.draw(NONSENSE | st.sampled_from([one.get("id", "") for one in file.iter("object")])))

    with suppress(InventoryUnreadable):
        read(Contents("drawing", tostring(file)))[1].drafted(ImportOptions())


def _comes_back(design: Design, kind: str) -> None:
    found, reading = read(Contents("drawing", diagram(design, kind, with_design=True)))

    draft = reading.drafted(ImportOptions())

    assert found.kind == kind
    assert draft.assumptions == ()
    assert [line for line in draft.lines if line.reason is not None] == []
    # An imported drawing is the architect's own variant, which the next proposal must not replace.
    # Today, and what changes it, are marks of the project that it came from.
    unmarked = design.evolve(layout=Layout(), is_proposal=False, is_today=False, existing_parts=None)
    assert draft.design.evolve(layout=Layout()) == unmarked
    assert places_of(draft.design) == places_of(design)
    assert set(draft.design.layout.routes) == {route for route in design.layout.routes if route.waypoints}
    locked = {place.element for place in design.layout.places if place.locked}
    assert {place.element for place in draft.design.layout.places if place.locked} == locked


def _writable(design: Design) -> Design:
    """The design with an x for every character that no XML document can hold."""

    def written(value):
        match value:
            case str():
                return _BEYOND_XML.sub("x", value)
            case list():
                return [written(one) for one in value]
            case dict():
                return {name: written(one) for name, one in value.items()}
        return value

    return Design.model_validate_json(json.dumps(written(json.loads(design.model_dump_json()))))
