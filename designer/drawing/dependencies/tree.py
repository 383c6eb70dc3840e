"""A group's resources and dependencies as they are shown, read from the chain that the engine follows."""

from collections.abc import Iterable
from functools import reduce

from msgspec import Struct

from designer.base.texts import Message, Param, msg
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.workload import FurtherKind, ResourceGroup
from designer.resilience.failover.dependencies import CONFIGURATION, DISK, VM, resources_of


class Dependency(Struct, frozen=True):
    """One clause of a dependency expression: at least one of ``providers`` (resource ids) must be online."""

    providers: tuple[str, ...]
    is_built_in: bool = False


class ResourceBox(Struct, frozen=True):
    """A resource; ``number`` is its place in the online order.

    ``word`` names it in stored dependency expressions; it equals ``id``, except that a role's IP addresses share one.
    ``caption`` is its type or, where the name already is the type, what it stands for, such as a disk's LUNs.
    """

    id: str
    word: str
    name: str
    caption: Message | str
    number: int
    is_built_in: bool = False
    dependencies: tuple[Dependency, ...] = ()

    @property
    def providers(self) -> tuple[str, ...]:
        """The direct providers, each once."""
        return tuple(dict.fromkeys(provider for clause in self.dependencies for provider in clause.providers))


class DependencyTree(Struct, frozen=True):
    """The resources of a group in online order."""

    resources: tuple[ResourceBox, ...] = ()

    def find(self, resource_id: str) -> ResourceBox | None:
        return next((resource for resource in self.resources if resource.id == resource_id), None)

    def name_of(self, resource_id: str) -> str:
        resource = self.find(resource_id)
        return resource_id if resource is None else resource.name

    def clause_text(self, clause: Dependency) -> Message | str:
        return _joined((f"[{self.name_of(provider)}]" for provider in clause.providers), is_or=True)

    def expression(self, resource: ResourceBox) -> Message | str:
        """The dependencies as Failover Cluster Manager writes them: ``([IP 1] or [IP 2]) and [Disk]``."""
        clauses = []
        for clause in resource.dependencies:
            either = self.clause_text(clause)
            is_bracketed = len(clause.providers) > 1 and len(resource.dependencies) > 1
            clauses.append(msg("({clause})", clause=either) if is_bracketed else either)
        return _joined(clauses, is_or=False) if clauses else ""

    def describe(self, resource: ResourceBox) -> Message:
        """One resource in words, for tooltips and screen readers."""
        subject: dict[str, Param] = {"number": resource.number, "name": resource.name, "kind": resource.caption}
        if not resource.dependencies:
            return msg("{number}. {name} ({kind}) has no dependencies.", **subject)
        return msg(
            "{number}. {name} ({kind}) depends on {expression}.", expression=self.expression(resource), **subject
        )


def dependency_tree(design: Design, group: ResourceGroup) -> DependencyTree:
    """Return the group's tree."""
    resources, role = resources_of(design, group), design.vm(group.vm)
    ids = {resource.key: resource.key if resource.is_implicit else resource.word for resource in resources}
    details: dict[str, str] = {DISK: ", ".join(map(design.name_of, role.luns)), VM: role.name}
    if role.is_vm:
        details[CONFIGURATION] = role.name
    boxes = []
    for number, resource in enumerate(resources, start=1):
        caption: Message | str = resource.type or name_of_choice(FurtherKind.OTHER)
        if resource.is_built_in and resource.type == resource.name:
            caption = resource.detail or details.get(resource.key) or msg("built-in")
        dependencies = tuple(
            Dependency(tuple(ids[key] for key in clause), clause in resource.fixed)
            for clause in dict.fromkeys(resource.needs)
        )
        boxes.append(
            ResourceBox(
                ids[resource.key], resource.word, resource.name, caption, number, resource.is_built_in, dependencies
            )
        )
    return DependencyTree(tuple(boxes))


def _joined(parts: Iterable[Message | str], *, is_or: bool) -> Message | str:
    def join(first: Message | str, second: Message | str) -> Message | str:
        if is_or:
            return msg("{first} or {second}", first=first, second=second)
        return msg("{first} and {second}", first=first, second=second)

    return reduce(join, parts)
