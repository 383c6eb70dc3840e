"""The bill holds a link to the witness only where a path leads to one."""

import pytest

from designer.costs.parts import WITNESS_LINK, parts_of
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import reach_in
from designer.model.witness import WitnessKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.edits import applied
from tests.support.estates import estate

THIRD = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))


def links(design):
    return sum(part.count for part in parts_of(design) if part.kind == WITNESS_LINK)


def stored_with_leftovers(design):
    """The witness and the mediator are at the primary site, and the third site is gone, but its paths are not."""
    return design.evolve(
        witness=design.witness.evolve(kind=WitnessKind.FILE_SHARE, site="site-p"),
        mediators=tuple(mediator.evolve(site="site-p") for mediator in design.mediators),
        sites=design.sites[:2],
        layout=design.layout.without(frozenset({"site-w"})),
    )


@pytest.mark.parametrize("design", [THIRD, estate("active-active", (2, 2), 4)], ids=["witness", "mediator"])
def test_paths_to_a_deleted_site_are_neither_billed_nor_used(design):
    stored = stored_with_leftovers(design)

    assert len(stored.witness_paths) == 2
    assert (links(design), links(stored)) == (2, 0)
    assert reach_in(design, Down()).has_witness_path("site-s")
    assert not reach_in(stored, Down()).has_witness_path("site-s")


def test_the_paths_go_when_the_witness_moves_in_and_return_when_it_moves_out():
    inside = applied(THIRD, SetProperty(THIRD.id, "witness", "site", "site-p"))

    assert applied(inside, RemoveElements(THIRD.id, ("site-w",))).witness_paths == ()
    assert links(applied(inside, SetProperty(THIRD.id, "witness", "site", "site-w"))) == 2


def test_a_path_that_was_drawn_to_a_share_at_the_other_site_is_billed():
    drawn = stored_with_leftovers(THIRD).evolve(witness_paths=THIRD.witness_paths[1:])

    assert links(drawn) == 1


def test_a_witness_disk_needs_no_link():
    disk = THIRD.witness.evolve(kind=WitnessKind.DISK, site=None, array="array-p")

    assert links(THIRD.evolve(witness=disk)) == 0
