"""The worst of several failures of one kind."""

from collections.abc import Collection, Iterable
from heapq import nlargest
from math import inf

from msgspec import Struct

from designer.assessment.effect import Effect
from designer.assessment.outcome_words import pause_length
from designer.assessment.recovery import LostData, Means, Recovery, recovery_by
from designer.assessment.recovery_texts import loss_cell, outage_cell, outage_clause
from designer.base.texts import Message, msg
from designer.base.units import microseconds
from designer.infrastructure.backup.restore import Restore
from designer.model.services import Takeover


class WorstCase(Struct, frozen=True):
    """One or more failures of a kind. Their result is that of one failure, the ``gravest``, which can be played.

    Another of them can still be worse in some respect. A lost site may lose data and be over in 3 minutes, while a
    lost array loses none and takes an hour. Targets are therefore checked against the ``latest`` and the one with the
    ``oldest_data``, and whoever prints the result also prints those that are ``worse_in_part``.
    """

    effects: tuple[Effect, ...]

    def of_tiers(self, names: Collection[str]) -> WorstCase:
        return WorstCase(tuple(effect.of_tiers(names) for effect in self.effects))

    @property
    def most_left_out(self) -> Effect:
        """The failure that is worst for the VMs which the design does not cover."""
        return max(
            self.effects, key=lambda effect: (effect.loses_only_copy, len(effect.left_out), effect.restore_gravity)
        )

    @property
    def gravest(self) -> Effect:
        """The worst failure by ``Effect.gravity``; the first one among equals."""
        return max(self.effects, key=lambda effect: effect.gravity)

    @property
    def slowest(self) -> Effect:
        return max(self.effects, key=lambda effect: (effect.final_rto_s, effect.outage_s, effect.gravity))

    @property
    def lossiest(self) -> Effect:
        return max(self.effects, key=lambda effect: (effect.final_rpo_s, effect.gravity))

    @property
    def latest(self) -> Effect:
        """The failure with the longest recovery time, counting takeovers of services too. It decides the RTO target."""
        return max((self.slowest, *self.effects), key=lambda effect: effect.judged_rto_s)

    @property
    def oldest_data(self) -> Effect:
        """The failure with the largest data loss, counting takeovers of services too. It decides the RPO target."""
        return max((self.lossiest, *self.effects), key=lambda effect: effect.judged_rpo_s)

    @property
    def restore(self) -> Restore | None:
        """The worst restore that any of the failures needs."""
        return max(self.effects, key=lambda effect: effect.restore_gravity).restore

    @property
    def takeovers(self) -> tuple[Takeover, ...]:
        """The takeovers of services in the gravest failure."""
        return self.gravest.takeovers

    @property
    def recovery(self) -> Recovery:
        """The recovery after the gravest failure."""
        return self.gravest.recovery

    def worse_in_part(self, *, counts_place: bool = False) -> tuple[Effect, ...]:
        """Return the failures that take longer than the gravest, lose more data, or alone need an administrator.

        With ``counts_place``, it is also worse to restart at the other site than on site.
        """
        gravest = self.gravest
        own = gravest.recovery
        others = []
        if len(self.effects) > 1:
            slowest = max(self.effects, key=lambda effect: (effect.longest_s, effect.gravity))
            if slowest.longest_s > gravest.longest_s and outage_cell(slowest.recovery) != outage_cell(own):
                others.append(slowest)
            lossiest = max(self.effects, key=lambda effect: (effect.largest_loss_s, effect.gravity))
            if lossiest.largest_loss_s > gravest.largest_loss_s and loss_cell(lossiest.recovery) != loss_cell(own):
                others.append(lossiest)
        told = (gravest, *others)
        if all(effect.is_automatic for effect in told):
            others += self._gravest_among(effect for effect in self.effects if not effect.is_automatic)
        if counts_place and not any(effect.changes_site for effect in (gravest, *others)):
            others += self._gravest_among(effect for effect in self.effects if effect.changes_site)
        return tuple({effect.event: effect for effect in others}.values())

    @staticmethod
    def _gravest_among(effects: Iterable[Effect]) -> list[Effect]:
        return nlargest(1, effects, key=lambda effect: effect.gravity)

    @property
    def left_out_recovery(self) -> Recovery:
        """What becomes of the VMs that stay off as planned or have no replica."""
        effect = self.most_left_out
        if restore := effect.left_out_restore:
            return recovery_by(restore)
        count = len(effect.left_out)
        if not effect.loses_only_copy:
            return Recovery(Means.OUTAGE, count)
        if effect.planned_off_count:  # without a backup policy, the restore has no figures
            return Recovery(Means.RESTORE, count, loss=LostData.SINCE_BACKUP, loss_s=inf)
        return Recovery(Means.OUTAGE, count, loss=LostData.POSSIBLE, loss_s=inf)

    @property
    def response(self) -> Means:
        return max(effect.response for effect in self.effects)

    @property
    def rto_s(self) -> float:
        return self.slowest.rto_s

    @property
    def rpo_s(self) -> float:
        return self.lossiest.rpo_s

    @property
    def io_pause_s(self) -> float:
        return max(effect.io_pause_s for effect in self.effects)

    @property
    def io_pause_text(self) -> Message:
        longest = max(self.effects, key=lambda effect: (effect.io_pause_s, not effect.is_path_pause))
        return pause_length(microseconds(longest.io_pause_s), is_assumed=longest.is_path_pause)

    @property
    def left_out_note(self) -> Message | None:
        """The note on the VMs that are left out.

        It comes from the failure that leaves most VMs off as planned, which need not be the gravest.
        """
        planned = (effect for effect in self.effects if effect.planned_off_count)
        return max(planned, key=lambda effect: effect.planned_off_count, default=self.gravest).left_out_note

    @property
    def left_out_result(self) -> Message | None:
        """The note on the VMs that are left out, with their restore from backup if there is one.

        If all of them are restored, only the restore is reported.
        """
        effect, recovery = self.most_left_out, self.left_out_recovery
        if effect.left_out_restore is None:
            return self.left_out_note
        if recovery.count == len(effect.left_out):
            return outage_clause(recovery)
        return msg("{off}, of which {restored}", off=effect.left_out_note or "", restored=outage_clause(recovery))

    @property
    def off_count(self) -> int:
        """The most VMs that stay off until a repair."""
        return max(len(effect.left_off) for effect in self.effects)

    @property
    def unplanned_off_count(self) -> int:
        """The number of VMs that stay off other than as planned, including those without a replica.

        VMs that are restored in a known time do not count.
        """
        restores = [effect.deciding_restore for effect in self.effects if effect.left_off]
        are_restored = all(restores) and self.slowest.final_rto_s < inf
        off_count = 0 if are_restored else self.off_count
        return off_count + len(self.gravest.left_out) - self.gravest.planned_off_count


def worst_case(effects: tuple[Effect, ...]) -> WorstCase | None:
    return WorstCase(effects) if effects else None
