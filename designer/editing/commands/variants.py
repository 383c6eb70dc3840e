"""Project-level commands for variants, scenarios, registers and waivers."""

from designer.base.errors import DesignerError
from designer.base.ids import next_id, replace_by_id
from designer.base.texts import Message, msg
from designer.editing.layout.bounds import positioned_ids
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import design_for_label, element_of, in_design, shortened
from designer.editing.support.naming import copied_id, free_id, free_name
from designer.editing.support.platform_change import started_on
from designer.editing.support.variant_labels import EMPTY_LABEL, free_label, is_named_by_shape, shape_label
from designer.editing.today.record import as_change_of
from designer.editing.undo.command import BaseCommand, MergeKey, refusal
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.note import Waiver
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.model.requirements import USUAL_GROWTH_PERCENT, USUAL_VCPUS_PER_CORE, VENDOR_SUPPORT, Requirements
from designer.model.scenario import USUAL_START_MIN, Action, Addition, Movement, Scenario, ScenarioName
from designer.planning.blueprint import Blueprint, build
from designer.planning.labels import label_beside

_ENTRY_PREFIXES: dict[RegisterKind, str] = {
    RegisterKind.REQUIREMENT: "req-",
    RegisterKind.CONSTRAINT: "con-",
    RegisterKind.ASSUMPTION: "asm-",
    RegisterKind.RISK: "risk-",
    RegisterKind.DECISION: "dec-",
}


class AddDesign(BaseCommand, frozen=True):
    """Append a design built from a blueprint as a variant.

    If ``instead_of`` names an empty variant, the design replaces it.
    """

    blueprint: Blueprint
    label_text: str = ""
    instead_of: str = ""

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add design {label}", label=shortened(self.label_text) or self.blueprint.label)

    def apply(self, project: Project) -> Project:
        """Refuse an invalid blueprint."""
        try:
            design = build(self.blueprint)
        except DesignerError as error:
            raise refusal(error.code, error.message, *error.subjects) from error
        label = self.label_text.strip() or label_beside(design, project.designs, self.blueprint.wording)
        return with_variant(project, design.evolve(id=self.new_id(project), label=label), self.instead_of)

    def new_id(self, project: Project) -> str:
        return free_id(self.blueprint.design_id, _design_ids(project))


class AddEmptyDesign(BaseCommand, frozen=True):
    """Append an empty variant; with a ``platform``, it has the wizard's cluster settings for it."""

    label_text: str = ""
    platform: Platform | None = None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add an empty design")

    def apply(self, project: Project) -> Project:
        design = Design(id=self.new_id(project), label=free_label(project, self.label_text.strip() or EMPTY_LABEL))
        if self.platform is not None:
            usual = Requirements(workload_growth_percent=USUAL_GROWTH_PERCENT, vcpus_per_core=USUAL_VCPUS_PER_CORE)
            design = started_on(design.evolve(cluster=design.cluster.evolve(requirements=usual)), self.platform)
        return project.evolve(designs=(*project.designs, design))

    def new_id(self, project: Project) -> str:
        return next_id("design-", _design_ids(project))


class DuplicateDesign(BaseCommand, frozen=True):
    """Insert a copy of a design after it. Element ids are kept, so that the two can be compared.

    A copy of Today changes Today.
    """

    design_id: str
    label_text: str = ""

    def label(self, project: Project) -> Message:
        return msg("Duplicate design {label}", label=_label_of(project, self.design_id))

    def apply(self, project: Project) -> Project:
        original = project.design(self.design_id)
        usual = shape_label(original) if is_named_by_shape(original) or original.is_today else original.label
        label = free_label(project, self.label_text.strip() or usual)
        copy = original.evolve(id=self.new_id(project), label=label)
        if original.is_today:
            own_costs = copy.cluster.costs.evolve(named_costs=())
            copy = as_change_of(copy, original).evolve(description="", cluster=copy.cluster.evolve(costs=own_costs))
        position = project.designs.index(original) + 1
        return project.evolve(designs=(*project.designs[:position], copy, *project.designs[position:]))

    def new_id(self, project: Project) -> str:
        return copied_id(self.design_id, _design_ids(project))


class RenameDesign(BaseCommand, frozen=True):
    """Change a design's label; its id stays."""

    design_id: str
    label_text: str

    @property
    def merge_key(self) -> MergeKey:
        return ("rename-design", self.design_id)

    def label(self, project: Project) -> Message:
        return msg("Rename {what} to {name}", what=_label_of(project, self.design_id), name=shortened(self.label_text))

    def apply(self, project: Project) -> Project:
        """Refuse an empty or duplicate label."""
        wanted = " ".join(self.label_text.split())
        if not wanted:
            raise refusal("name-empty", msg("A variant needs a name."), self.design_id)
        if project.design(self.design_id).label == wanted:
            return project
        if any(design.label == wanted and design.id != self.design_id for design in project.designs):
            raise refusal(
                "label-taken", msg("Another variant is already called {label}.", label=wanted), self.design_id
            )
        return in_design(project, self.design_id, lambda design: design.evolve(label=wanted, typed_label=wanted))


class DescribeDesign(DesignCommand, frozen=True):
    description: str

    @property
    def merge_key(self) -> MergeKey:
        return ("describe-design", self.design_id)

    def label(self, project: Project) -> Message:
        return msg("Edit the description of {label}", label=_label_of(project, self.design_id))

    def _edit(self, design: Design) -> Design:
        return design.evolve(description=self.description)


class RemoveDesign(BaseCommand, frozen=True):
    """Remove a design with its scenarios; a recommendation of it is withdrawn."""

    design_id: str

    def label(self, project: Project) -> Message:
        return msg("Remove design {label}", label=_label_of(project, self.design_id))

    def apply(self, project: Project) -> Project:
        gone = project.design(self.design_id).id
        return project.evolve(
            designs=tuple(design for design in project.designs if design.id != gone),
            recommended=None if project.recommended == gone else project.recommended,
            recommendation_reason="" if project.recommended == gone else project.recommendation_reason,
            scenarios=tuple(scenario for scenario in project.scenarios if scenario.design != gone),
        )


class RecommendDesign(BaseCommand, frozen=True):
    """Recommend a design, or none. The reason given for another design is dropped. Today gets no star."""

    design_id: str | None

    def label(self, project: Project) -> Message:
        if self.design_id is None:
            return msg("Clear the recommendation")
        return msg("Recommend design {label}", label=_label_of(project, self.design_id))

    def apply(self, project: Project) -> Project:
        chosen = None if self.design_id is None else project.design(self.design_id).id
        if chosen and project.design(chosen).is_today:
            return project
        return (
            project if chosen == project.recommended else project.evolve(recommended=chosen, recommendation_reason="")
        )


class ReorderDesigns(BaseCommand, frozen=True):
    """Reorder the designs; ``design_ids`` must list each of them once."""

    design_ids: tuple[str, ...]

    @property
    def merge_key(self) -> MergeKey:
        return "reorder-designs"

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Reorder designs")

    def apply(self, project: Project) -> Project:
        if sorted(self.design_ids) != sorted(_design_ids(project)):
            raise refusal(
                "order-incomplete", msg("The new order must list each design exactly once."), *self.design_ids
            )
        return project.evolve(designs=tuple(project.design(design_id) for design_id in self.design_ids))


class AddScenario(BaseCommand, frozen=True):
    """Save a scenario of either form under a unique name, for one design or (None) for any."""

    name: str
    design_id: str | None = None
    movement: Movement | None = None
    actions: tuple[Action, ...] = ()
    note: str = ""
    begins_at_min: int = USUAL_START_MIN
    sequence: tuple[Action, ...] = ()
    from_runbook: ScenarioName | None = None
    site: str | None = None
    is_in_document: bool = False
    additions: tuple[Addition, ...] = ()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add scenario {name}", name=shortened(self.name))

    def apply(self, project: Project) -> Project:
        taken = [scenario.name for scenario in project.scenarios]
        scenario = Scenario(
            id=self.new_id(project),
            name=free_name(self.name.strip(), taken),
            design=self.design_id,
            movement=self.movement,
            actions=self.actions,
            note=self.note,
            begins_at_min=self.begins_at_min,
            sequence=self.sequence,
            from_runbook=self.from_runbook,
            site=self.site,
            is_in_document=self.is_in_document,
            additions=self.additions,
        )
        return project.evolve(scenarios=(*project.scenarios, scenario))

    def new_id(self, project: Project) -> str:
        return next_id("scenario-", {scenario.id for scenario in project.scenarios})


class ReplaceScenario(BaseCommand, frozen=True):
    """Replace the scenario that has the same id."""

    scenario: Scenario

    @property
    def merge_key(self) -> MergeKey:
        return ("scenario", self.scenario.id)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change scenario {name}", name=shortened(self.scenario.name))

    def apply(self, project: Project) -> Project:
        _scenario(project, self.scenario.id)
        return project.evolve(scenarios=replace_by_id(project.scenarios, self.scenario))


class RemoveScenario(BaseCommand, frozen=True):
    scenario_id: str

    def label(self, project: Project) -> Message:
        name = next(
            (scenario.name for scenario in project.scenarios if scenario.id == self.scenario_id), self.scenario_id
        )
        return msg("Remove scenario {name}", name=shortened(name))

    def apply(self, project: Project) -> Project:
        gone = _scenario(project, self.scenario_id)
        return project.evolve(scenarios=tuple(scenario for scenario in project.scenarios if scenario is not gone))


class AddRegisterEntry(BaseCommand, frozen=True):
    """Append an entry to one of the document's registers (requirements, risks, decisions and so on)."""

    kind: RegisterKind
    text: str
    reason: str = ""
    owner: str = ""
    priority: str = ""
    status: str = ""
    mitigation: str = ""

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Add “{text}” to a register", text=shortened(self.text))

    def apply(self, project: Project) -> Project:
        entry = RegisterEntry(
            id=self.new_id(project),
            kind=self.kind,
            text=self.text.strip(),
            reason=self.reason,
            owner=self.owner,
            priority=self.priority,
            status=self.status,
            mitigation=self.mitigation,
        )
        return project.evolve(registers=(*project.registers, entry))

    def new_id(self, project: Project) -> str:
        return next_id(_ENTRY_PREFIXES[self.kind], {entry.id for entry in project.registers})


class ReplaceRegisterEntry(BaseCommand, frozen=True):
    """Replace the register entry that has the same id."""

    entry: RegisterEntry

    @property
    def merge_key(self) -> MergeKey:
        return ("register", self.entry.id)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change “{text}” in a register", text=shortened(self.entry.text))

    def apply(self, project: Project) -> Project:
        _entry(project, self.entry.id)
        return project.evolve(registers=replace_by_id(project.registers, self.entry))


class RemoveRegisterEntry(BaseCommand, frozen=True):
    entry_id: str

    def label(self, project: Project) -> Message:
        text = next((entry.text for entry in project.registers if entry.id == self.entry_id), self.entry_id)
        return msg("Remove “{text}” from a register", text=shortened(text))

    def apply(self, project: Project) -> Project:
        gone = _entry(project, self.entry_id)
        return project.evolve(registers=tuple(entry for entry in project.registers if entry is not gone))


class AddWaiver(DesignCommand, frozen=True):
    """Waive a finding with a reason, replacing any waiver with the same rule and subjects.

    Accepting SD26 also confirms the server vendor's support, which ``revise`` takes on to the other variants.
    """

    waiver: Waiver

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Accept {rule}", rule=self.waiver.rule)

    def _edit(self, design: Design) -> Design:
        """Refuse subjects that are not in the design."""
        for subject in self.waiver.subjects:
            element_of(design, subject)
        others = tuple(
            waiver for waiver in design.waivers if not _is_about(waiver, self.waiver.rule, self.waiver.subjects)
        )
        return _with_waivers(design, (*others, self.waiver))


class RemoveWaiver(DesignCommand, frozen=True):
    """Remove the waiver of a finding; refused if there is none."""

    rule: str
    subjects: tuple[str, ...] = ()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Revoke the waiver for {rule}", rule=self.rule)

    def _edit(self, design: Design) -> Design:
        kept = tuple(waiver for waiver in design.waivers if not _is_about(waiver, self.rule, self.subjects))
        if len(kept) == len(design.waivers):
            raise refusal("no-waiver", msg("There is no waiver for {rule} here.", rule=self.rule), *self.subjects)
        return _with_waivers(design, kept)


def _with_waivers(design: Design, waivers: tuple[Waiver, ...]) -> Design:
    """Replace the waivers. The server vendor's support is confirmed or withdrawn with the waiver that records it."""
    had_support = any(waiver.confirms_support for waiver in design.waivers)
    has_support = any(waiver.confirms_support for waiver in waivers)
    if has_support == had_support:
        return design.evolve(waivers=waivers)
    requirements = design.cluster.requirements.with_confirmation(VENDOR_SUPPORT, is_confirmed=has_support)
    return design.evolve(waivers=waivers, cluster=design.cluster.evolve(requirements=requirements))


def _design_ids(project: Project) -> tuple[str, ...]:
    return tuple(design.id for design in project.designs)


def _label_of(project: Project, design_id: str) -> str:
    design = design_for_label(project, design_id)
    return design_id if design is None else design.label


def with_variant(project: Project, design: Design, instead_of: str) -> Project:
    """Add the design under a unique label, as the last variant or in place of the named empty one."""
    empty = next((variant for variant in project.designs if variant.id == instead_of), None)
    if empty is None or positioned_ids(empty):
        return project.evolve(designs=(*project.designs, design.evolve(label=free_label(project, design.label))))
    position = project.designs.index(empty)
    without = RemoveDesign(empty.id).apply(project)
    named = design.evolve(label=free_label(without, design.label))
    return without.evolve(
        designs=(*without.designs[:position], named, *without.designs[position:]),
        recommended=named.id if project.recommended == empty.id else without.recommended,
        recommendation_reason=project.recommendation_reason,
    )


def _scenario(project: Project, scenario_id: str) -> Scenario:
    saved = next((scenario for scenario in project.scenarios if scenario.id == scenario_id), None)
    if saved is None:
        raise refusal("scenario-unknown", msg("The project has no scenario “{id}”.", id=scenario_id), scenario_id)
    return saved


def _entry(project: Project, entry_id: str) -> RegisterEntry:
    listed = next((entry for entry in project.registers if entry.id == entry_id), None)
    if listed is None:
        raise refusal("entry-unknown", msg("The registers have no entry “{id}”.", id=entry_id), entry_id)
    return listed


def _is_about(waiver: Waiver, rule: str, subjects: tuple[str, ...]) -> bool:
    return waiver.rule == rule and set(waiver.subjects) == set(subjects)
