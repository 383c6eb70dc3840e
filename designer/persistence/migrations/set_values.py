"""Decide which values of a design count as set, which files before format 11 do not say.

A value counts as set unless generating, for the VMs where they are, gives exactly it. No size or placement changes.
Formats 11 to 15 can hold such a design too, if it was saved again without an edit: its ``records_set_values`` is
then false.
"""

from collections.abc import Collection, Sequence
from typing import Any

from designer.model.design import Design
from designer.model.node import Node
from designer.model.project import Project
from designer.model.set_values import (
    REPLICA_INTERVAL,
    Generated,
    as_set,
    generated_elements,
    with_changes_set,
    with_each,
    with_set,
)
from designer.model.value_kind import ValueKind
from designer.persistence.migrations.malformed import objects_in
from designer.planning.generate import with_generated_values
from designer.planning.owned_equipment import LotKey, OwnedLot, owned_equipment, places_for, with_owned_equipment
from designer.planning.sizing.distance import known_distance_km, with_stated_distance
from designer.planning.sizing.votes import with_kept_votes

DesignKey = tuple[str, str]
"""The id of a baseline, which is empty for the project itself, and that of one of its designs."""


def take_undecided_designs(document: dict[str, Any]) -> set[DesignKey]:
    """Remove ``records_set_values`` from every design, and return those in which it was false."""
    undecided = set()
    for holder in (document, *objects_in(document, "kept_baselines")):
        for design in objects_in(holder, "designs"):
            if design.pop("records_set_values", True) is False:
                undecided.add((str(holder.get("id", "")), str(design.get("id"))))
    return undecided


def with_decided_set_values(project: Project, undecided: Collection[DesignKey]) -> Project:
    """Complete the ``undecided`` designs of the project and of its baselines."""
    if not undecided:
        return project
    baselines = tuple(
        baseline.evolve(designs=_completed(baseline.designs, baseline.id, undecided))
        for baseline in project.kept_baselines
    )
    return project.evolve(designs=_completed(project.designs, "", undecided), kept_baselines=baselines)


def with_set_values_marked(design: Design) -> Design:
    """Mark as set each value that generating would change, and the size of each node that has a preset."""
    design = with_stated_distance(design, known_distance_km(design))
    # An earlier step has decided on the replication interval, and the link was sized for the stored one.
    sized = with_generated_values(with_set(design, [REPLICA_INTERVAL]))
    generated = {element.id: element for element in generated_elements(sized)}

    def decided(element: Generated) -> Generated:
        element = with_changes_set(generated[element.id], element)
        if isinstance(element, Node) and element.preset:
            return as_set(element, ValueKind.MEMORY, ValueKind.CPU)
        return element

    return with_kept_votes(with_each(design, decided))


def _completed(designs: Sequence[Design], baseline_id: str, undecided: Collection[DesignKey]) -> tuple[Design, ...]:
    """Complete the undecided ones among the variants of the project, or of one baseline.

    Such a design could not list owned equipment for which it has no place, so it learns of that from the others.
    """
    owned: dict[LotKey, OwnedLot] = {}
    for design in reversed(designs):  # so that the first variant to list a lot has the last word
        owned |= {key: lot for key, lot in owned_equipment(design).items() if lot}

    def completed(design: Design) -> Design:
        unplaced = {key: lot for key, lot in owned.items() if not places_for(design, key)}
        return with_set_values_marked(with_owned_equipment(design, unplaced))

    return tuple(completed(design) if (baseline_id, design.id) in undecided else design for design in designs)
