"""The application owner's steps in the build, a failover and the return, where a partner takes over from a VM."""

from collections.abc import Iterator

from designer.assessment.effects import site_evaluations
from designer.assessment.takeover_texts import takeovers_clause
from designer.base.texts import Message, msg, sentence_of
from designer.model.design import Design
from designer.model.services import DIRECTORY_LOSS_S, Takeover, services_of, site_role_of, spans_sites
from designer.model.site import SiteRole
from designer.model.workload import ServiceKind
from designer.runbook.steps import RunbookStep, StaffRole

_SERVING = msg("Users can log on, and the applications reach their databases.")


def site_link_step(cluster: Design, whole: Design) -> Iterator[RunbookStep]:
    """Yield the step that makes domain controllers at two sites replicate as often as the design assumes (S605).

    Of two clusters, it belongs to the standby, which is built last.
    """
    members = [
        vm
        for service in services_of(whole)
        if not service.is_group and spans_sites(whole, service.members)
        for vm in service.members
    ]
    if not any(vm.node in cluster.node_ids and site_role_of(whole, vm) is not SiteRole.PRIMARY for vm in members):
        return
    minutes = DIRECTORY_LOSS_S // 60
    point = msg(
        "If {vms} are in different Active Directory sites, open the properties of their site link in Active Directory "
        "Sites and Services. Set Replicate every to {minutes} minutes, with a schedule that allows all hours.",
        vms=tuple(vm.name for vm in members),
        minutes=minutes,
    )
    note = msg(
        "The design assumes that the directory loses at most {minutes} minutes of changes with a site. Microsoft's "
        "default interval is 180 minutes.",
        minutes=minutes,
    )
    yield RunbookStep(
        msg("Set the replication interval of Active Directory"),
        points=(point,),
        notes=(note,),
        references=("S605",),
        owner=StaffRole.APPLICATION,
    )


def takeovers_after_loss(design: Design, site_id: str) -> tuple[Takeover, ...]:
    if not services_of(design):
        return ()
    effects = (evaluation.effect for evaluation in site_evaluations(design))
    return next((effect.takeovers for effect in effects if effect.event == f"site:{site_id}"), ())


def takeover_step(design: Design, site_id: str) -> Iterator[RunbookStep]:
    """Yield the step after the loss of the site in which the services' partners take over, if any do."""
    takeovers = takeovers_after_loss(design, site_id)
    if not takeovers:
        return
    points = []
    for takeover in takeovers:
        if takeover.is_of_directory:
            point = msg("Check that {vm} answers logons and DNS queries.", vm=takeover.partner)
        elif not takeover.changes_roles or takeover.kind is ServiceKind.SYNC_GROUP:
            point = msg("Check that {vm} is the primary of its availability group.", vm=takeover.partner)
        else:
            point = msg("Force the availability group over to {vm}, accepting the loss of data.", vm=takeover.partner)
        points.append(point)
    names = tuple(design.name_of(takeover.member) for takeover in takeovers)
    notes = (
        sentence_of(takeovers_clause(takeovers)),
        msg("Leave {vms} off. Do not use a backup while the partner runs.", vms=names),
    )
    yield _step(msg("Let the services take over"), points, notes)


def hand_over_step(design: Design, site_id: str) -> Iterator[RunbookStep]:
    """Yield the step before the site is switched off that hands its services to their partners, if it has any."""
    points = []
    for takeover in takeovers_after_loss(design, site_id):
        if takeover.is_of_directory:
            points.append(msg("Check that {vm} is up to date and answers logons.", vm=takeover.partner))
        elif takeover.changes_roles:
            point = msg(
                "Wait until {vm} is synchronized, in synchronous mode, and fail the availability group over to it.",
                vm=takeover.partner,
            )
            points.append(point)
    if points:
        yield _step(msg("Hand the services over"), points)


def return_step(design: Design, site_id: str) -> Iterator[RunbookStep]:
    """Yield the step that brings the services' members back once the site runs again, if it has any."""
    points = []
    for takeover in takeovers_after_loss(design, site_id):
        vm = design.name_of(takeover.member)
        if takeover.is_of_directory:
            points.append(msg("Start {vm}, and check that it replicates the directory.", vm=vm))
        elif takeover.changes_roles:
            point = msg(
                "Start {vm} and resume its databases. Once it is synchronized, fail the availability group back.", vm=vm
            )
            points.append(point)
        else:
            points.append(msg("Start {vm}, and check that it synchronizes.", vm=vm))
    if points:
        note = msg("If a member was destroyed, install a new one and join it to the service.")
        yield _step(msg("Bring the services' members back"), points, (note,))


def _step(title: Message, points: list[Message], notes: tuple[Message, ...] = ()) -> RunbookStep:
    return RunbookStep(
        title, seen=_SERVING, points=tuple(dict.fromkeys(points)), notes=notes, owner=StaffRole.APPLICATION
    )
