"""Put proposals into a project, and note when one becomes the architect's own (docs/sizing.md#proposed-variants).

A design that Propose variants made ``is_proposal``, and the next proposal replaces it. The mark goes with the first
edit that the replacement would lose: a choice, a set value, a note, a label, or the recommendation. It stays through
the client's facts, prices, the values that follow from them, and moving symbols.
"""

from typing import Any

from designer.base.frozen import Frozen
from designer.base.texts import Message, msg
from designer.editing.changes import diff_designs
from designer.editing.requirements.table import FACTS
from designer.editing.requirements.vms import VM_FACTS
from designer.editing.undo.command import BaseCommand
from designer.editing.undo.command_sharing import Sharing
from designer.model.array import ConsistencyGroup, LunPair
from designer.model.design import Design, Element
from designer.model.project import Project
from designer.model.project_data.considered import ConsideredOption
from designer.model.set_values import automatic_paths
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.workload import ResourceGroup, VirtualMachine

_SETTINGS = ("label", "description", "waivers", "platform", "network_layout", "san")


class ReplaceProposals(BaseCommand, frozen=True):
    """Append the ``added`` designs, and put the ``successors`` in the places of the designs with those ids.

    A design whose successor is None goes. Its scenarios pass to its successor. The design with the id ``first_id``,
    which ranks first, moves before the other planned ones. That makes it the main design while none has the star.
    """

    added: tuple[Design, ...] = ()
    successors: tuple[tuple[str, Design | None], ...] = ()
    also_considered: tuple[ConsideredOption, ...] = ()
    first_id: str | None = None

    sharing = Sharing(is_complete=True)  # proposals are made from the project's facts

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add proposed variants")

    def apply(self, project: Project) -> Project:
        return with_first_design(self._replaced(project), self.first_id)

    def _replaced(self, project: Project) -> Project:
        if self.also_considered != project.also_considered:
            project = project.evolve(also_considered=self.also_considered)
        if not (self.added or self.successors):
            return project
        heirs: dict[str, Design | None] = {design.id: design for design in project.designs}
        for old_id, successor in self.successors:
            heirs[project.design(old_id).id] = successor

        scenarios = []
        for scenario in project.scenarios:
            heir = heirs.get(scenario.design or "")
            if scenario.design is None or (heir and heir.id == scenario.design):
                scenarios.append(scenario)
            elif heir:
                scenarios.append(scenario.evolve(design=heir.id))

        recommended = heirs.get(project.recommended or "")
        return project.evolve(
            designs=(*filter(None, heirs.values()), *self.added),
            scenarios=tuple(scenarios),
            recommended=recommended.id if recommended else None,
            recommendation_reason=project.recommendation_reason if recommended else "",
        )


def with_first_design(project: Project, design_id: str | None) -> Project:
    """Move a design to the place of the first planned one. Without an id, the project stays as it is."""
    if design_id is None or project.planned_designs[0].id == design_id:
        return project
    designs = [design for design in project.designs if design.id != design_id]
    designs.insert(designs.index(project.planned_designs[0]), project.design(design_id))
    return project.evolve(designs=tuple(designs))


def with_adopted_proposals(before: Project, after: Project, sharing: Sharing) -> Project:
    """Take the mark off the proposals that a command has edited or recommended, and off its copies of any."""
    old = {design.id: design for design in before.designs}
    for design in after.designs:
        if not design.is_proposal:
            continue
        is_copy = design.id not in old and not sharing.is_import
        is_edited = design.id in old and sharing.makes_choices and _has_other_choices(old[design.id], design)
        if is_copy or is_edited or design.id == after.recommended:
            after = after.with_design(design.evolve(is_proposal=False))
    return after


def with_changed_proposals_adopted(before: Project, after: Project) -> Project:
    """Take the mark off every proposal that differs. This serves a fact that is kept to one variant."""
    for design in after.designs:
        if design.is_proposal and design not in before.designs:
            after = after.with_design(design.evolve(is_proposal=False))
    return after


def _has_other_choices(before: Design, after: Design) -> bool:
    """Whether the edit changed more than facts, prices, automatic values and the layout."""
    if before is after:
        return False
    if before.node_ids != after.node_ids:
        return True
    expected = _with_facts_of(before, after)
    if any(getattr(expected, name) != getattr(after, name) for name in _SETTINGS):
        return True
    if _cluster_choices(expected) != _cluster_choices(after):
        return True

    changes = diff_designs(expected, after)
    come_and_gone = [after.by_id[key] for key in changes.added] + [expected.by_id[key] for key in changes.removed]
    shared: tuple[type[Element], ...] = ExternalBox, Arrow
    if any(isinstance(element, VirtualMachine) for element in come_and_gone):
        shared += VirtualMachine, ResourceGroup, LunPair, ConsistencyGroup  # a VM comes and goes with these
    if not all(isinstance(element, shared) for element in come_and_gone):
        return True
    altered = [key for key in changes.altered if not isinstance(after.by_id[key], shared)]
    return any(_choices(expected.by_id[key]) != _choices(after.by_id[key]) for key in altered)


def _with_facts_of(design: Design, source: Design) -> Design:
    """Return the design as it would be had the facts been changed in another variant."""
    for fact in FACTS:
        own, theirs = fact.read(design), fact.read(source)
        if changed := {key: theirs[key] for key in own if key in theirs and theirs[key] != own[key]}:
            design = fact.write(design, changed)
    return design


def _cluster_choices(design: Design) -> dict[str, Any]:
    fields = _choices(design.cluster)
    for settings in design.generated_settings:
        fields["replica"] = _choices(settings)
    return fields


def _choices(part: Frozen) -> dict[str, Any]:
    """Return the fields of an element, or of the cluster's settings, that are the variant's own."""
    facts = VM_FACTS if isinstance(part, VirtualMachine) else ("requirements",)
    fields = part.model_dump(exclude={*facts, "costs"})
    for path in automatic_paths(part):
        owner, _, name = path.rpartition(".")
        holder = fields[owner] if owner else fields
        if holder is not None:  # a volume may have no second copy
            del holder[name]
    return fields
