"""Build a template from the ticked parts of a project, and list what loading one would replace."""

from collections.abc import Collection, Iterator
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in, msg_n, sentences, truncated, with_commas
from designer.base.units import percent_text
from designer.costs.bill import money_text, price_text
from designer.costs.kind_texts import PRODUCT_NAMES, kind_text
from designer.costs.price_rows import price_rows
from designer.costs.pricing import cost_terms
from designer.costs.rate_texts import rate_title, rate_unit
from designer.costs.specifications import (
    BackupLineSpec,
    CircuitSpec,
    FibreSpec,
    OneSizeSpec,
    ReplicationProductSpec,
    product_word,
    size_words,
    specification_of,
)
from designer.editing.commands.templates import LoadTemplate
from designer.editing.support.text_bases import has_digit
from designer.model.labels.field_labels import field_label
from designer.model.prices import Price, ProductList, TypedPrice
from designer.model.project import Project
from designer.model.project_data.authoring import OWN_PREFIX, ChapterText, Outline, OwnPassage, Template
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
from designer.model.project_data.currency import RATES_CURRENCY
from designer.model.project_data.register import DocumentDetails
from designer.model.project_data.stationery import Stationery
from designer.report.chapter import Chapter
from designer.report.office.powerpoint.firm_file import master_texts, stored_master
from designer.report.office.word.stored_styles import kept_pages_text, stored_styles, word_texts
from designer.report.outline import listed_title
from designer.report.profile import Profile
from designer.report.stationery.printed import stationery_text
from designer.report.templates.client_names import ClientNames
from designer.report.wording.names import SLIDES, chapter_of

_LOOK = ("logo", "heading_colour", "accent_colour", "paper", "names_program")
_QUOTED_LENGTH = 60


class TemplateEntry(Struct, frozen=True):
    """Something that can be ticked, with a key from ``company_template``. With a ``doubt`` it starts unticked."""

    key: str
    title: Message | str
    content: Message | str
    doubt: Message | None = None


def template_entries(project: Project) -> Iterator[TemplateEntry]:
    """Yield all that a template can take from the project, each text followed by its translations."""
    details = project.document
    names = ClientNames(project)
    currency = _currency(project)

    def entry(key: str, title: Message | str, *texts: str) -> TemplateEntry:
        texts += tuple(known.said for known in details.translations if known.text in texts)
        content = "\n\n".join(text for text in texts if text and text != title)
        return TemplateEntry(key, title, content, names.found_in(*texts))

    for name in LINE_KEYS:
        if line := getattr(details.template, name):
            yield entry(name, field_label(name), line)
    yield from _office_entries(details.template, names)
    for part in details.template.stationery.files:
        printed = stationery_text(details.template, part)
        yield TemplateEntry(part.value, field_label(part), printed, names.found_in(printed))
    for text in details.chapters:
        if text.is_own or text.chapter in tuple(Chapter):
            title = listed_title(project, Profile.HLD, text.chapter)
            chapter = entry(chapter_key(text), title, text.title, text.markdown)
            yield replace(chapter, doubt=chapter.doubt or _figure_doubt(f"{text.title}\n\n{chapter.content}"))
    yield from (_passage_entry(passage, names) for passage in _reusable_passages(details))
    names_in_products = ClientNames(project, with_tiers=False)
    if product_list := project.prices.product_list:
        yield _price_list_entry(product_list, names_in_products)
    listed_kinds = {row.kind for row in price_rows(project) if row.listing.rows}
    for kind, price in _unit_prices(project).items():
        title = kind_text(kind)
        doubt = names_in_products.found_in(size_words(kind)) or _price_doubt(project, kind, price, listed_kinds)
        yield TemplateEntry(price_key(kind), title, price_text(price, currency), doubt)
    for edited in project.prices.rates:
        title = msg("Rate for estimates: {title}", title=rate_title(edited.rate))
        amount = sentences(money_text(edited.amount, None), rate_unit(edited.rate))
        yield TemplateEntry(rate_key(edited), title, amount)


def template_of(project: Project, ticked: Collection[str]) -> CompanyTemplate:
    """Return the look, the order of chapters and the ticked entries. Nothing else of the project is read."""
    template = _carried_branding(project.document.template, ticked)
    template = _with_ticked_texts(template, project.document, ticked)
    return _with_ticked_prices(template, project, ticked)


def template_conflicts(project: Project, template: CompanyTemplate) -> Iterator[TemplateEntry]:
    """Yield the template's version of whatever the project has differently."""
    own = {entry.key: entry for entry in template_entries(project)}
    kept = LoadTemplate(template).apply(project)
    replaced = LoadTemplate(template, frozenset({*own, OUTLINES_KEY})).apply(project)
    staying = {entry.key: (entry.title, entry.content) for entry in template_entries(kept)}
    for new in template_entries(replaced):
        # Next month's price list may have the same name and length as this month's.
        is_other_list = new.key == PRICE_LIST_KEY and _carried_list(kept) != _carried_list(replaced)
        if new.key in own and (is_other_list or (new.title, new.content) != staying[new.key]):
            now = msg("The project has: {text}", text=own[new.key].content or own[new.key].title)
            yield TemplateEntry(new.key, new.title, new.content, now)
    if kept.document.outlines != replaced.document.outlines:
        yield TemplateEntry(OUTLINES_KEY, msg("Order and choice of chapters"), "", msg("The project has its own"))


def _carried_branding(branding: Template, ticked: Collection[str]) -> CompanyTemplate:
    look = {name: getattr(branding, name) for name in _LOOK}
    lines = {name: getattr(branding, name) for name in LINE_KEYS if name in ticked}
    stationery = {part.value: file for part, file in branding.stationery.files.items() if part in ticked}
    return CompanyTemplate(
        **look,
        **lines,
        word_styles=_carried_word_file(branding, ticked),
        slide_master=_carried_master(branding, ticked),
        stationery=Stationery.model_validate(stationery),
    )


def _with_ticked_texts(template: CompanyTemplate, details: DocumentDetails, ticked: Collection[str]) -> CompanyTemplate:
    """Add the chapters and passages, with the images that they show and their translations."""
    chapters = tuple(text for text in details.chapters if chapter_key(text) in ticked)
    passages = [passage for passage in _reusable_passages(details) if passage_key(passage) in ticked]

    translatable = {getattr(template, name) for name in LINE_KEYS if name in ticked}
    for chapter in chapters:
        translatable |= {chapter.title, chapter.markdown}
    passage_texts = [passage.text or "" for passage in passages]
    words = set(IMAGE_NAME.findall(" ".join((*translatable, *passage_texts))))

    return template.evolve(
        chapters=chapters,
        passages=tuple(map(_carried_passage, passages)),
        outlines=tuple(_carried_outline(outline, chapters) for outline in details.outlines),
        images=tuple(image for image in details.images if image.name in words),
        translations=tuple(known for known in details.translations if known.text in translatable),
    )


def _carried_passage(passage: OwnPassage) -> OwnPassage:
    """A generated text with this project's values stays behind, so the wording is to check in the next project."""
    return passage.evolve(design="") if passage.is_general else passage.evolve(design=None, generated="")


def _carried_outline(outline: Outline, carried: Collection[ChapterText]) -> Outline:
    """Leave out the own chapters that the template does not carry."""
    carried_chapters = {text.chapter for text in carried}

    def exists(chapter: str) -> bool:
        return chapter in carried_chapters or not chapter.startswith(OWN_PREFIX)

    return outline.evolve(order=tuple(filter(exists, outline.order)), omitted=tuple(filter(exists, outline.omitted)))


def _with_ticked_prices(template: CompanyTemplate, project: Project, ticked: Collection[str]) -> CompanyTemplate:
    unit_prices = _unit_prices(project).items()
    prices = tuple(TypedPrice(kind=kind, price=price) for kind, price in unit_prices if price_key(kind) in ticked)
    product_list = _carried_list(project) if PRICE_LIST_KEY in ticked else None
    return template.evolve(
        prices=prices,
        rates=tuple(edited for edited in project.prices.rates if rate_key(edited) in ticked),
        currency=_currency(project),
        exchange_rate=project.prices.exchange_rate if prices or product_list else None,
        product_list=product_list,
        has_example_prices=bool(prices) and project.prices.is_example,
    )


def _office_entries(template: Template, names: ClientNames) -> Iterator[TemplateEntry]:
    if file := template.word_file:
        styles, headers = word_texts(file)
        yield TemplateEntry("word_styles", msg("Word styles"), styles, names.found_in(styles))
        yield TemplateEntry("word_headers", msg("Word header and footer"), headers, names.found_in(headers))
        if pages := kept_pages_text(file):
            yield TemplateEntry("word_pages", msg("Word cover and other own pages"), pages, names.found_in(pages))
    if file := template.slide_master_file:
        shown, hidden = master_texts(file)
        yield TemplateEntry("slide_master", field_label("slide_master"), shown, names.found_in(shown, hidden))


def _carried_word_file(template: Template, ticked: Collection[str]) -> str:
    """Headers and pages need their styles."""
    if template.word_file is None or "word_styles" not in ticked:
        return ""
    return stored_styles(template.word_file, with_headers="word_headers" in ticked, with_pages="word_pages" in ticked)


def _carried_master(template: Template, ticked: Collection[str]) -> str:
    """Clean the master again, since an earlier release may have stored it with hidden text."""
    if template.slide_master_file is None or "slide_master" not in ticked:
        return ""
    return stored_master(template.slide_master_file)


def _reusable_passages(details: DocumentDetails) -> Iterator[OwnPassage]:
    """Yield the wording that can suit another client. The summary, its slides and the risks never do."""
    for passage in details.passages:
        is_about_client = chapter_of(passage.name) in {Chapter.SUMMARY, SLIDES} or "risk" in passage.name
        if passage.text is not None and not is_about_client:
            yield passage


def _passage_entry(passage: OwnPassage, names: ClientNames) -> TemplateEntry:
    generated = " ".join((passage.generated or passage.text or passage.name).split())
    title = msg("Wording: {text}", text=truncated(generated, _QUOTED_LENGTH))
    content = passage.text or msg_in("passage", "hidden")
    doubt = names.found_in(passage.text or "") or _figure_doubt(passage.text or "")
    if not passage.is_general:  # its name may be that of a tier or a site
        doubt = doubt or names.found_in(passage.name) or msg("Replaces a passage about this client")
    return TemplateEntry(passage_key(passage), title, content, doubt)


def _figure_doubt(text: str) -> Message | None:
    return msg("Its figures may hold only for this client") if has_digit(text) else None


def _price_list_entry(product_list: ProductList, names: ClientNames) -> TemplateEntry:
    count = msg_n("{n} product", "{n} products", len(product_list.all_rows))
    markup = None
    if product_list.markup_percent:
        markup = msg("mark-up {share}", share=percent_text(product_list.markup_percent, 1))
    doubt = names.found_in(*_list_texts(product_list))
    content = with_commas(product_list.name or None, count, markup)
    return TemplateEntry(PRICE_LIST_KEY, msg("Price list"), content, doubt)


def _list_texts(product_list: ProductList) -> Iterator[str]:
    """The corrections quote the file too, even the rows that were unticked."""
    yield product_list.name
    for product in product_list.all_rows:
        yield from (product.name, product.part_number)
    for held in product_list.held_back:
        yield from (held.product.name, held.product.part_number, held.doubt.text, held.doubt.alternative)
    corrections = product_list.corrections
    yield from (*corrections.headings, *corrections.sheets)
    yield from (column.heading for column in corrections.columns)
    for row in corrections.rows:
        yield row.key
        for cell in row.cells:
            yield from (cell.text, cell.replaces)


def _carried_list(project: Project) -> ProductList | None:
    """Rows without a currency are in this project's, and the next project may have another."""
    product_list = project.prices.product_list
    if product_list is None:
        return None
    currency = _currency(project) or RATES_CURRENCY
    products = tuple(product.evolve(currency=product.currency or currency) for product in product_list.products)
    others = tuple(product.evolve(currency=product.currency or currency) for product in product_list.other_products)
    held_back = []
    for row in product_list.held_back:
        product = row.product.evolve(currency=row.product.currency or currency)
        held_back.append(row.evolve(product=product))
    return product_list.evolve(products=products, other_products=others, held_back=tuple(held_back))


def _unit_prices(project: Project) -> dict[str, Price]:
    """Return the typed prices of the table's rows, and those of parts that no variant has now."""
    prices = {row.kind: row.price for row in price_rows(project) if row.price.is_entered}
    prices |= {item.kind: item.price for item in project.prices.items if item.kind not in prices}
    return {kind: price for kind, price in prices.items() if _is_for_any_client(kind) and price.is_entered}


def _is_for_any_client(kind: str) -> bool:
    """Whether the kind names a product with a size that can be read, so that another project may buy it."""
    return product_word(kind) in PRODUCT_NAMES and specification_of(kind) is not None


def _price_doubt(project: Project, kind: str, price: Price, listed_kinds: Collection[str]) -> Message | None:
    if project.prices.is_example:
        return msg("An example price")
    if kind in listed_kinds and price.once is not None and not project.prices.is_from_template(kind):
        return msg("Replaces the price list's price for this client")
    if isinstance(specification_of(kind), ReplicationProductSpec):
        return msg("Priced for this client's VMs")
    if isinstance(specification_of(kind), CircuitSpec | FibreSpec | BackupLineSpec) or kind == OneSizeSpec.WITNESS_LINK:
        return msg("Priced for this client's sites")
    if not price.once and not price.yearly:
        return msg("Free for this client")
    return None


def _currency(project: Project) -> str:
    design = project.main_design()
    return cost_terms(design, project.prices)[0] if design else project.prices.currency or ""
