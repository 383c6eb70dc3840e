"""``update --backup KEY=VALUE``: its keys, and how each value becomes a setting of the backup policy."""

from collections.abc import Iterator, Sequence
from enum import StrEnum

from designer.base import quantities as q
from designer.base.field_types import field_type
from designer.base.texts import msg, with_label
from designer.cli.console import Console
from designer.cli.usage import UsageError, number, one_of, shortened, whole
from designer.editing.requirements.backup_texts import policy_summary, setting_text
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import BACKUP
from designer.model.backup import BackupPolicy
from designer.model.labels.field_labels import field_label
from designer.model.project import Project

_FIELD_BY_KEY = {
    "days": "retention_days",
    "months": "monthly_points",
    "years": "yearly_points",
    "repository": "repository_place",
    "copy": "copy_place",
    "copy-mbit": "copy_mbit",
    "repository-immutable-days": "repository_immutable_days",
    "immutable-days": "immutable_days",
    "offline-days": "offline_days",
    "owned": "owned",
    "change": "change_percent",
    "used": "used_percent",
    "reduction": "reduction",
    "block-cloning": "block_cloning",
    "restore-mb-s": "restore_mb_s",
    "backup-window-s": "backup_window_s",
    "copy-window-s": "copy_window_s",
    "replacement-wait-s": "replacement_wait_s",
    "clean-up-wait-s": "clean_up_wait_s",
}
BACKUP_KEYS = tuple(_FIELD_BY_KEY)

_OWN_QUANTITIES = {
    "monthly_points": q.Quantity((("months", 1),), "12"),
    "yearly_points": q.Quantity((("years", 1),), "7"),
}
"""The units that may follow a number, where the field's name does not give them."""

BackupSetting = tuple[str, object] | None
"""The name of a field of the policy and its value. None removes the policy."""


def read_backup_setting(text: str) -> BackupSetting:
    """Raises ``UsageError``."""
    if text.strip().casefold() == "none":
        return None
    key, equals, value = (part.strip() for part in text.partition("="))
    if not equals:
        message = msg("--backup takes KEY=VALUE, such as days=30, or none, not “{text}”.", text=shortened(text))
        raise UsageError("usage", message)
    name = _FIELD_BY_KEY[one_of("--backup KEY", *BACKUP_KEYS)(key)]
    return name, _read_value(f"--backup {key}", name, value)


def backup_commands(project: Project, settings: Sequence[BackupSetting]) -> Iterator[SetFact]:
    """Each variant keeps the other settings of its own policy. One without a policy starts from the defaults."""
    if not settings:
        return
    values = _stated_values(settings)
    for design in project.planned_designs:
        policy = None if None in settings else design.cluster.requirements.backup
        if values:
            policy = (policy or BackupPolicy()).evolve(**values)
        yield SetFact(design.id, BACKUP.id, policy)


def print_backup(project: Project, settings: Sequence[BackupSetting], console: Console) -> None:
    """Confirm the policy, and each stated value with the unit in which it was understood."""
    if not settings:
        return
    policies = [design.cluster.requirements.backup for design in project.planned_designs]
    summaries = [msg("not set") if policy is None else policy_summary(policy) for policy in policies]
    for summary in dict.fromkeys(summaries):
        console.say(with_label(BACKUP.title, summary))
    if policies[0] is not None:
        for name in _stated_values(settings):
            console.item(with_label(field_label(name), setting_text(policies[0], name)))


def _stated_values(settings: Sequence[BackupSetting]) -> dict[str, object]:
    """Return the values that come after the last ``none``, by field."""
    values: dict[str, object] = {}
    for setting in settings:
        if setting is None:
            values.clear()
        else:
            name, value = setting
            values[name] = value
    return values


def _read_value(option: str, name: str, text: str) -> object:
    """The type and the limits are those of the model's field."""
    if text.casefold() == "default":
        return getattr(BackupPolicy(), name)
    field = field_type(BackupPolicy, name)
    if field.kind is bool:
        return one_of(option, "yes", "no", "true", "false")(text) in {"yes", "true"}
    if issubclass(field.kind, StrEnum):
        return field.kind(one_of(option, *(place.value for place in field.kind))(text))
    parser = whole if field.kind is int else number
    return parser(option, field.least, field.most, _OWN_QUANTITIES.get(name, field.quantity))(text)
