"""Keep the price of a backup repository whose size has been corrected.

In schema 12 the first repository was as large as the copy, even if only the copy had to keep its backups for a long
lock. A price belongs to a size, so the smaller repository takes over that of the larger one, marked to be checked.
"""

from collections.abc import Sequence

from designer.base.replace import replace
from designer.costs.backup import repository_spec
from designer.costs.parts import repository_kind
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.project import Project
from designer.planning.repository_boxes import with_repository_boxes

_SCHEMA_WITH_ONE_SIZE = 12


def with_own_repository_sizes(project: Project, schema: int) -> Project:
    """Carry over the prices of the repositories whose size has been corrected.

    ``schema`` is that of the file from which the project was read. Issued versions have their own prices.
    """
    if schema != _SCHEMA_WITH_ONE_SIZE:
        return project
    baselines = []
    for baseline in project.kept_baselines:
        issued = baseline.issued
        if issued is not None:
            issued = issued.evolve(prices=_relisted(issued.prices, baseline.designs))
        baselines.append(baseline.evolve(issued=issued))
    return project.evolve(
        designs=_redrawn(project.designs),
        prices=_relisted(project.prices, project.designs),
        kept_baselines=tuple(baselines),
    )


def _redrawn(designs: Sequence[Design]) -> tuple[Design, ...]:
    """Update the repositories' boxes whose size has changed.

    A repository's box stores the size that it shows. A baseline keeps the old one, so Changes lists it.
    """
    return tuple(with_repository_boxes(design) if _corrected_kinds(design) else design for design in designs)


def _relisted(prices: PriceList, designs: Sequence[Design]) -> PriceList:
    items = {item.kind: item for item in prices.items}
    for former_kind, kind in filter(None, map(_corrected_kinds, designs)):
        if former_kind in items and kind not in items:
            items[kind] = items[former_kind].evolve(kind=kind, carried_from=former_kind)
    return prices.evolve(items=tuple(items.values()))


def _corrected_kinds(design: Design) -> tuple[str, str] | None:
    """Return the first repository's kind in schema 12 and now; None if they are the same."""
    plan = backup_plan(design)
    if plan is None or plan.copy is None:
        return None
    spec = repository_spec(plan, plan.repository)
    former_spec = replace(spec, usable_tib=plan.ordered_tib(plan.copy))
    if former_spec == spec:
        return None
    return repository_kind(former_spec), repository_kind(spec)
