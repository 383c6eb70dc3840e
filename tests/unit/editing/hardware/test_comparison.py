"""One list of hardware changes: elements that change alike share an entry, and are named unless they are all."""

from designer.editing.hardware.comparison import compare_hardware
from designer.editing.hardware.measures import BANDWIDTH, CORES, MEMORY, NODES, ORDERED_CAPACITY, VOTES
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all

GIB = 1024


def cluster(primary=2, secondary=2):
    design = built(Blueprint(primary, secondary, vms=2))
    return changed_all(design, "nodes", memory_mib=512 * GIB, sockets=2, cores_per_socket=8)


def rows(before, after, *measures):
    def words(values):
        return ", ".join(map(str, values)).replace("\u00a0", " ")

    changes = compare_hardware(before, after, measures)
    return [(str(change.title), words(change.before), words(change.after)) for change in changes]


def test_only_the_chosen_measures_are_compared_and_in_their_order():
    larger = changed_all(cluster(), "nodes", memory_mib=768 * GIB, cores_per_socket=24, votes=0)

    assert rows(cluster(), larger, CORES, NODES, MEMORY) == [
        ("Cores per server", "2 × 8", "2 × 24"),
        ("Memory per server", "512 GiB", "768 GiB"),
    ]


def test_some_nodes_are_named_and_all_of_a_site_by_the_site():
    one = changed(cluster(), "nodes", "p1", memory_mib=768 * GIB)
    both = changed(one, "nodes", "p2", memory_mib=768 * GIB)

    assert rows(cluster(), one, MEMORY) == [("Memory per server (P1)", "512 GiB", "768 GiB")]
    assert rows(cluster(), both, MEMORY) == [("Memory per server (Primary site)", "512 GiB", "768 GiB")]
    assert [change.subjects for change in compare_hardware(cluster(), both, [MEMORY])] == [("p1", "p2")]


def test_one_more_or_less_of_the_same_server_changes_only_the_count():
    assert rows(cluster(2, 1), cluster(2, 2), NODES, MEMORY, CORES, VOTES) == [("Servers", "2+1", "2+2")]
    assert rows(cluster(2, 2), cluster(2, 1), NODES, MEMORY, CORES, VOTES) == [("Servers", "2+2", "2+1")]


def test_an_added_or_removed_server_of_another_size_is_named():
    mixed = changed(cluster(), "nodes", "s2", memory_mib=768 * GIB)

    assert rows(cluster(2, 1), mixed, MEMORY) == [("Memory per server (S2)", "512 GiB", "768 GiB")]
    assert rows(mixed, cluster(2, 1), MEMORY) == [("Memory per server (S2)", "768 GiB", "")]


def test_capacities_are_in_tib_unless_rounding_would_hide_the_change():
    ten, eight, nearly_ten = (changed_all(cluster(), "arrays", usable_gib=gib) for gib in (10_240, 8192, 10_230))

    assert rows(ten, eight, ORDERED_CAPACITY) == [("Array capacity", "10 TiB", "8 TiB")]
    assert rows(ten, nearly_ten, ORDERED_CAPACITY) == [("Array capacity", "10,240 GiB", "10,230 GiB")]


def test_the_only_link_is_named_too():
    slow = changed(cluster().evolve(replication_links=()), "network_links", "link-lan", name="LAN", rate_mbit=1000)
    fast = changed(slow, "network_links", "link-lan", rate_mbit=10_000)

    assert rows(slow, fast, BANDWIDTH) == [("Bandwidth (LAN)", "1 Gbit/s", "10 Gbit/s")]
