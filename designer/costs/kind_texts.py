"""Describe a kind of part that no design may have any more, from its spelling in the price list."""

from contextlib import suppress

from designer.base.texts import Message, msg, msg_n
from designer.base.units import MIB_PER_GIB, memory_text, rate_text
from designer.costs.licences import Metric, unit_name
from designer.costs.parts import FOR_SURVIVORS
from designer.help.choice_labels import name_of_choice
from designer.model.project_data.part_kinds import SURVIVORS
from designer.model.witness import WitnessKind


def former_text(former: str, kind: str) -> Message:
    """Say what a price was entered for, by the details in which the ``former`` kind differs from today's."""
    details: tuple[Message | str, ...] = ()
    with suppress(ValueError, OverflowError):  # a file may hold any kind
        details = tuple(detail for detail in _details(former) if detail and detail not in _details(kind))
    return msg("To be checked: the price was for {details}.", details=details or msg("another specification"))


def kind_text(title: Message, kind: str) -> Message:
    """Add the kind's details to the title."""
    details: list[Message | str] = [kind]
    with suppress(ValueError, OverflowError):
        details = _details(kind)
    for detail in (detail for detail in details if detail):
        title = msg("{first}, {second}", first=title, second=detail)
    return title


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
            size = FOR_SURVIVORS if gib == SURVIVORS else gib and memory_text(int(gib) * MIB_PER_GIB)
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
