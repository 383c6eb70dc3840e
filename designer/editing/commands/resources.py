"""Commands for a group's additional cluster resources and for resource dependencies."""

from abc import abstractmethod

from designer.base.ids import next_id, replace_by_id
from designer.base.texts import Message, msg
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import captions, design_for_label, group_with_id, with_element
from designer.editing.support.naming import free_name
from designer.editing.undo.command import MergeKey, refusal
from designer.model.defaults.role_resources import resource_names
from designer.model.design import Design
from designer.model.project import Project
from designer.model.workload import (
    BUILT_IN_RESOURCE_NAMES,
    BUILT_IN_RESOURCES,
    Clause,
    FurtherKind,
    FurtherResource,
    ResourceGroup,
    ResourceSettings,
)

_FIELDS = dict(
    zip(BUILT_IN_RESOURCES, ("vm_resource", "configuration_resource", "disk_resource", "enabler_resource"), strict=True)
)


class _GroupCommand(DesignCommand, frozen=True):
    """A command that edits one resource group."""

    group_id: str

    def _edit(self, design: Design) -> Design:
        return with_element(design, self._edit_group(design, group_with_id(design, self.group_id)))

    @abstractmethod
    def _edit_group(self, design: Design, group: ResourceGroup) -> ResourceGroup: ...


class AddResource(_GroupCommand, frozen=True):
    """Append a resource to a group, with a name unique in the group and no dependencies."""

    kind: FurtherKind
    name: str

    def label(self, project: Project) -> Message:
        return msg("Add {what} to {group}", what=self.name, group=self._captions(project, self.group_id))

    def _edit_group(self, design: Design, group: ResourceGroup) -> ResourceGroup:
        """Refuse an empty name."""
        role = design.vm(group.vm)
        name = free_name(self.name.strip(), [*BUILT_IN_RESOURCE_NAMES, *resource_names(role, group).values()])
        resource = FurtherResource(id=next_id("resource-", group.settings), name=name, kind=self.kind)
        return group.evolve(further_resources=(*group.further_resources, resource))


class ReplaceResource(_GroupCommand, frozen=True):
    """Replace the additional resource that has the same id, e.g. to change its name or type."""

    resource: FurtherResource

    @property
    def merge_key(self) -> MergeKey:
        return ("resource", self.design_id, self.group_id, self.resource.id)

    def label(self, project: Project) -> Message:
        group = self._captions(project, self.group_id)
        return msg("Change {what} of {group}", what=self.resource.name, group=group)

    def _edit_group(self, design: Design, group: ResourceGroup) -> ResourceGroup:  # noqa: ARG002 - command interface
        _additional_resource(group, self.resource.id)
        return group.evolve(further_resources=replace_by_id(group.further_resources, self.resource))


class RemoveResource(_GroupCommand, frozen=True):
    """Remove an additional resource from its group and from all dependencies; clauses left empty are dropped."""

    resource_id: str

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        group = design.find(self.group_id) if design is not None else None
        further = group.further_resources if isinstance(group, ResourceGroup) else ()
        name = next((resource.name for resource in further if resource.id == self.resource_id), self.resource_id)
        return msg("Remove {what} from {group}", what=name, group=captions(design, (self.group_id,)))

    def _edit_group(self, design: Design, group: ResourceGroup) -> ResourceGroup:  # noqa: ARG002 - command interface
        _additional_resource(group, self.resource_id)
        rest = tuple(resource for resource in group.further_resources if resource.id != self.resource_id)
        freed = {name: _without(rules, self.resource_id) for name, rules in group.settings.items()}
        return group.evolve(
            further_resources=tuple(resource.evolve(settings=freed[resource.id]) for resource in rest),
            **{field: freed[name] for name, field in _FIELDS.items()},
        )


class SetDependencies(_GroupCommand, frozen=True):
    """Set a resource's dependencies: an AND of clauses, each an OR of resources that must be online.

    ``resource`` is ``vm``, ``configuration``, ``disk``, ``enabler`` or the id of an additional resource. Empty clauses
    and duplicates are dropped.
    """

    resource: str
    clauses: tuple[Clause, ...]

    def label(self, project: Project) -> Message:
        return msg("Change dependencies in {group}", group=self._captions(project, self.group_id))

    def _edit_group(self, design: Design, group: ResourceGroup) -> ResourceGroup:  # noqa: ARG002 - command interface
        """Refuse resources outside the group and circular dependencies."""
        clauses = tuple(dict.fromkeys(tuple(dict.fromkeys(clause)) for clause in self.clauses if clause))
        field = _FIELDS.get(self.resource)
        if field is not None:
            return group.evolve(**{field: group.settings[self.resource].evolve(depends_on=clauses)})
        resource = _additional_resource(group, self.resource)
        after = resource.evolve(settings=resource.settings.evolve(depends_on=clauses))
        return group.evolve(further_resources=replace_by_id(group.further_resources, after))


def allowed_dependencies(group: ResourceGroup, resource: str) -> tuple[str, ...]:
    """Return the resources that ``resource`` can depend on without creating a cycle, in group order."""
    barred = {resource, *group.dependency_graph().dependents_of(resource)}
    return tuple(name for name in group.settings if name not in barred)


def _additional_resource(group: ResourceGroup, resource_id: str) -> FurtherResource:
    further = next((resource for resource in group.further_resources if resource.id == resource_id), None)
    if further is None:
        message = msg("{group} has no additional resource “{id}”.", group=group.name, id=resource_id)
        raise refusal("resource-unknown", message, group.id)
    return further


def _without(rules: ResourceSettings, resource_id: str) -> ResourceSettings:
    kept = tuple(tuple(member for member in clause if member != resource_id) for clause in rules.depends_on)
    clauses = tuple(clause for clause in kept if clause)
    return rules if clauses == rules.depends_on else rules.evolve(depends_on=clauses)
