"""The tables that people work with in Excel: complete, flat, and the same for every kind of document."""

from collections.abc import Callable, Collection

from designer.base.replace import replace
from designer.base.texts import Decimal, Message, msg, sentences
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.labels.choice_labels import phrase_of_choice
from designer.model.project import Project
from designer.model.project_data.register import KIND_TITLES, RegisterEntry, RegisterKind
from designer.model.tiers import start_priority, tier_groups
from designer.model.workload import VirtualMachine
from designer.report.chapter import Chapter
from designer.report.clusters import with_replicas
from designer.report.content import Align, Cell, Column, Row, Table, Text
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.failures import failure_list
from designer.report.sections.inventory.address_list import address_list
from designer.report.sections.inventory.local_storage import pool_notes
from designer.report.sections.inventory.materials import bill_list
from designer.report.sections.inventory.storage import lun_map, store_heading
from designer.report.sections.lld.cabling import cable_list
from designer.report.sections.lld.volumes import volume_layout
from designer.report.sections.planned_tests import plan_table
from designer.report.stated_cost import stated_cost
from designer.report.stated_facts import printed_entries, stated_facts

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
        (Chapter.SITES, msg("VMs"), lambda: _with_tiers(design, _vms(design))),
        (Chapter.STORAGE, msg("Volumes"), lambda: _volumes(design)),
        (Chapter.ADDRESSES, msg("Addresses"), lambda: address_list(design)),
        (Chapter.CABLING, msg("Cables"), lambda: cable_list(design)),
        (Chapter.MATERIALS, msg("Bill"), lambda: bill_list(design, project.prices, cost)),
        (Chapter.TESTS, msg("Tests"), lambda: plan_table(variant)),
        (Chapter.FAILURES, msg("Failures"), lambda: failure_list(variant)),
        (Chapter.REGISTERS, msg("Registers"), lambda: _registers(project, design)),
    )
    tables = (replace(build(), caption=name) for chapter, name, build in sheets if chapter not in without)
    return tuple(table for table in tables if table.rows)


def _gib(value: float | None) -> Text:
    return "" if value is None else msg("{value}\u00a0GiB", value=Decimal(value, 2))


def _vms(design: Design) -> Table:
    sizes = (msg("vCPU"), msg("Startup memory"), msg("Maximum memory"), msg("Disk size"))
    columns = (
        *map(Column, (msg("Name"), msg("Type"), msg("Node"), msg("Site"))),
        *(Column(title, Align.RIGHT) for title in sizes),
        *map(Column, (msg("Volumes"), msg("Priority"), msg("Preferred owners"), msg("Operating system"))),
    )
    if design.replica is None:
        return Table("", columns, tuple(_vm(design, vm) for vm in design.vms))
    replicated = {vm.id for vm in replicated_vms(design)}
    rows = tuple((*_vm(design, vm), msg("yes") if vm.id in replicated else msg("no")) for vm in design.vms)
    return Table("", (*columns, Column(msg("Replicated"))), rows, writer_of(design).workbook_note(design))


def _with_tiers(design: Design, vms: Table) -> Table:
    if not tier_groups(design):
        return vms
    rows = tuple((*_cells(row), vm.tier) for row, vm in zip(vms.rows, design.vms, strict=True))
    return replace(vms, columns=(*vms.columns, Column(msg("Tier"))), rows=rows)


def _vm(design: Design, vm: VirtualMachine) -> tuple[Text, ...]:
    group = design.group_of(vm.id)
    return (
        vm.name,
        msg("VM") if vm.is_vm else phrase_of_choice(vm.kind),
        design.name_of(vm.node),
        design.name_of(design.node(vm.node).site),
        str(vm.vcpus) if vm.is_vm else "",
        _gib(vm.memory.startup_mib / _MIB_PER_GIB),
        _gib(vm.memory.largest_mib / _MIB_PER_GIB if vm.memory.is_dynamic else None),
        _gib(vm.disk_gib),
        ", ".join(map(design.name_of, vm.luns)),
        phrase_of_choice(start_priority(design, vm)),
        ", ".join(map(design.name_of, group.preferred_owners if group else ())),
        vm.guest_os if vm.is_vm else "",
    )


def _volumes(design: Design) -> Table:
    first, *others = (_cluster_volumes(cluster) for cluster in with_replicas(design))
    store = Column(store_heading(with_replicas(design)[0]))
    columns = tuple(Column(msg("Array")) if column == store else column for column in first.columns)
    rows = tuple(row for table in (first, *others) for row in table.rows)
    return Table("", columns, rows, sentences(*pool_notes(design), msg("{value}", value=first.note)))


def _cluster_volumes(design: Design) -> Table:
    """Join the volume layout with the copies and the state in the LUN map, and add the use."""
    layout, copies, usage = volume_layout(design, compact=False), lun_map(design), volume_usage(design)
    titles: list[Text] = [column.title for column in copies.columns]
    taken = slice(titles.index(msg("Size")) + 1, titles.index(msg("VMs")))
    rows = tuple(
        (
            *_cells(formatted),
            *_cells(mapped)[taken],
            str(sum(lun.id in vm.luns for vm in design.vms)),
            _gib(usage[lun.id].used_gib if lun.id in usage else None),
        )
        for lun, formatted, mapped in zip(design.luns, layout.rows, copies.rows, strict=True)
    )
    use = Column(msg("VMs"), Align.RIGHT), Column(msg("VM disks"), Align.RIGHT)
    return Table("", (*layout.columns, *copies.columns[taken], *use), rows, layout.note)


def _cells(row: Row) -> tuple[Cell | Text, ...]:
    assert isinstance(row, tuple)
    return row


def _registers(project: Project, design: Design) -> Table:
    printed = printed_entries(project, design)
    entries = [entry for kind in RegisterKind for entry in printed if entry.kind is kind]
    titles: tuple[Message, ...] = (msg("ID"), msg("Type"), *_FIELDS.values(), msg("Options"))
    rows = tuple(
        (entry.id, KIND_TITLES[entry.kind], *(getattr(entry, name) or "" for name in _FIELDS), _options(entry))
        for entry in entries
    )
    blanks: tuple[Text, ...] = ("",) * (len(titles) - 4)
    facts: tuple[Row, ...] = tuple(
        ("", KIND_TITLES[RegisterKind.ASSUMPTION], msg("{title}: {value}", title=title, value=value), origin, *blanks)
        for title, value, origin in stated_facts(design)
    )
    return Table("", tuple(map(Column, titles)), (*rows, *facts))


def _options(entry: RegisterEntry) -> Text:
    labels = tuple(msg("{option} (chosen)", option=it.label) if it.chosen else it.label for it in entry.options)
    return msg("{items}", items=labels) if labels else ""
