"""The table of clustered roles that are not VMs."""

from designer.base.texts import msg
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice, phrase_of_choice
from designer.model.workload import VirtualMachine
from designer.report.content import Cell, Column, Row, Table
from designer.report.row_grouping import abbreviated_names
from designer.resilience.failover.options import has_enabler


def roles_table(design: Design) -> Table:
    """List file servers, SQL Server instances and generic services with what clients and administrators need."""
    columns = (
        Column(msg("Role")),
        Column(msg("Type"), share=2),
        Column(msg("Network name")),
        Column(msg("IP address")),
        Column(msg("Disks")),
        Column(msg("Preferred owners"), share=2),
        Column(msg("Failover policy"), share=2),
    )
    rows = tuple(_row(design, role) for role in design.vms if not role.is_vm)
    note = msg("These roles cannot be live-migrated. A move takes them offline, and clients must reconnect.")
    return Table(msg("Clustered roles other than VMs"), columns, rows, note=note, name="other-roles")


def _row(design: Design, role: VirtualMachine) -> Row:
    group, kind = design.group_of(role.id), phrase_of_choice(role.kind)
    owners = [] if group is None else [design.name_of(owner) for owner in group.preferred_owners]
    return (
        Cell(role.name, strong=True),
        msg("{kind} ({name})", kind=kind, name=role.service_name) if role.service_name else kind,
        role.network_name or role.name,
        role.address or "–",
        ", ".join(map(design.name_of, role.luns)) or "–",
        abbreviated_names(owners) if owners else "–",
        name_of_choice(group.policy or design.cluster.enabler.policy)
        if group is not None and has_enabler(design, group)
        else "–",
    )
