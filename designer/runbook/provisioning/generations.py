"""The generation of a new VM: 2 wherever the hosts and the guest support it, as Microsoft recommends (S142)."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.era import Era
from designer.model.reference.guests import GuestFamily, guest_family, needs_bios
from designer.model.workload import VirtualMachine

_GENERATION_1_VCPUS, _GENERATION_1_MIB = 64, 2**20
"""The limits of generation 1 (S55)."""


def has_generations(design: Design) -> bool:
    """Whether every node can run generation 2, which came with Windows Server 2012 R2."""
    eras = list(Era)
    return all(eras.index(node.os) >= eras.index(Era.W2012R2) for node in design.nodes)


def vm_generation(vm: VirtualMachine) -> int:
    """Return the VM's own generation, or else that for its guest, on hosts that have both."""
    return vm.generation or (1 if needs_bios(vm.guest_os) else 2)


def generation_notes(vms: Sequence[VirtualMachine]) -> Iterator[Message]:
    """Yield what to check before the VMs are created, because their generation cannot be changed."""
    modern = [vm for vm in vms if vm_generation(vm) == 2]
    if any(vm.generation is None for vm in modern):
        yield msg(
            "Generation 2 boots by UEFI, and a VM's generation cannot be changed later. For an existing disk that "
            "boots by BIOS, create the VM with -Generation 1."
        )
    if any(guest_family(vm.guest_os) in {GuestFamily.OTHER, GuestFamily.UNKNOWN} for vm in modern):
        yield msg("For a Linux guest, choose the UEFI CA template for Secure Boot, or turn Secure Boot off.")
    if too_large := tuple(vm.name for vm in vms if vm_generation(vm) == 1 and _exceeds_generation_1(vm)):
        yield msg(
            "The guest OS or firmware of {vms} needs generation 1, which allows 64 virtual processors and 1\u00a0TB "
            "of memory. Reduce the size or convert the guest first.",
            vms=too_large,
        )


def _exceeds_generation_1(vm: VirtualMachine) -> bool:
    return vm.vcpus > _GENERATION_1_VCPUS or vm.memory.largest_mib > _GENERATION_1_MIB
