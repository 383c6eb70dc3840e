"""The last two slides: the risks that the client accepts, and what the client is asked to approve."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace

from designer.analysis.lookups import ordered_gib
from designer.assessment.assess import Assessment
from designer.assessment.conclusion import open_errors_text
from designer.assessment.hardware import ServerLot
from designer.backup.plan import backup_plan
from designer.base.grouping import group_by
from designer.base.texts import Message, capitalised, msg, msg_n, sentences
from designer.base.units import gib_text, memory_text
from designer.comparison.proposal.start import product_of
from designer.comparison.questions.question import TO_CONFIRM_TITLE
from designer.costs.bill import excluded_text
from designer.costs.parts import listed_parts
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.planning.sizing.distance import is_own_fibre
from designer.report.left_out import bill_may_list_more, left_out_of_bill
from designer.report.sections.hld.circuits import backup_line_text, circuit_orders, circuits_text
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.headlines import decision_headline, risks_headline
from designer.report.sections.story.implementation import phase_names
from designer.report.sections.story.price import price_sentence
from designer.report.sections.story.storage_reason import storage_sentence
from designer.report.sections.story.told_risks import ATTACK, told_risks
from designer.report.slides.deck import BODY_BOX, Slide, SlideText, SlideTopic
from designer.report.slides.fitting import least_text_height
from designer.report.slides.typesetter import DETAIL_SIZE, SlideTypesetter, side_by_side

_RISKS = Rect(BODY_BOX.x, 116, BODY_BOX.width, 380)
_ORDER = Rect(BODY_BOX.x, 116, BODY_BOX.width, 304)
_PHASES = Rect(BODY_BOX.x, 432, BODY_BOX.width, 56)
_WIDE_SPACE = 24.0
_MOST_LEFT_OUT = 3


def risks_slide(advice: ClientAdvice, typesetter: SlideTypesetter) -> Slide | None:
    """The remedies and the lesser risks are left to the speaker's notes."""
    chosen = advice.chosen
    told = told_risks(chosen)
    risks = [(risk.cause, risk.consequence) for risk in told.risks]
    notes = [risk.sentence for risk in chosen.risks if not risk.is_repetition]
    if chosen.attack:
        risks.append((ATTACK, chosen.attack.sentence))
        notes.append(chosen.attack.explanation)
    elif chosen.link_need:
        notes.append(msg("Replication is not a backup: a deletion or ransomware reaches every copy."))
    if not risks:
        return None
    paragraphs: list[SlideText] = []
    for cause, consequence in risks:
        paragraphs.append(replace(typesetter.heading(capitalised(cause)), has_bullet=True, space_before=_WIDE_SPACE))
        paragraphs.append(replace(typesetter.aside(consequence), is_indented=True, space_before=4))
    if told.remarks:
        notes.append(told.remarks)
    return typesetter.slide(SlideTopic.RISKS, risks_headline(chosen), (typesetter.area(_RISKS, paragraphs),), notes)


def decision_slide(advice: ClientAdvice, typesetter: SlideTypesetter) -> Slide | None:
    chosen = advice.chosen
    if not chosen.design.vms or not chosen.design.nodes:
        return None
    request = advice.request
    caveats = advice.design_caveats or tuple(filter(None, (open_errors_text((chosen,)),)))
    paragraphs = _decision_paragraphs(advice, request, caveats, typesetter)
    if least_text_height(paragraphs, _ORDER.width, typesetter.ruler) > _ORDER.height:
        # Half a decision can mean its opposite, so it is given whole or not at all.
        pointer = msg("The summary of the design document has the decision and its conditions.")
        paragraphs = _decision_paragraphs(advice, pointer, caveats, typesetter)
    names = phase_names(chosen.design)
    steps = [
        typesetter.panel(box, typesetter.heading(name, DETAIL_SIZE, Role.PRIMARY))
        for box, name in zip(side_by_side(_PHASES, len(names), gap=10), names, strict=True)
    ]
    headline = decision_headline(chosen.design)
    parts = (typesetter.area(_ORDER, paragraphs), *steps)
    to_confirm = [question.client_paragraph for question in advice.to_confirm]
    return typesetter.slide(SlideTopic.DECISION, headline, parts, (advice.headline, request, *to_confirm, *caveats))


def _decision_paragraphs(
    advice: ClientAdvice, request: Message | str, caveats: tuple[Message, ...], typesetter: SlideTypesetter
) -> list[SlideText]:
    paragraphs = [typesetter.bullet(text) for text in _order(advice)]
    if advice.to_confirm:
        questions = sentences(*(question.title for question in advice.to_confirm))
        paragraphs.append(typesetter.bullet(msg("{field}: {reason}", field=TO_CONFIRM_TITLE, reason=questions)))
    if request != advice.plain_approval:  # which the title says
        paragraphs.append(replace(typesetter.heading(request, DETAIL_SIZE + 2), space_before=_WIDE_SPACE))
    if caveats:
        paragraphs.append(replace(typesetter.aside(sentences(*caveats)), role=Role.FAILED))
    return paragraphs


def _order(advice: ClientAdvice) -> Iterator[Message]:
    """Say what is bought, what else the design depends on, and what it costs."""
    chosen = advice.chosen
    yield from _equipment(chosen)
    if advice.ranking is not None and not advice.is_overruled and advice.ranking.depends_on is not None:
        yield advice.ranking.depends_on
    yield price_sentence(advice.evidence)
    if excluded := excluded_text(chosen.cost):
        yield excluded
    left_out = left_out_of_bill(chosen)[:_MOST_LEFT_OUT]
    if bill_may_list_more(chosen):
        yield msg("Unless the bill lists them, the price leaves out {items}, among other things.", items=left_out)
    else:
        yield msg("The price leaves out {items}, among other things.", items=left_out)


def _equipment(chosen: Assessment) -> Iterator[Message]:
    """Name the large items; the document has the bill."""
    design = chosen.design
    servers = [_servers_text(lot) for lot in chosen.hardware.lots]
    capacities = Counter(ordered_gib(design, array) for array in design.arrays)
    arrays = [
        msg_n("{n} array ({size})", "{n} arrays ({size} each)", count, size=gib_text(gib))
        for gib, count in capacities.items()
    ]
    items = [*servers, *arrays]
    if plan := backup_plan(design):
        items.append(msg_n("{n} backup repository", "{n} backup repositories", len(plan.repositories)))
    yield msg("The design has {items}.", items=tuple(items))
    if product := product_of(design):
        yield storage_sentence(design, product)
    to_order = [order for order in circuit_orders(design) if not order.owned]
    alike = group_by(to_order, lambda order: (order.kind, order.rate_mbit))
    if circuits := tuple(circuits_text(orders) for orders in alike.values()):
        if is_own_fibre(design):
            yield msg("On your own fibre it needs {circuits}.", circuits=circuits)
        else:
            yield msg("From the carrier it needs {circuits}.", circuits=circuits)
    if line := backup_line_text(design):
        yield line
    if any(part.owned for part in listed_parts(design)):
        yield msg("Equipment that you already own is not in the price.")


def _servers_text(lot: ServerLot) -> Message:
    size = {"cores": msg_n("{n} core", "{n} cores", lot.cores), "memory": memory_text(lot.memory_mib)}
    return msg_n("{n} server ({cores}, {memory})", "{n} servers ({cores} and {memory} each)", lot.count, **size)
