"""The sentences that state the headroom and the CPU use."""

from designer.analysis.figures.survivors import not_counted_text
from designer.analysis.headroom import Headroom
from designer.base.texts import Message, msg, msg_n, sentence_of, sentences
from designer.base.units import memory_text, percent_text
from designer.model.design import Design
from designer.planning.assumed_sizes import unassessed_clause
from designer.resilience.evaluation.name_lists import named


def cpu_use_reason(design: Design, use: Headroom) -> Message:
    """Set the measured CPU use against the cores that this case leaves."""
    return msg(
        "In the worst case the VMs run on {nodes}, with {cores} in total. The measured CPU use takes {share}.",
        nodes=named(design, use.pool.nodes),
        cores=msg_n("{n} core", "{n} cores", use.pool.cores),
        share=after_growth(design, use.grown.busy_text),
    )


def after_growth(design: Design, figure: Message) -> Message:
    """Say that a figure includes the growth, if the design has any."""
    return msg("{figure} after growth", figure=figure) if design.planned_growth_percent else figure


def todays_load_note(design: Design) -> Message | None:
    """Say that a result leaves out the growth; None if the design has none."""
    return msg("at today's load") if design.planned_growth_percent else None


def headroom_text(design: Design, room: Headroom) -> Message:
    """What is free after the loss, or what the VMs lack."""
    pool, both = room.pool, _today_and_grown_sentence(room)
    if not room.lost:
        return both
    lost, nodes, available = design.name_of(room.lost), named(design, pool.nodes), memory_text(pool.available_mib)
    if pool.wanted_mib <= pool.available_mib:
        figures = msg(
            "After the failure of {lost}, {free} of {available} stays free on {nodes} ({percent}).",
            lost=lost,
            free=memory_text(pool.available_mib - pool.wanted_mib),
            available=available,
            nodes=nodes,
            percent=percent_text(pool.free_percent, 1),
        )
    elif pool.needed_mib <= pool.available_mib and not room.has_overflow:
        figures = msg(
            "After the failure of {lost}, no memory stays free on {nodes}. The VMs need {needed} of the {available} "
            "available, and fit only because Dynamic Memory reduces their buffers.",
            lost=lost,
            nodes=nodes,
            needed=memory_text(pool.needed_mib),
            available=available,
        )
    else:
        figures = msg(
            "After the failure of {lost}, no memory stays free on {nodes}: the VMs need {needed} and {available} is "
            "available.",
            lost=lost,
            nodes=nodes,
            needed=memory_text(pool.wanted_mib if room.has_overflow else pool.needed_mib),
            available=available,
        )
    off = len(room.not_started)
    return sentences(
        figures,
        not_counted_text(design, room.lost),
        msg_n("{n} VM fits on no server.", "{n} VMs fit on no server.", off) if off else None,
        both if room.growth_percent and room.today.percent > 0 else None,
    )


def _today_and_grown_sentence(room: Headroom) -> Message:
    if room.growth_percent and room.percent <= 0 < room.today.percent:
        return msg("The memory headroom is {today} today, and the planned growth uses it up.", today=room.today.text)
    return msg("The memory headroom is {figures}.", figures=today_and_grown(room))


def today_and_grown(room: Headroom) -> Message:
    both = msg("{today} today, {grown} after growth", today=room.today.text, grown=room.text)
    return both if room.growth_percent else room.text


def verdict_text(design: Design, room: Headroom) -> Message:
    """Whether the headroom target is met, followed by the figures."""
    target = design.cluster.targets.headroom_percent
    if target is None:
        verdict = None
    elif room.meets(target) and (unassessed := unassessed_clause(design)):
        verdict = sentence_of(unassessed)
    elif room.meets(target):
        verdict = msg("The memory headroom target of {target} is met.", target=percent_text(target))
    else:
        verdict = msg("The memory headroom target of {target} is missed.", target=percent_text(target))
    return sentences(verdict, headroom_text(design, room))
