"""The redundant cables that the acceptance tests pull: one uplink, one peer cable, and one circuit of each kind.

The evaluator has no failure of a single cable. It takes a link to work while one of its cables does, and these tests
prove that. A cable without a partner is left out: its loss is that of its link or switch, which has a test already.
"""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.planning.network.cables import Cable, CableUse, cables_of, device_names

_TITLES = {
    CableUse.UPLINK: msg("One uplink to the core network"),
    CableUse.PEER: msg("One cable of a peer link"),
    CableUse.ISL: msg("One Fibre Channel inter-switch link"),
    CableUse.REPLICATION: msg("One replication circuit"),
}


class CablePull(Struct, frozen=True):
    """``number`` is the cable's in the cable schedule, and ``partners`` are those of the cables that take over."""

    number: int
    cable: Cable
    partners: tuple[int, ...]

    @property
    def title(self) -> Message:
        return _TITLES[self.cable.use]

    def method(self, design: Design) -> Message:
        return msg(
            "Pull cable {number} from {switch} port {port}, under load.",
            number=str(self.number),
            switch=device_names(design)[self.cable.a.element],
            port=self.cable.a.port,
        )


def cable_pulls(design: Design) -> Iterator[CablePull]:
    """Yield the first redundant cable of each kind."""
    cables = cables_of(design)
    for use in _TITLES:
        alike = {number: cable for number, cable in enumerate(cables, start=1) if cable.use is use}
        for number, cable in alike.items():
            partners = tuple(other for other in alike if other != number and _backs_up(design, cable, alike[other]))
            if partners:
                yield CablePull(number, cable, partners)
                break


def _backs_up(design: Design, cable: Cable, other: Cable) -> bool:
    if cable.use is CableUse.UPLINK:
        return any({cable.a.element, other.a.element} == set(peers) for peers in design.peer_links)
    if cable.use is CableUse.PEER:
        return (cable.a.element, cable.b.element) == (other.a.element, other.b.element)
    return cable.link == other.link
