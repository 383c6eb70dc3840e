"""Show proposals beside the project's variants, so that the architect can choose which of them to add.

Nothing here changes the project. ``preview_proposals`` searches as ``propose`` does, and judges each result as Compare
would once it is added. ``ProposalPreview.command`` is the edit that adds the chosen ones.

With many VMs that takes long, so each product's cheapest variant is reported as an ``EarlyResult`` as soon as it is
known to meet the targets. It is not ranked yet, and need not be among the proposals in the end.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from copy import replace
from itertools import combinations

from msgspec import Struct

from designer.assessment.assess import Assessment, assess
from designer.assessment.conclusion import every_target, missed_targets_text
from designer.assessment.outcome_words import Judgement
from designer.assessment.requirement_table.table import judged_table
from designer.base.job_map import JobMap
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg
from designer.comparison.improvements.proposed import proposal_advice
from designer.comparison.proposal.first_place import assessed_in
from designer.comparison.proposal.propose import (
    ProposalScope,
    ProposedVariant,
    choose_proposals,
    proposal_command,
    search_products,
)
from designer.comparison.proposal.search import CountSearch
from designer.comparison.proposal.start import counts_of
from designer.comparison.proposal.summary import missing_network_text
from designer.comparison.ranking.order import can_be_ranked, difference_of, first_ranked, ranked, standing
from designer.comparison.summary.quotes import TONES
from designer.costs.lost_prices import LostPrice, lost_prices
from designer.editing.revision.proposals import ReplaceProposals
from designer.editing.revision.revise import revise
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.considered import ConsideredOption
from designer.planning.labels import product_label_of
from designer.planning.platforms import platform_of

# The progress at which each step ends.
_SEARCHED, _CHOSEN, _JUDGED = 0.65, 0.8, 0.9


class EarlyResult(Struct, frozen=True):
    """The texts about a variant that meets the targets, found while the search goes on. See :class:`Candidate`."""

    label: str
    is_new: bool
    storage: Message | str
    hardware: Message
    targets: Message
    conditions: tuple[Message, ...]
    cost: Message | None


class Candidate(Struct, frozen=True):
    """One proposed variant, with what Compare would say about it.

    If it ``is_new``, it can be added, and then takes the place of the ``replaced`` proposal, if any. Otherwise the
    project already has it. ``cost`` is given against the variant that the documents describe today.
    """

    design: Design
    is_new: bool
    replaced: Design | None
    hardware: Message
    targets: Message
    tone: Judgement
    conditions: tuple[Message, ...]
    cost: Message | None
    lost_prices: tuple[LostPrice, ...]


class ProposalPreview(Struct, frozen=True):
    """The proposed variants, best first, and what adding any of them would do to the ranking.

    ``documented`` is the variant that the documents describe before any is added; None if no variant is ranked, as with
    only Today. ``first_by_choice`` gives the variant that would rank first, for each set of new candidates' ids that
    leaves one. The ``caveats`` say why a product could not be tried, and where the costs do not compare. ``advice`` is
    a heading, and the improvements of the best proposal.
    """

    candidates: tuple[Candidate, ...]
    documented: Design | None
    first_by_choice: Mapping[frozenset[str], Design]
    considered: tuple[ConsideredOption, ...]
    caveats: tuple[Message, ...]
    advice: tuple[Message, ...]

    def new_first(self, chosen_ids: Collection[str]) -> Design | None:
        """Return the chosen candidate that would rank first; None if one of the project's variants still would."""
        first = self.first_by_choice.get(frozenset(chosen_ids))
        return first if first is not None and first.id in chosen_ids else None

    def command(self, chosen_ids: Collection[str]) -> ReplaceProposals:
        """Return the edit that adds these candidates, and records the products that lost to a variant that stays."""
        chosen = [candidate for candidate in self.candidates if candidate.is_new and candidate.design.id in chosen_ids]
        added = tuple(candidate.design for candidate in chosen if candidate.replaced is None)
        successors = tuple((candidate.replaced.id, candidate.design) for candidate in chosen if candidate.replaced)
        kept_ids = {candidate.design.id for candidate in self.candidates if not candidate.is_new}
        considered = tuple(option for option in self.considered if option.rival in {*kept_ids, *chosen_ids})
        first = self.first_by_choice.get(frozenset(candidate.design.id for candidate in chosen))
        return ReplaceProposals(added, successors, considered, first.id if first else None)


class _PresentVariants:
    """The project's own variants, with which the proposals are compared. They are judged when first needed."""

    def __init__(self, project: Project, today: str) -> None:
        self._recommended = project.recommended
        # Proposals assume a third site unless the client has ruled it out. Either way, that question is no longer open.
        variants = [replace(assess(design, project, today), awaits_witness=False) for design in project.designs]
        self.rivals = list(filter(can_be_ranked, variants))

    @cached_property
    def documented(self) -> Assessment | None:
        starred = [variant for variant in self.rivals if variant.design.id == self._recommended]
        return first_ranked(starred or self.rivals) if self.rivals else None


def preview_proposals(  # noqa: PLR0913 - the options are keywords
    project: Project,
    shown: str = "",
    *,
    words: DefaultNames = ENGLISH_NAMES,
    progress: Callable[[float], None] = lambda _: None,
    today: str = "",
    map_jobs: JobMap = map,
    on_found: Callable[[EarlyResult], None] = lambda _: None,
) -> ProposalPreview:
    """Search for proposals on the facts of the ``shown`` variant. Raises ``DesignerError`` as ``propose`` does."""
    present = _PresentVariants(project, today)

    def report_if_faultless(search: CountSearch) -> None:
        if standing(search.cheapest).is_faultless:
            on_found(_early_result(search, present.documented))

    searched = search_products(
        project,
        ProposalScope(shown=shown),
        words=words,
        progress=lambda share: progress(share * _SEARCHED),
        today=today,
        map_jobs=map_jobs,
        on_searched=report_if_faultless,
    )
    proposal = choose_proposals(searched)
    progress(_CHOSEN)
    command = proposal_command(proposal)
    with_all = revise(project, command, shown).project

    documented = present.documented
    proposed_by_id = {proposed.design.id: proposed for proposed in proposal if proposed.design}
    variants = {design_id: assessed_in(with_all, proposed) for design_id, proposed in proposed_by_id.items()}
    candidates = [
        _candidate(proposed_by_id[variant.design.id], variant, documented, before=project, after=with_all)
        for variant in ranked(list(variants.values()))
    ]

    first_by_choice = {}
    for chosen in _subsets([candidate for candidate in candidates if candidate.is_new]):
        replaced_ids = {candidate.replaced.id for candidate in chosen if candidate.replaced}
        staying = [variant for variant in present.rivals if variant.design.id not in replaced_ids]
        added = [variants[candidate.design.id] for candidate in chosen]
        if staying or added:
            added_ids = frozenset(variant.design.id for variant in added)
            first_by_choice[added_ids] = first_ranked([*staying, *added]).design
    progress(_JUDGED)

    refusals = [proposed.reason for proposed in proposal if proposed.design is None]
    caveats = tuple(filter(None, (*refusals, missing_network_text(project.designs))))
    advice = proposal_advice(with_all, proposal, words)
    return ProposalPreview(
        tuple(candidates),
        documented.design if documented else None,
        first_by_choice,
        command.also_considered,
        caveats,
        advice,
    )


def _early_result(search: CountSearch, documented: Assessment | None) -> EarlyResult:
    variant = search.cheapest
    design = variant.design
    is_new = not any(design is present for present in search.terms.designs)
    return EarlyResult(
        label=product_label_of(*counts_of(design), search.product, search.terms.words) if is_new else design.label,
        is_new=is_new,
        storage=platform_of(design).product.title,
        hardware=variant.hardware.size_text,
        targets=_targets_text(variant),
        conditions=tuple(variant.vendor_conditions),
        cost=_cost_text(variant, documented, is_new=is_new),
    )


def _candidate(
    proposed: ProposedVariant, variant: Assessment, documented: Assessment | None, *, before: Project, after: Project
) -> Candidate:
    assert proposed.design is not None
    lost = [] if proposed.replaced is None else lost_prices(before, after, proposed.replaced.id, variant.design.id)
    return Candidate(
        design=proposed.design,
        is_new=proposed.is_new,
        replaced=proposed.replaced,
        hardware=variant.hardware.size_text,
        targets=_targets_text(variant),
        tone=TONES[judged_table(variant).status] or Judgement.GOOD,
        conditions=tuple(variant.vendor_conditions),
        cost=_cost_text(variant, documented, is_new=proposed.is_new),
        lost_prices=tuple(lost),
    )


def _cost_text(variant: Assessment, documented: Assessment | None, *, is_new: bool) -> Message | None:
    """Compare the cost with that of the documented variant; None without one, and for that variant itself."""
    if documented is None or (not is_new and variant.design.id == documented.design.id):
        return None
    difference = difference_of(variant, documented)
    return msg("Cost compared with {label}: {difference}", label=documented.design.label, difference=difference.text)


def _targets_text(variant: Assessment) -> Message:
    if variant.missed_targets:
        return msg("Does not meet {targets}", targets=missed_targets_text(variant))
    if variant.errors:
        return msg("Has errors: {titles}", titles=variant.errors)
    return msg("Meets {every_target}", every_target=every_target(variant))


def _subsets(candidates: Sequence[Candidate]) -> Iterator[tuple[Candidate, ...]]:
    for count in range(len(candidates) + 1):
        yield from combinations(candidates, count)
