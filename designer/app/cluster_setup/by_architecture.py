"""What each architecture offers in the popup and the forms: its products, its storage and its node counts."""

from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.editing.commands.network import SetSan
from designer.infrastructure.storage.lookup import kind_for
from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.era import Era, facts
from designer.model.link import SanProtocol
from designer.model.products import on_pools
from designer.model.site import SiteRole
from designer.model.storage.catalogue import CHOICES
from designer.model.storage.product import StorageProduct
from designer.planning.network.san import iscsi_misfit, usual_san
from designer.planning.storage_choice import runs_on

SiteStorage = SanProtocol | None
"""How a site's nodes reach their array; None is Storage Spaces Direct."""


class ClusterSetup(Struct, frozen=True):
    """What the popup chooses. No ``product`` means the EMC arrays of the version. All arrays share ``san``."""

    era: Era
    product: StorageProduct | None
    san: SanProtocol = SanProtocol.FC

    @property
    def offer(self) -> OneSiteOffer | StretchedOffer:
        return OFFERS[self.product.architecture if self.product else Architecture.STRETCHED]

    def storage_at(self, role: SiteRole) -> SiteStorage:
        product = self.product
        return None if product and (role in product.pooled_sites or not kind_for(product).has_arrays) else self.san

    @property
    def chosen_san(self) -> SanProtocol | None:
        """Fibre Channel if the arrays are on it. Otherwise None: every product then gets its usual SAN."""
        is_on_fibre_channel = any(self.storage_at(role) is SanProtocol.FC for role in self.offer.sites)
        return SanProtocol.FC if is_on_fibre_channel else None

    @property
    def has_chosen_fibre_channel(self) -> bool:
        """A product that has nothing else leaves no choice."""
        return self.chosen_san is SanProtocol.FC and usual_san(self.product) is SanProtocol.ISCSI

    def san_steps(self, design: Design) -> tuple[SetSan, ...]:
        """Return the edit, if any, that follows the change of product. One without iSCSI needs none."""
        is_needed = self.san is not design.san and iscsi_misfit(self.product) is None
        return (SetSan(design.id, self.san),) if is_needed else ()

    def changed_to(self, product: StorageProduct | None) -> ClusterSetup:
        """Return the setup on this product, or the nearest that the version has. The storage stays where it can."""
        if product and not runs_on(on_pools(product, ()), self.era):
            nearest = products_in(OFFERS[product.architecture])
            product = next(other for other in nearest if runs_on(other, self.era))
        product = product and on_pools(product, ())
        setup = replace(self, product=product, san=usual_san(product))
        for role in setup.offer.sites:
            storage = self.storage_at(role if role in self.offer.sites else SiteRole.PRIMARY)
            if setup.offer.misfit(setup, storage) is None:
                setup = setup.offer.with_storage(setup, role, storage)
        return setup


class OneSiteOffer:
    title = msg("One site")
    meaning = msg("One cluster, without a copy at another site.")
    counts_hint = msg("List variants with commas: 3, 4, 3+2 Replica")
    implied_counts = "+0"
    """What completes a single number."""
    sites: tuple[SiteRole, ...] = (SiteRole.PRIMARY,)
    """Those whose storage is chosen."""

    def counts(self, primary: int, secondary: int) -> str:
        """Write the node counts of another architecture as those of this one."""
        return str(primary)

    def misfit(self, setup: ClusterSetup, storage: SiteStorage) -> Message | None:
        if storage or setup.product is None or runs_on(pooled := on_pools(setup.product, self.sites), setup.era):
            return None
        return msg("Storage Spaces Direct needs {first} or later.", first=facts(pooled.first_era).label)

    def with_storage(self, setup: ClusterSetup, role: SiteRole, storage: SiteStorage) -> ClusterSetup:
        assert setup.product is not None
        pooled = setup.product.pooled_sites - {role} if storage else setup.product.pooled_sites | {role}
        san = SanProtocol.FC if pooled.issuperset(self.sites) else storage or setup.san
        return ClusterSetup(setup.era, on_pools(setup.product, pooled), san)


class TwoClusterOffer(OneSiteOffer):
    title = msg("Two clusters")
    meaning = msg("VMs replicate to a standby. Failover is manual and loses the latest changes.")
    counts_hint = msg("List variants with commas: 3+2, 3+1, 3+0")
    implied_counts = ""
    sites = (SiteRole.PRIMARY, SiteRole.SECONDARY)

    def counts(self, primary: int, secondary: int) -> str:
        return f"{primary}+{secondary or (primary - 1 if primary > 2 else primary)}"

    def with_storage(self, setup: ClusterSetup, role: SiteRole, storage: SiteStorage) -> ClusterSetup:
        """A standby that is like the primary follows it."""
        if setup.storage_at(SiteRole.PRIMARY) is setup.storage_at(SiteRole.SECONDARY):
            setup = super().with_storage(setup, SiteRole.SECONDARY, storage)
        return super().with_storage(setup, role, storage)


class StretchedOffer:
    """The product decides between arrays and pools, for both sites."""

    title = msg("Stretched")
    meaning = msg("One cluster over two sites, with a copy of the data at each.")
    counts_hint = msg("List variants with commas: 2+2, 3+2 Replica")
    implied_counts = ""
    sites = (SiteRole.PRIMARY,)

    def counts(self, primary: int, secondary: int) -> str:
        return f"{primary}+{primary}"

    def misfit(self, setup: ClusterSetup, storage: SiteStorage) -> Message | None:
        if setup.product and setup.storage_at(SiteRole.PRIMARY) is None:
            return msg("{product} has no arrays.", product=setup.product.label) if storage else None
        if storage is None:
            return msg("To stretch Storage Spaces Direct, choose its campus or stretch product.")
        return iscsi_misfit(setup.product) if storage is SanProtocol.ISCSI else None

    def with_storage(self, setup: ClusterSetup, role: SiteRole, storage: SiteStorage) -> ClusterSetup:
        return replace(setup, san=storage or SanProtocol.FC)


OFFERS: dict[Architecture, OneSiteOffer | StretchedOffer] = {
    Architecture.ONE_SITE: OneSiteOffer(),
    Architecture.STRETCHED: StretchedOffer(),
    Architecture.TWO_CLUSTERS: TwoClusterOffer(),
}


def products_in(offer: OneSiteOffer | StretchedOffer) -> tuple[StorageProduct, ...]:
    return tuple(product for product in CHOICES if OFFERS[product.architecture] is offer)
