"""The speeds that a circuit between the sites can have, within the available bandwidth (docs/model/links.md)."""

from collections.abc import Sequence
from math import ceil

from designer.base.texts import Message, msg
from designer.base.units import rate_text
from designer.model.design import Design
from designer.model.link import RENTED_MBIT, LinkProtocol, NetworkLink, ReplicationLink

_FIBRE_CHANNEL_MBIT = (1000, 2000, 4000, 8000, 16_000, 32_000, 64_000)
_LONG_DISTANCE_FIBRE_CHANNEL_MBIT = 10_000
_FIBRE_CHANNEL_SPAN = 4
"""Fibre Channel optics have three speeds: those for 32 Gbit/s also run at 16 and 8."""
PORT_MBIT = (1000, 10_000, 25_000, 100_000)
MOST_MBIT = 10_000_000


def usual_mbit(needed_mbit: float, sizes: Sequence[int] = RENTED_MBIT) -> int:
    """Return the lowest size that is enough, or a multiple of the highest."""
    fitting = (size for size in sizes if size >= needed_mbit)
    return next(fitting, min(ceil(needed_mbit / sizes[-1]) * sizes[-1], MOST_MBIT))


def next_lower_mbit(rate_mbit: int, sizes: Sequence[int]) -> int | None:
    """Return the usual size below this rate; None if there is none."""
    highest_multiple = (rate_mbit - 1) // sizes[-1] * sizes[-1]
    return highest_multiple or max((size for size in sizes if size < rate_mbit), default=None)


def bundled_circuits(rate_mbit: int) -> int:
    """Count the circuits of an Ethernet link: 300 Gbit/s are a bundle of 3 × 100."""
    count, rest_mbit = divmod(rate_mbit, PORT_MBIT[-1])
    return count if count and not rest_mbit else 1


def circuit_mbit(link: NetworkLink | ReplicationLink) -> int:
    """Return the speed of one of the link's circuits. A replication link has one for each path."""
    return link.rate_mbit // link.paths if isinstance(link, ReplicationLink) else link.rate_mbit


def ordered_circuit_mbit(design: Design, link: ReplicationLink) -> int:
    """Return the speed to order for each path. Fibre Channel has no 5 Gbit/s, so a typed 2 × 5 is ordered as 2 × 8."""
    path_mbit = circuit_mbit(link) or 1
    is_bought_fibre_channel = link.protocol is LinkProtocol.FC and design.orders_by_need and not link.owned
    if not is_bought_fibre_channel or path_mbit in {*_FIBRE_CHANNEL_MBIT, _LONG_DISTANCE_FIBRE_CHANNEL_MBIT}:
        return path_mbit
    enough = (mbit for mbit in fibre_channel_speeds(design) if path_mbit < mbit == available_mbit(design, mbit))
    return next(enough, path_mbit)


def bandwidth_text(design: Design, link: NetworkLink | ReplicationLink) -> Message:
    """Give the link's bandwidth. A bundle, or paths that exceed what can be had, are counted: “2 × 1 Gbit/s”."""
    if isinstance(link, NetworkLink) and (count := bundled_circuits(link.rate_mbit)) > 1:
        return msg("{n} × {facts}", n=count, facts=rate_text(link.rate_mbit // count))
    is_above_limit = available_mbit(design, link.rate_mbit) < link.rate_mbit
    if is_above_limit and isinstance(link, ReplicationLink) and link.paths > 1:
        return msg("{n} × {facts}", n=link.paths, facts=rate_text(circuit_mbit(link)))
    return rate_text(link.rate_mbit)


def available_mbit(design: Design, wanted_mbit: int) -> int:
    """Return the wanted speed, or the most that can be had if that is less."""
    return min(wanted_mbit, design.cluster.requirements.max_link_mbit or wanted_mbit)


def fibre_channel_speeds(design: Design) -> tuple[int, ...]:
    """Return the speeds at which the design's Fibre Channel switches can be joined, the lowest first."""
    port_mbit = max((node.hba_rate_mbit for node in design.nodes), default=0)
    speeds = tuple(mbit for mbit in _FIBRE_CHANNEL_MBIT if port_mbit / _FIBRE_CHANNEL_SPAN <= mbit <= port_mbit)
    return speeds or _FIBRE_CHANNEL_MBIT


def available_fibre_channel_mbit(design: Design, wanted_mbit: int, needed_mbit: float = 0) -> int:
    """Return the wanted speed if it can be had, or else the switches' fastest that can be had and is enough.

    With 10 Gbit/s available, that is 8. Where the switches have no such speed, the circuit has all that is available.
    """
    most_mbit = available_mbit(design, wanted_mbit)
    if most_mbit == wanted_mbit:
        return wanted_mbit
    return max((mbit for mbit in fibre_channel_speeds(design) if needed_mbit <= mbit <= most_mbit), default=most_mbit)


def needs_fcip(design: Design, isl_mbit: int) -> bool:
    """Whether the available bandwidth holds an inter-switch link to a speed that the switches do not have."""
    return isl_mbit == design.cluster.requirements.max_link_mbit and isl_mbit not in fibre_channel_speeds(design)
