"""The generation of a new VM: 2 wherever the hosts and the guest support it, as Microsoft recommends (S142)."""

import re
from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.era import Era
from designer.model.reference.guests import GuestFamily, guest_family, normalised_guest
from designer.model.workload import VirtualMachine

_BIOS_GUESTS = re.compile(
    r"windows\W+(server\W+)?(200[038]|xp|vista|7)\b|32.bit|(red hat|rhel|centos)\D*5\b|suse\D*11\b|debian\D*7\b"
    r"|oracle linux\D*[56]\b|ubuntu\D*12\b|freebsd\D*(8|9|10)\b",
)
_GENERATION_1_VCPUS, _GENERATION_1_MIB = 64, 2**20
"""The limits of generation 1 (S55)."""


def has_generations(design: Design) -> bool:
    """Whether every node can run generation 2, which came with Windows Server 2012 R2."""
    eras = list(Era)
    return all(eras.index(node.os) >= eras.index(Era.W2012R2) for node in design.nodes)


def vm_generation(vm: VirtualMachine) -> int:
    """Return the generation for the VM's guest, on hosts that have both."""
    return 1 if _BIOS_GUESTS.search(normalised_guest(vm.guest_os)) else 2


def generation_notes(vms: Sequence[VirtualMachine]) -> Iterator[Message]:
    """Yield what to check before the VMs are created, because their generation cannot be changed."""
    modern = [vm for vm in vms if vm_generation(vm) == 2]
    if modern:
        yield msg(
            "Generation 2 boots by UEFI, and a VM's generation cannot be changed later. For an existing disk that "
            "boots by BIOS, create the VM with -Generation 1."
        )
    if any(guest_family(vm.guest_os) in {GuestFamily.OTHER, GuestFamily.UNKNOWN} for vm in modern):
        yield msg("For a Linux guest, choose the UEFI CA template for Secure Boot, or turn Secure Boot off.")
    if too_large := tuple(vm.name for vm in vms if vm_generation(vm) == 1 and _exceeds_generation_1(vm)):
        yield msg(
            "The guest OS of {vms} needs generation 1, which allows 64 virtual processors and 1\u00a0TB of memory. "
            "Reduce the size or change the guest OS first.",
            vms=too_large,
        )


def _exceeds_generation_1(vm: VirtualMachine) -> bool:
    return vm.vcpus > _GENERATION_1_VCPUS or vm.memory.largest_mib > _GENERATION_1_MIB
