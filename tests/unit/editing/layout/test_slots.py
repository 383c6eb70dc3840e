"""New symbols land in tidy places, and only a site that widens moves its neighbour."""

from copy import replace
from itertools import combinations

import pytest

from designer.editing.commands.elements import AddElement
from designer.editing.layout.bounds import boxes, members_of
from designer.editing.layout.slots import SHEET
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.project import Project

_STEPS = {
    "S": (ElementKind.SITE, None),
    "W": (ElementKind.WITNESS, None),
    "p": (ElementKind.NODE, "site-p"),
    "s": (ElementKind.NODE, "site-s"),
    "A": (ElementKind.ARRAY, "site-p"),
    "B": (ElementKind.ARRAY, "site-s"),
}


def _drawn(order: str) -> list[Design]:
    """Return the design after each step."""
    project, designs = Project(designs=(Design(id="d", label="d"),)), []
    for kind, inside in map(_STEPS.__getitem__, order):
        project = AddElement("d", kind, inside=inside).apply(project)
        designs.append(project.design("d"))
    return designs


@pytest.mark.parametrize("order", ["SSppsABW", "SppASsBW", "WSSABspp", "SSpppsssAB", "SSppssABppss", "SSpsABAB"])
def test_no_card_moves_in_its_site_or_is_covered(order: str) -> None:
    designs = _drawn(order)
    last, sites = boxes(designs[-1]), ("site-p", "site-s")

    for design in designs:
        found = boxes(design)
        push = last["site-s"].x - found.get("site-s", last["site-s"]).x
        pushed = members_of(design, "site-s") if "site-s" in found else ()
        for key in found.keys() - set(sites):
            assert last[key] == replace(found[key], x=found[key].x + push * (key in pushed))
    assert not any(a.meets(b) for a, b in combinations((last[key] for key in last if key not in sites), 2))
    assert 92 <= last["site-s"].x - last["site-p"].right <= 184
    assert last[designs[-1].arrays[0].id].y == last[designs[-1].arrays[-1].id].y


@pytest.mark.parametrize("order", ["SSppsABW", "WSSABsspp"])
def test_a_small_cluster_stays_on_the_sheet(order: str) -> None:
    assert all(SHEET.around(box) == SHEET for box in boxes(_drawn(order)[-1]).values())
