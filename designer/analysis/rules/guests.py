"""Rules for what needs attention when VMs move to Hyper-V: their disks, guests, firmware and networks."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.analysis.rules import vm_limits
from designer.base.texts import msg, msg_n, sentences
from designer.base.units import MIB_PER_GIB, memory_text
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.model.vlans import guest_networks
from designer.model.workload import disk_sharers
from designer.planning.network.routing import planned_networks
from designer.planning.network.vm_networks import guest_vlans, vms_by_network
from designer.resilience.evaluation.name_lists import abbreviated_list, named


def shared_disks(design: Design) -> Iterator[Observation]:
    """CL40: a shared disk must be rebuilt, and exactly one VM must count its size."""
    if disks := disk_sharers(design.vms):
        vms = tuple(dict.fromkeys(vm.id for users in disks.values() for vm, _ in users))
        size = memory_text(sum(max(gib for _, gib in users) for users in disks.values()) * MIB_PER_GIB)
        wrong = [name for name, users in disks.items() if sum(gib > 0 for _, gib in users) != 1]
        attached = msg_n(
            "{n} shared disk is attached to {vms}.",
            "{n} shared disks are attached to {vms}.",
            len(disks),
            vms=named(design, vms),
        )
        if wrong:
            counted = msg(
                "The size of {disks} is missing, or is counted more than once.", disks=abbreviated_list(wrong)
            )
        else:
            counted = msg("The size, {size}, is counted once.", size=size)
        missing_size = (
            msg("Enter the size of {disks} at exactly one VM.", disks=abbreviated_list(wrong)) if wrong else None
        )
        rebuild = msg(
            "Rebuild each as a VHD Set on a CSV (Windows Server 2016 or later), or as a LUN that the guests "
            "connect to. Check that replication and backup cover it; the recovery times assume so."
        )
        yield Observation(vms, sentences(attached, counted), sentences(missing_size, rebuild))


def raw_disks(design: Design) -> Iterator[Observation]:
    """CL41: the design counts a raw disk as a virtual one."""
    if vms := ids(vm for vm in design.vms if vm.has_raw_disk and vm.is_vm):
        yield Observation(
            vms,
            msg("The raw disks (RDM or pass-through) of {vms} are sized as virtual disks.", vms=named(design, vms)),
            msg("Copy their data to virtual disks. A LUN that stays raw needs its own mapping and replication."),
        )


def unknown_vlans(design: Design) -> Iterator[Observation]:
    """NE29: no trunk can carry a network whose VLAN is not known."""
    if unknown := {name: vms for (name, vlan), vms in vms_by_network(design).items() if vlan is None}:
        yield Observation(
            tuple(dict.fromkeys(key for vms in unknown.values() for key in vms)),
            msg("The VLAN of {networks} is to be confirmed.", networks=abbreviated_list(list(unknown))),
            msg("Enter each VLAN in the networks of one of its VMs. Until then, the adapters stay disconnected."),
        )


def guests_on_host_vlan(design: Design) -> Iterator[Observation]:
    """NE30: guests would see the traffic of the hosts or the storage."""
    used = guest_vlans(design)
    for network in planned_networks(design) if used else ():
        if network.vlan in used and network not in guest_networks(design):
            yield Observation(
                (network.id,) if network.id in design.by_id else (),
                msg("VMs use VLAN {vlan}, which belongs to {network}.", vlan=str(network.vlan), network=network.name),
                msg("Give each network a VLAN of its own."),
            )


_W, _ASSUMED = Severity.WARNING, Standing.JUDGEMENT
MOVE_RULES: tuple[Rule, ...] = (
    Rule("CL40", _W, msg("Shared disks"), shared_disks, ("S451",)),
    Rule("CL41", _W, msg("Raw disks"), raw_disks, (), _ASSUMED),
    *vm_limits.RULES,
)
"""The rules whose findings the high-level design lists for the move."""
RULES: tuple[Rule, ...] = (
    *MOVE_RULES,
    Rule("NE29", _W, msg("VM network without a VLAN"), unknown_vlans, (), _ASSUMED),
    Rule("NE30", _W, msg("VMs on an infrastructure VLAN"), guests_on_host_vlan, (), _ASSUMED),
)
