"""Bring an older company template to today's form. Before format 16, a template did not state its schema."""

from collections.abc import Callable
from typing import Any

from designer.model.project_data.company_template import CompanyTemplate
from designer.model.project_data.register import DocumentDetails
from designer.persistence.migrations.cut_passages import without_cut_passages
from designer.persistence.migrations.malformed import objects_in
from designer.persistence.migrations.older_prices.forms import take_carried_marks
from designer.persistence.migrations.older_prices.split_prices import with_mirroring_prices
from designer.persistence.migrations.older_wording import drop_editions
from designer.persistence.migrations.ticked_chapters import with_printed_chapters_ticked
from designer.persistence.migrations.v015_to_v016 import drop_stationery_differences

_TEXT_FIELDS = ("chapters", "outlines", "passages", "translations")


def upgraded_template(fields: dict[str, Any], validate: Callable[[dict[str, Any]], CompanyTemplate]) -> CompanyTemplate:
    """Return the template of a file that states no schema. The ``fields`` are modified."""
    drop_stationery_differences(fields)
    drop_editions(fields)
    take_carried_marks(objects_in(fields, "prices"))
    template = validate(fields)
    if "exchange_rate" not in fields:  # only the templates after release 0.6.0 have this key
        template = with_mirroring_prices(template)

    details = DocumentDetails(**{name: getattr(template, name) for name in _TEXT_FIELDS})
    details = without_cut_passages(with_printed_chapters_ticked(details))
    return template.evolve(**{name: getattr(details, name) for name in _TEXT_FIELDS})
