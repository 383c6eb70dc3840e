"""The detailed criteria, each a figure of the assessment."""

from collections.abc import Callable, Sequence

from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.base.texts import Message, msg
from designer.comparison import metrics
from designer.comparison.criterion import HEADROOM, Criterion, CriterionValue
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.unknowns import DECIDE_FAILOVER, DECIDE_QUORUM, DECIDE_RESTARTS, UNKNOWN, Unknown
from designer.planning.assumed_sizes import unknown_sentence

ESTIMATED_COST = "estimated-cost"
_CRITERIA: dict[str, tuple[Message | SiteText, str, Callable[[Assessment], CriterionValue]]] = {
    "node-loss": (
        msg("Single-server failure (worst case)"),
        "",
        lambda variant: metrics.worst_outcome(variant.design, variant.singles.of(FailureKind.NODE)),
    ),
    "site-loss": (
        SiteText(msg("Site failure (worst case)"), msg("Rack failure (worst case)")),
        "",
        metrics.site_outcome,
    ),
    "lan-cut": (
        SiteText(msg("Inter-site LAN failure"), msg("Inter-rack LAN failure")),
        "",
        lambda variant: metrics.worst_outcome(variant.design, () if variant.lan_cut is None else (variant.lan_cut,)),
    ),
    "votes-left-after-site-loss": (
        SiteText(msg("Votes left after site failure"), msg("Votes left after rack failure")),
        "",
        lambda variant: metrics.fewest_votes(variant.design, variant.after_site_losses),
    ),
    "memory-after-site-loss": (
        SiteText(msg("Memory needed after site failure"), msg("Memory needed after rack failure")),
        "%",
        lambda variant: metrics.highest_pressure(variant.design, variant.after_site_losses),
    ),
    "not-started-after-site-loss": (
        SiteText(msg("VMs not placed after site failure"), msg("VMs not placed after rack failure")),
        "",
        lambda variant: metrics.without_memory(
            variant.design, None if (loss := variant.tightest_site_loss) is None else loss.effect
        ),
    ),
    "not-started-after-site-and-node": (
        SiteText(msg("VMs off after a site and then a server"), msg("VMs off after a rack and then a server")),
        "",
        lambda variant: metrics.unless_unworkable(variant, metrics.left_off(variant.site_then_node)),
    ),
    HEADROOM: (msg("Memory headroom after worst failure"), "%", metrics.headroom),
    "blackout-s": (
        SiteText(msg("Cross-site live migration blackout"), msg("Cross-rack live migration blackout")),
        "s",
        lambda variant: metrics.unless_unworkable(
            variant, metrics.with_target(metrics.blackout(variant.design), metrics.blackout_target_s(variant.design))
        ),
    ),
    "rto-node-s": (msg("RTO after server failure"), "s", metrics.node_recovery),
    "rto-site-s": (
        SiteText(msg("RTO after site failure"), msg("RTO after rack failure")),
        "s",
        metrics.site_recovery,
    ),
    "minutes-per-year": (
        msg("Annual downtime per VM"),
        "min",
        lambda variant: variant.derived(metrics.downtime_cell),
    ),
    "single-points": (
        msg("Single points of failure"),
        "",
        lambda variant: metrics.single_points(variant.design, variant.reliability),
    ),
    "nodes": (msg("Servers"), "", lambda variant: metrics.node_count(variant.design)),
    "cores": (msg("Cores"), "", metrics.cores),
    "memory-gib": (msg("Installed memory"), "GiB", metrics.memory_gib),
    "licences": (msg("Windows Server licences"), "", lambda variant: metrics.licences(variant.design)),
    "cost": (msg("Cost"), "", lambda variant: metrics.cost(variant.design, variant.prices)),
    "purchase-cost": (
        msg("Purchase price"),
        "",
        lambda variant: metrics.cost(variant.design, variant.prices, "purchase"),
    ),
    "annual-cost": (msg("Cost per year"), "", lambda variant: metrics.cost(variant.design, variant.prices, "yearly")),
    ESTIMATED_COST: (msg("Cost with estimates"), "", metrics.estimated_cost),
}
OTHER_COSTS = frozenset({"purchase-cost", "annual-cost", ESTIMATED_COST})
"""The criteria that give the cost in another way than ``cost``."""
_PRICED = {"cost", *OTHER_COSTS}
OF_TWO_SITES = frozenset({"lan-cut", "blackout-s", *(name for name in _CRITERIA if "-after-site-" in name)})
_HIGHER_IS_BETTER = frozenset({"votes-left-after-site-loss", HEADROOM})
_OF_MEMORY, _OF_CORES = frozenset({Unknown.HOST_MEMORY}), frozenset({Unknown.HOST_CORES})
_DEPENDS_ON = {
    **dict.fromkeys(("node-loss", "rto-node-s", "blackout-s"), DECIDE_RESTARTS),
    **dict.fromkeys(("site-loss", "lan-cut", "rto-site-s", "minutes-per-year", "single-points"), DECIDE_FAILOVER),
    "not-started-after-site-and-node": DECIDE_FAILOVER,
    "votes-left-after-site-loss": DECIDE_QUORUM,
    **dict.fromkeys(("memory-after-site-loss", "not-started-after-site-loss", HEADROOM, "memory-gib"), _OF_MEMORY),
    **dict.fromkeys(("cores", "licences"), _OF_CORES),
}
"""The values without which each criterion has no figure."""


def criteria_of(
    variants: Sequence[Assessment],
    ids: Sequence[str] = tuple(_CRITERIA),
    progress: Callable[[float], None] | None = None,
) -> tuple[Criterion, ...]:
    """Evaluate these criteria, one variant after the other; raises ``KeyError`` for an unknown id."""
    report_progress = progress or (lambda _share: None)
    report_progress(0.0)
    columns = []
    for variant in variants:
        columns.append([_cell(variant, name) if name in _PRICED else variant.derived(_cell, name) for name in ids])
        report_progress(len(columns) / len(variants))
    criteria = []
    for row, name in enumerate(ids):
        title = worded_for(_CRITERIA[name][0], *(variant.design for variant in variants))
        cells = tuple(column[row] for column in columns)
        is_higher_better = name in _HIGHER_IS_BETTER
        criteria.append(Criterion(name, title, _CRITERIA[name][1], "higher" if is_higher_better else "lower", cells))
    return tuple(criteria)


def _cell(variant: Assessment, criterion_id: str) -> CriterionValue:
    if reason := unknown_sentence(variant.design, _DEPENDS_ON.get(criterion_id, ())):
        return CriterionValue(None, reason, display_text=UNKNOWN)
    return _CRITERIA[criterion_id][2](variant)
