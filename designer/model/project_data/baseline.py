"""Baselines: named snapshots of the variants, for example at an offer or a review."""

from typing import Self

from pydantic import Field, model_validator

from designer.base.errors import UnknownElement
from designer.base.frozen import Frozen
from designer.base.ids import IdText, check_unique
from designer.base.texts import msg
from designer.model.design import Design


class Baseline(Frozen):
    """A snapshot of designs with a name and a date (YYYY-MM-DD). Ids are kept, so that versions can be compared.

    Raises :class:`IntegrityBroken` for duplicate design ids.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    date: str = Field(default="", pattern=r"^(\d{4}-\d{2}-\d{2})?$")
    note: str = Field(default="", max_length=4000)
    designs: tuple[Design, ...] = Field(min_length=1, fail_fast=True)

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
