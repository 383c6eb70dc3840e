"""Steps that adjust the votes of a stretched cluster in which some nodes have none.

Dynamic quorum never gives a vote to a node whose NodeWeight is 0 (S42). In a 3+1 in which only P1 and S1 vote, the
cluster therefore depends on P1 alone while S1 is down, although P2 and P3 are healthy. So P2 and P3 get their votes
back for that time, and P2 votes in place of P1 while P1 is maintained.
"""

from collections.abc import Iterable, Iterator

from designer.base.ids import replace_by_id
from designer.base.texts import Message, msg, msg_n
from designer.model.design import Design
from designer.model.node import Node
from designer.model.policy import QuorumMode
from designer.model.site import Site
from designer.resilience.cluster.fault_syntax import Instant, down_by, failing
from designer.resilience.cluster.votes import count_votes, settled_votes
from designer.runbook import cmdlets
from designer.runbook.loops import array_of, when
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep

_SOURCES = ("S42", "S45")
_SHOW_VOTES = RunbookCommand("Get-ClusterNode | Format-Table Name, State, NodeWeight", ("S42",))


def give_votes_back(design: Design, absent: Site) -> Iterator[RunbookStep]:
    """Yield the step for the time without a site, if more votes make the remaining nodes safer."""
    if nodes := _reserve_voters(design, failing((absent,))):
        names = tuple(node.name for node in nodes)
        yield RunbookStep(
            msg("Give the removed votes back while {site} is down", site=absent.name),
            (RunbookCommand("\n".join(_giving(nodes)), _SOURCES),),
            (_SHOW_VOTES,),
            msg("NodeWeight is 1 on {nodes}.", nodes=names),
            notes=(
                msg(
                    "Windows never gives a removed vote back. Without this step, the failure of one voting node can "
                    "stop the cluster although other nodes are healthy."
                ),
            ),
        )


def remove_votes_again(design: Design, returned: Site) -> Iterator[RunbookStep]:
    """Yield the step that undoes :func:`give_votes_back`."""
    if nodes := _reserve_voters(design, failing((returned,))):
        yield RunbookStep(
            msg("Restore the designed votes"),
            (cmdlets.take_votes(nodes),),
            (_SHOW_VOTES,),
            _designed_votes(design),
            notes=(msg("Until this step, a site failure may need forced quorum."),),
            is_condition=True,
        )


def lend_vote(design: Design, name: str) -> Iterator[RunbookStep]:
    """Yield the step before a node's maintenance. ``name`` is a PowerShell expression for the node's name."""
    lines: list[str] = []
    notes = []
    for voters, stand_in in _stand_ins(design):
        names = tuple(node.name for node in voters)
        lines += when(f"{array_of(names)} -contains {name}", *_giving((stand_in,)), _set_vote(name, 0))
        notes.append(msg("{node} stands in for {nodes}, so the site keeps its votes.", node=stand_in.name, nodes=names))
    for node in only_nodes(design):
        if reserve := _reserve_voters(design, failing((node,))):
            lines += when(f"{name} -eq {quoted(node.name)}", *_giving(reserve))
            notes.append(msg("While {node} is maintained, every other node gets a vote.", node=node.name))
    if lines:
        yield RunbookStep(
            msg("Lend the node's vote"),
            (RunbookCommand("\n".join(lines), _SOURCES),),
            (_SHOW_VOTES,),
            notes=(*notes, msg("For any other node, the step changes nothing.")),
        )


def return_vote(design: Design, name: str) -> Iterator[RunbookStep]:
    """Yield the step that undoes :func:`lend_vote`. Votes are given before others are removed."""
    if not any(lend_vote(design, name)):
        return
    lines: list[str] = []
    for voters, _ in _stand_ins(design):
        lines += when(f"{array_of(node.name for node in voters)} -contains {name}", _set_vote(name, 1))
    lines.append(cmdlets.take_votes(node for node in design.nodes if not node.votes).text)
    yield RunbookStep(
        msg("Restore the designed votes"),
        (RunbookCommand("\n".join(lines), _SOURCES),),
        (_SHOW_VOTES,),
        _designed_votes(design),
        is_condition=True,
    )


def quorum_warning(design: Design) -> Iterator[Message]:
    """Name the nodes that the cluster cannot do without, even after :func:`lend_vote`."""
    lending = {node.id for voters, _ in _stand_ins(design) for node in voters}
    names = []
    for node in _critical_nodes(design, ()):
        is_covered = node in only_nodes(design) and _reserve_voters(design, failing((node,)))
        if node.id not in lending and not is_covered:
            names.append(node.name)
    if names:
        yield msg_n(
            "Without {nodes}, the cluster can lose quorum. Plan downtime for all VMs before you restart this node.",
            "Without one of {nodes}, the cluster can lose quorum. Plan downtime for all VMs before you restart one.",
            len(names),
            nodes=tuple(names),
        )


def only_nodes(design: Design) -> list[Node]:
    """Return the nodes that are alone at their site."""
    return [node for node in design.nodes if len(design.nodes_in(node.site)) == 1]


def _stand_ins(design: Design) -> Iterator[tuple[list[Node], Node]]:
    """Yield each site's voters, with the node that can take over a vote of theirs."""
    if design.cluster.quorum.mode is QuorumMode.DISK_ONLY:
        return
    for site in design.sites:
        voters = [node for node in design.nodes_in(site.id) if node.votes]
        others = [node for node in design.nodes_in(site.id) if not node.votes]
        if voters and others:
            yield voters, others[0]


def _reserve_voters(design: Design, losses: Instant) -> list[Node]:
    """Return the surviving nodes without a vote, if their votes leave fewer nodes whose failure stops the cluster.

    They need not. With static votes, a 2+1 that has lost S1 would need all of P1, P2 and the witness.
    """
    lost = down_by(design, losses).nodes
    reserve = [node for node in design.nodes if not node.votes and node.id not in lost]
    if not reserve:
        return []
    voters = [node.evolve(votes=1) for node in reserve]
    restored = design.evolve(nodes=replace_by_id(design.nodes, *voters))
    is_safer = len(_critical_nodes(restored, losses)) < len(_critical_nodes(design, losses))
    return reserve if is_safer else []


def _critical_nodes(design: Design, losses: Instant) -> list[Node]:
    """Return the nodes whose failure costs quorum, once the cluster has settled after the losses."""
    down = down_by(design, losses)
    members = [node for node in design.nodes if node.id not in down.nodes]
    votes = settled_votes(design, tuple(node.id for node in members), down)
    critical = []
    for node in members:
        without_node = down.plus(down_by(design, failing((node,))))
        if not count_votes(design, votes, without_node).winners:
            critical.append(node)
    return critical


def _designed_votes(design: Design) -> Message:
    names = tuple(node.name for node in design.nodes if not node.votes)
    return msg("NodeWeight is 0 on {nodes}, and 1 on every other node.", nodes=names)


def _giving(nodes: Iterable[Node]) -> list[str]:
    return [_set_vote(quoted(node.name), 1) for node in nodes]


def _set_vote(name: str, vote: int) -> str:
    return f"(Get-ClusterNode -Name {name}).NodeWeight = {vote}"
