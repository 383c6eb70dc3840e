"""Steps that adjust the votes while a node or a site is down.

Dynamic quorum never gives a vote to a node whose NodeWeight is 0 (S42). In a 3+1 in which only P1 and S1 vote, the
cluster therefore depends on P1 alone while S1 is down, although P2 and P3 are healthy. So P2 and P3 get their votes
back for that time, and P2 votes in place of P1 while P1 is maintained.

Static quorum counts the votes of nodes that are off. So the nodes that hold the majority give up their votes before
they are shut down. Votes are always given before others are removed.
"""

from collections.abc import Iterable, Iterator, Mapping
from copy import replace

from designer.base.grouping import multimap
from designer.base.ids import replace_by_id
from designer.base.texts import Message, msg, msg_n
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.era import Era
from designer.model.node import Node
from designer.model.policy import QuorumMode
from designer.model.site import Site
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import Instant, down_by, failing
from designer.resilience.cluster.votes import count_votes, settled_votes
from designer.runbook.cmdlets import show_votes
from designer.runbook.loops import array_of, repeated, when
from designer.runbook.procedures.witness import switched_off_with, temporary_share_site
from designer.runbook.quoting import quoted
from designer.runbook.step_actions import set_votes
from designer.runbook.steps import NodeActions, RunbookCommand, RunbookStep

Weights = dict[str, int]
"""The new NodeWeight of the nodes on which it changes, by id, in the order in which it is set."""

_SOURCES = ("S42", "S45")
_SHOW_VOTES = show_votes()
_NEVER_BACK = msg(
    "Windows never gives a removed vote back. Without this step, the failure of one voting server can stop the "
    "cluster although other servers are healthy."
)


def give_votes_back(design: Design, absent: Site) -> Iterator[RunbookStep]:
    """Yield the step after the loss of a site, if more votes make the remaining nodes safer."""
    if weights := _reserve_votes(design, failing((absent,))):
        title = msg("Give the removed votes back while {site} is down", site=absent.name)
        yield _vote_step(design, title, weights, (_NEVER_BACK,))


def shift_votes(design: Design, leaving: Site) -> Iterator[RunbookStep]:
    """Yield the step before a site is switched off, if the other nodes need more of the votes."""
    weights = _site_outage_votes(design, leaving)
    if not weights:
        return
    notes = [_NEVER_BACK]
    if not _keeps_quorum(design, _without(design, leaving), {}):
        notes = [msg("With the designed votes, the cluster would stop without {site}.", site=leaving.name)]
    title = msg("Adjust the votes for the time without {site}", site=leaving.name)
    yield _vote_step(design, title, weights, (*notes, *_hotfix_note(design, weights)))


def remove_votes_again(design: Design, returned: Site) -> Iterator[RunbookStep]:
    """Yield the step that undoes :func:`give_votes_back`."""
    return _restore_votes(design, _reserve_votes(design, failing((returned,))))


def restore_votes(design: Design, returned: Site) -> Iterator[RunbookStep]:
    """Yield the step that undoes :func:`shift_votes` or :func:`give_votes_back`, whichever was needed."""
    return _restore_votes(design, _site_outage_votes(design, returned) | _reserve_votes(design, failing((returned,))))


def survives_outage(design: Design, site: Site) -> bool:
    """Whether the cluster keeps quorum when the site is switched off, after the steps for its witness and votes."""
    return _keeps_quorum(design, _without(design, site), _site_outage_votes(design, site))


def survives_node_shutdowns(design: Design, site: Site) -> bool:
    """Whether it keeps quorum if only the site's nodes are switched off, and a witness there stays on."""
    return _keeps_quorum(design, Down(nodes=_without(design, site).nodes), _site_outage_votes(design, site))


def lend_vote(design: Design, name: str) -> Iterator[RunbookStep]:
    """Yield the step before a node's maintenance. ``name`` is a PowerShell expression for the node's name."""
    changes = _maintenance_votes(design)
    if not changes:
        return
    notes = [*_lending_notes(design, changes)]
    if len(changes) < len(design.nodes):
        notes.append(msg("For any other server, the step changes nothing."))
    notes += dict.fromkeys(note for weights in changes.values() for note in _hotfix_note(design, weights))
    yield RunbookStep(
        msg("Lend the server's vote"),
        (_by_node(design, changes, name),),
        (_SHOW_VOTES,),
        notes=tuple(notes),
        node_actions=_node_actions(changes),
    )


def return_vote(design: Design, name: str) -> Iterator[RunbookStep]:
    """Yield the step that undoes :func:`lend_vote`."""
    if changes := {node_id: _undone(weights) for node_id, weights in _maintenance_votes(design).items()}:
        yield RunbookStep(
            msg("Restore the designed votes"),
            (_by_node(design, changes, name),),
            (_SHOW_VOTES,),
            _designed_votes(design),
            is_condition=True,
            node_actions=_node_actions(changes),
        )


def quorum_warning(design: Design) -> Iterator[Message]:
    """Name the nodes that the cluster cannot do without, even after :func:`lend_vote`."""
    changes = _maintenance_votes(design)
    needed = (it for it in design.nodes if not _keeps_quorum(design, _without(design, it), changes.get(it.id, {})))
    names = tuple(node.name for node in needed)
    if names:
        yield msg_n(
            "Without {nodes}, the cluster can lose quorum. Plan downtime for all VMs before you restart this server.",
            "Without one of {nodes}, the cluster can lose quorum. Plan downtime for all VMs before you restart one.",
            len(names),
            nodes=names,
        )


def only_nodes(design: Design) -> list[Node]:
    """Return the nodes that are alone at their site."""
    return [node for node in design.nodes if len(design.nodes_in(node.site)) == 1]


def _site_outage_votes(design: Design, site: Site) -> Weights:
    """Where no votes make up for the site's witness, they may still allow its nodes to be shut down."""
    off, usual = _without(design, site), _reserve_votes(design, failing((site,)))
    weights = _saving_quorum(design, off, usual)
    if weights is None:
        weights = _saving_quorum(design, Down(nodes=off.nodes), usual)
    return weights or {}


def _maintenance_votes(design: Design) -> dict[str, Weights]:
    """Return the changes for the maintenance of each node that needs any."""
    alone = only_nodes(design)
    changes = {}
    for node in design.nodes:
        usual: Weights = {}
        if (stand_in := _stand_in(design, node)) is not None:
            usual = {stand_in.id: 1, node.id: 0}
        elif node in alone:
            usual = _reserve_votes(design, failing((node,)))
        if weights := _saving_quorum(design, _without(design, node), usual):
            changes[node.id] = weights
    return changes


def _stand_in(design: Design, node: Node) -> Node | None:
    """Return the node of the same site that can take over this one's vote."""
    if not node.votes or design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return None
    return next((other for other in design.nodes_in(node.site) if not other.votes), None)


def _saving_quorum(design: Design, off: Down, usual: Weights) -> Weights | None:
    """Return the usual changes, or the least further ones that keep quorum; None if no votes can keep it."""
    given = {node.id: 1 for node in design.nodes if node.id not in off.nodes and not node.votes}
    removed = {node.id: 0 for node in design.nodes if node.id in off.nodes and node.votes}
    for weights in (usual, given, usual | removed, given | removed):
        if _keeps_quorum(design, off, weights):
            return weights
    return None


def _without(design: Design, element: Node | Site) -> Down:
    """Return what is down while the element is switched off, and where the witness is for that time."""
    if isinstance(element, Node):
        return down_by(design, failing((element,)))
    off = switched_off_with(design, element)
    share_site = temporary_share_site(design, element)
    return off if share_site is None else replace(off, temporary_share=frozenset({share_site.id}))


def _keeps_quorum(design: Design, off: Down, weights: Weights) -> bool:
    """Count the votes after a clean shutdown. Dynamic quorum recounts as each node leaves, before a witness goes."""
    members = tuple(node.id for node in design.nodes if node.id not in off.nodes)
    # A VM with the share has migrated or been shut down by then. The second is taken, which asks for no witness.
    has_share_in_vm = isinstance(design.witness_host, VirtualMachine)
    while_leaving = Down(nodes=off.nodes if has_share_in_vm else frozenset(), temporary_share=off.temporary_share)
    votes = settled_votes(design, members, while_leaving, weights)
    # The witness cannot carry a cluster alone, unless no node has a vote to begin with.
    has_voter = votes.of(members) > 0 or design.cluster.quorum.mode is QuorumMode.DISK_ONLY
    return has_voter and bool(count_votes(design, votes, off).winners)


def _reserve_votes(design: Design, losses: Instant) -> Weights:
    """Give the surviving nodes their votes, if none has one, or if fewer nodes can then stop the cluster by failing.

    That need not be so. With static votes, a 2+1 that has lost S1 would need all of P1, P2 and the witness.
    """
    lost = down_by(design, losses).nodes
    survivors = [node for node in design.nodes if node.id not in lost]
    reserve = [node for node in survivors if not node.votes]
    if not reserve or design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return {}
    voters = [node.evolve(votes=1) for node in reserve]
    restored = design.evolve(nodes=replace_by_id(design.nodes, *voters))
    is_needed = reserve == survivors or len(_critical_nodes(restored, losses)) < len(_critical_nodes(design, losses))
    return {node.id: 1 for node in reserve} if is_needed else {}


def _critical_nodes(design: Design, losses: Instant) -> list[Node]:
    """Return the nodes whose failure costs quorum, once the cluster has settled after the losses."""
    down = down_by(design, losses)
    members = [node for node in design.nodes if node.id not in down.nodes]
    votes = settled_votes(design, tuple(node.id for node in members), down)
    critical = []
    for node in members:
        without_node = down.plus(_without(design, node))
        if not count_votes(design, votes, without_node).winners:
            critical.append(node)
    return critical


def _undone(weights: Weights) -> Weights:
    given_back = {node_id: 1 for node_id, weight in weights.items() if not weight}
    removed_again = {node_id: 0 for node_id, weight in weights.items() if weight}
    return given_back | removed_again


def _vote_step(design: Design, title: Message, weights: Weights, notes: tuple[Message, ...]) -> RunbookStep:
    voting = tuple(node.name for node in design.nodes if weights.get(node.id) == 1)
    silent = tuple(node.name for node in design.nodes if weights.get(node.id, node.votes) == 0)
    seen = _silent_text(silent) if 0 in weights.values() else msg("NodeWeight is 1 on {nodes}.", nodes=voting)
    return RunbookStep(
        title, (_command(design, weights),), (_SHOW_VOTES,), seen, notes=notes, actions=set_votes(weights)
    )


def _restore_votes(design: Design, changed: Weights) -> Iterator[RunbookStep]:
    if weights := _undone(changed):
        yield RunbookStep(
            msg("Restore the designed votes"),
            (_command(design, weights),),
            (_SHOW_VOTES,),
            _designed_votes(design),
            notes=(msg("Until this step, a site failure may need forced quorum."),),
            is_condition=True,
            actions=set_votes(weights),
        )


def _lending_notes(design: Design, changes: Mapping[str, Weights]) -> Iterator[Message]:
    standing_in: list[tuple[str, str]] = []
    giving_up = []
    for node in map(design.node, changes):
        weights, stand_in = changes[node.id], _stand_in(design, node)
        if stand_in is not None and weights == {stand_in.id: 1, node.id: 0}:
            standing_in.append((stand_in.name, node.name))
            continue
        if 1 in weights.values():
            yield msg("While {node} is maintained, every other server gets a vote.", node=node.name)
        if node.id in weights:
            giving_up.append(node.name)
    for stand_in_name, names in multimap(standing_in).items():
        yield msg("{node} stands in for {nodes}, so the site keeps its votes.", node=stand_in_name, nodes=tuple(names))
    if giving_up:
        yield msg(
            "The cluster would stop without the vote of a server that is off, so that vote is removed first: {nodes}.",
            nodes=tuple(giving_up),
        )


def _hotfix_note(design: Design, weights: Weights) -> Iterator[Message]:
    """Build has named the hotfix if the design itself removes a vote."""
    is_first_removal = 0 in weights.values() and all(node.votes for node in design.nodes)
    if is_first_removal and not {Era.W2008R2, Era.W2008R2SP1}.isdisjoint(design.eras):
        yield msg("Removing a vote requires hotfix KB2494036 on every server.")


def _designed_votes(design: Design) -> Message:
    return _silent_text(tuple(node.name for node in design.nodes if not node.votes))


def _silent_text(names: tuple[str, ...]) -> Message:
    if not names:
        return msg("NodeWeight is 1 on every server.")
    return msg("NodeWeight is 0 on {nodes}, and 1 on every other server.", nodes=names)


def _node_actions(changes: Mapping[str, Weights]) -> NodeActions:
    return tuple((node_id, set_votes(weights)) for node_id, weights in changes.items())


def _command(design: Design, weights: Weights) -> RunbookCommand:
    parts = []
    for vote, node_ids in multimap((weight, node_id) for node_id, weight in weights.items()).items():
        rows = [{"Node": quoted(design.name_of(node_id))} for node_id in node_ids]
        parts.append(repeated(rows, _set_vote("$Node", vote)))
    return RunbookCommand("\n".join(parts), _SOURCES)


def _by_node(design: Design, changes: Mapping[str, Weights], name: str) -> RunbookCommand:
    """Set the votes that depend on the node in ``name``. Nodes with equal commands share one condition."""
    bodies = ((tuple(_own_lines(design, key, weights, name)), design.name_of(key)) for key, weights in changes.items())
    lines: list[str] = []
    for body, names in multimap(bodies).items():
        lines += when(f"{array_of(names)} -contains {name}", *body)
    return RunbookCommand("\n".join(lines), _SOURCES)


def _own_lines(design: Design, maintained_id: str, weights: Weights, name: str) -> Iterable[str]:
    for node_id, weight in weights.items():
        yield _set_vote(name if node_id == maintained_id else quoted(design.name_of(node_id)), weight)


def _set_vote(name: str, vote: int) -> str:
    return f"(Get-ClusterNode -Name {name}).NodeWeight = {vote}"
