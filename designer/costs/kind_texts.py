"""Describe a kind of part that no design may have any more, from its spelling in the price list."""

from contextlib import suppress

from designer.base.texts import Message, msg, msg_n
from designer.base.units import MIB_PER_GIB, memory_text, rate_text
from designer.costs.licences import Metric, unit_name
from designer.costs.parts import FOR_SURVIVORS
from designer.help.choice_labels import name_of_choice
from designer.model.project_data.part_kinds import SURVIVORS
from designer.model.witness import WitnessKind

_WINDOWS = "licence/Windows"
PRODUCT_NAMES = {
    "server": msg("Server"),
    "array": msg("Array"),
    "own-disks": msg("Local disks"),
    "switch": msg("Switch"),
    "fabric": msg("Storage fabric"),
    "licence": msg("Licences"),
    "replication-product": msg("Licences"),
    "mediator": msg("Mediator"),
    "witness": msg("Witness"),
    "replication-link": msg("Replication link"),
    "network-link": msg("Inter-site network link"),
    "third-site-link": msg("Network link to the third site"),
    "inter-switch-link": msg("Inter-switch link for host paths"),
    "witness-link": msg("Link to the witness"),
}
"""By the first word of a kind. Any other kind, such as a box, is no product that another project could buy."""


def is_same_product(kind: str, other: str) -> bool:
    """Whether two kinds differ only in their specification, as two servers or two editions of Windows do."""
    if kind.startswith(_WINDOWS):
        return other.startswith(_WINDOWS)
    if kind.startswith("licence/"):
        return kind == other
    return kind.partition("/")[0] == other.partition("/")[0]


def former_text(former: str, kind: str) -> Message:
    """Say what a price that is marked to be checked was entered for."""
    return msg("To be checked: the price was for {details}.", details=quoted_details(former, kind))


def quoted_details(quoted: str, kind: str) -> tuple[Message | str, ...]:
    """Describe the ``quoted`` kind by the details in which it differs from ``kind``, or in full if it is unlike it."""
    if not is_same_product(quoted, kind) and quoted.partition("/")[0] in PRODUCT_NAMES:
        return (kind_text(quoted),)
    details: tuple[Message | str, ...] = ()
    with suppress(ValueError, OverflowError):  # a file may hold any kind
        details = tuple(detail for detail in _details(quoted) if detail and detail not in _details(kind))
    return details or (msg("another specification"),)


def kind_text(kind: str) -> Message:
    """Name one of the ``PRODUCT_NAMES`` with its details."""
    title = PRODUCT_NAMES[kind.partition("/")[0]]
    details: list[Message | str] = [kind]
    with suppress(ValueError, OverflowError):
        details = _details(kind)
    for detail in (detail for detail in details if detail):
        title = msg("{first}, {second}", first=title, second=detail)
    return title


def capacity_text(array_kind: str) -> Message:
    return memory_text(int(array_kind.rpartition("/")[2]) * MIB_PER_GIB)


def _details(kind: str) -> list[Message | str]:
    details: list[Message | str] = []
    match kind.split("/"):
        case ["server", *family, cores, mib, hbas, nics, drives]:
            rates, (count, _, gib) = nics.split("+") if nics else [], drives.partition("x")
            details += ["/".join(family), msg("{count} cores", count=cores.replace("x", " × ")), memory_text(int(mib))]
            details += [msg("{n} × NIC {rate}", n=rates.count(r), rate=rate_text(int(r))) for r in dict.fromkeys(rates)]
            details.append(drives and msg("{n} × drive {size}\u00a0GiB", n=count, size=int(gib)))
            count, _, rate = hbas.partition("x")
            details.append(hbas and msg("{n} × HBA {rate}", n=count, rate=rate_text(int(rate))))
        case ["array", *model, count, gib]:
            processors = msg_n("{n} storage processor", "{n} storage processors", int(count))
            size = FOR_SURVIVORS if gib == SURVIVORS else gib and capacity_text(kind)
            details += ["/".join(model), processors, size]
        case ["own-disks", gib]:
            details.append(memory_text(int(gib) * MIB_PER_GIB))
        case ["switch", ports, pfc, *model]:
            details += [msg_n("{n} port", "{n} ports", int(ports)), pfc.upper(), "/".join(model)]
        case ["licence", *product, metric]:
            details.append(msg("{product}, {unit}", product="/".join(product), unit=unit_name(Metric(metric))))
        case ["replication-product", *product]:
            details.append("/".join(product))
        case ["witness", name]:
            details.append(name_of_choice(WitnessKind(name)))
        case [_, *paths, rate, km]:
            details += [msg_n("{n} path", "{n} paths", int(count)) for count in paths]
            details += [rate_text(int(rate)), msg("{n}\u00a0km", n=int(km))]
    return details
