"""Commands that override or reset the default MTBF/MTTR values and reliability assumptions."""

from designer.base.texts import Message, msg
from designer.editing.undo.command import BaseCommand, MergeKey, refusal
from designer.model.project import Project
from designer.model.project_data.reliability import (
    AssumptionKind,
    PartKind,
    TypedAssumption,
    TypedFigures,
    TypedReliability,
)


class SetPartFigures(BaseCommand, frozen=True):
    """Override MTBF/MTTR for a component type, or for that type on one element."""

    figures: TypedFigures

    @property
    def merge_key(self) -> MergeKey:
        return ("part-figures", self.figures.kind, self.figures.element)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set MTBF/MTTR")

    def apply(self, project: Project) -> Project:
        """Refuse an element that is in no design."""
        element = self.figures.element
        if element is not None and not any(element in design.by_id for design in project.designs):
            raise refusal("element-unknown", msg("No variant has an element “{id}”.", id=element), element)
        known = project.reliability
        return _with(project, known.evolve(parts=(*_others(known, self.figures.kind, element), self.figures)))


class ResetPartFigures(BaseCommand, frozen=True):
    """Remove an MTBF/MTTR override: a component type reverts to the defaults, an element to its type's values."""

    kind: PartKind
    element: str | None = None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Reset MTBF/MTTR")

    def apply(self, project: Project) -> Project:
        known = project.reliability
        return _with(project, known.evolve(parts=_others(known, self.kind, self.element)))


class SetAssumption(BaseCommand, frozen=True):
    """Override an assumption about failovers, common-cause failures or patching."""

    assumption: TypedAssumption

    @property
    def merge_key(self) -> MergeKey:
        return ("assumption", self.assumption.kind)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set a reliability assumption")

    def apply(self, project: Project) -> Project:
        known = project.reliability
        others = tuple(other for other in known.assumptions if other.kind is not self.assumption.kind)
        return _with(project, known.evolve(assumptions=(*others, self.assumption)))


class ResetAssumption(BaseCommand, frozen=True):
    """Restore the default value of an assumption."""

    kind: AssumptionKind

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Reset a reliability assumption")

    def apply(self, project: Project) -> Project:
        known = project.reliability
        return _with(
            project,
            known.evolve(assumptions=tuple(other for other in known.assumptions if other.kind is not self.kind)),
        )


def _others(known: TypedReliability, kind: PartKind, element: str | None) -> tuple[TypedFigures, ...]:
    return tuple(figures for figures in known.parts if (figures.kind, figures.element) != (kind, element))


def _with(project: Project, reliability: TypedReliability) -> Project:
    return project if reliability == project.reliability else project.evolve(reliability=reliability)
