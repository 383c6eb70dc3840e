"""Search for improvements: decide which changes are tried on which variant, and order the results.

This is advice for the architect. No document asks for it, and Compare searches last.
"""

from collections.abc import Callable, Iterable, Sequence

from designer.assessment.assess import Assessment, assess
from designer.assessment.effects import FailureKind
from designer.assessment.shortages import PART_BY_TARGET
from designer.base.grouping import group_by
from designer.base.memoize import passing_owners
from designer.base.texts import Message
from designer.comparison.improvements.candidate import ChangedDesign
from designer.comparison.improvements.improvement import Improvement
from designer.comparison.improvements.judge import MOST_EXTRA_SHARE, Gain, achieves
from designer.comparison.improvements.node_counts import OtherNodeCounts, can_change_node_counts
from designer.comparison.improvements.set_values import RELEASED_TOGETHER, with_automatic_values
from designer.comparison.improvements.settings import with_other_quorum, with_other_settings
from designer.comparison.improvements.wording import worded
from designer.comparison.proposal.start import agreeing_designs, product_of, sizable_designs
from designer.comparison.ranking.order import can_be_ranked, is_clearly_cheaper, ranked, standing
from designer.costs.difference import TIE_SHARE
from designer.editing.quick_fixes.capacity import SizedPart
from designer.editing.requirements.out_of_date import out_of_date_designs
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.project import Project
from designer.model.unknowns import has_unknown_failover

_TO_RANK_FIRST = (Gain.MEETS_TARGETS, Gain.LOWER_COST)


def find_improvements(
    project: Project,
    variants: Sequence[Assessment],
    words: DefaultNames = ENGLISH_NAMES,
    step: Callable[[], None] = lambda: None,
) -> tuple[Improvement, ...]:
    """Return the improvements of these variants of the project, the best first.

    ``step`` is called between the long parts, and may raise to cancel.
    """
    known = [variant for variant in variants if can_be_ranked(variant) and not has_unknown_failover(variant.design)]
    if not known:
        return ()
    search = _Search(project, known, words, step)
    search.try_other_settings()
    search.try_automatic_recovery()
    if search.has_found(Gain.MEETS_TARGETS):  # a saving can wait until the variant is mended
        return search.best_first()

    # Beside sizes that are out of date, anything that is sized anew could win, for a reason that no text would name.
    out_of_date_ids = {design.id for design in out_of_date_designs(project, None)}
    if not any(variant.design.id in out_of_date_ids for variant in known):
        search.try_automatic_values()
        search.try_cheaper_node_counts()
    return search.best_first()


def improvements_of_proposal(project: Project, proposal: Assessment, words: DefaultNames) -> tuple[Improvement, ...]:
    """Return the improvements of a variant that Propose has just found, the best first.

    It has no set values and the best of the usual node counts, so the search looks further than it does for Compare.
    """
    search = _Search(project, [proposal], words, lambda: None)
    search.try_other_settings()
    search.try_automatic_recovery()
    search.try_further_node_counts()
    return search.best_first()


def cheaper_node_counts(project: Project, words: DefaultNames = ENGLISH_NAMES, today: str = "") -> dict[str, Message]:
    """Say where another node count undercuts the best variant of a storage product, by that variant's id."""
    texts: dict[str, Message] = {}
    for on_product in group_by(sizable_designs(project, shown=""), product_of).values():
        variants = [assess(design, project, today) for design in agreeing_designs(on_product)]
        search = _Search(project, variants, words, lambda: None)
        search.try_cheaper_node_counts()
        texts |= {improvement.based_on: improvement.text for improvement in search.best_first()}
    return texts


class _Search:
    """Each ``try_`` method offers series of candidates to the judge, and keeps at most one of each series."""

    def __init__(
        self, project: Project, variants: Sequence[Assessment], words: DefaultNames, step: Callable[[], None]
    ) -> None:
        self._project = project
        self._words = words
        self._step = step
        self._order = ranked(variants)
        self._first = self._order[0]
        self._chosen = next((variant for variant in variants if variant.design.id == project.recommended), self._first)
        self._found: list[tuple[Gain, Improvement]] = []

    def has_found(self, gain: Gain) -> bool:
        return any(its_gain is gain for its_gain, _ in self._found)

    def best_first(self) -> tuple[Improvement, ...]:
        """Order the improvements by their gain, and those with the same gain as Compare would rank them."""
        ordered = []
        for gain in Gain:
            by_identity = {id(found.assessment): found for its_gain, found in self._found if its_gain is gain}
            order = ranked([found.assessment for found in by_identity.values()])
            ordered += [by_identity[id(assessment)] for assessment in order]
        return tuple(ordered)

    def try_other_settings(self) -> None:
        """Mend the variants that miss a target. Any but the chosen one must then rank first."""
        for base in self._order:
            if not base.missed_targets or base.idle_count:
                continue
            if base is self._chosen:
                self._keep_first(with_other_settings(base), [Gain.MEETS_TARGETS], rivals=())
            # No other setting makes a variant cheaper, so it cannot catch up with a clearly cheaper one.
            elif not (standing(self._first).is_faultless and is_clearly_cheaper(self._first, base)):
                self._keep_first(with_other_settings(base), [Gain.MEETS_TARGETS], self._order)

    def try_automatic_recovery(self) -> None:
        """Let the chosen variant recover from a lost site automatically, unless a sound variant offers that already."""
        if self._chosen.awaits_witness:  # Compare asks about that, for all variants at once
            return
        offered = [*self._order, *(found.assessment for _, found in self._found)]
        sound = [variant for variant in offered if variant.meets_targets]
        if not any(map(_recovers_automatically, [self._chosen, *sound])):
            self._keep_first(with_other_quorum(self._chosen), [Gain.AUTOMATIC_RECOVERY], rivals=())

    def try_automatic_values(self) -> None:
        """Find a variant that loses only because of values that were set."""
        losers = self._order[1:]
        for kinds in RELEASED_TOGETHER:
            self._step()
            candidates = list(filter(None, (with_automatic_values(variant, kinds) for variant in losers)))
            if not candidates:
                continue
            # To be fair, they must also beat the first variant with the same values automatic.
            rivals = list(self._order)
            if first_released := with_automatic_values(self._first, kinds):
                rivals.append(first_released.assess())
            if self._keep_first(_cheapest_first(candidates), _TO_RANK_FIRST, rivals):
                return

    def try_cheaper_node_counts(self) -> None:
        """Try each product's best variant, unless it is behind for another reason than its cost or its size."""
        bases = []
        for variant in self._order:
            is_hopeful = standing(variant) == standing(self._first) or _is_too_small(variant)
            if is_hopeful and can_change_node_counts(variant.design):
                bases.append(variant)
        for base, *_ in group_by(bases, lambda variant: product_of(variant.design)).values():
            candidates = self._other_counts(base).usual(self._first.total.amount)
            self._keep_first(_cheapest_first(candidates), _TO_RANK_FIRST, self._order)

    def try_further_node_counts(self) -> None:
        """Try the first variant on unusual servers, and with more nodes. This is too slow for every comparison."""
        if not can_change_node_counts(self._first.design):
            return
        counts = self._other_counts(self._first)
        total = self._first.total.amount
        self._keep_first(_cheapest_first(counts.unusual(total * (1 - TIE_SHARE))), [Gain.LOWER_COST], self._order)
        self._keep_first(counts.larger(total * (1 + MOST_EXTRA_SHARE)), [Gain.BETTER_OUTCOME], rivals=())

    def _other_counts(self, base: Assessment) -> OtherNodeCounts:
        return OtherNodeCounts(base, self._project, self._words, self._step)

    def _keep_first(
        self, candidates: Iterable[ChangedDesign], gains: Sequence[Gain], rivals: Sequence[Assessment]
    ) -> bool:
        """Keep the first candidate that has one of the gains and ranks before the rivals. Return whether any does."""
        for candidate in candidates:
            self._step()
            # The verdicts on each VM are large, and are not needed once the candidate is judged.
            with passing_owners():
                changed = candidate.assess()
                gain = next((gain for gain in gains if achieves(gain, changed, candidate.base, rivals)), None)
                if gain is not None:
                    reference = self._first if rivals else candidate.base
                    self._found.append((gain, worded(candidate, changed, gain, reference)))
                    return True
        return False


def _cheapest_first(candidates: Iterable[ChangedDesign]) -> list[ChangedDesign]:
    return sorted(candidates, key=lambda candidate: candidate.assess().total.amount)


def _recovers_automatically(variant: Assessment) -> bool:
    return all(effect.is_automatic for effect in variant.singles.of(FailureKind.SITE))


def _is_too_small(variant: Assessment) -> bool:
    """Whether it misses targets, and only those that more memory or more cores would meet."""
    missed_parts = {PART_BY_TARGET.get(check.id) for check in variant.missed_targets}
    return bool(missed_parts) and missed_parts <= {SizedPart.MEMORY, SizedPart.CPU}
