"""Bring an older project to today's form, where that needs more than its dictionary.

Some answers need today's code, such as the parts that a design consists of. So an older file is read in two stages:
``chain`` converts its dictionary, and this module completes the project that was made from that. Both run once, when
the file is read. No other code needs to know which release wrote it.
"""

from collections.abc import Callable
from typing import Any

from designer.model.project import Project
from designer.persistence.migrations.cut_passages import CUT_IN_FORMAT_17, without_cut_passages
from designer.persistence.migrations.issued_star import with_issued_variant_starred
from designer.persistence.migrations.older_prices.forms import take_older_prices
from designer.persistence.migrations.older_prices.upgrade import with_converted_prices
from designer.persistence.migrations.set_values import take_undecided_designs, with_decided_set_values
from designer.persistence.migrations.sizing_sentences import without_sizing_sentences
from designer.persistence.migrations.ticked_chapters import with_printed_chapters_ticked
from designer.persistence.migrations.vendor_support import with_confirmed_support


def completed_project(document: dict[str, Any], schema: int, validate: Callable[[dict[str, Any]], Project]) -> Project:
    """Return the project of a file that had this ``schema``, from the ``document`` that ``chain`` has converted."""
    project = _completed_up_to_16(document, schema, validate) if schema < 16 else validate(document)
    return project.evolve(document=without_cut_passages(project.document, project, CUT_IN_FORMAT_17))


def _completed_up_to_16(
    document: dict[str, Any], schema: int, validate: Callable[[dict[str, Any]], Project]
) -> Project:
    """Complete a file from before format 16. These steps would change a later file, which has had them already."""
    undecided = take_undecided_designs(document)
    older_prices = take_older_prices(document)
    project = with_issued_variant_starred(validate(document))
    project = project.evolve(document=without_cut_passages(with_printed_chapters_ticked(project.document), project))
    project = with_confirmed_support(without_sizing_sentences(project))
    project = with_decided_set_values(project, undecided)
    # Prices come last, because they are typed for each part's size.
    return with_converted_prices(project, older_prices, schema)
