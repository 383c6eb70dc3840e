"""Convert the prices of an older project and of its baselines."""

from copy import replace

from designer.assets.translations import others_than, translator
from designer.base.texts import ENGLISH, LANGUAGES, Message, sentence_of, sentences
from designer.model.project import Project
from designer.model.project_data.authoring import OwnPassage
from designer.model.project_data.baseline import Baseline
from designer.model.project_data.register import DocumentDetails, translations_of
from designer.persistence.migrations.cut_passages import moved_into_chapter
from designer.persistence.migrations.older_prices.complete_bills import outside_complete_bills
from designer.persistence.migrations.older_prices.conversion import ConvertedPrices, convert
from designer.persistence.migrations.older_prices.forms import OlderPrices, PricedDesigns
from designer.persistence.migrations.older_prices.repository_sizes import redrawn_designs, with_own_repository_sizes
from designer.persistence.migrations.older_prices.split_prices import with_split_prices


def with_converted_prices(project: Project, older: dict[str, OlderPrices], schema: int) -> Project:
    """Return the project with today's forms of prices. ``older`` is what ``take_older_prices`` took from its file."""
    present = _relisted(PricedDesigns(redrawn_designs(project.designs, schema), project.prices, older[""]), schema)
    earlier = {}
    for baseline in project.kept_baselines:
        if baseline.issued is None:  # it has no prices of its own
            stored_only = replace(present.older, stored=older[baseline.id].stored)
            earlier[baseline.id] = PricedDesigns(baseline.designs, present.prices, stored_only)
        else:
            issued = PricedDesigns(baseline.designs, baseline.issued.prices, older[baseline.id])
            earlier[baseline.id] = _relisted(issued, schema)
    outside_bill = outside_complete_bills(project, present, earlier, schema)

    conversion = convert(_with_outside_bill(present, outside_bill))
    baselines = []
    for baseline in project.kept_baselines:
        priced = _with_outside_bill(earlier[baseline.id], outside_bill)
        baselines.append(_converted_baseline(baseline, convert(priced, conversion)))

    # The names of the added costs are in English, and a document may be in any language.
    document = project.document
    if conversion.cost_names:
        document = document.with_new_translations(translations_of(conversion.cost_names, ENGLISH, others_than("en")))
    if conversion.left_out:
        document = _with_summary_text(document, sentences(*map(sentence_of, conversion.left_out)))
    return project.evolve(
        designs=conversion.designs, prices=conversion.prices, kept_baselines=tuple(baselines), document=document
    )


def _with_summary_text(details: DocumentDetails, text: Message) -> DocumentDetails:
    """Add a paragraph to the architect's text for the summary, so that its total does not hide what the bill says."""
    paragraphs = [
        OwnPassage(name="summary/left-out", language=language, text=translator(language).render(text), generated=None)
        for language in LANGUAGES
    ]
    return moved_into_chapter(details, "summary", paragraphs, None)


def _relisted(priced: PricedDesigns, schema: int) -> PricedDesigns:
    return with_own_repository_sizes(with_split_prices(priced, schema), schema)


def _with_outside_bill(priced: PricedDesigns, outside_bill: set[str]) -> PricedDesigns:
    return replace(priced, older=replace(priced.older, outside_bill=priced.older.outside_bill | outside_bill))


def _converted_baseline(baseline: Baseline, conversion: ConvertedPrices) -> Baseline:
    """Replace the baseline's designs and prices. What a version printed stays as it is.

    A baseline that was not issued has no prices of its own, so it keeps only its variants' named costs.
    """
    issued = baseline.issued.evolve(prices=conversion.prices) if baseline.issued else None
    return baseline.evolve(designs=conversion.designs, issued=issued)
