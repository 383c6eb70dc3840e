"""Find the storage product of a LUN or a design."""

from collections.abc import Iterable
from copy import replace
from functools import lru_cache

from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.model.array import ArrayFamily, LunPair, ReplicationLicence, ReplicationMode, ReplicationTechnology
from designer.model.design import Design
from designer.model.mediator import Mediator
from designer.model.policy import GenericArrays
from designer.model.pool import StoragePool
from designer.model.product_size import ListedArray
from designer.model.reference.limits import Limit, Standing
from designer.model.site import SiteRole
from designer.model.storage.catalogue import (
    ACTIVE_ACTIVE,
    CHOICES,
    HYPER_V_REPLICA,
    NO_REPLICATION,
    OFFERED,
    ON_POOLS,
    OTHER_ARRAYS,
    PRODUCTS,
    UNKNOWN_STORAGE,
)
from designer.model.storage.product import StorageProduct, Switching, Vocabulary

_BY_TECHNOLOGY = {product.technology: product for product in PRODUCTS}
_BY_FAMILY = {
    family: product for product in PRODUCTS if product.switching is Switching.ENABLER for family in product.families
}
_MIRRORING_FAMILIES = {
    family for product in PRODUCTS if product.arbitration and not product.licences for family in product.families
}
_ASSUMED_MEDIATOR = Mediator(name="Mediator")


def product_for(technology: ReplicationTechnology, family: ArrayFamily = ArrayFamily.OTHER) -> StorageProduct:
    """Return the catalogue's record, without a design's values. Only array-based replication depends on the family."""
    if technology is ReplicationTechnology.ARRAY:
        return _BY_FAMILY.get(family, OTHER_ARRAYS)
    return _BY_TECHNOLOGY[technology]


def product_of(design: Design, lun: LunPair) -> StorageProduct:
    """Return the product that replicates the LUN, or would if it had a second copy."""
    entered = design.cluster.generic_arrays
    product = (
        generic_product(entered) if is_generic(lun) else product_for(lun.technology, family_of(design, lun.r1.array))
    )
    if entered.max_rtt_us is None or not _is_rtt_limit_assumed(product):
        return product
    limit = Limit(entered.max_rtt_us, (), Standing.ENTERED)
    # Synchronous volumes have the stricter limit, so an entered one is theirs if there are any.
    luns = map(design.lun, design.classes.luns.counts)
    if product.arbitration or any(lun.r2 is not None and lun.mode is ReplicationMode.SYNC for lun in luns):
        return replace(product, max_rtt_us=limit)
    return replace(product, max_async_rtt_us=limit)


def has_replaceable_rtt_limit(design: Design) -> bool:
    """Whether one of the design's products has no latency limit that its vendor publishes."""
    return any(map(_is_rtt_limit_assumed, products_of(design)))


def family_of(design: Design, store_id: str) -> ArrayFamily:
    """Return the family of an array; a pool is of none that is known."""
    store = design.store(store_id)
    return ArrayFamily.OTHER if isinstance(store, StoragePool) else store.family


def is_generic(lun: LunPair) -> bool:
    """Whether the design, not the catalogue, describes the LUN's product."""
    return lun.technology is ReplicationTechnology.ACTIVE_ACTIVE


def has_unknown_storage(design: Design) -> bool:
    """Whether the design's storage is a placeholder, until the architect names the product."""
    if not design.cluster.generic_arrays.is_unknown:
        return False
    # A drawing without VMs has no volumes yet.
    return any(map(is_generic, design.luns)) if design.luns else bool(design.arrays)


def is_vendor_neutral(design: Design) -> bool:
    """Whether the design has only generic active-active arrays, whose product nobody has named."""
    return {product.label for product in products_of(design)} == {ACTIVE_ACTIVE.label}


def native_product(family: ArrayFamily) -> StorageProduct:
    """Return the family's own active-passive replication."""
    return product_for(ReplicationTechnology.ARRAY, family)


def matching_product(family: ArrayFamily, switching: Switching) -> StorageProduct:
    """Return a product that arrays of this family offer, if possible one that switches in the same way."""
    own = [product for product in OFFERED if family in product.families]
    return min(own, key=lambda product: product.switching is not switching, default=ACTIVE_ACTIVE)


def needed_licences(design: Design, array_id: str) -> tuple[ReplicationLicence, ...]:
    """Return the licences that the array needs for its pairs. Active-active replication is always synchronous."""
    family, needed = design.array(array_id).family, set()
    for lun in design.luns_on(array_id):
        product = product_for(lun.technology, family)
        if lun.r2 is not None and family in product.families:
            needed.add(product.licence(ReplicationMode.SYNC if product.arbitration else lun.mode))
    return tuple(licence for licence in ReplicationLicence if licence in needed)


def includes_mirroring(design: Design, array_id: str) -> bool:
    """Whether the array replicates active-active, with a product that has no licence of its own in the bill."""
    for lun in design.luns_on(array_id):
        product = product_of(design, lun)
        if lun.r2 is not None and product.arbitration is not None and not product.licences:
            return True
    return False


def can_mirror(listed: ListedArray, offered: Iterable[ListedArray]) -> bool:
    """Whether the price of a listed array includes active-active replication.

    Its row says so, or its product line has it built in, as a PowerStore does. But if the ``offered`` arrays of the
    same list include an active-active one of that line, the firm sells it separately.
    """
    if listed.includes_mirroring:
        return True
    is_sold_separately = any(other.includes_mirroring and other.family is listed.family for other in offered)
    return listed.family in _MIRRORING_FAMILIES and not is_sold_separately


def switching_of(lun: LunPair) -> Switching:
    return _BY_TECHNOLOGY[lun.technology].switching


def products_of(design: Design) -> tuple[StorageProduct, ...]:
    """Return the products that protect the design's LUNs, in the order of their first use."""
    distinct = map(design.lun, design.classes.luns.counts)
    protected = (lun for lun in distinct if lun.r2 is not None or design.is_pooled(lun))
    return tuple({product.id: product for product in (product_of(design, lun) for lun in protected)}.values())


def typed_product_names(design: Design) -> set[str]:
    """Return the names that the architect has given to another maker's arrays or replication product."""
    settings = (design.cluster.generic_arrays, design.replica)
    return {setting.product_name.strip() for setting in settings if setting is not None} - {""}


def product_named(product_id: str) -> StorageProduct:
    """Return the offered product with this id; raises ``DesignerError``, listing the known ids."""
    for product in (*CHOICES, *ON_POOLS):
        if product.id == product_id:
            return product
    known = tuple(product.id for product in CHOICES)
    message = msg("There is no storage product “{id}”; the products are {known}.", id=product_id, known=known)
    raise DesignerError("product-unknown", message)


def unstretched_product(*, has_standby: bool) -> StorageProduct:
    """Return the choice that stands for two clusters, or for a single site."""
    return HYPER_V_REPLICA if has_standby else NO_REPLICATION


def on_pools(product: StorageProduct, roles: Iterable[SiteRole]) -> StorageProduct:
    """Return the product with S2D at those of these sites that it has. A stretched cluster's stays as it is."""
    forms = [form for form in ON_POOLS if form.plain_id == product.plain_id]
    wanted = frozenset(roles) & {role for form in forms for role in form.pooled_sites}
    plain = product_named(product.plain_id) if forms else product
    return next((form for form in forms if form.pooled_sites == wanted), plain)


def without_replication(product: StorageProduct | None) -> StorageProduct:
    """Return the choice for the primary site alone, on the same storage."""
    return on_pools(NO_REPLICATION, product.pooled_sites if product else ())


def words_of(design: Design, lun: LunPair) -> Vocabulary:
    """Return the product's words for a volume, with the states that it has in this design."""
    words = product_of(design, lun).words
    if words.unmediated and mediator_of(design) is None:
        return replace(words, states=(*words.states, *words.unmediated))
    return words


def mediator_of(design: Design) -> Mediator | None:
    """Return the design's mediator. The setting ``metro_witness`` alone stands for one outside all sites."""
    return design.mediator or (_ASSUMED_MEDIATOR if design.cluster.metro_witness else None)


def _is_rtt_limit_assumed(product: StorageProduct) -> bool:
    return product.max_rtt_us is None or product.max_rtt_us.standing is not Standing.PUBLISHED


@lru_cache(maxsize=64)
def generic_product(entered: GenericArrays) -> StorageProduct:
    """Return the product that the design itself describes, or the placeholder if its storage is unknown."""
    if entered.is_unknown:
        return UNKNOWN_STORAGE
    typed_name = " ".join(entered.product_name.split())
    product = replace(ACTIVE_ACTIVE, label=typed_name, plain_words=None) if typed_name else ACTIVE_ACTIVE
    if entered.without_mediator is not None and product.arbitration is not None:
        behaviour = Limit(entered.without_mediator, (), Standing.ENTERED)
        product = replace(product, arbitration=replace(product.arbitration, without_mediator=behaviour))
    return product
