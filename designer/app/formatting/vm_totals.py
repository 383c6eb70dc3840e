"""The line that sums up a design's VMs, on Requirements and above the table of VMs."""

from collections.abc import Container

from designer.base.quantities import MEMORY, SPACE
from designer.base.texts import Translator, msg, msg_n
from designer.model.design import Design
from designer.model.write_load import write_load


def vm_totals(design: Design | None, words: Translator, *, without: Container[str] = ()) -> str:
    """Sum the VMs, leaving out those whose ids are in ``without``."""
    if design is None or not design.vms:
        return words.render(msg("No VMs yet"))
    all_vms = [vm for vm in design.vms if vm.is_vm]
    vms = [vm for vm in all_vms if vm.id not in without]
    count = msg_n("{n} VM", "{n} VMs", len(vms))
    if len(vms) < len(all_vms):
        count = msg_n("{some} of {n} VM", "{some} of {n} VMs", len(all_vms), some=len(vms))
    memory_mib = sum(vm.memory.used_mib for vm in vms)
    disks_gib = sum(gib for vm_id, gib in write_load(design).disks_gib.items() if vm_id not in without)
    parts = (
        count,
        msg_n("{n} vCPU", "{n} vCPUs", sum(vm.vcpus for vm in vms)),
        msg("{size} of memory", size=MEMORY.rounded(memory_mib, words)),
        msg("{size} of disks", size=SPACE.rounded(disks_gib, words)),
    )
    return " · ".join(map(words.render, parts))
