"""Counts of clustered roles by kind, so that a file server is never called a VM."""

from collections import Counter
from collections.abc import Iterable

from designer.base.texts import Message, as_message, msg_n
from designer.model.design import Design
from designer.model.reference.guests import GuestFamily, guest_family
from designer.model.workload import VirtualMachine, WorkloadKind


def has_only_vms(design: Design) -> bool:
    """Whether texts may call all the design's roles VMs."""
    return all(role.is_vm for role in design.vms)


def counted(count: int, *, roles: bool) -> Message:
    """Count VMs, or roles of any kind, as the subject of a sentence."""
    return msg_n("{n} role", "{n} roles", count) if roles else msg_n("{n} VM", "{n} VMs", count)


def unknown_guests_text(vms: Iterable[VirtualMachine]) -> Message | None:
    """Say how many VMs are licensed as Windows Server only for want of a known guest OS; None if none is."""
    count = sum(vm.is_vm and guest_family(vm.guest_os) is GuestFamily.UNKNOWN for vm in vms)
    if not count:
        return None
    return msg_n(
        "{n} VM has no recognised guest OS and counts as Windows Server for licensing.",
        "{n} VMs have no recognised guest OS and count as Windows Server for licensing.",
        count,
    )


def role_counts(roles: Iterable[VirtualMachine], *, spelled_out: bool = False) -> Message:
    """Count the roles by kind, as in "6 VMs and 1 file server"; ``spelled_out`` says "virtual machines"."""
    by_kind = Counter(role.kind for role in roles)
    kinds = [kind for kind in WorkloadKind if by_kind[kind]] or [WorkloadKind.VIRTUAL_MACHINE]
    counts = tuple(_count(kind, by_kind[kind], spelled_out=spelled_out) for kind in kinds)
    return counts[0] if len(counts) == 1 else as_message(counts)


def _count(kind: WorkloadKind, n: int, *, spelled_out: bool) -> Message:
    match kind:
        case WorkloadKind.FILE_SERVER:
            return msg_n("{n} file server", "{n} file servers", n)
        case WorkloadKind.SQL_SERVER:
            return msg_n("{n} SQL Server instance", "{n} SQL Server instances", n)
        case WorkloadKind.GENERIC_SERVICE:
            return msg_n("{n} generic service", "{n} generic services", n)
        case _ if spelled_out:
            return msg_n("{n} virtual machine", "{n} virtual machines", n)
        case _:
            return msg_n("{n} VM", "{n} VMs", n)
