"""What the tests and the documents say of two single hosts that each run a VM without a replica."""

import pytest

from designer.base.texts import ENGLISH
from designer.costs.licences import recovery_rights_text
from designer.model.design import Design
from designer.model.switch import NetworkLayout
from designer.model.workload import ServiceRole
from designer.report.sections.by_architecture.two_clusters import standby_name_services
from designer.resilience.evaluation.matrix import row
from designer.runbook.acceptance.plan import plan_tests
from designer.runbook.writers.document import runbook
from tests.support.unstretched import replicated


def with_controllers(role: ServiceRole = ServiceRole.DOMAIN_CONTROLLER_AND_DNS) -> Design:
    design = replicated(1, 1, vms=4)
    first, second, *others = design.vms
    own = {"replicated": False, "service_role": role}
    controllers = first.evolve(name="DC1", **own), second.evolve(name="DC2", node="s1", luns=(), **own)
    return design.evolve(vms=(*controllers, *others))


def limit_of(design: Design, event: str) -> str:
    return str(plan_tests(design, [row(design, event)], None)[-1].limit)


def test_the_limits_are_those_of_the_replicated_vms() -> None:
    primary, standby = (limit_of(with_controllers(), event) for event in ("node:p1", "node:s1"))

    assert primary.startswith("All replicated VMs run within")
    assert primary.endswith("of writes. Off until the repair: DC1.")
    assert standby == "No replicated VM restarts. No replicated VM loses a write. Off until the repair: DC2."
    assert limit_of(replicated(1, 1, vms=4), "node:s1") == "No VM restarts. No write is lost."


def test_a_standby_host_with_a_vm_is_not_offered_recovery_rights() -> None:
    assert str(recovery_rights_text(with_controllers())) == "Both sites are licensed."
    assert "may not need a licence" in str(recovery_rights_text(replicated(1, 1, vms=4)))


def test_a_controller_at_the_standby_is_not_asked_for() -> None:
    assert str(standby_name_services(with_controllers())) == "The standby site has its own domain controller: DC2."
    assert "needs a DNS" in str(standby_name_services(with_controllers(ServiceRole.DOMAIN_CONTROLLER)))
    assert standby_name_services(replicated(1, 1, vms=4)) is None


@pytest.mark.every_case
def test_single_hosts_hear_of_no_cluster_that_uses_their_ports() -> None:
    text = runbook(replicated(1, 1, vms=4, network=NetworkLayout.CONVERGED), "md", ENGLISH).decode()

    assert "Disable unused ports" in text
    assert "the cluster would" not in text
