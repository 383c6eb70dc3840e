"""The glossary: definitions of the technical terms that occur in the document."""

import re
from collections.abc import Iterable

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.report.content import Facts, Paragraph, Section
from designer.report.sections.by_architecture.lookup import writer_of


class _Term(Struct, frozen=True):
    """A term, its definition, and the word prefixes that detect it in either language."""

    name: str
    meaning: Message
    beginnings: tuple[str, ...] = ()


_TERMS = (
    _Term("active-active", msg("two arrays that both present the same volume, and keep its copies identical")),
    _Term("blackout", msg("the pause during a live migration in which the virtual machine does not respond")),
    _Term("broker", msg("the clustered role that receives replication for a cluster and knows where each replica is")),
    _Term(
        "Cluster Enabler",
        msg("storage vendor software that coordinates array replication with cluster failover between sites"),
    ),
    _Term(
        "CSV", msg("Cluster Shared Volume: a volume that all servers use at the same time"), ("CSV", "Cluster Shared")
    ),
    _Term(
        "Dynamic Memory", msg("a Hyper-V feature that adjusts the memory of a virtual machine to its current demand")
    ),
    _Term("fabric", msg("the storage network between servers and arrays; each site has two for redundancy")),
    _Term("failover", msg("the restart of a workload on another component after a failure")),
    _Term("HBA", msg("host bus adapter: connects a server to its storage")),
    _Term("heartbeat", msg("periodic messages that cluster servers exchange to detect failures")),
    _Term(
        "Hyper-V Replica",
        msg("the Hyper-V feature that copies a VM's changes, at intervals, to a replica that is switched off"),
    ),
    _Term("Live Migration", msg("moving a running virtual machine to another server")),
    _Term("LUN", msg("logical unit number: a volume that the storage presents to the servers")),
    _Term(
        "mediator",
        msg("the arbiter that decides which of two arrays continues when they lose contact"),
        ("mediator", "mediátor"),
    ),
    _Term("MPIO", msg("multipath I/O: the Windows feature that uses several paths to one volume")),
    _Term("node", msg("a server that is a member of the cluster"), ("nod",)),
    _Term("pool", msg("the drives of all servers, from which Storage Spaces Direct creates volumes"), ("pool", "fond")),
    _Term("quorum", msg("the majority of votes that the cluster needs to keep running")),
    _Term(
        "R1, R2", msg("the writable source copy of a volume (R1) and its replica at the other site (R2)"), ("R1", "R2")
    ),
    _Term("RPO", msg("recovery point objective: the maximum acceptable data loss, expressed as time")),
    _Term("RTO", msg("recovery time objective: the longest acceptable outage")),
    _Term("S2D", msg("Storage Spaces Direct: shared storage on the servers' own drives")),
    _Term("Storage Replica", msg("the Windows feature with which servers replicate volumes to other servers")),
    _Term("Storage Spaces Direct", msg("the Windows feature that builds shared storage from the servers' own drives")),
    _Term("VM", msg("virtual machine")),
    _Term(
        "witness",
        msg("an additional quorum vote that belongs to no server; it breaks the tie when the sites lose contact"),
    ),
)


def glossary_section(texts: Iterable[str], design: Design) -> Section:
    """List the terms that occur in the rendered texts, alphabetically."""
    text = "\n".join(texts)
    meanings = writer_of(design).glossary
    known = tuple((term.name, meanings.get(term.name, term.meaning)) for term in _TERMS if _occurs_in(term, text))
    return Section(
        msg("Glossary"),
        (
            Paragraph(msg("This document uses the following technical terms."), name="introduction"),
            Facts(known, name="terms"),
        ),
    )


def _occurs_in(term: _Term, text: str) -> bool:
    beginnings = "|".join(map(re.escape, term.beginnings or (term.name,)))
    return re.search(rf"\b(?:{beginnings})", text, re.IGNORECASE) is not None
