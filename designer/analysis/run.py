"""The rule registry and the cached runner that checks a design and applies waivers."""

from collections.abc import Iterator
from copy import replace

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.finding import Finding
from designer.analysis.joined_findings import is_of_whole_design, joined_findings
from designer.analysis.rule import Rule
from designer.analysis.rules import (
    active_active,
    addressing,
    backup,
    backup_tiers,
    cabling,
    cluster,
    groups,
    growth,
    guests,
    health,
    host_network,
    hosts,
    hyper_v_replica,
    links,
    membership,
    memory,
    migration,
    names,
    network,
    pairs,
    products,
    quorum,
    resiliency,
    roles,
    services,
    settings,
    single_failures,
    site_affinity,
    site_pool,
    storage_network,
    storage_pool,
    storage_ports,
    storage_replica,
    write_load,
)
from designer.analysis.shared_causes import merged_findings
from designer.analysis.unjudged_rules import unjudged_rules
from designer.base.memoize import memoize
from designer.model.design import Design
from designer.model.health import as_healthy, with_all_up
from designer.model.note import SUPPORT_RULE, Waiver

_FAMILIES = ("ST", "SD", "HR", "CL", "QU", "ME", "MG", "NE", "SF", "BK")
RULES: tuple[Rule, ...] = tuple(
    sorted(
        (
            *products.RULES,
            *pairs.RULES,
            *links.RULES,
            *write_load.RULES,
            *storage_replica.RULES,
            *storage_pool.RULES,
            *site_pool.RULES,
            *active_active.RULES,
            *hyper_v_replica.RULES,
            *settings.RULES,
            *cluster.RULES,
            *groups.RULES,
            *services.RULES,
            *names.RULES,
            *resiliency.RULES,
            *roles.RULES,
            *quorum.RULES,
            *membership.RULES,
            *memory.RULES,
            *growth.RULES,
            *site_affinity.RULES,
            *guests.RULES,
            *hosts.RULES,
            *migration.RULES,
            *network.RULES,
            *addressing.RULES,
            *cabling.RULES,
            *host_network.RULES,
            *storage_network.RULES,
            *storage_ports.RULES,
            *single_failures.RULES,
            *backup_tiers.RULES,
            *backup.RULES,
            *health.RULES,
        ),
        key=lambda rule: (_FAMILIES.index(rule.id[:2]), rule.id),
    )
)
"""All rules, sorted by family and then by id."""
_HEALTH_CHECKS = frozenset(rule.check for rule in health.RULES)


def analyse(design: Design, today: str = "") -> tuple[Finding, ...]:
    """Return the findings sorted by severity, rule and subjects; waived ones are marked, not omitted.

    ``today`` (YYYY-MM-DD) lets waivers expire; without it they all apply. The layout is ignored. Incomplete designs are
    accepted, and their missing parts are not checked. Findings with one cause are merged.
    """
    findings = (_with_waiver(finding, design.waivers, today) for finding in _sorted_findings(design))
    if design.cluster.requirements.has_vendor_support:
        # The finding stays only where it shows the waiver that confirmed the support, so that this can be revoked.
        findings = (finding for finding in findings if finding.rule != SUPPORT_RULE or finding.waived)
    return tuple(merged_findings(design, findings))


def _findings(design: Design, *, of_whole: bool = False) -> Iterator[Finding]:
    for rule in RULES:
        if is_of_whole_design(rule) == of_whole and rule.check not in _HEALTH_CHECKS:
            yield from rule.findings(design)


@memoize(same=is_same_to_rules)
def _sorted_findings(design: Design) -> tuple[Finding, ...]:
    # The state of the pairs is a present fault only in Today. Any other design states it as a starting point.
    repaired = as_healthy(design) if design.is_today else with_all_up(design)
    of_clusters = joined_findings(repaired, _findings) if design.replica else _findings(repaired)
    unjudged = unjudged_rules(design)
    found = (*of_clusters, *_findings(repaired, of_whole=True))
    findings = [finding for finding in found if not finding.rule.startswith(unjudged)]
    findings += [finding for rule in health.RULES for finding in rule.findings(design)]
    return tuple(sorted(findings, key=lambda finding: (finding.severity.rank, finding.rule, finding.subjects)))


def _with_waiver(finding: Finding, waivers: tuple[Waiver, ...], today: str) -> Finding:
    covering = [waiver for waiver in waivers if _covers(waiver, finding)]
    if not covering:
        return finding
    waiver = next((candidate for candidate in covering if not has_expired(candidate, today)), None)
    return replace(finding, waived=waiver is not None, waiver=waiver or covering[0])


def has_expired(waiver: Waiver, today: str) -> bool:
    """Return whether the waiver's last day is before ``today``. Dates are YYYY-MM-DD; empty means unknown."""
    return bool(waiver.expires and today and waiver.expires < today)


def _covers(waiver: Waiver, finding: Finding) -> bool:
    """Whether the waiver applies to the finding. A subject that it does not list reopens the finding."""
    return waiver.rule == finding.rule and (not waiver.subjects or set(finding.subjects) <= set(waiver.subjects))
