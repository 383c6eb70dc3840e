"""A design's volumes by kind of storage, for the rules, caveats and procedures that concern only one kind.

Pairs are selected by the product that they are set to, even where a wrong mode makes them behave as another kind.
"""

from collections.abc import Callable

from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.lookup import kind_for, kind_of
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.products import product_for


def configured_kind(lun: LunPair) -> StorageKind:
    """Return the kind of the product that the LUN is set to, whatever its mode and number of copies."""
    return kind_for(product_for(lun.technology))


def protected_volumes(design: Design) -> tuple[LunPair, ...]:
    """Return the volumes that have a copy at both sites."""
    return tuple(lun for lun in design.luns if kind_of(design, lun).is_protected)


def array_volumes(design: Design) -> tuple[LunPair, ...]:
    """Return the LUNs of arrays, replicated or not."""
    return tuple(lun for lun in design.luns if kind_of(design, lun).has_arrays)


def array_pairs(design: Design) -> tuple[LunPair, ...]:
    """Return the pairs whose arrays have the roles R1 and R2."""
    return _pairs(design, lambda kind: kind.has_r1_and_r2)


def enabler_pairs(design: Design) -> tuple[LunPair, ...]:
    """Return the pairs whose roles a Cluster Enabler must swap."""
    return _pairs(design, lambda kind: kind.needs_enabler)


def replica_volumes(design: Design) -> tuple[LunPair, ...]:
    """Return the volumes that the nodes replicate."""
    return _pairs(design, lambda kind: kind.replicates_by_nodes)


def mirrored_volumes(design: Design) -> tuple[LunPair, ...]:
    """Return the volumes that both arrays are set to present."""
    return _pairs(design, lambda kind: kind.has_mediator)


def arbitrated_volumes(design: Design) -> tuple[LunPair, ...]:
    """Return those of :func:`mirrored_volumes` that work as such, which excludes asynchronous ones."""
    return tuple(lun for lun in design.luns if kind_of(design, lun).has_mediator)


def _pairs(design: Design, matches: Callable[[StorageKind], bool]) -> tuple[LunPair, ...]:
    return tuple(lun for lun in design.luns if lun.r2 is not None and matches(configured_kind(lun)))
