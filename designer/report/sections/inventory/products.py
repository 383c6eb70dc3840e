"""How each storage product of a design keeps the data at two sites: the explanation and its key facts."""

from collections.abc import Iterator

from designer.analysis.bom.licences import replication_label
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import (
    MIB_PER_GIB,
    US_PER_MS,
    US_PER_S,
    exact_duration_text,
    memory_text,
    milliseconds_text,
)
from designer.model.array import LunPair, ReplicationMode
from designer.model.default_names import at_site_text
from designer.model.design import Design
from designer.model.products import mediator_of, product_of, products_of
from designer.model.reference.limits import Limit, Standing
from designer.model.storage.product import Arbitration, StorageProduct, Switching
from designer.report.citations import citations
from designer.report.content import Block, Facts, Look, Paragraph, Text
from designer.resilience.evaluation.name_lists import named
from designer.storage.arbitration import lacks_preference
from designer.storage.capacity.pool_capacity import pool_capacity
from designer.storage.pool_quorum import has_four_copies

_Fact = tuple[Text, Text]
_EXPLAINED = frozenset({Switching.BOTH_ACTIVE, Switching.CLUSTER, Switching.POOL})
_FOUR_COPIES = msg(
    "For four copies Microsoft states more, and the results follow it: the surviving rack tolerates one further failed "
    "drive, or node if it has several. The cluster still needs its own quorum, which a rack and a node failing at the "
    "same moment take away."
)


def explained_products(design: Design) -> tuple[StorageProduct, ...]:
    """Return the design's products that work without a Cluster Enabler."""
    return tuple(product for product in products_of(design) if product.switching in _EXPLAINED)


def product_names(design: Design) -> tuple[str, ...]:
    """Return the names of the design's products, omitting replication of an unknown kind."""
    return tuple(
        name for product in products_of(design) if product.sources for name in replication_names(design, product)
    )


def replication_names(design: Design, product: StorageProduct) -> tuple[str, ...]:
    """Name what replicates: under a Cluster Enabler the array feature, as the design may name another Enabler."""
    modes = (lun.mode for lun in design.luns if lun.r2 is not None and product_of(design, lun) is product)
    return tuple(dict.fromkeys(replication_label(product, mode) for mode in modes)) or (product.label,)


def principle(product: StorageProduct) -> Message:
    """Explain in a few sentences how one of :func:`explained_products` works."""
    if product.switching is Switching.POOL:
        return msg(
            "Storage Spaces Direct joins the drives of all nodes into one pool and keeps copies of every volume in "
            "both racks. Every node can use every volume, so a VM moves between the racks without a storage operation."
        )
    if product.arbitration is None:
        return msg(
            "Storage Replica replicates the volumes between the sites. The nodes send the writes over SMB, so "
            "replication needs a running node at each site. Its direction follows the owner of the volume; a VM on a "
            "Cluster Shared Volume can run at the other site, with its I/O redirected over the link."
        )
    if product.arbitration.serves_both:
        return msg(
            "{product} mirrors every write synchronously and presents each volume from both arrays as one disk "
            "(active-active). A VM moves between the sites without a storage operation.",
            product=product.label,
        )
    return msg(
        "{product} mirrors every write synchronously and presents each volume from both arrays as one disk. One array "
        "serves it while the paths to the other stand by, so the I/O of a VM at the other site crosses the link.",
        product=product.label,
    )


def product_blocks(design: Design) -> Iterator[Block]:
    """Yield the principle, key facts and sources of each product that works without a Cluster Enabler."""
    for product in explained_products(design):
        luns = [lun for lun in design.luns if _is_protected(design, lun) and product_of(design, lun) is product]
        yield Paragraph(principle(product))
        yield Facts(((msg("Product"), product.label), *_facts(design, product, luns), *_latency(product, luns)))
        if cited := citations(product.sources):
            yield Paragraph(msg("Vendor documentation: {sources}.", sources=cited), Look.NOTE)


def arbitration_paragraphs(design: Design) -> Iterator[Paragraph]:
    """Yield how the storage's own arbitration relates to the cluster's quorum."""
    for product in explained_products(design):
        if product.switching is Switching.POOL:
            text = msg(
                "The pool has a quorum of its own: the surviving nodes need more than half of its drives, or exactly "
                "half and the owner of the pool. It follows the cluster's decision, so the two cannot choose "
                "different racks."
            )
            if has_four_copies(design):
                text = sentences(text, _FOUR_COPIES)
        elif product.arbitration is None:
            text = msg(
                "{product} has no arbitration of its own: the volumes come online at the site that has quorum.",
                product=product.label,
            )
        else:
            text = msg(
                "The arrays of {product} arbitrate separately from the cluster. If all links fail, the VMs keep "
                "running only where both choose the same site, so both should prefer the same one.",
                product=product.label,
            )
        yield Paragraph(text)
    if design.witness is not None and design.witness.mirrored:
        yield Paragraph(msg("The witness disk is mirrored, so its vote goes to the site whose array continues."))


def io_pause(design: Design, arbitration: Arbitration) -> Limit[int]:
    """Return the I/O pause in microseconds; a value entered in the design counts as an assumption."""
    entered_ms, known = design.cluster.timings.io_pause_ms, arbitration.io_pause_s
    if entered_ms is not None:
        return Limit(entered_ms * US_PER_MS, (), Standing.JUDGEMENT)
    return Limit(known.value * US_PER_S, known.references, known.standing)


def _is_protected(design: Design, lun: LunPair) -> bool:
    return lun.r2 is not None or design.is_pooled(lun)


def _facts(design: Design, product: StorageProduct, luns: list[LunPair]) -> Iterator[_Fact]:
    if product.switching is Switching.POOL:
        yield from _pool_facts(design)
        return
    yield msg("Unit of replication"), product.words.unit
    if product.arbitration is None:
        yield msg("Arbitration"), msg("the cluster's quorum")
        yield msg("Source of replication"), _sides(design, luns)
        return
    pause = io_pause(design, product.arbitration)
    yield msg("Arbitration"), _arbitration(design, product.arbitration)
    yield msg("Mediator"), _mediator(design)
    yield msg("Preferred side"), _sides(design, luns)
    yield msg("Host paths"), _paths(design)
    yield msg("I/O pause during arbitration"), _graded(exact_duration_text(pause.value), pause)


def _arbitration(design: Design, arbitration: Arbitration) -> Message:
    if mediator_of(design) is None:
        return msg("The preferred array continues after a link failure. If it fails itself, its volumes go offline.")
    link = (
        msg("After a link failure, the first array to reach the mediator continues; the preferred has a head start.")
        if arbitration.races
        else msg("After a link failure, the preferred array continues.")
    )
    both = msg("If the link and the mediator fail at once, both arrays stop")
    return sentences(
        link,
        msg("After an array failure, the mediator lets the other array continue."),
        msg("{title}.", title=_graded(both, arbitration.needs_mediator)),
    )


def _mediator(design: Design) -> Message:
    mediator = mediator_of(design)
    if mediator is None:
        return msg("no mediator")
    if mediator.hosted_by is not None:
        return msg("{name}, in the VM {vm}", name=mediator.name, vm=design.name_of(mediator.hosted_by))
    if mediator.site is not None:
        return msg("{name}, {where}", name=mediator.name, where=at_site_text(design.name_of(mediator.site)))
    if design.mediator is None:
        return msg("outside both sites")
    return msg("{name}, as a cloud service", name=mediator.name)


def _sides(design: Design, luns: list[LunPair]) -> Message:
    racing = [lun.id for lun in luns if lacks_preference(lun)]
    luns = [lun for lun in luns if not lacks_preference(lun)]
    sides = tuple(
        msg(
            "{array} at {site} ({volumes})",
            array=design.name_of(array),
            site=design.name_of(design.array(array).site),
            volumes=named(design, (lun.id for lun in luns if lun.writable_array == array)),
        )
        for array in dict.fromkeys(lun.writable_array for lun in luns)
    )
    if racing:
        sides += (msg("none ({volumes})", volumes=named(design, racing)),)
    return msg("{items}", items=sides)


def _paths(design: Design) -> Message:
    remote = {link.node for link in design.san_links if design.array(link.array).site != design.node(link.node).site}
    if not remote:
        return msg("local: each node reaches only the array of its site, and needs CSV redirection if that fails")
    if len(remote) == len(design.nodes):
        return msg("uniform: each node reaches both arrays, and MPIO changes paths if one fails")
    ids = (node.id for node in design.nodes if node.id in remote)
    return msg("mixed: both arrays are reachable only from {nodes}", nodes=named(design, ids))


def _pool_facts(design: Design) -> Iterator[_Fact]:
    pool, capacity = design.pool, pool_capacity(design)
    if pool is None or capacity is None:
        return
    drives = msg_n("{n} drive", "{n} drives", sum(node.drives for node in design.nodes))
    yield msg("Arbitration"), msg("the cluster's quorum, then the pool's")
    yield msg("Copies"), msg("{total}, with {each} in each rack", total=pool.copies, each=pool.copies // 2)
    yield msg("Raw capacity"), msg("{size} ({drives})", size=_size(capacity.raw_gib), drives=drives)
    yield msg("Reserve for repairs"), _size(capacity.reserve_gib)
    yield msg("Usable capacity"), _size(capacity.usable_gib)
    yield msg("Allocated to volumes"), _size(capacity.volumes_gib)


def _size(gib: int) -> Message:
    return memory_text(gib * MIB_PER_GIB)


def _latency(product: StorageProduct, luns: list[LunPair]) -> Iterator[_Fact]:
    is_sync = any(lun.mode is ReplicationMode.SYNC for lun in luns)
    limit = product.longest_rtt_us(ReplicationMode.SYNC if is_sync else ReplicationMode.ASYNC)
    if limit is not None:
        yield msg("Latency limit (RTT)"), _graded(milliseconds_text(limit.value), limit)


def _graded(value: Text, limit: Limit[int] | Limit[bool]) -> Message:
    """Add the vendor's documents for the figure, or say that it is assumed."""
    if limit.standing is Standing.PUBLISHED:
        return sentences(msg("{value}", value=value), *citations(limit.references))
    return msg("{value} ({origin})", value=value, origin=msg("assumed"))
