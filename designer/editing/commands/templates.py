"""Load a company's template into a project.

Two things of a template may get another name on the way, because the project uses theirs for something else: an own
chapter gets a free number, and an image a prefix, as in ``2-logo.png``. Outlines and texts follow the new names.
"""

from collections.abc import Iterable
from itertools import count

from designer.base.texts import Message, msg
from designer.editing.commands.prices import currencies_in_use
from designer.editing.support.text_bases import keys_with_figures
from designer.editing.undo.command import BaseCommand
from designer.model.prices import PriceList
from designer.model.project import Project
from designer.model.project_data.authoring import OWN_PREFIX, ChapterText, Outline, StoredImage, Template
from designer.model.project_data.company_template import (
    IMAGE_NAME,
    LINE_KEYS,
    OUTLINES_KEY,
    PRICE_LIST_KEY,
    CompanyTemplate,
    chapter_key,
    passage_key,
    price_key,
    rate_key,
)
from designer.model.project_data.currency import RATES_CURRENCY, is_same_currency
from designer.model.project_data.register import DocumentDetails
from designer.model.project_data.text_basis import OTHER_PROJECT

_FILE_FIELDS = ("logo", "word_styles", "slide_master")
_Images = dict[str, StoredImage]
"""The template's images as the project will store them, by their names in the template."""


class LoadTemplate(BaseCommand, frozen=True):
    """Add what the project lacks. Its own texts, prices, rates and order stay, unless ``replaced`` names them.

    ``replaced`` holds the keys of ``company_template``. A text with a digit that the template brings is to check.
    """

    template: CompanyTemplate
    replaced: frozenset[str] = frozenset()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Load template")

    def apply(self, project: Project) -> Project:
        document = self._merged_document(project.document)
        prices = self._with_rates(self._merged_prices(project))
        return self._with_price_list(project.evolve(document=document, prices=prices))

    def has_other_currency(self, project: Project) -> bool:
        """Whether the prices are left out, because nothing is converted."""
        return any(not is_same_currency(own, self.template.currency) for own in currencies_in_use(project))

    def warning(self, project: Project) -> Message | None:
        if not self.template.prices or not self.has_other_currency(project):
            return None
        return msg(
            "The template's prices are left out: they are in {currency}, and the project has another currency.",
            currency=self.template.currency or RATES_CURRENCY,
        )

    def _merged_document(self, before: DocumentDetails) -> DocumentDetails:
        images = _renamed_images(self.template, before)
        texts = _renumbered_texts(self.template, before, images)

        details = before.evolve(
            template=self._merged_branding(before.template), outlines=self._merged_outlines(before, texts)
        )
        for text in texts.values():
            details = details.with_text(self._merged_text(before.text_of(text.chapter), text))
        details = self._with_passages(details, images)
        details = details.with_new_translations(
            translation.evolve(text=_showing(translation.text, images), said=_showing(translation.said, images))
            for translation in self.template.translations
        )
        details = details.with_used_images(images.values())

        # The figures in the new texts were written for another client.
        brought_figures = keys_with_figures(details) - keys_with_figures(before)
        return details.with_bases(dict.fromkeys(brought_figures, OTHER_PROJECT))

    def _merged_branding(self, own: Template) -> Template:
        """The project keeps the lines that it has filled in, and the files that the template lacks."""
        brought = self.template.branding
        kept_lines = [name for name in LINE_KEYS if getattr(own, name) and name not in self.replaced]
        kept_files = [name for name in _FILE_FIELDS if not getattr(brought, name)]
        branding = brought.with_fields_of(own, kept_lines + kept_files)
        return branding.evolve(stationery=own.stationery.with_files_of(brought.stationery))

    def _merged_text(self, own: ChapterText, brought: ChapterText) -> ChapterText:
        """Whichever text wins, the other fills in a title or a body that it lacks."""
        if chapter_key(brought) in self.replaced:
            return brought.evolve(title=brought.title or own.title, markdown=brought.markdown or own.markdown)
        return brought.evolve(title=own.title or brought.title, markdown=own.markdown or brought.markdown)

    def _with_passages(self, details: DocumentDetails, images: _Images) -> DocumentDetails:
        kept_keys = {passage_key(passage) for passage in details.passages} - self.replaced
        for passage in self.template.passages:
            if passage_key(passage) not in kept_keys:
                brought = passage.evolve(text=passage.text and _showing(passage.text, images))
                details = details.with_passage(passage.name, passage.language, brought)
        return details

    def _merged_outlines(self, details: DocumentDetails, texts: dict[str, ChapterText]) -> tuple[Outline, ...]:
        """A chapter that the project has written in stays printed or omitted, whichever order applies."""
        own_outlines = {outline.profile: outline for outline in details.outlines}
        written = {text.chapter for text in details.chapters}
        merged = []
        for brought in self.template.outlines:
            own = own_outlines.pop(brought.profile, None)
            order = _renumbered(brought.order, texts)
            omitted = set(_renumbered(brought.omitted, texts)) - written
            if own and OUTLINES_KEY not in self.replaced:
                # The template decides only about the chapters that it adds.
                order = own.order
                omitted = {chapter for chapter in omitted if chapter.startswith(OWN_PREFIX)}
                omitted.update(own.omitted)
            elif own:
                omitted |= written.intersection(own.omitted)
            merged.append(brought.evolve(order=order, omitted=tuple(sorted(omitted))))
        return (*merged, *own_outlines.values())

    def _merged_prices(self, project: Project) -> PriceList:
        prices = project.prices
        own_items = {item.kind: item for item in prices.items}
        brought_items = {}
        for item in self.template.prices:
            if item.kind not in own_items or price_key(item.kind) in self.replaced:
                brought_items[item.kind] = item.evolve(is_from_template=True)
        if not brought_items or self.has_other_currency(project):
            return prices

        items = own_items | brought_items
        currency = prices.currency
        if self.template.currency and not currency:
            currency = self.template.currency
        own_exchange_rate = prices.exchange_rate if currencies_in_use(project) else None
        return prices.evolve(
            items=tuple(items[kind] for kind in sorted(items)),
            currency=currency,
            exchange_rate=own_exchange_rate or self.template.exchange_rate,
            is_example=prices.is_example or self.template.has_example_prices,
        )

    def _with_price_list(self, project: Project) -> Project:
        """The rows name their currency, so a project in another one converts them."""
        template = self.template
        keeps_own_list = project.prices.product_list is not None and PRICE_LIST_KEY not in self.replaced
        if template.product_list is None or keeps_own_list:
            return project
        prices = project.prices
        if not currencies_in_use(project):
            prices = prices.evolve(currency=template.currency or RATES_CURRENCY, exchange_rate=None)
        if prices.exchange_rate is None and not self.has_other_currency(project):
            prices = prices.evolve(exchange_rate=template.exchange_rate)
        return project.evolve(prices=prices.evolve(product_list=template.product_list))

    def _with_rates(self, prices: PriceList) -> PriceList:
        """Rates are always in euros, so they suit a project in any currency."""
        kept = {edited.rate for edited in prices.rates if rate_key(edited) not in self.replaced}
        for edited in self.template.rates:
            if edited.rate not in kept:
                prices = prices.with_rate(edited.rate, edited.amount)
        return prices


def _renamed_images(template: CompanyTemplate, details: DocumentDetails) -> _Images:
    """Number an image whose name the project uses for another."""
    data_by_name = {image.name: image.data for image in (*template.images, *details.images)}
    images = {}
    for image in template.images:
        name = image.name
        number = 1
        while data_by_name.get(name, image.data) != image.data:
            number += 1
            name = f"{number}-{image.name[-70:]}"
        data_by_name[name] = image.data
        images[image.name] = image.evolve(name=name)
    return images


def _renumbered_texts(template: CompanyTemplate, details: DocumentDetails, images: _Images) -> dict[str, ChapterText]:
    """Return the texts as the project will store them, by their chapters in the template.

    An own chapter takes the number of the project's chapter with the same title, or else a free one.
    """
    unmatched = [text for text in details.chapters if text.is_own]
    taken = {text.chapter for text in unmatched}
    numbered = (f"{OWN_PREFIX}{number}" for number in count(1))
    free_chapters = (chapter for chapter in numbered if chapter not in taken)

    texts = {}
    for text in template.chapters:
        if not text.is_own:
            chapter = text.chapter
        elif namesake := next((own for own in unmatched if own.title == text.title), None):
            chapter = namesake.chapter
            unmatched.remove(namesake)
        else:
            chapter = next(free_chapters)
        texts[text.chapter] = text.evolve(chapter=chapter, markdown=_showing(text.markdown, images))
    return texts


def _renumbered(chapters: Iterable[str], texts: dict[str, ChapterText]) -> tuple[str, ...]:
    return tuple(texts[chapter].chapter if chapter in texts else chapter for chapter in chapters)


def _showing(markdown: str, images: _Images) -> str:
    """Return the text with the images' new names."""
    return IMAGE_NAME.sub(lambda word: images[word[0]].name if word[0] in images else word[0], markdown)
