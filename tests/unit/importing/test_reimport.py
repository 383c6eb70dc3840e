"""An inventory that is imported once more: what is the same keeps its id, its site and its place in the order."""

from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host, Inventory, Machine, Origin
from designer.importing.reimport import known_in, what_is_new


def design_of(hosts, machines, *, before=()):
    estate = Inventory(
        Origin("RVTools"),
        tuple(Host(f"{name}.lan", datacenter=place) for name, place in hosts),
        tuple(Machine(name, host=f"{host}.lan") for name, host in machines),
    )
    return compose(estate, ImportOptions(known=known_in(before)), "x").design


FIRST = design_of(
    [("h1", "A"), ("h2", "A"), ("h3", "B")],
    [("sql", "h1"), ("web", "h2"), ("old", "h3")],
)


def test_machines_and_nodes_are_known_again_by_their_names():
    again = design_of(
        [("h0", "A"), ("H2", "A"), ("h1", "A"), ("h3", "B")],
        [("new", "h0"), ("WEB", "H2"), ("sql", "h1"), ("newer", "h3")],
        before=(FIRST,),
    )

    assert {vm.name: vm.id for vm in again.vms} == {"new": "vm-04", "WEB": "vm-02", "sql": "vm-01", "newer": "vm-05"}
    assert {node.name: node.id for node in again.nodes} == {"h1": "p1", "H2": "p2", "h0": "p3", "h3": "s1"}
    assert again.vm("vm-02").luns == ("lun-02",)


def test_the_sites_keep_their_roles_when_the_other_one_has_grown():
    again = design_of([("h1", "A"), ("h3", "B"), ("h4", "B"), ("h5", "B")], [], before=(FIRST,))

    assert [site.name for site in again.sites] == ["A", "B"]
    assert {node.name: node.id for node in again.nodes} == {"h1": "p1", "h3": "s1", "h4": "s2", "h5": "s3"}


def test_two_machines_of_one_name_do_not_share_a_number():
    again = design_of([("h1", "A"), ("h3", "B")], [("sql", "h1"), ("sql", "h3")], before=(FIRST,))

    assert [vm.id for vm in again.vms] == ["vm-01", "vm-04"]


def test_what_has_come_and_gone_is_counted():
    again = design_of([("h1", "A"), ("h3", "B")], [("sql", "h1"), ("web", "h1"), ("a", "h1")], before=(FIRST,))

    assert str(what_is_new(again, (FIRST,))) == "Since 2+1: 1 new VM, 1 VM removed."
    assert what_is_new(design_of([("x", "A")], [("y", "x")]), (FIRST,)) is None
