"""CL26, and the placement that avoids it."""

import pytest

from designer.model.era import Era
from designer.model.products import product_named
from designer.model.value_kind import ValueKind
from designer.model.workload import ServiceKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all
from tests.support.findings import found


def cluster(*, spread=False):
    storage = StorageChoice(product_named("active-active"))
    return built(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, vms=8, storage=storage, spread=spread))


def with_controllers(*node_ids, **changes):
    design = cluster()
    for number, node_id in enumerate(node_ids, 1):
        design = changed(design, "vms", f"vm-0{number}", name=f"DC0{number}", node=node_id, **changes)
    return design


def messages(design):
    return [str(finding.message) for finding in found(design, "CL26")]


def test_controllers_on_one_host_are_one_finding():
    assert messages(with_controllers("p1", "p1", set_values=(ValueKind.NODE,))) == [
        (
            "DC01 and DC02 provide one service (Domain controllers) and run on the same server, P1. "
            "If that server fails, the whole service stops."
        )
    ]


@pytest.mark.parametrize(
    "changes", [{"set_values": (ValueKind.NODE,)}, {"service": "AD", "service_kind": ServiceKind.CONTROLLERS}]
)
def test_one_site_counts_for_controllers_that_are_placed_or_marked(changes):
    [message] = messages(with_controllers("p1", "p2", **changes))
    assert message.startswith("DC01 and DC02 provide one service")
    assert "run only at the primary site" in message
    assert not messages(with_controllers("p1", "s1", **changes))
    assert not messages(with_controllers("p1", "p2"))


def test_what_keeps_controllers_apart_is_no_finding():
    together = with_controllers("p1", "p1")

    assert not messages(together.evolve(cluster=together.cluster.evolve(name_services_outside=True)))
    assert not messages(changed_all(together, "groups", anti_affinity=("AD",)))
    assert not messages(generate(together))
    assert not messages(with_controllers("p1"))


@pytest.mark.every_case
@pytest.mark.parametrize("spread", [True, False])
def test_placement_parts_any_two_members_of_a_group(spread):
    for partner in cluster().vms[1:]:
        design = cluster(spread=spread)
        for vm_id in ("vm-01", partner.id):
            design = changed(design, "vms", vm_id, service="SQL", service_kind=ServiceKind.SYNC_GROUP)
        design = generate(design)

        first, second = (design.node(design.vm(vm_id).node) for vm_id in ("vm-01", partner.id))
        assert first != second
        assert (first.site != second.site) == spread
        assert generate(design) is design
