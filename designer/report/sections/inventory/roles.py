"""The table of clustered roles that are not VMs."""

from designer.base.texts import msg, with_aside
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice, phrase_of_choice
from designer.model.workload import VirtualMachine
from designer.report.column_table import TableBuilder
from designer.report.content import Cell, Table, Text
from designer.report.row_grouping import abbreviated_names
from designer.resilience.failover.options import has_enabler


def roles_table(design: Design) -> Table:
    """List file servers, SQL Server instances and generic services with what clients and administrators need."""
    table = TableBuilder(role for role in design.vms if not role.is_vm)
    table.add(msg("Role"), lambda role: Cell(role.name, strong=True))
    table.add(msg("Type"), _kind_text, share=2)
    table.add(msg("Network name"), lambda role: role.network_name or role.name)
    table.add(msg("IP address"), lambda role: role.address or "–")
    table.add(msg("Disks"), lambda role: ", ".join(map(design.name_of, role.luns)) or "–")
    table.add(msg("Preferred owners"), lambda role: _owners_text(design, role), share=2)
    table.add(msg("Failover policy"), lambda role: _policy_text(design, role), share=2)
    note = msg("These roles cannot be live-migrated. A move takes them offline, and clients must reconnect.")
    return table.build(msg("Clustered roles other than VMs"), note, name="other-roles")


def _kind_text(role: VirtualMachine) -> Text:
    kind = phrase_of_choice(role.kind)
    return with_aside(kind, role.service_name) if role.service_name else kind


def _owners_text(design: Design, role: VirtualMachine) -> Text:
    group = design.group_of(role.id)
    return "–" if group is None else abbreviated_names([design.name_of(owner) for owner in group.preferred_owners])


def _policy_text(design: Design, role: VirtualMachine) -> Text:
    group = design.group_of(role.id)
    if group is None or not has_enabler(design, group):
        return "–"
    return name_of_choice(group.policy or design.cluster.enabler.policy)
