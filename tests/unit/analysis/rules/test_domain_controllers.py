"""Rules and documents know a domain controller by its name as well as by its role."""

import pytest

from designer.analysis.run import analyse
from designer.model.workload import ServiceRole
from designer.report.sections.by_architecture.cluster_texts import controllers_of
from designer.report.sections.by_architecture.lookup import writer_of
from tests.support.designs import changed
from tests.support.findings import found
from tests.support.pool_designs import campus, on_site_pools, stretch


@pytest.mark.parametrize(
    ("fields", "is_controller"),
    [
        ({"name": "DC01"}, True),
        ({"name": "prg-dc2.example.com"}, True),
        ({"name": "zeus", "service_role": ServiceRole.DOMAIN_CONTROLLER}, True),
        ({"name": "dc1-web01"}, False),
    ],
)
def test_rules_and_documents_agree_on_the_controllers(fields, is_controller):
    design = on_site_pools(2, 2)
    vm_id = design.vms[0].id
    design = changed(design, "vms", vm_id, **fields)
    expected = [vm_id] if is_controller else []

    assert controllers_of(design) == expected
    for rule in ("CL19", "HR14"):
        assert [subject for finding in found(design, rule) for subject in finding.subjects] == expected


def test_the_findings_follow_a_rename():
    design = on_site_pools(2, 2)
    before = {finding.rule for finding in analyse(design)}
    after = {finding.rule for finding in analyse(changed(design, "vms", design.vms[0].id, name="DC01"))}

    assert after - before == {"CL19", "HR14"}


@pytest.mark.parametrize("make", [stretch, campus, lambda: on_site_pools(2, 2)])
def test_the_client_is_asked_for_a_controller_outside_the_cluster(make):
    design = make()

    (_, need), *_ = writer_of(design).services(design)

    assert "outside the cluster" in str(need)
