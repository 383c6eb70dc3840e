"""Load a company's template into a project."""

from collections.abc import Iterator
from itertools import count

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.commands.prices import currencies_in_use
from designer.editing.support.text_bases import keys_with_figures
from designer.editing.undo.command import BaseCommand
from designer.model.prices import PriceList
from designer.model.project import Project
from designer.model.project_data.authoring import OWN_PREFIX, ChapterText, Outline, StoredImage
from designer.model.project_data.company_template import IMAGE_NAME, PRICE_LIST_KEY, CompanyTemplate, passage_key
from designer.model.project_data.currency import RATES_CURRENCY, is_same_currency
from designer.model.project_data.register import DocumentDetails
from designer.model.project_data.text_basis import OTHER_PROJECT


@record
class LoadTemplate(BaseCommand):
    """Add what the project lacks. Its own texts, prices, rates and order stay, unless ``replaced`` names them.

    The keys are ``company``, ``footer``, ``outlines``, ``price-list``, ``text:`` with a chapter, ``price:`` with a
    kind, ``rate:`` with a rate, and those of ``passage_key``. A text with a digit that it brings is to check.
    """

    template: CompanyTemplate
    replaced: frozenset[str] = frozenset()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Load template")

    def apply(self, project: Project) -> Project:
        details, new = project.document, self.template.branding
        texts, own = self._texts(details), details.template
        kept = [name for name in ("company", "footer") if getattr(own, name) and name not in self.replaced]
        kept += (name for name in ("logo", "word_styles", "slide_master") if not getattr(new, name))
        look = new.with_fields_of(own, kept).evolve(stationery=own.stationery.with_files_of(new.stationery))
        after = details.evolve(template=look, outlines=tuple(self._outlines(details, texts)))
        for text in texts.values():
            old = details.text_of(text.chapter)
            first, second = (text, old) if f"text:{text.chapter}" in self.replaced else (old, text)
            after = after.with_text(
                text.evolve(title=first.title or second.title, markdown=first.markdown or second.markdown)
            )
        images = self._images(details)
        kept_passages = {passage_key(passage) for passage in details.passages} - self.replaced
        for passage in self.template.passages:
            if passage_key(passage) not in kept_passages:
                brought = passage.evolve(text=passage.text and _showing(passage.text, images))
                after = after.with_passage(passage.name, passage.language, brought)
        after = after.with_used_images(images.values()).with_new_translations(
            entry.evolve(text=_showing(entry.text, images), said=_showing(entry.said, images))
            for entry in self.template.translations
        )
        brought_figures = keys_with_figures(after) - keys_with_figures(details)
        after = after.with_bases(dict.fromkeys(brought_figures, OTHER_PROJECT))
        return self._with_price_list(project.evolve(document=after, prices=self._with_rates(self._prices(project))))

    def _texts(self, details: DocumentDetails) -> dict[str, ChapterText]:
        """Return the texts as the project would store them, by the template's key. Own chapters match by title."""
        unmatched, images, texts = [text for text in details.chapters if text.is_own], self._images(details), {}
        taken = {text.chapter for text in unmatched}
        free = (key for number in count(1) if (key := f"{OWN_PREFIX}{number}") not in taken)
        for text in self.template.chapters:
            chapter = text.chapter
            if text.is_own:
                chapter = next((own.chapter for own in unmatched if own.title == text.title), "") or next(free)
                unmatched = [own for own in unmatched if own.chapter != chapter]
            texts[text.chapter] = text.evolve(chapter=chapter, markdown=_showing(text.markdown, images))
        return texts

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

    def _images(self, details: DocumentDetails) -> dict[str, StoredImage]:
        """Number an image whose name the project uses for another."""
        known, images = {image.name: image.data for image in (*self.template.images, *details.images)}, {}
        for image in self.template.images:
            names = (f"{number}-{image.name[-70:]}" if number > 1 else image.name for number in count(1))
            name = next(name for name in names if known.setdefault(name, image.data) == image.data)
            images[image.name] = image.evolve(name=name)
        return images

    def _outlines(self, details: DocumentDetails, texts: dict[str, ChapterText]) -> Iterator[Outline]:
        """A chapter that the project has written in stays printed or omitted, whichever order applies."""
        stored = {outline.profile: outline for outline in details.outlines}
        written = {text.chapter for text in details.chapters}
        keys = {key: text.chapter for key, text in texts.items()}
        for outline in self.template.outlines:
            own = stored.pop(outline.profile, None)
            omitted = {keys.get(key, key) for key in outline.omitted} - written
            if own and "outlines" not in self.replaced:
                order, omitted = own.order, {*own.omitted, *(key for key in omitted if key.startswith(OWN_PREFIX))}
            else:
                order = tuple(keys.get(key, key) for key in outline.order)
                omitted |= written.intersection(own.omitted if own else ())
            yield outline.evolve(order=order, omitted=tuple(sorted(omitted)))
        yield from stored.values()

    def _prices(self, project: Project) -> PriceList:
        prices, listed = project.prices, {item.kind: item for item in project.prices.items}
        kept = {kind for kind in listed if f"price:{kind}" not in self.replaced}
        brought = (item.evolve(is_from_template=True) for item in self.template.prices)
        taken = {item.kind: item for item in brought if item.kind not in kept}
        if not taken or self.has_other_currency(project):
            return prices
        currency = prices.currency
        if self.template.currency and not currency:
            currency = self.template.currency
        own_exchange_rate = prices.exchange_rate if currencies_in_use(project) else None
        return prices.evolve(
            items=tuple(item for _, item in sorted((listed | taken).items())),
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
        kept = {edited.rate for edited in prices.rates if f"rate:{edited.rate}" not in self.replaced}
        for edited in self.template.rates:
            if edited.rate not in kept:
                prices = prices.with_rate(edited.rate, edited.amount)
        return prices


def _showing(markdown: str, images: dict[str, StoredImage]) -> str:
    return IMAGE_NAME.sub(lambda word: images[word[0]].name if word[0] in images else word[0], markdown)
