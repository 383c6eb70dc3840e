"""A design with one field of all its elements set to something else, to see what rests on that field."""

from designer.model.array import DiskType, DriveKind
from designer.model.design import COLLECTIONS, Design
from designer.model.link import PortUse
from designer.model.node import CpuVendor, Edition
from designer.model.workload import ServiceKind, ServiceRole

_VALUES: dict[str, object] = {
    "sort_name": "first",
    "name": "Otherwise",
    "place": "Elsewhere",
    "owned": True,
    "vcpus": 64,
    "dirty_mib_s": 9999.0,
    "hot_set_mib": 1,
    "migration_networks": ("net-client",),
    "guest_os": "Other",
    "address": "192.0.2.1",
    "service": "Mail",
    "service_kind": ServiceKind.CONTROLLERS,
    "service_role": ServiceRole.DNS,
    "time_sensitive": True,
    "edition": Edition.STANDARD,
    "cpu_vendor": CpuVendor.AMD,
    "cpu_family": "Other",
    "cpu_year": 2000,
    "sockets": 1,
    "cores_per_socket": 1,
    "threads_per_core": 1,
    "hbas": 0,
    "hba_rate_mbit": 1,
    "virtual_switch": "Other",
    "processor_compatibility": True,
    "model": "Other",
    "drive_kind": DriveKind.HARD_DISKS,
    "usable_gib": 1,
    "planned_gib": 1,
    "storage_processors": 1,
    "write_intent_log": False,
    "licences": (),
    "disk_type": DiskType.DYNAMIC,
    "write_mib_s": 9999.0,
    "peak_write_mib_s": 9999.0,
    "rate_mbit": 1,
    "rtt_us": 9_999_999,
    "distance_km": 9999,
    "round_trips": 8,
    "safety_percent": 999,
    "utilisation_percent": 1,
    "compression": 9.0,
    "firewalled": True,
    "open_ports": (PortUse.SMB,),
    "votes": 0,
}


def otherwise(design: Design, field: str) -> Design:
    """The design in which every element that has the field has another value there."""
    changes = {field: _VALUES[field]}
    return design.evolve(
        **{
            name: tuple(
                one.evolve(**changes) if field in type(one).model_fields else one for one in getattr(design, name)
            )
            for name in COLLECTIONS
        }
    )
