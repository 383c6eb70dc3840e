"""The wizard's working copy: the fixes and choices made so far, which become one command at the end."""

from collections.abc import Callable, Collection, Sequence
from copy import replace
from dataclasses import dataclass

from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, msg_n
from designer.editing.cluster_enabler.configure import ConfigureEnabler, configured
from designer.editing.cluster_enabler.discovery import Discovery, discover
from designer.editing.cluster_enabler.obstacles import EnablerStage, Obstacle
from designer.editing.cluster_enabler.services import EnablerChoices, GroupChoice, default_choices
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.policy import FailoverPolicy
from designer.model.project import Project

_STAGES = tuple(EnablerStage)


@dataclass(frozen=True)
class Edit:
    """A change of the design made in the wizard. ``stage`` is where it fixed an obstacle; None for a setting."""

    command: Command
    label: Message
    stage: EnablerStage | None = None


@dataclass(frozen=True)
class EnablerDraft:
    """``project`` is ``original`` with the ``edits`` applied; the ``choices`` are not applied to it."""

    original: Project
    design_id: str
    project: Project
    choices: EnablerChoices
    edits: tuple[Edit, ...] = ()

    @classmethod
    def of(cls, project: Project, design_id: str) -> EnablerDraft:
        """Start with the default choices."""
        return cls(project, design_id, project, default_choices(project.design(design_id)))

    @property
    def before(self) -> Design:
        return self.original.design(self.design_id)

    @property
    def design(self) -> Design:
        return self.project.design(self.design_id)

    @cached_property
    def after(self) -> Design:
        return configured(self.design, self.choices)

    @cached_property
    def discovery(self) -> Discovery:
        return discover(self.design, self.choices)

    @property
    def selected(self) -> tuple[GroupChoice, ...]:
        return tuple(choice for choice in self.choices.groups if choice.selected)

    @property
    def stopped_at(self) -> EnablerStage | None:
        """The first stage with a blocking obstacle."""
        return min((obstacle.stage for obstacle in self.discovery.blocking), key=_STAGES.index, default=None)

    def obstacles_at(self, stage: EnablerStage) -> tuple[Obstacle, ...]:
        """Return the stage's obstacles, after any that a later choice has raised at an earlier stage."""
        earlier = _STAGES[: _STAGES.index(stage)]
        return (
            *(obstacle for obstacle in self.discovery.blocking if obstacle.stage in earlier),
            *self.discovery.at(stage),
        )

    def command(self) -> Command:
        """Return the edits and the configuration as one undo step."""
        configure = ConfigureEnabler(self.design_id, self.choices)
        return MacroCommand((*(edit.command for edit in self.edits), configure), configure.label(self.project))

    def edited(self, command: Command, stage: EnablerStage | None = None) -> EnablerDraft:
        """Apply a setting, or a fix at ``stage``. Raises ``EditRefused``."""
        edit = Edit(command, command.label(self.project), stage)
        return self._rebased(command.apply(self.project), (*self.edits, edit))

    def without_last_edit(self) -> EnablerDraft:
        project = self.original
        for edit in self.edits[:-1]:
            project = edit.command.apply(project)
        return self._rebased(project, self.edits[:-1])

    def with_policy(self, policy: FailoverPolicy) -> EnablerDraft:
        """Set the policy of the groups that have none of their own."""
        return replace(self, choices=replace(self.choices, policy=policy))

    def with_groups(self, vm_ids: Collection[str], change: Callable[[GroupChoice], GroupChoice]) -> EnablerDraft:
        """Change the choices for these services."""
        groups = tuple(change(choice) if choice.vm in vm_ids else choice for choice in self.choices.groups)
        return replace(self, choices=replace(self.choices, groups=groups))

    def with_owner(self, vm_ids: Collection[str], node_id: str, *, preferred: bool) -> EnablerDraft:
        """Add a node as the last preferred owner, or remove it; each group keeps the order of its other owners."""
        return self.with_groups(
            vm_ids, lambda old: replace(old, preferred_owners=_toggled(old.preferred_owners, node_id, on=preferred))
        )

    def with_owner_order(self, vm_ids: Collection[str], order: Sequence[str]) -> EnablerDraft:
        """Sort each group's preferred owners by ``order``, which lists all nodes."""
        return self.with_groups(
            vm_ids, lambda old: replace(old, preferred_owners=tuple(sorted(old.preferred_owners, key=order.index)))
        )

    def with_lun(self, vm_id: str, lun_id: str, *, used: bool) -> EnablerDraft:
        return self.with_groups({vm_id}, lambda old: replace(old, luns=_toggled(old.luns, lun_id, on=used)))

    def changes_group(self, vm_id: str) -> bool:
        """Return whether finishing changes the service's group or LUNs."""
        before, after = self.before, self.after
        return (before.group_of(vm_id), before.vm(vm_id).luns) != (after.group_of(vm_id), after.vm(vm_id).luns)

    def summary(self) -> tuple[Message, ...]:
        """Return what finishing changes; empty if nothing."""
        if self.after == self.before:
            return ()
        nodes = sum(not node.cluster_enabler_installed for node in self.before.nodes)
        groups = sum(self.changes_group(vm.id) for vm in self.before.vms)
        lines = [edit.label for edit in self.edits if edit.stage is not None]
        old, new = self.before.cluster.enabler, self.after.cluster.enabler
        if (old.product, old.version) != (new.product, new.version):
            lines.append(msg("Use {product} {version}", product=name_of_choice(new.product), version=new.version))
        if old.policy is not new.policy:
            lines.append(msg("Default failover policy: {policy}", policy=name_of_choice(new.policy)))
        if nodes:
            lines.append(
                msg_n("Install the Cluster Enabler on {n} server", "Install the Cluster Enabler on {n} servers", nodes)
            )
        if groups:
            lines.append(msg_n("Configure {n} group", "Configure {n} groups", groups))
        return tuple(lines)

    def _rebased(self, project: Project, edits: tuple[Edit, ...]) -> EnablerDraft:
        """Keep the user's choices, except for values that the edit has changed."""
        design = project.design(self.design_id)
        old = {choice.vm: choice for choice in default_choices(self.design).groups}
        chosen = {choice.vm: choice for choice in self.choices.groups}
        groups = []
        for new in default_choices(design).groups:
            was, own = old.get(new.vm, new), chosen.get(new.vm, new)
            luns = (own if new.luns == was.luns else new).luns
            owners = (own if new.preferred_owners == was.preferred_owners else new).preferred_owners
            policy = (own if new.policy == was.policy else new).policy
            existing = tuple(lun for lun in luns if lun in design.by_id)
            groups.append(replace(own, luns=existing, policy=policy, preferred_owners=owners))
        return replace(self, project=project, edits=edits, choices=replace(self.choices, groups=tuple(groups)))


def _toggled(ids: tuple[str, ...], element_id: str, *, on: bool) -> tuple[str, ...]:
    if on:
        return ids if element_id in ids else (*ids, element_id)
    return tuple(other for other in ids if other != element_id)
