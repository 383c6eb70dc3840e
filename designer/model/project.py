"""The project: the root value that is saved, undone, compared and printed."""

from typing import Self

from pydantic import Field, model_validator

from designer.base.errors import IntegrityBroken, UnknownElement
from designer.base.frozen import Frozen
from designer.base.ids import IdText, check_unique, replace_by_id
from designer.base.texts import msg
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.project_data.baseline import Baseline
from designer.model.project_data.considered import ConsideredOption
from designer.model.project_data.estate import EstateSummary
from designer.model.project_data.register import DocumentDetails, RegisterEntry
from designer.model.project_data.reliability import TypedReliability
from designer.model.scenario import Scenario


class Project(Frozen):
    """A project file: designs (variants) of one cluster, scenarios, registers and document details.

    ``shows`` describes what a bundled sample demonstrates. ``reliability`` holds the user's MTTF and MTTR values,
    shared by all designs to keep them comparable, as are ``prices``. ``estate`` summarises the latest import.
    ``recommended`` is the design that has the star, and ``recommendation_reason`` the architect's reason for it.
    Raises :class:`IntegrityBroken` for duplicate ids or a reference to an unknown design.
    """

    title: str = Field(default="", max_length=200)
    shows: str = Field(default="", max_length=2000)
    designs: tuple[Design, ...] = Field(default=(), fail_fast=True)
    recommended: IdText | None = None
    recommendation_reason: str = Field(default="", max_length=4000)
    scenarios: tuple[Scenario, ...] = Field(default=(), fail_fast=True)
    registers: tuple[RegisterEntry, ...] = Field(default=(), fail_fast=True)
    document: DocumentDetails = DocumentDetails()
    reliability: TypedReliability = TypedReliability()
    prices: PriceList = PriceList()
    kept_baselines: tuple[Baseline, ...] = Field(default=(), fail_fast=True)
    estate: EstateSummary | None = None
    also_considered: tuple[ConsideredOption, ...] = Field(default=(), max_length=100)
    """What the last proposal did not add. Show only the ``current_options`` of these."""

    @model_validator(mode="after")
    def _check_integrity(self) -> Self:
        for members in (self.designs, self.scenarios, self.registers, self.kept_baselines):
            check_unique(member.id for member in members)
        known = {design.id for design in self.designs}
        named = [self.recommended, *(scenario.design for scenario in self.scenarios)]
        for design_id in named:
            if design_id is not None and design_id not in known:
                raise IntegrityBroken("design-unknown", msg("The project has no design “{id}”.", id=design_id))
        return self

    def evolve(self, **changes: object) -> Self:
        """Return a changed copy whose baselines take no new design for a deleted one with the same id.

        To put back the very same designs, pass ``kept_baselines`` too.
        """
        project = super().evolve(**changes)
        if not self.kept_baselines or "kept_baselines" in changes:
            return project
        if not (new_ids := {it.id for it in project.designs} - {it.id for it in self.designs}):
            return project
        baselines = (it.after_adding(new_ids, to_empty=not self.designs) for it in self.kept_baselines)
        return project.evolve(kept_baselines=tuple(baselines))

    def design(self, design_id: str) -> Design:
        """Return the design with this id; raises :class:`UnknownElement`, listing the known ids."""
        for design in self.designs:
            if design.id == design_id:
                return design
        known = tuple(design.id for design in self.designs)
        raise UnknownElement(
            "design-unknown",
            msg("The project has no design “{id}”; it has {known}.", id=design_id, known=known)
            if known
            else msg("The project has no design “{id}”; it has no designs yet.", id=design_id),
            subjects=(design_id,),
        )

    def baseline(self, baseline_id: str) -> Baseline:
        """The baseline with this id; raises :class:`UnknownElement`."""
        for baseline in self.kept_baselines:
            if baseline.id == baseline_id:
                return baseline
        raise UnknownElement(
            "baseline-unknown", msg("The project has no baseline “{id}”.", id=baseline_id), subjects=(baseline_id,)
        )

    @property
    def presented_ids(self) -> tuple[str, ...]:
        """The ids of the recommended design, and then of those that were issued, the latest first."""
        ids = [self.recommended] if self.recommended else []
        for baseline in reversed(self.kept_baselines):
            issued_id = baseline.issued.design if baseline.issued else None
            ids += [design.id for design in self.designs if design.id == issued_id and baseline.holds_earlier(design)]
        return tuple(dict.fromkeys(ids))

    @property
    def today(self) -> Design | None:
        """The record of the cluster that the client has, if one variant is marked so."""
        return next((design for design in self.designs if design.is_today), None)

    @property
    def planned_designs(self) -> tuple[Design, ...]:
        """The variants for which requirements are stated: all but Today, unless that is the only one."""
        return tuple(design for design in self.designs if not design.is_today) or self.designs

    @property
    def awaits_choice(self) -> bool:
        """Whether there are several variants to choose from, and none has the star."""
        return self.recommended is None and len(self.planned_designs) > 1

    @property
    def compared_designs(self) -> tuple[Design, ...]:
        """The variants in the order of a comparison's columns, which Today leads."""
        return tuple(sorted(self.designs, key=lambda design: not design.is_today))

    def main_design(self) -> Design | None:
        """The recommended design, else the first of the planned ones, else None."""
        if self.recommended is not None:
            return self.design(self.recommended)
        return self.planned_designs[0] if self.designs else None

    def with_design(self, design: Design) -> Project:
        """A project in which ``design`` replaces the one with its id."""
        return self.evolve(designs=replace_by_id(self.designs, design))


def new_project(name: str, wording: DefaultNames, designs: tuple[Design, ...] = (), customer: str = "") -> Project:
    """Start a project whose document has the default title, because ``name`` is a working name such as ``2+2``."""
    document = DocumentDetails(title=wording.document_title, customer=customer)
    return Project(title=name[:200], designs=designs, document=document)
