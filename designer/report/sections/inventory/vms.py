"""The list of VMs, in which equal VMs share a row."""

from collections.abc import Callable, Iterator, Sequence

from designer.base.grouping import multimap
from designer.base.texts import msg
from designer.base.units import memory_text
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.labels.network_names import adapters_text
from designer.model.tiers import start_priority
from designer.model.vm_devices import devices_in
from designer.model.vm_generation import has_generations, vm_generation
from designer.model.workload import VirtualMachine
from designer.planning.network.vm_networks import vm_adapters
from designer.report.content import Align, Column, Row, Table, Text
from designer.report.row_grouping import MOST_ROWS, rows_of_equals
from designer.report.sections.inventory.storage import volume_heading

_Cells = tuple[Text, ...]
_SIZE = (
    Column(msg("vCPU"), Align.RIGHT),
    Column(msg("Startup memory"), Align.RIGHT),
    Column(msg("Maximum"), Align.RIGHT),
    Column(msg("Dirty rate"), Align.RIGHT),
    Column(msg("Priority")),
)


def vm_tables(design: Design) -> tuple[Table, ...]:
    """Return one table, or one of sizes and one of places if that halves the rows.

    Of many VMs with LUNs of their own, the LUN map names the LUNs.
    """
    vms = [vm.evolve(priority=start_priority(design, vm)) if vm.tier else vm for vm in design.vms if vm.is_vm]

    def place(vm: VirtualMachine) -> _Cells:
        if len(vms) > MOST_ROWS and vm.luns and not any(design.lun(lun).csv for lun in vm.luns):
            return design.name_of(vm.node), msg("see the LUN map")
        return design.name_of(vm.node), ", ".join(map(design.name_of, vm.luns)) or "–"

    whole, sizes, places = _rows(vms, lambda vm: (*_size(vm), *place(vm))), _rows(vms, _size), _rows(vms, place)
    where = (Column(msg("Runs on")), Column(volume_heading(design)))
    names = Column(msg("VM"), share=3)
    if len(whole) < 2 * (len(sizes) + len(places)):
        table = Table(msg("Virtual machines"), (names, *_SIZE, *where), whole, name="vms")
        return table, *_device_tables(design, vms)
    return (
        Table(msg("Virtual machines"), (names, *_SIZE), sizes, name="vms"),
        Table(msg("Placement of the VMs"), (names, *where), places, name="vm-placement"),
        *_device_tables(design, vms),
    )


def memory_cells(vm: VirtualMachine) -> tuple[Text, Text]:
    """Return the startup memory and the maximum."""
    memory = vm.memory
    return memory_text(memory.startup_mib), memory_text(memory.largest_mib) if memory.is_dynamic else msg("static")


def _device_tables(design: Design, vms: Sequence[VirtualMachine]) -> Iterator[Table]:
    adapters, has_choice, shares = vm_adapters(design), has_generations(design), any(vm.shared_disks for vm in vms)

    def cells(vm: VirtualMachine) -> _Cells:
        disks = (", ".join(name for name, _ in devices_in(vm.shared_disks)) or "–",) * shares
        networks = adapters_text(adapters.get(vm.id, ()), vm.disconnected_adapters)
        return str(vm_generation(vm) if has_choice else 1), networks, *disks

    if adapters or shares or any(vm.generation for vm in vms):
        columns = [Column(msg("VM"), share=3), Column(msg("Generation")), Column(msg("Networks"), share=3)]
        columns += [Column(msg("Shared disks"), share=2)] * shares
        yield Table(msg("Generations and networks of the VMs"), tuple(columns), _rows(vms, cells), name="vm-networks")


def _size(vm: VirtualMachine) -> _Cells:
    return (
        str(vm.vcpus),
        *memory_cells(vm),
        msg("{value}\u00a0MiB/s", value=vm.dirty_mib_s),
        phrase_of_choice(vm.priority),
    )


def _rows(vms: Sequence[VirtualMachine], cells_of: Callable[[VirtualMachine], _Cells]) -> tuple[Row, ...]:
    return rows_of_equals(multimap((cells_of(vm), vm.name) for vm in vms))
