"""The fields of Hyper-V Replica, and those that mean nothing in a cluster that keeps to one site."""

from designer.app.formatting import quantities as q
from designer.app.panels.fields.field_spec import EditorKind, FieldSpec, SectionSpec
from designer.base.texts import msg, msg_n
from designer.base.units import duration_text, microseconds
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.link import Network
from designer.model.node import Node
from designer.model.replica import INTERVALS_S, ReplicaAuthentication
from designer.model.workload import VirtualMachine
from designer.planning.storage_choice import is_unstretched
from designer.replica.clusters import clusters_of, is_single_host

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

_STRETCHED_SETTINGS = frozenset(
    {"quorum.preferred_site", "quorum.core_group_site"}
    | {f"heartbeat.cross_{span}_{name}" for span in ("site", "subnet") for name in ("delay_ms", "threshold")}
    | {f"access_point.{name}" for name in ("register_all_addresses", "clients_try_all_addresses")}
    | {f"timings.{name}_ms" for name in ("takeover_link_up", "takeover_link_down", "manual_storage")}
)


def unused_settings(design: Design) -> frozenset[str]:
    """Return the paths of the settings that only a stretched cluster has."""
    return _STRETCHED_SETTINGS if is_unstretched(design) else frozenset()


def unused_fields(design: Design, element: Element) -> frozenset[str]:
    """A single host has no vote, a VM at the standby site no replica, and a single site no second subnet."""
    match element:
        case VirtualMachine():
            may_have_replica = design.replica and element.node not in clusters_of(design).standby.node_ids
            return frozenset() if may_have_replica else frozenset(VM_PATHS)
        case Node() if design.replica and is_single_host(clusters_of(design).cluster_of(element.id)):
            return frozenset({"votes", "in_force"})
        case Network() if design.is_single_site and is_unstretched(design):
            return frozenset({"stretched", "secondary_subnet"})
        case Array() if is_unstretched(design):
            return frozenset({"licences"})
        case _:
            return frozenset()
