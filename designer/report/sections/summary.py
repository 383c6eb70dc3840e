"""The management summary, on one page: the need, the design, its figures against the targets, risks and decision."""

from dataclasses import replace

from designer.analysis.availability.texts import minutes_text, nines_text
from designer.analysis.bom.costs import costs
from designer.analysis.finding import Severity
from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import US_PER_S, duration_text, exact_duration_text, seconds
from designer.comparison.metrics import longest_outage_us, of_kind, slowest
from designer.model.design import Design
from designer.model.help.role_texts import has_only_vms, role_counts
from designer.model.register import RegisterKind
from designer.model.site import SiteRole
from designer.report.content import (
    Block,
    Bullets,
    Callout,
    Figure,
    KeyFigure,
    KeyFigures,
    Look,
    Origin,
    PageBreak,
    Paragraph,
    Section,
    Text,
    Tone,
)
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.origins import assumed_note
from designer.report.page_fit import PageRuler
from designer.report.paper import sheets_of
from designer.report.sections.comparison import against_figures
from designer.report.sections.hld.architecture import has_racks, layout_text
from designer.report.sections.inventory.products import product_names
from designer.report.sections.requirements import (
    annual_downtime,
    availability_caveat,
    availability_target,
    recovery_point,
)
from designer.report.sections.variants import alt_text
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.verdict import Verdict

_RISKS = 3
_HEADING, _AROUND_DIAGRAM, _MARGIN = 32.0, 32.0, 14.0
_SMALLEST_DIAGRAM = 100.0
_LINE_LIMITS = (12, 8, 6, 4, 3, 2, 1)
"""The lengths to which long texts are cut in turn, until the page holds them."""


@record
class _Texts:
    """The texts whose length depends on the architect. ``why`` justifies the recommendation."""

    need: Text
    why: Text
    decision: Text
    risks: tuple[Text, ...]


def summary_section(evidence: Evidence, reasons: tuple[Text, ...]) -> Section:
    """``reasons`` are the comparison's arguments for the chosen design."""
    return summary_pages(evidence, reasons)[0]


def summary_pages(evidence: Evidence, reasons: tuple[Text, ...]) -> tuple[Section, Section | None]:
    """Return the summary, and a section with the full wording of any text that was cut to fit the page."""
    sheet = evidence.sheet or sheets_of(evidence.project.document.template.paper)[0]
    ruler = PageRuler(evidence.ruler, evidence.translator, sheet.room_width)
    appended = evidence.project.document.text_of("summary").markdown
    room = sheet.room_height - _HEADING - _AROUND_DIAGRAM - _MARGIN
    room -= ruler.height(Paragraph(appended)) if appended else 0.0
    results = _results(evidence)
    texts = whole = _texts(evidence, reasons)
    for lines in (*_LINE_LIMITS, 0):
        above, below = _introduction(evidence, texts), (*results, *_conclusion(evidence, texts))
        free = room - sum(map(ruler.height, (*above, *below)))
        if free >= _SMALLEST_DIAGRAM or not lines:
            break
        need, why, decision = (ruler.shortened(text, lines) for text in (whole.need, whole.why, whole.decision))
        texts = _Texts(need, why, decision, tuple(ruler.shortened(risk, max(1, lines // 2)) for risk in whole.risks))
    diagram = _diagram(evidence.chosen, sheet.room_width, max(free, _SMALLEST_DIAGRAM))
    return Section(msg("Management summary"), (*above, *diagram, *below)), _in_full(whole, texts)


def summary_blocks(evidence: Evidence, reasons: tuple[Text, ...]) -> tuple[Block | None, ...]:
    """The summary on a page of its own, followed by the texts that did not fit."""
    summary, rest = summary_pages(evidence, reasons)
    return PageBreak(), summary, PageBreak(), rest


def _texts(evidence: Evidence, reasons: tuple[Text, ...]) -> _Texts:
    project, design = evidence.project, evidence.chosen.design
    why: Text = design.description
    if (first := against_figures(evidence)) is not None:
        why = sentences(
            msg("The figures alone favour variant {label}.", label=first), _message(project.recommendation_reason)
        )
    elif reasons:
        why = sentences(*map(_message, reasons))
    decision = project.document.decision_asked or msg(
        "Approve variant {label} as the basis for the low-level design.", label=design.label
    )
    return _Texts(project.document.summary.strip() or _objective(design), why, decision, _risks(evidence))


def _message(text: Text) -> Message | None:
    return text if isinstance(text, Message) else msg("{name}", name=text) if text else None


def _in_full(whole: _Texts, shown: _Texts) -> Section | None:
    """Risks need no repeating: their register or the findings list them."""
    pairs = (
        (msg("The need."), whole.need, shown.need),
        (msg("Rationale:"), whole.why, shown.why),
        (msg("{title}.", title=msg("Decision requested")), whole.decision, shown.decision),
    )
    cut = tuple(Paragraph(text, label=label) for label, text, short in pairs if text != short)
    return Section(msg("Background"), cut) if cut else None


def _introduction(evidence: Evidence, texts: _Texts) -> tuple[Block, ...]:
    design = evidence.chosen.design
    title = (
        msg("Recommended: variant {label}", label=design.label)
        if evidence.project.recommended == design.id
        else msg("Variant {label}", label=design.label)
    )
    products = product_names(design)
    storage = msg("Storage: {products}.", products=products) if products else None
    text = sentences(layout_text(design), storage, _message(texts.why))
    return Paragraph(texts.need, label=msg("The need.")), Paragraph(text, label=msg("{title}.", title=title))


def _diagram(studied: AnalysedDesign, width: float, height: float) -> tuple[Block, ...]:
    if not studied.scene.items:
        return ()
    box = studied.scene.bounds
    caption = msg("Variant {label} at a glance", label=studied.design.label)
    return (Figure(studied.scene, caption, alt_text(studied.design), min(1.0, width / box.width, height / box.height)),)


def _results(evidence: Evidence) -> tuple[Block, ...]:
    design = evidence.chosen.design
    figures = (*_recovery_times(evidence.chosen), *_data_loss(evidence.chosen), *_availability(evidence))
    cost = Paragraph(_cost(design), label=msg("{title}.", title=msg("Cost")))
    if not figures:
        return (cost,)
    return KeyFigures(figures), Paragraph(sentences(availability_caveat(evidence), assumed_note()), Look.NOTE), cost


def _conclusion(evidence: Evidence, texts: _Texts) -> tuple[Block, ...]:
    risks = (Paragraph("", label=msg("Key risks:")), Bullets(texts.risks, numbered=True)) if texts.risks else ()
    return (*risks, *_open_findings(evidence.chosen), Callout(msg("Decision requested"), texts.decision))


def _open_findings(studied: AnalysedDesign) -> tuple[Block, ...]:
    """Count the open errors and warnings; the author cannot suppress this statement."""
    waiting = [finding.severity for finding in studied.findings if not finding.waived]
    errors, warnings = waiting.count(Severity.ERROR), waiting.count(Severity.WARNING)
    counts = (
        (errors, msg_n("{n} error", "{n} errors", errors)),
        (warnings, msg_n("{n} warning", "{n} warnings", warnings)),
    )
    found = tuple(text for count, text in counts if count)
    if not found:
        return ()
    text = msg("The design check reports {findings} without a waiver; see the Findings chapter.", findings=found)
    return (Paragraph(text, label=msg("{title}.", title=msg("Open design errors")) if errors else ""),)


def _objective(design: Design) -> Message:
    vms = role_counts(design.vms, spelled_out=True)
    if has_racks(design):
        return msg("The objective is to keep {vms} available when a drive, a server or an entire rack fails.", vms=vms)
    return msg(
        "The objective is to keep {vms} available when a server, a storage array or an entire site fails.", vms=vms
    )


def _cost(design: Design) -> Message:
    figure, servers = costs(design), msg_n("{n} server", "{n} servers", len(design.nodes))
    if figure is None:
        return msg(
            "This document gives no prices. The design needs {servers}, with storage, links and licences.",
            servers=servers,
        )
    total = msg("{value}\u00a0{unit}", value=Decimal(figure.total, 0), unit=figure.currency)
    return sentences(
        msg(
            "{total} {period}, for a design with {servers}.",
            total=total,
            period=msg_n("over {n} year", "over {n} years", figure.years),
            servers=servers,
        ),
        msg_n("{n} item has no price yet.", "{n} items have no price yet.", len(figure.unpriced))
        if figure.unpriced
        else None,
    )


def _recovery_times(studied: AnalysedDesign) -> tuple[KeyFigure, ...]:
    design = studied.design
    found = []
    node, site = (slowest(of_kind(design, studied.failures, kind)) for kind in (LossKind.NODE, LossKind.SITE))
    if node is not None:
        found.append(_checked_outage(design, node.verdict, msg("RTO when one node fails")))
    if site is not None:
        is_primary = design.site(site.event.removeprefix("site:")).role is SiteRole.PRIMARY
        label = msg("RTO when the primary site fails") if is_primary else msg("RTO when the secondary site fails")
        found.append(
            _checked_outage(design, site.verdict, msg("RTO when a rack fails") if has_racks(design) else label)
        )
    return tuple(found)


def _data_loss(studied: AnalysedDesign) -> tuple[KeyFigure, ...]:
    point = recovery_point(studied)
    if point is None:
        return ()
    label = msg("RPO when a rack fails") if has_racks(studied.design) else msg("RPO when a site fails")
    return (_against(KeyFigure(point.text, label), point.target, is_met=point.is_met),)


def _availability(evidence: Evidence) -> tuple[KeyFigure, ...]:
    minutes = annual_downtime(evidence)
    if minutes is None:
        return ()
    label = msg("availability; {minutes} of downtime per VM and year", minutes=minutes_text(minutes.total))
    figure = KeyFigure(nines_text(minutes.unavailability), label, Origin.ASSUMED)
    target, is_met = availability_target(evidence.chosen.design, minutes)
    figure = _against(figure, target, is_met=is_met)
    if availability_caveat(evidence) is None or figure.tone is Tone.BAD:
        return (figure,)
    return (replace(figure, label=msg("{label}; see the caveat below", label=figure.label), tone=Tone.CAUTION),)


def _against(figure: KeyFigure, target: Message | None, *, is_met: bool | None) -> KeyFigure:
    """Add the target and whether it is met."""
    if target is None:
        return replace(figure, label=msg("{label}; no target set", label=figure.label))
    if is_met:
        return replace(figure, label=msg("{label}; target of {target} met", label=figure.label, target=target))
    label = msg("{label}; target of {target} missed", label=figure.label, target=target)
    return replace(figure, label=label, tone=Tone.BAD)


def _checked_outage(design: Design, verdict: Verdict, label: Message) -> KeyFigure:
    """The outage against the RTO target, which it misses if VMs stay off."""
    limit, time = design.cluster.targets.recovery_s, longest_outage_us(verdict)
    target = None if limit is None else exact_duration_text(limit * US_PER_S)
    if time is None:
        return _against(KeyFigure(msg("until repair"), label, tone=Tone.BAD), target, is_met=False)
    figure = _outage(verdict, time, label)
    if count := len(verdict.not_started):
        off = (
            msg_n("{label}; {n} VM stays off", "{label}; {n} VMs stay off", count, label=figure.label)
            if has_only_vms(design)
            else msg_n("{label}; {n} role stays off", "{label}; {n} roles stay off", count, label=figure.label)
        )
        return _against(replace(figure, label=off, tone=Tone.BAD), target, is_met=False)
    return _against(figure, target, is_met=limit is not None and seconds(time) <= limit)


def _outage(verdict: Verdict, time_us: int, label: Message) -> KeyFigure:
    time = duration_text(time_us)
    if verdict.is_manual:
        return KeyFigure(time, msg("{label}; manual intervention required", label=label), Origin.ASSUMED, Tone.BAD)
    if verdict.outcome is Outcome.R:
        return KeyFigure(time, msg("{label}; race for the witness, worst case", label=label), Origin.ASSUMED)
    return KeyFigure(time, msg("{label}; automatic", label=label), Origin.ASSUMED)


def _risks(evidence: Evidence) -> tuple[Text, ...]:
    """Return the first three entered risks or, if there are none, the most severe open findings."""
    entered: list[Text] = [entry.text for entry in evidence.project.registers if entry.kind is RegisterKind.RISK]
    found: list[Text] = [
        finding.message
        for finding in evidence.chosen.findings
        if not finding.waived and finding.severity in {Severity.ERROR, Severity.WARNING}
    ]
    return tuple((entered or found)[:_RISKS])
