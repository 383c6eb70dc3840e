"""Branch and bound over the node counts of one product: arithmetic bounds them, few are built, fewer are assessed."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from operator import le

from designer.assessment.assess import Assessment
from designer.comparison.by_architecture import contender_of
from designer.comparison.proposal.candidates import CountCandidate, Outlay, count_candidates
from designer.comparison.ranking.order import is_too_far, ranked, standing
from designer.costs.quotations import with_kept_quotations
from designer.editing.commands.reshape import AddDerivedDesign
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.storage.product import StorageProduct
from designer.planning.advice import usual_witness_of
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.extent import oldest_era
from designer.planning.generate import generate
from designer.planning.reshape import Shape, reshape, witness_place
from designer.planning.sizing.nodes import size_of
from designer.planning.storage_choice import StorageChoice


def sound_shape(design: Design, product: StorageProduct, primary: int, secondary: int) -> Shape:
    """Return the shape with its votes and its usual witness; one in the cloud stays there."""
    voters = contender_of(product).voters(primary, secondary)
    witness = usual_witness_of(Blueprint(*voters, era=oldest_era(design), storage=StorageChoice(product)))
    if witness is not WitnessPlace.NONE and witness_place(design) is WitnessPlace.CLOUD:
        witness = WitnessPlace.CLOUD
    return Shape(primary, secondary, witness, primary - voters[0], secondary - voters[1], product.id)


class CountSearch:
    """Reshapes ``start``, a design on this product, with the project's prices. A given ``witness`` is kept."""

    def __init__(
        self,
        project: Project,
        start: Design,
        product: StorageProduct,
        *,
        words: DefaultNames,
        witness: WitnessPlace | None,
    ) -> None:
        self._project, self._start, self._product, self._words, self._witness = project, start, product, words, witness
        self._waiting = count_candidates(start, product)
        self._built: dict[CountCandidate, Assessment] = {}
        self._quoted = {size_of(node) for design in project.designs for node in design.nodes}

    def best(self, own: Sequence[Assessment], step: Callable[[], None]) -> Assessment:
        """Stop at the first that more nodes would not improve; the project's ``own`` variants win a tie.

        ``step`` is called between the long parts.
        """
        roomiest = max(self._waiting, key=lambda candidate: candidate.counts)
        while True:
            variant = self._take_cheapest(step) or self._variant(roomiest)
            step()
            rivals = [it for it in own if _cheapest((it, variant)) is it]
            if sound := [it for it in rivals if not any(standing(it))]:
                return ranked(sound)[0]
            if _is_final(variant) or standing(variant) <= standing(self._variant(roomiest)):
                return ranked([it for it in rivals if standing(it) <= standing(variant)] or [variant])[0]

    def _take_cheapest(self, step: Callable[[], None]) -> Assessment | None:
        front: list[CountCandidate] = []
        for candidate in self._waiting:
            if not any(self._rules_out(rival, candidate) for rival in front):
                step()
                if not _strands_vms(self._variant(candidate).design):
                    front.append(candidate)
        if not front:
            return None
        variant = _cheapest([self._built[candidate] for candidate in front])
        self._waiting = [candidate for candidate in self._waiting if self._built.get(candidate) is not variant]
        return variant

    def _rules_out(self, rival: CountCandidate, candidate: CountCandidate) -> bool:
        """With prices, more licences can pay for fewer servers, or for servers that have a price of their own."""
        built = self._built[rival]
        is_quoted = any(a != b and b in self._quoted for a, b in zip(rival.sizes, candidate.sizes, strict=True))
        may_pay = built.cost is not None and (is_quoted or not all(map(le, rival.counts, candidate.counts)))
        return _outlay(built) <= candidate.outlay and not may_pay

    def _variant(self, candidate: CountCandidate) -> Assessment:
        if candidate not in self._built:
            project, shape = self._project, sound_shape(self._start, self._product, *candidate.counts)
            design = generate(reshape(self._start, replace(shape, witness=self._witness or shape.witness), self._words))
            added = with_kept_quotations(project, AddDerivedDesign(design, design.label).apply(project))
            priced = added.designs[-1].evolve(label=design.label)
            self._built[candidate] = Assessment(priced, project.reliability, added.prices)
        return self._built[candidate]


def _cheapest(variants: Sequence[Assessment]) -> Assessment:
    """Return the one that the ranking finds least costly, without assessing any; of equals, the first."""
    return min(variants, key=lambda variant: variant.total.amount)


def _outlay(variant: Assessment) -> Outlay:
    return Outlay(variant.hardware.licences, variant.hardware.memory_mib, variant.hardware.nodes)


def _strands_vms(design: Design) -> bool:
    """Whether VMs that are to restart at their site have no second node there."""
    alone = (node for node in design.nodes if len(design.nodes_in(node.site)) == 1)
    return design.cluster.targets.restart_on_site and any(design.vms_on(node.id) for node in alone)


def _is_final(variant: Assessment) -> bool:
    """No nodes are bought to shorten the outages of an architecture that misses a target anyway."""
    is_beyond, missed = contender_of(variant.design).is_beyond_nodes, variant.missed_targets
    excused = {"rto", "availability"} if any(map(is_beyond, missed)) else set()
    is_settled = all(is_beyond(check) or check.id in excused for check in missed)
    return is_too_far(variant) or (is_settled and not variant.idle_count and not variant.errors)
