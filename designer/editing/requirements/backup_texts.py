"""The backup policy in words: its summary, and the settings in which policies differ."""

from collections.abc import Iterator, Sequence
from enum import Enum

from designer.base.texts import Decimal, Message, as_message, msg, msg_n, with_aside, with_commas, yes_or_no
from designer.base.units import with_unit
from designer.model.backup import BackupPolicy
from designer.model.labels.choice_labels import name_of_choice, phrase_of_choice
from designer.model.labels.field_labels import field_label


def policy_summary(policy: BackupPolicy) -> Message:
    """Such as: kept for 14 days, repository at the primary site, no backup copy, nothing immutable or offline."""
    return with_commas(*_summary_parts(policy))


def policy_contrast(policy: BackupPolicy | None, policies: Sequence[BackupPolicy | None]) -> Message:
    """Describe a policy by the settings that distinguish it from the others, which its summary may not show."""
    if policy is None:
        return msg("not set")
    names = differing_settings([other for other in policies if other is not None])
    if not names:
        return policy_summary(policy)
    return with_commas(*(with_aside(field_label(name), setting_text(policy, name)) for name in names))


def retention_text(policy: BackupPolicy) -> Message:
    points = [msg_n("{n} daily restore point", "{n} daily restore points", policy.retention_days)]
    if policy.monthly_points:
        points.append(msg_n("{n} monthly restore point", "{n} monthly restore points", policy.monthly_points))
    if policy.yearly_points:
        points.append(msg_n("{n} yearly restore point", "{n} yearly restore points", policy.yearly_points))
    return msg("{points}, with a full backup every week.", points=tuple(points))


def differing_settings(policies: Sequence[BackupPolicy]) -> list[str]:
    return [name for name in BackupPolicy.model_fields if len({getattr(policy, name) for policy in policies}) > 1]


def setting_text(policy: BackupPolicy, name: str) -> Message | str:
    value = getattr(policy, name)
    if value is None:
        return msg("not set")
    if isinstance(value, bool):
        return yes_or_no(value)
    if isinstance(value, Enum):
        return name_of_choice(value)
    if name == "reduction":
        return msg("{ratio}:1", ratio=Decimal(value, 2, keep_zeros=False))
    text = with_unit(name, value)
    return text if isinstance(text, Message) else as_message(Decimal(value, 2, keep_zeros=False))


def _summary_parts(policy: BackupPolicy) -> Iterator[Message]:
    yield msg_n("kept for {n} day", "kept for {n} days", policy.retention_days)
    if policy.monthly_points:
        yield msg_n("{n} monthly restore point", "{n} monthly restore points", policy.monthly_points)
    if policy.yearly_points:
        yield msg_n("{n} yearly restore point", "{n} yearly restore points", policy.yearly_points)
    yield phrase_of_choice(policy.repository_place)
    yield phrase_of_choice(policy.copy_place)
    yield from _lock_parts(policy)
    if policy.offline_days:
        yield msg_n("offline media rotated after {n} day", "offline media rotated after {n} days", policy.offline_days)
    if not policy.survives_ransomware:
        yield msg("nothing immutable or offline")
    if policy.owned:
        yield msg("owned by the client")


def _lock_parts(policy: BackupPolicy) -> Iterator[Message]:
    repository_days = policy.repository_lock_days
    copy_days = policy.copy_lock_days
    if repository_days and repository_days == copy_days:
        yield msg_n("both immutable for {n} day", "both immutable for {n} days", copy_days)
        return
    if repository_days:
        yield msg_n("repository immutable for {n} day", "repository immutable for {n} days", repository_days)
    if copy_days:
        yield msg_n("copy immutable for {n} day", "copy immutable for {n} days", copy_days)
