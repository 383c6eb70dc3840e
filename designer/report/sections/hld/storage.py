"""The storage chapter: what protects the data, the volumes, and the capacity that they take."""

from collections import defaultdict
from collections.abc import Iterator
from copy import replace

from designer.assessment.assess import Assessment
from designer.base.texts import msg
from designer.base.units import gib_text
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.storage.capacity.usage import VolumeUsage, volume_usage
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.products import product_of
from designer.model.unknowns import UNKNOWN
from designer.report.array_sizing import thin_sizing_text
from designer.report.by_kind import texts_for
from designer.report.chapter import Chapter, heading_in
from designer.report.clusters import with_replicas
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Block, Cell, Paragraph, Section, Table, Text
from designer.report.row_grouping import abbreviated_names
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.conclusions.storage import storage_conclusion
from designer.report.sections.inventory.local_storage import local_storage_blocks
from designer.report.sections.inventory.storage import has_one_copy, store_heading
from designer.report.sections.missing_copy import missing_copy_warning


def storage_section(assessment: Assessment, view: tuple[Block, ...] = ()) -> Section | None:
    """Return None if the design has no volumes."""
    design = assessment.design
    details = (*writer_of(design).replication_settings(design), *_local_storage(design))
    if not details and not design.luns:
        return None
    conclusion = storage_conclusion(assessment)
    blocks: list[Block] = [Paragraph(conclusion, name="conclusion")] if conclusion else []
    blocks += *missing_copy_warning(design), *details, _volumes_table(design)
    if not local_pools(design):
        blocks.append(_pools_table(design))
    return Section(heading_in(design, Chapter.STORAGE), (*blocks, *view))


def _local_storage(design: Design) -> Iterator[Block]:
    """Yield the table without its note. The explanations are printed only in the architect's words."""
    for block in local_storage_blocks(design):
        if isinstance(block, Paragraph):
            yield replace(block, is_optional=True)
        elif isinstance(block, Table):
            yield replace(block, note="")


def _volumes_table(design: Design) -> Table:
    logs, usage = log_volumes(design), dict[str, VolumeUsage]()
    alike: defaultdict[Text, list[LunPair]] = defaultdict(list)
    for cluster in with_replicas(design):
        usage |= volume_usage(cluster)
        for lun in cluster.luns:
            alike[msg("log volume") if lun.id in logs else _protection(design, lun)].append(lun)
    used_gib = {kind: sum(usage[lun.id].used_gib for lun in luns if lun.id in usage) for kind, luns in alike.items()}

    table = TableBuilder(alike)
    table.add(msg("Volumes"), lambda kind: _names_cell(alike[kind]), share=3)
    if has_one_copy(design):
        table.add(store_heading(design), lambda kind: kind, least=60)
    else:
        table.add(msg("Protection"), lambda kind: kind)
    table.add(msg("Count"), lambda kind: str(len(alike[kind])), Align.RIGHT)
    table.add(msg("Size"), lambda kind: _sizes_text(alike[kind]), Align.RIGHT)
    table.add(msg("Total"), lambda kind: _total_text(alike[kind]), Align.RIGHT)
    if any(used_gib.values()):
        table.add(msg("VM disks"), lambda kind: gib_text(used_gib[kind]) if used_gib[kind] else "–", Align.RIGHT)
    return table.build(msg("The volumes and their size"), thin_sizing_text(design) or "", name="volumes")


def _names_cell(luns: list[LunPair]) -> Cell:
    return Cell(abbreviated_names([lun.name for lun in luns]), strong=True)


def _total_text(luns: list[LunPair]) -> Text:
    return UNKNOWN if any(lun.is_size_unknown for lun in luns) else gib_text(sum(lun.r1.size_gib for lun in luns))


def _sizes_text(luns: list[LunPair]) -> Text:
    if any(lun.is_size_unknown for lun in luns):
        return UNKNOWN
    sizes = [lun.r1.size_gib for lun in luns]
    least, most = min(sizes), max(sizes)
    return gib_text(least) if least == most else msg("{least}–{most}\u00a0GiB", least=least, most=most)


def _protection(design: Design, lun: LunPair) -> Text:
    """Without mirroring, the volumes differ only in their array or pool."""
    if lun.id not in design.by_id or has_one_copy(design):
        return design.name_of(lun.r1.array)
    if not kind_of(design, lun).is_protected:
        return msg("not replicated")
    return texts_for(product_of(design, lun)).mode(design, lun)


def _pools_table(design: Design) -> Table:
    sizes = {pool.id: capacity_of(design, pool) for pool in design.pools}
    table = TableBuilder(design.pools)
    table.add(msg("Pool"), lambda pool: Cell(pool.name, strong=True))
    table.add(msg("Raw capacity"), lambda pool: gib_text(sizes[pool.id].raw_gib), Align.RIGHT)
    table.add(msg("Reserve for repairs"), lambda pool: gib_text(sizes[pool.id].reserve_gib), Align.RIGHT)
    table.add(msg("Copies"), lambda pool: str(pool.copies), Align.RIGHT)
    table.add(msg("Usable"), lambda pool: gib_text(sizes[pool.id].usable_gib), Align.RIGHT)
    table.add(msg("Volumes"), lambda pool: gib_text(sizes[pool.id].volumes_gib), Align.RIGHT)
    return table.build(msg("Capacity of the pools"), name="pools")
