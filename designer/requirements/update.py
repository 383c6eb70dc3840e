"""Bring the VMs of every variant up to date with a newer inventory (docs/importing.md)."""

from designer.base.texts import Message, msg
from designer.model.project import Project


def source_text(project: Project) -> Message | None:
    """Name the inventory that the VMs come from, and what its update changed."""
    if (estate := project.estate) is None:
        return None
    source = msg("From {file}", file=estate.file or estate.source)
    counts = estate.last_import and estate.last_import.counts
    return msg("{field}: {reason}", field=source, reason=counts_text(*counts)) if counts else source


def counts_text(added: int, removed: int, changed: int) -> Message:
    return msg("{added} added, {removed} removed, {changed} changed", added=added, removed=removed, changed=changed)
