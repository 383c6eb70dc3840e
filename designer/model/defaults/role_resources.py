"""The cluster resources that a role other than a VM has by its kind, and their names (docs/model/roles.md)."""

from collections.abc import Mapping

from designer.model.workload import (
    BUILT_IN_RESOURCE_NAMES,
    BUILT_IN_RESOURCES,
    ROLE_ADDRESS,
    ROLE_AGENT,
    FurtherKind,
    FurtherResource,
    ResourceGroup,
    VirtualMachine,
    WorkloadKind,
)

NETWORK_NAME, IP_ADDRESS, SQL_AGENT = "Network Name", "IP Address", "SQL Server Agent"

SERVICE_TYPES: Mapping[WorkloadKind, str] = {
    WorkloadKind.FILE_SERVER: "File Server",
    WorkloadKind.SQL_SERVER: "SQL Server",
    WorkloadKind.GENERIC_SERVICE: "Generic Service",
}
"""The cluster resource type of each role's service."""

ADDRESS_ONLINE_MS = 1000
"""The assumed time for an IP Address resource of a role to come online."""
FURTHER_TYPES = {
    FurtherKind.IP_ADDRESS: IP_ADDRESS,
    FurtherKind.NETWORK_NAME: NETWORK_NAME,
    FurtherKind.GENERIC_SERVICE: "Generic Service",
    FurtherKind.GENERIC_APPLICATION: "Generic Application",
    FurtherKind.GENERIC_SCRIPT: "Generic Script",
    FurtherKind.FILE_SHARE: "File Share",
}
"""The cluster resource types, as Windows names them."""


def address_resources(role: VirtualMachine) -> tuple[FurtherResource, ...]:
    """Return an IP Address resource for each address of the role, and one while it has none yet."""
    return tuple(
        FurtherResource(
            id=ROLE_ADDRESS if number == 1 else f"{ROLE_ADDRESS}-{number}",
            name=f"{IP_ADDRESS} {address}" if len(role.addresses) > 1 else IP_ADDRESS,
            kind=FurtherKind.IP_ADDRESS,
            online_ms=ADDRESS_ONLINE_MS,
            offline_ms=0,
        )
        for number, address in enumerate(role.addresses or ("",), start=1)
    )


def agent_resources(role: VirtualMachine) -> tuple[FurtherResource, ...]:
    """Return the SQL Server Agent of a SQL Server instance; other roles have none."""
    return (FurtherResource(id=ROLE_AGENT, name=SQL_AGENT),) if role.kind is WorkloadKind.SQL_SERVER else ()


def resource_names(role: VirtualMachine, group: ResourceGroup) -> dict[str, str]:
    """Return the display names of a VM's or another role's resources by their ids in fault targets."""
    names = dict(zip(BUILT_IN_RESOURCES, BUILT_IN_RESOURCE_NAMES, strict=True))
    further = group.further_resources
    if not role.is_vm:
        names |= {"vm": SERVICE_TYPES[role.kind], "configuration": NETWORK_NAME}
        further = (*address_resources(role), *agent_resources(role), *further)
    return names | {resource.id: resource.name for resource in further}
