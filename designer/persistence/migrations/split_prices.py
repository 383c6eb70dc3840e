"""Keep the prices of parts that shared a kind with others up to schema 11, and now have their own.

The links between racks were listed as rented circuits, and an array with active-active replication as one without.
"""

from collections.abc import Sequence

from designer.costs.parts import FIBRE, parts_of
from designer.costs.specifications import ArraySpec, product_word, size_words, specification_of
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.project import Project
from designer.model.project_data.company_template import CompanyTemplate
from designer.model.project_data.part_kinds import MIRRORING, spelled_kind

_LAST_SCHEMA_WITH_SHARED_KINDS = 11


def with_split_prices(project: Project, schema: int) -> Project:
    """``schema`` is that of the file from which the project was read. Issued versions have their own prices."""
    if schema > _LAST_SCHEMA_WITH_SHARED_KINDS:
        return project
    baselines = []
    for baseline in project.kept_baselines:
        if baseline.issued is None:
            baselines.append(baseline)
        else:
            prices = _relisted(baseline.issued.prices, baseline.designs)
            baselines.append(baseline.evolve(issued=baseline.issued.evolve(prices=prices)))
    return project.evolve(prices=_relisted(project.prices, project.designs), kept_baselines=tuple(baselines))


def with_mirroring_prices(template: CompanyTemplate) -> CompanyTemplate:
    """Up to 0.6.0, an array had one price with and without active-active replication. It stays that of both."""
    items = {item.kind: item for item in template.prices}
    for item in template.prices:
        spec = specification_of(item.kind)
        if isinstance(spec, ArraySpec) and spec.capacity_gib is not None and not spec.includes_mirroring:
            kind = spelled_kind(item.kind, MIRRORING)
            items.setdefault(kind, item.evolve(kind=kind))
    return template.evolve(prices=tuple(items.values()))


def _relisted(prices: PriceList, designs: Sequence[Design]) -> PriceList:
    if not prices.items:
        return prices
    kinds = {part.kind for design in designs for part in parts_of(design)}
    items = {item.kind: item for item in prices.items}
    for kind in kinds:
        shared_kind = _shared_kind(kind)
        if shared_kind is not None and shared_kind in items:
            items[kind] = items[shared_kind].evolve(kind=kind)
            # An array's price still holds for one without replication. That of fibre was never a rented circuit's.
            if product_word(kind) == FIBRE and shared_kind not in kinds:
                del items[shared_kind]
    return prices.evolve(items=tuple(items[kind] for kind in sorted(items)))


def _shared_kind(kind: str) -> str | None:
    """Return the kind under which an older file lists this part; None if it is the same."""
    spec = specification_of(kind)
    if isinstance(spec, ArraySpec) and spec.includes_mirroring:
        return kind.removesuffix(f"/{MIRRORING}")
    return size_words(kind) if product_word(kind) == FIBRE else None
