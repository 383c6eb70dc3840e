"""The architecture chapter of the low-level and as-built documents: diagram, key figures and worst failures."""

from math import ceil

from designer.assessment.effects import CONNECTION_KINDS, FailureKind
from designer.base.texts import Message, msg, msg_n, site_text, with_aside
from designer.base.units import memory_text
from designer.drawing.diagram.legibility import PAPER_TEXT, fitting_scale, least_text_at
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.scene import Scene
from designer.drawing.graphics.whole_names import cut_texts
from designer.editing.support.imported_description import printed_description
from designer.infrastructure.two_clusters.clusters import is_plain_host
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.role_texts import role_counts
from designer.model.site import SiteRole
from designer.model.unknowns import UNKNOWN, has_unknown_failover, has_unknown_memory
from designer.model.view import View
from designer.report.content import (
    Block,
    Facts,
    Figure,
    FigureOrigin,
    KeyFigure,
    KeyFigures,
    Landscape,
    Paragraph,
    Section,
    Text,
)
from designer.report.evidence import AnalysedDesign
from designer.report.paper import LANDSCAPE, PORTRAIT, SMALLEST_TEXT
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.inventory.products import explained_products
from designer.resilience.evaluation.name_lists import abbreviated_list

_TEXT_ROOM, _BRIEF_ROOM = 205.0, 85.0
_USUAL_TEXT, _WORTHWHILE = 11.0, 1.1
_CHARACTERS_PER_LINE, _LINE, _MOST_LINES = 150, 13.0, 5
_GROWTH_STEPS = (1.25, 1.5)
_SQUEEZED_SHARE, _LEAST_GAIN = 0.8, 1.1
_LANDSCAPE_FROM = 1.35
"""A diagram this many times wider than the text column gets a landscape page, to keep its text legible."""


def target_section(studied: AnalysedDesign) -> Block:
    """The architecture chapter of a document that covers a single design."""
    width = studied.scene_with_legend.bounds.width
    is_wide = width > PORTRAIT.room_width * _LANDSCAPE_FROM
    scale = _landscape_scale(studied, _TEXT_ROOM)
    # The text is cut short if the diagram would lose detail beside it, and be clearly larger without it.
    brief = scale * _USUAL_TEXT < SMALLEST_TEXT and _landscape_scale(studied, _BRIEF_ROOM) > _WORTHWHILE * scale
    if brief:
        scale = _landscape_scale(studied, _BRIEF_ROOM)
    if not is_wide:
        scale = min(scale, PORTRAIT.room_width / max(width, 1.0))
    section = Section(msg("Architecture"), _variant(studied, scale, brief=brief))
    return Landscape((section,)) if is_wide else section


def overview_figure(variant: AnalysedDesign, caption: Text, height: float, *, legend: bool = False) -> Figure:
    """Fit the diagram into the text column. It grows beyond ``height`` if its long texts are then easier to read."""
    width, room = PORTRAIT.room_width, height
    scene = variant.diagram_in(width, room, legend=legend)
    for growth in _GROWTH_STEPS:
        smallest = _smallest_print(scene, room)
        is_squeezed = smallest < _SQUEEZED_SHARE * PAPER_TEXT
        if not (is_squeezed or cut_texts(scene)):
            break
        taller = variant.diagram_in(width, growth * height, legend=legend)
        is_larger = is_squeezed and _smallest_print(taller, growth * height) > _LEAST_GAIN * smallest
        if is_larger or len(cut_texts(taller)) < len(cut_texts(scene)):
            scene = taller
            room = growth * height
    return Figure(
        scene, caption, alt_text(variant.design), min(1.0, fitting_scale(scene.bounds, width, room)), name="diagram"
    )


def _smallest_print(scene: Scene, height: float) -> float:
    """Return the size on paper of the smallest text, when the scene is fitted into this height of the text column."""
    scale = min(1.0, fitting_scale(scene.bounds, PORTRAIT.room_width, height))
    return scale * min((text.size for text, _ in texts_of(scene.marks)), default=PAPER_TEXT / scale)


def _landscape_scale(variant: AnalysedDesign, text_room: float) -> float:
    """Return the scale at which the diagram fits a landscape page with the description and ``text_room`` points."""
    lines = min(_MOST_LINES, max(1, ceil(len(printed_description(variant.design)) / _CHARACTERS_PER_LINE)))
    room = LANDSCAPE.room_height - text_room - lines * _LINE
    scene = variant.diagram_in(LANDSCAPE.room_width, room, legend=True)
    return min(fitting_scale(scene.bounds, LANDSCAPE.room_width, room), 1.0)


def _variant(variant: AnalysedDesign, scale: float, *, brief: bool) -> tuple[Block, ...]:
    design = variant.design
    parts: list[Block] = []
    if description := printed_description(design):
        parts.append(Paragraph(description, name="description"))
    elif design.nodes:
        parts.append(Paragraph(writer_of(design).phrases(design).extent, name="extent"))
    if not brief:
        parts.append(KeyFigures(_figures(design), name="key-figures"))
    if variant.scene.items:
        scene = variant.diagram(least_text_at(scale, PAPER_TEXT))
        parts.append(Figure(scene, caption_of(design), alt_text(design), scale, name="diagram"))
    behaviour = () if brief or not variant.failures else _behaviour(variant)
    if behaviour:
        parts.append(Facts(behaviour, name="behaviour"))
    return tuple(parts)


def caption_of(design: Design) -> Message:
    caption = (
        msg("Variant {label}: sites, servers, arrays and links", label=design.label)
        if design.arrays
        else msg("Variant {label}: sites, servers and links", label=design.label)
    )
    if explained_products(design) or design.replica:
        caption = with_aside(caption, writer_of(design).product_names(design))
    shown = [box for box in design.client_boxes if box.view is View.OVERVIEW]
    if boxes := dict.fromkeys((box.name, box.detail) for box in shown):  # a small diagram omits details
        names = [with_aside(name, detail) if detail else name for name, detail in boxes]
        return msg("{caption}. Shown but not assessed: {names}.", caption=caption, names=abbreviated_list(names))
    return caption


def _behaviour(variant: AnalysedDesign) -> tuple[tuple[Text, Text], ...]:
    """The worst failure of a node, of a site, and of a link, switch or witness."""
    if has_unknown_failover(variant.design):
        return ()
    singles = variant.assessment.singles
    worst = singles.worst(FailureKind.NODE), singles.worst(FailureKind.SITE), singles.worst(*CONNECTION_KINDS)
    return tuple((msg("Failure: {event}", event=effect.title), effect.impact_with_outage) for effect in worst if effect)


def _figures(design: Design) -> tuple[KeyFigure, ...]:
    memory = sum(node.memory_mib for node in design.nodes)
    others = [vm for vm in design.vms if not vm.is_vm]
    vms = msg("virtual machines; also {roles}", roles=role_counts(others)) if others else msg("virtual machines")
    votes = sum(node.votes for node in design.nodes)
    witness = msg("no witness") if design.witness is None else design.witness.name
    nodes = msg("servers") if design.is_single_site else msg("servers at the primary and the secondary site")
    figures = (
        KeyFigure(_nodes(design), nodes, FigureOrigin.TYPED),
        KeyFigure(str(len(design.vms) - len(others)), vms, FigureOrigin.TYPED),
        KeyFigure(
            UNKNOWN if has_unknown_memory(design) else memory_text(memory),
            msg("total server memory"),
            FigureOrigin.TYPED,
        ),
    )
    if design.replica or is_plain_host(design):
        return figures
    mode = name_of_choice(design.cluster.quorum.mode)
    quorum = msg("configured server votes; {mode}, {witness}", mode=mode, witness=witness)
    return *figures, KeyFigure(str(votes), quorum, FigureOrigin.TYPED)


def _nodes(design: Design) -> str:
    if design.is_single_site:
        return str(len(design.nodes))
    return f"{design.node_count(SiteRole.PRIMARY)}\u2009+\u2009{design.node_count(SiteRole.SECONDARY)}"


def alt_text(design: Design) -> Text:
    sites = []
    for site in design.sites:
        name = site_text(site.name)
        nodes = msg_n("{n} server", "{n} servers", len(design.nodes_in(site.id)))
        if design.arrays:
            arrays = msg_n("{n} array", "{n} arrays", len(design.arrays_in(site.id)))
            sites.append(msg("{site} with {nodes} and {arrays}", site=name, nodes=nodes, arrays=arrays))
        else:
            sites.append(msg("{site} with {nodes}", site=name, nodes=nodes))
    return msg("Variant {label}: {sites}.", label=design.label, sites=tuple(sites)) if sites else design.label
