"""Find the smallest change of witness and votes that gives automatic failover after a site failure.

Candidates are tested with the failure evaluator rather than with a majority rule of thumb.
"""

from collections.abc import Callable, Iterator
from copy import replace
from operator import is_

from msgspec import Struct

from designer.analysis.renaming import ElementNames
from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.assess import Assessment
from designer.assessment.effects import lan_cut
from designer.assessment.missing_vote import voting_sites
from designer.base.errors import DesignerError
from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import Shape, shape_of, with_quorum, witness_place
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.evaluation.verdict import apply_instant, first_verdicts

_MOST_REMOVED_VOTES = 4
"""Most votes to remove; more is unrealistic, and each adds a design to evaluate."""
_ACCEPTABLE = AUTOMATIC | {Outcome.N}


class FailoverAdvice(Struct, frozen=True):
    """The smallest change that gives automatic failover for either site.

    ``silent`` names the nodes that lose their vote. ``adds_witness`` means that a file share witness at a third site is
    needed, ``starts_race`` that a LAN failure newly causes a race for the witness.
    """

    shape: Shape
    silent: ElementNames
    adds_witness: bool
    starts_race: bool

    @property
    def change(self) -> Message:
        if self.adds_witness and self.silent:
            return msg_n(
                "Site failover would be automatic with a file share witness at a third site and the vote of {nodes} "
                "removed; neither change alone is enough.",
                "Site failover would be automatic with a file share witness at a third site and the votes of {nodes} "
                "removed; neither change alone is enough.",
                len(self.silent),
                nodes=self.silent,
            )
        if self.adds_witness:
            return msg("Site failover would be automatic with a file share witness at a third site.")
        return msg_n(
            "Site failover would be automatic with the vote of {nodes} removed.",
            "Site failover would be automatic with the votes of {nodes} removed.",
            len(self.silent),
            nodes=self.silent,
        )

    @property
    def sentence(self) -> Message:
        """The change and its trade-off."""
        race = msg("Trade-off: if only the inter-site LAN fails, both sites race for the witness.")
        return sentences(self.change, race if self.starts_race else None)


@memoize(same=is_)
def failover_advice(design: Design) -> FailoverAdvice | None:
    """Return the smallest change; None if failover is already automatic or no witness and votes would help."""
    sites = voting_sites(design)
    if len(sites) < 2 or _without_failover(verdicts_of(design), sites) is None:
        return None
    try:
        present = shape_of(design)
    except DesignerError:
        return None
    in_vain: set[WitnessPlace] = set()
    for shape in _changes(present):
        if shape.witness in in_vain:
            continue
        changed = with_quorum(design, shape)
        verdict = _without_failover(first_verdicts(changed), sites)
        if verdict is None:
            silent = tuple(node.name for node in changed.nodes if node.votes == 0 and design.node(node.id).votes)
            races = _races(changed) and not _races(design)
            return FailoverAdvice(shape, silent, shape.witness is not witness_place(design), races)
        if verdict.quorum.winners and len(verdict.quorum.standings) == 1:
            in_vain.add(shape.witness)  # all survivors have quorum, so other votes would change nothing
    return None


def vote_trade_off(variant: Assessment) -> Message | None:
    """Say what a stretched cluster gives up because some nodes have no vote; None if it gives up nothing."""
    return variant.derived(_vote_trade_off)


def _vote_trade_off(variant: Assessment) -> Message | None:
    """Compare a cut of the LAN with the same cut while every node has a vote."""
    design = variant.design
    silent = [node.id for node in design.nodes if not node.votes]
    if not silent or len(voting_sites(design)) < 2:
        return None
    all_voting = design.evolve(nodes=tuple(node.evolve(votes=1) for node in design.nodes))
    cut, usual_cut = variant.lan_cut, lan_cut(all_voting)
    if cut is None or usual_cut is None:
        return None
    nodes = named(design, silent)
    if cut.is_race and not usual_cut.is_race:
        return msg_n(
            "Because {nodes} has no vote, the sites race for the witness if only the LAN between them fails, and the "
            "VMs at the losing site are interrupted.",
            "Because {nodes} have no vote, the sites race for the witness if only the LAN between them fails, and the "
            "VMs at the losing site are interrupted.",
            len(silent),
            nodes=nodes,
        )
    if cut.stopped_count > usual_cut.stopped_count:
        return msg_n(
            "Because {nodes} has no vote, a failure of the LAN between the sites interrupts more VMs.",
            "Because {nodes} have no vote, a failure of the LAN between the sites interrupts more VMs.",
            len(silent),
            nodes=nodes,
        )
    return None


def _without_failover(verdict_of: Callable[[Instant], Verdict], sites: tuple[str, ...]) -> Verdict | None:
    """Return the verdict of the first site whose failure has no automatic failover, or None."""
    verdicts = (verdict_of((Loss(LossKind.SITE, site),)) for site in sites)
    return next((verdict for verdict in verdicts if verdict.outcome not in _ACCEPTABLE), None)


def _races(design: Design) -> bool:
    cut = tuple(Loss(LossKind.LINK, link.id) for link in design.network_links)
    _, quorum = apply_instant(design, at_start(design), cut)
    return bool(cut) and quorum.is_race


def _changes(present: Shape) -> Iterator[Shape]:
    """Yield candidates, smallest change first; a witness is tried before removing a vote.

    Votes are removed only at the site that has more, since the opposite cannot help.
    """
    voting = present.primary - present.silent_primary, present.secondary - present.silent_secondary
    at_primary = voting[0] >= voting[1]
    places = (present.witness, WitnessPlace.THIRD) if present.witness is not WitnessPlace.THIRD else (present.witness,)
    candidates = [
        (more + int(place is not present.witness), int(place is present.witness), more, place)
        for place in places
        for more in range(min(_MOST_REMOVED_VOTES, max(voting) - 1) + 1)
        if more or place is not present.witness
    ]
    for _, _, more, place in sorted(candidates, key=lambda candidate: candidate[:3]):
        yield replace(
            present,
            witness=place,
            silent_primary=present.silent_primary + (more if at_primary else 0),
            silent_secondary=present.silent_secondary + (0 if at_primary else more),
        )
