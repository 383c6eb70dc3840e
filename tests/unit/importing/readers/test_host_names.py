"""A host that two sheets name differently is one host."""

import pytest

from designer.importing.inventory import Host, Inventory, Machine, Origin
from designer.importing.readers.host_names import with_matched_hosts


def matched(listed, named, **place):
    hosts = tuple(Host(name, datacenter="Brno", cluster="A") for name in listed)
    machines = tuple(Machine(f"vm{n}", host=name, **place) for n, name in enumerate(named))
    return with_matched_hosts(Inventory(Origin("RVTools"), hosts, machines))


@pytest.mark.parametrize(
    ("listed", "named", "hosts"),
    [
        (("esx-1", "esx-2", "esx-11"), ("xyesx-11", "esx-2", "xyesx-1"), ["esx-11", "esx-2", "esx-1"]),
        (("10.0.0.9", "10.0.0.10", "10.0.0.11"), ("b", "a"), ["10.0.0.10", "10.0.0.9"]),
    ],
)
def test_other_names_go_to_the_listed_hosts_without_vms(listed, named, hosts):
    estate = matched(listed, named, cluster="A")

    assert [vm.host for vm in estate.machines] == hosts
    assert [str(note)[:40] for note in estate.assumptions] == ["2 hosts named by VMs are not in the list"]


@pytest.mark.parametrize(
    ("listed", "named", "place"),
    [
        (("esx1", "spare"), ("esx1", "esx2"), {"cluster": "A"}),
        (("esx1",), ("xyesx1",), {"cluster": "B"}),
        (("esx1",), ("old",), {"cluster": "A", "datacenter": "Praha"}),
        (("esx1.a.example",), ("esx1.b.example",), {"cluster": "A"}),
    ],
)
def test_a_host_that_is_evidently_another_stays_a_further_host(listed, named, place):
    estate = matched(listed, named, **place)

    assert tuple(vm.host for vm in estate.machines) == named
    assert ["counted as a further host" in str(note) for note in estate.assumptions] == [True]
