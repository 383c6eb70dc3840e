"""The shipped MTBF and MTTR figures, read from ``resources/catalogue/components.json``."""

import json
from typing import TypedDict, cast

from designer.assets.loader import resource_bytes
from designer.model.project_data.reliability import (
    AssumedFigure,
    AssumptionKind,
    Grade,
    PartFigures,
    PartKind,
    Reliability,
    Spread,
    TypedReliability,
)


def reliability(typed: TypedReliability | None = None) -> Reliability:
    """Return the shipped figures, overridden by those that the user entered."""
    return _shipped() if typed is None else _shipped().with_typed(typed)


def _shipped() -> Reliability:
    file = cast(_File, json.loads(resource_bytes("catalogue/components.json")))
    return Reliability(
        parts=tuple(
            PartFigures(
                kind=PartKind(row["kind"]),
                mttf_h=Spread(*(float(value) for value in row["mttf_h"])),
                mttr_h=Spread(*(float(value) for value in row["mttr_h"])),
                grade=Grade(row["grade"]),
                source=row["source"],
            )
            for row in file["parts"]
        ),
        assumptions=tuple(
            AssumedFigure(
                kind=AssumptionKind(row["kind"]),
                value=Spread(*(float(value) for value in row["value"])),
                grade=Grade(row["grade"]),
                source=row["source"],
            )
            for row in file["assumptions"]
        ),
        assumed_km=float(file["assumed_km"]),
    )


class _Row(TypedDict):
    kind: str
    mttf_h: list[float]
    mttr_h: list[float]
    grade: str
    source: str


class _AssumedRow(TypedDict):
    kind: str
    value: list[float]
    grade: str
    source: str


class _File(TypedDict):
    assumptions: list[_AssumedRow]
    assumed_km: float
    parts: list[_Row]
