"""What a field for addresses takes, and who has which."""

from ipaddress import ip_address, ip_network

import pytest
from pydantic import ValidationError

from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.support.lookups import with_element
from designer.editing.support.new_elements import ElementKind
from designer.infrastructure.topology.address_plan import AddressClaim, claims_of
from designer.model.addresses import addresses_in, extract_addresses, subnets_in
from designer.model.labels.field_labels import field_error_of
from designer.model.node import Nic
from tests.support.builders import project_of, two_plus_one


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ("", ""),
        (" 10.0.0.5 ", "10.0.0.5"),
        ("10.0.0.5/24", "10.0.0.5"),
        ("10.0.0.5;10.0.0.6 , 10.0.0.5", "10.0.0.5, 10.0.0.6"),
        ("FE80:0:0::1", "fe80::1"),
        ("dhcp", "DHCP"),
    ],
)
def test_addresses_are_kept_in_their_shortest_form(typed, kept):
    assert Nic(network="lan", address=typed).address == kept


@pytest.mark.parametrize("typed", ["10.0.0", "10.0.0.256", "server", "10.0.0.5, x", "010.0.0.5"])
def test_what_is_no_address_is_refused_in_words(typed):
    with pytest.raises(ValidationError) as refused:
        Nic(network="lan", address=typed)

    assert (
        str(field_error_of(refused.value).problem)
        == "must be an IP address, a comma-separated list of addresses, or DHCP"
    )


def test_of_a_foreign_text_the_addresses_are_taken_as_far_as_there_is_room():
    assert extract_addresses("10.0.0.5/24, fe80::1%4; (none) dhcp 2001:db8::1") == "10.0.0.5, 2001:db8::1"
    many = extract_addresses(" ".join(f"10.0.{n}.200" for n in range(100)))
    assert Nic(network="lan", address=many).address == many
    assert len(addresses_in(many)) > 10


def test_subnets_are_found_in_free_text():
    found = subnets_in("10.0.1.0/24 and 10.0.2.7/24, VLAN 20/3, fd00::/64")

    assert found == tuple(map(ip_network, ("10.0.1.0/24", "10.0.2.0/24", "fd00::/64")))


def _addressed():
    """The cluster, P1 on its first network, and the first VM have addresses."""
    design = two_plus_one()
    node, vm = design.node("p1"), design.vm("vm-01")
    first, *others = node.nics
    point = design.cluster.access_point.evolve(address="10.0.0.10")
    return with_element(
        design.evolve(cluster=design.cluster.evolve(access_point=point)),
        node.evolve(nics=(first.evolve(address="10.0.0.11"), *others)),
        vm.evolve(address="10.0.0.101, DHCP"),
    )


def test_claims_give_the_owner_and_the_network():
    design = _addressed()

    assert list(claims_of(design)) == [
        AddressClaim(ip_address("10.0.0.10")),
        AddressClaim(ip_address("10.0.0.11"), "p1", design.node("p1").nics[0].network),
        AddressClaim(ip_address("10.0.0.101"), "vm-01"),
    ]


def test_a_copy_gets_no_address_that_is_taken_and_what_was_cut_keeps_its_own():
    design = _addressed()
    text = copy(design, ("p1", "vm-01"))

    doubled = Paste(design.id, text).apply(project_of(design)).design(design.id)
    alone = RemoveElements(design.id, ("p1", "vm-01")).apply(project_of(design))
    returned = Paste(design.id, text).apply(alone).design(design.id)

    assert sorted(claims_of(doubled), key=str) == sorted(claims_of(design), key=str)
    assert {claim.address for claim in claims_of(returned)} == {claim.address for claim in claims_of(design)}


def test_a_new_node_like_its_neighbour_has_no_address_yet():
    design = _addressed()

    grown = AddElement(design.id, ElementKind.NODE, inside="site-p").apply(project_of(design)).design(design.id)

    assert len(grown.nodes) == len(design.nodes) + 1
    assert list(claims_of(grown)) == list(claims_of(design))
