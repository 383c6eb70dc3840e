"""Show proposals beside the project's variants, so that the architect can choose which of them to add.

Nothing here changes the project. ``preview_proposals`` searches as ``propose`` does, and judges each result as Compare
would once it is added. ``ProposalPreview.command`` is the edit that adds the chosen ones.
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
from designer.base.texts import Message, msg
from designer.comparison.improvements.proposed import proposal_advice
from designer.comparison.proposal.first_place import assessed_in
from designer.comparison.proposal.propose import (
    MANY_VMS,
    ProposalScope,
    ProposedVariant,
    choose_proposals,
    proposal_command,
    search_products,
)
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

_SEARCH_SHARE = 0.9
"""The part of the progress that the search takes."""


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

    ``documented`` is the variant that the documents describe before any is added. ``first_by_choice`` gives the variant
    that would rank first, for each set of new candidates' ids. The ``caveats`` say why a product could not be tried,
    and where the costs do not compare. ``advice`` is a heading, and the improvements of the best proposal.
    """

    candidates: tuple[Candidate, ...]
    documented: Design
    first_by_choice: Mapping[frozenset[str], Design]
    considered: tuple[ConsideredOption, ...]
    caveats: tuple[Message, ...]
    advice: tuple[Message, ...]

    def new_first(self, chosen_ids: Collection[str]) -> Design | None:
        """Return the chosen candidate that would rank first; None if one of the project's variants still would."""
        first = self.first_by_choice[frozenset(chosen_ids)]
        return first if first.id in chosen_ids else None

    def command(self, chosen_ids: Collection[str]) -> ReplaceProposals:
        """Return the edit that adds these candidates, and records the products that lost to a variant that stays."""
        chosen = [candidate for candidate in self.candidates if candidate.is_new and candidate.design.id in chosen_ids]
        added = tuple(candidate.design for candidate in chosen if candidate.replaced is None)
        successors = tuple((candidate.replaced.id, candidate.design) for candidate in chosen if candidate.replaced)
        kept_ids = {candidate.design.id for candidate in self.candidates if not candidate.is_new}
        considered = tuple(option for option in self.considered if option.rival in {*kept_ids, *chosen_ids})
        first = self.first_by_choice[frozenset(candidate.design.id for candidate in chosen)]
        return ReplaceProposals(added, successors, considered, first.id)


def preview_proposals(
    project: Project,
    shown: str = "",
    *,
    words: DefaultNames = ENGLISH_NAMES,
    progress: Callable[[float], None] = lambda _: None,
    today: str = "",
    map_jobs: JobMap = map,
) -> ProposalPreview:
    """Search for proposals on the facts of the ``shown`` variant. Raises ``DesignerError`` as ``propose`` does."""
    searched = search_products(
        project,
        ProposalScope(shown=shown),
        words=words,
        progress=lambda share: progress(share * _SEARCH_SHARE),
        today=today,
        map_jobs=map_jobs,
    )
    # The project's own variants can be judged elsewhere while the proposals are chosen.
    is_large = len(searched.designs[0].vms) >= MANY_VMS
    # Proposals assume a third site unless the client has ruled it out. Either way, that question is no longer open.
    present = [replace(assess(design, project, today), awaits_witness=False) for design in project.designs]
    judged = (map_jobs if is_large else map)(_with_standing, list(filter(can_be_ranked, present)))
    proposal = choose_proposals(searched)
    command = proposal_command(proposal)
    with_all = revise(project, command, shown).project

    rivals = list(judged)
    starred = [variant for variant in rivals if variant.design.id == project.recommended]
    documented = first_ranked(starred or rivals)

    proposed_by_id = {proposed.design.id: proposed for proposed in proposal if proposed.design}
    variants = {design_id: assessed_in(with_all, proposed) for design_id, proposed in proposed_by_id.items()}
    candidates = [
        _candidate(proposed_by_id[variant.design.id], variant, documented, before=project, after=with_all)
        for variant in ranked(list(variants.values()))
    ]

    first_by_choice = {}
    for chosen in _subsets([candidate for candidate in candidates if candidate.is_new]):
        replaced_ids = {candidate.replaced.id for candidate in chosen if candidate.replaced}
        staying = [variant for variant in rivals if variant.design.id not in replaced_ids]
        added = [variants[candidate.design.id] for candidate in chosen]
        first_by_choice[frozenset(variant.design.id for variant in added)] = first_ranked([*staying, *added]).design

    refusals = [proposed.reason for proposed in proposal if proposed.design is None]
    caveats = tuple(filter(None, (*refusals, missing_network_text(project.designs))))
    advice = proposal_advice(with_all, proposal, words)
    return ProposalPreview(
        tuple(candidates), documented.design, first_by_choice, command.also_considered, caveats, advice
    )


def _with_standing(variant: Assessment) -> Assessment:
    """Return a copy of the assessment in which all that its standing needs is computed.

    It is a copy because a job of a ``JobMap`` must not change its input.
    """
    judged = replace(variant)
    standing(judged)
    return judged


def _candidate(
    proposed: ProposedVariant, variant: Assessment, documented: Assessment, *, before: Project, after: Project
) -> Candidate:
    assert proposed.design is not None
    cost = None
    if proposed.is_new or variant.design.id != documented.design.id:
        difference = difference_of(variant, documented)
        cost = msg(
            "Cost compared with {label}: {difference}", label=documented.design.label, difference=difference.text
        )
    lost = [] if proposed.replaced is None else lost_prices(before, after, proposed.replaced.id, variant.design.id)
    return Candidate(
        design=proposed.design,
        is_new=proposed.is_new,
        replaced=proposed.replaced,
        hardware=variant.hardware.size_text,
        targets=_targets_text(variant),
        tone=TONES[judged_table(variant).status] or Judgement.GOOD,
        conditions=tuple(variant.vendor_conditions),
        cost=cost,
        lost_prices=tuple(lost),
    )


def _targets_text(variant: Assessment) -> Message:
    if variant.missed_targets:
        return msg("Does not meet {targets}", targets=missed_targets_text(variant))
    if variant.errors:
        return msg("Has errors: {titles}", titles=variant.errors)
    return msg("Meets {every_target}", every_target=every_target(variant))


def _subsets(candidates: Sequence[Candidate]) -> Iterator[tuple[Candidate, ...]]:
    for count in range(len(candidates) + 1):
        yield from combinations(candidates, count)
