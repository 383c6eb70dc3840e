"""The appendix of the high-level design: the VMs with their sizes and tiers, or their totals if there are many."""

from collections.abc import Sequence

from designer.base.grouping import multimap
from designer.base.texts import Message, as_message, msg, msg_n, sentences
from designer.base.units import gib_text, memory_text
from designer.model.design import Design
from designer.model.tiers import TierGroup, tier_groups
from designer.model.workload import VirtualMachine
from designer.report.chapter import Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Block, Cell, Column, GroupRow, Paragraph, Row, Section, Table, Text
from designer.report.row_grouping import name_ranges, rows_of_equals

MOST_LISTED_VMS = 60
_UNKNOWN = "–"


def vm_list_chapter(design: Design) -> Section | None:
    """Return None for a design without VMs."""
    vms = tuple(vm for vm in design.vms if vm.is_vm)
    if not vms:
        return None
    groups = (TierGroup(group.tier, tuple(vm for vm in group.vms if vm.is_vm)) for group in tier_groups(design))
    tiers = [group for group in groups if group.vms]

    blocks: list[Block] = []
    if len(vms) > MOST_LISTED_VMS:
        opening = sentences(_totals_text(vms, tiers), msg("The Excel workbook lists each VM."))
        blocks.append(Paragraph(opening, name="totals"))
        if len(tiers) > 1:
            blocks.append(_tiers_table(tiers))
    else:
        blocks.append(Paragraph(_totals_text(vms, tiers), name="totals"))
        blocks.append(_listing(design, vms, tiers))
    return Section(Chapter.VMS.heading, tuple(blocks))


def _totals_text(vms: Sequence[VirtualMachine], tiers: Sequence[TierGroup]) -> Message:
    count = msg_n("The design covers {n} VM.", "The design covers {n} VMs.", len(vms))
    vcpus = msg_n("{n} vCPU", "{n} vCPUs", sum(vm.vcpus for vm in vms))
    totals = msg("Together they have {vcpus} and {memory} of startup memory.", vcpus=vcpus, memory=_total_memory(vms))
    used_mib = sum(vm.memory.used_mib for vm in vms)
    is_dynamic = used_mib != sum(vm.memory.startup_mib for vm in vms)
    used = msg("With Dynamic Memory, they use {memory} once they are running.", memory=memory_text(used_mib))
    only_tier = msg("The tier is {tier}.", tier=tiers[0].title) if len(tiers) == 1 else None
    if len(vms) == 1:
        return sentences(count, only_tier)
    return sentences(count, totals, used if is_dynamic else None, only_tier)


def _listing(design: Design, vms: Sequence[VirtualMachine], tiers: Sequence[TierGroup]) -> Table | Paragraph:
    """VMs of the same size and tier share a row, and the tiers are in their start order."""
    rows: list[Row] = []
    if len(tiers) > 1:
        for tier in tiers:
            rows += (GroupRow(tier.title), *_rows(tier.vms))
    else:
        rows += _rows(vms)

    if len(rows) == 1:
        _, memory, disks = _size_cells(vms[0])
        sizes = [msg_n("{n} vCPU", "{n} vCPUs", vms[0].vcpus), msg("{size} of memory", size=memory)]
        if disks != _UNKNOWN:
            sizes.append(msg("{size} of disks", size=disks))
        names = name_ranges(design, [vm.id for vm in vms])
        text = msg_n("{names} has {sizes}.", "{names} each have {sizes}.", len(vms), names=names, sizes=tuple(sizes))
        return Paragraph(text, name="list")

    sizes_of_each = (Column(title, Align.RIGHT) for title in (msg("vCPUs"), msg("Memory"), msg("Disks")))
    columns: tuple[Column, ...] = (Column(msg("VMs"), share=6), *sizes_of_each)
    if all(vm.disk_gib is None for vm in vms):
        columns = columns[:-1]
        rows = [row[:-1] if isinstance(row, tuple) else row for row in rows]
    return Table(msg("The size of each VM"), columns, tuple(rows), name="list")


def _rows(vms: Sequence[VirtualMachine]) -> tuple[Row, ...]:
    return rows_of_equals(multimap((_size_cells(vm), vm.name) for vm in vms))


def _size_cells(vm: VirtualMachine) -> tuple[Text, Text, Text]:
    memory = memory_text(vm.memory.startup_mib)
    if vm.memory.largest_mib > vm.memory.startup_mib:
        memory = msg("{startup} (up to {maximum})", startup=memory, maximum=memory_text(vm.memory.largest_mib))
    return as_message(vm.vcpus), memory, _UNKNOWN if vm.disk_gib is None else gib_text(vm.disk_gib)


def _tiers_table(tiers: Sequence[TierGroup]) -> Table:
    table = TableBuilder(tiers)
    table.add(msg("Tier"), lambda tier: Cell(tier.title, strong=True), share=3)
    table.add(msg("VMs"), lambda tier: as_message(len(tier.vms)), Align.RIGHT)
    table.add(msg("vCPUs"), lambda tier: as_message(sum(vm.vcpus for vm in tier.vms)), Align.RIGHT)
    table.add(msg("Memory"), lambda tier: _total_memory(tier.vms), Align.RIGHT)
    table.add(msg("Disks"), lambda tier: _total_disks(tier.vms), Align.RIGHT)
    return table.build(msg("Totals by tier"), name="tiers")


def _total_memory(vms: Sequence[VirtualMachine]) -> Message:
    return memory_text(sum(vm.memory.startup_mib for vm in vms))


def _total_disks(vms: Sequence[VirtualMachine]) -> Text:
    sizes_gib = [vm.disk_gib for vm in vms if vm.disk_gib is not None]
    if not sizes_gib:
        return _UNKNOWN
    total = gib_text(sum(sizes_gib))
    return total if len(sizes_gib) == len(vms) else msg("at least {size}", size=total)
