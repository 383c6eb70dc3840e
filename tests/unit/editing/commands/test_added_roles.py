"""Roles that are not VMs are added, copied and reshaped without clashing names or addresses."""

from designer.editing.commands.elements import AddElement
from designer.editing.copying.clipboard import copy
from designer.editing.copying.duplicate import CopyElements, PasteProperties
from designer.editing.support.new_elements import ElementKind
from designer.model.workload import WorkloadKind
from designer.planning.reshape import reshape, shapes
from tests.support.added_roles import FILE_SERVER, SQL_SERVER, project_with_roles

PROJECT = project_with_roles()
DESIGN = PROJECT.designs[0]


def test_a_role_comes_with_its_group_a_replicated_lun_and_a_network_name():
    role = DESIGN.vm(FILE_SERVER)
    assert (role.name, role.network_name, role.kind) == ("FS-01", "FS-01", WorkloadKind.FILE_SERVER)
    assert DESIGN.group_of(role.id).name == "FS-01"
    assert DESIGN.lun(role.luns[0]).r2 is not None


def test_a_second_role_takes_the_next_name():
    adding = AddElement(DESIGN.id, ElementKind.VM, workload_kind=WorkloadKind.FILE_SERVER)
    role = adding.apply(PROJECT).designs[0].vms[-1]
    assert (role.name, role.network_name) == ("FS-02", "FS-02")


def test_a_copy_has_its_own_network_name_and_no_address():
    role = CopyElements(DESIGN.id, (FILE_SERVER,)).apply(PROJECT).designs[0].vms[-1]
    assert (role.kind, role.network_name, role.address) == (WorkloadKind.FILE_SERVER, "FS-02", "")


def test_pasted_properties_leave_a_roles_identity_alone():
    pasting = PasteProperties(DESIGN.id, (SQL_SERVER,), copy(DESIGN, (FILE_SERVER,)))
    role = pasting.apply(PROJECT).designs[0].vm(SQL_SERVER)
    assert (role.kind, role.network_name, role.address) == (WorkloadKind.SQL_SERVER, "SQL-01", "")


def test_reshaping_keeps_the_roles():
    reshaped = reshape(DESIGN, shapes(DESIGN, 3, 2)[-1])
    assert [(vm.kind, vm.network_name) for vm in reshaped.vms] == [(vm.kind, vm.network_name) for vm in DESIGN.vms]
