"""A company's own material, which a template file carries from one project to the next.

When a template is saved or loaded, the architect ticks what is to be taken. Each such thing has a *key*, such as
``price:fabric/24``. The keys are spelled here, except those of the branding, which are the names of its fields.
"""

import re
from typing import Self

from pydantic import model_validator

from designer.model.prices import EditedRate, PriceList, ProductList, TypedPrice
from designer.model.project_data.authoring import ChapterText, Outline, OwnPassage, StoredImage, Template
from designer.model.project_data.register import DocumentDetails, Translation

PRICE_LIST_KEY = "price-list"
OUTLINES_KEY = "outlines"
LINE_KEYS = ("company", "footer")
"""The two lines of text in the branding."""
IMAGE_NAME = re.compile(r"[\w.-]+")


def chapter_key(text: ChapterText) -> str:
    return f"text:{text.chapter}"


def price_key(part_kind: str) -> str:
    return f"price:{part_kind}"


def rate_key(edited: EditedRate) -> str:
    return f"rate:{edited.rate}"


def passage_key(passage: OwnPassage) -> str:
    return f"passage:{passage.language}:{passage.name}"


class CompanyTemplate(Template):
    """The branding, standard texts and wording, unit prices, the price list and the rates for estimates."""

    chapters: tuple[ChapterText, ...] = ()
    outlines: tuple[Outline, ...] = ()
    images: tuple[StoredImage, ...] = ()
    passages: tuple[OwnPassage, ...] = ()
    translations: tuple[Translation, ...] = ()
    prices: tuple[TypedPrice, ...] = ()
    currency: str = ""
    exchange_rate: float | None = None
    has_example_prices: bool = False
    rates: tuple[EditedRate, ...] = ()
    product_list: ProductList | None = None

    @model_validator(mode="after")
    def _check_fits_a_project(self) -> Self:
        DocumentDetails(chapters=self.chapters, outlines=self.outlines, images=self.images, passages=self.passages)
        PriceList(currency=self.currency, exchange_rate=self.exchange_rate)
        return self

    @property
    def branding(self) -> Template:
        return Template(**{name: getattr(self, name) for name in Template.model_fields})
