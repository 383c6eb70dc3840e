"""What the ending and the film leave out, or say too often."""

from collections import Counter
from collections.abc import Iterator, Sequence

from designer.base.texts import Message
from tests.support.ledger import aims, readings
from tests.support.ledger.checks.ending import ended_outages, lasting_outages
from tests.support.ledger.checks.isolated_copies import copies_in
from tests.support.ledger.checks.status import clusters_without_quorum, nodes_outside
from tests.support.ledger.claims import Passage
from tests.support.ledger.ledger import Ledger, Turn
from tests.support.ledger.parts import MORE, implied_by, is_title_of, parts_named
from tests.support.ledger.phrases import items_of

_MOST_CAPTIONS_PER_ACTION = 20
_MOST_REPEATS_PER_ACTION = 3
"""A faulty VM can really go down three times on one node: at first, after its restart, and after a failover back."""


def omitted_in_ending(ledger: Ledger, ending: Passage) -> Iterator[tuple[str, str]]:
    """Yield the kind and the truth of each thing that is still to put right, and that the ending does not name."""
    if parts := _unnamed_parts(ledger, ending):
        yield "a broken part", f"{parts} are down"
    for kind, (subjects, words) in _left_to_narrate(ledger).items():
        if subjects and not ending.says(*words):
            yield kind, f"that holds for {sorted(subjects)}"
    titles = [item for text in ending.sentences for item in _unfinished_titles(text)]
    for turn in ledger.turns:
        is_unfinished = ledger.is_refused(turn) or _is_failed_move(ledger, turn)
        is_named = any(is_title_of(ledger.design, title, turn.action) for title in titles)
        if is_unfinished and not is_named and aims.is_plainly_undone(ledger, turn):
            yield "an action that was not made good", turn.action.command


def _is_failed_move(ledger: Ledger, turn: Turn) -> bool:
    return turn.action.kind in aims.MOVES_OF_ONE_VM and aims.has_left_something(ledger, turn)


def _unfinished_titles(sentence: Message) -> tuple[Message, ...]:
    is_list = sentence.text.startswith(("“{action}” was refused", "Refused: ", "The cluster did not complete "))
    return items_of(sentence.params[0][1]) if is_list else ()


def _unnamed_parts(ledger: Ledger, ending: Passage) -> list[str]:
    design, end = ledger.design, ledger.states[-1]
    lists = [dict(sentence.params).get("parts", ()) for sentence in ending.sentences]
    named = [part.removesuffix("~") for parts in lists for part in parts_named(design, parts)]
    broken = {*readings.broken_parts(end), *readings.degraded_links(end)}
    unnamed = broken.difference(*(implied_by(design, part) for part in named))
    return sorted(unnamed) if len(unnamed) > named.count(MORE) else []


def _left_to_narrate(ledger: Ledger) -> dict[str, tuple[set[str], tuple[str, ...]]]:
    """Return, by kind, the subjects of which something must be said, and the words of the sentences that say it."""
    end = ledger.states[-1]
    dead = readings.nodes_that_are("down", end)
    down = {outage.subject for outage in lasting_outages(ledger)}
    stopped = {node_id for nodes in clusters_without_quorum(ledger, ledger.last) for node_id in nodes}
    lasting_us = max((outage.length_us for outage in lasting_outages(ledger)), default=0)
    longer = (outage for outage in ended_outages(ledger) if outage.length_us > lasting_us)
    restarted = {outage.subject for outage in longer if ledger.has_boot(outage)}
    return {
        "VMs that are down": (
            down - ledger.backup_vms,
            ("VMs are down", "VMs is down", "roles are down", "roles is down"),
        ),
        "VMs that are shut down": (ledger.shut_down_cleanly(ledger.last), ("Shut down as planned",)),
        "a shutdown that was cut short": (set(readings.crashed_in_shutdown(end)), ("shutdown that was cut short",)),
        "encrypted VMs": ({vm.id for vm in end.vms if vm.data == "encrypted"}, ("is encrypted.",)),
        "a quarantined server": (set(readings.running_in_quarantine(end)), ("is quarantined",)),
        "a test failover": (set(copies_in(end)), ("test failover is in progress",)),
        "a paused server": (readings.paused_nodes(end).keys() - dead, ("stays paused for maintenance",)),
        "a server outside the cluster": (nodes_outside(ledger, ledger.last), ("is out of the cluster.",)),
        "the loss of quorum": (stopped - dead, ("no quorum", "is out of the cluster.")),
        "an unprotected volume": (set(readings.unreplicated(end)), ("no up-to-date copy",)),
        "a VM without a replica": (
            set(readings.without_replica(end)),
            ("no replica", "no current replica", "stays out of date"),
        ),
        "a pool": ({*readings.offline_pools(end), *readings.nodes_without_pool_copies(end)}, ("storage pool",)),
        "lost data": (set(dict(ledger.lasting_losses)), ("changes are lost", "data loss has no bound")),
        "the longest outage": (
            restarted - ledger.backup_vms,
            ("downtime", "earlier outage"),
        ),
    }


def excess_in_film(ledger: Ledger, captions: Sequence[Passage]) -> Iterator[tuple[str, str]]:
    """Yield the kind and the extent of each excess, between the start of one action and that of the next."""
    for turn, following in zip(ledger.turns, (*ledger.turns[1:], None), strict=True):
        until = ledger.last if following is None else following.first
        titles = Counter(str(caption.title) for caption in captions if turn.first < caption.last <= until)
        if titles.total() > _MOST_CAPTIONS_PER_ACTION:
            yield "too many captions", f"“{turn.action.command}” has {titles.total()}"
        for title, count in titles.items():
            if count > _MOST_REPEATS_PER_ACTION:
                yield "a caption many times over", f"“{turn.action.command}” has “{title}” {count} times"
