"""What an existing server needs to become the planned one."""

from designer.costs.additions import added_parts
from designer.costs.parts import existing_parts_of, server_parts
from tests.support.designs import changed, changed_all
from tests.support.today import grown_cluster


def test_a_second_hba_orders_no_ethernet_port():
    today = changed_all(grown_cluster(), "nodes", owned=True, hbas=1, hba_rate_mbit=64_000)
    planned = changed(today, "nodes", "p1", hbas=2).evolve(existing_parts=existing_parts_of(today))

    (part,) = added_parts(planned, server_parts(planned))

    assert (part.count, part.subjects) == (1, ("p1",))
    assert part.kind.endswith("/64000")
