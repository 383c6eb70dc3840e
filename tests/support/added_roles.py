"""A 2+1 design to which one role of each kind other than VM was added in the editor."""

from designer.editing.commands.elements import AddElement
from designer.editing.commands.properties import SetProperty
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.model.workload import WorkloadKind
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

FILE_SERVER, SQL_SERVER, SERVICE = "vm-03", "vm-04", "vm-05"


def project_with_roles() -> Project:
    """Two VMs, then FS-01 with an address on P1, and SQL-01 and SVC-01 on P2."""
    design = built(Blueprint(2, 1, vms=2))
    project = Project(title="Roles", designs=(design,))
    kinds = (WorkloadKind.FILE_SERVER, WorkloadKind.SQL_SERVER, WorkloadKind.GENERIC_SERVICE)
    for kind, node in zip(kinds, ("p1", "p2", "p2"), strict=True):
        project = AddElement(design.id, ElementKind.VM, inside=node, workload_kind=kind).apply(project)
    project = SetProperty(design.id, SERVICE, "service_name", "Bob's $pooler").apply(project)
    return SetProperty(design.id, FILE_SERVER, "address", "10.0.0.50").apply(project)
