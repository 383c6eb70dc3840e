"""The document lists roles that are not VMs apart from the VMs, and does not count them as guests."""

from designer.assets.translations import translator
from designer.costs.licences import processor_count
from designer.model.labels.role_texts import role_counts
from designer.report.sections.inventory.infrastructure import vm_sizes
from designer.report.sections.inventory.roles import roles_table
from tests.support.added_roles import project_with_roles

DESIGN = project_with_roles().designs[0]


def test_roles_are_counted_by_kind():
    assert translator("en").render(role_counts(DESIGN.vms[:3])) == "2 VMs and 1 file server"


def test_the_table_gives_network_name_address_and_disks():
    rows = roles_table(DESIGN).rows
    assert [row[0].text for row in rows] == ["FS-01", "SQL-01", "SVC-01"]
    assert rows[0][2:5] == ("FS-01", "10.0.0.50", "LUN-03")


def test_roles_are_not_guests():
    assert sum(int(row[0].text) for row in vm_sizes(DESIGN).rows) == 2
    assert processor_count(DESIGN).vcpus == sum(vm.vcpus for vm in DESIGN.vms[:2])
