"""The chapters that would describe a placeholder, and the paragraph that stands in for each.

If the storage is unknown, the chapter on storage does not describe the arrays that the simulation assumes. It only says
that the storage product is needed.
"""

from designer.model.design import Design
from designer.model.unknowns import DECIDE_FAILOVER, DECIDE_REPLICATION, DECIDE_RESTARTS, Unknown, unknowns_of
from designer.planning.assumed_sizes import unknown_sentence
from designer.report.chapter import Chapter
from designer.report.content import Paragraph, Section
from designer.report.profile import Profile

_DEPENDS_ON = {
    Chapter.STORAGE: DECIDE_REPLICATION,
    Chapter.CABLING: frozenset({Unknown.STORAGE}),
    Chapter.MIGRATION: DECIDE_RESTARTS,
    Chapter.VALIDATION: DECIDE_RESTARTS,
    Chapter.OUTAGES: DECIDE_FAILOVER,
    Chapter.FAILURES: DECIDE_FAILOVER,
    Chapter.SINGLE_POINTS: DECIDE_FAILOVER,
    Chapter.AVAILABILITY: DECIDE_FAILOVER,
    Chapter.RUNBOOK: DECIDE_FAILOVER,
    Chapter.TESTS: DECIDE_FAILOVER,
}


def chapters_with_unknowns(design: Design) -> set[Chapter]:
    """Return the chapters whose tables would describe a placeholder."""
    unknowns = unknowns_of(design)
    return {chapter for chapter, needed in _DEPENDS_ON.items() if not needed.isdisjoint(unknowns)}


def unknown_chapter(chapter: Chapter, design: Design, profile: Profile) -> Section | None:
    """Return what stands in for a chapter that depends on something unknown; None if it can be written."""
    needed = _DEPENDS_ON.get(chapter, frozenset())
    # The high-level design leaves out only the rows that it cannot fill.
    if chapter is Chapter.CAPACITY and profile is not Profile.HLD:
        needed = frozenset({Unknown.HOST_MEMORY, Unknown.HOST_CORES})
    text = unknown_sentence(design, needed)
    return None if text is None else Section(chapter.heading, (Paragraph(text, name="unknown"),))
