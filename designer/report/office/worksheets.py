"""The tables that people work with in Excel: complete, flat, and the same for every kind of document."""

from collections.abc import Callable, Collection
from copy import replace

from designer.base.texts import Decimal, Message, as_message, msg, msg_in, sentences, with_label, yes_or_no
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.project import Project
from designer.model.project_data.register import KIND_TITLES, RegisterKind
from designer.model.tiers import start_priority, tier_groups
from designer.model.workload import VirtualMachine
from designer.report.chapter import Chapter
from designer.report.clusters import with_replicas
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Column, Row, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.failures import failure_list
from designer.report.sections.inventory.address_list import address_list
from designer.report.sections.inventory.local_storage import pool_notes
from designer.report.sections.inventory.materials import bill_list
from designer.report.sections.inventory.storage import add_copy_columns
from designer.report.sections.lld.batches import move_list
from designer.report.sections.lld.cabling import cable_list
from designer.report.sections.lld.volumes import layout_columns, layout_note
from designer.report.sections.planned_tests import plan_table
from designer.report.stated_cost import stated_cost
from designer.report.stated_facts import printed_entries, stated_facts
from designer.report.unknown_chapters import chapters_with_unknowns

_MIB_PER_GIB = 1024
_FIELDS = {
    "text": msg("Description"),
    "reason": msg("Reason"),
    "mitigation": msg("Mitigation"),
    "verified_by": msg("Verified by"),
    "priority": msg("Priority"),
    "owner": msg("Owner"),
    "status": msg("Status"),
    "date": msg("Date"),
}


def worksheets(project: Project, variant: AnalysedDesign, without: Collection[Chapter] = ()) -> tuple[Table, ...]:
    """Return the tables that have rows, each with its sheet's name as the caption."""
    design = variant.design
    cost = stated_cost(variant.assessment, with_budget=project.document.indicative_budget)
    sheets: tuple[tuple[Chapter, Message, Callable[[], Table]], ...] = (
        (Chapter.SITES, msg("VMs"), lambda: _vms(design)),
        (Chapter.STORAGE, msg("Volumes"), lambda: _volumes(design)),
        (Chapter.ADDRESSES, msg("Addresses"), lambda: address_list(design)),
        (Chapter.CABLING, msg("Cables"), lambda: cable_list(design)),
        (Chapter.MATERIALS, msg("Bill"), lambda: bill_list(design, project.prices, cost)),
        (Chapter.TESTS, msg("Tests"), lambda: plan_table(variant)),
        (Chapter.FAILURES, msg("Failures"), lambda: failure_list(variant)),
        (Chapter.REGISTERS, msg("Registers"), lambda: _registers(project, design)),
        (Chapter.MOVE, msg_in("sheet", "Move"), lambda: move_list(design)),
    )
    left_out = {*without, *chapters_with_unknowns(design)}
    tables = (replace(build(), caption=name) for chapter, name, build in sheets if chapter not in left_out)
    return tuple(table for table in tables if table.rows)


def _gib(value: float | None) -> Text:
    return "" if value is None else msg("{value}\u00a0GiB", value=Decimal(value, 2))


def _vms(design: Design) -> Table:
    table = TableBuilder(design.vms)
    table.add(msg("Name"), lambda vm: vm.name)
    table.add(msg("Type"), lambda vm: msg("VM") if vm.is_vm else phrase_of_choice(vm.kind))
    table.add(msg("Server"), lambda vm: design.name_of(vm.node))
    table.add(msg("Site"), lambda vm: design.name_of(design.node(vm.node).site))
    table.add(msg("vCPU"), lambda vm: str(vm.vcpus) if vm.is_vm else "", Align.RIGHT)
    table.add(msg("Startup memory"), lambda vm: _gib(vm.memory.startup_mib / _MIB_PER_GIB), Align.RIGHT)
    table.add(msg("Maximum memory"), _maximum_memory, Align.RIGHT)
    table.add(msg("Disk size"), lambda vm: _gib(vm.disk_gib), Align.RIGHT)
    table.add(msg("Volumes"), lambda vm: ", ".join(map(design.name_of, vm.luns)))
    table.add(msg("Priority"), lambda vm: phrase_of_choice(start_priority(design, vm)))
    table.add(msg("Preferred owners"), lambda vm: _preferred_owners(design, vm))
    table.add(msg("Operating system"), lambda vm: vm.guest_os if vm.is_vm else "")
    note: Text = ""
    if design.replica is not None:
        replicated = {vm.id for vm in replicated_vms(design)}
        table.add(msg("Replicated"), lambda vm: yes_or_no(vm.id in replicated))
        note = writer_of(design).workbook_note(design)
    if tier_groups(design):
        table.add(msg("Tier"), lambda vm: vm.tier)
    return table.build(note=note)


def _maximum_memory(vm: VirtualMachine) -> Text:
    return _gib(vm.memory.largest_mib / _MIB_PER_GIB) if vm.memory.is_dynamic else ""


def _preferred_owners(design: Design, vm: VirtualMachine) -> str:
    group = design.group_of(vm.id)
    return ", ".join(map(design.name_of, group.preferred_owners)) if group else ""


def _volumes(design: Design) -> Table:
    """List the volumes of both clusters under the headings of the first."""
    clusters = with_replicas(design)
    tables = [_cluster_volumes(cluster) for cluster in clusters]
    rows = tuple(row for table in tables for row in table.rows)
    note = sentences(*pool_notes(design), as_message(layout_note(clusters[0])))
    return Table("", tables[0].columns, rows, note)


def _cluster_volumes(design: Design) -> Table:
    """Join the volume layout with the copies and the state in the LUN map, and add the use."""
    usage = volume_usage(design)
    table = layout_columns(design)
    add_copy_columns(table, design, msg("Array"))
    table.add(msg("VMs"), lambda lun: str(len(design.vms_using(lun.id))), Align.RIGHT)
    table.add(msg("VM disks"), lambda lun: _gib(usage[lun.id].used_gib) if lun.id in usage else "", Align.RIGHT)
    return table.build()


def _registers(project: Project, design: Design) -> Table:
    printed = printed_entries(project, design)
    entries = [entry for kind in RegisterKind for entry in printed if entry.kind is kind]
    titles: tuple[Message, ...] = (msg("ID"), msg("Type"), *_FIELDS.values())
    rows = tuple(
        (entry.id, KIND_TITLES[entry.kind], *(getattr(entry, name) or "" for name in _FIELDS)) for entry in entries
    )
    blanks: tuple[Text, ...] = ("",) * (len(titles) - 4)
    facts: tuple[Row, ...] = tuple(
        ("", KIND_TITLES[RegisterKind.ASSUMPTION], with_label(title, value), origin, *blanks)
        for title, value, origin in stated_facts(design)
    )
    return Table("", tuple(map(Column, titles)), (*rows, *facts))
