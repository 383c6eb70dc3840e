"""Work out what a project of an earlier release does not say. No size, placement or total changes.

Opening a file only migrates its format, so that it gives the results that it was saved with. Whatever edits a project,
or generates from it, calls :func:`upgrade` first: after an edit, the answers could no longer be worked out. They are
stored with the edit, so the work is done once.
"""

from operator import is_

from designer.base.memoize import memoize
from designer.costs.older_prices.converting import with_sized_array_prices
from designer.editing.requirements.stored_texts import sizing_entries
from designer.editing.requirements.table import CONFIRMED, GROWTH, VCPU_RATIO
from designer.model.design import Design
from designer.model.node import Node
from designer.model.project import Project
from designer.model.requirements import VENDOR_SUPPORT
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
from designer.planning.generate import with_generated_values
from designer.planning.owned_equipment import with_known_equipment
from designer.planning.sizing.distance import known_distance_km, with_stated_distance
from designer.planning.sizing.votes import with_kept_votes


@memoize(same=is_)
def upgrade(project: Project) -> Project:
    """Return the project with all that today's releases record; the very same one if it lacks nothing."""
    project = _with_accepted_support(_with_stated_sizing(project))
    if not all(design.records_set_values for design in project.designs):
        designs = with_known_equipment(project.designs)
        project = project.evolve(designs=tuple(map(_with_known_set_values, designs)))
    return with_sized_array_prices(project)


def _with_stated_sizing(project: Project) -> Project:
    """State the growth and the vCPU ratio that an import before format 10 stored only as sentences."""
    for name, fact in (("growth", GROWTH), ("ratio", VCPU_RATIO)):
        if any(fact.read(design)[""] is not None for design in project.designs):
            continue
        stated = [values[name] for values in sizing_entries(project).values() if name in values]
        if stated and project.designs:
            project = project.evolve(designs=tuple(fact.write(design, {"": stated[-1]}) for design in project.designs))
    return project


def _with_accepted_support(project: Project) -> Project:
    """Confirm for all variants the server vendor's support, which before format 15 only a waiver in one recorded."""
    is_accepted = any(waiver.confirms_support for design in project.designs for waiver in design.waivers)
    is_confirmed = any(design.cluster.requirements.has_vendor_support for design in project.designs)
    if is_confirmed or not is_accepted:
        return project
    return project.evolve(designs=tuple(CONFIRMED.write(design, {VENDOR_SUPPORT: True}) for design in project.designs))


def _with_known_set_values(design: Design) -> Design:
    """Before format 11, a value counts as set unless generating, for the VMs where they are, gives exactly it."""
    if design.records_set_values:
        return design
    design = with_stated_distance(design, known_distance_km(design))
    # The migration has decided on the replication interval, and the link was sized for the stored one.
    sized = with_generated_values(with_set(design, [REPLICA_INTERVAL]))
    generated = {element.id: element for element in generated_elements(sized)}

    def decided(element: Generated) -> Generated:
        element = with_changes_set(generated[element.id], element)
        if isinstance(element, Node) and element.preset:
            return as_set(element, ValueKind.MEMORY, ValueKind.CPU)
        return element

    return with_kept_votes(with_each(design, decided)).evolve(records_set_values=True)
