"""What one of the architect's texts was written for (docs/own-wording.md)."""

from pydantic import Field

from designer.base.frozen import Frozen

OTHER_PROJECT = "other-project"
"""The basis of a text that was written for something else, as in a template. It puts the text up for checking."""


class TextBasis(Frozen):
    """The client's facts and the documented variant's bill for which a text was written or confirmed.

    Both fields are fingerprints: ``key`` is that of the text and its place, so an edited text has no basis yet.
    """

    key: str = Field(max_length=64)
    basis: str = Field(max_length=64)
