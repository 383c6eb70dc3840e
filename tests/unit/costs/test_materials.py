"""What has to be bought: like parts together, nothing twice, and the same sum as the costs."""

from designer.analysis.lookups import needed_gib
from designer.costs.bill import costs
from designer.costs.materials import arrays, lines, servers
from designer.model.link import LinkProtocol
from tests.support.designs import changed, changed_all, sound, with_settings


def names(lots: object) -> list[list[str]]:
    return [[part.name for part in lot.parts] for lot in lots]


def test_servers_that_differ_in_name_and_site_alone_are_one_kind():
    assert names(servers(sound())) == [["P1", "P2", "S1", "S2"]]


def test_another_size_or_price_is_another_kind():
    design = changed(changed(sound(), "nodes", "s1", memory_mib=65_536), "nodes", "p2", cost=9000.0)

    assert names(servers(design)) == [["P1", "S2"], ["P2"], ["S1"]]


def test_an_array_needs_room_for_every_copy_on_it():
    design = sound()

    assert [needed_gib(design, array) for array in design.arrays] == [
        sum(lun.r1.size_gib for lun in design.luns),
        sum(lun.r2.size_gib for lun in design.luns),
    ]


def test_a_link_over_another_line_is_not_bought_again():
    design = changed_all(sound(), "replication_links", protocol=LinkProtocol.FCIP, carried_by="link-lan")

    assert names(lines(sound())) == [["Replication"], ["LAN"]]
    assert names(lines(design)) == [["LAN"]]


def test_amounts_add_up_to_the_costs():
    """2 × 10,000 + 2 × 12,000 + 2 × 50,000 + 1,000 + 3 × 12,000."""
    design = changed_all(changed_all(sound(), "nodes", cost=10_000.0), "arrays", cost=50_000.0)
    for node in ("s1", "s2"):
        design = changed(design, "nodes", node, cost=12_000.0)
    design = changed_all(design, "replication_links", cost=1000.0, cost_per_year=12_000.0)
    design = with_settings(design, "costs", years=3)

    amounts = [lot.amount(3) for lot in (*servers(design), *arrays(design), *lines(design))]

    assert amounts == [20_000, 24_000, 100_000, 37_000, None]
    assert sum(amount or 0 for amount in amounts) == costs(design).total == 181_000
