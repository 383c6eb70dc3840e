"""The description of a field and of a section, from which the inspector and the tables build their editors."""

from collections.abc import Callable, Iterable
from enum import Enum

from msgspec import Struct

from designer.base import quantities as q
from designer.base.quantities import Quantity
from designer.base.texts import Message, msg_in
from designer.model.design import Design, Element
from designer.model.labels.field_labels import field_label

_SHORT: dict[str, Message] = {
    "dirty_mib_s": msg_in("field", "Dirty rate"),
    "peak_write_mib_s": msg_in("field", "Peak throughput"),
    "cycle_s": msg_in("field", "Async cycle"),
    "link_limbo_ms": msg_in("field", "Link limbo"),
    "stale_s": msg_in("field", "Out of sync for"),
    "utilisation_percent": msg_in("field", "Max. utilisation"),
    "migration.compression_saving_percent": msg_in("field", "Compression saving"),
    "migration.smb_saving_percent": msg_in("field", "SMB saving"),
    "resiliency.storage_timeout_s": msg_in("field", "Storage timeout"),
    "quorum.core_group_site": msg_in("field", "Core group site"),
    "resiliency.isolation": msg_in("field", "Server isolation"),
    "resiliency.period_s": msg_in("field", "Resiliency period"),
    "migration.parallel": msg_in("field", "Concurrent"),
    "migration.tcp_tolerance_ms": msg_in("field", "TCP tolerance"),
    "migration.tcp_window_kib": msg_in("field", "TCP window"),
    "timings.role_change_per_device_ms": msg_in("field", "Swap per device"),
    "timings.local_restart_ms": msg_in("field", "Local restart"),
    "timings.takeover_link_up_ms": msg_in("field", "Failover, link up"),
    "timings.takeover_link_down_ms": msg_in("field", "Failover, link down"),
    "timings.manual_storage_ms": msg_in("field", "Manual failover"),
    "timings.save_rate_mib_s": msg_in("field", "Memory save rate"),
    "timings.lateral_try_ms": msg_in("field", "Local attempt"),
    "timings.disk_online_ms": msg_in("field", "Disk online, restart"),
    "timings.parallel_starts": msg_in("field", "Concurrent starts"),
    "timings.storage_per_group_ms": msg_in("field", "Storage per group"),
}
"""Short labels, keyed by path or its last part. Help and screen readers use the full label."""

Options = Callable[[Design], tuple[tuple[str, str], ...]]
"""Returns the (id, name) pairs that a reference field offers."""
Entries = tuple[tuple[object, Message | str], ...]
"""The values that a choice offers, each with its name."""


class EditorKind(Enum):
    """The editor type of a field."""

    TEXT = "text"
    TEXT_LIST = "text-list"
    LONG_TEXT = "long-text"
    QUANTITY = "quantity"
    CHOICE = "choice"
    SEVERAL = "several"
    REFERENCE = "reference"
    SEVERAL_REFERENCES = "several-references"
    YES_NO = "yes-no"
    COMPUTED = "computed"


class FieldSpec(Struct, frozen=True):
    """One inspector row. ``path`` is the field's dotted path; ``computed`` supplies the value of an empty field."""

    path: str
    look: EditorKind
    quantity: Quantity = q.COUNT
    choices: type[Enum] | None = None
    options: Options | None = None
    label: Message | None = None
    is_optional: bool = False
    computed: Callable[[Design, Element], int] | None = None
    brief: Message | str = ""
    """A short label that overrides the table of short labels."""
    entries: Entries = ()
    """The values and names that a choice offers instead of all of ``choices``."""
    unset: Message | None = None
    """What an optional choice calls its empty value, if not "none"."""
    proposal: Callable[[Design, Element], str] | None = None
    """Returns what the program uses while a text field is empty; shown as its placeholder."""
    check: Callable[[str], Message | None] | None = None
    """Returns why a typed text is refused, for a field in which the model accepts any text."""
    source: Message | None = None
    """Where a computed value comes from. Without one, the field takes a value, and its command passes that on."""
    source_ids: Callable[[Design, Element], Iterable[str]] | None = None
    """Returns the other elements in whose fields a computed value can be changed."""
    references: tuple[str, ...] | None = None
    """The sources that the help cites instead of the usual ones."""
    scope: str = ""
    """Selected elements share the field only if their scopes are equal, such as the site whose switches it offers."""

    @property
    def text(self) -> Message | str:
        """The full label."""
        return self.label or field_label(self.path.rpartition(".")[2])

    @property
    def short(self) -> Message | str:
        """The short label, shown under a section heading."""
        return self.brief or _SHORT.get(self.path) or _SHORT.get(self.path.rpartition(".")[2]) or self.text


class SectionSpec(Struct, frozen=True):
    """An inspector section; it starts collapsed if ``is_open`` is false."""

    title: Message
    fields: tuple[FieldSpec, ...]
    is_open: bool = True
