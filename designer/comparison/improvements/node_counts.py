"""Candidates with other node counts, built as Add variants builds them.

Node counts never change by themselves. Growth can make the servers of a 2+2 so large that 3+3 is clearly cheaper.
Building a design is slow, so the cost of each count is estimated by arithmetic, and only the lowest few are built.
"""

from collections.abc import Callable, Iterable, Iterator
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.memory_left import Fit
from designer.assessment.recovery import Means
from designer.base.errors import DesignerError
from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.comparison.improvements.candidate import ChangedDesign
from designer.comparison.proposal.candidates import CountCandidate, candidates_of_any_size, count_candidates
from designer.comparison.proposal.cost_bound import CostBound
from designer.comparison.proposal.search import has_listed_servers, is_quotable, single_hosts
from designer.comparison.proposal.start import counts_of, product_of
from designer.comparison.ranking.measures import NOTICEABLE_VM_PERCENT, memory_fit
from designer.editing.requirements.out_of_date import can_be_sized
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.project import Project
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.hardware import GIB
from designer.planning.extent import node_counts
from designer.planning.labels import label_beside
from designer.planning.reshape import Shape, witness_after
from designer.planning.sizing.nodes import size_of
from designer.planning.variants import variant_of

_MOST_BUILT = 3
"""Of node counts that are alike, only so many are built."""


def can_change_node_counts(design: Design) -> bool:
    return product_of(design) is not None and can_be_sized(design) and all(node_counts(design))


class OtherNodeCounts:
    """Builds the ``base`` on node counts that the project does not have on its storage product.

    ``step`` is called before each design is built.
    """

    def __init__(self, base: Assessment, project: Project, words: DefaultNames, step: Callable[[], None]) -> None:
        product = product_of(base.design)
        assert product is not None
        self._base = base
        self._product = product
        self._project = project
        self._words = words
        self._step = step
        self._counts = counts_of(base.design)
        self._present = {counts_of(design) for design in project.designs if product_of(design) == product}
        self._usual = count_candidates(base.design, product)
        self._bound = CostBound(base)

    def usual(self, limit: float) -> Iterator[ChangedDesign]:
        """Yield node counts that Propose would consider, and that may cost less than the limit."""
        # The estimate is far too low where a site has a single host, so those counts must not crowd out the others.
        for alike in group_by(self._usual, single_hosts).values():
            yield from self._lowest(alike, limit, self._base.design)

    def unusual(self, limit: float) -> Iterator[ChangedDesign]:
        """Yield nearby node counts on servers that Propose avoids: very large ones, or another size at each site."""
        design = self._base.design
        unequal = design.evolve(cluster=design.cluster.evolve(same_servers=False))
        near = candidates_of_any_size(design, self._product, self._is_near)
        for alike in group_by(near, single_hosts).values():
            for candidate in self._lowest(alike, limit, unequal):
                yield replace(candidate, caveat=_servers_text(candidate.design))

    def larger(self, limit: float) -> Iterator[ChangedDesign]:
        """Yield node counts with more nodes at the smaller site, which is the one that fares worst."""
        larger = []
        for count in self._usual:
            has_no_fewer = all(new >= old for new, old in zip(count.counts, self._counts, strict=True))
            if has_no_fewer and min(filter(None, count.counts)) > min(filter(None, self._counts)):
                larger.append(count)
        if not _suffers_from_few_nodes(self._base):
            # Only a time can improve. It must fall by a quarter to be noticed, which takes a third more nodes.
            larger = [count for count in larger if 3 * sum(count.counts) >= 4 * sum(self._counts)]
            larger = sorted(larger, key=self._estimate)[:1]
        return self._lowest(larger, limit, self._base.design)

    def _lowest(self, counts: Iterable[CountCandidate], limit: float, start: Design) -> Iterator[ChangedDesign]:
        """Build the new counts with the lowest estimates below the limit."""
        new = (count for count in counts if count.counts not in self._present and _fits_set_sizes(count, start))
        hopeful = [count for count in new if self._estimate(count) < limit]
        for count in sorted(hopeful, key=self._estimate)[:_MOST_BUILT]:
            self._step()
            if design := self._built(count, start):
                yield ChangedDesign(self._base, design, (msg("another server count"),))

    def _estimate(self, count: CountCandidate) -> float:
        """Return the count's lower bound, raised by as much as the base costs above its own."""
        return self._bound.rough_amount(count) + self._base.total.amount - self._bound.base_amount

    def _is_near(self, counts: tuple[int, int]) -> bool:
        """Whether each site's count differs from that of the base by at most two nodes, or by a third."""
        return all(abs(new - old) <= max(2, old // 3) for new, old in zip(counts, self._counts, strict=True))

    def _built(self, count: CountCandidate, start: Design) -> Design | None:
        """Return None for a design that cannot be built or quoted."""
        shape = Shape(*count.counts)
        try:
            design = variant_of(start, replace(shape, witness=witness_after(start, shape)), words=self._words)
        except DesignerError:
            return None
        # What the price list excludes is named under Also considered.
        leaves_list = start.listed_sizes.servers and has_listed_servers(start) and not has_listed_servers(design)
        if leaves_list or not is_quotable(count, design):
            return None
        # It keeps the costs that were entered for the base, so that any saving comes from the nodes.
        cluster = design.cluster.evolve(costs=start.cluster.costs)
        return design.evolve(cluster=cluster, label=label_beside(design, self._project.designs, self._words))


def _fits_set_sizes(count: CountCandidate, design: Design) -> bool:
    """Whether the servers that it needs are no larger than those whose size is set, and would therefore stay."""
    for node in design.nodes:
        lacks_memory = is_fixed(node, ValueKind.MEMORY) and node.memory_mib < count.size.memory_mib
        lacks_cores = is_fixed(node, ValueKind.CPU) and size_of(node).cores < count.size.cores
        if not node.owned and (lacks_memory or lacks_cores):
            return False
    return True


def _suffers_from_few_nodes(variant: Assessment) -> bool:
    """Whether more nodes could give a failure a better kind of outcome."""
    failed_node = variant.singles.worst_case(FailureKind.NODE)
    if (failed_node and failed_node.response > Means.ON_SITE) or memory_fit(variant) is not Fit.ENOUGH:
        return True
    two_failures = variant.site_then_node
    off_count = two_failures.protected_off_count if two_failures else 0
    return 100 * off_count >= NOTICEABLE_VM_PERCENT * len(variant.design.vms)


def _servers_text(design: Design) -> Message | None:
    sizes = {size_of(node) for node in design.nodes if not node.owned}
    if not sizes:
        return None
    cores = max(size.cores for size in sizes)
    memory_mib = max(size.memory_mib for size in sizes)
    largest = msg("{cores} cores and {memory}\u00a0GiB", cores=cores, memory=memory_mib // GIB)
    if len(sizes) > 1:
        return msg("It would need servers of different sizes, with up to {size}.", size=largest)
    return msg("It would need servers with {size}.", size=largest)
