"""Only the catalogue names storage products, and only the listed modules ask for their kinds."""

import ast
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path

import pytest

from designer.model.array import ReplicationTechnology
from designer.model.storage import catalogue
from designer.model.storage.product import StorageProduct
from designer.runbook.products.vendor_commands import ARRAY_COMMANDS
from designer.runbook.tools import TOOLS

PACKAGE = Path(__file__).resolve().parents[2] / "designer"
SEAMS = Path(__file__).parent / "seams"
EXEMPT = (
    "model/storage/catalogue.py",
    "model/array.py",
    "model/products.py",
    "compat/",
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


def traits() -> set[str]:
    """Return the boolean attributes that a kind of storage declares."""
    nodes = ast.walk(ast.parse((PACKAGE / "storage/kind.py").read_text("utf-8")))
    members = [member for node in nodes if isinstance(node, ast.ClassDef) for member in node.body]
    fields = [member for member in members if isinstance(member, ast.AnnAssign)]
    return {ast.unparse(field.target) for field in fields if "bool" in ast.unparse(field.annotation)}


RACKS = {"spans_racks", "has_racks"}
ATTRIBUTES = traits() | {"pool", "pools", "HYPER_V_REPLICA"}
REPLICATION = {"is_replicated", "nodes_replicate", "replicates_vms"}
NAMES = (
    RACKS | REPLICATION | {"Switching", "switching_of", "is_active_active", "is_pooled", "uses_arrays", "built_kinds"}
)


def asks_for_kind(node: ast.AST) -> bool:
    match node:
        case ast.Name(id=name):
            return name in NAMES
        case ast.Attribute(attr=name):
            return name in NAMES or name in ATTRIBUTES
        case ast.ImportFrom(module=str(module)):
            return module.startswith("designer.infrastructure.storage.kinds")
    return False


def asks_for_racks(node: ast.AST) -> bool:
    return isinstance(node, ast.Name | ast.Attribute) and ast.unparse(node).rpartition(".")[2] in RACKS


def modules_with(asks: Callable[[ast.AST], bool], words: set[str]) -> list[str]:
    """Only a source that holds one of the ``words`` can ask, so the others are not parsed."""
    return sorted(
        name
        for name, source in sources().items()
        if not name.startswith("compat/") and any(word in source for word in words)
        if any(map(asks, ast.walk(ast.parse(source))))
    )


def assert_listed(modules: list[str], list_name: str) -> None:
    """The list in ``seams`` holds exactly the modules that ask, so that it shrinks with them."""
    listed = set((SEAMS / list_name).read_text("utf-8").split())
    newcomers = sorted(set(modules) - listed)
    stale = sorted(listed - set(modules))

    assert not newcomers, f"These ask, but are not in {list_name}. Let the object act instead: {', '.join(newcomers)}"
    assert not stale, f"These no longer ask. Remove them from {list_name}: {', '.join(stale)}"


@pytest.mark.parametrize(
    "source",
    [
        "kind.is_pooled",
        "design.pools",
        "uses_arrays(design)",
        "design.has_racks",
        "replicates_vms(design)",
        "Switching.MANUAL",
        "from designer.infrastructure.storage.kinds.active_active import ActiveActive",
        *(f"kind.{trait}" for trait in sorted(traits())),
    ],
)
def test_the_search_finds_each_way_to_ask_for_the_kind(source: str) -> None:
    assert any(map(asks_for_kind, ast.walk(ast.parse(source))))


@pytest.mark.every_case
def test_only_the_listed_modules_know_the_kind_of_storage() -> None:
    modules = modules_with(asks_for_kind, NAMES | ATTRIBUTES | {"storage.kinds"})

    assert traits()
    assert_listed(modules, "storage_kind.txt")


@pytest.mark.every_case
def test_only_the_listed_modules_ask_about_racks() -> None:
    assert_listed(modules_with(asks_for_racks, RACKS), "racks.txt")
