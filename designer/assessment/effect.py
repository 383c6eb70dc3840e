"""What a failure does to a design: the counts and times, and the recovery that follows from them."""

from collections.abc import Collection
from copy import replace
from math import inf

from msgspec import Struct

from designer.assessment.outcome_words import Impact, left_out_note
from designer.assessment.recovery import Certainty, LostData, Means, Recovery, recovery_by
from designer.assessment.recovery_texts import restore_explanation
from designer.base.texts import Message, msg, sentences
from designer.base.units import duration_text, microseconds
from designer.infrastructure.backup.restore import Restore
from designer.infrastructure.storage.failover_table import DataLoss
from designer.model.policy import FailureCase
from designer.model.services import Takeover
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.outcome import RANK, Outcome

_LONGEST_OF_TIERS = (
    "rto_s",
    "outage_s",
    "restart_s",
    "rpo_s",
    "final_rto_s",
    "final_rpo_s",
    "io_pause_s",
    "loses_only_copy",
    "loses_quorum",
)
_SUMS_OF_TIERS = (
    "stopped_count",
    "down_count",
    "harmed_count",
    "unreachable_count",
    "paused_count",
    "migrated_count",
    "moved_count",
    "planned_off_count",
    "left_off",
    "left_off_from_backup",
    "not_started",
    "misfits",
    "left_out",
    "off_as_configured",
)


class Effect(Struct, frozen=True):
    """What one failure does to the VMs of a design, as counts and times.

    ``event`` is the failure's fault expression. If the failure starts a race for the witness (``is_race``), the effect
    is that of the worse ending. ``fault`` is the expression that plays this ending, so it also names the winner.

    ``case`` says which targets cover it, and is None unless it is a single failure. ``rto_s`` is the time until the
    last VM runs again, ``outage_s`` the same without the VMs that fit on no node, and ``rpo_s`` the age of the newest
    write that is sure to survive. Each is infinite where it has no bound, and holds for both endings of a race.
    ``restart_s`` is the time until all VMs that come back without a repair run again, and is never infinite.

    The VMs that the failure hits are counted in a tree, whose indented lines are parts of their parent::

        stopped_count                  ran before, and do not simply keep running
            paused_count               wait on their nodes for their storage
            migrated_count             are live migrated
            on_site_count              restart automatically at their own site
            moved_count                restart automatically at the other site
            down_count                 do not recover automatically
                waiting_count          wait for an administrator
                unreachable_count      run without a network
                left_off               stay off until the repair, whatever an administrator does
        left_out                       stay off too, but the design does not mean to recover them
            planned_off_count          are in a tier that is restored from backup
        off_as_configured              could be started, but are set not to start automatically

    So a VM that finds no memory is *left off*, and a test VM without a replica is *left out*. ``not_started`` names
    the VMs that fit on no node. ``harmed_count`` is ``down_count``, or if that is 0, the number of VMs that lose
    writes. ``is_idle`` means that no VM ran before, and ``can_end_well`` that a race has an ending without harm.
    """

    event: str
    fault: str
    title: Message
    reason: Message
    impact: Impact
    outcome: Outcome
    response: Means
    """What the cluster does. Some VMs may fare otherwise, so show ``recovery``."""
    case: FailureCase | None = None
    rto_s: float = 0.0
    outage_s: float = 0.0
    restart_s: float = 0.0
    rpo_s: float = 0.0
    io_pause_s: float = 0.0
    data_loss: DataLoss = DataLoss.NONE
    lost_data: LostData = LostData.NONE
    """The kind of loss in either ending of a race, without a restore."""
    stopped_count: int = 0
    down_count: int = 0
    harmed_count: int = 0
    left_off: tuple[str, ...] = ()
    not_started: tuple[str, ...] = ()
    misfits: tuple[Misfit, ...] = ()
    """The reason for each of ``not_started``."""
    left_out: tuple[str, ...] = ()
    off_as_configured: tuple[str, ...] = ()
    loses_quorum: bool = False
    """Whether VMs stop because their cluster has lost quorum, although some of its nodes still run."""
    protection_note: Message | None = None
    is_race: bool = False
    can_end_well: bool = False
    is_idle: bool = False
    is_loss_assumed: bool = False
    is_only_pause: bool = False
    changes_site: bool = False
    splits_brain: bool = False
    unreachable_count: int = 0
    paused_count: int = 0
    migrated_count: int = 0
    moved_count: int = 0
    is_path_pause: bool = False
    needs_resync: bool = False
    planned_off_count: int = 0
    left_off_from_backup: int = 0
    """Those of ``left_off`` whose tier is restored from backup, such as test VMs that make room for the others."""
    loses_only_copy: bool = False
    """Whether some of ``left_out`` have no copy of their disks left."""
    by_tier: tuple[tuple[str, Effect], ...] = ()
    """The effect on each tier's VMs alone, by name and in start order."""
    endings: tuple[Effect, ...] = ()
    """With several tiers, the effect of each ending of a race. The tiers' worse endings need not be the same one."""
    restore: Restore | None = None
    """With a backup policy, the restore of those of ``left_off`` and ``left_out`` that have no copy left."""
    final_rto_s: float = 0.0
    final_rpo_s: float = 0.0
    """``rto_s`` and ``rpo_s`` with the restore of ``left_off``."""
    takeovers: tuple[Takeover, ...] = ()
    """The members of services whose partners take over. No other field counts these VMs."""

    def of_tier(self, name: str | None) -> Effect:
        """Return the effect on the VMs of one tier, or on all VMs if ``name`` is None."""
        return self if name is None else dict(self.by_tier)[name]

    def of_tiers(self, names: Collection[str]) -> Effect:
        """Return the effect on several tiers together.

        It has the texts of the worst-hit tier, the longest of their times, and the sums of their counts.
        """
        by_tier = tuple((name, effect) for name, effect in self.by_tier if name in names)
        joined, *others = sorted((effect for _, effect in by_tier), key=lambda effect: effect.gravity, reverse=True)
        for other in others:
            longest = {name: max(getattr(joined, name), getattr(other, name)) for name in _LONGEST_OF_TIERS}
            sums = {name: getattr(joined, name) + getattr(other, name) for name in _SUMS_OF_TIERS}
            joined = replace(joined, **longest, **sums, takeovers=joined.takeovers + other.takeovers)
        if others and self.endings:
            # A race has only one ending at a time, so counts from different ones must not be added up.
            endings = tuple(replace(ending.of_tiers(names), fault=ending.fault) for ending in self.endings)
            worse = max(endings, key=lambda ending: ending.gravity)
            counts = {name: getattr(worse, name) for name in _SUMS_OF_TIERS}
            joined = replace(joined, endings=endings, fault=worse.fault, restart_s=worse.restart_s, **counts)
        restore = self.restore and self.restore.of_vms({*joined.left_off, *joined.left_out})
        lossiest = max((effect for _, effect in by_tier), key=lambda effect: (effect.final_rpo_s, effect.gravity))
        return replace(joined, by_tier=by_tier, restore=restore, lost_data=lossiest.lost_data)

    @property
    def recovery(self) -> Recovery:
        """The recovery of the VMs that the design covers, together with that of the services."""
        return self._recovery_of_vms.with_takeovers(self.takeovers)

    @property
    def _recovery_of_vms(self) -> Recovery:
        loss, loss_s = self.final_loss, self.final_rpo_s
        if self.restore and self.deciding_restore:
            restored = recovery_by(self.restore)
            return restored if restored.loss_s >= loss_s else replace(restored, loss=loss, loss_s=loss_s)

        if self.left_off:
            means, count = Means.OUTAGE, len(self.left_off)
        elif self.rto_s == inf:
            means, count = Means.UNREACHABLE, self.unreachable_count or self.down_count
        elif self.down_count:
            means, count = Means.MANUAL, self.down_count
        else:
            means, count = min(self.response, Means.FAILOVER), self.stopped_count
        recovery = Recovery(means, count, self.rto_s, loss, loss_s, self._certainty)
        is_partly_manual = means is Means.OUTAGE and self.waiting_count
        return replace(recovery, others_manual_s=self.restart_s) if is_partly_manual else recovery

    @property
    def _certainty(self) -> Certainty:
        if self.is_harmful and self.can_end_well:
            return Certainty.ONLY_IF_RACE_IS_LOST
        return Certainty.WORSE_ENDING if self.is_race else Certainty.ESTIMATE

    @property
    def recovery_of_started(self) -> Recovery:
        """The recovery with the time of only those VMs that find a node, for a table that counts the others apart."""
        recovery = self.recovery.of_vms
        started = recovery if recovery.needs_backup else replace(recovery, time_s=self.outage_s)
        return started.with_takeovers(self.takeovers)

    @property
    def judged_takeovers(self) -> list[Takeover]:
        """The takeovers of services that count against the targets."""
        return [takeover for takeover in self.takeovers if takeover.is_judged]

    @property
    def judged_rto_s(self) -> float:
        """The time that is checked against the RTO target: until the last VM runs and the last takeover ends."""
        return max((self.final_rto_s, *(takeover.time_s for takeover in self.judged_takeovers)))

    @property
    def judged_rpo_s(self) -> float:
        """The data loss that the RPO target is checked against: the largest of the VMs and the takeovers."""
        return max((self.final_rpo_s, *(takeover.loss_s for takeover in self.judged_takeovers)))

    @property
    def takeover_gravity(self) -> tuple[float, ...]:
        times = (takeover.time_s for takeover in self.takeovers)
        return max(times, default=0), len(self.judged_takeovers), len(self.takeovers)

    @property
    def final_loss(self) -> LostData:
        """The kind of data loss once any restore from backup is counted."""
        if self.covered_restore and not self.covered_restore.is_possible:
            return LostData.ALL
        return LostData.TIMED if 0 < self.final_rpo_s < inf else self.lost_data

    @property
    def covered_restore(self) -> Restore | None:
        """The restore of the VMs that the targets cover."""
        return self.restore and self.restore.of_vms(set(self.left_off))

    @property
    def left_out_restore(self) -> Restore | None:
        return self.restore and self.restore.of_vms(set(self.left_out))

    @property
    def deciding_restore(self) -> Restore | None:
        """The restore from backup, if it covers all of ``left_off`` and so decides their outcome; else None."""
        restore = self.covered_restore
        return restore if restore and len(restore.vms) == len(self.left_off) else None

    @property
    def restore_gravity(self) -> tuple[float, ...]:
        return self.restore.gravity if self.restore else ()

    @property
    def left_out_note(self) -> Message | None:
        return left_out_note(len(self.left_out), self.planned_off_count) if self.left_out else None

    @property
    def protected_off_count(self) -> int:
        """The VMs that stay off although their tier should survive a disaster."""
        return len(self.left_off) + len(self.left_out) - self.backup_off_count

    @property
    def covered_off_count(self) -> int:
        """The number of VMs that stay off although the design protects them, so not those without a replica."""
        return len(self.left_off) - self.left_off_from_backup

    @property
    def backup_off_count(self) -> int:
        """The VMs that stay off and rely on backup, whether their own site is lost or they find no room."""
        return self.planned_off_count + self.left_off_from_backup

    @property
    def interrupted_count(self) -> int:
        """The VMs that stop, whether or not the design means to recover them."""
        return self.stopped_count + len(self.left_out) + len(self.off_as_configured)

    @property
    def on_site_count(self) -> int:
        """The VMs that restart automatically at their own site."""
        return self.stopped_count - self.down_count - self.paused_count - self.migrated_count - self.moved_count

    @property
    def waiting_count(self) -> int:
        """The VMs that an administrator can bring back before the repair."""
        return self.down_count - len(self.left_off) - self.unreachable_count

    @property
    def is_automatic(self) -> bool:
        """Whether every VM keeps running or recovers without an administrator."""
        return not self.down_count

    @property
    def loses_data(self) -> bool:
        """Whether writes that a VM saw acknowledged can be lost."""
        return self.data_loss is not DataLoss.NONE

    @property
    def is_harmful(self) -> bool:
        """Whether VMs stay down or lose data."""
        return self.loses_data or not self.is_automatic

    @property
    def risks_data(self) -> bool:
        """Whether writes or whole disks can be lost, also those of VMs that the design does not cover."""
        return self.rpo_s > 0 or self.loses_only_copy

    @property
    def is_felt(self) -> bool:
        """Whether any VM stops or loses data, even one that the design does not cover."""
        return bool(self.rto_s or self.rpo_s or self.left_out or self.takeovers)

    @property
    def outage_us(self) -> int | None:
        """``outage_s`` in microseconds; None means until the repair."""
        return None if self.outage_s == inf else microseconds(self.outage_s)

    @property
    def impact_with_outage(self) -> Message:
        """The impact in words, with the length of the outage. It is what a test would show, so no restore counts."""
        meaning = self.impact.text
        if self.outage_us:
            meaning = msg("the storage fails over, and the paused VMs continue") if self.is_only_pause else meaning
            meaning = msg("{meaning}; outage {outage}", meaning=meaning, outage=duration_text(self.outage_us))
        return msg("at worst: {outcome}", outcome=meaning) if self.is_race else meaning

    @property
    def explanation(self) -> Message:
        why = sentences(self.reason, restore_explanation(self.restore)) if self.restore else self.reason
        return msg("Failure: {event}. {why}", event=self.title, why=why)

    @property
    def gravity(self) -> tuple[float, ...]:
        """Sort key; higher is worse. VMs that stay off come first, then lost data, and then the time."""
        ties = not self.is_automatic, self.response, len(self.not_started), self.stopped_count, len(self.left_out)
        rest = RANK[self.outcome], self.io_pause_s, *self.takeover_gravity, *self.restore_gravity
        return *self.lasting_harm, self.longest_s, self.restart_s, *ties, *rest

    @property
    def lasting_harm(self) -> tuple[float, ...]:
        """The first part of ``gravity``: the VMs that stay off, those that wait for a restore, and the lost data."""
        return self.covered_off_count + self.unreachable_count, self.backup_off_count, self.largest_loss_s

    @property
    def longest_s(self) -> float:
        """The time until the last VM runs and the last service is taken over, whether or not a target covers that."""
        return max((self.final_rto_s, *(takeover.time_s for takeover in self.takeovers)))

    @property
    def largest_loss_s(self) -> float:
        """The largest data loss of the VMs and the services, without that of a directory."""
        of_services_s = (takeover.loss_s for takeover in self.takeovers if not takeover.is_of_directory)
        return max((self.final_rpo_s, *of_services_s))
