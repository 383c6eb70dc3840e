"""The warning that precedes a description of replication which the design cannot carry out."""

from designer.base.texts import msg, sentences
from designer.infrastructure.storage.failover_table import NO_COPY
from designer.model.design import Design
from designer.report.content import Callout, Tone
from designer.resilience.cluster.second_site import lacks_replication_path


def missing_copy_warning(design: Design) -> tuple[Callout, ...]:
    """Return the warning, or nothing if replication has a path."""
    if not lacks_replication_path(design):
        return ()
    only_intended = msg("What this document says about replication applies only once the sites are connected.")
    return (Callout(msg("No second copy"), sentences(NO_COPY, only_intended), Tone.BAD, name="no-second-copy"),)
