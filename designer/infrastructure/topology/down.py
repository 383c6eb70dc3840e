"""The set of components that are down at an instant, as an immutable value."""

from collections.abc import Hashable
from typing import Literal

from msgspec import Struct

_NONE: frozenset[str] = frozenset()

Failure = Literal[
    "nodes", "arrays", "sites", "links", "fabrics", "paths", "nics", "vms",
    "witness", "mediator", "drives", "unrebuilt", "stale", "pools", "switches", "maintenance",
]  # fmt: skip
"""The fields of :class:`Down` on which reachability depends."""


class ShareHost(Struct, frozen=True):
    """The node on which a hosted file share witness runs, or None while its VM is off.

    ``volumes`` lists each LUN of that VM with the stores on which it is writable, the preferred one first.
    """

    node: str | None
    volumes: tuple[tuple[str, tuple[str, ...]], ...] = ()


class Down(Struct, frozen=True, cache_hash=True):
    """The failed components: ids of nodes, arrays, sites (their local network), links, switches, fabrics and paths.

    ``nics`` holds adapters as (node, network), and ``enablers`` nodes whose Cluster Enabler service is stopped. ``vms``
    names crashed guests, which are down for an instant only. ``swaps`` names LUNs whose R1/R2 swap fails although the
    arrays are connected. ``fabrics`` names sites with all host fabrics down, and ``paths`` sites with one down.
    ``resources`` names faulty cluster resources as ``GROUP/RESOURCE``. ``witness`` and ``mediator`` are whether those
    have failed, and ``first`` names sites that win a race for the witness.

    For a storage pool, ``drives`` names nodes with one failed drive, ``unrebuilt`` those that lack the copies of such a
    drive, and ``stale`` those whose drives have missed writes. ``maintenance`` names the stale nodes whose drives are
    in storage maintenance mode. ``pools`` are those that the cluster took offline.

    ``mediator_missed`` means that active-active arrays lost their mediator while they still had each other.
    ``witness_side`` names the array that has served a mirrored witness disk alone since they were separated.
    ``share_host`` is set once a VM with the witness share, or its storage, is no longer where the design has it.
    ``temporary_share`` names the site of a file share that stands in for the designed witness.
    """

    nodes: frozenset[str] = _NONE
    arrays: frozenset[str] = _NONE
    sites: frozenset[str] = _NONE
    links: frozenset[str] = _NONE
    fabrics: frozenset[str] = _NONE
    paths: frozenset[str] = _NONE
    nics: frozenset[tuple[str, str]] = frozenset()
    enablers: frozenset[str] = _NONE
    vms: frozenset[str] = _NONE
    swaps: frozenset[str] = _NONE
    resources: frozenset[str] = _NONE
    first: frozenset[str] = _NONE
    witness: bool = False
    mediator: bool = False
    mediator_missed: bool = False
    witness_side: frozenset[str] = _NONE
    drives: frozenset[str] = _NONE
    unrebuilt: frozenset[str] = _NONE
    stale: frozenset[str] = _NONE
    pools: frozenset[str] = _NONE
    switches: frozenset[str] = _NONE
    share_host: ShareHost | None = None
    maintenance: frozenset[str] = _NONE
    temporary_share: frozenset[str] = _NONE

    def is_up(self, failure: Failure, element: Hashable = None) -> bool:
        """Whether the element is free of this failure. The witness and the mediator need no element."""
        failed = getattr(self, failure)
        return not failed if element is None else element not in failed

    def plus(self, other: Down) -> Down:
        """Return the union of both."""
        failed = {name: getattr(self, name) | getattr(other, name) for name in _UNITED_FIELDS}
        return Down(**failed, share_host=other.share_host or self.share_host)


_UNITED_FIELDS = tuple(name for name in Down.__match_args__ if name != "share_host")
