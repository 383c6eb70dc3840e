"""Storage discovery: the arrays and LUNs that each node sees, and the obstacles to configuring the cluster."""

from msgspec import Struct

from designer.editing.cluster_enabler.obstacles import EnablerStage, Obstacle, find_obstacles
from designer.editing.cluster_enabler.services import EnablerChoices
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import SanLink


class SeenLun(Struct, frozen=True):
    """A copy of a LUN. ``side`` is ``R1`` or ``R2``, or empty if unreplicated; ``partner`` holds the other copy."""

    lun: str
    side: str
    writable: bool
    partner: str | None


class SeenArray(Struct, frozen=True):
    """An array that a node reaches by the SAN link ``link``, over ``paths`` host paths."""

    array: str
    link: str
    paths: int
    rate_mbit: int
    luns: tuple[SeenLun, ...]


class NodeView(Struct, frozen=True):
    """What discovery finds on a node."""

    node: str
    arrays: tuple[SeenArray, ...]


class Discovery(Struct, frozen=True):
    """The storage of every node, and the obstacles of all stages."""

    nodes: tuple[NodeView, ...]
    obstacles: tuple[Obstacle, ...]

    def at(self, stage: EnablerStage) -> tuple[Obstacle, ...]:
        return tuple(obstacle for obstacle in self.obstacles if obstacle.stage is stage)

    @property
    def blocking(self) -> tuple[Obstacle, ...]:
        return tuple(obstacle for obstacle in self.obstacles if obstacle.blocking)


def discover(design: Design, choices: EnablerChoices | None = None) -> Discovery:
    """Discover the storage on every node. The obstacles are those to ``choices``, or to the defaults."""
    luns = {
        array.id: tuple(_seen(design, lun, array.id) for lun in design.luns_on(array.id)) for array in design.arrays
    }

    def over(link: SanLink) -> SeenArray:
        return SeenArray(link.array, link.id, link.paths, link.rate_mbit, luns[link.array])

    nodes = tuple(NodeView(node.id, tuple(map(over, design.san_links_of(node.id)))) for node in design.nodes)
    return Discovery(nodes, find_obstacles(design, choices))


def _seen(design: Design, lun: LunPair, array_id: str) -> SeenLun:
    partner = next((copy.array for copy in lun.copies if copy.array != array_id), None)
    side = "" if partner is None else "R1" if lun.r1.array == array_id else "R2"
    return SeenLun(lun.id, side, lun.writable_array == array_id or kind_of(design, lun).has_mediator, partner)
