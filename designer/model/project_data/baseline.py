"""Baselines: named snapshots of the variants. An issued version is one that also keeps what was printed."""

from typing import Self

from pydantic import Field, model_validator

from designer.base.errors import UnknownElement
from designer.base.frozen import Frozen
from designer.base.ids import IdText, check_unique
from designer.base.texts import msg
from designer.model.design import Design
from designer.model.prices import PriceList


class PrintedText(Frozen):
    """A text as it was printed in one language. ``key`` names the result that it gives, if any."""

    key: str = Field(default="", max_length=200)
    language: str = Field(max_length=20)
    text: str = Field(max_length=4000)


class PrintedCost(Frozen):
    """A variant's cost as it was printed: ``once`` at purchase, ``yearly``, and the ``total`` over ``years``."""

    currency: str
    years: int
    once: float
    yearly: float
    total: float
    is_complete: bool = True


class IssuedDocument(Frozen):
    """What was sent about the variant ``design``. Nothing here is computed again.

    ``changes`` are the lines that told it from the version before. ``fingerprint`` is that of the project's content.
    """

    design: IdText
    customer: str = Field(default="", max_length=200)
    author: str = Field(default="", max_length=120)
    fingerprint: str = Field(default="", max_length=64)
    prices: PriceList = PriceList()
    cost: PrintedCost | None = None
    results: tuple[PrintedText, ...] = ()
    changes: tuple[PrintedText, ...] = ()


class Baseline(Frozen):
    """A snapshot of designs with a name and a date (YYYY-MM-DD). Ids are kept, so that versions can be compared.

    With ``issued``, the name is the version. Raises :class:`IntegrityBroken` for duplicate design ids.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    date: str = Field(default="", pattern=r"^(\d{4}-\d{2}-\d{2})?$")
    note: str = Field(default="", max_length=4000)
    designs: tuple[Design, ...] = Field(min_length=1, fail_fast=True)
    issued: IssuedDocument | None = None

    @model_validator(mode="after")
    def _check_unique_ids(self) -> Self:
        check_unique(design.id for design in self.designs)
        return self

    def design(self, design_id: str) -> Design:
        """Return the saved design; raises :class:`UnknownElement`."""
        for design in self.designs:
            if design.id == design_id:
                return design
        raise UnknownElement(
            "design-unknown",
            msg("The baseline {name} has no design “{id}”.", name=self.name, id=design_id),
            subjects=(design_id,),
        )
