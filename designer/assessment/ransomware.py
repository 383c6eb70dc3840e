"""The recovery from ransomware. The evaluator knows no such failure, so the backup alone decides."""

from copy import replace
from math import inf

from msgspec import Struct

from designer.assessment.recovery import Certainty, LostData, Means, Recovery, recovery_by
from designer.assessment.recovery_texts import outage_cell
from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.backup.encryption import encryption_of
from designer.infrastructure.backup.plan import Repository, backup_plan
from designer.infrastructure.backup.restore import estimate_text
from designer.model.design import Design
from designer.model.scenario import Action
from designer.resilience.cluster.action_targets import RANSOMWARE_ATTACK, RESTORE_ALL

RANSOMWARE = msg("Ransomware")


class Attack(Struct, frozen=True):
    """``source`` is the protected backup, and ``alternative`` describes a slower one that loses less data."""

    recovery: Recovery
    sentence: Message
    details: Message | None = None
    reach: Message | None = None
    source: Repository | None = None
    alternative: Message | None = None

    @property
    def explanation(self) -> Message:
        return sentences(msg("Mirrors and replicas are encrypted too."), self.sentence, self.details, self.alternative)


def attack_on(design: Design) -> Attack | None:
    """Return None without a backup policy."""
    encryption = encryption_of(design)
    if encryption is None:
        return None
    if encryption.restore is None:
        recovery = Recovery(Means.LOST, len(design.vms), loss=LostData.ALL, loss_s=inf)
        return Attack(recovery, msg("No backup is immutable or offline, so all data can be lost."))

    recovery = replace(recovery_by(encryption.restore), time_s=encryption.least_s, certainty=Certainty.LOWER_BOUND)
    reach = msg_n("backups go back {n} day", "backups go back {n} days", encryption.days_back)
    survival = msg_n(
        "A protected backup survives, and goes back {n} day.",
        "A protected backup survives, and goes back {n} days.",
        encryption.days_back,
    )
    time = msg("Restoring all VMs takes {time}.", time=outage_cell(recovery)) if recovery.time_s < inf else None
    bound = msg("This is a lower bound, without the clean-up and the search for a clean restore point.")
    if encryption.clean_up_s is not None:
        bound = msg("This is a lower bound, with the clean-up but without the search for a clean restore point.")
    loss = msg("Data loss: {time}, plus the time until the attack is noticed.", time=estimate_text(recovery.loss_s))
    alternative = None
    if encryption.more_recent is not None:
        last = encryption.more_recent.last
        alternative = msg(
            "Restoring from the immutable backup instead cuts the data loss to {loss}, but takes at least {time}.",
            loss=estimate_text(last.rpo_s),
            time=estimate_text((encryption.clean_up_s or 0) + last.work_s),
        )
    source = encryption.restore.source
    return Attack(recovery, sentences(survival, time), sentences(bound, loss), reach, source, alternative)


def ransomware_story(design: Design) -> tuple[Action, ...]:
    """Return the actions that play an attack and the restore after it; none without a backup policy.

    If no backup is safe, the story ends with the refusal that says so.
    """
    return () if backup_plan(design) is None else (RANSOMWARE_ATTACK, RESTORE_ALL)
