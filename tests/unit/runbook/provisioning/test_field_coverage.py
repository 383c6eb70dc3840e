"""Every field of the model has a command in the Build procedure, a manual step, or a reason why it needs neither.

A new field fails here until it is entered in ``COMMANDS``, ``MANUAL`` or ``NO_SETTING``. The first two name a design
and another value for the field; that value must change the commands or the checklist.
"""

from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import Any, get_args

import pytest
from pydantic import BaseModel

from designer.base.texts import ENGLISH
from designer.model.array import ConsistencyGroup, LunCopy, ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.layout import Layout
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.requirements import StatedNetwork
from designer.model.workload import FurtherKind, FurtherResource, MemoryKind, ResourceSettings, VmMemory
from designer.planning import blueprint
from designer.planning.network.routing import TRANSIT
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import dialect_of
from tests.support import scripts
from tests.support.added_roles import project_with_roles
from tests.support.designs import changed, changed_all, with_settings
from tests.support.networked import with_two_vms
from tests.support.routes import between_sites
from tests.support.storage_designs import on_storage
from tests.support.unstretched import replicated

Place = blueprint.WitnessPlace
SHORT = ResourceSettings(restart_delay_ms=7)

disk = partial(on_storage, "activecluster", witness=Place.DISK, volumes=2)
racing = partial(on_storage, "activecluster", volumes=2)
mediated = partial(on_storage, "snapmirror-active-sync", volumes=2)
pool = partial(on_storage, "s2d-campus", volumes=2)
site_pools = partial(on_storage, "s2d-stretch", volumes=2)
cabled = partial(with_two_vms, "activecluster", "separate-storage")
iscsi = partial(with_two_vms, "activecluster", "converged", san=SanProtocol.ISCSI)
converged = partial(with_two_vms, "s2d-campus", "converged")
routed = partial(with_two_vms, "s2d-stretch", "converged")
two_clusters = partial(replicated, 2, 2, vms=2)
third_party = partial(two_clusters, settings=ReplicaSettings(product=ReplicaProduct.OTHER))


def plain() -> Design:
    """A LUN for each VM under the Cluster Enabler, with the options on that other settings depend on."""
    design = changed_all(scripts.with_share(era=Era.W2025), "luns", mode=ReplicationMode.ASYNC)
    design = changed_all(design, "vms", memory=VmMemory(kind=MemoryKind.DYNAMIC, maximum_mib=8192))
    design = changed_all(design, "network_links", firewalled=True)
    further = (FurtherResource(id="extra", name="Extra", kind=FurtherKind.GENERIC_SERVICE),)
    design = changed_all(design, "groups", failback_start_h=1, failback_end_h=5, further_resources=further)
    design = design.evolve(consistency_groups=(ConsistencyGroup(id="cg", name="Together"),))
    return changed(design, "luns", "lun-02", consistency_group="cg")


def in_dmz() -> Design:
    return changed_all(plain(), "vms", networks="DMZ=50")


def roles() -> Design:
    return project_with_roles().designs[0]


def mirrorview() -> Design:
    return blueprint.build(blueprint.Blueprint(1, 1, vms=1))


def own_disk() -> Design:
    return with_settings(scripts.design(2, 2, era=Era.W2025, witness=Place.DISK), "quorum", core_group_site=None)


def transit() -> Design:
    return with_settings(routed(), "requirements", networks=(StatedNetwork(id=TRANSIT, vlan=91, subnet="10.8.0.0/24"),))


Change = tuple[Callable[[], Design], Any]
"""A design, and another value for a field or a function from the present value to another."""


def _on(design: Callable[[], Design], owner: str, **values: Any) -> dict[str, Change]:
    return {f"{owner}.{name}": (design, value) for name, value in values.items()}


def more(value: float | None) -> float:
    return (value or 0) + 1


def other(value: bool) -> bool:  # noqa: FBT001
    return not value


def renamed(value: str) -> str:
    return f"{value}x"


def reverse(value: tuple[str, ...]) -> tuple[str, ...]:
    return value[::-1]


def other_site(value: str | None) -> str:
    return "site-p" if value == "site-s" else "site-s"


COMMANDS: dict[str, Change] = {
    **_on(third_party, "ReplicaSettings", by_arrays=other),
    **_on(two_clusters, "ReplicaSettings", interval_s=30, history_h=more, authentication="certificate"),
    **_on(two_clusters, "ReplicaSettings", standby_name=renamed, changes_addresses=other, product="other-replication"),
    **_on(two_clusters, "VirtualMachine", replicated=other, replica_interval_s=30, replica_history_h=4),
    **_on(plain, "Site", name=renamed, place="Brno", role=lambda role: "third" if role == "secondary" else role),
    **_on(plain, "Node", name=renamed, site=other_site, os="2012", votes=0, virtual_switch=renamed),
    **_on(plain, "Node", processor_compatibility=other),
    **_on(plain, "Network", name=renamed, roles=("heartbeat",), subnet="10.7.0.0/24", stretched=other),
    **_on(cabled, "Network", vlan=more, mtu=4074, rdma="iwarp", gateway_address="10.0.10.254"),
    **_on(cabled, "Requirements", domain="corp.example", dns_servers="10.9.9.9"),
    **_on(routed, "Network", secondary_subnet="10.8.0.0/24"),
    **_on(iscsi, "Design", san="fc"),
    **_on(cabled, "Node", teaming="lbfo", ports=reverse),
    **_on(cabled, "Port", name=renamed, teamed=True, rate_mbit=1000),
    **_on(converged, "Nic", port="NIC1"),
    **_on(plain, "LunPair", name=renamed, csv=other),
    **_on(disk, "LunPair", technology="peer-persistence"),
    **_on(pool, "StoragePool", name=renamed, copies=lambda copies: 6 - copies),
    **_on(site_pools, "StoragePool", site=other_site),
    **_on(pool, "LunCopy", size_gib=more),
    **_on(plain, "VirtualMachine", name=renamed, node="s2", luns=("lun-01",), disk_gib=more, vcpus=more),
    **_on(plain, "VirtualMachine", priority="high", kind="file-server", memory=VmMemory()),
    **_on(plain, "VirtualMachine", generation=1, networks="DMZ=50"),
    **_on(in_dmz, "VirtualMachine", disconnected_adapters="1"),
    **_on(roles, "VirtualMachine", address="10.9.9.9", network_name=renamed, service_name=renamed),
    **_on(plain, "VmMemory", kind="static", startup_mib=2048, minimum_mib=512, maximum_mib=16384),
    **_on(plain, "VmMemory", buffer_percent=more, weight=9000),
    **_on(plain, "ResourceGroup", name=renamed, preferred_owners=reverse, possible_owners=("p1", "p2", "s1")),
    **_on(plain, "ResourceGroup", failover_threshold=0, failover_period_h=more, auto_failback=other),
    **_on(plain, "ResourceGroup", anti_affinity=("web",), failback_start_h=more, failback_end_h=more),
    **_on(plain, "ResourceGroup", persistent_state=other, further_resources=()),
    **_on(plain, "ResourceGroup", vm_resource=SHORT, configuration_resource=SHORT, disk_resource=SHORT),
    **_on(plain, "ResourceSettings", possible_owners=("p1", "p2"), restart_action="none", restart_threshold=more),
    **_on(plain, "ResourceSettings", restart_period_ms=more, restart_delay_ms=more, retry_period_ms=None),
    **_on(plain, "ResourceSettings", pending_timeout_ms=more, deadlock_timeout_ms=more),
    **_on(plain, "ResourceSettings", looks_alive_ms=more, is_alive_ms=more),
    **_on(plain, "FurtherResource", name=renamed, kind="ip-address"),
    "FurtherResource.settings": (plain, SHORT),
    "ResourceSettings.depends_on": (plain, (("extra",),)),
    **_on(plain, "ClusterSettings", name=renamed, auto_start=other),
    **_on(plain, "QuorumSettings", mode="node-majority", dynamic=other, preferred_site=other_site),
    **_on(plain, "QuorumSettings", core_group_site=other_site),
    **_on(plain, "HeartbeatSettings", same_subnet_delay_ms=more, same_subnet_threshold=more),
    **_on(plain, "HeartbeatSettings", cross_subnet_delay_ms=more, cross_subnet_threshold=more),
    **_on(plain, "HeartbeatSettings", cross_site_delay_ms=more, cross_site_threshold=more),
    **_on(plain, "ResiliencySettings", isolation="known-reason", period_s=more, quarantine_threshold=more),
    **_on(plain, "ResiliencySettings", quarantine_s=more, storage_timeout_s=0),
    **_on(plain, "MigrationSettings", parallel=4, transport="smb"),
    **_on(plain, "AccessPoint", address="10.9.9.9", host_record_ttl_s=more, register_all_addresses=other),
}

MANUAL: dict[str, Change] = {
    **_on(transit, "Requirements", networks=()),
    **_on(transit, "StatedNetwork", vlan=more, subnet="10.7.0.0/24", gateway_address="10.8.0.254"),
    **_on(plain, "Site", fabrics=1),
    **_on(plain, "Node", edition="standard", cpu_vendor="amd", cpu_family=renamed, sockets=more),
    **_on(plain, "Node", cores_per_socket=more, threads_per_core=more, memory_mib=65536, reserve_mib=20480),
    **_on(plain, "Node", hbas=more, hba_rate_mbit=4000, cluster_enabler_installed=other, nics=()),
    **_on(pool, "Node", drives=more, drive_gib=900, pool_reserve_mib=20480),
    **_on(cabled, "Port", switch="switch-p-a", card=more),
    **_on(cabled, "Switch", name=renamed, model="S5248F-ON", site=other_site, ports=24, mtu=9100, pfc=other, peer=None),
    **_on(cabled, "NetworkLink", switches=reverse),
    **_on(cabled, "Node", wwpns=("10:00:00:00:00:00:00:01",)),
    **_on(cabled, "Array", address="10.0.10.99"),
    **_on(cabled, "Witness", address="10.9.9.9"),
    **_on(cabled, "Mediator", address="10.9.9.9"),
    **_on(cabled, "Array", host_ports=2, wwpns=("50:00:00:00:00:00:00:01",)),
    **_on(plain, "Nic", rate_mbit=2000, address="10.9.9.9"),
    "Nic.network": (plain, lambda key: {"net-client": "net-heartbeat", "net-heartbeat": "net-client"}.get(key, key)),
    **_on(plain, "Array", name=renamed, site=other_site, family="vnx", model=renamed, usable_gib=999),
    **_on(plain, "Array", storage_processors=more, licences=("srdf-a",)),
    **_on(mirrorview, "Array", write_intent_log=other),
    **_on(pool, "StoragePool", platform="azure-local"),
    **_on(mediated, "Mediator", name=renamed, site=other_site, hosted_by="p1"),
    **_on(plain, "LunPair", r1=LunCopy(array="array-p", size_gib=7), r2=None, mode="sync", writable="array-s"),
    **_on(plain, "LunPair", domino=other, cycle_s=more, link_limbo_ms=more, autolink_recovery=other),
    **_on(plain, "LunPair", consistency_group=None),
    **_on(racing, "LunPair", no_preference=other),
    **_on(plain, "LunCopy", device="0A1", array=lambda key: "array-p" if key == "array-s" else "array-s"),
    **_on(plain, "ConsistencyGroup", name=renamed),
    **_on(plain, "VirtualMachine", shared_disks="Data", has_raw_disk=other),
    **_on(plain, "VirtualMachine", guest_os=renamed, migration_networks=("net-migration",)),
    **_on(plain, "ResourceGroup", cluster_enabler_resource=other, disk_depends_on_enabler=other),
    **_on(plain, "ResourceGroup", enabler_resource=SHORT, policy="restrict"),
    **_on(plain, "Network", gateway=other),
    **_on(plain, "ReplicationLink", name=renamed, a="array-s", b="array-p", rate_mbit=500, rtt_us=9000, paths=more),
    **_on(plain, "ReplicationLink", protocol="fcip", shares_host_fabric=other, route="north", carried_by="lan"),
    **_on(plain, "NetworkLink", name=renamed, a="site-s", b="site-p", networks=(), rate_mbit=500, rtt_us=9000),
    **_on(plain, "NetworkLink", route="north", firewalled=other, open_ports=("winrm",)),
    **_on(
        lambda: between_sites("snapmirror-active-sync"), "ReplicationLink", shares_routes=other, host_isl_mbit=16_000
    ),
    **_on(plain, "SanLink", node="p1", array="array-p", paths=more, rate_mbit=4000, carried_by="lan"),
    **_on(plain, "WitnessPath", site="site-p", rtt_us=9000),
    **_on(plain, "Witness", name=renamed, kind="cloud", site=other_site, hosted_by="p1"),
    **_on(own_disk, "Witness", array="array-s", size_mib=2048),
    **_on(disk, "Witness", mirrored=other),
    **_on(plain, "EnablerSettings", product="none", version=renamed, policy="restrict"),
    **_on(plain, "EnablerSettings", takeover_link_down=other, delay_failback=other),
    **_on(mediated, "ClusterSettings", name_services_outside=other),
    "ClusterSettings.metro_witness": (lambda: mediated().evolve(mediators=(), layout=Layout()), other),
}

NO_SETTING: dict[str, str] = {
    "identifies or links elements in the project file": "*.id ResourceGroup.vm",
    "describes the design for its readers": "Design.label Design.typed_label "
    "Design.description Design.notes Design.waivers "
    "Design.boxes Design.arrows "
    "WitnessPath.name VirtualMachine.service VirtualMachine.service_role Node.preset Array.preset "
    "Array.drive_kind "
    "Requirements.confirmed ReplicaSettings.product_name",
    "is set in the backup product, not in the cluster": "Requirements.backup",
    "is set up inside the guests, not in the cluster": "VirtualMachine.service_kind",
    "arranges the diagram": "Design.layout",
    "decides what is drawn next": "Design.platform Design.network_layout",
    "says what is ordered": "*.owned Site.fabrics_owned Requirements.unused_equipment Requirements.planned_equipment",
    "is a price": "ClusterSettings.costs ReplicaSettings.has_recovery_rights Design.existing_parts",
    "is an input of sizing": "ClusterSettings.spreads_vms ClusterSettings.automatic_csvs VirtualMachine.home_site "
    "ClusterSettings.is_spread_unstated ClusterSettings.entered_settings VirtualMachine.is_held "
    "VirtualMachine.kept_local *.sort_name Node.made_for *.set_values Design.is_proposal Design.is_today "
    "Design.has_chosen_fibre_channel "
    "Design.orders_by_need Design.had_local_paths Switch.automatic_ports Array.planned_gib "
    "ClusterSettings.same_servers Design.listed_sizes Requirements.size_arrays_by Requirements.data_reduction",
    "is a requirement that the design is checked against": "ClusterSettings.targets VirtualMachine.time_sensitive "
    "QuorumSettings.automatic_failover_wanted Requirements.workload_growth_percent Requirements.vcpus_per_core "
    "Requirements.max_link_mbit Requirements.accepted_storage Requirements.tiers VirtualMachine.tier",
    "is an assumed duration or rate": "ClusterSettings.timings StoragePool.repair_mib_s VirtualMachine.start_ms "
    "FurtherResource.online_ms FurtherResource.offline_ms ReplicaSettings.failover_ms ReplicaSettings.readdress_ms "
    "ReplicaSettings.move_subnet_ms ReplicaSettings.product_failover_ms",
    "is an expected load": "*.write_mib_s *.peak_write_mib_s VirtualMachine.dirty_mib_s "
    "VirtualMachine.hot_set_mib VmMemory.demand_mib *.change_percent ClusterSettings.host_peak_mib_s "
    "VirtualMachine.measured_write_mib_s VirtualMachine.measured_peak_mib_s VirtualMachine.measured_millicores "
    "VirtualMachine.used_disk_gib VirtualMachine.assumed_sizes Node.assumed_sizes Witness.is_location_unknown "
    "QuorumSettings.is_witness_unknown ClusterSettings.is_replication_mode_unknown "
    "ClusterSettings.are_links_unknown LunPair.is_size_unknown",
    "is a parameter of the live migration model": "MigrationSettings.efficiency_percent MigrationSettings.rounds "
    "MigrationSettings.law MigrationSettings.downtime_target_ms MigrationSettings.tcp_tolerance_ms "
    "MigrationSettings.tcp_window_kib MigrationSettings.compression_saving_percent "
    "MigrationSettings.smb_saving_percent",
    "is an input for sizing a link": "*.distance_km ReplicationLink.round_trips "
    "Requirements.one_location Requirements.evacuation_s Requirements.vm_traffic_mbit "
    "ReplicationLink.safety_percent ReplicationLink.utilisation_percent ReplicationLink.compression",
    "is a state at the start of a simulation, or a result": "LunPair.state LunPair.stale_s ClusterSettings.validation "
    "Node.condition Witness.is_failed LunPair.free_gib",
    "records a choice that a cluster cannot have, which the rules report": "LunPair.disk_type Witness.disk_csv",
    "describes a storage product that the catalogue lacks": "ClusterSettings.generic_arrays",
    "is a fact about the CPU model or the clients": "Node.cpu_year AccessPoint.clients_try_all_addresses",
}
"""Fields by the reason why no cluster has them as a setting. A listed field covers everything below it."""

_EXEMPT = {name for names in NO_SETTING.values() for name in names.split()}
_CONTAINERS = (Design, type(Design(id="d", label="d").cluster))
"""Their fields that hold models need no entry, because the fields of those models have one."""


def _models(annotation: object) -> Iterator[type[BaseModel]]:
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for argument in get_args(annotation):
        yield from _models(argument)


def _fields(model: type[BaseModel]) -> Iterator[str]:
    """Yield the fields that need a command or a manual step."""
    for name, field in model.model_fields.items():
        if {f"{model.__name__}.{name}", f"*.{name}"} & _EXEMPT:
            continue
        inner = list(_models(field.annotation))
        if not (inner and model in _CONTAINERS):
            yield f"{model.__name__}.{name}"
        for held in inner:
            yield from _fields(held)


def _with(value: Any, field: str, change: Any) -> Any:
    """Return the value with the field changed in every model that has it, without checking the design's integrity."""
    if isinstance(value, tuple):
        return tuple(_with(item, field, change) for item in value)
    if not isinstance(value, BaseModel):
        return value
    model = type(value)
    values = {name: getattr(value, name) for name in model.model_fields}
    owner, name = field.split(".")
    if model.__name__ == owner:
        values[name] = change(values[name]) if callable(change) else change
        return model.model_validate(values, strict=False)
    # A dependency of every resource on one of them would be circular.
    inner = ("vm_resource",) if name == "depends_on" and "vm_resource" in values else values
    return model.model_construct(**values | {key: _with(values[key], field, change) for key in inner})


def _written(design: Design) -> tuple[list[str], list[str]]:
    """Return the commands and the checklist items of the Build procedures."""
    steps = [step for procedure in procedures_of(design, dialect_of(design)).building() for step in procedure.steps]
    commands = [command.text for step in steps for command in step.commands]
    return commands, [ENGLISH.render(point) for step in steps for point in step.points]


@cache
def _before(make: Callable[[], Design]) -> tuple[Design, tuple[list[str], list[str]]]:
    design = make()
    return design, _written(design)


def test_every_field_of_a_design_is_classified_once() -> None:
    assert set(_fields(Design)) == COMMANDS.keys() | MANUAL.keys()
    assert not COMMANDS.keys() & MANUAL.keys()


def test_no_exemption_outlives_its_field() -> None:
    def every(model: type[BaseModel]) -> Iterator[str]:
        for name, field in model.model_fields.items():
            yield from (f"{model.__name__}.{name}", f"*.{name}")
            for held in _models(field.annotation):
                yield from every(held)

    assert set(every(Project)) >= _EXEMPT


@pytest.mark.parametrize("field", COMMANDS)
def test_a_setting_changes_the_commands(field: str) -> None:
    make, change = COMMANDS[field]
    design, (commands, _) = _before(make)

    assert _written(_with(design, field, change))[0] != commands


@pytest.mark.parametrize("field", MANUAL)
def test_a_manual_setting_changes_the_checklist(field: str) -> None:
    make, change = MANUAL[field]
    design, (_, points) = _before(make)

    assert _written(_with(design, field, change))[1] != points
