"""The rule for services whose members stand in for each other, such as domain controllers (docs/services.md)."""

from collections.abc import Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation, Rule
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.reference.limits import Standing
from designer.model.services import services_of, spans_sites
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.model.workload import VirtualMachine
from designer.resilience.evaluation.name_lists import named

_RUN_AT_OTHER_SITE = msg("Run one of them at the other site, and keep its disks on a volume of that site.")


def members_together(design: Design) -> Iterator[Observation]:
    """CL26: the members of a service cannot stand in for each other if they share one host or one site.

    Domain controllers count without a mark, unless there is one outside the cluster. For a shared site they count only
    if one was placed by hand, since a design that keeps its VMs at one site fails them over like the rest. CL25 reports
    members that share a host despite anti-affinity.
    """
    has_two_sites = len({node.site for node in design.nodes}) > 1
    for service, members in _services(design):
        host = design.node(members[0].node)
        vms = named(design, ids(members))
        shares_host = all(vm.node == host.id for vm in members) and len(design.nodes_in(host.site)) > 1
        has_anti_affinity = any(design.partners_among(vm.id, ids(members)) for vm in members)
        is_marked_or_placed = any(vm.service_kind or is_fixed(vm, ValueKind.NODE) for vm in members)
        if shares_host and not has_anti_affinity:
            text = msg(
                "{vms} provide one service ({service}) and run on the same server, {node}. If that server fails, the "
                "whole service stops.",
                service=service,
                vms=vms,
                node=host.name,
            )
            if has_two_sites:
                yield Observation(ids(members), text, _RUN_AT_OTHER_SITE)
            else:
                yield Observation(ids(members), text, msg("Place them on different servers."))
        elif has_two_sites and is_marked_or_placed and not spans_sites(design, members):
            text = msg(
                "{vms} provide one service ({service}) and run only at {site}. A failure of that site stops the whole "
                "service.",
                service=service,
                vms=vms,
                site=design.name_of(host.site),
            )
            yield Observation(ids(members), text, _RUN_AT_OTHER_SITE)


def _services(design: Design) -> Iterator[tuple[Message | str, tuple[VirtualMachine, ...]]]:
    """Yield each service's name and members. Unmarked domain controllers count among the marked ones, if any."""
    marked = services_of(design)
    yield from ((service.name, service.members) for service in marked if service.is_group)
    if design.cluster.name_services_outside:
        return
    directories = [service for service in marked if not service.is_group]
    marked_ids = {vm.id for service in directories for vm in service.members}
    unmarked = tuple(vm for vm in design.vms if vm.is_domain_controller and vm.id not in marked_ids)
    yield from ((service.name, service.members + unmarked) for service in directories)
    if not directories and len(unmarked) > 1:
        yield msg("Domain controllers"), unmarked


RULES: tuple[Rule, ...] = (
    Rule(
        "CL26",
        Severity.WARNING,
        msg("Service on one server or at one site"),
        members_together,
        (),
        Standing.JUDGEMENT,
        judges_names=True,
    ),
)
