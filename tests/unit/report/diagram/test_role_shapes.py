"""Exported diagrams distinguish other clustered roles from VMs."""

from designer.report.diagram.look import look_of
from designer.report.diagram.outline import outline
from tests.support.added_roles import project_with_roles


def test_other_roles_do_not_look_like_vms():
    looks = {shape.label: look_of(shape) for shape in outline(project_with_roles().designs[0]).shapes}

    assert looks["VM-01"] == looks["VM-02"] != looks["FS-01"] == looks["SQL-01"] == looks["SVC-01"]
