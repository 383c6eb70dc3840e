"""Decide when the takeover by a partner VM counts as the recovery of a service's member.

A service, such as a SQL Server availability group, has several member VMs. Normally a member is judged by its own
restart. If it stays off or misses its targets, it is judged by a running partner's takeover instead, provided that the
takeover misses fewer targets and no new one. A SQL Server that restarts in 2 min is thus judged as a VM under an RTO of
an hour, and by its partner's takeover under one of 90 s. The assessment and the rules both ask here.

In the verdict that results, such a member counts as unaffected and carries its ``Takeover``. So nothing that counts,
restarts or restores VMs sees it. The matrix, the engine and the annual downtime use the evaluator's own verdicts.
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.analysis.recovery_point import loses_only_copy, lost_time_s
from designer.base.texts import as_message
from designer.base.units import seconds
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import connected_sites
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.services import (
    ASYNC_GROUP_LOSS_S,
    DIRECTORY_LOSS_S,
    GROUP_TAKEOVER_S,
    MarkedService,
    Takeover,
    services_of,
)
from designer.model.site import SiteRole
from designer.model.tiers import tier_of, tier_targets
from designer.model.workload import ServiceKind
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome, VmVerdict, notable
from designer.resilience.evaluation.summary import Verdict, only_of, summed_up


def with_takeovers(design: Design, verdict: Verdict, case: FailureCase | None) -> Verdict:
    """Return the verdict in which each member whose partner takes over counts as unaffected.

    ``case`` says which targets cover the failure; None if none do. Each ending of a race is decided separately.
    """
    services = services_of(design)
    if not services:
        return verdict
    if verdict.branches:
        branches = tuple((side, with_takeovers(design, branch, case)) for side, branch in verdict.branches)
        return replace(verdict, branches=branches)

    by_id = {vm.vm: vm for vm in verdict.vms}
    failure = _Failure(design, verdict, case)
    takeovers: list[Takeover] = []
    for service in services:
        takeovers += failure.takeovers(service, [by_id[vm.id] for vm in service.members])
    if not takeovers:
        return verdict
    for takeover in takeovers:
        own = by_id[takeover.member]
        by_id[own.vm] = VmVerdict(own.vm, Outcome.N, own.node, DataLoss.NONE, 0, own.started, takeover=takeover)
    vms = tuple(by_id.values())
    rest = summed_up(vms, verdict.quorum, verdict.after, reason=verdict.reason, unprotected=verdict.unprotected)
    return replace(
        verdict,
        vms=vms,
        outcome=rest.outcome,
        data_loss=rest.data_loss,
        rto_us=rest.rto_us,
        not_started=rest.not_started,
    )


def takeovers_in(design: Design, ending: Verdict) -> tuple[Takeover, ...]:
    return tuple(vm.takeover for vm in notable(ending.vms) if vm.takeover) if services_of(design) else ()


class _Failure(Struct, frozen=True):
    """One failure's verdict, for which the takeovers are worked out."""

    design: Design
    ending: Verdict
    case: FailureCase | None

    def takeovers(self, service: MarkedService, members: Sequence[VmVerdict]) -> Iterator[Takeover]:
        """Yield a takeover for each member that fares better with one than with its own recovery.

        The member that is back first is the partner of all others, and a group's active one wins a tie.
        """
        serving = [vm for vm in members if _can_serve(vm)]
        if not serving:
            return
        partner = min(serving, key=lambda vm: (_back_after_s(vm), vm.vm != service.active.id))
        for member in members:
            if member is partner or member.outcome is Outcome.N or member.never_ran:
                continue
            takeover = self._takeover(service, member, partner)
            targets = self._targets(member)
            misses = _misses(targets, takeover.time_s, takeover.loss_s, is_automatic=takeover.is_automatic)
            if misses < self._own_misses(member, targets):
                yield takeover

    def _takeover(self, service: MarkedService, member: VmVerdict, partner: VmVerdict) -> Takeover:
        design, after = self.design, self.ending.after
        takeover = Takeover(
            member.vm,
            as_message(design.name_of(partner.vm)),
            service.kind,
            time_s=_back_after_s(partner),
            loss_s=0,
            is_automatic=partner.outcome is Outcome.N or partner.outcome in AUTOMATIC,
            is_judged=not member.uncovered,
        )
        has_lost_disks = loses_only_copy(design, [member.vm], after)
        has_fallen_behind = has_lost_disks and self._was_cut_off(member, partner)
        if service.kind is ServiceKind.CONTROLLERS:
            lag_s = inf if has_fallen_behind else DIRECTORY_LOSS_S
            return replace(takeover, loss_s=lag_s if has_lost_disks else 0)
        if member.vm != service.active.id:
            return replace(takeover, changes_roles=False)

        loss_s: float = 0 if service.kind is ServiceKind.SYNC_GROUP else ASYNC_GROUP_LOSS_S
        if has_fallen_behind:
            loss_s = inf
        has_witness = all(design.site(site_id).role is not SiteRole.THIRD for site_id in after.down.sites)
        if has_witness and not loss_s:
            return replace(takeover, time_s=takeover.time_s + GROUP_TAKEOVER_S)
        decided_s = max(takeover.time_s, design.cluster.timings.manual_decision_ms / 1000)
        return replace(takeover, time_s=decided_s + GROUP_TAKEOVER_S, loss_s=loss_s, is_automatic=False)

    def _was_cut_off(self, member: VmVerdict, partner: VmVerdict) -> bool:
        """Whether the links between their sites have failed as well, so that the member may have gone on alone."""
        design, links = self.design, self.ending.after.down.links
        first, second = (design.node(design.vm(vm.vm).node).site for vm in (member, partner))
        return bool(links) and first != second and not connected_sites(design, Down(links=links), first, second)

    def _targets(self, member: VmVerdict) -> RecoveryTargets | None:
        if self.case is None or member.uncovered:
            return None
        return tier_targets(self.design, tier_of(self.design, self.design.vm(member.vm)), self.case)

    def _own_misses(self, member: VmVerdict, targets: RecoveryTargets | None) -> set[str]:
        time_s = inf if member.stays_down else _back_after_s(member)
        loss_s = lost_time_s(self.design, only_of(self.ending, {member.vm})) if targets else 0
        return _misses(targets, time_s, loss_s, is_automatic=member.started and member.outcome in AUTOMATIC)


def _can_serve(vm: VmVerdict) -> bool:
    """Whether the VM can be the partner: it runs after the failure, and has lost no data."""
    return vm.started and not vm.never_ran and not vm.stays_down and vm.data_loss is DataLoss.NONE


def _back_after_s(vm: VmVerdict) -> float:
    return 0.0 if vm.outcome is Outcome.N else seconds(vm.rto_us or 0)


def _misses(targets: RecoveryTargets | None, time_s: float, loss_s: float, *, is_automatic: bool) -> set[str]:
    """Return the names of the targets that this recovery misses. Staying off is a miss even without targets."""
    misses = {"recovery"} if time_s == inf else set()
    if targets is None:
        return misses
    if targets.is_automatic and not is_automatic:
        misses.add("automatic")
    if targets.rto_s is not None and time_s > targets.rto_s:
        misses.add("rto")
    if targets.rpo_s is not None and loss_s > targets.rpo_s:
        misses.add("rpo")
    return misses
