"""Which host stands where, with and without a person's word."""

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.placement import place
from designer.model.site import SiteRole

P, S = SiteRole.PRIMARY, SiteRole.SECONDARY


def roles(hosts, **wishes):
    placement = place(hosts, ImportOptions(**wishes))
    return [placement.roles[host.name] for host in hosts], str(placement.reason)


@pytest.mark.parametrize(
    ("hosts", "expected", "reason"),
    [
        (
            [Host("a", site="FD1"), Host("b", site="FD2"), Host("c", site="FD2")],
            [S, P, P],
            "by their location in the inventory",
        ),
        ([Host("a", datacenter="X"), Host("b", datacenter="Y")], [P, S], "by datacenter"),
        ([Host("a", datacenter="X", cluster="C1"), Host("b", datacenter="X", cluster="C2")], [P, S], "by cluster"),
        ([Host("esx-a01"), Host("esx-b01"), Host("esx-a02")], [P, S, P], "by name prefix"),
        ([Host("h1", address="10.1.1.5"), Host("h2", address="10.1.2.5")], [P, S], "by subnet"),
        ([Host("h1"), Host("h2"), Host("h3")], [P, P, S], "half and half, because nothing distinguishes the sites"),
    ],
)
def test_the_first_thing_that_parts_the_hosts_decides(hosts, expected, reason):
    assert roles(hosts) == (expected, reason)


def test_of_three_datacenters_the_two_larger_ones_are_taken():
    """So is a stretched vSAN cluster with its witness host in a place of its own."""
    hosts = [Host("w", datacenter="W"), *(Host(f"{dc}{n}", datacenter=dc) for dc in "AB" for n in (1, 2))]

    assert roles(hosts)[0] == [None, P, P, S, S]


def test_a_person_knows_better():
    hosts = [Host("a1", datacenter="X", cluster="Red"), Host("a2", datacenter="Y", cluster="Blue"), Host("b1.lan")]

    assert roles(hosts, secondary=("blue",))[0] == [P, S, P]
    assert roles(hosts, primary=("B1",), secondary=("a2",))[0] == [None, S, P]
    assert roles(hosts, primary=("a*",))[0] == [P, P, S]
    assert roles(hosts, places=(("a1", S), ("b1.lan", None)))[0][::2] == [S, None]


def test_a_pattern_that_fits_no_host_is_named():
    with pytest.raises(InventoryUnreadable, match=r"x\*"):
        place([Host("a1"), Host("b1")], ImportOptions(primary=("a*",), secondary=("x*",)))
