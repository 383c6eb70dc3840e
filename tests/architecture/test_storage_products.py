"""Only the catalogue names storage products."""

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

from designer.model.array import ReplicationTechnology
from designer.model.storage import catalogue
from designer.model.storage.product import StorageProduct
from designer.runbook.products.vendor_commands import ARRAY_COMMANDS
from designer.runbook.tools import TOOLS

PACKAGE = Path(__file__).resolve().parents[2] / "designer"
EXEMPT = (
    "model/storage/catalogue.py",
    "model/array.py",
    "model/products.py",
    "persistence/migrations/",
    "runbook/products/vendor_commands.py",
)
CONSTANTS = {name for name, value in vars(catalogue).items() if isinstance(value, StorageProduct)}
MEMBERS = set(ReplicationTechnology.__members__) - {"ARRAY"}
"""``ARRAY`` names no product: it leaves the choice to the array family."""
IDS = {product.id for product in catalogue.PRODUCTS}


@cache
def sources() -> dict[str, str]:
    return {path.relative_to(PACKAGE).as_posix(): path.read_text("utf-8") for path in PACKAGE.rglob("*.py")}


def mentions(source: str) -> Iterator[tuple[int, str]]:
    """Yield the line and name of each technology, product constant and product id in the source."""
    nodes = list(ast.walk(ast.parse(source)))
    imported = [alias for node in nodes if isinstance(node, ast.ImportFrom) for alias in node.names]
    enum = {alias.asname or alias.name for alias in imported if alias.name == ReplicationTechnology.__name__}
    for node in nodes:
        match node:
            case ast.Attribute(value=ast.Name(id=owner), attr=name) if (owner in enum and name in MEMBERS) or (
                owner == "catalogue" and name in CONSTANTS
            ):
                yield node.lineno, name
            case ast.ImportFrom(module=catalogue.__name__):
                yield from ((node.lineno, alias.name) for alias in node.names if alias.name in CONSTANTS)
            case ast.Compare(comparators=[ast.Constant(value=str(text))]) if text in IDS:
                yield node.lineno, text


def test_the_search_finds_each_way_to_name_a_product() -> None:
    source = (
        "from designer.model.array import ReplicationTechnology as Kind\n"
        "from designer.model.storage.catalogue import OFFERED, SRDF_CE\n"
        "found = Kind.VPLEX_METRO, catalogue.S2D_CAMPUS, product.id == 'activecluster'\n"
    )

    assert {name for _, name in mentions(source)} == {"SRDF_CE", "VPLEX_METRO", "S2D_CAMPUS", "activecluster"}


@pytest.mark.every_case
def test_no_module_outside_the_catalogue_names_a_product() -> None:
    words = (ReplicationTechnology.__name__, "catalogue", *IDS)
    found = [
        f"{name}:{line} {what}"
        for name, source in sorted(sources().items())
        if not name.startswith(EXEMPT) and any(word in source for word in words)
        for line, what in mentions(source)
    ]

    assert not found, "\n".join(found)


def test_the_runbook_has_commands_only_for_known_products() -> None:
    assert {*ARRAY_COMMANDS, *TOOLS} <= IDS
