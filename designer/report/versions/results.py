"""The results that an issued version keeps: in Compare's words for the reader, and as values to compare.

A later release may word a result differently, so Changes calls it recalculated only if its values differ.
"""

from collections.abc import Iterator
from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.effect import WorstCase
from designer.assessment.effects import FailureKind
from designer.assessment.failure_answers import failure_answer
from designer.assessment.failure_names import FAILURE_TITLES
from designer.assessment.outcome_words import joined
from designer.assessment.recovery import Means
from designer.base.texts import Message, msg
from designer.comparison.summary import answers
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.racks import worded_for
from designer.model.project_data.baseline import IssuedDocument, ResultValues

_TARGETS = "targets"
_OUTCOMES = {
    Means.UNAFFECTED: "unaffected",
    Means.ON_SITE: "automatic",
    Means.FAILOVER: "automatic",
    Means.MANUAL: "manual",
    Means.OUTAGE: "outage",
    Means.UNREACHABLE: "outage",
    Means.RESTORE: "restore",
    Means.LOST: "restore",
}
"""The word under which an issued version stores each means of recovery. Projects hold these words, so keep them."""


def printed_results(assessment: Assessment) -> dict[str, Message]:
    """Return the targets and the worst failures in Compare's words, a sentence each."""
    results = titled_results(assessment)
    return {key: msg("{title}: {values}.", title=title, values=value) for key, (title, value) in results.items()}


def titled_results(assessment: Assessment) -> dict[str, tuple[Message, Message | str]]:
    """Return the title and the value of each result that a version keeps."""
    design = assessment.design
    if not design.vms:
        return {}
    cells = {_TARGETS: (msg("Targets"), answers.targets(assessment))}
    for kind, worst in _worst_cases(assessment):
        cells[kind.value] = worded_for(FAILURE_TITLES[kind], design), failure_answer(design, kind, worst)
    return {key: (title, joined(cell.text, cell.note) or "") for key, (title, cell) in cells.items()}


def result_values(assessment: Assessment) -> tuple[ResultValues, ...]:
    """Return the targets and the worst failures as values, for a version to store and to compare later."""
    if not assessment.design.vms:
        return ()
    failures = (_failure_values(kind, worst) for kind, worst in _worst_cases(assessment))
    return _target_values(assessment), *failures


def differing_results(issued: IssuedDocument, assessment: Assessment) -> set[str]:
    """Return the keys of the results that now have other values than in the version."""
    then = {values.key: values for values in issued.result_values}
    now = {values.key: values for values in result_values(assessment)}
    differing = then.keys() ^ now.keys()

    # A difference that is too small to change the words does not count either.
    printed, words = issued.results_in("en"), printed_results(assessment)
    for key in then.keys() & now.keys():
        if printed.get(key) != str(words[key]) and not _agree(then[key], now[key]):
            differing.add(key)
    return differing


def _worst_cases(assessment: Assessment) -> Iterator[tuple[FailureKind, WorstCase]]:
    for kind in (FailureKind.NODE, FailureKind.SITE, FailureKind.LINK):
        if worst := assessment.singles.worst_case(kind):
            yield kind, worst


def _target_values(assessment: Assessment) -> ResultValues:
    if assessment.idle_count:
        return ResultValues(key=_TARGETS, outcome="idle", count=assessment.idle_count)
    if assessment.missed_targets:
        return ResultValues(key=_TARGETS, outcome="missed", count=len(assessment.missed_targets))
    return ResultValues(key=_TARGETS, outcome="met", count=len(assessment.errors))


def _failure_values(kind: FailureKind, worst: WorstCase) -> ResultValues:
    recovery = worst.recovery
    times_s = (recovery.time_s, recovery.loss_s, worst.rpo_s, worst.io_pause_s, worst.left_out_recovery.time_s)
    bounded_s = sorted({float(time_s) for time_s in times_s if 0 < time_s < inf})
    outcome = _OUTCOMES[recovery.means]
    return ResultValues(key=kind.value, outcome=outcome, count=recovery.count, times_s=tuple(bounded_s))


def _agree(then: ResultValues, now: ResultValues) -> bool:
    """Whether a result's stored values still hold.

    Times are compared as they are printed, to two digits. A value that the version lacks is no difference.
    """
    times_then = {str(estimate_text(time_s)) for time_s in then.times_s}
    times_now = {str(estimate_text(time_s)) for time_s in now.times_s}
    return then.outcome in {None, now.outcome} and then.count in {None, now.count} and times_then <= times_now
