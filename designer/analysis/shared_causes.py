"""Merge the findings that have one cause into one finding.

An array that is dragged to the wrong site leaves 23 VMs without a copy of their data. The rule finds that for each VM,
and gives all 23 findings the same :class:`SharedCause`. They are merged into one, which states the cause and then
counts and names the volumes and the VMs.

Waivers are applied before the merging. A waiver for one VM therefore keeps that VM out of the open finding, and one for
the merged finding covers each of its parts.
"""

from collections.abc import Iterable, Iterator
from copy import replace

from designer.analysis.finding import Finding
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences, with_aside, with_semicolons
from designer.model.design import Design
from designer.model.labels.role_texts import role_counts
from designer.resilience.evaluation.name_lists import named


def merged_findings(design: Design, findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings in order, merging those with the same rule, cause and waiver at the place of the first."""
    for alike in group_by(findings, _merge_key).values():
        cause = alike[0].cause
        if cause is None or len(alike) == 1:
            yield from alike
        else:
            subjects = tuple(dict.fromkeys(subject for finding in alike for subject in finding.subjects))
            affected = msg("Affected: {elements}.", elements=with_semicolons(*_counted(design, set(subjects))))
            yield replace(alike[0], subjects=subjects, message=sentences(cause.text, affected), remedy=cause.remedy)


def _merge_key(finding: Finding) -> object:
    if finding.cause is None:
        return id(finding)
    return finding.rule, finding.severity, finding.cause, finding.waiver


def _counted(design: Design, subjects: set[str]) -> Iterator[Message]:
    """Count and name the VMs, the volumes and the nodes among the subjects."""
    vms = [vm for vm in design.vms if vm.id in subjects]
    lun_ids = [lun.id for lun in design.luns if lun.id in subjects]
    node_ids = [node.id for node in design.nodes if node.id in subjects]
    kinds = (
        (role_counts(vms), [vm.id for vm in vms]),
        (msg_n("{n} volume", "{n} volumes", len(lun_ids)), lun_ids),
        (msg_n("{n} server", "{n} servers", len(node_ids)), node_ids),
    )
    for count, element_ids in kinds:
        if element_ids:
            yield with_aside(count, named(design, element_ids))
