"""Adding and removing single dependencies in a file server's tree."""

import pytest

from designer.base.errors import EditRefused
from designer.base.texts import ENGLISH
from designer.editing.commands.dependencies import AddDependency, RemoveDependency
from designer.editing.commands.resources import AddResource
from designer.model.project import Project
from designer.model.workload import FurtherKind, WorkloadKind
from designer.planning.blueprint import Blueprint, build
from designer.resilience.failover.dependencies import resources_of

_PLAIN = build(Blueprint(2, 1, vms=1))
_ROLE = _PLAIN.evolve(vms=(_PLAIN.vms[0].evolve(kind=WorkloadKind.FILE_SERVER),))
AT, SECOND = (_ROLE.id, "group-01"), "resource-1"
PROJECT = AddResource(*AT, FurtherKind.IP_ADDRESS, "Second").apply(Project(title="Files", designs=(_ROLE,)))


def name_needs(project: Project) -> str:
    design = project.designs[0]
    return next(it.expression for it in resources_of(design, design.groups[0]) if it.name == "Network Name")


@pytest.mark.parametrize("name", ["IP Address", "Network Name", "File Server", "Second"])
def test_a_new_resource_does_not_take_the_name_of_one_that_the_role_has(name):
    design = AddResource(*AT, FurtherKind.IP_ADDRESS, name).apply(PROJECT).designs[0]

    names = [resource.name for resource in resources_of(design, design.groups[0])]
    assert len(set(names)) == len(names) == 7


def test_a_second_address_joins_the_built_in_one_with_or_and_leaves_again():
    joined = AddDependency(*AT, "configuration", SECOND, ("address",)).apply(PROJECT)
    left = RemoveDependency(*AT, "configuration", ("address", SECOND), (SECOND,)).apply(joined)

    assert (name_needs(joined), name_needs(left)) == ("[IP Address] or [Second]", "[IP Address]")
    with pytest.raises(EditRefused):
        RemoveDependency(*AT, "configuration", ("address", SECOND), ("address",)).apply(joined)


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        (AddDependency(*AT, "configuration", "vm"), "Network Name → File Server → Network Name"),
        (AddDependency(*AT, SECOND, SECOND), "Second → Second"),
        (AddDependency(*AT, "disk", "configuration"), "puts Physical Disk first"),
        (AddDependency(*AT, "vm", "disk"), "already depends on Physical Disk"),
        (AddDependency(*AT, "vm", SECOND, ("disk",)), "cannot have an alternative"),
        (AddDependency(*AT, "address", SECOND), "cannot be changed"),
        (AddDependency(*AT, "vm", "agent"), "has no resource “agent”"),
        (RemoveDependency(*AT, "vm", ("disk",), ("disk",)), "cannot be removed"),
    ],
)
def test_a_refusal_names_the_reason(command, reason):
    with pytest.raises(EditRefused) as refused:
        command.apply(PROJECT)

    assert reason in ENGLISH.render(refused.value.message)
