"""The runbook creates and moves roles that are not VMs with their own commands."""

import pytest

from designer.runbook.assemble import assemble
from tests.support.added_roles import project_with_roles


@pytest.fixture(scope="module")
def lines() -> dict[str, list[str]]:
    return {
        procedure.word: [
            line.strip() for step in procedure.steps for one in step.commands for line in one.text.splitlines()
        ]
        for procedure in assemble(project_with_roles().designs[0]).procedures
    }


@pytest.mark.every_case
def test_roles_are_created_by_their_cmdlets(lines):
    build = lines["Build"]
    assert "Add-ClusterFileServerRole -Name 'FS-01' -Storage 'LUN-03' -StaticAddress '10.0.0.50'" in build
    assert "Add-ClusterGenericServiceRole -ServiceName 'Bob''s $pooler' -Name 'SVC-01' -Storage 'LUN-05'" in build
    assert sum(line.startswith("Add-ClusterVirtualMachineRole") for line in build) == 2


@pytest.mark.every_case
@pytest.mark.parametrize(("procedure", "node"), [("Move", "S1"), ("Return", "P1")])
def test_roles_are_moved_and_only_vms_migrated(lines, procedure, node):
    assert f"Move-ClusterGroup -Name 'FS-01' -Node '{node}'" in lines[procedure]
    assert sum("Move-ClusterVirtualMachineRole" in line for line in lines[procedure]) == 2
