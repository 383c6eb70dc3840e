"""Which of a design's targets are only the program's defaults."""

from designer.assessment.targets import TargetCheck
from designer.editing.requirements import table
from designer.editing.requirements.fact import ClientFact
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.requirements import FactOrigin, Tier
from designer.planning.sizing.distance import stated_distance_km

_FACT_BY_TARGET: dict[tuple[str, FailureCase | None], ClientFact] = {
    ("restart-on-site", FailureCase.COMPONENT): table.RESTART_ON_SITE,
    ("automatic-recovery", FailureCase.COMPONENT): table.AUTOMATIC_RECOVERY,
    ("automatic-recovery", FailureCase.SITE): table.AUTOMATIC_SITE_RECOVERY,
    ("recovery", FailureCase.SITE): table.COVERS_SITE_LOSS,
    ("headroom", None): table.HEADROOM,
    ("vcpu-ratio", None): table.VCPU_RATIO,
}
"""The targets that a project has without anybody stating them."""
_SITE_TARGETS = (table.AUTOMATIC_SITE_RECOVERY, table.SITE_RTO, table.SITE_RPO)


def assumed_fact_id(design: Design, check: TargetCheck) -> str | None:
    """Return the id of the fact behind a target, unless somebody has stated or confirmed it."""
    tier = design.cluster.requirements.tier_by_name.get(check.tier or "")
    if has_own_targets(tier, check.case):
        return None
    fact = _FACT_BY_TARGET.get((check.id, check.case))
    if fact is None or fact.origin(design) is FactOrigin.STATED:
        return None
    if fact is table.COVERS_SITE_LOSS and _wants_second_site(design):
        return None
    return fact.id


def is_automatic_recovery_assumed(design: Design, tier: Tier | None, case: FailureCase) -> bool:
    """Whether the tier must recover automatically in this case only because that is the default."""
    if has_own_targets(tier, case) or not design.cluster.recovery_targets(case).is_automatic:
        return False
    return _FACT_BY_TARGET["automatic-recovery", case].origin(design) is FactOrigin.DEFAULT


def has_own_targets(tier: Tier | None, case: FailureCase | None) -> bool:
    """Whether the tier states its own targets for this case. Otherwise it has those of the design."""
    if tier is None:
        return False
    if case is FailureCase.SITE:
        return tier.site is not None or tier.from_backup
    return tier.component is not None


def _wants_second_site(design: Design) -> bool:
    """Whether the client evidently wants two sites, having stated their distance or a target for a lost site."""
    has_site_target = any(target.origin(design) is FactOrigin.STATED for target in _SITE_TARGETS)
    return has_site_target or stated_distance_km(design) is not None
