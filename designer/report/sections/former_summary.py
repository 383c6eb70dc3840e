"""The summary of release 0.8, as far as projects store the architect's wording of it.

A project keeps each own text with the generated one that it replaced, and is to check once that differs. Our own
rewording is no reason for that. So ``former_texts`` gives what 0.8 would write about the design as it is today: a
stored text that equals it is still current. Do not reword anything here.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import status_sentence
from designer.assessment.effects import FailureKind
from designer.assessment.main_failures import server_failure_text, site_loss_text
from designer.base.texts import Message, capitalised, msg, sentence_of, sentences
from designer.comparison.proposal.start import product_of
from designer.comparison.questions.question import TO_CONFIRM_TITLE, OpenQuestion, QuestionTopic
from designer.report.content import Block, Cell, Column, Paragraph, Table
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.price import price_sentence
from designer.report.sections.story.storage_reason import storage_sentence
from designer.report.sections.story.told_risks import ATTACK, ATTACK_KEY, MAIN_FAILURES, further_risks, other_tiers_text
from designer.report.sections.story.variant_figures import VariantFigures, outcome_cell, targets_cell


def cut_passages(advice: ClientAdvice) -> Iterator[Block]:
    """Yield the passages that are now printed only if the architect has reworded them."""
    if not advice.chosen.failure_classes:
        return
    yield Paragraph(_main_failures(advice.chosen), name="main-failures", is_optional=True)
    figures = VariantFigures(advice)
    if len(figures.variants) > 1:
        yield _variants_table(figures, _note(advice, figures))


def former_texts(advice: ClientAdvice) -> dict[str, Message]:
    """Return them by the name of their passage, where that has another text today."""
    design = advice.chosen.design
    texts = {
        "summary/recommendation": advice.recommendation,
        "summary/reasons": _reasons(advice),
        "summary/price": price_sentence(advice.evidence),
    }
    if product := product_of(design):
        texts["summary/diagram"] = storage_sentence(design, product)
    elif design.nodes:
        texts["summary/diagram"] = msg("Variant {label}", label=design.label)
    if advice.chosen.failure_classes:
        texts["summary/terms"] = _note(advice, VariantFigures(advice))
    if attack := advice.chosen.attack:
        loss = msg("Changes since the last clean backup are lost.") if attack.source else None
        texts[f"summary/risk-{ATTACK_KEY}"] = sentences(sentence_of(ATTACK), attack.sentence, loss)
        texts[f"slides/risks/{ATTACK_KEY}"] = msg("{title}: {value}", title=capitalised(ATTACK), value=attack.sentence)
    if advice.ranking is not None and advice.ranking.depends_on is not None:
        texts["slides/decision/conditions"] = advice.ranking.depends_on
    if other_tiers_text(advice.evidence.project, advice.chosen):
        other_tiers = msg("The other tiers can be down for longer than stated here.")
        texts["slides/risks/other-tiers"] = other_tiers
        texts["summary/other-risks"] = sentences(*further_risks(advice.evidence.project, advice.chosen), other_tiers)
    if advice.vendor_doubt:
        texts |= _on_vendor_support(advice)
    for question in advice.to_confirm:
        texts[f"summary/question-{question.name}"] = sentences(question.title, question.client_text)
    return texts


def former_questions(questions: Sequence[OpenQuestion]) -> Message:
    """Return the last slide's line on the open questions."""
    asked = []
    for question in questions:
        asked.append(question.title)
        if question.topic is QuestionTopic.STORAGE:
            asked.append(question.client_text)
    return msg("{field}: {reason}", field=TO_CONFIRM_TITLE, reason=sentences(*asked))


def _on_vendor_support(advice: ClientAdvice) -> dict[str, Message]:
    causes = [finding.message for finding in advice.chosen.unconfirmed_support]
    doubt = sentences(*causes, advice.vendor_fallback)
    texts = {"summary/vendor-support": doubt, "slides/decision/vendor-support": doubt}
    if advice.ranking is None or advice.is_overruled:
        texts["summary/decision"] = advice.approval_with(advice.chosen.vendor_conditions)
    return texts


def _reasons(advice: ClientAdvice) -> Message:
    chosen, ranking = advice.chosen, advice.ranking
    reasons: list[Message | None]
    if ranking is None:
        has_shortfalls = chosen.missed_targets or chosen.idle_count
        reasons = [None if has_shortfalls else status_sentence(chosen), *advice.shortfalls()]
    elif advice.is_overruled:
        reasons = list(advice.reasons())
    else:
        reasons = [ranking.deciding, *advice.shortfalls(), ranking.depends_on]
    remedy = advice.suggestion.sentence if advice.suggestion else None
    return sentences(*reasons, remedy, *advice.design_caveats)


def _main_failures(chosen: Assessment) -> Message:
    is_array_alike = any(risk.is_repetition and risk.kind is FailureKind.ARRAY for risk in chosen.risks)
    array = msg("The loss of a storage array has much the same effect.") if is_array_alike else None
    remedies = dict.fromkeys(risk.advice for risk in chosen.risks if risk.kind in MAIN_FAILURES)
    return sentences(server_failure_text(chosen), site_loss_text(chosen), array, *remedies)


def _note(advice: ClientAdvice, figures: VariantFigures) -> Message:
    witness = msg("The witness decides which servers carry on if they lose contact.")
    terms = figures.legend, witness if advice.chosen.design.witness else None
    return sentences(*terms, *figures.notes, *advice.ranking_caveats)


def _variants_table(figures: VariantFigures, note: Message) -> Table:
    titles = (msg("Variant"), figures.cost_title, figures.site_loss_title, msg("Targets"))
    rows = []
    for variant in figures.variants:
        label = Cell(variant.design.label, strong=True)
        rows.append((label, figures.cost(variant), outcome_cell(variant, FailureKind.SITE), targets_cell(variant)))
    chosen, *others = rows
    tinted = tuple(replace(cell, highlighted=True) for cell in chosen)
    columns = tuple(map(Column, titles))
    return Table(msg("Variants"), columns, (tinted, *others), note, name="variants", is_optional=True)
