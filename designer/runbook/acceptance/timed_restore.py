"""The timed restore from each repository, which checks the rate that every restore time assumes.

The tests come before the move, so they restore test VMs with as much data as the largest VM has.
"""

from collections.abc import Iterator
from math import ceil

from msgspec import Struct

from designer.assessment.effects import single_effects
from designer.base.texts import Message, msg, sentences
from designer.base.units import gib_text
from designer.infrastructure.backup.mirrors import mirrors_of
from designer.infrastructure.backup.plan import Repository, backup_plan, repository_name
from designer.infrastructure.backup.restore import estimate_text
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.reference.limits import TEST_TOLERANCE
from designer.model.tiers import tier_of, tier_targets


class TimedRestore(Struct, frozen=True):
    event: str
    title: Message
    method: Message
    expected: Message
    limit: Message


def timed_restores(design: Design) -> Iterator[TimedRestore]:
    """Yield nothing without a backup policy."""
    plan = backup_plan(design)
    if plan is None:
        return
    data_gib = max(1, ceil(max(plan.vms_gib.values())))
    method = msg(
        "Back up test VMs that hold {size} of typical data. Restore them in full to the nearest hosts, on an isolated "
        "network, and time the transfer.",
        size=gib_text(data_gib),
    )
    mirroring_s = max((mirror.writing_s(data_gib) for mirror in mirrors_of(design)), default=0)
    if mirroring_s > plan.load.transfer_s(data_gib):
        method = sentences(method, msg("Use a mirrored volume, since the mirror limits the rate."))
    for repository in filter(None, (*plan.repositories, plan.offline_media)):
        time_s = max(plan.fetching_s(repository, data_gib), mirroring_s)
        limit_s = time_s * _tolerance(design, repository)
        yield TimedRestore(
            event=restore_event(repository),
            title=msg("Timed restore from {repository}", repository=repository_name(design, repository)),
            method=method,
            expected=msg("the transfer takes about {time}", time=estimate_text(time_s)),
            limit=msg("The transfer ends within {time}. The VMs boot with their data.", time=estimate_text(limit_s)),
        )


def restore_event(repository: Repository) -> str:
    if repository.is_offline_media:
        return "restore:media"
    return "restore:copy" if repository.is_copy else "restore:repository"


def _tolerance(design: Design, repository: Repository) -> float:
    """Return the factor by which the transfer may be slower. A rate that would break an RTO must not pass."""
    factor: float = TEST_TOLERANCE.value
    for effect in single_effects(design).in_case(FailureCase.SITE):
        restore = effect.covered_restore
        if restore is None or restore.source != repository:
            continue
        for tier in restore.tiers:
            targets = tier_targets(design, tier_of(design, design.vm(tier.vms[0])), FailureCase.SITE)
            if targets is None or targets.rto_s is None:
                continue
            spare_s = targets.rto_s - tier.rto_s
            if spare_s >= 0 and tier.transfer_s:
                factor = min(factor, 1 + spare_s / tier.transfer_s)
    return factor
