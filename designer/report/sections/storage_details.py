"""The storage chapter of the low-level and as-built documents."""

from dataclasses import replace

from designer.drawing.views.view import View
from designer.model.design import Design
from designer.report.clusters import by_cluster, with_replicas
from designer.report.content import Block, Section
from designer.report.evidence import Evidence
from designer.report.sections.inventory.storage import arrays_table, lun_map, storage_section
from designer.report.sections.lld.san import san_sections
from designer.report.sections.lld.volumes import volume_layout
from designer.report.sections.replica.replication import replication_blocks, setup_section
from designer.report.sections.views import view_figure


def storage_chapter(evidence: Evidence) -> Section:
    variant = evidence.chosen
    design, section = variant.design, storage_section(variant)
    view: tuple[Block, ...] = (view_figure(evidence, View.STORAGE),) if design.luns and design.nodes else ()
    if design.replica is None:
        return replace(section, blocks=(*section.blocks, *view, volume_layout(design), *san_sections(design)))
    blocks = (
        *replication_blocks(design),
        arrays_table(design, variant.assessment.demand),
        *view,
        setup_section(design),
        *by_cluster(design, with_replicas(design), _volumes),
        *san_sections(design),
    )
    return replace(section, blocks=blocks)


def _volumes(cluster: Design) -> tuple[Block, ...]:
    return (lun_map(cluster), volume_layout(cluster)) if cluster.luns else ()
