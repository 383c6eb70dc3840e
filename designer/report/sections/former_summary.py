"""Generate the summary's texts as release 0.8 did, so that the architect's wording of them stays current.

A project keeps each of the architect's texts with the generated one that it replaced, and flags it as "to check" once
the generated text changes. Our own rewording must not raise that flag. So ``former_texts`` gives what 0.8 would write
about the design as it is today, and a stored text that equals it is still current. Do not reword anything here.
"""

from collections.abc import Iterator

from designer.assessment.conclusion import status_sentence
from designer.base.texts import Message, capitalised, msg, sentence_of, sentences
from designer.comparison.proposal.start import product_of
from designer.report.content import Block, Cell, Column, Table
from designer.report.sections.story.advice import ClientAdvice
from designer.report.sections.story.option_rows import option_rows
from designer.report.sections.story.price import price_sentence
from designer.report.sections.story.risks import ATTACK, ATTACK_KEY
from designer.report.sections.story.storage_reason import storage_sentence
from designer.report.sections.story.variant_figures import VariantFigures
from designer.report.wording.cut_passages import cut_passage

_FORMER_COLUMNS = 3


def cut_passages(advice: ClientAdvice) -> Iterator[Block]:
    """Yield the passages that are now printed only if the architect has reworded them."""
    if not advice.chosen.failure_classes:
        return
    yield cut_passage("main-failures")
    figures = VariantFigures(advice, _FORMER_COLUMNS)
    if len(figures.variants) > 1:
        yield _variants_table(advice, figures)


def former_texts(advice: ClientAdvice) -> dict[str, Message]:
    """Return what 0.8 would write for each passage that is worded differently today, by the passage's name."""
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
        texts["summary/terms"] = _note(advice, VariantFigures(advice, _FORMER_COLUMNS))
    if attack := advice.chosen.attack:
        loss = msg("Changes since the last clean backup are lost.") if attack.source else None
        texts[f"summary/risk-{ATTACK_KEY}"] = sentences(sentence_of(ATTACK), attack.sentence, loss)
        texts[f"slides/risks/{ATTACK_KEY}"] = msg("{title}: {value}", title=capitalised(ATTACK), value=attack.sentence)
    if advice.ranking is not None and advice.ranking.depends_on is not None:
        texts["slides/decision/conditions"] = advice.ranking.depends_on
    if advice.vendor_doubt:
        texts |= _on_vendor_support(advice)
    for question in advice.to_confirm:
        texts[f"summary/question-{question.name}"] = sentences(question.title, question.client_text)
    return texts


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


def _note(advice: ClientAdvice, figures: VariantFigures) -> Message:
    witness = msg("The witness decides which servers carry on if they lose contact.")
    terms = figures.legend, witness if advice.chosen.design.witness else None
    return sentences(*terms, *figures.notes, *advice.ranking_caveats)


def _variants_table(advice: ClientAdvice, figures: VariantFigures) -> Table:
    columns = (Column(""), *(Column(variant.design.label) for variant in figures.variants))
    rows = tuple(
        (Cell(row.title, strong=True), *row.cells)
        for row in option_rows(advice.evidence, figures.variants)
        if row.is_main
    )
    return Table(
        msg("Variants"), columns, rows, _note(advice, figures), name="variants", is_optional=True, has_marks=True
    )
