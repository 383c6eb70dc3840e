"""A rate that is typed on a link between the sites reaches the variants of that architecture."""

from functools import cache

from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.equal_routes import set_on_routes
from designer.editing.commands.network import SetNetworkLayout
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.revision.regenerate import KeepValues, Regenerate
from designer.editing.revision.revise import revise
from designer.model.switch import NetworkLayout
from designer.model.value_kind import ValueKind
from tests.support.client_facts import edited, unnamed

OWN, OTHER = "stretched", "two-plus-two"


@cache
def start():
    return edited(unnamed(), SetNetworkLayout(OWN, NetworkLayout.CONVERGED), AddVariant(OWN, 2, 2))


def typed(project, design_id, mbit):
    design = project.design(design_id)
    return revise(project, set_on_routes(design, design.network_links[0], "rate_mbit", mbit))


def rates(project):
    return [link.rate_mbit for link in project.design(OTHER).network_links]


def test_it_reaches_only_that_architecture_and_can_be_kept_to_one_variant():
    revision = typed(start(), OWN, 5000)

    assert (revision.reached, rates(revision.project)) == ((OTHER,), [5000, 5000])
    assert rates(revision.unshared()) == [1000, 1000]


def test_a_variant_with_its_own_rate_keeps_it():
    project = typed(start(), OTHER, 40_000).unshared()

    assert rates(typed(project, OWN, 5000).project) == [40_000, 40_000]


def test_the_rate_of_one_route_reaches_that_route():
    assert rates(edited(start(), SetProperty(OWN, "link-lan-b", "rate_mbit", 2000))) == [1000, 2000]


def test_making_it_automatic_reaches_them_too():
    values = tuple((link.id, ValueKind.BANDWIDTH) for link in start().design(OWN).network_links)

    assert edited(typed(start(), OWN, 5000).project, MakeAutomatic(OWN, values)) == start()


def test_keeping_or_releasing_a_whole_variant_leaves_the_others():
    assert not revise(start(), KeepValues((OWN,), sets_all=True)).reached
    assert not revise(typed(start(), OWN, 5000).project, Regenerate((OWN,), releases_sizes=True)).reached


def test_a_redrawn_route_gets_its_name_and_rate_back():
    project = typed(start(), OWN, 5000).project

    for place, old in enumerate(project.design(OWN).network_links):
        redrawn = edited(project, RemoveElements(OWN, (old.id,)), Connect(OWN, "site-p", "site-s"))
        new = redrawn.design(OWN).network_links[place]
        assert (new.name, new.switches, new.rate_mbit) == (old.name, old.switches, 5000)
