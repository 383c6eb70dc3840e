"""Suggest what never changes by itself: a value that was set, or a node count (docs/compare.md#suggestions).

Say the VMs of a 2+1 were dragged onto its lone standby, so that it loses to a 2+2. With automatic placement it would
rank first, and that is the suggestion. Or growth has made the servers of a 2+2 so large that 3+3 is clearly cheaper.

This is advice for the architect, so no document asks for it, and Compare does so last. Costs are compared before
anything is assessed, which rules out most candidates quickly.
"""

from collections.abc import Callable, Collection, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.grouping import group_by
from designer.base.memoize import passing_owners
from designer.base.texts import Message, as_message, msg, msg_in
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.cheaper_counts import cheaper_count, is_too_small
from designer.comparison.proposal.start import product_of
from designer.comparison.ranking.order import (
    can_be_ranked,
    difference_of,
    first_ranked,
    is_clearly_cheaper,
    ranked,
    standing,
)
from designer.comparison.suggestion import Suggestion
from designer.comparison.unmarked_services import unmarked_at_both_sites
from designer.editing.commands.reshape import AddDerivedDesign
from designer.editing.requirements.out_of_date import brought_up_to_date, can_be_sized, out_of_date_designs
from designer.editing.support.naming import free_id
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.set_values import PLACEMENT, SIZES, automatic_values, with_automatic
from designer.model.value_kind import ValueKind
from designer.planning.carried_layout import carried_layout
from designer.planning.kept_values import changed_values
from designer.planning.labels import label_beside

_CHANGES = {
    ValueKind.MEMORY: msg_in("variant with", "automatic memory"),
    ValueKind.CPU: msg_in("variant with", "automatic cores"),
    ValueKind.DRIVES: msg_in("variant with", "automatic drives"),
    ValueKind.VOLUME_SIZE: msg_in("variant with", "automatic volume sizes"),
    ValueKind.BANDWIDTH: msg_in("variant with", "automatic bandwidth"),
    ValueKind.INTERVAL: msg_in("variant with", "an automatic replication interval"),
    **dict.fromkeys(PLACEMENT, msg_in("variant with", "automatic VM placement")),
}


class _Release(Struct, frozen=True):
    """The variant ``base`` once its set values are automatic. ``changes`` names those that then differ."""

    base: Assessment
    assessment: Assessment
    changes: tuple[Message, ...]


def with_saving[Ranked: (Ranking, Comparison)](
    project: Project, ranking: Ranked, words: DefaultNames = ENGLISH_NAMES
) -> Ranked:
    """Give a ranking without a suggestion one of these, if there is any."""
    return search_saving(project, ranking, words, lambda: None, earlier=())[0]


def search_saving[Ranked: (Ranking, Comparison)](
    project: Project, ranking: Ranked, words: DefaultNames, step: Callable[[], None], *, earlier: Sequence[Assessment]
) -> tuple[Ranked, Sequence[Assessment]]:
    """Also return the candidates. Passed as ``earlier``, they spare the next search their failures.

    ``step`` is called between the long parts.
    """
    if ranking.suggestion is not None or ranking.recommendation is None:
        return ranking, earlier
    # Beside stale sizes, anything that is generated could win, for a reason that the suggestion would not name.
    out_of_date = {design.id for design in out_of_date_designs(project, None)}
    if any(variant.design.id in out_of_date for variant in ranking.assessments):
        return ranking, earlier
    assessor = Assessor(project, ranking.assessments[0].today, earlier)
    order = ranked([variant for variant in ranking.assessments if can_be_ranked(variant)])
    with passing_owners():
        suggestion = _without_set_values(assessor, order, step) or _on_other_counts(assessor, order, words, step)
    return replace(ranking, suggestion=suggestion), assessor.assessed or earlier


def _without_set_values(assessor: Assessor, order: Sequence[Assessment], step: Callable[[], None]) -> Suggestion | None:
    """Release the placement, the sizes, both, and the interval. To be fair, the winner's are released too."""
    first, *losers = order
    for kinds in (PLACEMENT, SIZES, (*PLACEMENT, *SIZES), (ValueKind.INTERVAL,)):
        step()
        releases = list(filter(None, (_released(assessor, variant, kinds) for variant in losers)))
        if not releases:
            continue
        of_first = _released(assessor, first, kinds)
        winners = [first] if of_first is None else [first, of_first.assessment]
        hopeful = [release for release in releases if _could_beat(release, winners)]
        if not hopeful:
            continue
        best = first_ranked([*winners, *losers, *(release.assessment for release in hopeful)])
        for release in hopeful:
            if release.assessment is best:
                return _release_suggestion(release)
    return None


def _released(assessor: Assessor, variant: Assessment, kinds: Collection[ValueKind]) -> _Release | None:
    """None if no set value of these kinds would change. An array's entered capacity is a quoted one, and stays."""
    design = assessor.project.design(variant.design.id)
    # Automatic placement would replicate a VM whose partner runs at the standby. Compare offers the mark instead.
    if ValueKind.SECOND_COPY in kinds and replicated_vms(design) and unmarked_at_both_sites(design):
        return None
    released = with_automatic(design, kinds).evolve(arrays=design.arrays)
    if released == design or not can_be_sized(design):
        return None
    generated = brought_up_to_date(released)
    changed = changed_values(released, generated).difference(automatic_values(design))
    if not changed:
        return None
    changed_kinds = {kind for _, kind in changed}
    changes = dict.fromkeys(text for kind, text in _CHANGES.items() if kind in changed_kinds)
    assessment = _assess_as_added(assessor, _as_new(assessor.project, design, generated))
    return _Release(variant, assessment, tuple(changes))


def _assess_as_added(assessor: Assessor, design: Design) -> Assessment:
    added = AddDerivedDesign(design, design.label).apply(assessor.project)
    return assessor.assess(added.designs[-1].evolve(id=design.id, label=design.label), added.prices)


def _could_beat(release: _Release, winners: Sequence[Assessment]) -> bool:
    """Judge by the cost alone."""
    if not standing(winners[0]).is_faultless:
        return True
    return not any(is_clearly_cheaper(winner, release.assessment) for winner in winners)


def _release_suggestion(release: _Release) -> Suggestion:
    base = release.base.design
    change = release.changes[0] if len(release.changes) == 1 else msg_in("variant with", "automatic values")
    label = msg("{label} with {change}", label=base.label, change=change)
    sentence = msg(
        "{label} loses only because of values that were set. It would rank first with {changes}.",
        label=base.label,
        changes=release.changes,
    )
    return Suggestion(base.id, label, release.changes, sentence, release.assessment, msg("A set value decides"))


def _on_other_counts(
    assessor: Assessor, order: Sequence[Assessment], words: DefaultNames, step: Callable[[], None]
) -> Suggestion | None:
    """Try each product's best variant, unless it is behind for another reason than its cost or its size."""
    project = assessor.project
    first = order[0]
    sizable = [variant for variant in order if can_be_sized(variant.design)]
    hopeful = [variant for variant in sizable if standing(variant) == standing(first) or is_too_small(variant)]
    suggestion = None
    for variant, *_ in group_by(hopeful, lambda variant: product_of(variant.design)).values():
        rival = first if suggestion is None else suggestion.assessment
        cheaper = cheaper_count(assessor, variant, rival, words, step=step)
        if cheaper is not None and first_ranked([*order, cheaper]) is cheaper:
            label = label_beside(cheaper.design, project.designs, words)
            design = _as_new(project, variant.design, cheaper.design.evolve(label=label))
            suggestion = _count_suggestion(variant, cheaper.carried_over(design, cheaper.prices), first)
    return suggestion


def _count_suggestion(base: Assessment, cheaper: Assessment, first: Assessment) -> Suggestion:
    label = as_message(cheaper.design.label)
    sentence = msg(
        "{label} would rank first. Compared with {first}, it would cost {difference}.",
        label=label,
        first=first.design.label,
        difference=difference_of(cheaper, first).text,
    )
    changes = (msg("another node count"),)
    return Suggestion(base.design.id, label, changes, sentence, cheaper, msg("Another node count is cheaper"))


def _as_new(project: Project, base: Design, design: Design) -> Design:
    """Make the design a variant of its own, arranged like its base."""
    design_id = free_id(design.id, {other.id for other in project.designs})
    return design.evolve(id=design_id, description="", is_proposal=False, layout=carried_layout(base, design))
