"""The platform of a design, and the parts that the New cluster wizard would use on it."""

from copy import replace
from functools import cache

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.design_platform import USUAL_PLATFORM, Platform
from designer.model.era import Era, facts
from designer.model.link import SanProtocol
from designer.model.policy import EnablerProduct
from designer.model.products import (
    generic_product,
    has_unknown_storage,
    native_product,
    on_pools,
    product_of,
    products_of,
    unstretched_product,
)
from designer.model.site import SiteRole
from designer.model.storage.catalogue import CHOICES, PLACEHOLDERS, PRODUCTS
from designer.model.storage.product import StorageProduct, Switching
from designer.planning.advice import advised, todays_blueprint
from designer.planning.blueprint import build
from designer.planning.extent import oldest_era
from designer.planning.storage_choice import is_unstretched, runs_on, storage_choice_of, usual_choice


def platform_of(design: Design) -> Platform:
    """Return the version of the nodes and the product of the volumes; while there are none, the chosen ones."""
    chosen = design.platform or USUAL_PLATFORM
    choice = storage_choice_of(design) if is_unstretched(design) else None
    products = [choice.product] if choice else [*products_of(design)]
    if has_unknown_storage(design):
        products.append(generic_product(design.cluster.generic_arrays))
    if design.platform is None:
        products += [product_of(design, lun) for lun in design.luns[:1]]
        products += [native_product(array.family) for array in design.arrays]
    return Platform(
        era=oldest_era(design) if design.nodes else chosen.era, storage=products[0].id if products else chosen.storage
    )


def configured_platform(design: Design) -> Platform:
    """Return the platform with the Cluster Enabler that is selected, even if it cannot manage the arrays."""
    platform, enabler = platform_of(design), design.cluster.enabler.product
    if enabler is EnablerProduct.NONE or platform.product.switching is not Switching.ENABLER:
        return platform
    return platform.evolve(storage=next(product.id for product in PRODUCTS if product.enabler is enabler))


def product_label(product: StorageProduct, era: Era) -> Message | str:
    """Name the product in a list of choices, with the version that it needs if it does not run on this one."""
    if runs_on(product, era):
        return product.title
    return msg("{product} (needs {first} or later)", product=product.label, first=facts(product.first_era).label)


@cache
def template(platform: Platform) -> Design:
    """Return the wizard's default cluster on this platform, whose parts a drawn design copies."""
    product = USUAL_PLATFORM.product if platform.product in PLACEHOLDERS else platform.product
    if product.is_for_one_site:  # a second site has links to copy
        product = on_pools(unstretched_product(has_standby=True), SiteRole if product.pooled_sites else ())
    storage = usual_choice(product, 2, 2) if product in CHOICES or product.pooled_sites else None
    usual = build(
        advised(replace(todays_blueprint(), era=platform.era, storage=storage, network=None, san=SanProtocol.FC))
    )
    return usual.evolve(arrays=tuple(array.evolve(planned_gib=0) for array in usual.arrays))
