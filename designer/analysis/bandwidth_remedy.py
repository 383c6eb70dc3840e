"""Keeps the rules from advising more bandwidth between the sites than can be had."""

from collections.abc import Iterable

from designer.base.texts import Message, msg, sentences
from designer.base.units import rate_text
from designer.infrastructure.topology.carriers import carriers_of
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.planning.extent import inter_site_links
from designer.planning.network.circuit_speeds import circuit_mbit


def bandwidth_remedy(
    design: Design, link_ids: Iterable[str], usual: Message, otherwise: Message, *, needed_mbit: float = 0
) -> Message:
    """Return the ``usual`` remedy, which adds bandwidth to these links, unless that cannot be had.

    It cannot if the links already have the most that is available, or if ``needed_mbit`` is more than that.
    """
    most_mbit = design.cluster.requirements.max_link_mbit
    if most_mbit is None or not (circuits := _circuits(design, set(link_ids))):
        return usual
    can_grow = any(circuit_mbit(link) < most_mbit for link in circuits)
    if can_grow and needed_mbit <= most_mbit:
        return usual
    return sentences(msg("Only {rate} can be had between the sites.", rate=rate_text(most_mbit)), otherwise)


def _circuits(design: Design, link_ids: set[str]) -> list[NetworkLink | ReplicationLink]:
    """Return those of the links that join the sites; for replication over other links, these."""
    circuits: list[NetworkLink | ReplicationLink] = []
    for link in inter_site_links(design):
        if link.id in link_ids:
            carriers = carriers_of(design, link) if isinstance(link, ReplicationLink) else ()
            circuits += carriers or (link,)
    return circuits
