"""The closed list of what the high-level design and the slides can print, as the catalogue's templates.

The modules of ``_OWN`` word these outputs, so all their messages are listed, however rare. The outputs also borrow from
elsewhere, such as a diagram's labels or a rule's finding. A borrowed message is listed from the day that a seeded
project prints it, and brings the other sentences of its function with it.
"""

import ast
import io
import re
from collections import Counter
from functools import cache
from pathlib import Path
from typing import NamedTuple

from babel.messages.pofile import read_po

ROOT = Path(__file__).parents[2]
_OWN = {
    "The summary, and what the slides share with it": ("report/sections/summary.py", "report/sections/story/*.py"),
    "The table of requirements": ("assessment/requirement_table/*.py", "report/sections/requirements.py"),
    "The causes of a review": ("assessment/review/*.py",),
    "What the options and the summary share with Compare": (
        "comparison/assumptions.py",
        "comparison/summary/alike.py",
        "comparison/summary/quotes.py",
        "comparison/summary/subjects.py",
    ),
    "The chapters": (
        "report/sections/hld/**/*.py",
        "report/sections/registers.py",
        "report/sections/services.py",
        "report/sections/changes.py",
        "report/sections/planned_failover.py",
        "report/left_out.py",
        "comparison/plan/*.py",
        "assessment/failure_names.py",
        "assessment/recovery_texts.py",
        "assessment/risk_texts.py",
        "assessment/takeover_texts.py",
    ),
    "The slides": ("report/slides/*.py",),
}
_NOT_FOR_THE_CLIENT = ("report/slides/compose.py", "report/sections/hld/operations.py")
"""Warnings for the architect, and the optional chapters."""
_BORROWED = {
    "Borrowed by the chapters": ("report/", "costs/", "runbook/"),
    "Rules that the weak points quote": ("analysis/",),
    "Diagrams": ("drawing/",),
    "The slides' films": ("film/", "engine/"),
    "Borrowed from elsewhere": ("",),
}


class Template(NamedTuple):
    text: str
    plural: str | None
    context: str | None

    @property
    def line(self):
        return _line(self.context, filter(None, (self.text, self.plural)))


class _Use(NamedTuple):
    module: str
    function: str
    template: Template


def listed_lines():
    text = (ROOT / "tests/golden/client-sentences-en.txt").read_text("utf-8")
    return {line for line in text.splitlines() if line and not line.startswith("#")}


def unlisted(messages):
    """Return the lines that the list lacks. A message without a word of its own only joins others."""
    worded = (message for message in messages if has_words(message.text))
    return sorted({Template(message.text, message.plural, message.context).line for message in worded} - listed_lines())


def has_words(text):
    return re.search(r"[A-Za-z]", re.sub(r"{.*?}", "", text)) is not None


def listing(language):
    """Return the golden file. Both languages have the same template in the same line."""
    with io.BytesIO((ROOT / "resources/locale/cs/geocluster.po").read_bytes()) as file:
        czech = read_po(file) if language == "cs" else None
    lines = []
    for title, modules in _sections().items():
        lines += [f"# {title}", ""]
        for module, templates in modules.items():
            lines.append(f"## {module}")
            for template in templates:
                lines.append(template.line if czech is None else _czech_line(czech, template))
            lines.append("")
    return "\n".join(lines)


def _czech_line(catalogue, template):
    forms = catalogue.get(template.text, template.context).string
    return _line(template.context, [forms] if isinstance(forms, str) else dict.fromkeys(forms))


def _line(context, forms):
    text = " | ".join(forms).replace("\n", "\\n").replace("\u00a0", " ").strip()
    return f"{text} [{context}]" if context else text


@cache
def _sections():
    """Return the templates by section and module, each where it first appears."""
    package, uses = ROOT / "designer", _uses()
    placed = []
    for title, patterns in _OWN.items():
        for pattern in patterns:
            modules = {path.relative_to(package).as_posix() for path in package.glob(pattern)}
            assert modules, pattern
            placed += [(title, use) for use in uses if use.module in modules - set(_NOT_FOR_THE_CLIENT)]

    borrowed = _borrowed(uses, listed_lines() - {use.template.line for _, use in placed})
    for title, packages in _BORROWED.items():
        placed += [(title, use) for use in borrowed if use.module.startswith(packages)]

    sections, seen = {}, set()
    for title, use in placed:
        if use.template.line not in seen:
            seen.add(use.template.line)
            sections.setdefault(title, {}).setdefault(use.module, []).append(use.template)
    return sections


def _borrowed(uses, lines):
    """A text that several functions have does not tell which of them printed it. A rule's remedy is never printed."""
    homes = Counter(line for line, *_ in {(use.template.line, use.module, use.function) for use in uses})
    functions = set()
    for use in uses:
        is_telling = use.template.line in lines and homes[use.template.line] == 1
        if is_telling and use.function and not use.module.startswith("analysis/rules/"):
            functions.add((use.module, use.function))
    return [use for use in uses if use.template.line in lines or (use.module, use.function) in functions]


def _uses():
    uses = []
    for path in sorted((ROOT / "designer").rglob("*.py"), key=Path.as_posix):
        source = path.read_bytes()
        module = path.relative_to(ROOT / "designer").as_posix()
        if b"msg" in source and not module.startswith(("app/", "cli/")):
            found = sorted(_calls(ast.parse(source), ""), key=lambda call: call[0])
            uses += [_Use(module, function, template) for _, function, template in found if has_words(template.text)]
    return uses


def _calls(node, function):
    """Yield each message's position, the function that it stands in, and its template."""
    if isinstance(node, ast.FunctionDef):
        function = f"{node.name}:{node.lineno}"
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") in {"msg", "msg_n", "msg_in"}:
        first, second, *_ = (*(getattr(argument, "value", None) for argument in node.args), None)
        arguments = {"msg": (first, None, None), "msg_n": (first, second, None), "msg_in": (second, None, first)}
        yield (node.lineno, node.col_offset), function, Template(*arguments[node.func.id])
    for child in ast.iter_child_nodes(node):
        yield from _calls(child, function)
