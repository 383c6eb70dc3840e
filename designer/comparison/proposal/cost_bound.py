"""What a candidate costs at least, worked out without building it.

Its servers, their drives and their Windows licences follow from arithmetic. The other parts are taken from a *base*:
the variant that was built with the fewest nodes. More nodes need no fewer switches and ports than that. They can only
save on storage and circuits: more VMs that are restored from backup stay at one site, or volumes round down.

The built candidate may have a larger part than that, and a larger part may have been quoted for less. So each part
counts at the lowest of its estimate and of the quotations for parts that are no smaller.

A server from the firm's price list counts at its own price: sizing takes a larger one only if that costs no less.
"""

from collections import defaultdict
from collections.abc import Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.texts import as_message
from designer.comparison.proposal.candidates import CountCandidate
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.difference import ESTIMATE_ERROR, TIE_SHARE, varied_with
from designer.costs.estimates import EstimateKind, PriceEstimate, plain_estimate
from designer.costs.licences import least_licences
from designer.costs.parts import array_parts
from designer.costs.pricing import PartCost, Pricing
from designer.costs.rates import rates_of
from designer.costs.specifications import is_windows_licence
from designer.costs.total import TotalCost
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.prices import NO_PRICE, PriceList
from designer.model.product_size import NO_LISTED_SIZES
from designer.model.project_data.currency import RATES_CURRENCY
from designer.model.project_data.part_kinds import server_kind
from designer.model.set_values import is_fixed
from designer.model.tiers import is_from_backup
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.hardware import NodeSize
from designer.planning.extent import main_sites
from designer.planning.sizing.array_need import counted_gib
from designer.planning.sizing.capacity import MATCHED_ARRAYS_PERCENT, with_sized_arrays
from designer.planning.sizing.nodes import with_set_size
from designer.planning.sizing.route_need import least_route_mbit
from designer.planning.storage_plans import Drives

_ROUNDING_SHARE = 0.02
"""The share of the storage's cost that rounding the volumes otherwise can save."""
_LEAST_DRIVES = (1, 1)
"""These keep a server of a pool in its own kind of part. The price of another server ignores them."""


class LeastCost(Struct, frozen=True):
    """The least amount for each kind of part; None stands for lump sums."""

    by_kind: dict[EstimateKind | None, float]

    @property
    def amount(self) -> float:
        return sum(self.by_kind.values())

    def is_clearly_above(self, rival: TotalCost) -> bool:
        """Whether the candidate can neither undercut the rival nor tie with it, even if all their parts differ."""
        rival_amount = rival.amount
        excess = self.amount - rival_amount
        if excess < TIE_SHARE * (self.amount + rival_amount):
            return False
        if excess > ESTIMATE_ERROR * self.amount:  # most candidates end here
            return True
        for varied in set(map(varied_with, EstimateKind)):
            own = sum(amount for kind, amount in self.by_kind.items() if kind in varied)
            theirs = sum(cost.amount for cost in rival.parts if cost.kind in varied)
            if excess < ESTIMATE_ERROR * abs(own - theirs):
                return False
        return True


class CostBound:
    """Bounds the candidates that have the base's kind of storage at each site, and at least its nodes."""

    def __init__(self, base: Assessment) -> None:
        design = self._design = base.design
        total = base.total
        prices = base.prices
        if total.lacks_exchange_rate:
            prices = PriceList(currency=RATES_CURRENCY, years=total.years, rates=prices.rates)
        self._pricing = Pricing(design, prices)
        self._rates = rates_of(prices)
        self._quotations = [self._pricing.cost_of(_one(item.kind)) for item in prices.items]
        self._models = [design.nodes_in(site.id)[-1] for site in main_sites(design)]
        self._known_nodes: dict[tuple[int, NodeSize, Drives], tuple[float, float]] = {}

        windows = [cost for cost in total.parts if is_windows_licence(cost.part.kind)]
        self._licence_amount = min((cost.unit_amount for cost in windows), default=0.0)

        self._others = defaultdict[EstimateKind | None, float](float)
        for cost in self._with_arrays_at_need(total.parts):
            if cost.kind not in {EstimateKind.SERVERS, EstimateKind.WINDOWS}:
                after_saving = cost.unit_amount * (1 - _saving_share(design, cost.part.group))
                self._others[cost.kind] += cost.part.count * min(after_saving, self._least_price(cost.part))

        servers = (cost for cost in total.parts if cost.kind in {EstimateKind.SERVERS, EstimateKind.WINDOWS})
        self.base_amount = sum(self._others.values()) + sum(cost.amount for cost in servers)
        """The bound of the base itself, with the servers that it has."""

    def least_cost(self, candidate: CountCandidate) -> LeastCost:
        by_kind = self._others.copy()
        for site, count in enumerate(candidate.bought):
            if count:
                drives = candidate.drives[site] or _LEAST_DRIVES
                server, licences = self._node_amounts(site, candidate.sizes[site], drives)
                by_kind[EstimateKind.SERVERS] += count * server
                by_kind[EstimateKind.WINDOWS] += count * licences
        return LeastCost(dict(by_kind))

    def rough_amount(self, candidate: CountCandidate) -> float:
        """Extend the bound to fewer nodes than the base has, where it is an estimate on the low side.

        Each node less is taken to save its share of the switches, and a single host its site's array.
        """
        design = self._design
        amount = self.least_cost(candidate).amount
        switches = self._others[EstimateKind.SWITCHES] + self._others[EstimateKind.FABRICS]
        for model, count in zip(self._models, candidate.counts, strict=False):
            dropped = max(len(design.nodes_in(model.site)) - count, 0)
            amount -= switches * dropped / len(design.nodes)
            if dropped and count == 1:
                amount -= self._others[EstimateKind.ARRAYS] / len(self._models)
        return amount

    def _with_arrays_at_need(self, costs: Sequence[PartCost]) -> Sequence[PartCost]:
        """A listed array can be far above the need, and a slightly smaller need may then be met by a cheaper one."""
        if not self._design.listed_sizes.arrays:
            return costs
        at_need = with_sized_arrays(self._design.evolve(listed_sizes=NO_LISTED_SIZES))
        arrays = [self._pricing.cost_of(part) for part in array_parts(at_need) if not part.owned]
        return [*(cost for cost in costs if cost.kind is not EstimateKind.ARRAYS), *arrays]

    def _node_amounts(self, site: int, size: NodeSize, drives: Drives) -> tuple[float, float]:
        """Return the least cost of one of the site's servers, and that of its licences."""
        key = site, size, drives
        if key not in self._known_nodes:
            node = with_set_size(self._models[site], size, None).evolve(drives=drives[0], drive_gib=drives[1])
            server = self._least_price(_one(server_kind(self._design, node)))
            self._known_nodes[key] = server, least_licences(self._design, node) * self._licence_amount
        return self._known_nodes[key]

    def _least_price(self, part: BomItem) -> float:
        """Return the least that one such part, or a larger one, can cost after what other node counts save."""
        years = self._pricing.years
        plain = plain_estimate(part.kind, self._rates, part.protected_vms)
        if plain is None:
            return self._pricing.cost_of(part).unit_amount
        share = 1 - _saving_share(self._design, part.group)
        smallest = PriceEstimate(plain.kind, plain.once * share, plain.yearly * share)
        amounts = [self._least_estimate(part, smallest)]
        for quotation in self._quotations:
            its_plain = plain_estimate(quotation.part.kind, self._rates)
            if its_plain is None or its_plain.kind is not plain.kind:
                continue
            if its_plain.over(years) >= smallest.over(years):
                amounts.append(quotation.unit_amount * share)
        return min(amounts)

    def _least_estimate(self, part: BomItem, smallest: PriceEstimate) -> float:
        """A cell that the bill leaves out stays at 0."""
        listing = self._pricing.price_list.listing_of(part)
        own = self._pricing.estimate(part, NO_PRICE, listing)
        if own is None:
            return 0.0
        if own.kind is EstimateKind.SERVERS and listing.components and listing.components[0].is_priced:
            return min(own.over(self._pricing.years), self._pricing.cost_of(part).unit_amount)
        least = self._pricing.known_prices.least_estimate(part.kind, smallest)
        return min(own.once, least.once) + min(own.yearly, least.yearly) * self._pricing.years


def _one(kind: str) -> BomItem:
    return BomItem(kind, PartGroup.OTHER, as_message(kind), 1)


def _saving_share(design: Design, group: PartGroup) -> float:
    """Return the most that other node counts can save on the design's parts of this group."""
    has_backup_tier = any(is_from_backup(design, vm) for vm in design.vms)
    if group is PartGroup.ARRAYS:  # a VM that stays at one site saves one of its two copies
        # The smaller array may then no longer be enlarged to match its mirror.
        unmatched_share = MATCHED_ARRAYS_PERCENT / 100 if has_backup_tier else 0
        return (_backup_share(design) + unmatched_share) / 2 + _ROUNDING_SHARE
    if group is PartGroup.BACKUP:  # a VM without a disk size counts with a share of its volumes
        return _ROUNDING_SHARE
    if group is PartGroup.LINKS:
        left_share = _least_rate_share(design)
        if has_backup_tier:  # the next lower rate may do
            left_share /= 2
        return 1 - left_share
    return 0.0


def _least_rate_share(design: Design) -> float:
    """Return the least share of their rate that automatic routes keep. Their price falls by less than their rate."""
    rates = [route.rate_mbit for route in site_links(design) if not is_fixed(route, ValueKind.BANDWIDTH)]
    least_mbit = least_route_mbit(design) if rates else None
    return 1.0 if least_mbit is None else min(least_mbit / max(rates), 1.0)


def _backup_share(design: Design) -> float:
    """Return the share of the disks that belongs to VMs which are restored from backup, and still have two copies."""
    disks = {vm.id: counted_gib(design, vm) for vm in design.vms}
    mirrored = {lun.id for lun in design.luns if len(lun.copies) > 1}
    copied = [vm for vm in design.vms if mirrored.intersection(vm.luns) and is_from_backup(design, vm)]
    copied_gib = sum(disks[vm.id] for vm in copied)
    return copied_gib / max(sum(disks.values()), 1)
