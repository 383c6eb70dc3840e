"""The fields of the replication between two clusters: Hyper-V Replica offers lists, another product any value."""

from msgspec import Struct

from designer.app.panels.fields.field_spec import EditorKind, FieldSpec, SectionSpec
from designer.base import quantities as q
from designer.base.texts import Message, msg, msg_n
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
    FieldSpec("replica_history_h", EditorKind.CHOICE, q.HOURS, is_optional=True, entries=_HISTORIES, unset=_FOLLOWS),
)
VM_PATHS = tuple(spec.path for spec in VM_FIELDS)
_STANDBY = FieldSpec("replica.standby_name", EditorKind.TEXT)
_ADDRESSES = FieldSpec(
    "replica.changes_addresses",
    EditorKind.CHOICE,
    brief=msg("Addresses"),
    entries=((True, msg("change at failover")), (False, msg("stay the same"))),
)
BY_ARRAYS = FieldSpec(
    "replica.by_arrays",
    EditorKind.CHOICE,
    brief=msg("Runs on"),
    entries=((False, msg("servers, by VM")), (True, msg("arrays, by volume"))),
)
_RIGHTS = FieldSpec("replica.has_recovery_rights", EditorKind.YES_NO)
_TIME_PER_VM = FieldSpec("replica.failover_ms", EditorKind.QUANTITY, q.DURATION)
_NETWORK_TIMES = (
    FieldSpec("replica.readdress_ms", EditorKind.QUANTITY, q.DURATION),
    FieldSpec("replica.move_subnet_ms", EditorKind.QUANTITY, q.DURATION),
)


class ReplicationFields(Struct, frozen=True):
    """The fields of one product. The guide shows the ``main`` settings too."""

    title: Message
    main: tuple[FieldSpec, ...]
    further: tuple[FieldSpec, ...]
    of_vm: tuple[FieldSpec, ...]

    @property
    def section(self) -> SectionSpec:
        return SectionSpec(self.title, (_STANDBY, *self.main, *self.further, *_NETWORK_TIMES))


HYPER_V_FIELDS = ReplicationFields(
    msg("Hyper-V Replica"),
    main=(
        FieldSpec("replica.interval_s", EditorKind.CHOICE, q.SECONDS, brief=msg("Interval"), entries=_INTERVALS),
        FieldSpec("replica.history_h", EditorKind.CHOICE, brief=msg("History"), entries=_HISTORIES),
        _ADDRESSES,
    ),
    further=(
        FieldSpec("replica.authentication", EditorKind.CHOICE, choices=ReplicaAuthentication),
        _RIGHTS,
        _TIME_PER_VM,
    ),
    of_vm=VM_FIELDS,
)
OTHER_FIELDS = ReplicationFields(
    msg("Replication"),
    main=(
        FieldSpec("replica.product_name", EditorKind.TEXT, brief=msg("Product"), is_optional=True),
        BY_ARRAYS,
        FieldSpec("replica.interval_s", EditorKind.QUANTITY, q.INTERVAL, brief=msg("Interval"), references=()),
        FieldSpec("replica.history_h", EditorKind.QUANTITY, q.RETENTION, brief=msg("History"), references=()),
        FieldSpec(
            "replica.product_failover_ms",
            EditorKind.QUANTITY,
            q.MINUTES,
            brief=msg("Failover"),
            is_optional=True,
            unset=msg("in waves (assumed)"),
        ),
        _ADDRESSES,
    ),
    further=(_RIGHTS, _TIME_PER_VM),
    of_vm=tuple(
        FieldSpec(path, EditorKind.QUANTITY, quantity, is_optional=True, unset=_FOLLOWS, references=())
        for path, quantity in (("replica_interval_s", q.INTERVAL), ("replica_history_h", q.RETENTION))
    ),
)
