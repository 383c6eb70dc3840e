"""Baselines: named snapshots of the variants. An issued version is one that also keeps what was printed."""

import re
from collections.abc import Sequence
from typing import Annotated, Self

from pydantic import Field, model_validator

from designer.base.errors import UnknownElement
from designer.base.frozen import Frozen
from designer.base.ids import IdText, check_unique
from designer.base.texts import msg
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.project_data.reliability import TypedReliability

MAX_PRINTED = 4000


class PrintedText(Frozen):
    """A text as it was printed in one language. ``key`` names the result that it gives, or a change's group.

    A change that was a row of the table also has its ``cells``: the subject, and the values before and after.
    """

    key: str = Field(default="", max_length=200)
    language: str = Field(max_length=20)
    text: str = Field(max_length=MAX_PRINTED)
    cells: tuple[str, str, str] | None = None


class ResultValues(Frozen):
    """What the printed result with this ``key`` meant, apart from its words.

    ``outcome`` is the kind of result, and ``count`` that of the VMs or the missed targets; each is None if it is not
    known. ``times_s`` are the result's durations, such as the outage and the data lost.
    """

    key: str = Field(max_length=200)
    outcome: str | None = Field(default=None, max_length=40)
    count: int | None = None
    times_s: tuple[Annotated[float, Field(ge=0, le=1e12)], ...] = ()


class PrintedCost(Frozen):
    """A variant's cost as it was printed: ``once`` at purchase, ``yearly``, and the ``total`` over ``years``.

    ``estimated_rest`` was printed beside the total of a bill that was nearly complete.
    """

    currency: str
    years: int
    once: float
    yearly: float
    total: float
    is_complete: bool = True
    estimated_rest: float | None = None


class PrintedBudget(Frozen):
    """An indicative budget as it was printed: from ``low`` to ``high`` over ``years``."""

    currency: str
    years: int
    low: float
    high: float


class IssuedDocument(Frozen):
    """What was sent about the variant ``design``. Nothing here is computed again.

    ``changes`` are the lines that listed how it differed from the version before. ``fingerprint`` is that of the
    project's content. ``cost`` is the sum of the bill. ``estimates`` are the totals of all variants, on which the
    ``budget`` and the comparison rest. If they are None, neither they nor the budget were recorded.
    ``release`` is that of the program which issued it, or empty if that is not known.

    The rest says how the files were ordered. The variant ``is_alone`` if the project's others were left out.
    ``omitted_chapters`` were left out although the project ticks them. In the ``draft_languages``, the
    architect's wording was missing or unchecked.
    """

    design: IdText
    customer: str = Field(default="", max_length=200)
    author: str = Field(default="", max_length=120)
    fingerprint: str = Field(default="", max_length=64)
    prices: PriceList = PriceList()
    reliability: TypedReliability = TypedReliability()
    cost: PrintedCost | None = None
    budget: PrintedBudget | None = None
    estimates: tuple[int, ...] | None = None
    results: tuple[PrintedText, ...] = ()
    result_values: tuple[ResultValues, ...] = ()
    changes: tuple[PrintedText, ...] = ()
    release: str = Field(default="", max_length=40)
    is_alone: bool = False
    omitted_chapters: tuple[str, ...] = ()
    draft_languages: tuple[str, ...] = ()

    def results_in(self, language: str) -> dict[str, str]:
        return {result.key: result.text for result in self.results if result.language == language}

    def changes_in(self, language: str) -> tuple[PrintedText, ...]:
        return tuple(line for line in self.changes if line.language == language)


class Baseline(Frozen):
    """A snapshot of designs with a name and a date (YYYY-MM-DD). Ids are kept, so that versions can be compared.

    With ``issued``, the name is the version. ``reused_ids`` have since gone to other designs, and it
    ``is_closed`` once the project has started again from no variant. Raises :class:`IntegrityBroken` for duplicate ids.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    date: str = Field(default="", pattern=r"^(\d{4}-\d{2}-\d{2})?$")
    note: str = Field(default="", max_length=4000)
    designs: tuple[Design, ...] = Field(min_length=1, fail_fast=True)
    issued: IssuedDocument | None = None
    reused_ids: tuple[IdText, ...] = ()
    is_closed: bool = False

    @model_validator(mode="after")
    def _check_unique_ids(self) -> Self:
        check_unique(design.id for design in self.designs)
        return self

    @property
    def issued_design(self) -> Design | None:
        """The variant that the version describes; None for a plain baseline."""
        return next((design for design in self.designs if self.issued and design.id == self.issued.design), None)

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

    def holds_earlier(self, design: Design) -> bool:
        """Whether it holds an earlier state of this very design.

        An id alone can mislead, so a plain baseline's design must also share a VM with it.
        """
        old = next((old for old in self.designs if old.id == design.id), None)
        if old is None or self.is_closed or design.id in self.reused_ids:
            return False
        return bool(self.issued or not (old.vms and design.vms) or _vm_names((old,)) & _vm_names((design,)))

    def belongs_to(self, designs: Sequence[Design], customer: str) -> bool:
        """Whether one of its variants or most of its VMs live on, for a customer whose name at most grew or shrank."""
        then, now = (
            set(re.findall(r"\w+", it.casefold())) for it in (self.issued.customer if self.issued else "", customer)
        )
        if self.is_closed or not (then <= now or now <= then):
            return False
        names = _vm_names(self.designs)
        return any(map(self.holds_earlier, designs)) or 2 * len(names & _vm_names(designs)) > len(names)

    def after_adding(self, new_ids: set[str], *, to_empty: bool) -> Self:
        reused = tuple(it.id for it in self.designs if it.id in new_ids or it.id in self.reused_ids)
        return self.evolve(reused_ids=reused, is_closed=self.is_closed or to_empty)


def _vm_names(designs: Sequence[Design]) -> set[str]:
    return {vm.name.casefold() for design in designs for vm in design.vms}
