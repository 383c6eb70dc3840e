"""Tick the chapters that an older high-level design printed without naming them.

Up to release 0.9, it had the chapters on the directory, security and monitoring unless they were unticked. Release
1.0.0 still printed them where an outline was stored, or where one of their passages was reworded.
"""

from designer.model.project_data.authoring import Outline
from designer.model.project_data.register import DocumentDetails

_PRINTED_BY_DEFAULT = ("directory", "security", "monitoring")
_DEFAULT_ORDER = (
    *("summary", "scope", "current-state", "registers", "changes", "variants", "criteria", "architecture", "capacity"),
    *("sites", "storage", "networks", "quorum", "settings", "migration", "outages", "scenarios", "single-points"),
    *("failures", "availability", "directory", "security", "backup", "monitoring"),
)
"""The chapters of release 1.0.0, up to the last of those three."""


def with_printed_chapters_ticked(details: DocumentDetails) -> DocumentDetails:
    stored = next((outline for outline in details.outlines if outline.profile == "hld"), None)
    reworded = {passage.name.partition("/")[0] for passage in details.passages if passage.text}
    outline = stored or Outline(profile="hld")
    order = list(outline.order)
    for chapter in _PRINTED_BY_DEFAULT:
        was_printed = (stored is not None or chapter in reworded) and chapter not in outline.omitted
        if was_printed and chapter not in order:
            # It follows the nearest of its predecessors that the order names.
            earlier = [other for other in _DEFAULT_ORDER[: _DEFAULT_ORDER.index(chapter)] if other in order]
            order.insert(order.index(earlier[-1]) + 1 if earlier else 0, chapter)
    if tuple(order) == outline.order:
        return details
    by_profile = {known.profile: known for known in (*details.outlines, outline.evolve(order=tuple(order)))}
    return details.evolve(outlines=tuple(by_profile.values()))
