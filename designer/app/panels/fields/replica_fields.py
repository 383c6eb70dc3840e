"""The fields of Hyper-V Replica."""

from designer.app.formatting import quantities as q
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec, SectionSpec
from designer.base.texts import msg, msg_n
from designer.base.units import duration_text, microseconds
from designer.model.replica import INTERVALS_S, ReplicaAuthentication

_INTERVALS = tuple((interval_s, duration_text(microseconds(interval_s))) for interval_s in INTERVALS_S)
_HISTORIES = (
    (0, msg("latest point only")),
    *((hours, msg_n("{n} hourly point", "{n} hourly points", hours)) for hours in range(1, 25)),
)
_FOLLOWS = msg("as in the design")

VM_FIELDS = (
    FieldSpec("replicated", EditorKind.YES_NO),
    FieldSpec("replica_interval_s", EditorKind.CHOICE, q.SECONDS, is_optional=True, entries=_INTERVALS, unset=_FOLLOWS),
    FieldSpec("replica_history_h", EditorKind.CHOICE, is_optional=True, entries=_HISTORIES, unset=_FOLLOWS),
)
VM_PATHS = tuple(spec.path for spec in VM_FIELDS)
MAIN_SETTINGS = (
    FieldSpec("replica.interval_s", EditorKind.CHOICE, q.SECONDS, brief=msg("Interval"), entries=_INTERVALS),
    FieldSpec("replica.history_h", EditorKind.CHOICE, brief=msg("History"), entries=_HISTORIES),
    FieldSpec(
        "replica.changes_addresses",
        EditorKind.CHOICE,
        brief=msg("Addresses"),
        entries=((True, msg("change at failover")), (False, msg("stay the same"))),
    ),
)
"""The settings that the guide shows too."""

SETTINGS = SectionSpec(
    msg("Hyper-V Replica"),
    (
        FieldSpec("replica.standby_name", EditorKind.TEXT),
        *MAIN_SETTINGS,
        FieldSpec("replica.authentication", EditorKind.CHOICE, choices=ReplicaAuthentication),
        FieldSpec("replica.has_recovery_rights", EditorKind.YES_NO),
        FieldSpec("replica.failover_ms", EditorKind.QUANTITY, q.DURATION),
        FieldSpec("replica.readdress_ms", EditorKind.QUANTITY, q.DURATION),
        FieldSpec("replica.move_subnet_ms", EditorKind.QUANTITY, q.DURATION),
    ),
)
