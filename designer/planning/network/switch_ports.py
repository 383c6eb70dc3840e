"""What each switch port must be configured for, in no vendor's syntax."""

from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise

from msgspec import Struct

from designer.model.design import Design
from designer.model.link import Network, Rdma
from designer.model.vlans import vlan_tags, vlans_of
from designer.planning.network.cables import Cable, CableUse, ethernet_cables
from designer.planning.network.routing import planned_networks

_MOST_SPELLED_OUT = 4


class PortNeeds(Struct, frozen=True):
    """``vlans`` are tagged, and ``untagged`` are the networks without a VLAN. ``mtu`` is that of the IP packets."""

    use: CableUse
    rate_mbit: int
    vlans: tuple[int, ...]
    untagged: tuple[str, ...]
    mtu: int
    pfc: bool


class SwitchPorts(Struct, frozen=True):
    """The ports of a switch that have equal needs, in ascending order."""

    switch: str
    numbers: tuple[int, ...]
    needs: PortNeeds

    @property
    def ranges(self) -> str:
        return number_ranges(self.numbers)


def number_ranges(numbers: Sequence[int]) -> str:
    """Write ascending numbers briefly: runs as ``1–3, 7``, and a long arithmetic series as ``1, 3, …, 31``."""
    steps = {b - a for a, b in pairwise(numbers)}
    if len(numbers) > _MOST_SPELLED_OUT and len(steps) == 1 and steps != {1}:
        return f"{numbers[0]}, {numbers[1]}, …, {numbers[-1]}"
    firsts = [number for number in numbers if number - 1 not in numbers]
    lasts = [number for number in numbers if number + 1 not in numbers]
    return ", ".join(str(a) if a == b else f"{a}–{b}" for a, b in zip(firsts, lasts, strict=True))


def switch_ports(design: Design) -> tuple[SwitchPorts, ...]:
    """Return the ports in use, switch by switch."""
    used: dict[str, defaultdict[PortNeeds, set[int]]] = {switch.id: defaultdict(set) for switch in design.switches}
    for cable in ethernet_cables(design):
        for end in (cable.a, cable.b):
            if end.element in used:
                used[end.element][_needs(design, cable)].add(int(end.port))
    return tuple(
        SwitchPorts(switch, tuple(sorted(numbers)), needs)
        for switch, alike in used.items()
        for needs, numbers in sorted(alike.items(), key=lambda item: min(item[1]))
    )


def _needs(design: Design, cable: Cable) -> PortNeeds:
    networks = [network for network in planned_networks(design) if network.id in cable.networks]
    return PortNeeds(
        use=cable.use,
        rate_mbit=cable.port_mbit,
        vlans=tuple(sorted({tag for network in networks for tag in vlan_tags(design, network)})),
        untagged=tuple(network.id for network in networks if _has_untagged_traffic(design, network)),
        mtu=max((network.mtu for network in networks), default=1500),
        pfc=any(network.rdma is Rdma.ROCE for network in networks),
    )


def _has_untagged_traffic(design: Design, network: Network) -> bool:
    return any(vlan.number == 0 for vlan in vlans_of(design, network))
