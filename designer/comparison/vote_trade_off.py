"""What a stretched cluster gives up because some of its nodes have no vote."""

from designer.assessment.assess import Assessment
from designer.assessment.effects import lan_cut
from designer.assessment.missing_vote import voting_sites
from designer.base.texts import Message, msg_n
from designer.resilience.evaluation.name_lists import named


def vote_trade_off(variant: Assessment) -> Message | None:
    """Say what a stretched cluster gives up because some nodes have no vote; None if it gives up nothing."""
    return variant.derived(_vote_trade_off)


def _vote_trade_off(variant: Assessment) -> Message | None:
    """Compare a cut of the LAN with the same cut while every node has a vote."""
    design = variant.design
    silent = [node.id for node in design.nodes if not node.votes]
    if not silent or len(voting_sites(design)) < 2:
        return None
    all_voting = design.evolve(nodes=tuple(node.evolve(votes=1) for node in design.nodes))
    cut, usual_cut = variant.lan_cut, lan_cut(all_voting)
    if cut is None or usual_cut is None:
        return None
    nodes = named(design, silent)
    if cut.is_race and not usual_cut.is_race:
        return msg_n(
            "Because {nodes} has no vote, the sites race for the witness if only the LAN between them fails, and the "
            "VMs at the losing site are interrupted.",
            "Because {nodes} have no vote, the sites race for the witness if only the LAN between them fails, and the "
            "VMs at the losing site are interrupted.",
            len(silent),
            nodes=nodes,
        )
    if cut.stopped_count > usual_cut.stopped_count:
        return msg_n(
            "Because {nodes} has no vote, a failure of the LAN between the sites interrupts more VMs.",
            "Because {nodes} have no vote, a failure of the LAN between the sites interrupts more VMs.",
            len(silent),
            nodes=nodes,
        )
    return None
