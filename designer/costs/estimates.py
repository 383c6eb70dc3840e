"""Estimate the price of a part from its specification.

A plain estimate comes from the rates alone: a server with 32 cores and 512 GiB is 6,000 + 32 × 150 + 512 × 20 = 21,040
EUR, plus its yearly costs. Typed prices then correct it. If that server was quoted at 0.8 of its plain estimate, a
server with 768 GiB is estimated at 0.8 of its own. Of several quotations, the most similar one counts.
"""

from contextlib import suppress
from enum import StrEnum

from designer.base.record import record
from designer.base.texts import Message, msg_in
from designer.base.units import MIB_PER_GIB
from designer.costs.licences import Metric
from designer.costs.parts import FABRIC, MEDIATOR, OWN_DISKS, WITNESS_LINK, BomItem
from designer.costs.rates import Rates, is_rates_currency, rates_of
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
    """Estimate in euros, from the rates alone. None if the kind does not say how large the part is."""
    with suppress(ValueError, OverflowError):  # a file may hold any kind
        return _from_rates(part_kind.split("/"), rates, protected_vms)
    return None


def _from_rates(specification: list[str], rates: Rates, protected_vms: int | None) -> PriceEstimate | None:
    estimate: PriceEstimate | None
    match specification:
        case ["server", *_family, processors, memory_mib, _hbas, _nics, drives]:
            estimate = _server(rates, processors, int(memory_mib), drives)
        case ["array", *_model, _processors, capacity_gib]:
            estimate = _array(rates, int(capacity_gib))
        case [head, usable_gib] if head == OWN_DISKS:
            estimate = _local_disks(rates, int(usable_gib))
        case ["switch", ports, *_]:
            estimate = PriceEstimate(EstimateKind.SWITCHES, rates[Rate.SWITCH] + rates[Rate.SWITCH_PORT] * int(ports))
        case ["replication-link", paths, total_mbit, _km]:
            estimate = _circuits(rates, int(paths), int(total_mbit))
        case ["network-link" | "third-site-link" | "inter-switch-link", rate_mbit, _km]:
            estimate = _circuits(rates, 1, int(rate_mbit))
        case ["licence", *product, metric]:
            estimate = _licence(rates, "/".join(product), Metric(metric))
        case ["replication-product", *_] if protected_vms is not None:
            yearly = rates[Rate.REPLICATION_VM_YEARLY] * protected_vms
            estimate = PriceEstimate(EstimateKind.REPLICATION_PRODUCT, rates[Rate.REPLICATION_PRODUCT], yearly)
        case _:
            estimate = _of_one_size(rates).get(specification[0])
    return estimate


def _of_one_size(rates: Rates) -> dict[str, PriceEstimate]:
    return {
        FABRIC: PriceEstimate(EstimateKind.FABRICS, rates[Rate.FABRIC]),
        "witness": PriceEstimate(EstimateKind.WITNESS, rates[Rate.WITNESS]),
        MEDIATOR: PriceEstimate(EstimateKind.MEDIATOR, rates[Rate.WITNESS]),
        WITNESS_LINK: PriceEstimate(EstimateKind.WITNESS_LINKS, yearly=rates[Rate.WITNESS_LINK_YEARLY]),
    }


def _server(rates: Rates, processors: str, memory_mib: int, drives: str) -> PriceEstimate:
    """``processors`` reads like ``2x16``, and ``drives`` like ``8x7152`` or is empty."""
    sockets, cores_per_socket = map(int, processors.split("x"))
    purchase = rates[Rate.SERVER]
    purchase += rates[Rate.SERVER_CORE] * sockets * cores_per_socket
    purchase += rates[Rate.SERVER_GIB] * memory_mib / MIB_PER_GIB
    if drives:
        drive_count, drive_gib = map(int, drives.split("x"))
        purchase += drive_count * (rates[Rate.DRIVE] + rates[Rate.DRIVE_TIB] * drive_gib / _GIB_PER_TIB)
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


def _licence(rates: Rates, product: str, metric: Metric) -> PriceEstimate:
    if metric is Metric.ARRAY:
        return PriceEstimate(EstimateKind.STORAGE_LICENCES, rates[Rate.ARRAY_LICENCE])
    if not product.startswith("Windows"):
        return PriceEstimate(EstimateKind.STORAGE_LICENCES, rates[Rate.ENABLER_LICENCE])
    if product.endswith("Datacenter"):
        pack = rates[Rate.DATACENTER_PACK]
    elif product.endswith("Enterprise"):
        pack = 2 * rates[Rate.STANDARD_PACK]  # it covers twice the VMs of today's Standard
    else:
        pack = rates[Rate.STANDARD_PACK]
    return PriceEstimate(EstimateKind.WINDOWS, pack * _PACKS_PER_LICENCE[metric])


def _model(part_kind: str) -> str:
    """Return an array's model, since makers' prices differ more than sizes do; nothing for other parts."""
    return part_kind.rsplit("/", 2)[0] if part_kind.startswith("array/") else ""


def _quotations(prices: PriceList) -> list[Quotation]:
    """A price that an earlier release marked to be checked is a quotation for the part that it came from."""
    typed = {item.kind: item.price for item in prices.items if item.carried_from is None}
    for item in prices.items:
        if item.carried_from is not None:
            typed.setdefault(item.carried_from, item.price)
    return [Quotation(kind, price) for kind, price in sorted(typed.items())]
