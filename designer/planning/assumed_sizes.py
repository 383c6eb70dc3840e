"""What a design's results prove while a VM's size is only assumed, or something about its equipment is unknown.

An import gives a default to a VM whose size the inventory lacks. Servers that hold those 4 GiB may be far too small for
the real VM, so a target for capacity that seems met is *not assessed*. One that is missed even so stays missed, which
leaves the ranking as it is.

The placeholders for existing equipment (:mod:`designer.model.unknowns`) prove nothing either way, so the targets that
depend on them are neither met nor missed.
"""

from collections.abc import Collection

from designer.base.texts import Message, msg, with_semicolons
from designer.model.design import Design
from designer.model.unknowns import Unknown, unknowns_of
from designer.resilience.evaluation.name_lists import named

_WITNESS_TYPE = msg("the witness type (file share, cloud, disk or none)")
_VALUES_OF_CLUSTER = {
    Unknown.STORAGE: msg("the storage product"),
    Unknown.REPLICATION_MODE: msg("the replication mode (synchronous or asynchronous)"),
    Unknown.WITNESS: _WITNESS_TYPE,
    Unknown.WITNESS_OF_TWO_NODES: _WITNESS_TYPE,
    Unknown.WITNESS_LOCATION: msg("the location of the witness"),
    Unknown.LINK_BANDWIDTH: msg("the number and bandwidth of the links between the sites"),
    Unknown.LINK_LATENCY: msg("the distance or latency between the sites"),
}
"""The names of the values that need no list of elements."""


def has_assumed_sizes(design: Design) -> bool:
    return any(vm.assumed_sizes for vm in design.vms)


def has_unassessed_targets(design: Design) -> bool:
    """Whether a VM's size is assumed, or something about the equipment is unknown."""
    return has_assumed_sizes(design) or bool(unknowns_of(design))


def capacity_verdict(design: Design, *, fits: bool) -> bool | None:
    """Return whether a target for capacity is met; None if the VMs fit only with assumed sizes."""
    return None if fits and has_assumed_sizes(design) else fits


def unassessed_clause(design: Design) -> Message | None:
    """Say in lower case which targets are not assessed, and why; None if everything is known."""
    clause = None
    if values := unknown_values(design):
        clause = msg("some targets cannot be assessed without {values}", values=values)
    if vm_ids := [vm.id for vm in design.vms if vm.assumed_sizes]:
        vms = named(design, vm_ids)
        of_vms = msg("the targets for capacity are not assessed, because a size of {vms} is assumed", vms=vms)
        clause = with_semicolons(clause, of_vms) if clause else of_vms
    return clause


def unknown_values(design: Design, among: Collection[Unknown] = tuple(Unknown)) -> tuple[Message, ...]:
    """Name the values that the design lacks, such as "the memory of HV1 and HV2"."""
    unknowns = unknowns_of(design).items()
    return tuple(_value_name(design, unknown, ids) for unknown, ids in unknowns if unknown in among)


def unknown_sentence(design: Design, among: Collection[Unknown]) -> Message | None:
    """Say why a result that depends on these values is not given; None if the design has them all."""
    values = unknown_values(design, among)
    return msg("This cannot be assessed without {values}.", values=values) if values else None


def _value_name(design: Design, unknown: Unknown, element_ids: tuple[str, ...]) -> Message:
    match unknown:
        case Unknown.HOST_MEMORY:
            return msg("the memory size of {nodes}", nodes=named(design, element_ids))
        case Unknown.HOST_CORES:
            return msg("the core count of {nodes}", nodes=named(design, element_ids))
        case Unknown.HOST_DRIVES:
            return msg("the drives of {nodes}", nodes=named(design, element_ids))
        case Unknown.ARRAY_CAPACITY:
            return msg("the usable capacity of {arrays}", arrays=named(design, element_ids))
        case _:
            return _VALUES_OF_CLUSTER[unknown]
