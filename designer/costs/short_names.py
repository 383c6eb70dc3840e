"""Name the rows of the price table in a few words, such as "Array, 31 TiB".

Rows that would read the same get what tells them apart: first the details of their specifications, then their part
numbers, then the variants that have them, and at last a number.
"""

from collections.abc import Sequence

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_aside, with_commas, with_dot
from designer.base.units import GIB_PER_TIB, capacity_text, memory_text, rate_text
from designer.costs.kind_texts import PRODUCT_NAMES, kind_details
from designer.costs.listing import PartListing
from designer.costs.price_rows import PriceRow
from designer.costs.specifications import (
    ArraySpec,
    CircuitSpec,
    FabricSwitchSpec,
    LocalDisksSpec,
    RepositorySpec,
    ServerSpec,
    SwitchSpec,
    product_word,
    specification_of,
)
from designer.model.drives import drive_size_text
from designer.planning.network.circuit_speeds import bundled_circuits

_Details = Sequence[Message | str]


def short_names(rows: Sequence[PriceRow], variant_labels: Sequence[str]) -> list[Message]:
    """Return a different name for each row."""
    names = [short_name(row.kind, row.title, row.listing) for row in rows]
    _tell_apart(names, [kind_details(row.kind) for row in rows])
    _tell_apart(names, [[row.listing.part_number] for row in rows])
    _tell_apart(names, [_users(row, variant_labels) for row in rows])
    for alike in _alike_positions(names):
        for number, at in enumerate(alike[1:], start=2):
            names[at] = with_aside(names[at], number)
    return names


def short_name(kind: str, title: Message, listing: PartListing) -> Message:
    """A part without a usual short name keeps its ``title``."""
    model = _listed_model(listing)
    match specification_of(kind):
        case ServerSpec() as server:
            return _server_name(server, model)
        case ArraySpec(capacity_gib=capacity_gib) as array:
            noun = msg("Active-active array") if array.includes_mirroring else msg("Array")
            size = capacity_text(capacity_gib)
        case LocalDisksSpec(usable_gib=usable_gib):
            return with_commas(msg("Local disks"), capacity_text(usable_gib))
        case SwitchSpec(ports=ports):
            noun = msg("Ethernet switch")
            size = msg_n("{n} port", "{n} ports", ports)
        case FabricSwitchSpec(ports=ports):
            noun = msg("Fibre Channel switch")
            size = msg_n("{n} port", "{n} ports", ports)
        case RepositorySpec(usable_tib=usable_tib):
            noun = msg("Backup repository")
            size = capacity_text(usable_tib * GIB_PER_TIB)
        # The title of a link of several circuits counts them, as they are ordered.
        case CircuitSpec(rate_mbit=rate_mbit, paths=None | 1) if bundled_circuits(rate_mbit) == 1:
            product = product_word(kind)
            noun = msg("Circuit") if product == "network-link" else PRODUCT_NAMES[product]
            return with_commas(noun, rate_text(rate_mbit))
        case _:
            return title
    return with_dot(model, size) if model else with_commas(noun, size)


def server_size_text(server: ServerSpec) -> Message:
    cores = msg_n("{n} core", "{n} cores", server.processors.count * server.processors.size)
    return with_commas(cores, memory_text(server.memory_mib), _drives_text(server))


def _tell_apart(names: list[Message], details: Sequence[_Details]) -> None:
    """Add to each of several equal names those of its details that not all of them have."""
    for alike in _alike_positions(names):
        shared = set(details[alike[0]]).intersection(*(details[at] for at in alike))
        for at in alike:
            own = [detail for detail in details[at] if detail and detail not in shared]
            if own:
                names[at] = with_commas(names[at], *own)


def _alike_positions(names: Sequence[Message]) -> list[Sequence[int]]:
    by_text = group_by(range(len(names)), lambda at: str(names[at]))
    return [positions for positions in by_text.values() if len(positions) > 1]


def _users(row: PriceRow, variant_labels: Sequence[str]) -> _Details:
    if all(row.counts):
        return []
    return [label for label, count in zip(variant_labels, row.counts, strict=True) if count]


def _listed_model(listing: PartListing) -> str:
    """Return the name that the price list gives the part's main product, if any."""
    main_row = listing.components[0].row if listing.components else None
    return main_row.product.name if main_row else ""


def _server_name(server: ServerSpec, model: str) -> Message:
    drives = _drives_text(server)
    if model and drives:
        return msg("{model} with {drives}", model=model, drives=drives)
    return with_dot(model or msg("Server"), server_size_text(server))


def _drives_text(server: ServerSpec) -> Message | None:
    if server.drives is None:
        return None
    return msg("{n} × {facts}", n=server.drives.count, facts=drive_size_text(server.drives.size))
