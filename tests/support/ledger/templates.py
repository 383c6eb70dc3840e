"""Finds the message templates in the program's source, so that one without a check shows before a story reaches it."""

import ast
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

PROGRAM = Path(__file__).parents[3] / "designer"


class Template(NamedTuple):
    """The ``text`` is the singular, and ``has_arguments`` also covers the plural."""

    text: str
    has_arguments: bool


def templates_in(*places: str) -> Iterator[Template]:
    """Yield the templates of these files and folders of the program."""
    for place in map(PROGRAM.joinpath, places):
        for path in sorted(place.rglob("*.py")) if place.is_dir() else [place]:
            for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
                name = getattr(node.func, "id", "") if isinstance(node, ast.Call) else ""
                if name in {"msg", "msg_n", "msg_in"}:
                    text = ast.literal_eval(node.args[name == "msg_in"])
                    yield Template(text, name == "msg_n" or "{" in text)
