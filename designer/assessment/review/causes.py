"""Sort the open findings and rows of Today into causes, the worst first.

What is broken right now comes first. All other causes are those that remain after its repair, so a server that is down
does not also appear as a lack of memory.
"""

from collections.abc import Iterator, Sequence
from operator import is_

from designer.analysis.finding import Finding
from designer.analysis.rules import health
from designer.analysis.run import RULES, analyse
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.condition_rows import row_judging
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.assessment.requirement_table.unknown_rows import is_unknown
from designer.assessment.review.cause import OpenFindings, Purchase, ReviewCause, UnsizedCost, has_error, messages_of
from designer.assessment.review.memory import memory_causes
from designer.assessment.review.quorum import votes_cause, witness_cause
from designer.assessment.review.replication import lagging_copy_cause, no_copy_cause
from designer.assessment.review.tied_vms import not_clustered_cause, owners_cause
from designer.base.grouping import group_by
from designer.base.ids import next_id
from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences, with_full_stop, with_label
from designer.model.design import Design
from designer.model.health import as_healthy
from designer.model.link import NetworkLink
from designer.planning.sizing.distance import is_latency_assumed

MISSING_VALUE = "missing-value"
"""The key of a cause that only asks for a value which nobody has given."""
_PRESENT_FAULTS = tuple(rule.id for rule in health.RULES)
_OTHER_SERIOUS, _OTHER = "other-serious", "other"
_WORST_FIRST = (
    *_PRESENT_FAULTS,
    # VMs cannot run, or a single server stops them.
    *("QU21", "ST35", RowId.RUNNING, "SF01"),
    # The whole cluster stops.
    *("witness", "votes"),
    # Data is lost.
    *("BK01", "BK04", RowId.RANSOMWARE, "no-copy", "HR07", "lagging-copy"),
    # Some VMs stay off.
    *("memory", "owners", "not-clustered", _OTHER_SERIOUS, "SF02", "SF03", MISSING_VALUE, "CL26", "CL25"),
    # Recovery is slow, or one part has no spare.
    *("QU23", "QU14", "ST17", "NE06", "NE10", "NE07", "NE08", "NE21", "MG04", "MG02", "memory-on-site"),
    _OTHER,
)
_NEED_NO_PURCHASE = (
    *("ST06", "ST10", "ST11", "ST19", "ST21", "ST35", "ST39", "ST50", "ST57", "ST58", "ST61", "HR11", "HR16", "HR17"),
    *("CL08", "CL11", "CL12", "CL13", "CL14", "CL16", "CL21", "CL22", "CL24", "CL25", "CL26", "CL30", "CL31"),
    *("CL32", "CL33", "CL35", "CL49", "QU03", "QU07", "QU10", "QU11", "QU12", "QU16", "QU17", "QU22", "QU23"),
    *("ME06", "ME13", "MG02", "MG08", "MG11", "NE01", "NE03", "NE04", "NE17", "NE18", "NE28", "NE29", "NE30"),
)
"""The rules whose remedy is a setting or a task."""
_TITLES = {
    "CL19": msg("Active Directory or DNS depends on the cluster"),
    "CL26": msg("Redundant VMs can fail together"),
}
"""Plainer titles than those of the rules."""
_SINGLE_LINK_RULE = "QU14"
_MOST_FINDINGS = 3


@memoize(same=is_)
def review_causes(today: Assessment) -> tuple[ReviewCause, ...]:
    """Return the causes. Each open error and warning belongs to exactly one of them."""
    design = as_healthy(today.design)
    table = judged_table(today if design is today.design else today.of_other_design(design))
    findings = OpenFindings(analyse(today.design, today.today))

    takers = (votes_cause, witness_cause, no_copy_cause, lagging_copy_cause, owners_cause, not_clustered_cause)
    shared = [take(design, findings) for take in takers]
    causes = [*filter(None, shared), *memory_causes(design, findings, table)]
    by_rule = group_by(findings.left, lambda finding: (finding.rule, finding.outage_cause))
    causes += (_of_one_rule(design, alike) for alike in by_rule.values())
    causes += _of_other_rows(table, {row_id for cause in causes for row_id in cause.row_ids})
    return tuple(sorted(causes, key=_rank))


def _rank(cause: ReviewCause) -> int:
    if cause.key == MISSING_VALUE and {RowId.SERVER, RowId.SITE}.isdisjoint(cause.row_ids):
        return len(_WORST_FIRST)  # the results of failures are known without this value
    if cause.key in _WORST_FIRST:
        return _WORST_FIRST.index(cause.key)
    return _WORST_FIRST.index(_OTHER_SERIOUS if cause.is_serious else _OTHER)


def _of_one_rule(design: Design, findings: Sequence[Finding]) -> ReviewCause:
    """Describe the cause in the words of the rule's first findings."""
    rule = next(rule for rule in RULES if rule.id == findings[0].rule)
    told = findings[:_MOST_FINDINGS]
    explanation = messages_of(told)
    if more := len(findings) - len(told):
        further = msg_n("We found {n} more such case.", "We found {n} more such cases.", more)
        explanation = sentences(explanation, further)
    if rule.id == _SINGLE_LINK_RULE and _are_links_assumed(design):
        explanation = sentences(msg("We had to assume the links between the sites."), explanation)
    return ReviewCause(
        rule.id,
        _TITLES.get(rule.id, rule.title),
        explanation,
        sentences(*dict.fromkeys(finding.remedy for finding in told)),
        _cost_of_rule(design, findings),
        is_serious=has_error(findings),
        findings=tuple(findings),
        row_ids=tuple(filter(None, (row_judging(design, finding) for finding in findings))),
        is_present_fault=rule.id in _PRESENT_FAULTS,
    )


def _cost_of_rule(design: Design, findings: Sequence[Finding]) -> Purchase | UnsizedCost:
    rule = findings[0].rule
    if rule == _SINGLE_LINK_RULE and len(design.network_links) == 1 and not _are_links_assumed(design):
        return Purchase(design, _with_second_link(design, design.network_links[0]))
    return UnsizedCost.NO_PURCHASE if rule in _NEED_NO_PURCHASE else UnsizedCost.NOT_ESTIMATED


def _are_links_assumed(design: Design) -> bool:
    """Whether nobody has given a distance or a latency. Windows cannot see the links, so an import has neither."""
    return all(is_latency_assumed(design, link) for link in design.network_links)


def _with_second_link(design: Design, link: NetworkLink) -> Design:
    second = link.evolve(id=next_id("link-", design.by_id), route="", switches=(), owned=False)
    return design.evolve(network_links=(link, second))


def _of_other_rows(table: RequirementTable, explained_ids: set[str]) -> Iterator[ReviewCause]:
    """Yield a cause for each open requirement that no finding explains, and one for all unknown values."""
    unknown_rows: list[RequirementRow] = []
    requests: list[Message] = []
    for point in table.open_points:
        rows = [row for row in table.summed_up(point) if not row.is_finding]
        rows = [row for row in rows if row.id not in explained_ids or is_unknown(row)]
        if not rows:
            continue
        if is_unknown(rows[0]):
            unknown_rows += rows
            requests.append(with_full_stop(point.action))
            continue
        yield ReviewCause(
            rows[0].id,
            rows[0].title,
            _results_text(rows),
            with_full_stop(point.action),
            UnsizedCost.NOT_ESTIMATED,
            is_serious=point.status is Status.MISSED,
            row_ids=tuple(row.id for row in rows),
        )
    if unknown_rows:
        yield _question(unknown_rows, requests)


def _results_text(rows: Sequence[RequirementRow]) -> Message:
    texts = []
    for row in rows:
        result = row.whole_result if len(rows) == 1 else with_label(row.title, row.whole_result)
        texts += [
            sentence_of(result),
            msg("The requirement is “{required}”.", required=row.required) if row.is_target else None,
        ]
    return sentences(*texts)


def _question(rows: Sequence[RequirementRow], requests: Sequence[Message]) -> ReviewCause:
    """Ask for the values without which these rows have no result."""
    subjects = tuple(msg("“{title}”", title=subject) for subject in dict.fromkeys(row.subject for row in rows))
    return ReviewCause(
        MISSING_VALUE,
        msg("We lack information"),
        msg("Without it, we cannot assess {subjects}.", subjects=subjects),
        sentences(*dict.fromkeys(requests)),
        UnsizedCost.NO_PURCHASE,
        is_serious=False,
        row_ids=tuple(row.id for row in rows),
    )
