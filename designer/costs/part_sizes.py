"""Compare the sizes of two parts of one kind. One server may have more cores, and the other more memory."""

from designer.costs.specifications import (
    ArraySpec,
    CircuitSpec,
    FibreSpec,
    PartSpec,
    RepositorySpec,
    ServerSpec,
    SwitchSpec,
    specification_of,
)


def is_no_larger(part_kind: str, other_kind: str) -> bool:
    """Whether the first part is no larger than the other in any of its sizes, such as cores and memory.

    It is always true of kinds that list no sizes here. The caller orders those by their estimates.
    """
    pairs = zip(_sizes(specification_of(part_kind)), _sizes(specification_of(other_kind)), strict=True)
    return all(size <= other_size for size, other_size in pairs)


def is_richer_sibling(part_kind: str) -> bool:
    """Whether the part is the better-equipped form of its kind: a server with drives, or an active-active array."""
    spec = specification_of(part_kind)
    if isinstance(spec, ServerSpec):
        return spec.drives is not None
    return isinstance(spec, ArraySpec) and spec.includes_mirroring


def _sizes(spec: PartSpec | None) -> tuple[int, ...]:
    sizes: tuple[int, ...] = ()
    match spec:
        case ServerSpec(processors=processors, drives=drives):
            drives_gib = drives.count * drives.size if drives else 0
            sizes = processors.count, processors.count * processors.size, spec.memory_mib, drives_gib
        case ArraySpec():
            sizes = spec.capacity_gib, spec.storage_processors
        case CircuitSpec():
            sizes = spec.rate_mbit, spec.distance_km, spec.paths or 1
        case FibreSpec():
            sizes = _sizes(spec.circuit)
        case SwitchSpec():
            sizes = spec.ports, spec.has_pfc
        case RepositorySpec():
            sizes = spec.usable_tib, spec.is_immutable, spec.is_offline
    return sizes
