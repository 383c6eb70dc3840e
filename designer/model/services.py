"""Services that protect themselves: domain controllers and SQL Server availability groups (docs/services.md).

The architect marks VMs that share a Service name with a ``ServiceKind``. They stay ordinary VMs, which restart and
fail over like any other. Where that is not enough, a surviving partner counts; ``analysis.takeovers`` decides that.
"""

from operator import is_

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.memoize import memoize
from designer.base.texts import Message
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.model.workload import ServiceKind, VirtualMachine

GROUP_TAKEOVER_S = 60
ASYNC_GROUP_LOSS_S = 60
DIRECTORY_LOSS_S = 15 * 60
"""Assumptions. Fifteen minutes is the shortest interval at which directory sites replicate; the runbook sets it."""


class MarkedService(Struct, frozen=True):
    """A service that protects itself, with at least two ``members``.

    In a group, the ``active`` one takes the writes.
    """

    name: str
    kind: ServiceKind
    members: tuple[VirtualMachine, ...]
    active: VirtualMachine

    @property
    def is_group(self) -> bool:
        return self.kind is not ServiceKind.CONTROLLERS


class Takeover(Struct, frozen=True):
    """After a failure, the VM called ``partner`` serves in place of the VM with the id ``member``.

    It ``changes_roles`` unless the partner was a group's active member already. The targets judge it only if they
    would judge the member itself, which they do not for a VM of the standby.
    """

    member: str
    partner: Message
    kind: ServiceKind
    time_s: float
    loss_s: float
    is_automatic: bool
    changes_roles: bool = True
    is_judged: bool = True

    @property
    def is_of_directory(self) -> bool:
        return self.kind is ServiceKind.CONTROLLERS


@memoize(same=is_)
def services_of(design: Design) -> tuple[MarkedService, ...]:
    marked = (vm for vm in design.vms if vm.service_kind and vm.is_vm and vm.service.strip())
    services = []
    for (name, kind), members in group_by(marked, lambda vm: (vm.service.strip(), vm.service_kind)).items():
        if kind is not None and len(members) > 1:
            at_primary = (vm for vm in members if site_role_of(design, vm) is SiteRole.PRIMARY)
            services.append(MarkedService(name, kind, tuple(members), next(at_primary, members[0])))
    return tuple(services)


def partnered_ids(design: Design) -> set[str]:
    """Return the members that have a partner at another site."""
    spanning = (service for service in services_of(design) if spans_sites(design, service.members))
    return {vm.id for service in spanning for vm in service.members}


def spans_sites(design: Design, vms: tuple[VirtualMachine, ...]) -> bool:
    return len({design.node(vm.node).site for vm in vms}) > 1


def site_role_of(design: Design, vm: VirtualMachine) -> SiteRole:
    return design.site(design.node(vm.node).site).role
