"""Whether a document is the latest version or a draft of the next, and what it says of the versions before it."""

from typing import TYPE_CHECKING

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg
from designer.costs.total import comparable_prices, total_of
from designer.model.design import Design
from designer.model.products import products_of
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline, IssuedDocument, PrintedBudget, PrintedCost
from designer.model.project_data.register import DocumentDetails, DocumentStatus
from designer.report.issued import history, next_version, unedited_version_about
from designer.report.stated_cost import stated_budget
from designer.report.subject import DocumentSubject, draft_date
from designer.report.versions.issued_content import ContentOptions
from designer.report.versions.results import differing_results

if TYPE_CHECKING:
    from designer.report.evidence import Evidence


def current_version(subject: DocumentSubject, options: ContentOptions | None = None) -> Baseline | None:
    """Return the version that the document is; None for a draft.

    It is a draft if its variants or its results are not the issued ones, or if its ``options`` change its content.
    """
    latest = unedited_version_about(subject.project, subject.design.id if subject.is_alone else None)
    if latest is None or latest.issued is None or latest.issued.design != subject.design.id:
        return None
    if options is not None and not options.give_content_of(latest.issued, subject.project.document):
        return None
    is_same = recounted_cost(latest.issued, subject.assessment) == (latest.issued.cost, latest.issued.budget)
    is_same = is_same and not differing_results(latest.issued, subject.assessment)
    return latest if is_same and printed_estimates(subject.project) == latest.issued.estimates else None


def recounted_cost(issued: IssuedDocument, assessment: Assessment) -> tuple[PrintedCost | None, PrintedBudget | None]:
    """Return today's cost, and the budget if the version has one."""
    with_budget = issued.budget is not None
    return printed_cost(assessment, with_rest=not with_budget), printed_budget(assessment, with_budget=with_budget)


def subject_of(evidence: Evidence) -> DocumentSubject:
    variants = tuple(variant.assessment for variant in evidence.designs)
    return DocumentSubject(
        evidence.project, evidence.chosen.design, variants, None, is_only_described=not evidence.is_recommended
    )


def earlier_versions(subject: DocumentSubject) -> tuple[Baseline, ...]:
    """Return the versions and baselines that precede the document, oldest first."""
    versions = history(subject.project)
    current = current_version(subject)
    return versions[: versions.index(current)] if current else versions


def earlier_design(baseline: Baseline, design: Design) -> Design:
    """Return the variant that was issued. A plain baseline names none: take the same one, or else its first."""
    key = baseline.issued.design if baseline.issued else design.id
    return next((old for old in baseline.designs if old.id == key), baseline.designs[0])


def is_other_variant(before: Design, after: Design) -> bool:
    """A variant that was rebuilt and has another label counts too, such as a 2+2 that became 3+3."""
    is_rebuilt = len(before.nodes) != len(after.nodes) or products_of(before) != products_of(after)
    return before.id != after.id or (is_rebuilt and before.label != after.label)


def changed_recommendation(evidence: Evidence) -> Message | None:
    """Say that the previous issued version recommended another variant; None if it did not."""
    subject = subject_of(evidence)
    issued = [version for version in earlier_versions(subject) if version.issued]
    before = issued[-1].issued_design if issued else None
    if before is None or not is_other_variant(before, subject.design) or not evidence.is_recommended:
        return None
    return msg(
        "The recommendation has changed: version {version} recommended “{old}”.",
        version=issued[-1].name,
        old=before.label,
    )


def printed_details(project: Project, version: Baseline | None) -> DocumentDetails:
    """Return the details with the number, status and date of this version, or else of a draft of the next."""
    details = project.document
    if version is not None:
        return details.evolve(status=DocumentStatus.FINAL, date=version.date)
    if details.status is DocumentStatus.FINAL:
        details = details.evolve(status=DocumentStatus.FOR_REVIEW)
    if not any(baseline.issued for baseline in project.kept_baselines):
        return details
    return details.evolve(version=next_version(project), date=draft_date(project))


def printed_budget(assessment: Assessment, *, with_budget: bool) -> PrintedBudget | None:
    budget = stated_budget(assessment, with_budget=with_budget)
    if budget is None:
        return None
    low, high = budget.total.limits
    return PrintedBudget(currency=budget.currency, years=budget.years, low=low, high=high)


def printed_estimates(project: Project) -> tuple[int, ...]:
    """Return the variants' totals if a budget or a comparison prints something of them; otherwise none."""
    if len(project.designs) == 1 and not project.document.indicative_budget:
        return ()
    prices = comparable_prices(project)
    return tuple(round(total_of(design, prices).amount) for design in project.designs)


def printed_cost(assessment: Assessment, *, with_rest: bool) -> PrintedCost | None:
    """``with_rest`` keeps the estimated rest of a nearly complete bill, in whose place a budget may be printed."""
    if (cost := assessment.cost) is None:
        return None
    once, yearly, total = (round(amount, 2) for amount in (cost.purchase, cost.yearly, cost.total))
    return PrintedCost(
        currency=cost.currency,
        years=cost.years,
        once=once,
        yearly=yearly,
        total=total,
        is_complete=cost.is_complete,
        estimated_rest=cost.estimated_rest if with_rest else None,
    )
