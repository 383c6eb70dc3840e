"""The Windows version and storage product on which a design is drawn."""

from pydantic import field_validator

from designer.base.frozen import Frozen
from designer.base.texts import Message, msg
from designer.model.era import Era, facts
from designer.model.storage.catalogue import CHOICES, OFFERED, ON_POOLS, PLACEHOLDERS, PRODUCTS, STORED_DEFAULT_ID
from designer.model.storage.product import StorageProduct

_BY_ID = {product.id: product for product in (*PRODUCTS, *CHOICES, *ON_POOLS, *PLACEHOLDERS)}


class Platform(Frozen):
    """A Windows version and the id of a storage product. The defaults belong to the file format."""

    era: Era = Era.W2025
    storage: str = STORED_DEFAULT_ID

    @field_validator("storage")
    @classmethod
    def _is_known(cls, storage: str) -> str:
        if storage not in _BY_ID:
            raise ValueError(f"unknown storage product {storage!r}")
        return storage

    @property
    def product(self) -> StorageProduct:
        return _BY_ID[self.storage]

    @property
    def label(self) -> Message:
        return msg("{os} · {product}", os=facts(self.era).label, product=self.product.title)


USUAL_PLATFORM = Platform(era=OFFERED[0].usual_era, storage=OFFERED[0].id)
"""What a new design is on until the architect chooses."""
