"""The document's table by kind of storage: everything that it says of one kind and not of the others."""

from collections.abc import Iterable, Iterator
from typing import ClassVar

from designer.base.texts import Message, msg, sentences
from designer.base.units import exact_duration_text
from designer.infrastructure.storage.kind import StorageKind
from designer.infrastructure.storage.kinds.active_active import ActiveActive
from designer.infrastructure.storage.kinds.cluster_enabler import ArrayPair, ClusterEnabler
from designer.infrastructure.storage.kinds.pool import CampusPool
from designer.infrastructure.storage.kinds.storage_replica import StorageReplica
from designer.infrastructure.storage.kinds.stretched_pools import StretchedPools
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.pool_quorum import has_four_copies
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice, phrase_of_choice
from designer.model.products import has_unknown_storage
from designer.model.reference.limits import Standing
from designer.model.storage.product import Arbitration, StorageProduct
from designer.planning.network.qos import QOS_SOURCE
from designer.report.citations import citations
from designer.report.content import Text
from designer.report.storage_facts import (
    Fact,
    arbitration_text,
    capacity_facts,
    graded,
    io_pause,
    mediator_text,
    paths_text,
    sides_text,
)

Assumption = tuple[Message, Text, Standing]
POOL_ALERT = msg("A drive or volume is not healthy, or a repair job does not finish.")
_WITHOUT_MEDIATOR = msg("Loss of contact without a mediator")

_SWITCHING_TIMINGS = frozenset(
    (
        "disk_off_ms",
        "role_change_ms",
        "role_change_per_device_ms",
        "disk_on_ms",
        "takeover_link_up_ms",
        "takeover_link_down_ms",
        "storage_per_group_ms",
    )
)
_FOUR_COPIES = msg(
    "For four copies Microsoft states more, and the results follow it: the surviving rack tolerates one further "
    "failed drive, or server if it has several. The cluster still needs its own quorum, which a rack and a server "
    "failing at the same moment take away."
)


class StorageTexts:
    """What each chapter says of a kind. The defaults are those of array pairs, which need no explanation."""

    unused_timings: ClassVar[frozenset[str]] = frozenset()
    """Assumptions: the timings of operations that this kind never performs."""

    def principle(self, product: StorageProduct) -> Message | None:
        """Storage: how the product works. Only a product with a principle gets a table of :meth:`facts`."""
        return None

    def pooling(self, label: str) -> Message | None:
        """Say in the client's words how this variant uses the servers' drives; None for arrays."""
        return None

    def facts(self, design: Design, product: StorageProduct, luns: list[LunPair]) -> Iterable[Fact]:
        return ()

    def mode(self, design: Design, lun: LunPair) -> Text:
        """LUN map: how a protected volume is copied."""
        return phrase_of_choice(lun.mode)

    def quorum(self, design: Design, product: StorageProduct) -> Message | None:
        """Quorum: how the storage's own arbitration relates to the cluster's."""
        return None

    def network(self) -> Iterable[Message]:
        """Networks: the guide that the layout of a design with switches follows."""
        return ()

    def stretched_vlan(self) -> Iterable[Message]:
        """Networks: what that guide says of a VM VLAN that spans the sites."""
        return ()

    def assumptions(self, design: Design, product: StorageProduct) -> Iterable[Assumption]:
        return ()

    def alert(self, product: StorageProduct) -> Message:
        """Monitoring: the condition to report."""
        return sentences(
            msg("The two copies of the data are out of sync, so a site failure would lose data."),
            None if product.resumes else msg("After a link failure, check that replication has been resumed."),
        )


class _ReplicaTexts(StorageTexts):
    def principle(self, product: StorageProduct) -> Message:
        return msg(
            "Storage Replica replicates the volumes between the sites. The servers send the writes over SMB, so "
            "replication needs a running server at each site. Its direction follows the owner of the volume; a VM on "
            "a Cluster Shared Volume can run at the other site, with its I/O redirected over the link."
        )

    def facts(self, design: Design, product: StorageProduct, luns: list[LunPair]) -> Iterator[Fact]:
        yield msg("Unit of replication"), product.words.unit
        yield msg("Arbitration"), msg("the cluster's quorum")
        yield msg("Source of replication"), sides_text(design, luns)

    def quorum(self, design: Design, product: StorageProduct) -> Message:
        return msg(
            "{product} has no arbitration of its own: the volumes come online at the site that has quorum.",
            product=product.label,
        )


class _ActiveActiveTexts(StorageTexts):
    unused_timings = _SWITCHING_TIMINGS

    def principle(self, product: StorageProduct) -> Message:
        if _arbitration(product).serves_both:
            return msg(
                "{product} mirrors every write synchronously and presents each volume from both arrays as one disk "
                "(active-active). A VM moves between the sites without a storage operation.",
                product=product.opening_name,
            )
        return msg(
            "{product} mirrors every write synchronously and presents each volume from both arrays as one disk. One "
            "array serves it while the paths to the other stand by, so the I/O of a VM at the other site crosses the "
            "link.",
            product=product.opening_name,
        )

    def facts(self, design: Design, product: StorageProduct, luns: list[LunPair]) -> Iterator[Fact]:
        pause = io_pause(design, _arbitration(product))
        yield msg("Unit of replication"), product.words.unit
        yield msg("Arbitration"), arbitration_text(design, _arbitration(product))
        yield msg("Mediator"), mediator_text(design)
        if (behaviour := _arbitration(product).without_mediator).standing is not Standing.PUBLISHED:
            yield _WITHOUT_MEDIATOR, graded(name_of_choice(behaviour.value), behaviour)
        yield msg("Preferred side"), sides_text(design, luns)
        yield msg("Host paths"), paths_text(design)
        yield msg("I/O pause during arbitration"), graded(exact_duration_text(pause.value), pause)

    def quorum(self, design: Design, product: StorageProduct) -> Message:
        if has_unknown_storage(design):
            return msg("The storage is unknown, so it is not known how it behaves when the sites lose contact.")
        return msg(
            "Arrays with {product} arbitrate separately from the cluster. If all links fail, the VMs keep "
            "running only where both choose the same site, so both should prefer the same one.",
            product=product.name,
        )

    def assumptions(self, design: Design, product: StorageProduct) -> Iterator[Assumption]:
        if has_unknown_storage(design):
            return
        pause = io_pause(design, _arbitration(product))
        yield (
            msg("I/O pause when the arrays lose contact ({product})", product=product.name),
            exact_duration_text(pause.value),
            pause.standing,
        )
        if (behaviour := _arbitration(product).without_mediator).standing is not Standing.PUBLISHED:
            yield _WITHOUT_MEDIATOR, name_of_choice(behaviour.value), behaviour.standing


class _PoolTexts(StorageTexts):
    unused_timings = _SWITCHING_TIMINGS | {"manual_storage_ms"}

    def principle(self, product: StorageProduct) -> Message:
        return msg(
            "Storage Spaces Direct joins the drives of all servers into one pool and keeps copies of every volume in "
            "both racks. Every server can use every volume, so a VM moves between the racks without a storage "
            "operation."
        )

    def pooling(self, label: str) -> Message:
        return msg("In variant {label}, the drives of all servers form one pool.", label=label)

    def facts(self, design: Design, product: StorageProduct, luns: list[LunPair]) -> Iterator[Fact]:
        yield msg("Arbitration"), msg("the cluster's quorum, then the pool's")
        for pool in design.pools:
            yield msg("Copies"), msg("{total}, with {each} in each rack", total=pool.copies, each=pool.copies // 2)
            yield from capacity_facts(design, pool)

    def mode(self, design: Design, lun: LunPair) -> Text:
        return msg("mirror, {copies} copies", copies=design.pools[0].copies)

    def quorum(self, design: Design, product: StorageProduct) -> Message:
        text = msg(
            "The pool has a quorum of its own: the surviving servers need more than half of its drives, or exactly "
            "half and the owner of the pool. It follows the cluster's decision, so the two cannot choose different "
            "racks."
        )
        return sentences(text, _FOUR_COPIES) if has_four_copies(design) else text

    def alert(self, product: StorageProduct) -> Message:
        return POOL_ALERT


class _StretchedPoolTexts(_ReplicaTexts):
    def principle(self, product: StorageProduct) -> Message:
        pools = msg("Storage Spaces Direct joins the drives of each site's servers into a pool that only they can use.")
        return sentences(pools, super().principle(product))

    def pooling(self, label: str) -> Message:
        return msg(
            "In variant {label}, the servers' drives form a pool at each site, and Storage Replica "
            "replicates between the two.",
            label=label,
        )

    def facts(self, design: Design, product: StorageProduct, luns: list[LunPair]) -> Iterator[Fact]:
        yield from super().facts(design, product, luns)
        for pool in design.pools:
            copies = msg("Copies"), msg("mirror, {copies} copies", copies=pool.copies)
            for label, value in (copies, *capacity_facts(design, pool)):
                yield msg("{name} – {facts}", name=pool.name, facts=label), value

    def quorum(self, design: Design, product: StorageProduct) -> Message:
        return msg(
            "The volumes come online at the site that has the cluster's quorum. Each pool also has a quorum of its "
            "own: the site's surviving servers need more than half of its drives, or exactly half and the owner of "
            "the pool."
        )

    def network(self) -> Iterator[Message]:
        yield msg(
            "Microsoft's guide to stretched clusters asks for routing and no RDMA between the sites, and a replication "
            "adapter for each port. It is written for Azure Stack HCI, and assumed to apply to Windows Server too."
        )
        yield from citations((QOS_SOURCE,))

    def stretched_vlan(self) -> Iterator[Message]:
        yield msg(
            "Microsoft's guide for Azure Stack HCI advises against a stretched VLAN, as it is complex to run {source}. "
            "Without one, a VM needs a new address at the other site, by DHCP or a script.",
            source=citations(("S201",)),
        )

    def alert(self, product: StorageProduct) -> Message:
        return sentences(super().alert(product), POOL_ALERT)


_TEXTS: dict[type[StorageKind], StorageTexts] = {
    ArrayPair: StorageTexts(),
    ClusterEnabler: StorageTexts(),
    StorageReplica: _ReplicaTexts(),
    ActiveActive: _ActiveActiveTexts(),
    CampusPool: _PoolTexts(),
    StretchedPools: _StretchedPoolTexts(),
}


def texts_for(product: StorageProduct) -> StorageTexts:
    return _TEXTS[type(kind_for(product))]


def _arbitration(product: StorageProduct) -> Arbitration:
    assert product.arbitration is not None
    return product.arbitration
