"""Draft a decision record from a comparison: each variant as an option with pros and cons.

The user can edit the draft before it enters the register.
"""

from collections.abc import Iterable

from designer.assessment.conclusion import status_sentence
from designer.assessment.drawbacks import drawbacks
from designer.base.texts import Message, Translator, msg
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.ranking import wording
from designer.model.project_data.register import Option, Translation


def options_of(comparison: Comparison | Ranking, chosen: str, translator: Translator) -> tuple[Option, ...]:
    """Return every variant as an option, with the overview's rows as pros and cons; ``chosen`` is a design's id."""
    options = []
    for place, variant in enumerate(comparison.assessments):
        speaks_for, speaks_against = _pros_and_cons(comparison, place)
        pros = " ".join(map(translator.render, speaks_for))
        cons = " ".join(map(translator.render, speaks_against))
        is_chosen = variant.design.id == chosen
        options.append(Option(label=variant.design.label, speaks_for=pros, speaks_against=cons, chosen=is_chosen))
    return tuple(options)


def decision_text(label: str) -> Message:
    return msg("Variant {label} is chosen.", label=label)


def translations_of(
    comparison: Comparison | Ranking, translator: Translator, others: Iterable[Translator]
) -> tuple[Translation, ...]:
    """Translate the drafted texts from the translator's language into each of the others."""
    labels = [variant.design.label for variant in comparison.assessments]

    def proposed(target: Translator) -> list[str]:
        options = options_of(comparison, "", target)
        sides = [text for option in options for text in (option.speaks_for, option.speaks_against)]
        return [*sides, *(target.render(decision_text(label)) for label in labels)]

    here = proposed(translator)
    translations = (
        Translation(text=text, language=other.language, said=said)
        for other in others
        for text, said in zip(here, proposed(other), strict=True)
        if text
    )
    return tuple(dict.fromkeys(translations))


def _pros_and_cons(comparison: Comparison | Ranking, place: int) -> tuple[list[Message], list[Message]]:
    """Return the rows that a variant wins and loses against the first; for the first, against each of the others."""
    variants, recommendation = comparison.assessments, comparison.recommendation
    variant = variants[place]
    if variant.idle_count:
        return [], [*drawbacks(variant)]
    rivals = [rival for rival in variants if rival is not variant and not rival.idle_count]
    if recommendation is not None and recommendation.design != variant.design.id:
        rivals = [rival for rival in rivals if rival.design.id == recommendation.design]
    pros = [sentence for rival in rivals for sentence in wording.advantages(variant, rival)]
    cons = [*drawbacks(variant), *(sentence for rival in rivals for sentence in wording.advantages(rival, variant))]
    (pros if variant.meets_targets else cons).insert(0, status_sentence(variant))
    return pros, cons
