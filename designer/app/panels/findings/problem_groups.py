"""The rows of the problems list: findings by severity, or grouped by site, rule or variant."""

from collections.abc import Callable, Iterable, Sequence
from enum import StrEnum

from msgspec import Struct

from designer.analysis.finding import Finding
from designer.base.texts import Message, msg, msg_in, with_aside
from designer.drawing.diagram.excerpt import site_of
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
lazy from designer.analysis.run import RULES


class ProblemGrouping(StrEnum):
    NONE = "none"
    SITE = "site"
    RULE = "rule"
    VARIANT = "variant"


GROUPING_NAMES = {
    ProblemGrouping.NONE: msg_in("grouping", "By severity"),
    ProblemGrouping.SITE: msg_in("grouping", "By site"),
    ProblemGrouping.RULE: msg_in("grouping", "By rule"),
    ProblemGrouping.VARIANT: msg_in("grouping", "All variants"),
}


class ProblemRow(Struct, frozen=True):
    """A finding and its design, or a heading if ``finding`` is None."""

    design: Design
    finding: Finding | None
    heading: Message | str = ""

    @property
    def key(self) -> tuple[str, str, tuple[str, ...]] | None:
        """Identifies the finding across edits; None for a heading."""
        return None if self.finding is None else (self.design.id, self.finding.rule, self.finding.subjects)


def rows_of(judged: Sequence[tuple[Design, Sequence[Finding]]], grouping: ProblemGrouping) -> tuple[ProblemRow, ...]:
    """Return the rows for these designs' findings, keeping the given order within each group.

    Sites follow the design's order, before findings that span several; rules are sorted by id; variants stay as given.
    """
    rows = [ProblemRow(design, finding) for design, findings in judged for finding in findings]
    match grouping:
        case ProblemGrouping.NONE:
            return tuple(rows)
        case ProblemGrouping.SITE:
            return _grouped(rows, _site_rank, _site_name)
        case ProblemGrouping.RULE:
            return _grouped(rows, _rule, lambda row: title_of_rule(_rule(row)))
        case ProblemGrouping.VARIANT:
            order = [design.id for design, _ in judged]
            return _grouped(rows, lambda row: order.index(row.design.id), lambda row: row.design.label)


def title_of_rule(rule_id: str) -> Message | str:
    return next((rule.title for rule in RULES if rule.id == rule_id), rule_id)


def _grouped(
    rows: Iterable[ProblemRow], rank: Callable[[ProblemRow], int | str], name: Callable[[ProblemRow], Message | str]
) -> tuple[ProblemRow, ...]:
    groups: dict[int | str, list[ProblemRow]] = {}
    for row in rows:
        groups.setdefault(rank(row), []).append(row)
    grouped: list[ProblemRow] = []
    for members in (groups[key] for key in sorted(groups)):
        heading = with_aside(name(members[0]), len(members))
        grouped += [ProblemRow(members[0].design, None, heading), *members]
    return tuple(grouped)


def _site_rank(row: ProblemRow) -> int:
    """Return the sort key: the site's index, then findings that span sites, then cluster-wide ones."""
    design, finding = row.design, row.finding
    sites = [site.id for site in design.sites]
    touched = {site for subject in (finding.subjects if finding else ()) for site in _sites_of(design, subject)}
    if not touched:
        return len(sites) + 1
    return sites.index(touched.pop()) if len(touched) == 1 else len(sites)


def _site_name(row: ProblemRow) -> Message | str:
    rank, sites = _site_rank(row), row.design.sites
    if rank < len(sites):
        return sites[rank].name
    return msg("Several sites") if rank == len(sites) else msg("Cluster")


def _sites_of(design: Design, element_id: str) -> set[str]:
    """Return the element's sites: both ends for a link or LUN pair."""
    ends: tuple[str, ...] = (element_id,)
    match design.find(element_id):
        case ReplicationLink(a=a, b=b) | NetworkLink(a=a, b=b):
            ends = (a, b)
        case LunPair() as pair:
            ends = tuple(copy.array for copy in pair.copies)
    return {site for site in (site_of(design, end) for end in ends) if site is not None}


def _rule(row: ProblemRow) -> str:
    return row.finding.rule if row.finding is not None else ""
