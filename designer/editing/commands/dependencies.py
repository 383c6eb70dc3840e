"""Commands that add or remove one dependency in a group's tree.

Resources are named by their words in dependency expressions: ``vm``, ``disk``, the id of an additional resource.
"""

from collections.abc import Iterable, Sequence

from designer.base.dependency_graph import DependencyGraph
from designer.base.texts import Message, msg
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.resources import SetDependencies, allowed_dependencies
from designer.editing.support.lookups import group_with_id
from designer.editing.undo.command import BaseCommand, refusal
from designer.model.project import Project
from designer.model.workload import ROLE_ADDRESS, Clause
from designer.resilience.failover.dependencies import TreeResource, resources_of

_SWITCHABLE = ("disk", "enabler")
"""The one built-in dependency that a design can lack; ``disk_depends_on_enabler`` stores it."""


class AddDependency(BaseCommand, frozen=True):
    """Make ``resource`` depend on ``provider``: with AND, or with OR as an alternative in the clause ``either``."""

    design_id: str
    group_id: str
    resource: str
    provider: str
    either: Clause = ()

    def label(self, project: Project) -> Message:
        return SetDependencies(self.design_id, self.group_id, self.resource, ()).label(project)

    def apply(self, project: Project) -> Project:
        """Refuse a cycle, a repetition, and an alternative to a built-in dependency other than an IP address."""
        tree = _Tree(project, self.design_id, self.group_id)
        dependent = tree.resource(self.resource)
        names = {"name": dependent.name, "provider": tree.resource(self.provider).name}
        tree.refuse_cycle(self.resource, self.provider)
        if dependent.is_implicit:
            message = msg("The dependencies of {name} are built in and cannot be changed.", name=dependent.name)
            raise refusal("dependency-built-in", message, self.group_id)
        if self.provider in self.either or {*self.either, self.provider} in tree.clauses(dependent.needs):
            raise refusal("dependency-exists", msg("{name} already depends on {provider}.", **names), self.group_id)
        stored = tree.group.settings[self.resource].depends_on
        if not self.either:
            if (self.resource, self.provider) == _SWITCHABLE:
                return tree.with_disk_on_enabler(project, is_on=True)
            return tree.with_clauses(project, self.resource, (*stored, (self.provider,)))
        if set(self.either) in tree.clauses(dependent.fixed):
            if set(self.either) != {ROLE_ADDRESS}:
                message = msg(
                    "A built-in dependency cannot have an alternative. Add {provider} with AND instead.", **names
                )
                raise refusal("dependency-built-in", message, self.group_id)
            stored = (*stored, (ROLE_ADDRESS,))
        widened = ((*clause, self.provider) if tree.is_shown_as(clause, self.either) else clause for clause in stored)
        return tree.with_clauses(project, self.resource, widened)


class RemoveDependency(BaseCommand, frozen=True):
    """Remove ``providers`` from one ``clause`` of a resource's dependencies; a clause left empty is dropped."""

    design_id: str
    group_id: str
    resource: str
    clause: Clause
    providers: tuple[str, ...]

    def label(self, project: Project) -> Message:
        return SetDependencies(self.design_id, self.group_id, self.resource, ()).label(project)

    def apply(self, project: Project) -> Project:
        """Refuse built-in dependencies, except that of the disk on the Cluster Enabler."""
        tree = _Tree(project, self.design_id, self.group_id)
        dependent = tree.resource(self.resource)
        is_own_address = self.resource == "configuration" and ROLE_ADDRESS in self.providers
        if (self.resource, *self.clause) == _SWITCHABLE:
            project = tree.with_disk_on_enabler(project, is_on=False)
        elif is_own_address or set(self.clause) in tree.clauses(dependent.fixed):
            message = msg(
                "The dependency of {name} on {provider} is built in and cannot be removed.",
                name=dependent.name,
                provider=tree.resource(ROLE_ADDRESS if is_own_address else self.clause[0]).name,
            )
            raise refusal("dependency-built-in", message, self.group_id)
        kept = (
            tuple(word for word in clause if word not in self.providers and word in tree.words)
            if tree.is_shown_as(clause, self.clause)
            else clause
            for clause in tree.group.settings[self.resource].depends_on
        )
        return tree.with_clauses(project, self.resource, kept)


class _Tree:
    """A group's resources as the engine sees them, looked up by word."""

    def __init__(self, project: Project, design_id: str, group_id: str) -> None:
        design = project.design(design_id)
        group = group_with_id(design, group_id)
        self.group, self._design_id = group, design_id
        self._by_key = {resource.key: resource for resource in resources_of(design, group)}
        self.words = {resource.word: resource for resource in reversed(self._by_key.values())}

    def resource(self, word: str) -> TreeResource:
        if word not in self.words:
            message = msg("{group} has no resource “{id}”.", group=self.group.name, id=word)
            raise refusal("resource-unknown", message, self.group.id)
        return self.words[word]

    def clauses(self, needs: Iterable[Sequence[str]]) -> list[set[str]]:
        return [{self._by_key[key].word for key in clause} for clause in needs]

    def is_shown_as(self, stored: Clause, shown: Clause) -> bool:
        """Compare clauses, ignoring resources that the group lacks, such as the disk of a VM on a shared volume."""
        return {word for word in stored if word in self.words} == set(shown)

    def refuse_cycle(self, resource: str, provider: str) -> None:
        names = {"name": self.words[resource].name, "provider": self.words[provider].name}
        path = self._graph().path(provider, resource)
        if path:
            message = msg(
                "{name} cannot depend on {provider}: in the cycle {path}, no resource could come online first.",
                path=" → ".join(self.words[word].name for word in (resource, *path)),
                **names,
            )
            raise refusal("dependency-circle", message, self.group.id)
        is_stored = {resource, provider} <= self.group.settings.keys()
        if is_stored and provider not in allowed_dependencies(self.group, resource):
            message = msg("{name} cannot depend on {provider}: the built-in online order puts {name} first.", **names)
            raise refusal("dependency-circle", message, self.group.id)

    def with_clauses(self, project: Project, resource: str, clauses: Iterable[Clause]) -> Project:
        return SetDependencies(self._design_id, self.group.id, resource, tuple(clauses)).apply(project)

    def with_disk_on_enabler(self, project: Project, *, is_on: bool) -> Project:
        return SetProperty(self._design_id, self.group.id, "disk_depends_on_enabler", is_on).apply(project)

    def _graph(self) -> DependencyGraph:
        providers: dict[str, set[str]] = {}
        for word, resource in self.words.items():
            providers[word] = set().union(*self.clauses(resource.needs))
        return DependencyGraph(providers)
