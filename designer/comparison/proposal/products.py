"""The storage that is tried: with and without arrays for each architecture, as far as the client accepts it."""

from collections.abc import Sequence

from designer.comparison.by_architecture import one_product_each
from designer.editing.requirements.equipment_texts import owned_items
from designer.model.design import Design
from designer.model.equipment import EquipmentKind
from designer.model.products import on_pools
from designer.model.project_data.considered import Rejection
from designer.model.requirements import AcceptedStorage
from designer.model.site import SiteRole
from designer.model.storage.catalogue import CHOICES, NEUTRAL_PRODUCTS, OFFERED
from designer.model.storage.product import StorageProduct
from designer.planning.arithmetic.hardware import node_sizes
from designer.planning.extent import oldest_era
from designer.planning.sizing.distance import is_one_location
from designer.planning.sizing.listed import listed_servers
from designer.planning.sizing.nodes import least_listed_size, margins_of, totals_of
from designer.planning.storage_choice import runs_on
from designer.planning.storage_plans import CAMPUS_PRODUCT, plan_for


def products_to_try(
    design: Design, present: Sequence[StorageProduct], earlier: Sequence[StorageProduct]
) -> list[StorageProduct]:
    """Return the ``present`` products of the project's variants and the usual ones, in the catalogue's order.

    The ``earlier`` ones lost the last proposal. They identify the project's vendor where no variant does any more.
    The estimates of all vendors are equal, so only one active-active product is added: that of the client's own arrays,
    or else the project's, or else the generic one.
    """
    known = [*present, *earlier]
    generic, *others = NEUTRAL_PRODUCTS
    families = {item.family for item in owned_items(design) if item.kind is EquipmentKind.ARRAY}
    of_owned_arrays = [product for product in OFFERED if families & product.families]
    active_active = [product for product in (*of_owned_arrays, *known, generic) if product.arbitration]
    products = {*present, active_active[0], *others}

    _, *unstretched = one_product_each(known, oldest_era(design))
    for product in unstretched:
        products |= {on_pools(product, ()), on_pools(product, SiteRole)}

    accepted = [product for product in products if is_accepted(product, design) or is_for_own_disks(product, design)]
    return sorted(accepted, key=lambda product: (CHOICES.index(on_pools(product, ())), product.id))


def storage_of(product: StorageProduct) -> AcceptedStorage:
    """Return the product's kind of storage; ``ANY`` if it has an array at one site and a pool at the other."""
    if product.array is None:
        return AcceptedStorage.S2D
    return AcceptedStorage.ANY if product.pooled_sites else AcceptedStorage.ARRAYS


def is_accepted(product: StorageProduct, design: Design) -> bool:
    return design.cluster.requirements.accepted_storage in {AcceptedStorage.ANY, storage_of(product)}


def has_own_disks(product: StorageProduct, site_nodes: int) -> bool:
    """Whether a site with this many nodes keeps its VMs on their drives, in place of the product's array."""
    drives = plan_for(product).node_drives(SiteRole.PRIMARY, volumes_gib=1, site_nodes=site_nodes, copies=None)
    return storage_of(product) is AcceptedStorage.ARRAYS and drives is not None


def is_for_own_disks(product: StorageProduct, design: Design) -> bool:
    """Whether the client accepts no array, but the product needs none if a single host at each site runs the VMs."""
    if is_accepted(product, design) or not has_own_disks(product, 1) or design.requires_restart_on_site:
        return False
    node = design.nodes[0]
    need = margins_of(design).share(totals_of(design.vms), 1)
    if least_listed_size(listed_servers(design), node, need) is not None:
        return True
    needed = need.size(node.hardware_era, node.reserve_mib)
    largest = node_sizes(node.hardware_era)[-1]
    return needed.cores <= largest.cores and needed.memory_mib <= largest.memory_mib


def obstacle(product: StorageProduct, design: Design) -> Rejection | None:
    """Return what rules the product out before anything is built."""
    if not runs_on(product, oldest_era(design)):
        return Rejection.LATER_WINDOWS
    if product == CAMPUS_PRODUCT and not is_one_location(design):
        return Rejection.ONE_LOCATION
    return None
