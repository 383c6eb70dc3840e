"""The architecture chapter: a paragraph on the design, its diagram, its parts, its weak points and the decisions."""

from collections import Counter
from collections.abc import Iterator

from designer.analysis.rules.products import fitting_product
from designer.assessment.requirement_table.table import requirement_table
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_commas, with_label, with_semicolons
from designer.base.units import memory_text
from designer.costs.equipment_titles import model_text
from designer.costs.materials import arrays
from designer.editing.support.imported_description import printed_description
from designer.infrastructure.storage.selection import enabler_pairs
from designer.infrastructure.two_clusters.clusters import local_pools
from designer.model.design import Design
from designer.model.era import facts
from designer.model.labels.choice_labels import name_of_choice, phrase_of_choice
from designer.model.products import has_unknown_storage
from designer.model.unknowns import UNKNOWN, has_unknown_size
from designer.report.chapter import HLD_TITLES, Chapter
from designer.report.clusters import hosts_with_own_disks, real_clusters
from designer.report.content import Block, Paragraph, Section, Text
from designer.report.evidence import AnalysedDesign
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.hld.open_findings import findings_tables
from designer.report.sections.inventory.infrastructure import operating_settings
from designer.report.sections.missing_copy import missing_copy_warning
from designer.report.sections.story.overview_texts import structure_text
from designer.report.sections.topics import Topic, topics_table


def architecture_section(
    variant: AnalysedDesign,
    diagram: tuple[Block, ...] = (),
    decisions: Section | None = None,
    *,
    with_description: bool = False,
) -> Section:
    """Describe the design, and name its open and accepted findings."""
    design = variant.design
    description = printed_description(design)
    blocks: list[Block] = [Paragraph(description, name="description")] if with_description and description else []
    if design.nodes:
        writer = writer_of(design)
        topics = (*_equipment(variant), *writer.operation(variant.assessment), *_defaults(variant))
        blocks = [
            Paragraph(structure_text(design), name="conclusion"),
            *blocks,
            *missing_copy_warning(design),
            *diagram,
            topics_table(msg("Part"), msg("Design"), topics, caption=msg("The design at a glance"), name="at-a-glance"),
        ]
    requirements = requirement_table(variant.assessment)
    # The open findings of Today are in the chapter Current state.
    findings = [finding for finding in variant.findings if finding.waived or not design.is_today]
    blocks += findings_tables(design, findings, requirements)
    return Section(HLD_TITLES[Chapter.ARCHITECTURE], (*blocks, decisions) if decisions else tuple(blocks))


def _equipment(variant: AnalysedDesign) -> Iterator[Topic]:
    design = variant.design
    systems = dict.fromkeys(
        msg("{system}, {edition}", system=facts(node.os).label, edition=name_of_choice(node.edition))
        for node in design.nodes
    )
    yield msg("Servers"), with_semicolons(variant.assessment.hardware.size_text, *_unequal_servers(design), *systems)
    counts = Counter[Text]()
    for lot in arrays(design):
        counts[model_text(lot.example)] += len(lot.parts)
    stores: list[Text] = [
        msg_n("{n} array: {model}", "{n} arrays: {model}", count, model=model)
        if isinstance(model, str)
        else msg_n("{n} array", "{n} arrays", count)
        for model, count in counts.items()
    ]
    if drives := sum(node.drives for node in design.nodes if node.id in design.pool_by_node):
        pooled = msg_n("{n} drive in the servers", "{n} drives in the servers", drives)
        stores += ("Storage Spaces Direct", pooled) if local_pools(design) else (pooled,)
    product = fitting_product(design) or phrase_of_choice(design.cluster.enabler.product)
    enabler = (product,) if enabler_pairs(design) else ()
    if hosts_with_own_disks(design):
        stores.append(msg("the host's own disks"))
    if has_unknown_storage(design):
        yield msg("Storage"), UNKNOWN
    elif stores:
        yield msg("Storage"), with_semicolons(*stores, *writer_of(design).product_names(design), *enabler)


def _unequal_servers(design: Design) -> Iterator[Message]:
    """Name the servers of each size. A cluster that exists has no bill that would."""
    known = [node for node in design.nodes if not has_unknown_size(node)]
    by_size = group_by(known, lambda node: (node.sockets * node.cores_per_socket, node.memory_mib))
    if design.is_in_service and len(by_size) > 1:
        for (cores, memory_mib), nodes in by_size.items():
            size = with_commas(msg_n("{n} core", "{n} cores", cores), memory_text(memory_mib))
            yield with_label(tuple(node.name for node in nodes), size)


def _defaults(variant: AnalysedDesign) -> Iterator[Topic]:
    """Yield all settings that differ from Windows' defaults. The low-level design gives their consequences."""
    design = variant.design
    settings = (*variant.assessment.settings, *operating_settings(design)) if real_clusters(design) else ()
    changes = []
    for setting in settings:
        values = {"name": setting.name, "value": setting.value, "default": setting.default}
        if setting.name == "ResiliencyDefaultPeriod":
            changes.append(msg("The cluster waits {value} instead of {default} for a lost server ({name})", **values))
        else:
            changes.append(msg("{name} = {value} (default: {default})", **values))
    if changes:
        yield msg("Changed defaults"), with_semicolons(*changes)
    if any(node.processor_compatibility for node in design.nodes):
        why = msg("On, so that VMs can migrate between CPU generations. It hides the newer instructions from them.")
        yield msg("Processor compatibility"), why
