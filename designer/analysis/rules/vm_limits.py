"""Rules for VMs that cannot run as they are entered, or that Microsoft does not support so.

Three things limit a VM: the hosts' Windows version, its generation and its guest. The findings, the high-level design's
list for the move and the runbook's step before the VMs are created all show the observations of this module.
Simulations assume that this step has been done, and a caveat says so.
"""

from collections.abc import Iterator

from designer.analysis.finding import Severity, SharedCause
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.grouping import multimap
from designer.base.texts import Message, msg, msg_in
from designer.base.units import memory_text
from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.model.reference.guests import guest_limits, is_unsupported_guest, needs_bios
from designer.model.reference.limits import GENERATION_1_MEMORY_MIB, GENERATION_1_VCPUS
from designer.model.vm_generation import (
    exceeds_generation_1,
    has_generations,
    has_virtual_tpm,
    needs_tpm,
    vm_generation,
)
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.cpu_compatibility import CompatibilityMode, compatibility_mode
from designer.resilience.cluster.host_fit import own_cluster
from designer.resilience.evaluation.name_lists import abbreviated_list, named

_ERA_LABELS = frozenset(facts(era).label for era in Era)
_CHANGE_OR_ACCEPT = msg("Change the VM's size or its guest, or accept running it without support.")


def start_obstacles(design: Design) -> Iterator[Observation]:
    """Yield what keeps VMs from running at all until they are converted or made smaller."""
    yield from uefi_without_generation_2(design)
    yield from bios_without_generation_1(design)
    yield from too_large_for_generation_1(design)
    yield from too_large_for_hosts(design)
    if not has_virtual_tpm(design):
        yield from virtual_tpm(design)


def unsupported_guests(design: Design) -> Iterator[Observation]:
    """CL42: a VM that still has its generated name and guest is a placeholder, and is not judged."""
    vms = [vm for vm in design.vms if vm.is_vm and not _is_placeholder(vm)]
    yield from _unlisted_guests(design, vms)
    for guest, same_guest in multimap((vm.guest_os, vm) for vm in vms).items():
        yield from _unsupported_sizes(design, guest, same_guest)
    yield from _hidden_instructions(design, vms)


def uefi_without_generation_2(design: Design) -> Iterator[Observation]:
    """CL43: generation 2 needs hosts of 2012 R2 or later, and a guest that supports it."""
    is_old = not has_generations(design)
    if vms := ids(vm for vm in design.vms if vm.generation == 2 and vm.is_vm and (is_old or needs_bios(vm.guest_os))):
        yield Observation(
            vms,
            msg("UEFI needs generation 2, which the guest or a host does not support: {vms}.", vms=named(design, vms)),
            msg("Upgrade the guest or the hosts, or convert the boot disk to BIOS and choose generation 1."),
        )


def bios_without_generation_1(design: Design) -> Iterator[Observation]:
    """CL44: a VM that boots by BIOS must be converted if its guest or its size needs generation 2."""
    if not has_generations(design):
        return
    converted = [vm for vm in design.vms if vm.is_vm and vm.generation == 1 and vm_generation(vm) == 2]
    remedy = msg(
        "Convert each boot disk from MBR to GPT so that it boots by UEFI, or reinstall the guest, and choose "
        "generation 2. The runbook creates these VMs as generation 2."
    )
    if vms := ids(vm for vm in converted if needs_tpm(vm)):
        yield Observation(
            vms, msg("The guest OS of {vms} does not run in generation 1.", vms=named(design, vms)), remedy
        )
    if vms := ids(vm for vm in converted if not needs_tpm(vm) and _fits_its_host_version(design, vm)):
        yield Observation(vms, _generation_1_excess(design, vms), remedy)


def too_large_for_generation_1(design: Design) -> Iterator[Observation]:
    """CL45: no conversion helps a guest that runs only in generation 1. ME09 reports the limits of the hosts."""
    too_large = (vm for vm in design.vms if vm.is_vm and exceeds_generation_1(vm) and vm_generation(vm) == 1)
    if vms := ids(vm for vm in too_large if _fits_its_host_version(design, vm)):
        yield Observation(
            vms,
            _generation_1_excess(design, vms),
            msg("These guests do not run in generation 2. Make the VMs smaller, or upgrade the guests."),
        )


def virtual_tpm(design: Design) -> Iterator[Observation]:
    """CL46: a virtual TPM opens only on hosts that hold the certificates of the host that created it."""
    vms = ids(vm for vm in design.vms if needs_tpm(vm))
    if not vms:
        return
    message = msg("The guest OS of {vms} needs a virtual TPM.", vms=named(design, vms))
    if has_virtual_tpm(design):
        remedy = msg(
            "The runbook adds it. Copy the hosts' guardian certificates to every server at every site; without them, "
            "these VMs cannot migrate or fail over."
        )
        yield Observation(vms, message, remedy)
    else:
        remedy = msg("Hosts before Windows Server 2016 have no virtual TPM. Upgrade the hosts.")
        yield Observation(vms, message, remedy, Severity.ERROR)


def too_large_for_hosts(design: Design) -> Iterator[Observation]:
    """Yield ME09's part about VMs: the limits of the oldest Windows version in each cluster."""
    oldest = oldest_era(design)
    if oldest is None:
        return
    for vm in design.vms:
        if any(_version_excess(vm, oldest)):
            # The oldest node may belong to the other of two clusters.
            yield from _version_excess(vm, oldest_era(own_cluster(design, vm)) or oldest)


def limit_exceeded(
    element: Node | VirtualMachine, count: int | Message, most: int | Message, what: Message, *, era: Era
) -> Observation:
    """Report a node or a VM that has more of something than its Windows version supports."""
    remedy = msg("Stay within the limit of the Windows version, or use a newer one.")
    limit = msg("{os} supports {most} {what}, not {count}.", os=facts(era).label, most=most, what=what, count=count)
    text = msg(
        "{name} has {count} {what}; {os} supports {most}.",
        name=element.name,
        count=count,
        what=what,
        os=facts(era).label,
        most=most,
    )
    return Observation((element.id,), text, remedy, cause=SharedCause(limit, remedy))


def _version_excess(vm: VirtualMachine, era: Era) -> Iterator[Observation]:
    if not vm.is_vm:
        return
    most = facts(era)
    if vm.vcpus > most.max_vcpus_per_vm:
        what = msg_in("after a number", "virtual processors")
        yield limit_exceeded(vm, vm.vcpus, most.max_vcpus_per_vm, what, era=era)
    if vm.memory.largest_mib > most.max_vm_memory_mib:
        what = msg_in("after a number", "of memory")
        yield limit_exceeded(vm, memory_text(vm.memory.largest_mib), memory_text(most.max_vm_memory_mib), what, era=era)


def _fits_its_host_version(design: Design, vm: VirtualMachine) -> bool:
    return not any(_version_excess(vm, design.node(vm.node).os))


def _generation_1_excess(design: Design, vm_ids: tuple[str, ...]) -> Message:
    return msg(
        "Generation 1 allows {vcpus} vCPUs and {memory} of memory, which is too little for {vms}.",
        vcpus=GENERATION_1_VCPUS.value,
        memory=memory_text(GENERATION_1_MEMORY_MIB.value),
        vms=named(design, vm_ids),
    )


def _is_placeholder(vm: VirtualMachine) -> bool:
    return vm.guest_os in _ERA_LABELS and vm.name.casefold() == vm.id


def _unlisted_guests(design: Design, vms: list[VirtualMachine]) -> Iterator[Observation]:
    by_guest = multimap((vm.guest_os, vm) for vm in vms)
    for era in (era for era in Era if era in design.eras):
        guests = [guest for guest in by_guest if is_unsupported_guest(guest, era)]
        if wrong := ids(vm for guest in guests for vm in by_guest[guest]):
            yield Observation(
                wrong,
                msg(
                    "Microsoft does not list {guests} among the supported guests of {host}: {vms}.",
                    guests=abbreviated_list(guests),
                    host=facts(era).label,
                    vms=named(design, wrong),
                ),
                msg("Change the version of the guest or the hosts, or accept running it without support."),
            )


def _unsupported_sizes(design: Design, guest: str, vms: list[VirtualMachine]) -> Iterator[Observation]:
    limits = guest_limits(guest)
    most = limits.max_vcpus
    if most is not None and (too_large := ids(vm for vm in vms if vm.vcpus > most)):
        message = msg(
            "{guest} is supported with at most {vcpus} vCPUs, which is too few for {vms}.",
            guest=guest,
            vcpus=most,
            vms=named(design, too_large),
        )
        yield Observation(too_large, message, _CHANGE_OR_ACCEPT)
    if too_small := ids(vm for vm in vms if vm.vcpus < limits.min_vcpus or vm.memory.largest_mib < limits.min_mib):
        message = msg(
            "{guest} needs at least {vcpus} vCPUs and {memory} of memory. These VMs have less: {vms}.",
            guest=guest,
            vcpus=limits.min_vcpus,
            memory=memory_text(limits.min_mib),
            vms=named(design, too_small),
        )
        yield Observation(too_small, message, _CHANGE_OR_ACCEPT)


def _hidden_instructions(design: Design, vms: list[VirtualMachine]) -> Iterator[Observation]:
    """Only the dynamic compatibility mode of Windows Server 2025 leaves these instructions to a guest (S450)."""
    demanding = [vm for vm in vms if guest_limits(vm.guest_os).needs_sse_4_2]
    if affected := ids(vm for vm in demanding if compatibility_mode(design, vm) is CompatibilityMode.MINIMUM):
        yield Observation(
            affected,
            msg(
                "Processor compatibility mode hides POPCNT and SSE4.2, which the guest OS of {vms} needs to boot.",
                vms=named(design, affected),
            ),
            msg("Turn the mode off for these VMs, or use a cluster with Windows Server 2025 on every server."),
        )


_E, _W = Severity.ERROR, Severity.WARNING
RULES: tuple[Rule, ...] = (
    Rule(
        "CL42",
        _W,
        msg("Unsupported guest OS"),
        unsupported_guests,
        ("S450", "S530", "S570", "S571"),
        judges_names=True,
    ),
    Rule("CL43", _E, msg("UEFI without generation 2"), uefi_without_generation_2, ("S142",)),
    Rule("CL44", _E, msg("VM needs generation 2"), bios_without_generation_1, ("S55", "S530")),
    Rule("CL45", _E, msg("VM too large for generation 1"), too_large_for_generation_1, ("S55", "S142")),
    Rule("CL46", _W, msg("VM needs a virtual TPM"), virtual_tpm, ("S530", "S531")),
)
