"""Serialize a run to JSON for ``geocluster simulate --json`` and its trace."""

import re
from collections.abc import Iterator
from typing import Any

from designer.base.texts import Translator, msg
from designer.base.units import KIB_PER_MIB, US_PER_MS, US_PER_S
from designer.engine.kernel.fingerprint import state_digests
from designer.engine.kernel.queries import seen_at
from designer.engine.kernel.state import ClusterState, PairCondition, PairWrites
from designer.engine.kernel.timeline import ActionResult, RunOutcome, Step, Timeline
from designer.engine.narration.replica import replica_warnings
from designer.engine.narration.results import result_text
from designer.engine.operations.pool_repair import HEALTHY, pool_health
from designer.engine.sequence.timed_form import as_sequence
from designer.engine.status.ending import ending_of
from designer.engine.status.run_status import status_of
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.lookup import pool_of
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.products import words_of
from designer.model.scenario import Scenario

FORMAT = "geocluster/run/1"

_REFERENCE = re.compile(r"\b[DS]\d+\b")
_PAIR_STATES = frozenset(state.value for state in PairState)


def run_json(timeline: Timeline, translator: Translator, design: Design | None = None) -> dict[str, Any]:
    """Serialize the outcome, times in seconds, pre-copy rounds, steps and final state.

    With ``design``, a volume's steps also give its states by their names in its product, if it has its own.
    """
    is_outage_open = not set(timeline.still_down) <= set(timeline.shut_down)
    return {
        "format": FORMAT,
        "design": timeline.design,
        "outcome": timeline.outcome.value,
        "total_s": _seconds(timeline.total_us),
        "blackout_s": None if is_outage_open else _seconds(timeline.blackout_us),
        "io_pause_s": _seconds(timeline.io_pause_us),
        "data_sent_mib": round(timeline.data_sent_mib, 6),
        "fingerprint": timeline.fingerprint,
        "rounds": [
            {"n": sent.n, "vm": sent.vm, "sent_mib": round(sent.sent_mib, 6), "time_s": _seconds(sent.time_us)}
            for sent in timeline.rounds
        ],
        "steps": [step_json(step, translator) | _state_names(step, design) for step in timeline.steps],
        **_end_json(timeline, design),
        "warnings": [translator.render(warning) for warning in replica_warnings(timeline.end.replica)],
        "safety": {
            "violations": [
                {"step": violation.step, "promise": violation.promise, "subject": violation.subject}
                for violation in timeline.violations
            ]
        },
    }


def actions_json(design: Design, scenario: Scenario, timeline: Timeline, translator: Translator) -> dict[str, Any]:
    """Serialize the ending and the final status of the scenario's run, each action's result, and the nodes' state."""
    # In the timed form, the engine refuses a move only after it has begun, so only the run's outcome shows it.
    is_move_refused = not scenario.sequence and timeline.outcome is RunOutcome.REFUSED
    actions = []
    for action, result in zip(as_sequence(scenario, timeline.actions).sequence, timeline.actions, strict=True):
        actions.append(
            {
                "action": action.command,
                "after_s": None if action.after_ms is None else _seconds(action.after_ms * US_PER_MS),
                "refused": result.refusal is not None or (is_move_refused and result.outcome is not None),
                **_result_json(result),
                "text": translator.render(result_text(design, result)),
                "status": _status_json(design, timeline.state_after(result.steps.stop - 1), translator),
            }
        )
    return {
        "headline": translator.render(ending_of(design, timeline).text),
        "status": _status_json(design, seen_at(timeline.end, timeline.total_us), translator),
        "actions": actions,
        "nodes": {
            node.id: {"state": node.condition.value, "paused": node.paused, "switched_off": node.is_switched_off}
            for node in timeline.end.nodes
        },
    }


def _status_json(design: Design, state: ClusterState, translator: Translator) -> dict[str, Any]:
    status = status_of(design, state)
    return {
        "vms_running": status.running_count,
        "vms_down": len(status.not_running),
        "has_quorum": status.has_quorum,
        "unprotected_volumes": len(status.unprotected),
        "data_lost": status.has_lost_data,
        "not_as_designed": [translator.render(text) for text in status.not_as_designed],
    }


def _result_json(result: ActionResult) -> dict[str, Any]:
    return {
        "start_s": _seconds(result.start_us),
        "end_s": _seconds(result.end_us),
        "outage_s": _seconds(result.outage_us),
        "io_pause_s": _seconds(result.io_pause_us),
        "lost_s": None if result.lost_us is None else _seconds(result.lost_us),
        "moved": list(result.moved),
        "stayed": list(result.stayed),
        "restarted": list(result.restarted),
        "vms_down": list(result.vms_down),
        "unconverged": list(result.unconverged),
    }


def step_json(step: Step, translator: Translator) -> dict[str, Any]:
    return {
        "n": step.n,
        "time_s": _seconds(step.time_us),
        "duration_s": _seconds(step.duration_us),
        "kind": step.kind.value,
        "phase": step.phase.value,
        "subject": step.subject,
        "from": step.before,
        "to": step.after,
        "cause": step.cause,
        "text": translator.render(step.text),
        "why": translator.render(step.why),
        "otherwise": translator.render(step.otherwise),
        "source": _rule_of(step, translator),
    }


def _state_names(step: Step, design: Design | None) -> dict[str, str]:
    if design is None or step.before not in _PAIR_STATES or step.after not in _PAIR_STATES:
        return {}
    lun = design.find(step.subject)
    if not isinstance(lun, LunPair) or not (words := words_of(design, lun)).states:
        return {}
    return {"from_name": words.state(PairState(step.before)), "to_name": words.state(PairState(step.after))}


def _rule_of(step: Step, translator: Translator) -> str:
    """Return the step's decision table rows (D) and publications (S), and say where it rests on an assumption."""
    references = _REFERENCE.findall(step.source)
    if step.source.endswith("assumed") or not references:
        references.append(translator.render(msg("engineering judgement")))
    return "; ".join(references)


def trace_lines(timeline: Timeline, translator: Translator) -> Iterator[dict[str, Any]]:
    """Yield each step with the hash of the state after it."""
    digests = state_digests(step.state for step in timeline.steps)
    for step, digest in zip(timeline.steps, digests, strict=True):
        yield {**step_json(step, translator), "state": digest}


def _end_json(timeline: Timeline, design: Design | None) -> dict[str, Any]:
    end, dropped = timeline.end, timeline.dropped_sessions
    return {
        "vms": {
            vm.id: {
                "node": vm.node,
                "state": vm.condition.value,
                "restarted": vm.restarted,
                "outage_s": _seconds(vm.outage_us) if vm.down_since_us is None else None,
                "sessions_dropped": vm.id in dropped,
                **({"shut_down": True} if vm.is_shut_down else {}),
                **({"off_as_planned": True} if vm.id in timeline.planned_off else {}),
            }
            for vm in end.vms
        },
        "pairs": {
            pair.id: pair_json(pair, account) | _pool_json(pair, end, design)
            for pair, account in zip(end.pairs, end.writes, strict=True)
        },
        **_replica_json(timeline),
        "resources": {
            group.vm: {
                timeline.resource_name(group.vm, resource.kind): resource.status.label for resource in group.resources
            }
            for group in end.groups
        },
    }


def _replica_json(timeline: Timeline) -> dict[str, Any]:
    """Give the final state of Hyper-V Replica. ``lost_s`` is null where the loss has no bound."""
    if (replica := timeline.end.replica) is None:
        return {}
    lost_us = replica.most_lost_us
    return {
        "replica": {
            "state": replica.status.value,
            "behind": list(replica.behind),
            "resync_due": list(replica.resync_due),
            "backlog_gb": replica.backlog_mb[1] / 1000,
            "lost_s": None if lost_us is None else _seconds(lost_us),
        }
    }


def _pool_json(pair: PairCondition, end: ClusterState, design: Design | None) -> dict[str, Any]:
    """Give a data volume that lies in one pool the status of the pool, unless that is healthy."""
    if design is None or pair.target or not (pool := pool_of(design, design.lun(pair.id))):
        return {}
    if (health := pool_health(design, end, pool.id)) == HEALTHY or pair.id in log_volumes(design):
        return {}
    return {"state": health, "writable": None if pool.id in end.pools_offline else pair.writable}


def pair_json(pair: PairCondition, account: PairWrites) -> dict[str, Any]:
    """Serialize the final state of a pair.

    ``copy`` is the state of the copy that hosts do not use, ``lost_mib`` the acknowledged writes lost in storage
    failovers, and ``lost_s`` the time span of those writes.
    """
    return {
        "state": pair.state.value,
        "writable": pair.writable,
        "copy": None if pair.target is None else pair.copy.value,
        "lost_mib": round(account.lost / (US_PER_S * KIB_PER_MIB), 6),
        "lost_s": _seconds(account.lost_us),
    }


def _seconds(microseconds: int) -> float:
    return round(microseconds / 1_000_000, 6)
