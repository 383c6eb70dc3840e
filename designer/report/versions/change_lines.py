"""The changes since the latest version: the recommendation, the rows of before and after, and further sentences."""

from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import misses_no_target
from designer.assessment.witness_question import is_witness_undecided
from designer.assets.translations import all_default_names
from designer.base.texts import Message, msg, msg_n
from designer.editing.requirements.primary_site import are_reversed, both_sites, building_name
from designer.editing.requirements.site_swap import with_swapped_sites
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline, IssuedDocument
from designer.model.site import Site
from designer.report.issued import history, is_as_issued
from designer.report.subject import DocumentSubject
from designer.report.versions.change_rows import ChangeGroup, cells_of, change_row, in_group
from designer.report.versions.changed_design import design_changes, minor_changes
from designer.report.versions.changed_products import product_changes
from designer.report.versions.changed_requirements import requirement_changes
from designer.report.versions.changed_results import result_lines
from designer.report.versions.history import earlier_design, is_other_variant


def change_lines(subject: DocumentSubject) -> tuple[Message, ...]:
    """Return a line for each decision; none without an earlier version, or if nothing that it keeps has changed."""
    if not (earlier := history(subject.project)):
        return ()
    after, issued = subject.design, earlier[-1].issued
    before = earlier_design(earlier[-1], after)
    stated, primary_site = _with_present_primary_site(before, earlier[-1], subject)
    opening = list(_variant(subject, before, issued))
    products = () if issued is None else product_changes(before, issued.prices, after, subject.project.prices)
    requested = [*primary_site, *requirement_changes(stated, after, subject.project.designs)]
    designed = [*design_changes(before, after, stated), *products, *_withdrawn(earlier[-1], subject.project)]
    lines = in_group(ChangeGroup.REQUIREMENTS, requested) + in_group(ChangeGroup.DESIGN, designed)
    if not opening and not lines:
        lines += minor_changes(before, after)
    lines += in_group(ChangeGroup.RESULTS, result_lines(earlier[-1], subject))
    lines += _fallen_short(earlier[-1], subject)
    rows = [line for line in lines if cells_of(line)]
    remarks = [line for line in lines if not cells_of(line)]
    lines = [*opening, *rows, *remarks]
    if not lines and issued is not None and not is_as_issued(subject.project, issued):
        return (msg("Texts or other details were revised; the design, its main results and its cost are the same."),)
    return tuple(lines)


def _with_present_primary_site(
    before: Design, baseline: Baseline, subject: DocumentSubject
) -> tuple[Design, tuple[Message, ...]]:
    """Report a swap, and repeat it in the earlier design, so that the names are no further change."""
    old, new = both_sites(before, baseline.designs), both_sites(subject.design, subject.project.designs)
    if old is None or new is None or not are_reversed(old, new):
        return before, ()
    line = change_row(msg("Primary site"), _building(old[0]), _building(new[0]))
    return with_swapped_sites(before, baseline.designs, all_default_names()), (line,)


def _building(site: Site) -> Message | str:
    return building_name(site) or msg("the other site")


def _withdrawn(baseline: Baseline, project: Project) -> Iterator[Message]:
    kept = {design.id for design in project.designs if baseline.holds_earlier(design)}
    labels = tuple(msg("“{title}”", title=design.label) for design in baseline.designs if design.id not in kept)
    if labels:
        yield msg_n(
            "The variant {labels} was withdrawn.", "The variants {labels} were withdrawn.", len(labels), labels=labels
        )


def _fallen_short(version: Baseline, subject: DocumentSubject) -> Iterator[Message]:
    """Name the other variants that met every target in the issued version, and now miss one."""
    if (issued := version.issued) is None:
        return
    earlier = {design.id: design for design in version.designs if version.holds_earlier(design)}
    labels = []
    for variant in subject.variants:
        design = variant.design
        if design.id == subject.design.id or design.id not in earlier or design.is_today or misses_no_target(variant):
            continue
        then = Assessment(
            earlier[design.id],
            issued.reliability,
            issued.prices,
            today=version.date,
            awaits_witness=is_witness_undecided(version.designs),
        )
        if misses_no_target(then):
            labels.append(msg("“{title}”", title=design.label))
    if labels:
        yield msg_n(
            "The variant {labels} no longer meets every target.",
            "The variants {labels} no longer meet every target.",
            len(labels),
            labels=tuple(labels),
        )


def _variant(subject: DocumentSubject, before: Design, issued: IssuedDocument | None) -> Iterator[Message]:
    after = subject.design
    has_changed = is_other_variant(before, after) if issued else before.id != after.id
    if not has_changed:
        return
    if issued is None:
        yield msg("“{new}” is a new variant, compared here with “{old}”.", old=before.label, new=after.label)
    elif subject.is_recommended:
        yield msg("The recommendation is now “{new}” instead of “{old}”.", old=before.label, new=after.label)
    else:
        yield msg("This document describes “{new}” instead of “{old}”.", old=before.label, new=after.label)
