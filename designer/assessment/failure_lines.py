"""The lines of a failure table: one for each group of VMs that fares alike.

The figures of an effect hold for the VMs that the design means to recover. They say nothing of those that stay off as
planned, and they hide a tier that recovers behind one that does not. A table therefore splits a failure. The loss of a
site may give "Gold and Silver restart at the other site" and "Bronze stays off, and is restored from backup".
"""

from collections.abc import Iterator
from math import inf

from designer.assessment.effect import Effect, WorstCase
from designer.assessment.targets import exceeds_rpo, exceeds_rto
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.tiers import tier_title


@record
class TierLine:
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
        return msg("{items}", items=tuple(map(tier_title, self.tiers))) if self.tiers else None

    @property
    def effect(self) -> Effect:
        """The failure that the line tells of."""
        return self.worst.most_left_out if self.is_left_out else self.worst.gravest

    @property
    def is_restored(self) -> bool:
        """Whether these VMs lose their only copy, and are restored from backup as planned."""
        return self.is_left_out and self.effect.loses_only_copy and self.effect.planned_off_count > 0

    def named(self, text: Message) -> Message:
        """Put the tiers before a text, for a table without a column for them."""
        return text if self.title is None else msg("{name}: {value}", name=self.title, value=text)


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


def _parts(worst: WorstCase) -> Iterator[bool]:
    """Yield False if the covered VMs need a line, and True if those that are left out do.

    To stay off is the worst case of a backup tier, so a shortage is told as well only if it leaves more off.
    """
    most_off = worst.most_left_out
    if not most_off.left_out:
        yield False
        return
    is_planned = most_off.planned_off_count > 0
    if worst.off_count > most_off.planned_off_count or (worst.rto_s and not is_planned):
        yield False
    yield True


def _result(design: Design, worst: WorstCase) -> object:
    """Return what tiers must have in common to share a line. Their times may differ, since they start in turn."""
    gravest = worst.gravest
    recovery = worst.recovery, worst.rto_s == inf, gravest.is_automatic
    loss = worst.rpo_s, worst.lossiest.data_loss
    is_late = any(exceeds_rto(design, effect) for effect in worst.effects)
    loses_too_much = any(exceeds_rpo(design, effect) for effect in worst.effects)
    # An outcome's words count these VMs, and so hold for one tier only.
    counted = gravest.not_started, gravest.left_out
    return recovery, loss, is_late, loses_too_much, counted


def _left_out_result(worst: WorstCase) -> object:
    most_off = worst.most_left_out
    return most_off.loses_only_copy, most_off.planned_off_count > 0
