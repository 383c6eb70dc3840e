"""Table rows of the import dialog: hosts with their sites, VMs and skipped entries."""

from collections.abc import Iterable
from enum import Enum

from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.base.texts import Message, msg, msg_in
from designer.base.units import memory_text
from designer.drawing.graphics.ink import Role
from designer.importing.draft import Draft, Line
from designer.importing.inventory import Subject
from designer.model.site import SiteRole


class HostAssignment(Enum):
    """Where the user can assign a host."""

    PRIMARY = SiteRole.PRIMARY
    SECONDARY = SiteRole.SECONDARY
    VM = "vm"
    NOWHERE = None


HOST_HEADINGS = (msg("Host"), msg("Current location"), msg("Target site"))
VM_HEADINGS = (msg("VM"), msg("Runs on"), msg("Memory"), msg_in("column", "Remark"))
SKIPPED_HEADINGS = (msg_in("column", "Name"), msg("Reason skipped"))


def headings(context: AppContext, texts: Iterable[Message]) -> list[FactCell]:
    return [FactCell(context.text(text)) for text in texts]


def host_rows(context: AppContext, hosts: Iterable[Line], draft: Draft) -> list[FactRow]:
    """Return a row for each host of the inventory, with its current assignment."""
    now = {line.name: line for line in draft.lines if line.subject is Subject.HOST}
    rows = []
    for at, host in enumerate(hosts):
        assignment = _assignment_cell(context, now.get(host.name), draft)
        cells = (FactCell(host.name, hint=host.name), FactCell(host.place, Role.DIM), assignment)
        rows.append(FactRow(cells, str(at)))
    return rows


def _assignment_cell(context: AppContext, line: Line | None, draft: Draft) -> FactCell:
    """Return the cell for a host's assignment; a server that is no longer a host has become a VM."""
    if line is None:
        return FactCell(context.text(msg("imported as a VM")))
    if line.site is None:
        reason = context.text(line.reason or "")
        return FactCell(reason, Role.FAINT, hint=reason)
    return FactCell(site_name(draft, line.site), bold=True)


def site_name(draft: Draft, role: SiteRole) -> str:
    return next((site.name for site in draft.design.sites if site.role is role), "")


def vm_rows(context: AppContext, draft: Draft) -> list[FactRow]:
    remarks = {line.element_id: line.reason for line in draft.taken if line.reason is not None}
    rows = []
    for vm in draft.design.vms:
        remark = context.text(remarks.get(vm.id, ""))
        memory = context.text(memory_text(vm.memory.startup_mib))
        node = draft.design.name_of(vm.node)
        cells = (
            FactCell(vm.name, hint=vm.name),
            FactCell(node, Role.DIM),
            FactCell(memory),
            FactCell(remark, Role.DIM, hint=remark),
        )
        rows.append(FactRow(cells, vm.id))
    return rows


def skipped_rows(context: AppContext, draft: Draft) -> list[FactRow]:
    """Return a row for each skipped entry, hosts first."""
    return [
        FactRow((FactCell(line.name, hint=line.name), FactCell(reason, Role.DIM, hint=reason)), str(at))
        for at, line in enumerate(draft.skipped)
        for reason in (context.text(line.reason or ""),)
    ]
