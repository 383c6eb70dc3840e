"""The table of the services that protect themselves, such as domain controllers (docs/services.md)."""

from designer.assessment.requirement_table.row import marked_as_assumed
from designer.base.texts import Message, as_message, msg, msg_in, sentences
from designer.infrastructure.backup.restore import estimate_text
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.services import (
    ASYNC_GROUP_LOSS_S,
    DIRECTORY_LOSS_S,
    GROUP_TAKEOVER_S,
    MarkedService,
    services_of,
    spans_sites,
)
from designer.model.workload import ServiceKind
from designer.report.content import Cell, Column, Table
from designer.resilience.evaluation.name_lists import abbreviated_list


def services_table(design: Design) -> Table | None:
    services = services_of(design)
    if not services:
        return None
    titles = (
        msg("Service"),
        msg("Kind"),
        msg("VMs"),
        marked_as_assumed(msg("Takeover")),
        marked_as_assumed(msg("Data lost then")),
    )
    rows = []
    for service in services:
        members = as_message(abbreviated_list([vm.name for vm in service.members]))
        rows.append(
            (Cell(service.name, strong=True), name_of_choice(service.kind), members, *_takeover(design, service))
        )
    at_one_site = tuple(service.name for service in services if not spans_sites(design, service.members))
    notes = []
    if any(service.kind is ServiceKind.CONTROLLERS for service in services):
        notes.append(msg("Directory changes are lost only if the controller's own VM does not run again in time."))
    if at_one_site:
        notes.append(msg("The members of {services} all run at one site.", services=at_one_site))
    note = sentences(*notes) if notes else ""
    return Table(
        msg("Services that protect themselves"), tuple(map(Column, titles)), tuple(rows), note, name="services"
    )


def group_witness_text(design: Design) -> Message | None:
    """Say what the synchronous availability groups need from the client in order to take over by themselves."""
    names = tuple(service.name for service in services_of(design) if service.kind is ServiceKind.SYNC_GROUP)
    if not names:
        return None
    return msg("For {services}: a witness of the guests' own cluster, at a third site.", services=names)


def _takeover(design: Design, service: MarkedService) -> tuple[Message, Message]:
    """Return a service's two cells: how soon a partner takes over, and how much data is lost."""
    if service.kind is ServiceKind.CONTROLLERS:
        return msg("at once"), msg("{time} of directory changes", time=estimate_text(DIRECTORY_LOSS_S))
    if service.kind is ServiceKind.SYNC_GROUP:
        return estimate_text(GROUP_TAKEOVER_S), msg_in("loss of data", "none")
    time_s = design.cluster.timings.manual_decision_ms / 1000 + GROUP_TAKEOVER_S
    return msg("{time}, with manual recovery", time=estimate_text(time_s)), estimate_text(ASYNC_GROUP_LOSS_S)
