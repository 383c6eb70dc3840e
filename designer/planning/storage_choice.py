"""A storage product with its options: the usual ones, whether they fit, and those of an existing design."""

from enum import StrEnum
from typing import Literal

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.products import mediator_of, products_of
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import HostPaths, StorageProduct, Switching

MAX_VOLUMES = 1024
USUAL_VOLUMES = 4
MOST_RACK_NODES = 5
"""The largest rack of a campus cluster (S87)."""


class MediatorPlace(StrEnum):
    """Where the mediator of active-active arrays runs."""

    THIRD = "third"
    CLOUD = "cloud"
    PRIMARY = "primary"
    SECONDARY = "secondary"
    NONE = "none"


@record
class StorageChoice:
    """A product with its options, of which those that do not apply are ignored.

    ``volumes`` counts the CSVs, ``paths`` and ``mediator`` are for active-active arrays, and ``copies`` is for a pool.
    """

    product: StorageProduct
    volumes: int = USUAL_VOLUMES
    paths: HostPaths = HostPaths.UNIFORM
    mediator: MediatorPlace = MediatorPlace.THIRD
    copies: Literal[2, 4] = 2


def usual_copies(rack_nodes: int) -> Literal[2, 4]:
    """Return two copies in each rack where it has two nodes to hold them, otherwise one."""
    return 4 if rack_nodes > 1 else 2


def usual_choice(product: StorageProduct, primary: int, secondary: int) -> StorageChoice:
    """Return the product with its default options for these node counts."""
    paths = HostPaths.UNIFORM if product.arbitration is None else product.arbitration.host_paths[0]
    pooled = product.switching is Switching.POOL
    return StorageChoice(product, paths=paths, copies=usual_copies(min(primary, secondary)) if pooled else 2)


def runs_on(product: StorageProduct, era: Era) -> bool:
    order = list(Era)
    return order.index(era) >= order.index(product.first_era)


def misfit(choice: StorageChoice, era: Era) -> Message | None:
    """Say why the choice cannot be built on this Windows version."""
    product, arbitration = choice.product, choice.product.arbitration
    if not runs_on(product, era):
        return msg(
            "{product} needs {first} or later, not {os}; choose a later Windows version or another product.",
            product=product.label,
            first=facts(product.first_era).label,
            os=facts(era).label,
        )
    if arbitration is not None and choice.paths not in arbitration.host_paths:
        return msg("{product} needs paths from every node to both arrays; use uniform paths.", product=product.label)
    if arbitration is not None and choice.mediator is MediatorPlace.CLOUD and not arbitration.in_cloud:
        return msg("{product} has no mediator in the cloud; place it at a third site.", product=product.label)
    return None


def storage_choice_of(design: Design) -> StorageChoice | None:
    """Return the design's first offered product with its options, or None. Options that it lacks have their default."""
    product = next((product for product in products_of(design) if product in OFFERED), None)
    if product is None:
        return None
    volumes = sum(lun.csv and (lun.r2 is not None or design.is_pooled(lun)) for lun in design.luns) or USUAL_VOLUMES
    if product.arbitration is None:
        return StorageChoice(product, volumes, copies=2 if design.pool is None else design.pool.copies)
    uniform = any(design.node(link.node).site != design.array(link.array).site for link in design.san_links)
    return StorageChoice(product, volumes, HostPaths.UNIFORM if uniform else HostPaths.LOCAL, mediator_place(design))


def mediator_place(design: Design) -> MediatorPlace:
    mediator = mediator_of(design)
    if mediator is None:
        return MediatorPlace.NONE
    if mediator.site is None:
        return MediatorPlace.THIRD if design.mediator is None else MediatorPlace.CLOUD
    places = {SiteRole.PRIMARY: MediatorPlace.PRIMARY, SiteRole.SECONDARY: MediatorPlace.SECONDARY}
    return places.get(design.site(mediator.site).role, MediatorPlace.THIRD)
