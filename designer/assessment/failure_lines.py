"""The lines of a failure table: one for each group of VMs that fares alike.

The figures of an effect hold for the VMs that the design means to recover. They say nothing of those that stay off as
planned, and they hide a tier that recovers behind one that does not. A table therefore splits a failure. The loss of a
site may give "Gold and Silver restart at the other site" and "Bronze stays off, and is restored from backup".
"""

from collections.abc import Iterator, Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.assessment.effect import Effect
from designer.assessment.recovery import Recovery
from designer.assessment.recovery_texts import recovery_clause
from designer.assessment.targets import exceeds_rpo, exceeds_rto
from designer.assessment.worst_case import WorstCase
from designer.base.texts import Message, as_message, msg, msg_in, msg_n, with_label
from designer.model.design import Design
from designer.model.labels.role_texts import counted, has_only_vms
from designer.model.tiers import ranked_tiers, tier_groups, tier_title
from designer.resilience.evaluation.name_lists import abbreviated_list


class TierLine(Struct, frozen=True):
    """``worst`` holds the effects on the VMs of ``tiers`` alone. Without ``tiers`` the line is about every tier.

    A line that ``is_left_out`` is about the VMs that stay off as planned or have no replica, to which the times of
    its effects do not apply.
    """

    tiers: tuple[str, ...]
    worst: WorstCase
    is_left_out: bool = False

    @property
    def title(self) -> Message | None:
        """Name the tiers."""
        return as_message(tuple(map(tier_title, self.tiers))) if self.tiers else None

    @property
    def effect(self) -> Effect:
        """The failure that the line describes."""
        return self.worst.most_left_out if self.is_left_out else self.worst.gravest

    @property
    def recovery(self) -> Recovery:
        return self.worst.left_out_recovery if self.is_left_out else self.worst.recovery

    def clause(self, design: Design) -> Message:
        """Say how the line's VMs recover: ``8 Test VMs are restored from backup in about 69 min, …``."""
        return recovery_clause(self.recovery, self.vms(design))

    def vms(self, design: Design) -> Message:
        """Name the VMs as a subject. They are counted unless they all run again by themselves."""
        if not self.recovery.of_vms.is_automatic:
            vms = self._counted(design)
            is_unplanned = self.is_left_out and not self.effect.planned_off_count
            return msg("{vms} without a replica", vms=vms) if is_unplanned else vms
        if any(self.tiers):
            return msg("the {tiers} VMs", tiers=self._names)
        if self.tiers and ranked_tiers(design)[0]:
            return msg("the other VMs")
        if self.recovery.takeovers:
            return msg("the other VMs")
        return msg("the protected VMs") if self.tiers or self.worst.left_out_note else msg("all VMs")

    def _counted(self, design: Design) -> Message:
        count = self.recovery.count
        if not any(self.tiers):
            other = msg_n("{n} other VM", "{n} other VMs", count)
            return other if self.tiers and ranked_tiers(design)[0] else counted(count, roles=not has_only_vms(design))
        if count < sum(len(group.vms) for group in tier_groups(design) if group.name in self.tiers):
            return msg_n("{n} {tiers} VM", "{n} {tiers} VMs", count, tiers=self._names)
        return msg_n("the only {tiers} VM", "the {n} {tiers} VMs", count, tiers=self._names)

    @property
    def _names(self) -> tuple[Message | str, ...]:
        others = [msg_in("tiers", "other")] if "" in self.tiers else []
        return abbreviated_list([*filter(None, self.tiers), *others])

    def named(self, text: Message) -> Message:
        """Put the tiers before a text, for a table without a column for them."""
        return text if self.title is None else with_label(self.title, text)


def failure_lines(design: Design, worst: WorstCase) -> tuple[TierLine, ...]:
    """Split one failure, or a class of them. The VMs that the design covers come first, in start order."""
    names = [name for name, _ in worst.effects[0].by_tier]
    if not names:
        return tuple(TierLine((), worst, is_left_out) for is_left_out in _parts(worst))

    alike: dict[tuple[bool, object], list[str]] = {}
    for name in names:
        own = worst.of_tiers((name,))
        for is_left_out in _parts(own):
            result = _left_out_result(own) if is_left_out else _result(design, own)
            alike.setdefault((is_left_out, result), []).append(name)

    lines = []
    for (is_left_out, _), tiers in alike.items():
        if tiers == names:
            lines.append(TierLine((), worst, is_left_out))
        else:
            lines.append(TierLine(tuple(tiers), worst.of_tiers(tiers), is_left_out))
    return tuple(sorted(lines, key=lambda line: line.is_left_out))


def lines_of_tiers(design: Design, worst: WorstCase, tiers: Sequence[str | None]) -> tuple[TierLine, ...]:
    """Split what a failure does to some of the :func:`ranked_tiers`."""
    names = tuple(name for name in tiers if name is not None)
    lines = failure_lines(design, worst.of_tiers(names) if names else worst)
    return tuple(replace(line, tiers=line.tiers or names) for line in lines)


def _parts(worst: WorstCase) -> Iterator[bool]:
    """Yield False if the covered VMs need a line, and True if those that are left out do.

    To stay off is the worst case of a backup tier, so a shortage is reported as well only if it leaves more off.
    """
    most_off = worst.most_left_out
    if not most_off.left_out:
        yield False
        return
    is_planned = most_off.planned_off_count > 0
    if worst.off_count > most_off.planned_off_count or (worst.rto_s and not is_planned) or worst.takeovers:
        yield False
    yield True


def _result(design: Design, worst: WorstCase) -> object:
    """Return what tiers must have in common to share a line. Their times may differ, since they start in turn."""
    gravest = worst.gravest
    recovery = worst.response, worst.rto_s == inf, gravest.is_automatic
    loss = worst.rpo_s, worst.lossiest.data_loss
    is_late = any(exceeds_rto(design, effect) for effect in worst.effects)
    loses_too_much = any(exceeds_rpo(design, effect) for effect in worst.effects)
    # An outcome's words count these VMs, and so hold for one tier only.
    counted = gravest.not_started, gravest.left_out, worst.takeovers
    return recovery, loss, is_late, loses_too_much, counted


def _left_out_result(worst: WorstCase) -> object:
    most_off = worst.most_left_out
    return most_off.loses_only_copy, most_off.planned_off_count > 0
