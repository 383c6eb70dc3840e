"""The resource dependency graph of a group: online and offline order, and what fails with what.

The built-in dependencies of a VM (docs/model/failover.md) and of the other roles (docs/model/roles.md) are fixed;
additional resources are attached as in the design.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from designer.base.dependency_graph import DependencyGraph
from designer.base.lazy import cached_property
from designer.model.defaults.role_resources import (
    FURTHER_TYPES,
    NETWORK_NAME,
    SERVICE_TYPES,
    SQL_AGENT,
    address_resources,
    agent_resources,
)
from designer.model.design import Design
from designer.model.workload import (
    BUILT_IN_RESOURCE_NAMES,
    BUILT_IN_RESOURCES,
    ROLE_ADDRESS,
    ROLE_AGENT,
    FurtherResource,
    ResourceGroup,
    ResourceSettings,
    VirtualMachine,
)
from designer.resilience.failover.options import has_enabler

Needs = tuple[tuple[str, ...], ...]
"""A dependency expression as an AND of ORs: every clause needs at least one online member."""

WORDS: Mapping[str, str] = dict(zip(BUILT_IN_RESOURCES, BUILT_IN_RESOURCE_NAMES, strict=True))
"""Names of the built-in resources by their keyword in dependency and fault expressions."""


VM, CONFIGURATION, DISK, ENABLER = BUILT_IN_RESOURCE_NAMES


@dataclass(frozen=True)
class Chain:
    """The resources of a group. ``keys`` lists the built-in ones, dependents first, then the additional ones.

    A built-in resource is keyed by its cluster type name, an additional one by its id. In a role that is not a VM,
    the key ``VM`` is the service and ``CONFIGURATION`` the Network Name, as ``types`` says; its IP addresses and the
    SQL Server Agent are among ``further``. Show ``name_of(key)``, never the key.
    """

    keys: tuple[str, ...]
    needs: Mapping[str, Needs]
    settings: Mapping[str, ResourceSettings]
    further: Mapping[str, FurtherResource]
    types: Mapping[str, str] = field(default_factory=dict)

    def name_of(self, key: str) -> str:
        """Return a resource's display name: its type, or its own name if it is an additional resource."""
        return self.further[key].name if key in self.further else self.type_of(key)

    def type_of(self, key: str) -> str:
        """Return a resource's cluster resource type; empty if the design does not say."""
        if key in self.types:
            return self.types[key]
        return FURTHER_TYPES.get(self.further[key].kind, "") if key in self.further else str(key)

    @cached_property
    def upwards(self) -> tuple[str, ...]:
        """The online order: providers first, and the VM with its providers before the other resources."""
        built_in = tuple(reversed(self._built_in))
        if not self.further:
            return built_in
        early = {VM, *self.providers_of(VM)}
        if ENABLER in self.keys:
            # The enabler starts first even if the disk does not wait for it.
            early |= {ENABLER, *self.providers_of(ENABLER)}
        preferred_order = sorted((*built_in, *self.further), key=lambda key: key not in early)
        return self._graph.providers_first(preferred_order)

    @cached_property
    def downwards(self) -> tuple[str, ...]:
        """The offline order: dependents first."""
        return tuple(reversed(self.upwards))

    @property
    def _built_in(self) -> tuple[str, ...]:
        return tuple(key for key in self.keys if key not in self.further)

    def admits(self, key: str, online: Collection[str]) -> bool:
        """Whether the dependency expression of ``key`` holds when ``online`` are online."""
        return all(any(provider in online for provider in clause) for clause in self.needs[key])

    def left_standing(self, online: Collection[str]) -> frozenset[str]:
        """Return the resources of ``online`` that can stay online without any others."""
        standing = set(online)
        while fallen := {key for key in standing if not self.admits(key, standing)}:
            standing -= fallen
        return frozenset(standing)

    def providers_of(self, key: str) -> frozenset[str]:
        """Return all direct and transitive providers of ``key``."""
        return self._graph.providers_of(key)

    @cached_property
    def _graph(self) -> DependencyGraph:
        return DependencyGraph({key: set().union(*clauses) for key, clauses in self.needs.items()})


def chain_of(group: ResourceGroup, kinds: tuple[str, ...]) -> Chain:
    """Build the dependency graph of a group whose built-in resources are ``kinds``, dependents first.

    A resource that the VM lacks, such as the disk of a VM on a shared volume, is dropped from the expressions.
    """
    further = {resource.id: resource for resource in group.further_resources}
    keys = (*kinds, *further)
    settings = {WORDS.get(name, name): rules for name, rules in group.settings.items()}
    needs: dict[str, Needs] = {}
    for place, key in enumerate(keys):
        own = ((kinds[place + 1],),) if place + 1 < len(kinds) else ()
        if key == DISK and not group.disk_depends_on_enabler:
            own = ()
        named = tuple(
            tuple(WORDS.get(name, name) for name in clause if WORDS.get(name, name) in keys)
            for clause in settings[key].depends_on
        )
        needs[key] = (*own, *(clause for clause in named if clause))
    return Chain(keys, needs, settings, further)


def group_chain(design: Design, group: ResourceGroup) -> Chain:
    """Build the dependency graph of a group of any kind: the one that the engine takes offline and online."""
    role, kinds = design.vm(group.vm), kinds_of(design, group)
    return chain_of(group, kinds) if role.is_vm else _role_chain(role, group, kinds)


def _role_chain(role: VirtualMachine, group: ResourceGroup, kinds: tuple[str, ...]) -> Chain:
    """The service needs its Network Name and its disk, and the Network Name one of the IP addresses.

    A clause of the Network Name that includes ``address`` replaces the built-in one, which is how an additional IP
    address joins the OR. An additional resource with the id of an implicit one takes its place.
    """
    addresses = address_resources(role)
    agent = agent_resources(role)
    further = {resource.id: resource for resource in (*addresses, *agent, *group.further_resources)}
    keys = (*kinds, *further)
    settings = {WORDS.get(name, name): rules for name, rules in group.settings.items()}
    settings |= {key: resource.settings for key, resource in further.items()}
    any_address = tuple(resource.id for resource in addresses)
    built_in: dict[str, Needs] = {VM: ((CONFIGURATION,), (DISK,)), CONFIGURATION: (any_address,), DISK: ((ENABLER,),)}
    if not group.disk_depends_on_enabler:
        del built_in[DISK]
    types = {VM: SERVICE_TYPES[role.kind], CONFIGURATION: NETWORK_NAME}
    if agent and further[ROLE_AGENT] is agent[0]:
        built_in[ROLE_AGENT], types[ROLE_AGENT] = ((VM,),), SQL_AGENT
    if any(ROLE_ADDRESS in clause for clause in settings[CONFIGURATION].depends_on):
        del built_in[CONFIGURATION]

    def resolved(clause: tuple[str, ...]) -> tuple[str, ...]:
        named = (key for name in clause for key in (any_address if name == ROLE_ADDRESS else (WORDS.get(name, name),)))
        return tuple(key for key in dict.fromkeys(named) if key in keys)

    needs: dict[str, Needs] = {}
    for key in keys:
        clauses = map(resolved, (*built_in.get(key, ()), *settings[key].depends_on))
        needs[key] = tuple(dict.fromkeys(clause for clause in clauses if clause))
    return Chain(keys, needs, settings, further, types)


@dataclass(frozen=True)
class TreeResource:
    """A resource of a group as it is shown.

    ``key`` identifies it in ``Chain`` and in the engine's state, and ``word`` in ``ResourceSettings.depends_on``.
    ``needs`` is its whole dependency expression over keys, and ``fixed`` the built-in clauses of it. ``detail`` is its
    network name, address or service name. A resource that ``is_implicit`` has no settings of its own in the design.
    """

    key: str
    word: str
    name: str
    type: str
    detail: str
    needs: Needs
    fixed: Needs
    expression: str
    is_built_in: bool
    is_implicit: bool


def resources_of(design: Design, group: ResourceGroup) -> tuple[TreeResource, ...]:
    """Return the group's resources in online order; the offline order is the reverse."""
    chain, role = group_chain(design, group), design.vm(group.vm)
    own = {resource.id for resource in group.further_resources}
    words = {key: word for word, key in WORDS.items()}
    details: dict[str, str] = {}
    if not role.is_vm:
        details = {VM: role.service_name, CONFIGURATION: role.network_name}
        details |= zip((resource.id for resource in address_resources(role)), role.addresses, strict=False)
    bare = group_chain(design, _without_dependencies(group))
    return tuple(
        TreeResource(
            key=key,
            word=words.get(key, key if key in own or key == ROLE_AGENT else ROLE_ADDRESS),
            name=chain.name_of(key),
            type=chain.type_of(key),
            detail=details.get(key, ""),
            needs=chain.needs[key],
            fixed=tuple(clause for clause in bare.needs[key] if clause in chain.needs[key]),
            expression=_expression(chain, key),
            is_built_in=key not in own,
            is_implicit=key not in own and key not in words,
        )
        for key in chain.upwards
    )


def _without_dependencies(group: ResourceGroup) -> ResourceGroup:
    plain = ResourceSettings()
    return group.evolve(
        vm_resource=plain,
        configuration_resource=plain,
        disk_resource=plain,
        enabler_resource=plain,
        further_resources=tuple(resource.evolve(settings=plain) for resource in group.further_resources),
    )


def _expression(chain: Chain, key: str) -> str:
    """Write the dependencies as the cluster does: ``([A] or [B]) and [C]``."""
    needs = chain.needs[key]
    clauses = ((" or ".join(f"[{chain.name_of(member)}]" for member in clause), len(clause)) for clause in needs)
    return " and ".join(f"({text})" if members > 1 and len(needs) > 1 else text for text, members in clauses)


def kinds_of(design: Design, group: ResourceGroup) -> tuple[str, ...]:
    """Return a VM's built-in resources, dependents first.

    A VM on shared volumes has no disk resource. The enabler needs a product, the resource setting and a replica.
    """
    luns = [design.lun(lun_id) for lun_id in design.vm(group.vm).luns]
    if all(lun.csv for lun in luns):
        return (VM, CONFIGURATION)
    return (VM, CONFIGURATION, DISK, ENABLER) if has_enabler(design, group) else (VM, CONFIGURATION, DISK)
