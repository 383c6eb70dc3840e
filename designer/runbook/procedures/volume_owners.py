"""Steps that keep each active-active CSV at the site of its VMs.

In a site-aware cluster, Windows migrates a VM to the site that owns its CSV: see
:mod:`designer.infrastructure.storage.site_affinity`.
"""

from collections.abc import Iterable, Iterator

from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.infrastructure.storage.site_affinity import SOURCES, displaced_vms
from designer.infrastructure.storage.volumes import spread_owners
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.site import Site
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect, is_site_aware
from designer.runbook.steps import RunbookStep
from designer.runbook.timing.rehearsal import RehearsedMove


def place_volumes(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the steps of Build that give each site the CSVs of its VMs."""
    for site in design.sites:
        yield from return_volumes(design, dialect, site)


def return_volumes(design: Design, dialect: Dialect, site: Site) -> Iterator[RunbookStep]:
    """Yield the step that moves the CSVs that belong at the site there."""
    volumes = [lun for lun in _volumes(design) if kind_of(design, lun).owner_site(design, lun) == site.id]
    used = {lun.id for lun in volumes}
    away = tuple(vm.name for vm in displaced_vms(design).get(site.id, ()) if used.intersection(vm.luns))
    yield from _step(design, dialect, volumes, site, away=away)


def evacuate_volumes(
    design: Design, dialect: Dialect, moves: Iterable[RehearsedMove], to: Site
) -> Iterator[RunbookStep]:
    """Yield the step that moves the CSVs of the migrating VMs ahead of them."""
    used = {lun_id for move in moves if move.refused is None for lun_id in move.vm.luns}
    yield from _step(design, dialect, [lun for lun in _volumes(design) if lun.id in used], to)


def _volumes(design: Design) -> list[LunPair]:
    return [lun for lun in mirrored_volumes(design) if lun.csv]


def _step(
    design: Design, dialect: Dialect, volumes: list[LunPair], site: Site, *, away: tuple[str, ...] = ()
) -> Iterator[RunbookStep]:
    owners = spread_owners(design, volumes, site.id)
    if not owners:
        return
    is_followed = is_site_aware(design, dialect)
    yield RunbookStep(
        msg("Move the Cluster Shared Volumes to {site}", site=site.name),
        (cmdlets.move_volumes({lun.name: owners[lun.id] for lun in volumes}),),
        (cmdlets.show_shared_volumes(),),
        msg("Servers at {site} own these volumes.", site=site.name),
        notes=tuple(_affinity_notes(site, away)) if is_followed else (),
        references=SOURCES if is_followed else (),
        is_condition=is_followed,
    )


def _affinity_notes(site: Site, away: tuple[str, ...]) -> Iterator[Message]:
    yield msg(
        "Within minutes, Windows migrates a running VM to the site that owns its volume. Skip the move of a VM that "
        "is already on its target server."
    )
    if away:
        yield msg(
            "Windows will also migrate {vms} to {site}. To prevent this, give each site's VMs their own volumes.",
            vms=away,
            site=site.name,
        )
