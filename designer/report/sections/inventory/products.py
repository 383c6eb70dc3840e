"""How each storage product of a design keeps the data at two sites: the explanation and its key facts."""

from collections.abc import Iterator

from designer.analysis.product_labels import replication_label
from designer.base.texts import Message, msg, sentences
from designer.base.units import (
    milliseconds_text,
)
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.products import product_of, products_of
from designer.model.storage.product import StorageProduct
from designer.planning.storage_choice import local_csvs
from designer.report.by_kind import texts_for
from designer.report.citations import citations
from designer.report.content import Block, Facts, Look, Paragraph, Text
from designer.report.sections.passage_names import product_passage
from designer.report.storage_facts import Fact, graded


def explained_products(design: Design) -> tuple[StorageProduct, ...]:
    """Return the design's products that work without a Cluster Enabler."""
    return tuple(product for product in products_of(design) if texts_for(product).principle(product))


def product_names(design: Design) -> tuple[Text, ...]:
    """Return the names of the design's products, omitting replication of an unknown kind."""
    return tuple(
        name for product in products_of(design) if product.is_identified for name in replication_names(design, product)
    )


def replication_names(design: Design, product: StorageProduct) -> tuple[Text, ...]:
    """Name what replicates: under a Cluster Enabler the array feature, as the design may name another Enabler."""
    modes = (lun.mode for lun in design.luns if lun.r2 is not None and product_of(design, lun) == product)
    return tuple(dict.fromkeys(replication_label(product, mode) for mode in modes)) or (product.name,)


def local_volumes_note(design: Design) -> Message | None:
    names = tuple(lun.name for lun in local_csvs(design).values() if lun not in protected_volumes(design))
    return msg("This does not apply to {volumes}, which only one site holds.", volumes=names) if names else None


def product_blocks(design: Design) -> Iterator[Block]:
    """Yield the principle, key facts and sources of each product that works without a Cluster Enabler."""
    products = products_of(design)
    for product in products:
        texts = texts_for(product)
        if principle := texts.principle(product):
            luns = [lun for lun in protected_volumes(design) if product_of(design, lun) == product]
            facts = (*texts.facts(design, product, luns), *_latency(product, luns))
            yield Paragraph(
                sentences(principle, local_volumes_note(design)), name=product_passage("principle", product, products)
            )
            yield Facts(((msg("Product"), product.name), *facts), name=product_passage("product", product, products))
            if cited := citations(product.sources):
                yield Paragraph(
                    msg("Vendor documentation: {sources}.", sources=cited),
                    Look.NOTE,
                    name=product_passage("documentation", product, products),
                )


def arbitration_paragraphs(design: Design) -> Iterator[Paragraph]:
    """Yield how the storage's own arbitration relates to the cluster's quorum."""
    products = products_of(design)
    for product in products:
        if text := texts_for(product).quorum(design, product):
            yield Paragraph(text, name=product_passage("arbitration", product, products))
    if local_pools(design):
        yield Paragraph(
            msg("The pool has a quorum of its own, in which the drives vote. The VMs need both."), name="pool-quorum"
        )
    if design.witness is not None and design.witness.mirrored:
        yield Paragraph(
            msg("The witness disk is mirrored, so its vote goes to the site whose array continues."),
            name="mirrored-witness",
        )


def _latency(product: StorageProduct, luns: list[LunPair]) -> Iterator[Fact]:
    is_sync = any(lun.mode is ReplicationMode.SYNC for lun in luns)
    limit = product.longest_rtt_us(ReplicationMode.SYNC if is_sync else ReplicationMode.ASYNC)
    if limit is not None:
        yield msg("Latency limit (RTT)"), graded(milliseconds_text(limit.value), limit)
