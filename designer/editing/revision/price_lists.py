"""Load a file of prices into a project, and say what that changed. The window and the commands share both."""

from collections import Counter
from collections.abc import Iterator

from designer.base.texts import Decimal, Message, as_message, msg, msg_n, sentences, with_semicolons
from designer.base.units import gib_text, memory_text, rate_text
from designer.costs.bill import costs
from designer.costs.categories import amount_text
from designer.costs.list_rows import conversion
from designer.costs.price_rows import price_rows
from designer.costs.pricing import part_costs
from designer.costs.total import comparable_prices, total_of
from designer.editing.commands.prices import SetPriceList
from designer.editing.requirements.out_of_date import brought_up_to_date
from designer.editing.revision.quoted_prices import matched_quotation, project_currency
from designer.editing.undo.command import Command
from designer.importing.price_list.doubts import doubt_text
from designer.importing.price_list.price_file import PriceFile, Quotation
from designer.model.drives import drive_size_text
from designer.model.prices import ListedProduct, OtherProduct, PriceColumn, ProductList
from designer.model.product_size import ProductKind, ProductSize
from designer.model.project import Project
from designer.resilience.evaluation.name_lists import abbreviated_list

_Product = ListedProduct | OtherProduct


def loading_command(project: Project, price_file: PriceFile, markup_percent: float | None = None) -> Command:
    """A newer list keeps the entered exchange rates. It and a quotation keep the list's mark-up, unless one is given.

    A quotation's mark-up becomes part of the typed prices.
    """
    earlier = project.prices.product_list or ProductList()
    markup = _markup_percent(project, markup_percent)
    if price_file.quotation is not None:
        return matched_quotation(project, price_file.quotation, markup).command
    assert price_file.product_list is not None
    return SetPriceList(price_file.product_list.evolve(markup_percent=markup, exchange_rates=earlier.exchange_rates))


def loading_summary(
    before: Project, after: Project, price_file: PriceFile, markup_percent: float | None = None
) -> list[Message]:
    """Return a few lines. They leave out the file's ``problems``, and the sizes that changed."""
    if price_file.quotation is not None:
        return list(_quotation_lines(before, after, price_file.quotation, _markup_percent(before, markup_percent)))
    product_list = after.prices.product_list
    assert product_list is not None
    lines = [_loaded_text(product_list)]
    if before.prices.product_list is not None:
        lines.append(_changes_text(before, after))
    lines += _total_lines(before, after)
    lines += _unlisted_lines(after)
    lines += (row.not_counted for row in price_rows(after) if row.not_counted)
    lines += _unknown_speed_lines(after)
    lines += _currency_lines(after, product_list)
    if product_list.markup_percent or product_list.priced_rows:
        lines.append(_client_sees_text(product_list.markup_percent))
    return lines


def chosen_lines(project: Project) -> list[Message]:
    """Name the products that each variant takes from the list. The window shows them in its table."""
    lines = []
    for design in project.designs:
        products = (product for cost in part_costs(design, project.prices) for product in cost.listing.products)
        names = dict.fromkeys(product_text(product) for product in products)
        if names:
            lines.append(msg("{variant} uses: {products}.", variant=design.label, products=with_semicolons(*names)))
    return lines


def product_text(product: _Product) -> Message | str:
    if product.name and product.part_number:
        return f"{product.name} ({product.part_number})"
    if isinstance(product, OtherProduct):
        return product.name
    return product.name or product.part_number or product_size_text(product.size)


def _unknown_speed_lines(project: Project) -> Iterator[Message]:
    for product in dict.fromkeys(_used_products(project)):
        if isinstance(product, OtherProduct):
            continue
        if product.size.kind in {ProductKind.SWITCH, ProductKind.FC_SWITCH} and not product.size.rate_mbit:
            yield msg("Check that {product} is fast enough: its row has no speed.", product=product_text(product))


def _markup_percent(project: Project, given: float | None) -> float:
    earlier = project.prices.product_list or ProductList()
    return earlier.markup_percent if given is None else given


def _client_sees_text(markup_percent: float) -> Message:
    if not markup_percent:
        return msg("The client will see these prices.")
    percent = Decimal(markup_percent, 2, keep_zeros=False)
    return msg("The client will see these prices with a mark-up of {percent}\u00a0%.", percent=percent)


def _loaded_text(product_list: ProductList) -> Message:
    products = product_list.products
    loaded = msg_n(
        "{n} product was loaded from {name}.",
        "{n} products were loaded from {name}.",
        len(products),
        name=product_list.name,
    )
    unpriced_count = sum(not product.is_priced for product in products)
    unpriced = msg_n("{n} has no price, and is estimated.", "{n} have no price, and are estimated.", unpriced_count)
    return sentences(
        loaded, unpriced if unpriced_count else None, other_rows_text(product_list), held_back_text(product_list)
    )


def other_rows_text(product_list: ProductList) -> Message | None:
    count = len(product_list.other_products)
    offered = msg_n("{n} more row is offered under Other cost.", "{n} more rows are offered under Other cost.", count)
    return offered if count else None


def held_back_text(product_list: ProductList) -> Message | None:
    count = len(product_list.held_back)
    text = msg_n(
        "{n} row is held back, and is not used until you confirm it.",
        "{n} rows are held back, and are not used until you confirm them.",
        count,
    )
    return text if count else None


def held_back_lines(product_list: ProductList) -> Iterator[Message]:
    """Name each held-back row of a stored list, with the reason."""
    for row in product_list.held_back:
        cause = doubt_text(row.doubt, row.product.size.kind)
        yield msg("{product} is held back: {cause}.", product=product_text(row.product), cause=cause)


def _changes_text(before: Project, after: Project) -> Message:
    """A product is the same in both lists if it has the same size and part number, or name for want of one."""
    old = _by_identity(before)
    new = _by_identity(after)
    added = [new[key] for key in new if key not in old]
    gone = [old[key] for key in old if key not in new]
    repriced = []
    for key, product in new.items():
        if key in old and (product.price, product.currency) != (old[key].price, old[key].currency):
            repriced.append(product)
    if not (added or gone or repriced):
        return msg("The products and their prices are those of the earlier list.")

    used = {_identity(product) for project in (before, after) for product in _used_products(project)}

    def counted(products: list[_Product]) -> Message:
        labels = (product.name or product.part_number for product in products if _identity(product) in used)
        names = [label for label in labels if label]
        if not names:
            return as_message(len(products))
        return msg("{count} (in the variants: {names})", count=len(products), names=abbreviated_list(names))

    return msg(
        "New since the earlier list: {added}. Gone: {gone}. With another price: {repriced}.",
        added=counted(added),
        gone=counted(gone),
        repriced=counted(repriced),
    )


def _identity(product: _Product) -> tuple[object, ...]:
    size = product.size if isinstance(product, ListedProduct) else None
    return product.part_number or product.name, size


def _by_identity(project: Project) -> dict[tuple[object, ...], _Product]:
    product_list = project.prices.product_list or ProductList()
    return {_identity(product): product for product in product_list.all_rows}


def _used_products(project: Project) -> Iterator[_Product]:
    for price_row in price_rows(project):
        yield from price_row.listing.products


def _total_lines(before: Project, after: Project) -> Iterator[Message]:
    old_totals = _total_texts(before)
    for design_id, total in _total_texts(after).items():
        label = after.design(design_id).label
        old_total = old_totals.get(design_id, total)
        if old_total == total:
            yield msg("{variant} costs {total}.", variant=label, total=total)
        else:
            yield msg(
                "{variant} now costs {total}. Before, it cost {before}.", variant=label, total=total, before=old_total
            )


def _total_texts(project: Project) -> dict[str, Message]:
    prices = comparable_prices(project)
    texts = {}
    for design in project.designs:
        total = total_of(design, prices)
        bill = costs(design, prices)
        if bill is not None and bill.estimated_rest:
            texts[design.id] = bill.text
        else:
            texts[design.id] = amount_text(total.amount, total, is_estimated=total.is_estimated)
    return texts


def _unlisted_lines(project: Project) -> Iterator[Message]:
    """Sizes that have not followed the list yet say nothing about what it lacks."""
    sizes = []
    for design in project.designs:
        unlisted = [cost for cost in part_costs(design, project.prices) if cost.unlisted_text]
        if unlisted and brought_up_to_date(design) is design:
            components = (listed for cost in unlisted for listed in cost.listing.components)
            sizes += [product_size_text(listed.component.size) for listed in components if listed.row is None]
    if sizes:
        yield msg("Not in the list, and so estimated: {parts}.", parts=with_semicolons(*dict.fromkeys(sizes)))


def product_size_text(size: ProductSize) -> Message:
    if size.kind is ProductKind.SERVER:
        cores = f"{size.sockets} × {size.cores // size.sockets}"
        return msg("a server with {cores} cores and {memory}", cores=cores, memory=memory_text(size.memory_mib))
    if size.kind is ProductKind.DRIVE:
        return msg("a drive of {size}", size=drive_size_text(size.capacity_gib))
    if size.ports and size.rate_mbit:
        return msg("a switch with {ports} ports at {rate}", ports=size.ports, rate=rate_text(size.rate_mbit))
    if size.ports:
        return msg("a switch with {ports} ports", ports=size.ports)
    if size.kind is ProductKind.LICENCE:
        return msg_n("a licence for {n} core", "a licence for {n} cores", size.cores)
    if size.kind is ProductKind.CIRCUIT:
        return msg("a circuit of {rate}", rate=rate_text(size.rate_mbit))
    return _store_text(size)


def _store_text(size: ProductSize) -> Message:
    capacity = gib_text(size.capacity_gib)
    if size.kind is ProductKind.REPOSITORY:
        return msg("a repository of {size}", size=capacity)
    if size.kind is ProductKind.ACTIVE_ACTIVE_ARRAY:
        return msg("an active-active array of {size}", size=capacity)
    return msg("an array of {size}", size=capacity)


def _currency_lines(project: Project, product_list: ProductList) -> Iterator[Message]:
    own = project_currency(project)
    counts = Counter(product.currency for product in product_list.priced_rows if product.currency)
    for currency, count in counts.items():
        into_project = conversion(currency, own, product_list, project.prices.exchange_rate)
        if into_project is None:
            yield _unconverted_text(count, currency, own)
        elif into_project.is_rough:
            yield msg(
                "Prices in {currency} are converted to {own} at an assumed rate. They count as estimates until you "
                "enter the exchange rate.",
                currency=currency,
                own=own,
            )


def _unconverted_text(count: int, currency: str, own: str) -> Message:
    return msg_n(
        "{n} price in {currency} is left out, because no exchange rate to {own} is entered.",
        "{n} prices in {currency} are left out, because no exchange rate to {own} is entered.",
        count,
        currency=currency,
        own=own,
    )


def _quotation_lines(before: Project, after: Project, quotation: Quotation, markup_percent: float) -> Iterator[Message]:
    matched = matched_quotation(before, quotation)
    priced_count = len(matched.changes)
    priced = msg_n(
        "{n} part was priced from {name}.", "{n} parts were priced from {name}.", priced_count, name=quotation.name
    )
    estimates = [row.estimate for row in price_rows(after) if row.estimate is not None]
    estimated_count = sum(estimate.cell(column) > 0 for estimate in estimates for column in PriceColumn)
    if estimated_count:
        yield sentences(
            priced, msg_n("{n} cell is still estimated.", "{n} cells are still estimated.", estimated_count)
        )
    else:
        yield sentences(priced, msg("Nothing is estimated any more."))
    if matched.unknown_keys:
        yield msg("No variant has these quoted parts: {keys}.", keys=abbreviated_list(matched.unknown_keys))
    for currency, count in Counter(matched.unconverted).items():
        yield _unconverted_text(count, currency, project_currency(after))
    yield from _total_lines(before, after)
    if priced_count:
        yield _client_sees_text(markup_percent)
