"""The program uses only public names of ReportLab, so that an upgrade cannot silently change the pages."""

import ast
import inspect
import re
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest
from reportlab.platypus import BaseDocTemplate, Table

ROOT = Path(__file__).resolve().parents[2]
USERS = sorted(
    ".".join(path.relative_to(ROOT).with_suffix("").parts)
    for path in (ROOT / "designer").rglob("*.py")
    if re.search(r"^\s*(from|import) reportlab", path.read_text(encoding="utf-8"), re.MULTILINE)
)


def is_private(name: str) -> bool:
    return name.startswith("_") and not name.endswith("__")


@cache
def source_of(module: str) -> str:
    return inspect.getsource(import_module(module))


@cache
def private_names_of(base: type) -> set[str]:
    """Return the private methods and attributes of one of ReportLab's classes."""
    body = re.search(
        rf"^class {base.__name__}\b.*?(?=^class |\Z)", source_of(base.__module__), re.MULTILINE | re.DOTALL
    )
    assert body is not None
    return set(filter(is_private, [*vars(base), *re.findall(r"self(?:\.|, ?')(\w+)", body[0])]))


def private_uses(source: str, names: dict[str, object]) -> set[str]:
    """Return the private names that the source takes from other objects or shares with ReportLab's classes."""
    found = set()
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Attribute(value=owner, attr=name) if is_private(name) and ast.unparse(owner) != "self":
                found.add(name)
            case ast.ImportFrom(module=str(module), names=aliases) if module.startswith("reportlab"):
                found.update(alias.name for alias in aliases if is_private(alias.name))
            case ast.ClassDef(name=name) if isinstance(cls := names.get(name), type):
                own = {*vars(cls), *(part.attr for part in ast.walk(node) if isinstance(part, ast.Attribute))}
                for base in cls.__mro__:
                    if base.__module__.startswith("reportlab"):
                        found |= own & private_names_of(base)
    return found


@pytest.mark.parametrize("name", USERS)
def test_no_private_name_of_reportlab_is_used_or_overridden(name: str) -> None:
    assert private_uses(source_of(name), vars(import_module(name))) == set()


@pytest.mark.parametrize(
    ("base", "body", "name"),
    [
        (Table, "def _calc(self, width, height): pass", "_calc"),
        (Table, "def rows(self): return self._rowHeights", "_rowHeights"),
        (BaseDocTemplate, "def trial(self): self._doSave = False", "_doSave"),
        (BaseDocTemplate, "def top(self): return self.frame._y", "_y"),
    ],
)
def test_each_kind_of_private_use_is_found(base: type, body: str, name: str) -> None:
    source, names = f"class Derived(Base):\n    {body}", {"Base": base}
    exec(source, names)

    assert private_uses(source, names) == {name}
