"""The words of the row for memory: whether the VMs get all that they want after a failure, and how much stays free.

The row is about a lost site, or in a design with one site about a failed server. Its target covers every failure, so
if a failed server leaves less memory than a lost site, the row gives that figure too.
"""

from math import ceil

from designer.analysis.figures.survivors import site_loss_ids
from designer.analysis.headroom import Headroom, checked_headroom, site_loss_headroom, worst_headroom_with_freed_vms
from designer.analysis.headroom_texts import after_growth
from designer.assessment.requirement_table.row import NO_TARGET, NOT_ASSESSED, RequirementRow, RowId
from designer.base.texts import Message, msg, msg_n, with_semicolons
from designer.base.units import MIB_PER_GIB, gib_text, percent_text
from designer.infrastructure.storage.racks import SiteText, spans_racks, worded_for
from designer.model.design import Design

_AFTER_SITE = SiteText(msg("Memory after a site is lost"), msg("Memory after a rack is lost"))
_AFTER_SERVER = msg("Memory after a server fails")
_OVERFLOW = SiteText(msg("too little at the VMs' own site"), msg("too little in the VMs' own rack"))


def memory_subject(design: Design) -> Message:
    return _AFTER_SERVER if design.is_single_site else worded_for(_AFTER_SITE, design)


def memory_result_row(design: Design) -> RequirementRow:
    """Return the row without a target or a status."""
    worst = checked_headroom(design)
    if worst is None:
        return RequirementRow(RowId.MEMORY, memory_subject(design), NO_TARGET, NOT_ASSESSED)

    of_site = None if design.is_single_site else site_loss_headroom(design)
    target = design.cluster.targets.headroom_percent
    if of_site is not None and worst.is_on_site and of_site.today.percent < 0:
        worst = of_site  # the row's own subject is short already, and the row for a failed server tells the rest
    if of_site is not None and worst.meets(target):
        result, detail = _texts(design, of_site)
        if worst.rounded_text != of_site.rounded_text:
            detail = with_semicolons(detail, _with_case(design, worst, worst.rounded_text or worst.text))
    else:
        result, detail = _texts(design, worst)
        detail = _with_case(design, worst, detail)

    detail = with_semicolons(detail, _lacking_with_freed_vms(design))
    kind = "squeezed" if worst.is_squeezed else ""
    return RequirementRow(RowId.MEMORY, memory_subject(design), NO_TARGET, result, detail=detail, kind=kind)


def _texts(design: Design, room: Headroom) -> tuple[Message, Message]:
    """Return what the VMs get in this case, and the figure."""
    lacking_mib = room.lacking_mib
    lacking = after_growth(design, msg("{memory} short", memory=_whole_gib(lacking_mib)))
    if count := len(room.not_started):
        result = msg_n("{n} VM cannot start", "{n} VMs cannot start", count)
        return result, lacking if lacking_mib > 0 else msg("no server has enough left")
    if room.is_squeezed:
        percent = ceil(100 * (room.pool.wanted_mib - room.pool.available_mib) / room.pool.wanted_mib)
        return msg("VMs get {share} less memory", share=percent_text(percent)), msg("through Dynamic Memory")
    if room.today.percent < 0:
        return worded_for(_OVERFLOW, design), lacking
    if lacking_mib > 0:
        return msg("enough only for today's VMs"), lacking
    free = msg("{share} stays free", share=room.rounded_text) if room.rounded_text else msg("nothing stays free")
    return msg("VMs get their full memory"), after_growth(design, free)


def _with_case(design: Design, room: Headroom, figure: Message) -> Message:
    """Name the case of the figure, unless the row's subject does."""
    if not room.lost:
        return msg("{figure} in normal operation", figure=figure)
    if design.is_single_site or room.lost in site_loss_ids(design):
        return figure
    if room.is_on_site and not spans_racks(design):
        return msg("{figure} on site if only a server fails", figure=figure)
    return msg("{figure} if a server fails instead", figure=figure)


def _lacking_with_freed_vms(design: Design) -> Message | None:
    """Give the memory that is lacking once the VMs that cannot fail over can. The result leaves those out."""
    room = worst_headroom_with_freed_vms(design)
    if room is None or room.lacking_mib <= 0:
        return None
    return msg("{memory} short counting VMs that cannot fail over", memory=_whole_gib(room.lacking_mib))


def _whole_gib(size_mib: float) -> Message:
    return gib_text(ceil(size_mib / MIB_PER_GIB))
