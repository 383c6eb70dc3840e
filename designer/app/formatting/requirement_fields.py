"""The Requirements page's fields by section and row: which fact each shows, and the command that states it."""

from collections.abc import Sequence

from msgspec import Struct

from designer.base import quantities as q
from designer.base.field_types import field_type
from designer.base.frozen import Frozen
from designer.base.texts import Message, Translator, msg, msg_in, with_aside, with_label
from designer.editing.requirements import table
from designer.editing.requirements.commands import SetFact, SetHostNames, SetWrites
from designer.editing.requirements.differences import PEAK_WRITES, WRITES
from designer.editing.requirements.fact import ClientFact, Values
from designer.editing.undo.command import Command
from designer.model.design import Design, deciding_restart_on_site
from designer.model.era import Era
from designer.model.policy import ClusterSettings, FailureCase, Targets
from designer.model.requirements import CONFIRMED_REDUCTION, AcceptedStorage, ArrayBasis, FactOrigin, Requirements
from designer.model.site import SiteRole
from designer.model.write_load import write_load


class PageField(Struct, frozen=True):
    """``meaning`` is the key of its help. It takes a ``quantity``, one of the ``choices``, or else text."""

    fact: ClientFact
    meaning: str = ""
    quantity: q.Quantity | None = None
    label: Message | None = None
    key: str = ""
    is_flag: bool = False
    choices: tuple[str, ...] = ()

    @property
    def name(self) -> str:
        return f"{self.fact.id}:{self.key}" if self.key else self.fact.id

    @property
    def title(self) -> Message:
        """The label that is clear without its neighbours."""
        title = self.fact.title
        return with_aside(title, _PLACES[self.key]) if self.key else title

    def values(self, design: Design) -> Values:
        """Return the fact's values that the field stands for. It shows the first."""
        return {key: value for key, value in self.fact.in_force(design).items() if key == self.key}

    def sources(self, designs: Sequence[Design]) -> Sequence[Design]:
        """Return the designs whose value may be shown, the preferred one first."""
        return deciding_restart_on_site(designs) if self.fact is table.RESTART_ON_SITE else designs

    def is_assumed(self, design: Design) -> bool:
        key, value = next(iter(self.values(design).items()))
        return (self.is_flag or bool(value)) and self.fact.origin(design, key) is FactOrigin.DEFAULT

    def text(self, value: object, words: Translator) -> str:
        if self.quantity and isinstance(value, int | float):
            return self.quantity.shown(value, words)
        return str(value or "")

    def command(self, design_id: str, value: object) -> Command:
        return SetFact(design_id, self.fact.id, value, self.key)


class _FirstHost(PageField, frozen=True):
    def values(self, design: Design) -> Values:
        return {node.id: node.name for node in design.nodes if design.site(node.site).role.value == self.key}

    def command(self, design_id: str, value: object) -> Command:
        return SetHostNames(design_id, SiteRole(self.key), str(value))


class _Writes(PageField, frozen=True):
    def command(self, design_id: str, value: object) -> Command:
        return SetWrites(design_id, value if isinstance(value, float) else None, self.fact.id == PEAK_WRITES)


class _ConfirmedReduction(PageField, frozen=True):
    """The tick for the vendor's confirmation, which is shown only while there is a ratio to confirm."""

    @property
    def title(self) -> Message:
        return with_label(table.DATA_REDUCTION.title, msg("confirmed by the vendor"))

    def values(self, design: Design) -> Values:
        return super().values(design) if design.cluster.requirements.data_reduction > 1 else {}


def _writes(fact_id: str, title: Message, rate: str) -> PageField:
    def read(design: Design) -> Values:
        return {"": getattr(write_load(design).whole, rate)} if design.vms else {}

    def is_assumed(design: Design, _key: str, _value: float) -> bool:
        load = write_load(design)
        if fact_id == WRITES:
            return load.whole.is_assumed
        if load.whole.is_peak_of_one_vm:
            return False
        return load.total(load.streams, peak_factor=1000).peak_mib_s > load.whole.peak_mib_s  # the factor decides

    fact = ClientFact(fact_id, title, read, lambda design, _values: design, is_default=is_assumed)
    return _Writes(fact, quantity=q.COPY_RATE)


def _amount(fact: ClientFact, model: type[Frozen], name: str, label: Message | None = None) -> PageField:
    """Return the field of a fact that the model's field ``name`` holds, with its units and its help."""
    return PageField(fact, f"{model.__name__}.{name}", field_type(model, name).quantity, label)


def _flag(fact: ClientFact, meaning: str, label: Message | None = None) -> PageField:
    return PageField(fact, meaning, label=label, is_flag=True)


def _site(key: str) -> PageField:
    return PageField(table.SITE_NAME, label=_PLACES[key], key=key)


_PLACES = {
    "primary": msg("Primary site"),
    "secondary": msg("Secondary site"),
    "third": msg("Third site"),
    "primary-rack": msg("First rack"),
    "secondary-rack": msg("Second rack"),
}
Section = tuple[tuple[PageField, ...], ...]

WORKLOAD: Section = (
    (
        _amount(table.GROWTH, Requirements, "workload_growth_percent"),
        _writes(WRITES, msg("Average writes"), "average_mib_s"),
        _writes(PEAK_WRITES, msg("Peak writes"), "peak_mib_s"),
    ),
)
TARGET_HEADS = msg("A component fails"), msg("A site or its storage is lost"), msg("Limits after the worst failure")
TARGETS: Section = (
    (
        _amount(table.RTO, Targets, "recovery_s", msg("RTO")),
        _amount(table.SITE_RTO, Targets, "site_recovery_s", msg("RTO")),
        _amount(table.HEADROOM, Targets, "headroom_percent", msg_in("field", "Memory headroom")),
    ),
    (
        _amount(table.RPO, Targets, "data_loss_s", msg("RPO")),
        _amount(table.SITE_RPO, Targets, "site_data_loss_s", msg("RPO")),
        _amount(table.VCPU_RATIO, Requirements, "vcpus_per_core"),
    ),
    (
        _flag(table.AUTOMATIC_RECOVERY, "Targets.automatic_recovery", msg("Recovery must be automatic")),
        _flag(
            table.AUTOMATIC_SITE_RECOVERY, "QuorumSettings.automatic_failover_wanted", msg("Recovery must be automatic")
        ),
    ),
    (
        _flag(table.RESTART_ON_SITE, "Targets.restart_on_site"),
        _flag(table.COVERS_SITE_LOSS, "Targets.covers_site_loss"),
    ),
)
RECOVERY_FACTS = {
    FailureCase.COMPONENT: (table.RTO, table.RPO, table.AUTOMATIC_RECOVERY),
    FailureCase.SITE: (table.SITE_RTO, table.SITE_RPO, table.AUTOMATIC_SITE_RECOVERY),
}
BELOW_TIERS: Section = ((TARGETS[0][2], TARGETS[1][2]), (TARGETS[3][0],))
_KEPT_WITH_TIERS = (*BELOW_TIERS[0], *BELOW_TIERS[1])
_FIRST_TARGET_COLUMN = 2  # after the tier's name and its number of VMs
IN_TIER_TABLE = {
    field.name: column
    for fields in TARGETS
    for column, field in enumerate(fields, start=_FIRST_TARGET_COLUMN)
    if field not in _KEPT_WITH_TIERS
}
"""The fields that the table of tiers replaces, each with its column there."""
SITES: Section = (
    (_site("primary"), _site("secondary"), _amount(table.DISTANCE, Requirements, "distance_km")),
    (
        PageField(table.SITE_PLACE, key="primary"),
        PageField(table.SITE_PLACE, key="secondary"),
        _amount(table.MAX_LINK, Requirements, "max_link_mbit", msg_in("short label", "Max. link bandwidth")),
    ),
    (_site("primary-rack"), _site("secondary-rack"), _site("third")),
)
VERSION = PageField(table.ERA, choices=tuple(era.value for era in reversed(Era)))
STORAGE = PageField(
    table.ACCEPTED_STORAGE, "Requirements.accepted_storage", choices=tuple(kind.value for kind in AcceptedStorage)
)
ARRAYS: Section = (
    (
        PageField(table.ARRAY_BASIS, "Requirements.size_arrays_by", choices=tuple(basis.value for basis in ArrayBasis)),
        _amount(table.DATA_REDUCTION, Requirements, "data_reduction"),
        _ConfirmedReduction(
            table.CONFIRMED, label=msg("Confirmed by the vendor"), key=CONFIRMED_REDUCTION, is_flag=True
        ),
    ),
)
NAMES: Section = (
    (
        _FirstHost(table.HOST_NAME, label=msg("First host, primary"), key="primary"),
        _FirstHost(table.HOST_NAME, label=msg("First host, secondary"), key="secondary"),
    ),
    (
        PageField(table.DOMAIN, "Requirements.domain"),
        PageField(table.DNS, "Requirements.dns_servers"),
        PageField(table.CLUSTER_NAME),
    ),
)
RARE: Section = (
    (
        PageField(table.AVAILABILITY, "Targets.availability_percent", q.AVAILABILITY, msg("Availability")),
        _amount(table.BLACKOUT, Targets, "blackout_ms", msg("Blackout")),
        PageField(table.WRITE_LATENCY, "Targets.write_ms", q.WRITE_TIME, msg_in("field", "Write latency")),
    ),
    (
        _amount(table.CHANGE_RATE, ClusterSettings, "change_percent"),
        _amount(table.HOST_PEAK, ClusterSettings, "host_peak_mib_s"),
        _flag(table.NAME_SERVICES, "ClusterSettings.name_services_outside"),
    ),
    (
        _amount(table.EVACUATION, Requirements, "evacuation_s"),
        _amount(table.VM_TRAFFIC, Requirements, "vm_traffic_mbit"),
    ),
)
FIELDS = tuple(
    field for fields in (*WORKLOAD, *TARGETS, *SITES, (VERSION, STORAGE), *ARRAYS, *NAMES, *RARE) for field in fields
)
SIZING_CHOICES = ("same_servers", "spreads_vms")
"""Cluster settings that the page shows beside the facts."""
NETWORKS_TITLE = msg("VLANs, subnets and gateways")
