"""Lines between elements: the ends decide the kind, and the same questions are answered before and at the command."""

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.connections import Connect, MoveEnd
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.placement import SetWaypoints
from designer.editing.support.allowed_connections import (
    ConnectionKind,
    can_start_link,
    link_kind,
    move_refusal,
    placement_refusal,
    refusal,
)
from designer.editing.support.new_elements import ElementKind
from designer.model.array import Array
from designer.model.node import Node
from designer.model.project import Project
from designer.model.site import Site
from designer.planning.blueprint import WitnessPlace
from tests.support.builders import project_of, two_plus_one
from tests.support.refusals import refused_with
from tests.support.switched import switched

D = "two-plus-one"


def _connected(a, b, project):
    command = Connect(D, a, b)
    after = command.apply(project).design(D)
    return after.by_id[command.new_id(project)]


@pytest.fixture
def bare():
    """The design without any line."""
    design = two_plus_one()
    return RemoveElements(D, tuple(link.id for link in design.links())).apply(project_of(design))


@pytest.mark.parametrize(
    ("a", "b", "kind", "new_id"),
    [
        ("p1", "array-p", ConnectionKind.SAN, "san-p1"),
        ("array-p", "array-s", ConnectionKind.REPLICATION, "link-replication"),
        ("site-p", "site-s", ConnectionKind.LAN, "link-lan"),
        ("site-p", "witness", ConnectionKind.WITNESS_PATH, "path-p"),
        ("site-s", "witness", ConnectionKind.WITNESS_PATH, "path-s"),
    ],
)
def test_the_ends_decide_the_kind_in_either_order(bare, a, b, kind, new_id):
    design = bare.design(D)

    assert link_kind(design.find(a), design.find(b)) is kind
    assert link_kind(design.find(b), design.find(a)) is kind
    assert _connected(a, b, bare).id == new_id
    assert _connected(b, a, bare).id == new_id


def test_a_lan_link_carries_all_networks(bare):
    assert _connected("site-p", "site-s", bare).networks == ("net-client", "net-heartbeat", "net-migration")


def test_a_san_link_runs_at_the_rate_of_the_node(bare):
    assert _connected("array-p", "p1", bare).rate_mbit == 8000


def test_sites_may_be_joined_by_parallel_lines():
    link = _connected("site-p", "site-s", project_of())

    assert (link.id, link.name) == ("link-lan-2", "LAN 2")


@pytest.mark.parametrize(
    ("a", "b"),
    [
        ("p1", "p1"),
        ("p1", "p2"),
        ("p1", "site-p"),
        ("p1", "array-s"),  # at another site
        ("p1", "array-p"),  # joined already
        ("site-p", "witness"),
        ("site-w", "witness"),  # the share stands there
        ("vm-01", "lun-01"),
        ("p1", "nobody"),
        ("nobody", "p1"),
    ],
)
def test_what_cannot_be_joined_is_reported_before_and_refused_at_the_command(a, b):
    project = project_of()

    reason = refusal(project.design(D), a, b)

    assert reason is not None
    with pytest.raises(EditRefused) as refused:
        Connect(D, a, b).apply(project)
    assert refused.value.message == reason


def test_a_witness_disk_has_no_paths():
    assert refusal(two_plus_one(witness=WitnessPlace.DISK), "site-s", "witness") is not None


def test_a_line_can_start_where_it_can_end():
    design, keys = two_plus_one(), ("p1", "array-p", "site-p", "witness", "vm-01")
    assert [key for key in keys if not can_start_link(design.find(key))] == ["vm-01"]
    assert not can_start_link(None)


@pytest.mark.parametrize(
    ("kind", "site", "fits"),
    [
        (Node, "site-p", True),
        (Array, "site-s", True),
        (Node, "site-w", False),
        (Site, "site-p", False),
        (Node, "p1", False),
    ],
)
def test_what_stands_in_a_site(kind, site, fits):
    assert (placement_refusal(two_plus_one(), kind, site) is None) == fits


def test_only_a_share_can_be_moved_to_a_site():
    assert move_refusal(two_plus_one(), "witness", "site-p") is None
    assert move_refusal(two_plus_one(witness=WitnessPlace.DISK), "witness", "site-p") is not None
    assert move_refusal(two_plus_one(witness=WitnessPlace.CLOUD), "witness", "site-p") is not None
    assert move_refusal(two_plus_one(), "nobody", "site-p") is not None


def test_a_removed_line_takes_its_route_along():
    project = SetWaypoints(D, "link-lan", ((1, 2),)).apply(project_of())

    after = RemoveElements(D, ("link-lan",)).apply(project).design(D)

    assert after.network_links == ()
    assert after.layout.routes == ()


def test_a_node_and_an_array_are_connected_by_a_line_of_the_node():
    project = RemoveElements(D, ("san-s1",)).apply(project_of())

    link = _connected("s1", "array-s", project)

    assert (link.id, link.node, link.array) == ("san-s1", "s1", "array-s")


def test_a_node_with_two_arrays_has_two_lines():
    project = AddElement(D, ElementKind.ARRAY, inside="site-p").apply(project_of())
    lines = tuple(link.id for link in project.design(D).san_links if link.array == "array-p-2")
    project = RemoveElements(D, lines).apply(project)

    assert _connected("p1", "array-p-2", project).id == "san-p1-2"


def test_steps_name_both_ends():
    project = project_of()

    assert str(Connect(D, "p1", "array-p").label(project)) == "Connect P1 and Array P"
    assert str(RemoveElements(D, ("nobody",)).label(project)) == "Remove nobody"


def test_a_line_led_to_another_element_keeps_its_facts_and_loses_its_waypoints():
    project = SetWaypoints(D, "san-p1", ((300, 300),)).apply(project_of(two_plus_one()))
    project = RemoveElements(D, ("san-p2",)).apply(project)
    before = project.design(D).by_id["san-p1"]

    design = MoveEnd(D, "san-p1", "p1", "p2").apply(project).design(D)

    assert design.by_id["san-p1"] == before.evolve(node="p2")
    assert design.layout.route_of("san-p1") is None


@pytest.mark.parametrize(
    ("link", "end", "to", "code"),
    [
        ("san-p1", "p1", "p2", "cannot-connect"),  # joined to the array already
        ("san-p1", "p1", "s1", "cannot-connect"),  # another site
        ("san-p1", "p1", "array-s", "cannot-connect"),  # that would be replication
        ("san-p1", "p2", "p1", "not-an-end"),
        ("p1", "p1", "p2", "not-an-end"),
        ("path-p", "witness", "site-s", "not-an-end"),
        ("san-p1", "p1", "gone", "cannot-connect"),
    ],
)
def test_a_line_is_led_only_where_it_could_be_drawn(link, end, to, code):
    with refused_with(code):
        MoveEnd(D, link, end, to).apply(project_of(two_plus_one()))


@pytest.mark.slow
@pytest.mark.parametrize("deleted", [("link-lan",), ("link-lan-b",), ("link-lan", "link-lan-b")])
def test_a_route_between_switches_that_is_drawn_again_gets_its_name_and_id_back(deleted):
    project = RemoveElements(D, deleted).apply(Project(designs=(switched().evolve(id=D),)))

    for _ in deleted:
        project = Connect(D, "site-p", "site-s").apply(project)

    routes = {(link.id, link.name, link.route) for link in project.design(D).network_links}
    assert routes == {("link-lan", "LAN A", "A"), ("link-lan-b", "LAN B", "B")}
