"""Bring an older project to today's form, where that needs more than its dictionary.

Some answers need today's code, such as the parts that a design consists of. So an older file is read in two stages:
``chain`` converts its dictionary, and this module completes the project that was made from that. Both run once, when
the file is read. No other code needs to know which release wrote it.
"""

from collections.abc import Callable
from typing import Any

from designer.model.project import Project
from designer.persistence.migrations.complete_bills import with_complete_bills_kept
from designer.persistence.migrations.repository_sizes import with_own_repository_sizes
from designer.persistence.migrations.split_prices import with_split_prices


def completed_project(document: dict[str, Any], schema: int, validate: Callable[[dict[str, Any]], Project]) -> Project:
    """Return the project of a file that had this ``schema``, from the ``document`` that ``chain`` has converted."""
    project = validate(document)
    project = with_split_prices(project, schema)
    project = with_own_repository_sizes(project, schema)
    return with_complete_bills_kept(project, schema)
