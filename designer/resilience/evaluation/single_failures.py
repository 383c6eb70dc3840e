"""The single failures of a design, each judged by the worse ending of a race."""

from designer.infrastructure.storage.failover_table import LOSS_RANK, DataLoss
from designer.infrastructure.topology.carriers import cable_routes
from designer.model.design import Design, Element
from designer.model.products import mediator_of
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind
from designer.resilience.cluster.outcome import AUTOMATIC, RANK, VmVerdict, notable
from designer.resilience.evaluation.summary import Verdict


def failing_elements(design: Design) -> tuple[Element, ...]:
    """Return what can fail on its own: each node, site, array, link and switch, the witness and the mediator."""
    arbiters = (arbiter for arbiter in (design.witness, mediator_of(design)) if arbiter is not None)
    return (*design.nodes, *design.sites, *design.arrays, *design.links(), *arbiters, *design.switches)


def route_losses(design: Design) -> tuple[Loss, ...]:
    """Return the cut of each cable route that holds several links, which is a single failure too."""
    return tuple(Loss(LossKind.ROUTE, name) for name in cable_routes(design))


def worse_ending(verdict: Verdict) -> Verdict:
    """Return the worst branch of a race, or the verdict itself if there is no race.

    VMs that stay off weigh most, then those that wait for an administrator, lost data and the recovery time.
    """
    return max((worse_ending(branch) for _, branch in verdict.branches), key=_harm, default=verdict)


def with_worse_winner(design: Design, instants: tuple[Instant, ...], verdict: Verdict) -> tuple[Instant, ...]:
    """Add to these failures the site that wins their race for the witness in its worse ending, if there is a race."""
    if not verdict.branches:
        return instants
    side, _ = max(verdict.branches, key=lambda branch: _harm(worse_ending(branch[1])))
    return with_winner(design, instants, side)


def with_winner(design: Design, instants: tuple[Instant, ...], side: str) -> tuple[Instant, ...]:
    """Add to these failures that the ``primary`` or the ``secondary`` site wins a race for the witness."""
    winner = design.site_with_role(SiteRole(side))
    if winner is None:
        return instants
    first, *later = instants
    return (*first, Loss(LossKind.RACE, winner.id)), *later


def left_down(verdict: Verdict) -> tuple[VmVerdict, ...]:
    """Return the VMs that ran before and now wait for an administrator, a repair or free memory."""
    return tuple(vm for vm in verdict.affected if not (vm.never_ran or (vm.started and vm.outcome in AUTOMATIC)))


def losing_writes(verdict: Verdict) -> tuple[VmVerdict, ...]:
    """Return the VMs that can lose acknowledged writes."""
    return tuple(vm for vm in notable(verdict.vms) if vm.data_loss is not DataLoss.NONE and not vm.uncovered)


def does_harm(ending: Verdict) -> bool:
    """Whether VMs stay down or lose data."""
    return ending.data_loss is not DataLoss.NONE or bool(left_down(ending))


def _harm(verdict: Verdict) -> tuple[int, ...]:
    down = left_down(verdict)
    off_count = sum(vm.stays_down for vm in down) + len(verdict.left_out)
    return off_count, bool(down), LOSS_RANK[verdict.data_loss], verdict.rto_us or 0, len(down), RANK[verdict.outcome]
