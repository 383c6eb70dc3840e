"""The build sets the interval of directory replication that the design's data loss assumes."""

import pytest

from designer.model.workload import ServiceKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed
from tests.support.runbook_texts import all_steps
from tests.support.services import marked, with_vm
from tests.support.unstretched import replicated


def stretched(kind, node):
    design = changed(built(Blueprint(2, 2, WitnessPlace.THIRD, vms=2)), "vms", "vm-02", node=node)
    return with_vm(design, *(vm.evolve(service="S", service_kind=kind) for vm in design.vms))


def site_link_steps(design):
    return [step for step in all_steps(design) if "S605" in step.references]


@pytest.mark.slow
@pytest.mark.parametrize("secondary_nodes", [2, 1])
def test_two_clusters_set_the_site_link_once(secondary_nodes):
    # Marked as a group, the second member moves to the standby.
    design = marked(replicated(2, secondary_nodes, vms=3), ServiceKind.ASYNC_GROUP)
    controllers = (vm.evolve(service_kind=ServiceKind.CONTROLLERS) for vm in design.vms[:2])

    assert len(site_link_steps(with_vm(design, *controllers))) == 1


@pytest.mark.slow
def test_controllers_at_both_sites_get_15_minutes_instead_of_the_default():
    (step,) = site_link_steps(stretched(ServiceKind.CONTROLLERS, "s1"))

    assert "Set Replicate every to 15 minutes" in str(step.points[0])
    assert "default interval is 180 minutes" in str(step.notes[0])


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "node"), [(ServiceKind.CONTROLLERS, "p2"), (ServiceKind.ASYNC_GROUP, "s1")])
def test_other_services_need_no_site_link(kind, node):
    assert site_link_steps(stretched(kind, node)) == []
