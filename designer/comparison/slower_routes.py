"""What the advised least rate of the routes costs, where the calculated load needs far less.

Twelve VMs need about 300 Mbit/s for replication and live migration, but get two routes of 10 Gbit/s, because their own
traffic is not modelled. That margin can be a third of the total. Whether it is worth its rent is for the architect and
the client to decide, so Compare and the high-level design name the rate that would carry the load, and the saving.
"""

from designer.assessment.assess import Assessment
from designer.assessment.latency_limits import migration_check
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.base.units import rate_text
from designer.comparison.ranking.order import difference_of
from designer.costs.difference import CostDifference
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.sizing.links import ethernet_speeds, sufficient_route_mbit, with_set_rate
from designer.replica.links import site_links

SLOWER_ROUTES_TITLE = msg("Slower routes would cost less")
_NOTABLE_PERCENT = 10


@record
class SlowerRoutes:
    """``difference`` is what the variant ``label`` would cost less with routes of ``sufficient_mbit``."""

    label: str
    advised_mbit: int
    sufficient_mbit: int
    difference: CostDifference

    @property
    def advice(self) -> Message:
        """For Compare."""
        return msg(
            "The routes of {label} have {advised}, which we advise for the VMs' own traffic and a quick resync. Storage"
            " and live migration need only {sufficient}, at which it would cost {difference}. A rate that is typed on a"
            " route replaces the advised one.",
            label=self.label,
            advised=rate_text(self.advised_mbit),
            sufficient=rate_text(self.sufficient_mbit),
            difference=self.difference.text,
        )

    @property
    def saving(self) -> Message:
        """For the document, after the advice to leave room for the VMs' own traffic."""
        return msg(
            "If that traffic is low, {rate} would do, and the variant would cost {difference}.",
            rate=rate_text(self.sufficient_mbit),
            difference=self.difference.text,
        )


def slower_routes(variant: Assessment) -> SlowerRoutes | None:
    """None unless automatic routes of a lower rate would save a notable share of the total, and migrate as well."""
    design = variant.design
    routes = site_links(design)
    sufficient_mbit = sufficient_route_mbit(design)
    if sufficient_mbit is None or any(is_fixed(route, ValueKind.BANDWIDTH) for route in routes):
        return None
    advised_mbit = min(route.rate_mbit for route in routes)

    for rate_mbit in ethernet_speeds(design):
        if not sufficient_mbit <= rate_mbit < advised_mbit:
            continue
        slower_design = with_set_rate(design, [route.id for route in routes], rate_mbit)
        slower = Assessment(slower_design, variant.reliability, variant.prices, today=variant.today)
        difference = difference_of(slower, variant)
        if -difference.percent < _NOTABLE_PERCENT:
            break
        # The sum knows only the size of the memory. A busy VM may change it faster than the slower route copies it.
        if migration_check(design)(slower_design):
            return SlowerRoutes(design.label, advised_mbit, rate_mbit, difference)
    return None
