"""Faults to plant in the wording and the episodes, each with a story that reaches it.

A fault is a wrong copy of one function: it calls the real one, and spoils the arguments or the result.
"""

from collections.abc import Callable
from copy import replace
from typing import NamedTuple

from designer.base.texts import Message, msg
from designer.engine.kernel import event_context
from designer.engine.narration import lines, results
from designer.engine.operations import power, uplinks
from designer.engine.sequence import rules
from designer.engine.sequence.counterfactuals import Counterfactuals
from designer.engine.sequence.power_watch import PowerWatch
from designer.engine.status import ending, facts, run_status
from designer.film import stretches
from designer.film.captions import episodes, migration_stages, passages, vote_counts, wording
from tests.support.ledger.stories import Story, written_story

_SITE_LOSS = written_story("storage-replica", "fail site:site-p")
_NODE_LOSS = written_story("active-active", "fail node:p1")
_DRAIN = written_story("active-active", "drain p1")
_OVERLAP = written_story("storage-replica", "fail link:link-lan; drain p2@5")
_REPAIR = written_story("active-active", "fail array:array-s; wait 1200; repair array:array-s")
_FAILOVER = written_story("hyper-v-replica", "fail site:site-p; failover")
_REFUSAL = written_story("active-active", "drain p1; migrate vm-01 p1")
_LOST_ADAPTER = written_story("article", "fail nic:p1/net-client")
_RESTART_WITHOUT_ADAPTER = written_story("storage-replica-1+1", "fail nic:s1/net-client; fail node:p1")
_CLOSEUP = written_story("article", "migrate vm-01 s1")
_QUARANTINE = written_story("shaky", "fail node:s1; repair node:s1; start s1; fail node:p1")
_FORCED_IN_VAIN = written_story("storage-replica-1+1", "repair quorum:p1")
_HARMLESS_FAILURE = written_story("active-active", "fail link:link-replication; fail site:site-p; fail mediator@3")
_CRASH_IN_SHUTDOWN = written_story("active-active", "shutdown vm-01; fail node:p1@5")
_FAILURE_IN_SHUTDOWN = written_story("active-active", "shutdown s1; fail node:s1@0")
_BOTH_SIDES = msg("{nodes} has quorum; both sides would run the same VMs", nodes=("P1", "S1"))


class PlantedFault(NamedTuple):
    """``spoil`` takes the real attribute ``name`` of the ``owner``. A finding's kind must then contain ``kind``."""

    story: Story
    owner: object
    name: str
    spoil: Callable[[Callable], Callable]
    kind: str


def _with_result(change: Callable) -> Callable[[Callable], Callable]:
    return lambda real: lambda *args, **options: change(real(*args, **options))


def _with_last_argument(change: Callable) -> Callable[[Callable], Callable]:
    return lambda real: lambda *args, **options: real(*args[:-1], change(args[-1]), **options)


def _one_fewer(ids):
    return list(ids)[1:] or ids


def _on_other_array(real: Callable) -> Callable:
    def filled(template: Message, remarks, **values) -> Message:
        return real(template, remarks, **(values | {"array": "Array P"} if "array" in values else values))

    return filled


def _ending_late(real: Callable) -> Callable:
    """Let each episode last until the next instant."""

    def end_us(self: episodes.Episodes, episode: episodes.Episode) -> int:
        later_us = (self.time_us(index) for index in self.indices if self.time_us(index) > real(self, episode))
        return next(later_us, self.until_us)

    return end_us


def _without_facts(kind: facts.FactKind) -> Callable[[Callable], Callable]:
    return _with_result(lambda found: (fact for fact in found if fact.kind is not kind))


def _four_times(narrated: list[passages.Passage]) -> list[passages.Passage]:
    first, *others = narrated
    echo = replace(first, indices=range(first.indices.stop, first.indices.stop))
    return [first, echo, echo, echo, *others]


PLANTED_FAULTS = {
    "a caption counts a VM too few": PlantedFault(
        _SITE_LOSS, wording, "vms_text", _with_last_argument(_one_fewer), "goes down with"
    ),
    "a caption counts a volume too few": PlantedFault(
        _SITE_LOSS,
        wording,
        "volumes_text",
        _with_last_argument(_one_fewer),
        "too few: {who} is no longer copied",
    ),
    "a caption names a wrong server": PlantedFault(
        _NODE_LOSS, wording, "nodes_text", _with_last_argument(lambda _: {"s2"}), "starts on"
    ),
    "a caption swaps the arrays": PlantedFault(_SITE_LOSS, wording, "_filled", _on_other_array, "takes over"),
    "a drain is timed by its last move": PlantedFault(
        _DRAIN, wording, "_span_us", _with_last_argument(lambda spans: spans[-1:]), "without a restart"
    ),
    "an outage is timed by its boot": PlantedFault(
        _NODE_LOSS, episodes.Episodes, "outage_us", _with_result(lambda _: 60_000_000), "runs again after"
    ),
    "an episode ends late": PlantedFault(_NODE_LOSS, episodes.Episodes, "end_us", _ending_late, "The cluster waits"),
    "a copy is timed wrongly": PlantedFault(
        _REPAIR, wording, "_span_us", _with_result(lambda time_us: time_us + 20_000_000), "Copying {size} took"
    ),
    "the witness is left out of the votes": PlantedFault(
        _SITE_LOSS, vote_counts, "_voters", _with_result(lambda names: names[:-1]), "Quorum is kept"
    ),
    "a dead server misses heartbeats": PlantedFault(
        _SITE_LOSS, vote_counts, "_listeners", _with_result(lambda nodes: [*nodes, "p2"]), "hears nothing from"
    ),
    "a lost client adapter goes unnoticed": PlantedFault(
        _LOST_ADAPTER, uplinks, "nodes_without_uplink", _with_result(lambda _: ()), "serves without a network"
    ),
    "a VM serves after its restart on a server without a network": PlantedFault(
        _RESTART_WITHOUT_ADAPTER, event_context, "nodes_without_uplink", _with_result(lambda _: ()), "serves without"
    ),
    "a close-up swaps source and target": PlantedFault(
        _CLOSEUP,
        migration_stages,
        "_captions_for_vm",
        lambda real: lambda vm, source, target, memory: real(vm, target, source, memory),
        "cleans up",
    ),
    "a caption comes many times over": PlantedFault(
        _NODE_LOSS, stretches, "passages_of", _with_result(_four_times), "many times over"
    ),
    "a result has another action's restarts": PlantedFault(
        _OVERLAP,
        results,
        "_restarts",
        _with_last_argument(lambda result: replace(result, restarted=("vm-02", "vm-04"))),
        "Restarted",
    ),
    "a drain takes as long as the failure that it overlaps": PlantedFault(
        _OVERLAP,
        results,
        "_time_taken",
        _with_last_argument(lambda result: replace(result, busy_us=result.end_us - result.start_us)),
        "Took",
    ),
    "a brief line hides an outage": PlantedFault(
        _NODE_LOSS,
        lines,
        "_combined",
        _with_result(lambda result: replace(result, restarted=(), protected_outage_us=0)),
        "No interruption",
    ),
    "the ending blames the latest action": PlantedFault(
        _OVERLAP, ending, "_cause_title", _with_last_argument(lambda _: 1), "It began at the step"
    ),
    "the ending omits a failed part": PlantedFault(
        _OVERLAP, run_status, "outermost", _with_result(lambda parts: parts[1:]), "omits a broken part"
    ),
    "the ending omits a paused server": PlantedFault(
        _DRAIN, facts.FactReader, "_of_node", _without_facts(facts.FactKind.NODE_PAUSED), "omits a paused server"
    ),
    "the ending omits a refusal": PlantedFault(
        _REFUSAL, ending, "unfinished_actions", _with_result(lambda _: ()), "omits an action"
    ),
    "a refusal overlooks the quarantine": PlantedFault(
        _QUARANTINE, power, "quarantine_obstacle", _with_result(lambda _: None), "Refused"
    ),
    "a caption overlooks the quarantined server": PlantedFault(
        _QUARANTINE, vote_counts, "quarantine_obstacle", _with_result(lambda _: None), "no server is left"
    ),
    "the ending omits the quarantine": PlantedFault(
        _QUARANTINE, run_status, "quarantine_obstacle", _with_result(lambda _: None), "omits a quarantined server"
    ),
    "a member is taken for a second side": PlantedFault(
        _FORCED_IN_VAIN, rules, "why_not_forced", _with_result(lambda _: _BOTH_SIDES), "Refused"
    ),
    "a harmless failure has another's outage": PlantedFault(
        _HARMLESS_FAILURE, Counterfactuals, "is_down_without", _with_result(lambda _: False), " still down"
    ),
    "a crash counts as a planned shutdown": PlantedFault(
        _CRASH_IN_SHUTDOWN,
        results,
        "_interruptions",
        _with_last_argument(lambda result: replace(result, crashed_in_shutdown=())),
        "Shut down as planned",
    ),
    "a server's shutdown is done although the server has failed": PlantedFault(
        _FAILURE_IN_SHUTDOWN, PowerWatch, "note", lambda _: lambda *_args: None, "Took"
    ),
    "the status halves the lost time": PlantedFault(
        _FAILOVER, run_status, "longest_loss_us", _with_result(lambda lost_us: lost_us // 2), "changes are lost"
    ),
}
