"""Disaster recovery procedures: failure of either site, and failure of all inter-site links."""

from collections.abc import Iterator
from copy import replace

from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.effects import effect_of
from designer.assessment.outcome_words import left_out_note
from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_full_stop
from designer.base.units import US_PER_MS, duration_text
from designer.infrastructure.storage.failover_table import LOSS_RANK, DataLoss
from designer.infrastructure.topology.carriers import is_cut_with_routes, is_on_routes
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.site import Site
from designer.model.tiers import tier_groups, tier_targets
from designer.model.workload import ResourceGroup
from designer.resilience.cluster.fault_syntax import Loss, LossKind, parse_target
from designer.resilience.evaluation.single_failures import worse_ending
from designer.runbook import cmdlets, step_actions
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.branch import only_if
from designer.runbook.procedures.forcing import (
    IF_STOPPED,
    IN_SYNC_OR_ACCEPTED,
    consent_step,
    promotion_step,
    start_replicated_volumes,
)
from designer.runbook.procedures.moving import catch_up, health_check_step, repair_steps, return_steps
from designer.runbook.procedures.preferred_sites import prefer_other_site
from designer.runbook.procedures.votes import give_votes_back, remove_votes_again
from designer.runbook.products import storage
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.products.replica import shared_volumes
from designer.runbook.restores import restore_step
from designer.runbook.services import return_step, takeover_step
from designer.runbook.steps import FORCE_QUORUM, FORCE_STORAGE, RunbookCommand, RunbookProcedure, RunbookStep, StaffRole
from designer.runbook.tiers import in_tier_order, order_note
from designer.runbook.timing.rehearsal import RehearsedFailure, Return, SitePair, copies_at, copy_check_ms, promotion_of
from designer.runbook.timing.waits import groups_wait, nodes_wait

_IF_STOPPED_EVERYWHERE = msg("If no server is Up at either site, continue with “{procedure}”.", procedure=FORCE_QUORUM)
_LOST = {
    DataLoss.SECONDS: msg("The last few seconds of writes may be lost."),
    DataLoss.SINCE_SUSPEND: msg("Everything written since replication stopped is lost."),
    DataLoss.POSSIBLE: msg("Data that has no copy at the other site may be lost permanently."),
}


def take_over(design: Design, ends: SitePair, dialect: Dialect, loss: RehearsedFailure) -> RunbookProcedure:
    """Build the failover procedure for a failure of the primary site, from this design's verdict."""
    manual = (*_force(design, dialect, loss), *_promote(design, dialect, loss))
    steps = (_declare(design, ends, loss), *manual) if manual and not _is_unrecoverable(design, loss) else ()
    return RunbookProcedure(
        "Loss",
        site_loss_title(ends.home),
        (loss.verdict.reason, *((_IF_STOPPED_EVERYWHERE,) if loss.verdict.quorum.active_members else ())),
        (
            *steps,
            *takeover_step(design, ends.home.id),
            *_stale_copies(design, ends, dialect, loss),
            *_storage_checks(design, loss),
            _verify_running(design, loss),
            *(() if _is_unrecoverable(design, loss) else give_votes_back(design, ends.home)),
            *restore_step(design, ends.home.id, loss.planned_off),
        ),
        loss.verdict.outage_us or None,
    )


def secondary_loss_procedure(design: Design, ends: SitePair, dialect: Dialect, back: Return) -> RunbookProcedure:
    """Build the procedure for a failure of the secondary site, which is ``ends.home`` here, up to its return."""
    procedure, kinds = take_over(design, ends, dialect, back.loss), storage_steps(design)
    moved = [lun for move in back.moves.each for lun in shared_volumes(design, move.vm)]
    returning = (
        *repair_steps(design, ends, dialect, back),
        *remove_votes_again(design, ends.home),
        *return_step(design, ends.home.id),
        *(step for kind in kinds for step in kind.before_return(design, moved, ends.home)),
        *(step for kind in kinds for step in kind.change_preference(design, dialect, ends.home, ends.home)),
        *return_steps(design, dialect, ends.home, back),
        health_check_step(design),
    )
    about = (*procedure.about, msg("This assumes that all VMs and volumes were at their usual sites."))
    return replace(procedure, word="LossSecondary", about=about, steps=(*procedure.steps, *returning))


def site_loss_title(site: Site) -> Message:
    return msg("{site} fails", site=site.name)


def link_failure_title(ends: SitePair) -> Message:
    return msg("Link failure between {home} and {other}", home=ends.home.name, other=ends.other.name)


def link_failure_procedure(design: Design, ends: SitePair, dialect: Dialect, back: Return) -> RunbookProcedure:
    """Build the procedure for a partition between the sites, up to the restored links."""
    loss, kinds = back.loss, storage_steps(design)
    links = (
        *(link.name for link in design.network_links),
        *(link.name for link in design.replication_links if not is_on_routes(design, link)),
    )
    repaired = RunbookStep(
        msg("Restore the inter-site links"),
        checks=(cmdlets.show_nodes(),),
        seen=msg("Every server is Up."),
        points=tuple(msg("{line} is up.", line=line) for line in links),
        owner=StaffRole.NETWORK,
        wait=nodes_wait(design.nodes),
    )
    stopped = ends.other if loss.site.id == ends.home.id else ends.home
    moved = [lun for move in back.moves.each for lun in shared_volumes(design, move.vm)]
    failed_over = dict.fromkeys((*loss.promoted, *(pair.lun for pair in back.pairs if pair.needs_recovery)))
    steps = (
        _confirm_partition(design, ends, loss),
        *_force(design, dialect, loss),
        *_promote(design, dialect, loss),
        *_storage_checks(design, loss),
        _verify_running(design, loss),
        *prefer_other_site(design, dialect, SitePair(stopped, loss.site), back.moves.each),
        *give_votes_back(design, stopped),
        repaired,
        *remove_votes_again(design, stopped),
        *catch_up(design, dialect, back),
        *(step for kind in kinds for step in kind.recover(design, map(design.lun, failed_over))),
        *(step for kind in kinds for step in kind.before_return(design, moved, stopped)),
        *return_steps(design, dialect, stopped, back),
        health_check_step(design),
    )
    title = link_failure_title(ends)
    return RunbookProcedure("Cut", title, _results_of_cut(design, loss), steps, loss.verdict.outage_us or None)


def _results_of_cut(design: Design, loss: RehearsedFailure) -> tuple[Message, ...]:
    """Say what the cut does. Where replication has links of its own, the LAN can also fail without them."""
    if all(is_cut_with_routes(design, link) for link in design.replication_links):
        return (loss.verdict.reason,)
    lan = tuple(Loss(LossKind.LINK, link.id) for link in design.network_links)
    lan_verdict = verdicts_of(design)(lan)
    continues = None if worse_ending(lan_verdict).unprotected else msg("Replication continues.")
    return (
        msg("If only the LAN fails: {result}", result=sentences(lan_verdict.reason, continues)),
        msg("If the replication links fail too: {result}", result=loss.verdict.reason),
    )


def _storage_checks(design: Design, loss: RehearsedFailure) -> Iterator[RunbookStep]:
    """Yield the checks of storage that continues without a failover command."""
    if not _is_unrecoverable(design, loss):
        for kind in storage_steps(design):
            yield from kind.check_takeover(design, loss)


def _declare(design: Design, ends: SitePair, loss: RehearsedFailure) -> RunbookStep:
    """Confirm that the site is down rather than unreachable, to prevent split brain."""
    risk = msg("If only the links have failed, both sites could write, with a risk of split brain and data divergence.")
    return RunbookStep(
        msg("Declare a disaster at {site}", site=ends.home.name),
        seen=msg(
            "The failure is confirmed out of band, by staff at {site} or by the status of its power and links.",
            site=ends.home.name,
        ),
        points=(
            msg("The site is not expected to recover soon enough to wait for it."),
            msg("Its servers cannot restart automatically and write to the old copy."),
            msg("The incident lead has declared the disaster and recorded the time."),
        ),
        notes=(risk, *_deadline(design, loss)),
        time_us=design.cluster.timings.manual_decision_ms * US_PER_MS,
        owner=StaffRole.LEAD,
        is_condition=True,
    )


def _deadline(design: Design, loss: RehearsedFailure) -> Iterator[Message]:
    """Yield the decision deadline: the RTO target less the recovery time after the decision, in the tightest tier."""
    effect, margins_us = effect_of(design, parse_target(loss.event, design), loss.verdict), []
    outages = [(it.tier, own.outage_us) for it in tier_groups(design) if (own := effect.of_tier(it.name)).down_count]
    for tier, outage_us in outages if effect.by_tier else [(None, loss.verdict.outage_us)]:
        targets = tier_targets(design, tier, FailureCase.SITE)
        if targets and targets.rto_s is not None and outage_us is not None:
            margins_us.append(targets.rto_s * 1_000_000 - outage_us)
    if not margins_us:
        return
    left_us = min(margins_us) + design.cluster.timings.manual_decision_ms * US_PER_MS
    if left_us > 0:
        yield msg(
            "To meet the RTO target, declare the disaster within {time} of the VMs stopping.",
            time=duration_text(left_us),
        )
    else:
        yield msg("The RTO target cannot be met, however soon the disaster is declared.")


def _confirm_partition(design: Design, ends: SitePair, loss: RehearsedFailure) -> RunbookStep:
    notes = [
        msg(
            "Never force quorum at one site while VMs are running at the other: this causes split brain and data "
            "divergence."
        )
    ]
    if loss.verdict.quorum.is_race:
        notes.append(
            msg("Either site may have won the witness. The cluster is running at the site whose servers are Up.")
        )
        if any(verdict.is_manual for _, verdict in loss.verdict.branches):
            notes.append(msg("If VMs wait for storage there, first run “{procedure}”.", procedure=FORCE_STORAGE))
        notes.append(
            msg(
                "If the cluster runs at {other}, restore the links and continue with the failback to {home}.",
                other=ends.other.name,
                home=ends.home.name,
            )
        )
        notes += _loss_if_other_site_wins(loss)
    if loss.forced_on is None:
        notes.append(_IF_STOPPED_EVERYWHERE)
    return RunbookStep(
        msg("Confirm that only the links have failed"),
        checks=(cmdlets.show_nodes(),) if loss.forced_on is None else (),  # without quorum, the cmdlet fails
        seen=msg("Staff at each site confirm that its servers and arrays are healthy.")
        if design.arrays
        else msg("Staff at each site confirm that its servers are healthy."),
        points=(
            msg("{site} has power and its servers are running.", site=ends.home.name),
            msg("{site} has power and its servers are running.", site=ends.other.name),
            *_routes_down(design),
        ),
        notes=tuple(notes),
        owner=StaffRole.LEAD,
        is_condition=True,
    )


def _loss_if_other_site_wins(loss: RehearsedFailure) -> Iterator[Message]:
    """Warn if the race's other ending loses more data than the assumed one, which the procedure describes."""
    worst = max(
        (ending.data_loss for _, ending in loss.verdict.branches), key=LOSS_RANK.__getitem__, default=DataLoss.NONE
    )
    if worst in _LOST and LOSS_RANK[worst] > LOSS_RANK[loss.verdict.data_loss]:
        yield sentences(msg("If VMs have restarted at the other site, have their owners check the data."), _LOST[worst])


def _routes_down(design: Design) -> Iterator[Message]:
    if len(routes := tuple(link.name for link in design.network_links if link.switches)) > 1:
        yield msg("{routes} are down. While one route is up, this procedure does not apply.", routes=routes)


def _force(design: Design, dialect: Dialect, loss: RehearsedFailure) -> Iterator[RunbookStep]:
    node = loss.forced_on
    if node is None:
        return
    yield RunbookStep(
        msg("Force quorum on {node}", node=node.name),
        (cmdlets.force_quorum(node, dialect),),
        (cmdlets.show_nodes(),),
        msg("{node} is Up.", node=node.name),
        notes=(
            msg(
                "Run the command locally on {node}. Its copy of the cluster configuration becomes authoritative.",
                node=node.name,
            ),
            msg("If its Cluster service is already running and waiting for quorum, stop the service first."),
        ),
        runs_on=as_message(node.name),
        actions=(step_actions.force_quorum(design, node.id),),
        is_condition=True,
    )
    others = [other for other in design.nodes_in(loss.site.id) if other.id != node.id]
    if others:
        names = tuple(other.name for other in others)
        yield RunbookStep(
            msg("Join {nodes} to the cluster", nodes=names),
            (cmdlets.join(others, dialect),),
            (cmdlets.show_nodes(),),
            msg_n("{nodes} is Up.", "{nodes} are Up.", len(names), nodes=names),
            notes=cmdlets.joining_notes(dialect),
            wait=nodes_wait(others),
        )


def _promote(design: Design, dialect: Dialect, loss: RehearsedFailure) -> Iterator[RunbookStep]:
    if not loss.promoted:
        return
    mirrors = storage.mirrors_of(design, loss.promoted, copies_at(design, loss.promoted, loss.site))
    seen = storage.show(mirrors, dialect)
    yield RunbookStep(
        msg("Check how current the copies at {site} are", site=loss.site.name),
        checks=seen.commands,
        seen=IN_SYNC_OR_ACCEPTED,
        time_us=copy_check_ms(design, loss) * US_PER_MS or None,
        points=(*seen.points, msg("No host is still writing to the copies at the other site.")),
        notes=(IF_STOPPED, *seen.notes),
        runs_on=storage.consoles_of(mirrors),
        owner=StaffRole.STORAGE,
        is_condition=True,
    )
    promotion, starting = _fail_over(design, dialect, loss, loss.promoted)
    yield replace(promotion, actions=promotion_of(design, loss))
    yield starting


def _fail_over(
    design: Design, dialect: Dialect, loss: RehearsedFailure, lun_ids: tuple[str, ...]
) -> Iterator[RunbookStep]:
    """Yield the steps that follow the consent: promote the copies, then start what waited for them."""
    mirrors = storage.mirrors_of(design, lun_ids, copies_at(design, lun_ids, loss.site))
    yield promotion_step(design, dialect, loss.site, mirrors)
    promoted = frozenset(lun_ids)
    groups = [group for group in _recovered_groups(design, loss) if promoted.intersection(design.vm(group.vm).luns)]
    commands = [start_replicated_volumes(design)] if any(design.lun(lun_id).csv for lun_id in lun_ids) else []
    if groups:
        commands.append(cmdlets.start_groups(groups))
    order = tuple(order_note(design, (design.vm(group.vm) for group in groups)))
    yield RunbookStep(msg("Start the VMs that were waiting for storage"), tuple(commands), notes=order)


def _stale_copies(design: Design, ends: SitePair, dialect: Dialect, loss: RehearsedFailure) -> tuple[RunbookStep, ...]:
    """Return the branch for a rolling disaster, for the copies that otherwise fail over automatically."""
    used = {lun_id for vm in design.vms for lun_id in vm.luns if design.lun(lun_id).r2} - set(loss.promoted)
    luns = (lun for lun in design.luns if lun.id in used and design.site_of(lun.writable_array) == ends.home.id)
    copies = copies_at(design, (lun.id for lun in luns), ends.other)
    if not copies or _is_unrecoverable(design, loss):
        return ()
    consent = consent_step(storage.mirrors_of(design, copies, copies), dialect)
    return only_if(
        msg("Check whether the VMs have failed over"),
        RunbookCommand("Get-ClusterGroup"),
        msg("Are VMs still waiting for storage, because replication had stopped before the failure?"),
        (consent, *_fail_over(design, dialect, loss, tuple(copies))),
    )


def _verify_running(design: Design, loss: RehearsedFailure) -> RunbookStep:
    planned = {vm.id for vm in loss.planned_off}
    down = tuple(vm.name for vm in loss.down if vm.id not in planned)
    notes = [with_full_stop(left_out_note(len(planned), len(planned)))] if planned else []
    if down:
        stay = msg_n(
            "{vms} stays off: {site} cannot host it.",
            "{vms} stay off: {site} cannot host them.",
            len(down),
            vms=down,
            site=loss.site.name,
        )
        notes.append(stay)
    if loss.verdict.data_loss in _LOST:
        notes.append(_LOST[loss.verdict.data_loss])
    if _is_unrecoverable(design, loss):
        return RunbookStep(
            msg("Notify users that all VMs are down until the repair"), notes=tuple(notes), owner=StaffRole.USERS
        )
    saved = _recovered_groups(design, loss)
    every = msg("Every VM is Online and accessible to its users.")
    return RunbookStep(
        msg("Verify that the VMs are running"),
        checks=(cmdlets.show_groups(saved),) if saved else (),
        seen=msg("All other VMs are Online and accessible to their users.") if loss.down else every,
        time_us=loss.restart_us if loss.verdict.outage_us else None,
        notes=tuple(notes),
        owner=StaffRole.USERS,
        wait=groups_wait(saved, loss.restart_us) if saved else None,
    )


def _is_unrecoverable(design: Design, loss: RehearsedFailure) -> bool:
    """Whether no VM can run before the repair, even with manual intervention."""
    return len(loss.down) == len(design.vms)


def _recovered_groups(design: Design, loss: RehearsedFailure) -> tuple[ResourceGroup, ...]:
    down = {vm.id for vm in loss.down}
    return tuple(group for group in in_tier_order(design, design.groups) if group.vm not in down)
