"""The table of the client's facts, from which sharing, the differences and the page all come.

VMs are in ``vms``, and which site is the primary is in ``primary_site``.
"""

from collections.abc import Callable
from copy import replace
from operator import attrgetter
from typing import Any

from designer.base.texts import Decimal, Message, as_message, msg, yes_or_no
from designer.base.units import exact_duration_text, microseconds, milliseconds_text, percent_text, rate_text
from designer.editing.commands.elements import renamed
from designer.editing.commands.properties import replaced, with_setting
from designer.editing.requirements.backup_texts import policy_summary
from designer.editing.requirements.equipment_texts import equipment_text
from designer.editing.requirements.fact import ClientFact, Values
from designer.editing.requirements.tiers import with_tier, with_tier_order
from designer.editing.support.lookups import with_element
from designer.editing.support.platform_change import with_era
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design import Design
from designer.model.design_platform import USUAL_PLATFORM
from designer.model.equipment import EquipmentKind
from designer.model.era import Era, facts
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.labels.recovery_limits import limits_text
from designer.model.link import Network
from designer.model.node import Node
from designer.model.policy import ClusterSettings, FailureCase, RecoveryTargets
from designer.model.requirements import (
    AUTOMATIC_SITE_RECOVERY_ID,
    CONFIRMED_REDUCTION,
    RESTART_ON_SITE_ID,
    USUAL_DISTANCE_KM,
    USUAL_EVACUATION_S,
    USUAL_GROWTH_PERCENT,
    USUAL_VCPUS_PER_CORE,
    USUAL_VM_TRAFFIC_MBIT,
    VENDOR_SUPPORT,
    AcceptedStorage,
    ArrayBasis,
    StatedNetwork,
)
from designer.model.site import Site
from designer.model.tiers import tier_title
from designer.model.write_load import change_text, entered_change_percent, throughput_text
from designer.planning.extent import inter_site_links, oldest_era
from designer.planning.network.routing import planned_network, planned_networks
from designer.planning.owned_equipment import LOT_KEYS, LotKey, lot_stated_by, owned_equipment, with_owned_equipment
from designer.planning.sizing.distance import is_distance_assumed, known_distance_km, with_site_distance


def lot_id(key: LotKey) -> str:
    """Return a lot's key in the fact ``OWNED``, such as ``server:primary``."""
    return f"{key.kind}:{key.site}" if key.site else key.kind.value


_LOT_BY_ID = {lot_id(key): key for key in LOT_KEYS}


def site_key(design: Design, site: Site) -> str:
    """The racks of a campus cluster are not the sites of the other variants."""
    is_rack = design.pool is not None and design.nodes_in(site.id)
    return f"{site.role.value}-rack" if is_rack else site.role.value


def _title(path: str) -> Message:
    label = field_label(path.rpartition(".")[2])
    return label if isinstance(label, Message) else as_message(label)


def _stored_in(
    owner_type: type, field: str, key: Callable[[Design, Any], str] = lambda _design, _owner: ""
) -> Callable[[Design, Any, str], str | None]:
    """Return the ``key_of`` of a fact that is one field of one type."""

    def key_of(design: Design, owner: object, path: str) -> str | None:
        return key(design, owner) if isinstance(owner, owner_type) and path == field else None

    return key_of


def _own_id(_design: Design, element: Node | Network) -> str:
    return element.id


def _setting(fact_id: str, path: str, text: Callable[[Any], Message | str] = str, *usual: object) -> ClientFact:
    """``usual`` are values that the program chooses, besides the field's default."""
    value_in = attrgetter(path)
    defaults = (value_in(ClusterSettings()), *usual)
    return ClientFact(
        fact_id,
        _title(path),
        lambda design: {"": value_in(design.cluster)},
        lambda design, values: with_setting(design, path, values[""]),
        text,
        lambda _design, _key, value: value in defaults,
        key_of=_stored_in(ClusterSettings, path),
    )


def _demand(fact_id: str, path: str) -> ClientFact:
    """The program drops such a target from a project in which no variant is stretched."""
    fact = _setting(fact_id, path, yes_or_no)
    return replace(fact, is_default=lambda design, _key, value: value or not design.is_stretched)


def _recovery(fact_id: str, title: Message, case: FailureCase, name: str) -> ClientFact:
    def by_case(cluster: ClusterSettings) -> dict[FailureCase, RecoveryTargets]:
        if not cluster.targets.covers_site_loss:
            cluster = cluster.evolve(targets=cluster.targets.evolve(covers_site_loss=True))
        return {each: cluster.recovery_targets(each) for each in FailureCase}

    def write(design: Design, values: Values) -> Design:
        targets = by_case(design.cluster)
        targets[case] = replace(targets[case], **{name: values[""]})
        return design.evolve(cluster=design.cluster.with_recovery_targets(*targets.values()))

    return ClientFact(
        fact_id,
        title,
        lambda design: {"": getattr(by_case(design.cluster)[case], name)},
        write,
        lambda time_s: exact_duration_text(microseconds(time_s)),
        lambda _design, _key, value: value is None,
    )


def _with_fields(design: Design, name: str, by_id: Values) -> Design:
    if name != "name":
        changed = (replaced(design.by_id[key], name, value, design.name_of(key)) for key, value in by_id.items())
        return with_element(design, *changed)
    for key, value in by_id.items():
        design = renamed(design, key, value)
    return design


def _of_sites(fact_id: str, title: Message, name: str) -> ClientFact:
    def sites(design: Design) -> dict[str, Site]:
        return {site_key(design, site): site for site in design.sites}

    def is_default(design: Design, key: str, value: str) -> bool:
        role = sites(design)[key].role
        return value in {"", ENGLISH_NAMES.site(role), ENGLISH_NAMES.rack(role)}

    return ClientFact(
        fact_id,
        title,
        lambda design: {key: getattr(site, name) for key, site in sites(design).items()},
        lambda design, values: _with_fields(design, name, {sites(design)[key].id: values[key] for key in values}),
        is_default=is_default,
        subject=lambda design, key: name_of_choice(sites(design)[key].role),
        key_of=_stored_in(Site, name, site_key),
    )


def _of_networks(fact_id: str, name: str) -> ClientFact:
    def read(design: Design) -> Values:
        networks = planned_networks(design) if name in StatedNetwork.model_fields else design.networks
        return {network.id: getattr(network, name) for network in networks}

    def write(design: Design, values: Values) -> Design:
        for key in [key for key in values if key not in design.by_id]:
            stated = design.cluster.requirements
            others = (network for network in stated.networks if network.id != key)
            own = stated.network(key).evolve(**{name: values[key]})
            design = with_setting(design, "requirements.networks", (*others, own))
        return _with_fields(design, name, {key: values[key] for key in values if key in design.by_id})

    return ClientFact(
        fact_id,
        _title(name),
        read,
        write,
        subject=lambda design, key: planned_network(design, key).name,
        is_optional=True,
        key_of=_stored_in(Network, name, _own_id),
    )


def _of_tiers(fact_id: str, title: Message, *names: str) -> ClientFact:
    def write(design: Design, values: Values) -> Design:
        for key, value in values.items():
            tier = design.cluster.requirements.tier_by_name[key]
            design = with_tier(design, tier.evolve(**dict(zip(names, value, strict=True))))
        return design

    def text(value: tuple[Any, ...]) -> Message:
        own, from_backup = value[0], True in value[1:]
        if from_backup or own is None:
            return msg("restored from backup") if from_backup else msg("as for other VMs")
        return limits_text(RecoveryTargets(own.rto_s, own.rpo_s, own.is_automatic))

    return ClientFact(
        fact_id,
        title,
        lambda design: {
            it.name: tuple(getattr(it, name) for name in names) for it in design.cluster.requirements.tiers
        },
        write,
        text,
        lambda _design, _key, value: not any(value or ()),
        lambda _design, key: key,
    )


def _distance(design: Design) -> Values:
    return {"": known_distance_km(design)} if inter_site_links(design) else {}


def _distance_key(design: Design, owner: object, path: str) -> str | None:
    """A link's length stands for the distance until that is stated."""
    is_length = path == "distance_km" and owner in inter_site_links(design)
    is_open = is_distance_assumed(design) or not design.cluster.requirements.distance_km
    return "" if is_length and is_open else None


def _with_distance(design: Design, values: Values) -> Design:
    return with_site_distance(design, values[""])


def _with_evacuation(design: Design, values: Values) -> Design:
    time_s = values[""]
    return with_setting(design, "requirements.evacuation_s", None if time_s == USUAL_EVACUATION_S else time_s)


def _with_vm_traffic(design: Design, values: Values) -> Design:
    mbit = values[""]
    return with_setting(design, "requirements.vm_traffic_mbit", None if mbit == USUAL_VM_TRAFFIC_MBIT else mbit)


def _era(design: Design) -> Values:
    if design.nodes:
        return {"": oldest_era(design)}
    return {"": design.platform.era} if design.platform else {}


def _owned(design: Design) -> Values:
    """Today's equipment is no fact of the other variants, and neither is an upgrade of it."""
    return {} if design.is_in_service else {lot_id(key): lot for key, lot in owned_equipment(design).items()}


def _owned_key(design: Design, owner: object, path: str) -> str | None:
    key = None if design.is_in_service else lot_stated_by(design, owner, path)
    return None if key is None else lot_id(key)


def _with_owned(design: Design, values: Values) -> Design:
    lots = {_LOT_BY_ID[key]: lot for key, lot in values.items()}
    return with_owned_equipment(design, lots)


def _lot_subject(_design: Design, key: str) -> Message | str:
    kind, role = _LOT_BY_ID[key]
    if role is not None:
        return name_of_choice(role)
    return msg("Links between the sites") if kind is EquipmentKind.LINK else msg("Replication link")


def _with_host_names(design: Design, names: Values) -> Design:
    """Leave out a name that another node has."""
    taken = {node.name.casefold() for node in design.nodes if node.id not in names}
    return _with_fields(design, "name", {key: name for key, name in names.items() if name.casefold() not in taken})


def _with_change_rate(design: Design, values: Values) -> Design:
    design = with_setting(design, "replica.change_percent", None) if design.replica else design
    return with_setting(design, "change_percent", values[""])


def _with_confirmed(design: Design, values: Values) -> Design:
    marks = dict.fromkeys(design.cluster.requirements.confirmed, True) | dict(values)
    return with_setting(design, "requirements.confirmed", sorted(key for key in marks if marks[key]))


def _with_data_reduction(design: Design, values: Values) -> Design:
    """Set the ratio; None is 1:1. The vendor's confirmation of another ratio is withdrawn."""
    ratio = 1 if values[""] is None else values[""]
    if ratio == design.cluster.requirements.data_reduction:
        return design
    design = with_setting(design, "requirements.data_reduction", ratio)
    return _with_confirmed(design, {CONFIRMED_REDUCTION: False})


def _number(value: float) -> Message:
    return as_message(Decimal(value, 6, keep_zeros=False))


GROWTH = _setting("growth", "requirements.workload_growth_percent", percent_text, USUAL_GROWTH_PERCENT)
VCPU_RATIO = _setting("vcpu-ratio", "requirements.vcpus_per_core", _number, USUAL_VCPUS_PER_CORE)
HEADROOM = _setting("headroom", "targets.headroom_percent", percent_text)
CHANGE_RATE = ClientFact(
    "change-rate",
    _title("change_percent"),
    lambda design: {"": entered_change_percent(design)},
    _with_change_rate,
    change_text,
    is_listed=False,
)
HOST_PEAK = replace(_setting("host-peak", "host_peak_mib_s", throughput_text), is_listed=False)

RTO = _recovery("rto", msg("RTO for a failed component"), FailureCase.COMPONENT, "rto_s")
RPO = _recovery("rpo", msg("RPO for a failed component"), FailureCase.COMPONENT, "rpo_s")
SITE_RTO = _recovery("site-rto", _title("site_recovery_s"), FailureCase.SITE, "rto_s")
SITE_RPO = _recovery("site-rpo", _title("site_data_loss_s"), FailureCase.SITE, "rpo_s")
AUTOMATIC_RECOVERY = _demand("automatic-recovery", "targets.automatic_recovery")
AUTOMATIC_SITE_RECOVERY = _demand(AUTOMATIC_SITE_RECOVERY_ID, "quorum.automatic_failover_wanted")
COVERS_SITE_LOSS = _demand("site-loss", "targets.covers_site_loss")
RESTART_ON_SITE = replace(
    _demand(RESTART_ON_SITE_ID, "targets.restart_on_site"),
    derive=lambda design: {"": design.requires_restart_on_site},
)
AVAILABILITY = _setting(
    "availability", "targets.availability_percent", lambda share: msg("{value}\u00a0%", value=_number(share))
)
BLACKOUT = _setting("blackout", "targets.blackout_ms", lambda time_ms: exact_duration_text(1000 * time_ms))
WRITE_LATENCY = _setting("write-latency", "targets.write_ms", lambda time_ms: milliseconds_text(round(1000 * time_ms)))

TIERS = ClientFact(
    "tiers",
    msg("Tiers"),
    lambda design: {"": tuple(design.cluster.requirements.tier_ranks)},
    lambda design, values: with_tier_order(design, values[""]),
    lambda names: as_message(tuple(map(tier_title, names))) if any(names) else msg("not set"),
    lambda _design, _key, names: not any(names),
)
TIER_TARGETS = (
    _of_tiers("tier-component", msg("Targets for a failed component"), "component"),
    _of_tiers("tier-site", msg("Targets for a lost site"), "site", "from_backup"),
)
BACKUP = _setting("backup", "requirements.backup", policy_summary)

SITE_NAME = _of_sites("site-name", msg("Site name"), "name")
SITE_PLACE = _of_sites("site-place", _title("place"), "place")
DISTANCE = ClientFact(
    "distance",
    _title("distance_km"),
    _distance,
    _with_distance,
    lambda km: msg("{value}\u00a0km", value=km) if km else msg("0\u00a0km (one location)"),
    lambda _design, _key, km: km in {None, USUAL_DISTANCE_KM},
    key_of=_distance_key,
)
MAX_LINK = _setting("max-link", "requirements.max_link_mbit", rate_text)
EVACUATION = ClientFact(
    "evacuation",
    _title("evacuation_s"),
    lambda design: {"": design.cluster.requirements.planned_evacuation_s},
    _with_evacuation,
    lambda time_s: exact_duration_text(microseconds(time_s)),
    lambda _design, _key, time_s: time_s == USUAL_EVACUATION_S,
)
VM_TRAFFIC = ClientFact(
    "vm-traffic",
    _title("vm_traffic_mbit"),
    lambda design: {"": design.cluster.requirements.planned_vm_traffic_mbit},
    _with_vm_traffic,
    rate_text,
    lambda _design, _key, mbit: mbit == USUAL_VM_TRAFFIC_MBIT,
)

ERA = ClientFact(
    "era",
    msg("Windows version"),
    _era,
    lambda design, values: with_era(design, Era(values[""])),
    lambda era: facts(Era(era)).label,
    lambda design, _key, era: not design.nodes and era is USUAL_PLATFORM.era,
    key_of=_stored_in(Node, "os"),
)
ACCEPTED_STORAGE = _setting(
    "accepted-storage", "requirements.accepted_storage", lambda kind: name_of_choice(AcceptedStorage(kind))
)
ARRAY_BASIS = _setting("array-basis", "requirements.size_arrays_by", lambda basis: name_of_choice(ArrayBasis(basis)))
DATA_REDUCTION = replace(
    _setting("reduction-ratio", "requirements.data_reduction", lambda ratio: msg("{value}:1", value=_number(ratio))),
    write=_with_data_reduction,
)
OWNED = ClientFact(
    "owned",
    msg("Owned equipment"),
    _owned,
    _with_owned,
    lambda lot: equipment_text(lot.items),
    subject=_lot_subject,
    key_of=_owned_key,
)

DOMAIN = _setting("domain", "requirements.domain")
DNS = _setting("dns-servers", "requirements.dns_servers")
NAME_SERVICES = _setting("name-services-outside", "name_services_outside", yes_or_no)
CLUSTER_NAME = replace(_setting("cluster-name", "name"), title=msg("Cluster name"))
HOST_NAME = ClientFact(
    "host-name",
    msg("Host name"),
    lambda design: {node.id: node.name for node in design.nodes},
    _with_host_names,
    is_default=lambda _design, key, name: name == key.upper(),
    subject=lambda design, key: design.name_of(design.node(key).site),
    key_of=_stored_in(Node, "name", _own_id),
)
VLAN = _of_networks("vlan", "vlan")
SUBNET = _of_networks("subnet", "subnet")
SECONDARY_SUBNET = _of_networks("secondary-subnet", "secondary_subnet")
GATEWAY = _of_networks("gateway", "gateway_address")

SIZING = (GROWTH, VCPU_RATIO, HEADROOM)
ARRAY_SIZING = (ARRAY_BASIS, DATA_REDUCTION)
TARGETS = (
    RTO, RPO, AUTOMATIC_RECOVERY, RESTART_ON_SITE, COVERS_SITE_LOSS, SITE_RTO, SITE_RPO, AUTOMATIC_SITE_RECOVERY,
    AVAILABILITY, BLACKOUT, WRITE_LATENCY,
)  # fmt: skip
BUSY_VM_MIGRATION = "busy-vm-migration"
"""An assumption without a value: that the routes must be fast enough to migrate even the busiest VM."""
THIRD_SITE = "third-site"
"""An assumption without a value: that a third site exists if the variants have one, and otherwise that none does."""
WRITE_RATE = "write-rate"
"""An assumption without a value: that the VMs write as much as the program estimates."""
NO_BACKUP = "no-backup"
"""An assumption without a value: that backup is out of scope."""
_CONFIRMABLE = (
    *(fact.id for fact in (*SIZING, *TARGETS, DISTANCE, EVACUATION, VM_TRAFFIC)),
    BUSY_VM_MIGRATION,
    THIRD_SITE,
    WRITE_RATE,
    NO_BACKUP,
    VENDOR_SUPPORT,
    CONFIRMED_REDUCTION,
)
CONFIRMED = ClientFact(
    "confirmed",
    _title("confirmed"),
    lambda design: {key: key in design.cluster.requirements.confirmed for key in _CONFIRMABLE},
    _with_confirmed,
    is_listed=False,
)

FACTS = (
    *SIZING, CHANGE_RATE, HOST_PEAK, *TARGETS, TIERS, *TIER_TARGETS, BACKUP, DISTANCE, MAX_LINK, EVACUATION,
    VM_TRAFFIC, SITE_NAME, SITE_PLACE, *ARRAY_SIZING,
    ERA, ACCEPTED_STORAGE, OWNED, DOMAIN, DNS, NAME_SERVICES, CLUSTER_NAME, HOST_NAME, VLAN, SUBNET, SECONDARY_SUBNET,
    GATEWAY, CONFIRMED,
)  # fmt: skip
FACT_BY_ID = {fact.id: fact for fact in FACTS}
