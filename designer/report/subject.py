"""The variant that a document is about, and whether the document recommends it.

A document recommends the starred variant. While none has the star, the window asks for a document that only describes
the open variant, and a command drafts a recommendation of the one that ranks first.
"""

from collections.abc import Callable, Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment, assess
from designer.base.errors import ReportFailed
from designer.base.texts import Message, msg
from designer.comparison.compare import Ranking, rank
from designer.comparison.ranking.order import can_be_ranked, ranked
from designer.comparison.requirements import is_least_costly
from designer.editing.requirements.out_of_date import out_of_date_designs
from designer.model.design import Design
from designer.model.project import Project
from designer.persistence.clock import local_date
from designer.report.described_variant import DescribedVariant
from designer.report.issued import unedited_version
from designer.report.ticked_scenarios import NONE_TICKED, TickedScenarios, ticked_scenarios


class DocumentSubject(Struct, frozen=True):
    """The ``design`` that is described, among the document's ``variants``."""

    project: Project
    design: Design
    variants: tuple[Assessment, ...]
    comparison: Ranking | None
    out_of_date: tuple[Design, ...] = ()
    scenarios: TickedScenarios = NONE_TICKED
    today: Assessment | None = None
    """The cluster that the client has, even if the document is about one other variant alone."""
    is_only_described: bool = False
    """Whether the caller named the design while none has the star, so that the ranking did not select it."""

    @property
    def assessment(self) -> Assessment:
        return next(variant for variant in self.variants if variant.design.id == self.design.id)

    @property
    def is_alone(self) -> bool:
        """Whether the document leaves out the project's other variants."""
        return len(self.variants) < len(self.project.designs)

    @property
    def is_recommended(self) -> bool:
        """Whether the document may say "we recommend". The only planned variant needs no star for that."""
        if self.project.awaits_choice:
            return not self.is_only_described
        return self.design.id == (self.project.recommended or self.project.planned_designs[0].id)


def find_subject(
    project: Project,
    about: str | DescribedVariant | None = None,
    progress: Callable[[float], None] | None = None,
    *,
    with_comparison: bool,
    known: Sequence[Assessment] = (),
    today: str = "",
) -> DocumentSubject:
    """Assess all designs, or only one if ``about`` is its id.

    ``progress`` receives the share of a comparison that is done.
    A ``known`` assessment saves that work if its design, reliability figures and prices are the project's.
    Waivers count on the document's date, or else ``today``.
    Raises :class:`ReportFailed` for a project without designs and ``UnknownElement`` for an unknown design.
    """
    design_id = about if isinstance(about, str) else None
    designs = project.designs if design_id is None else (project.design(design_id),)
    if not designs:
        raise ReportFailed("report-empty", msg("The project has no design to document. Add one first."))
    day = waiver_day(project, today)
    variants = tuple(_known_or_fresh(assess(design, project, day), known) for design in designs)
    comparison = rank(project, variants, progress) if with_comparison else None
    design = project.planned_designs[0] if design_id is None else designs[0]
    if len(designs) > 1 and project.recommended is not None:
        design = project.design(project.recommended)
    elif isinstance(about, DescribedVariant):
        design = project.design(about.id)
    elif len(designs) > 1:
        design = _first(project, variants, comparison) or design
    out_of_date = out_of_date_designs(project, design_id)
    others = tuple(assess(other, project, day) for other in project.designs if other not in designs)
    scenarios = ticked_scenarios(project, design, (*variants, *others))
    record = next((variant for variant in (*variants, *others) if variant.design.is_today), None)
    is_only_described = project.awaits_choice and about is not None
    return DocumentSubject(project, design, variants, comparison, out_of_date, scenarios, record, is_only_described)


def documented_design(project: Project) -> Design:
    """Return the variant that the document describes, and so the runbook builds."""
    return find_subject(project, project.recommended, with_comparison=False, today=local_date()).design


def draft_date(project: Project) -> str:
    """Return the date that is entered for the document, unless it is left over from an issued version."""
    date = project.document.date
    for baseline in project.kept_baselines:
        is_own_version = baseline.issued and baseline.belongs_to(project.designs, project.document.customer)
        if is_own_version and date <= baseline.date:
            return ""
    return date


def waiver_day(project: Project, today: str) -> str:
    """Return the day on which the document judges whether a waiver has expired. An issued version keeps its own."""
    if (version := unedited_version(project)) and version.date:
        return version.date
    return draft_date(project) or today or project.document.date


def first_ranked_design(variants: Sequence[Assessment]) -> Design | None:
    """Rank the variants that have VMs, without the rest of a comparison; None if there is no such variant."""
    built = [variant for variant in variants if can_be_ranked(variant)]
    return ranked(built)[0].design if built else None


def first_ranked_id(project: Project, designs: Sequence[Design]) -> str | None:
    """Return the id of the first among these of the project's designs; None if none can be ranked."""
    day = waiver_day(project, local_date())
    first = first_ranked_design([assess(design, project, day) for design in designs])
    return None if first is None else first.id


def missing_reason_notice(subject: DocumentSubject) -> Message | None:
    """Say that the summary compares several variants, and has neither the architect's reason nor the default one."""
    planned = [variant for variant in subject.variants if not variant.design.is_today]
    if len(planned) < 2 or not subject.is_recommended or subject.project.recommendation_reason.strip():
        return None
    if is_least_costly(subject.assessment, subject.variants):
        return None
    return msg("The summary gives no reason for recommending {label}.", label=subject.design.label)


def _known_or_fresh(fresh: Assessment, known: Sequence[Assessment]) -> Assessment:
    for variant in known:
        if variant == fresh and variant.expired_waivers == fresh.expired_waivers:
            return variant
    return fresh


def _first(project: Project, variants: Sequence[Assessment], comparison: Ranking | None) -> Design | None:
    if comparison is None:
        return first_ranked_design(variants)
    return None if comparison.recommendation is None else project.design(comparison.recommendation.design)
