"""A storage product with its options: the usual ones, whether they fit, and those of an existing design."""

from copy import replace
from enum import StrEnum
from typing import NamedTuple

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.pool import Copies
from designer.model.products import mediator_of, on_pools, product_named, products_of, unstretched_product
from designer.model.replica import INTERVALS_S, USUAL_INTERVAL_S, ReplicaProduct
from designer.model.requirements import AcceptedStorage
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import HostPaths, StorageProduct
from designer.planning.storage_plans import plan_for, pooled_sites

MAX_VOLUMES = 1024
USUAL_VOLUMES = 4
LOCAL_CSV_PREFIX = "lun-local-"


class MediatorPlace(StrEnum):
    """Where the mediator of active-active arrays runs."""

    THIRD = "third"
    CLOUD = "cloud"
    PRIMARY = "primary"
    SECONDARY = "secondary"
    NONE = "none"


class StorageChoice(Struct, frozen=True):
    """A product with its options, of which those that do not apply are ignored.

    ``volumes`` counts the CSVs, ``paths`` and ``mediator`` are for active-active arrays, and ``copies`` is for a pool.
    ``interval_s`` is for two clusters, and ``product_name`` for a product other than Hyper-V Replica. Without an
    interval, that of Hyper-V Replica is automatic, and another product has the default.
    """

    product: StorageProduct
    volumes: int = USUAL_VOLUMES
    paths: HostPaths = HostPaths.UNIFORM
    mediator: MediatorPlace = MediatorPlace.THIRD
    copies: Copies = 2
    interval_s: int | None = None
    product_name: str = ""

    def keeping(self, paths: HostPaths | None, mediator: MediatorPlace | None) -> StorageChoice:
        """Return the choice with those of another product's options that this one offers too."""
        return replace(
            self,
            paths=paths if paths in host_paths(self.product) else self.paths,
            mediator=mediator if mediator in mediator_places(self.product) else self.mediator,
        )


class Variant(NamedTuple):
    """The node counts of a variant that is still to be made, and its product if it has one of its own."""

    primary: int
    secondary: int
    product: StorageProduct | None = None


def host_paths(product: StorageProduct) -> tuple[HostPaths, ...]:
    """Return the host paths to choose from, the usual ones first; empty if there is no choice."""
    return () if product.arbitration is None else product.arbitration.host_paths


def mediator_places(product: StorageProduct) -> tuple[MediatorPlace, ...]:
    """Return the places to choose from; empty if the product has no mediator."""
    if product.arbitration is None:
        return ()
    return tuple(place for place in MediatorPlace if product.arbitration.in_cloud or place is not MediatorPlace.CLOUD)


def mediator_without_third_site(product: StorageProduct) -> MediatorPlace:
    """Return where the mediator runs if the client has only two sites: in the cloud if it can, else at the primary."""
    return MediatorPlace.CLOUD if MediatorPlace.CLOUD in mediator_places(product) else MediatorPlace.PRIMARY


def usual_choice(product: StorageProduct, primary: int, secondary: int) -> StorageChoice:
    """Return the product with its default options for these node counts."""
    paths = next(iter(host_paths(product)), HostPaths.UNIFORM)
    plan = plan_for(product)
    return StorageChoice(product, paths=paths, copies=plan.usual_copies(plan.mirror_nodes(primary, secondary)))


def runs_on(product: StorageProduct, era: Era) -> bool:
    order = list(Era)
    return order.index(era) >= order.index(product.first_era)


def excluded_storage(design: Design) -> AcceptedStorage | None:
    """Return the storage that the design has and the client excluded. A single host's own disks are neither kind."""
    accepted = design.cluster.requirements.accepted_storage
    if accepted is AcceptedStorage.ARRAYS and design.pools:
        return AcceptedStorage.S2D
    if accepted is AcceptedStorage.S2D and design.arrays:
        return AcceptedStorage.ARRAYS
    return None


def misfit(choice: StorageChoice, era: Era) -> Message | None:
    """Say why the choice cannot be built on this Windows version."""
    product, paths, places = choice.product, host_paths(choice.product), mediator_places(choice.product)
    if not runs_on(product, era):
        return msg(
            "{product} needs {first} or later, not {os}; choose a later Windows version or another product.",
            product=product.title,
            first=facts(product.first_era).label,
            os=facts(era).label,
        )
    if product.pooled_sites and choice.copies == 4 and era is Era.W2016:
        return msg("A nested mirror needs {first} or later.", first=facts(Era.W2019).label)
    if product.plain_id == ReplicaProduct.HYPER_V and choice.interval_s is not None:
        if era is Era.W2012 and choice.interval_s != USUAL_INTERVAL_S:
            return msg("{os} replicates only every 5 minutes.", os=facts(era).label)
        if choice.interval_s not in INTERVALS_S:
            return msg("Hyper-V Replica replicates every 30, 300 or 900 seconds; other intervals need another product.")
    if paths and choice.paths not in paths:
        return msg("{product} needs paths from every server to both arrays; use uniform paths.", product=product.label)
    if places and choice.mediator not in places:
        return msg("{product} has no mediator in the cloud; place it at a third site.", product=product.label)
    return None


def is_unstretched(design: Design) -> bool:
    """Whether the design has two clusters or is meant for one site, unlike a stretched one that is half drawn."""
    is_for_one_site = design.platform is not None and design.platform.product.is_for_one_site
    return design.replica is not None or (is_for_one_site and design.is_single_site)


def storage_choice_of(design: Design) -> StorageChoice | None:
    """Return the design's first offered product with its options, or None. Options that it lacks have their default."""
    copies: Copies = design.pools[0].copies if design.pools else 2
    if is_unstretched(design):
        replica = design.replica
        plain = product_named(replica.product) if replica else unstretched_product(has_standby=False)
        volumes = sum(lun.csv for lun in design.luns) - len(local_csvs(design)) or USUAL_VOLUMES
        choice = StorageChoice(on_pools(plain, pooled_sites(design)), volumes, copies=copies)
        if replica is None:
            return choice
        return replace(choice, interval_s=replica.chosen_interval_s, product_name=replica.product_name)
    offered = {product.id: product for product in OFFERED}
    product = next((offered[product.id] for product in products_of(design) if product.id in offered), None)
    if product is None:
        return None
    volumes = sum(lun.csv and kind_of(design, lun).is_protected for lun in design.luns) or USUAL_VOLUMES
    if not host_paths(product):
        return StorageChoice(product, volumes, copies=copies)
    uniform = any(design.node(link.node).site != design.array(link.array).site for link in design.san_links)
    return StorageChoice(product, volumes, HostPaths.UNIFORM if uniform else HostPaths.LOCAL, mediator_place(design))


def local_csvs(design: Design) -> dict[str, LunPair]:
    """Return, by id, the CSVs that sizing added to the chosen number for the VMs that it keeps at one site."""
    return {lun.id: lun for lun in design.luns if lun.csv and lun.id.startswith(LOCAL_CSV_PREFIX)}


def mediator_place(design: Design) -> MediatorPlace:
    mediator = mediator_of(design)
    if mediator is None:
        return MediatorPlace.NONE
    if mediator.site is None:
        return MediatorPlace.THIRD if design.mediator is None else MediatorPlace.CLOUD
    places = {SiteRole.PRIMARY: MediatorPlace.PRIMARY, SiteRole.SECONDARY: MediatorPlace.SECONDARY}
    return places.get(design.site(mediator.site).role, MediatorPlace.THIRD)
