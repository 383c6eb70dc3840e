"""Play each result as a user would, from the words that ``--do`` takes, and list what the run contradicts."""

import re
from math import inf

from designer.assessment.assess import Assessment
from designer.assessment.effects import evaluated
from designer.assessment.event_result import failure_result
from designer.assessment.failure_lines import failure_lines
from designer.assessment.recovery import Means
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import requirement_table
from designer.base.units import duration_text
from designer.cli.actions import typed_action
from designer.engine.run import run
from designer.film.failed_parts import without_working_copy
from designer.film.replay import scenario_of
from designer.model.scenario import ActionKind, Scenario
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.host_fit import Misfit
from tests.support.agreement import rto_bound_us
from tests.support.printed_texts import plain

_ROUNDING_S = 0.01


def contradictions(design):
    """Return what is wrong with the rows of the requirements, and with the lines of the table of failures."""
    variant = Assessment(design)
    table = requirement_table(variant)
    wrong = []
    for row in (*table.rows, *table.totals):
        if row.shown_by is not None and row.shown_by.actions:
            timeline = _played(design, row.shown_by)
            found = (*_against_run(design, row.shown_by, timeline), *_against_words(design, row, timeline))
            wrong += [f"{plain(row.title)}, {_commands(timeline)}: {text}" for text in found]

    for failure in () if variant.idle_count else variant.failure_classes:
        for line in failure_lines(design, failure.worst):
            whole = next(effect for effect in failure.worst.effects if effect.event == line.effect.event)
            result = failure_result(design, whole, line.tiers)
            timeline = _played(design, result)
            found = _against_run(design, result, timeline)
            wrong += [f"{plain(failure.name)} {line.tiers}, {_commands(timeline)}: {text}" for text in found]
    return wrong


def contradictions_of(design, result):
    return list(_against_run(design, result, _played(design, result)))


def _played(design, result):
    actions = tuple(typed_action(action.timed_command, design) for action in scenario_of(design, result))
    return run(design, Scenario(id="replay", name="replay", sequence=actions), checks_invariants=False)


def _commands(timeline):
    return [result.action.timed_command for result in timeline.actions]


def _against_run(design, result, timeline):
    for played in timeline.actions:
        if played.refusal is not None:
            yield f"{played.action.command} is refused: {played.refusal}"

    off = set(result.vms).intersection(timeline.still_down)
    if len(off) != result.off_count:
        # Where memory is short, the run may find room for more VMs than the result says, but never for fewer.
        if len(off) > result.off_count or not _lacks_memory(design, result):
            yield f"{len(off)} VMs stay off, and not {result.off_count}"
        return

    played_s = _longest_downtime_s(timeline, set(result.vms) - off)
    if result.downtime_s is None:
        if played_s:
            yield f"VMs come back after {played_s} s"
    elif not -_ROUNDING_S <= result.downtime_s - played_s <= _bound_s(design, timeline) + _ROUNDING_S:
        yield f"the downtime is {played_s} s, and not {result.downtime_s}"

    has_lost = _has_lost_writes(design, timeline, result.vms) or bool(without_working_copy(design, timeline.end, off))
    # A mirror that can lose its last writes may lose none in a run, and a VM that stays off has lost nothing yet.
    must_show_loss = result.loses_data and design.replica is not None and not off
    if (has_lost and not result.loses_data) or (must_show_loss and not has_lost):
        yield f"data is lost: {has_lost}"


def _lacks_memory(design, result):
    failures = ">".join(action.target for action in result.actions if action.kind is ActionKind.FAIL)
    return (
        failures not in {"", "ransomware"}
        and Misfit.MEMORY in evaluated(design, parse_target(failures, design)).misfits
    )


def _longest_downtime_s(timeline, vm_ids):
    """Count from the last failure before a VM returns, as docs/model/limits.md says, or else from when it stopped."""
    failures_us = [played.start_us for played in timeline.actions if played.action.kind is ActionKind.FAIL]
    longest_us = 0
    for outage in timeline.ended_outages:
        if outage.vm in vm_ids:
            since_us = max((at_us for at_us in failures_us if at_us < outage.end_us), default=outage.start_us)
            longest_us = max(longest_us, outage.end_us - since_us)
    return longest_us / 1e6


def _bound_s(design, timeline):
    has_preemption = any(step.kind.value == "vm-preempted" for step in timeline.steps)
    return rto_bound_us(design) * (2 if has_preemption else 1) / 1e6


def _has_lost_writes(design, timeline, vm_ids):
    end = timeline.end
    luns = {lun_id for vm_id in vm_ids for lun_id in design.vm(vm_id).luns}
    of_mirrors = any(writes.lost for writes in end.writes if writes.pair in luns)
    return of_mirrors or any(
        lost_us != 0 for vm_id, lost_us in (*end.replica_losses, *end.restore_losses) if vm_id in vm_ids
    )


def _against_words(design, row, timeline):
    """The figures that a client reads must be those of the row's event."""
    result, text = row.shown_by, plain(row.whole_result).partition("after losing ")[0]
    if row.id == RowId.EVACUATION and "not possible" not in text:
        if plain(duration_text(timeline.actions[0].busy_us)) not in text:
            yield f"the site is empty after {timeline.actions[0].busy_us} us, but the row reads {text!r}"
        stopped = re.search(r"(\d+) (?:other )?VMs? cannot move", text)
        if int(stopped[1] if stopped else 0) != len(timeline.actions[0].stayed):
            yield f"{timeline.actions[0].stayed} stay, but the row reads {text!r}"

    if row.id == RowId.PATCHING:
        yield from _against_patching(design, text, timeline)

    recovery = row.figures.recovery if row.figures else None
    if recovery is None or recovery.takeovers or recovery.needs_backup:
        return
    if recovery.time_s < inf and abs(recovery.time_s - (result.downtime_s or 0)) > _ROUNDING_S:
        yield f"the row has {recovery.time_s} s, but its event {result.downtime_s}"
    if recovery.means is Means.OUTAGE and recovery.count > result.off_count:
        yield f"the row has {recovery.count} VMs off, but its event {result.off_count}"


def _against_patching(design, text, timeline):
    """The row must say whether VMs change site."""
    homes = {vm.id: design.site_by_node[vm.node] for vm in design.vms}
    changes_site = any(design.site_by_node[vm.node] != homes[vm.id] for vm in timeline.end.vms)
    if text.startswith(("VMs stay", "VMs move")) and changes_site != text.startswith("VMs move"):
        yield f"VMs change site: {changes_site}, but the row reads {text!r}"
