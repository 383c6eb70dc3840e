"""The request for a document that compares all variants, but recommends none."""

from msgspec import Struct


class DescribedVariant(Struct, frozen=True):
    """The variant that such a document describes. Once a variant has the star, the document is about that one."""

    id: str
