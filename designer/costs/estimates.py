"""Estimate the price of a part from its specification.

A plain estimate comes from the rates alone: a server with 32 cores and 512 GiB is 6,000 + 32 × 150 + 512 × 20 = 21,040
EUR, plus its yearly costs. Typed prices then correct it. If that server was quoted at 0.8 of its plain estimate, a
server with 768 GiB is estimated at 0.8 of its own. Of several quotations, the most similar one counts.
"""

from enum import StrEnum
from typing import assert_never

from designer.base.record import record
from designer.base.texts import Message, msg_in
from designer.base.units import MIB_PER_GIB
from designer.costs.licences import Metric
from designer.costs.parts import BomItem
from designer.costs.rates import Rates, is_rates_currency, rates_of
from designer.costs.specifications import (
    ArraySpec,
    CircuitSpec,
    LicenceSpec,
    LocalDisksSpec,
    LumpSumSpec,
    OneSizeSpec,
    PartSpec,
    ReplicationProductSpec,
    ServerSpec,
    SwitchSpec,
    WitnessSpec,
    specification_of,
)
from designer.model.prices import Price, PriceList, Rate

_GIB_PER_TIB, _MBIT_PER_GBIT = 1024, 1000
_MIRRORED_COPIES = 2
_PACKS_PER_LICENCE = {Metric.CORE_PACK: 1, Metric.PROCESSOR: 4, Metric.PROCESSOR_PAIR: 8, Metric.SERVER: 8}
"""A licence of the versions before 2016 counts as 8 cores for each CPU, and a server as two CPUs."""


class EstimateKind(StrEnum):
    """The parts whose estimates are right or wrong together."""

    SERVERS = "servers"
    WINDOWS = "windows"
    ARRAYS = "arrays"
    LOCAL_DISKS = "local-disks"
    SWITCHES = "switches"
    FABRICS = "fabrics"
    CIRCUITS = "circuits"
    STORAGE_LICENCES = "storage-licences"
    REPLICATION_PRODUCT = "replication-product"
    WITNESS = "witness"
    MEDIATOR = "mediator"
    WITNESS_LINKS = "witness-links"


KIND_NAMES: dict[EstimateKind, Message] = {
    EstimateKind.SERVERS: msg_in("quotations for", "servers"),
    EstimateKind.WINDOWS: msg_in("quotations for", "Windows Server licences"),
    EstimateKind.ARRAYS: msg_in("quotations for", "arrays"),
    EstimateKind.LOCAL_DISKS: msg_in("quotations for", "local disks"),
    EstimateKind.SWITCHES: msg_in("quotations for", "Ethernet switches"),
    EstimateKind.FABRICS: msg_in("quotations for", "Fibre Channel switches"),
    EstimateKind.CIRCUITS: msg_in("quotations for", "inter-site links"),
    EstimateKind.STORAGE_LICENCES: msg_in("quotations for", "storage licences"),
    EstimateKind.REPLICATION_PRODUCT: msg_in("quotations for", "replication product"),
    EstimateKind.WITNESS: msg_in("quotations for", "witness"),
    EstimateKind.MEDIATOR: msg_in("quotations for", "mediator"),
    EstimateKind.WITNESS_LINKS: msg_in("quotations for", "links to the witness"),
}


@record
class Quotation:
    """A ``price`` that was typed for the specification ``part_kind``."""

    part_kind: str
    price: Price


@record
class PriceEstimate:
    """The estimated price of one unit. ``quotation`` is the typed price that scales it, if there is one."""

    kind: EstimateKind
    once: float = 0.0
    yearly: float = 0.0
    quotation: Quotation | None = None

    def over(self, years: int) -> float:
        return self.once + self.yearly * years


class Estimator:
    """Estimates parts with a project's rates and typed prices, for a cost period of ``years``."""

    def __init__(self, prices: PriceList, currency: str, years: int) -> None:
        self._rates = rates_of(prices)
        self._years = years
        self._is_foreign = not is_rates_currency(currency)
        self._quoted: list[tuple[Quotation, PriceEstimate]] = []
        for quotation in _quotations(prices):
            plain = plain_estimate(quotation.part_kind, self._rates)
            # A part that is free says nothing about the prices of others.
            if plain is not None and plain.over(years) > 0 and quotation.price.over(years) > 0:
                self._quoted.append((quotation, plain))

    @property
    def follows_currency(self) -> bool:
        """Whether the estimates are in the project's currency. Only a typed price can take them out of euros."""
        return not self._is_foreign or bool(self._quoted)

    def estimate(self, part: BomItem) -> PriceEstimate | None:
        """Return None for what has no specification, such as a box or a named cost."""
        plain = plain_estimate(part.kind, self._rates, part.protected_vms)
        if plain is None:
            return None
        alike = [(quotation, its_plain) for quotation, its_plain in self._quoted if its_plain.kind is plain.kind]
        if not alike:
            exchange_rate = self._exchange_rate()
            return PriceEstimate(plain.kind, plain.once * exchange_rate, plain.yearly * exchange_rate)

        def dissimilarity(quoted: tuple[Quotation, PriceEstimate]) -> tuple[bool, float]:
            quotation, its_plain = quoted
            is_other_model = _model(quotation.part_kind) != _model(part.kind)
            return is_other_model, round(abs(plain.over(self._years) / its_plain.over(self._years) - 1), 9)

        quotation, its_plain = min(alike, key=dissimilarity)
        relative_size = plain.over(self._years) / its_plain.over(self._years)
        once, yearly = quotation.price.once or 0.0, quotation.price.yearly or 0.0
        return PriceEstimate(plain.kind, once * relative_size, yearly * relative_size, quotation)

    def _exchange_rate(self) -> float:
        """In another currency, all quotations together show what a euro is worth."""
        if not (self._is_foreign and self._quoted):
            return 1.0
        typed = sum(quotation.price.over(self._years) for quotation, _ in self._quoted)
        return typed / sum(plain.over(self._years) for _, plain in self._quoted)


def plain_estimate(part_kind: str, rates: Rates, protected_vms: int | None = None) -> PriceEstimate | None:
    """Estimate in euros, from the rates alone. None if the kind cannot be read, or does not give the part's size."""
    spec = specification_of(part_kind)
    return None if spec is None else _from_rates(spec, rates, protected_vms)


def _from_rates(spec: PartSpec, rates: Rates, protected_vms: int | None) -> PriceEstimate | None:  # noqa: C901, PLR0912 - one case a kind
    estimate: PriceEstimate | None
    match spec:
        case ServerSpec():
            estimate = _server(rates, spec)
        case ArraySpec():
            estimate = None if spec.capacity_gib is None else _array(rates, spec.capacity_gib)
        case LocalDisksSpec():
            estimate = _local_disks(rates, spec.usable_gib)
        case SwitchSpec():
            estimate = PriceEstimate(EstimateKind.SWITCHES, rates[Rate.SWITCH] + rates[Rate.SWITCH_PORT] * spec.ports)
        case CircuitSpec():
            estimate = _circuits(rates, spec.paths or 1, spec.rate_mbit)
        case LicenceSpec():
            estimate = _licence(rates, spec)
        case ReplicationProductSpec():
            estimate = None if protected_vms is None else _replication_product(rates, protected_vms)
        case WitnessSpec():
            estimate = PriceEstimate(EstimateKind.WITNESS, rates[Rate.WITNESS])
        case OneSizeSpec.FABRIC:
            estimate = PriceEstimate(EstimateKind.FABRICS, rates[Rate.FABRIC])
        case OneSizeSpec.MEDIATOR:
            estimate = PriceEstimate(EstimateKind.MEDIATOR, rates[Rate.WITNESS])
        case OneSizeSpec.WITNESS_LINK:
            estimate = PriceEstimate(EstimateKind.WITNESS_LINKS, yearly=rates[Rate.WITNESS_LINK_YEARLY])
        case LumpSumSpec():
            estimate = None
        case _:
            assert_never(spec)
    return estimate


def _server(rates: Rates, server: ServerSpec) -> PriceEstimate:
    purchase = rates[Rate.SERVER]
    purchase += rates[Rate.SERVER_CORE] * server.processors.count * server.processors.size
    purchase += rates[Rate.SERVER_GIB] * server.memory_mib / MIB_PER_GIB
    if server.drives is not None:
        drive_price = rates[Rate.DRIVE] + rates[Rate.DRIVE_TIB] * server.drives.size / _GIB_PER_TIB
        purchase += server.drives.count * drive_price
    return PriceEstimate(EstimateKind.SERVERS, purchase, _support(rates, purchase) + rates[Rate.SERVER_YEARLY])


def _array(rates: Rates, capacity_gib: int) -> PriceEstimate:
    purchase = rates[Rate.ARRAY] + rates[Rate.ARRAY_TIB] * capacity_gib / _GIB_PER_TIB
    return PriceEstimate(EstimateKind.ARRAYS, purchase, _support(rates, purchase))


def _local_disks(rates: Rates, usable_gib: int) -> PriceEstimate:
    raw_tib = _MIRRORED_COPIES * usable_gib / _GIB_PER_TIB
    purchase = _MIRRORED_COPIES * rates[Rate.DRIVE] + rates[Rate.DRIVE_TIB] * raw_tib
    return PriceEstimate(EstimateKind.LOCAL_DISKS, purchase, _support(rates, purchase))


def _support(rates: Rates, purchase: float) -> float:
    return purchase * rates[Rate.SUPPORT_PERCENT] / 100


def _circuits(rates: Rates, count: int, total_mbit: int) -> PriceEstimate:
    yearly = count * rates[Rate.CIRCUIT_YEARLY] + rates[Rate.CIRCUIT_GBIT_YEARLY] * total_mbit / _MBIT_PER_GBIT
    return PriceEstimate(EstimateKind.CIRCUITS, yearly=yearly)


def _licence(rates: Rates, licence: LicenceSpec) -> PriceEstimate:
    if licence.metric is Metric.ARRAY:
        return PriceEstimate(EstimateKind.STORAGE_LICENCES, rates[Rate.ARRAY_LICENCE])
    if not licence.is_windows:
        return PriceEstimate(EstimateKind.STORAGE_LICENCES, rates[Rate.ENABLER_LICENCE])
    if licence.product.endswith("Datacenter"):
        pack = rates[Rate.DATACENTER_PACK]
    elif licence.product.endswith("Enterprise"):
        pack = 2 * rates[Rate.STANDARD_PACK]  # it covers twice the VMs of today's Standard
    else:
        pack = rates[Rate.STANDARD_PACK]
    return PriceEstimate(EstimateKind.WINDOWS, pack * _PACKS_PER_LICENCE[licence.metric])


def _replication_product(rates: Rates, protected_vms: int) -> PriceEstimate:
    yearly = rates[Rate.REPLICATION_VM_YEARLY] * protected_vms
    return PriceEstimate(EstimateKind.REPLICATION_PRODUCT, rates[Rate.REPLICATION_PRODUCT], yearly)


def _model(part_kind: str) -> str:
    """Return an array's model, since makers' prices differ more than sizes do; nothing for other parts."""
    spec = specification_of(part_kind)
    return spec.model if isinstance(spec, ArraySpec) else ""


def _quotations(prices: PriceList) -> list[Quotation]:
    """A price that an earlier release marked to be checked is a quotation for the part that it came from."""
    typed = {item.kind: item.price for item in prices.items if item.carried_from is None}
    for item in prices.items:
        if item.carried_from is not None:
            typed.setdefault(item.carried_from, item.price)
    return [Quotation(kind, price) for kind, price in sorted(typed.items())]
