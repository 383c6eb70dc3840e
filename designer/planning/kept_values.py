"""Keep a design as it is, by marking as set what generating would change (docs/sizing.md#keeping-the-sizes)."""

from collections.abc import Collection

from designer.model.design import Design
from designer.model.set_values import (
    PLACEMENT,
    SETTINGS,
    ValueKey,
    automatic_values,
    generated_elements,
    value_of,
    with_set,
)
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate


def with_kept_values(design: Design, kinds: Collection[ValueKind] = tuple(ValueKind)) -> Design:
    """Return the design generated, but with its present values of these kinds."""
    return generate(with_set(design, values_to_keep(design, kinds)))


def with_kept_volumes(design: Design) -> Design:
    """Return the design with its present values, and with each VM set to its volumes."""
    return with_kept_values(with_set(design, automatic_values(design, [ValueKind.VOLUMES])))


def values_to_keep(design: Design, kinds: Collection[ValueKind] = tuple(ValueKind)) -> set[ValueKey]:
    """Return the values that must be set for generating to change none of these kinds; empty if it changes none."""
    values: set[ValueKey] = set()
    # Setting one value can change what another would be, as when automatic nodes make up for a small one.
    while more := _next_to_keep(design, generate(design), kinds):
        values |= more
        design = with_set(design, more)
    return values


def changed_values(design: Design, generated: Design) -> set[ValueKey]:
    """Return the design's automatic values that differ in what was generated from it, or are gone."""
    if generated is design:
        return set()
    old = {element.id: element for element in generated_elements(design)}
    new = {element.id: element for element in generated_elements(generated)}
    changed = set()
    for element_id, kind in automatic_values(design):
        if element_id not in new or value_of(old[element_id], kind) != value_of(new[element_id], kind):
            changed.add((element_id, kind))
    return changed


def _next_to_keep(design: Design, generated: Design, kinds: Collection[ValueKind]) -> set[ValueKey]:
    """The placement comes first, because a size that differs only for its sake can stay automatic."""
    changed = {(element_id, kind) for element_id, kind in changed_values(design, generated) if kind in kinds}
    changed_kinds = {kind for _, kind in changed}
    if ValueKind.VOLUME_SIZE in kinds and _stored_copies(design) != _stored_copies(generated):
        changed_kinds |= {ValueKind.VOLUMES, ValueKind.SECOND_COPY}
    # VMs are placed around each other, so keeping some would only move the rest.
    for kind in PLACEMENT:
        if kind in changed_kinds and (of_all_vms := set(automatic_values(design, [kind]))):
            return of_all_vms
    # A setting may differ only for a size's sake, as the CPU family does with the cores.
    return {(element_id, kind) for element_id, kind in changed if kind not in SETTINGS} or changed


def _stored_copies(design: Design) -> set[str]:
    """Return the ids of the volumes and the replicated VMs, which decide how much storage is bought."""
    return {lun.id for lun in design.luns} | {vm.id for vm in design.vms if vm.replicated}
