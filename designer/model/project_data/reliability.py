"""Reliability data: MTTF (MTBF) and MTTR of components, each with a range, a grade and a source.

Default values are in ``resources/catalogue``; a project can override them.
"""

from collections.abc import Iterable
from copy import replace
from dataclasses import dataclass
from enum import StrEnum
from typing import Annotated, Self

from msgspec import Struct
from pydantic import Field, model_validator

from designer.base.errors import IntegrityBroken
from designer.base.frozen import Frozen
from designer.base.ids import IdText
from designer.base.lazy import cached_property
from designer.base.texts import Decimal, Message, as_message, msg

LEAST_HOURS, MOST_HOURS = 0.001, 1e9


class Grade(StrEnum):
    """Quality of a value: field study, vendor's claim, or an estimate that should be replaced with real data."""

    FIELD = "F"
    VENDOR = "V"
    JUDGEMENT = "J"


class PartKind(StrEnum):
    """Component types that fail independently. ``CABLE`` is per kilometre."""

    SERVER = "server"
    SYSTEM = "operating-system"
    ADAPTER = "network-adapter"
    HOST_BUS_ADAPTER = "host-bus-adapter"
    ARRAY = "array"
    SWITCH = "switch"
    CABLE = "cable-km"
    LINE_END = "line-end"
    SITE = "site"
    DISASTER = "disaster"
    WITNESS_PATH = "witness-path"
    SHARE = "file-share"
    CLOUD = "cloud"


class AssumptionKind(StrEnum):
    """Availability assumptions other than MTTF and MTTR.

    ``COVERAGE`` is the share of automatic failovers that succeed. ``PATCHING`` is the hours per month in which a node
    is drained and offline. The others are common causes (beta factors), see :data:`COMMON_CAUSES`.
    """

    COVERAGE = "coverage"
    PATCHING = "patching"
    COMMON_ADAPTER = "common-cause-network-adapter"
    COMMON_HOST_BUS_ADAPTER = "common-cause-host-bus-adapter"
    COMMON_SWITCH = "common-cause-switch"
    COMMON_CABLE = "common-cause-cable"


COMMON_CAUSES: dict[PartKind, AssumptionKind] = {
    PartKind.ADAPTER: AssumptionKind.COMMON_ADAPTER,
    PartKind.HOST_BUS_ADAPTER: AssumptionKind.COMMON_HOST_BUS_ADAPTER,
    PartKind.SWITCH: AssumptionKind.COMMON_SWITCH,
    PartKind.CABLE: AssumptionKind.COMMON_CABLE,
}
"""The beta factor that applies to each type of redundant component."""


class Spread(Struct, frozen=True):
    """A base value with its 90 % uncertainty interval."""

    low: float
    base: float
    high: float

    def about(self, base: float, most: float = MOST_HOURS) -> Spread:
        """Scale the range to another base value, capped at ``most``."""
        if self.base <= 0.0 or base <= 0.0:
            return Spread(min(self.low, base), base, max(self.high, base))
        factor = base / self.base
        return Spread(self.low * factor, base, min(self.high * factor, max(most, base)))


class PartFigures(Struct, frozen=True):
    """MTTF and MTTR of a component type, in hours. ``is_typed`` marks values that the user entered."""

    kind: PartKind
    mttf_h: Spread
    mttr_h: Spread
    grade: Grade
    source: str
    is_typed: bool = False

    def typed(self, element: str | None, mttf_h: float, mttr_h: float) -> TypedFigures:
        """Create an override with these base values and the same relative ranges.

        Grade and source are kept only if the user entered them. Raises what :class:`TypedFigures` raises.
        """
        mttf, mttr = self.mttf_h.about(mttf_h), self.mttr_h.about(mttr_h)
        return TypedFigures(
            kind=self.kind,
            element=element,
            mttf_h=(max(mttf.low, LEAST_HOURS), mttf.base, mttf.high),
            mttr_h=(max(mttr.low, LEAST_HOURS), mttr.base, mttr.high),
            grade=self.grade if self.is_typed else Grade.JUDGEMENT,
            source=self.source if self.is_typed else "",
        )


class AssumedFigure(Struct, frozen=True):
    """An assumption: a share from 0 to 1, or hours per month."""

    kind: AssumptionKind
    value: Spread
    grade: Grade
    source: str
    is_typed: bool = False

    @property
    def most(self) -> float:
        """The upper limit: 1, or the hours in a month."""
        return _MONTH_H if self.kind is AssumptionKind.PATCHING else 1.0

    def typed(self, value: float) -> TypedAssumption:
        """Create an override with this base value, like :meth:`PartFigures.typed`."""
        spread = self.value.about(value, self.most)
        return TypedAssumption(
            kind=self.kind,
            value=(spread.low, spread.base, spread.high),
            grade=self.grade if self.is_typed else Grade.JUDGEMENT,
            source=self.source if self.is_typed else "",
        )


_MONTH_H = 744.0
_Hours = Annotated[float, Field(ge=LEAST_HOURS, le=MOST_HOURS)]
_Amount = Annotated[float, Field(ge=0.0, le=_MONTH_H)]


class TypedFigures(Frozen):
    """User-entered MTTF and MTTR of a component type, optionally at one element: low, base and high, in hours.

    Raises :class:`IntegrityBroken` for inconsistent values.
    """

    kind: PartKind
    element: IdText | None = None
    mttf_h: tuple[_Hours, _Hours, _Hours]
    mttr_h: tuple[_Hours, _Hours, _Hours]
    grade: Grade = Grade.JUDGEMENT
    source: str = Field(default="", max_length=200)

    @model_validator(mode="after")
    def _check_values(self) -> Self:
        for hours in (self.mttf_h, self.mttr_h):
            _check_order(hours)
        if self.mttr_h[1] >= self.mttf_h[1]:
            raise IntegrityBroken(
                "repair-too-long",
                msg(
                    "The time to failure ({mttf}\u00a0h) must be longer than the time to repair ({mttr}\u00a0h).",
                    mttf=_number(self.mttf_h[1]),
                    mttr=_number(self.mttr_h[1]),
                ),
            )
        return self

    @property
    def figures(self) -> PartFigures:
        """The values in catalogue form."""
        return PartFigures(
            self.kind, Spread(*self.mttf_h), Spread(*self.mttr_h), self.grade, self.source, is_typed=True
        )


class TypedAssumption(Frozen):
    """A user-entered assumption: low, base and high share or hours."""

    kind: AssumptionKind
    value: tuple[_Amount, _Amount, _Amount]
    grade: Grade = Grade.JUDGEMENT
    source: str = Field(default="", max_length=200)

    @model_validator(mode="after")
    def _check_values(self) -> Self:
        _check_order(self.value)
        if self.kind is not AssumptionKind.PATCHING and self.value[2] > 1.0:
            raise IntegrityBroken("share-above-one", msg("A share must be between 0 and 100\u00a0%."))
        return self

    @property
    def figure(self) -> AssumedFigure:
        """The value in catalogue form."""
        return AssumedFigure(self.kind, Spread(*self.value), self.grade, self.source, is_typed=True)


class TypedReliability(Frozen):
    """The user's reliability overrides; everything else comes from the catalogue.

    A variant ignores overrides for elements that it lacks.
    """

    parts: tuple[TypedFigures, ...] = Field(default=(), fail_fast=True)
    assumptions: tuple[TypedAssumption, ...] = Field(default=(), fail_fast=True)

    @model_validator(mode="after")
    def _check_unique(self) -> Self:
        named = [(figures.kind.value, figures.element or "") for figures in self.parts] + [
            (assumption.kind.value, "-") for assumption in self.assumptions
        ]
        if len(set(named)) != len(named):
            raise IntegrityBroken("figures-twice", msg("The project has two sets of values for the same components."))
        return self


@dataclass(frozen=True)
class Reliability:
    """Reliability data for all component types, the assumptions, and the default link length in km.

    ``own`` holds overrides for individual elements.
    """

    parts: tuple[PartFigures, ...]
    assumptions: tuple[AssumedFigure, ...]
    assumed_km: float
    own: tuple[tuple[str, PartFigures], ...] = ()

    @cached_property
    def _by_kind(self) -> dict[PartKind, PartFigures]:
        return {figures.kind: figures for figures in self.parts}

    @cached_property
    def _by_element(self) -> dict[tuple[PartKind, str], PartFigures]:
        return {(figures.kind, element): figures for element, figures in self.own}

    def of(self, kind: PartKind, element: str = "") -> PartFigures:
        """Return a component type's data, or the element's override; raises ``KeyError``."""
        own = self._by_element.get((kind, element)) if self.own else None
        return own or self._by_kind[kind]

    def assumed(self, kind: AssumptionKind) -> AssumedFigure:
        """Raises ``KeyError`` for a missing assumption."""
        for assumption in self.assumptions:
            if assumption.kind is kind:
                return assumption
        raise KeyError(kind)

    def with_typed(self, typed: TypedReliability) -> Reliability:
        """Apply the user's overrides."""
        if not (typed.parts or typed.assumptions):
            return self
        kinds = {override.kind: override.figures for override in typed.parts if override.element is None}
        assumed = {override.kind: override.figure for override in typed.assumptions}
        return replace(
            self,
            parts=tuple(kinds.get(figures.kind, figures) for figures in self.parts),
            assumptions=tuple(assumed.get(assumption.kind, assumption) for assumption in self.assumptions),
            own=tuple((override.element, override.figures) for override in typed.parts if override.element is not None),
        )


def _check_order(values: Iterable[float]) -> None:
    low, base, high = values
    if not low <= base <= high:
        raise IntegrityBroken(
            "figures-unordered",
            msg(
                "The values must be in the order low ≤ base ≤ high: {low}, {base}, {high}.",
                low=_number(low),
                base=_number(base),
                high=_number(high),
            ),
        )


def _number(value: float) -> Message:
    return as_message(Decimal(value, 3, keep_zeros=False))
