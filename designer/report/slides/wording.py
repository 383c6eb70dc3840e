"""The slides' sentences as passages, which the architect can reword or hide (docs/own-wording.md).

Most are the shorter form of a passage of the high-level design. Where a slide or its notes say the very same as the
document, they have no passage of their own, and print the architect's wording of that one.
"""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, sentences
from designer.report.content import NestedList, Prose, Section, Text, plain_text, texts_in, walk
from designer.report.sections.changes import changed_requirements_text
from designer.report.sections.story import headlines
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.key_figures import restored_tiers_text
from designer.report.sections.story.open_points import point_items
from designer.report.sections.story.option_rows import options_caveats
from designer.report.sections.story.review import cause_items
from designer.report.sections.story.risks import displaced_risks, leading_risks, other_tiers_text, warnings_text
from designer.report.sections.story.scenario_texts import scenario_result
from designer.report.sections.story.variant_figures import omitted_labels, slide_variants
from designer.report.slides.deck import SlideTopic
from designer.report.slides.need_texts import need_remark
from designer.report.slides.order_texts import equipment_items, left_out_texts
from designer.report.wording.applying import own_blocks, plain_lines
from designer.report.wording.basis import design_facts
from designer.report.wording.names import SLIDES
from designer.report.wording.passages import (
    GeneratedPassage,
    PassageKind,
    list_passage,
    text_passage,
)
from designer.report.wording.states import OwnWording, PassageState

PLAIN_TITLES = {
    SlideTopic.NEED: msg("Requirements"),
    SlideTopic.OPTIONS: msg("Options considered"),
    SlideTopic.DESIGN: msg("Architecture"),
    SlideTopic.MIGRATION: msg("Planned move"),
    SlideTopic.FAILURE: msg("When something fails"),
    SlideTopic.SCENARIO: msg("Scenario"),
    SlideTopic.RISKS: msg("Risks"),
    SlideTopic.DECISION: msg("Decision requested"),
}
"""A slide needs a title, also when its headline is hidden."""


class _ShortForm(Struct, frozen=True):
    """``texts`` are the items of a list, or else one text, which may follow a ``label``."""

    name: str
    short_for: str
    texts: tuple[Text, ...]
    kind: PassageKind = PassageKind.PARAGRAPH
    label: Text = ""


class SlideWording:
    """Names are those below ``slides/``. ``document`` has the passages of the high-level design, if they are known."""

    def __init__(self, advice: ClientAdvice, document: Sequence[PassageState] = ()) -> None:
        evidence = advice.evidence
        self._translator = evidence.translator
        self._forms = {form.name: form for form in _short_forms(advice)}
        facts = design_facts(evidence.project, advice.chosen, evidence.translator)
        wording = OwnWording(evidence.project.document, evidence.translator, advice.chosen.design.id, facts)
        own = map(self._passage, self._forms.values())
        self._states = wording.states([*(state.passage for state in document), *own])

    @property
    def passages(self) -> tuple[PassageState, ...]:
        return tuple(self._states[f"{SLIDES}/{name}"] for name in self._forms)

    def title(self, topic: SlideTopic, key: str = "") -> Text | None:
        """Return None if the slide does not apply. The ``key`` tells several slides of one topic apart."""
        name = f"{topic}/{key}/title" if key else f"{topic}/title"
        if name not in self._forms:
            return None
        return " ".join(map(self._translator.render, self.lines(name))) or PLAIN_TITLES[topic]

    def lines(self, name: str) -> list[Text]:
        """Return the paragraphs or the items of one of the slides' passages; none if it is hidden or does not apply."""
        if name not in self._forms:
            return []
        form = self._forms[name]
        state = self._states[f"{SLIDES}/{name}"]
        if state.printed_own is None:
            return [text for text in (form.label, *form.texts) if text]
        return list(_own_lines(state, splits_label=bool(form.label), keeps_markers=form.kind is not PassageKind.LIST))

    def is_reworded(self, name: str) -> bool:
        """Whether one of the slides' passages, or its long form, is in the architect's words."""
        state = self._states[f"{SLIDES}/{name}"]
        return bool(state.printed_own or state.long_text)

    def has_own_text(self, name: str) -> bool:
        """Whether the architect has reworded or hidden the passage of this full name."""
        state = self._states.get(name)
        return state is not None and state.printed_own is not None

    def as_in_document(self, name: str, generated: Text | None) -> list[Text]:
        """Return the generated text, unless the architect has reworded or hidden the document's passage."""
        state = self._states.get(name)
        if state is None or state.printed_own is None:
            return [generated] if generated else []
        return [state.printed_own] if state.is_stored_field else list(_own_lines(state))

    def _passage(self, form: _ShortForm) -> GeneratedPassage:
        name = f"{SLIDES}/{form.name}"
        if form.kind is PassageKind.LIST:
            passage = list_passage(name, form.texts, self._translator)
        else:
            passage = text_passage(name, form.kind, form.texts[0], self._translator, label=form.label)
        if form.label:  # on the slide it has a line of its own, and no full stop
            lines = (self._translator.render(text) for text in (form.label, *form.texts))
            passage = replace(passage, generated=": ".join(filter(None, lines)))
        return replace(passage, short_for=form.short_for, is_optional=not passage.generated)


def _short_forms(advice: ClientAdvice) -> Iterator[_ShortForm]:
    yield from _titles(advice)
    if restored := restored_tiers_text(advice.chosen):
        yield _ShortForm("need/restored-tiers", "", (restored,))
    if advice.chosen.design.vms and (remark := need_remark(advice.chosen.design)):
        yield _ShortForm("need/remark", "", (remark,))
    if changes := changed_requirements_text(advice.evidence):
        yield _ShortForm("need/changes", "", (changes,))
    yield from _of_options(advice)
    yield from _of_scenarios(advice)
    project, chosen = advice.evidence.project, advice.chosen
    for risk in (*leading_risks(project, chosen), *displaced_risks(project, chosen)):
        yield _ShortForm(f"risks/{risk.key}", f"summary/risk-{risk.key}", (risk.text,), label=risk.title)
    if other_tiers := other_tiers_text(project, chosen):
        yield _ShortForm("risks/other-tiers", "summary/other-risks", (other_tiers,))
    if warnings := warnings_text(project, chosen):
        yield _ShortForm("risks/warnings", "summary/warnings", (warnings,))
    if _has_cluster(advice):
        yield _ShortForm("risks/remarks", "", ("",))
        yield from _of_decision(advice)


def _titles(advice: ClientAdvice) -> Iterator[_ShortForm]:
    evidence, chosen = advice.evidence, advice.chosen
    has_options = evidence.is_comparison and bool(chosen.failure_classes)
    has_risks = bool(leading_risks(evidence.project, chosen))
    closing = advice.headline if evidence.is_review else headlines.decision_headline(chosen.design)
    titles: tuple[tuple[SlideTopic, str, Message | None], ...] = (
        (SlideTopic.NEED, "summary/need", headlines.need_headline(chosen.design)),
        (SlideTopic.OPTIONS, "", headlines.options_headline(evidence) if has_options else None),
        (SlideTopic.DESIGN, "architecture/conclusion", headlines.design_headline(chosen.design)),
        (SlideTopic.MIGRATION, "migration/conclusion", headlines.migration_headline(evidence.chosen)),
        (SlideTopic.FAILURE, "outages/conclusion", headlines.failure_headline(chosen)),
        (SlideTopic.RISKS, "", headlines.risks_headline(chosen) if has_risks else None),
        (
            SlideTopic.DECISION,
            "summary/recommendation",
            closing if _has_cluster(advice) else None,
        ),
    )
    for topic, short_for, headline in titles:
        if headline is not None:
            yield _ShortForm(f"{topic}/title", short_for, (headline,), PassageKind.HEADING)


def _of_options(advice: ClientAdvice) -> Iterator[_ShortForm]:
    if not advice.evidence.is_comparison or not advice.chosen.failure_classes:
        return
    yield _ShortForm("options/reasons", "summary/reasons", (advice.reason or "",))
    if caveats := options_caveats(advice.evidence, slide_variants(advice.evidence)):
        yield _ShortForm("options/caveats", "", (caveats,))
    if omitted := omitted_labels(advice.evidence):
        also = msg("The document also compares {labels}.", labels=omitted)
        yield _ShortForm("options/omitted", "", (also,))


def _of_scenarios(advice: ClientAdvice) -> Iterator[_ShortForm]:
    for simulated in advice.evidence.scenarios.simulated:
        slide, section = f"scenario/{simulated.scenario.id}", f"scenarios/{simulated.scenario.id}"
        yield _ShortForm(f"{slide}/title", f"{section}/heading", (simulated.title,), PassageKind.HEADING)
        yield _ShortForm(f"{slide}/result", f"{section}/result", (scenario_result(simulated),))
        if simulated.notes:
            yield _ShortForm(f"{slide}/remarks", f"{section}/remarks", (sentences(*simulated.notes),))


def _of_decision(advice: ClientAdvice) -> Iterator[_ShortForm]:
    if not advice.evidence.is_review:
        yield _ShortForm("decision/equipment", "", tuple(equipment_items(advice.chosen)), PassageKind.LIST)
        yield _ShortForm("decision/left-out", "materials/conclusion", left_out_texts(advice.chosen), PassageKind.LIST)
    if points := cause_items(advice.evidence) if advice.evidence.is_review else point_items(advice.requirements):
        yield _ShortForm("decision/open-points", "summary/open-points", points, PassageKind.LIST)
    if assumed := tuple(assumption.text for assumption in advice.evidence.assumptions):
        yield _ShortForm("decision/assumed", "summary/assumed", assumed, PassageKind.LIST)
    yield _ShortForm("decision/remarks", "", ("",))


def _has_cluster(advice: ClientAdvice) -> bool:
    return bool(advice.chosen.design.vms and advice.chosen.design.nodes)


def _own_lines(state: PassageState, *, splits_label: bool = False, keeps_markers: bool = True) -> Iterator[str]:
    """Yield the architect's wording of a passage as lines for a slide.

    A slide has plain paragraphs only. With ``splits_label``, a bold beginning is a paragraph of its own.
    """
    for number, block in enumerate(walk(own_blocks(state))):
        if isinstance(block, Prose) and splits_label and number == 0 and block.spans[0].bold:
            lines = [block.spans[0].text, plain_text(block.spans[1:])]
        elif isinstance(block, NestedList) and not keeps_markers:
            lines = [plain_text(entry.spans) for entry in block.entries]
        elif isinstance(block, Section):
            lines = [str(block.title)]
        else:
            lines = plain_lines(block) or [" · ".join(map(str, texts_in((block,))))]
        yield from (line.strip() for line in lines if line.strip())
