"""Keeps the text catalogue in step with the program: extract, merge, report.

python packaging/texts.py           update resources/locale/cs/geocluster.po from the sources
python packaging/texts.py --check   change nothing; exit 1 when a text is missing, unused or unfinished
"""

import ast
import io
import sys
from collections.abc import Container, Iterator
from pathlib import Path
from typing import IO

from babel.messages.catalog import Catalog
from babel.messages.extract import extract_from_dir
from babel.messages.pofile import read_po, write_po

ROOT = Path(__file__).resolve().parent.parent
CATALOGUE = ROOT / "resources" / "locale" / "cs" / "geocluster.po"
Call = tuple[int, str, tuple[object, ...], list[str]]
"""Line, function, literal arguments and comments."""
KEYWORDS = {"msg": (1,), "msg_n": (1, 2), "msg_in": ((1, "c"), 2)}
PLURALS = "nplurals=3; plural=((n==1) ? 0 : (n>=2 && n<=4) ? 1 : 2);"
HEADER = f"""# Czech texts of Geocluster Designer. English sentences are the keys; see CONTRIBUTING.md.
msgid ""
msgstr ""
"POT-Creation-Date: 2026-01-01 00:00+0000\\n"
"MIME-Version: 1.0\\n"
"Content-Type: text/plain; charset=utf-8\\n"
"Content-Transfer-Encoding: 8bit\\n"
"Language: cs\\n"
"Plural-Forms: {PLURALS}\\n"

"""


def extracted() -> Catalog:
    """Every text of the program, in the order of files and lines, without line numbers: those would churn."""
    catalogue = _empty()
    found = extract_from_dir(ROOT / "designer", method_map=[("**.py", _calls)], keywords=KEYWORDS)
    for filename, _, text, _, context in sorted(found, key=lambda entry: entry[:2]):
        catalogue.add(text, locations=[(f"designer/{filename}", None)], context=context)
    return catalogue


def current() -> Catalog:
    """The catalogue as it lies in the tree; empty where there is none yet."""
    if not CATALOGUE.exists():
        return _empty()
    return read_po(io.BytesIO(CATALOGUE.read_bytes()), locale="cs")


def merged() -> Catalog:
    """The extracted texts with the translations there are; texts no longer used are dropped."""
    catalogue, known = extracted(), current()
    for message in catalogue:
        if message.id:
            translation = known.get(message.id, message.context)
            if translation is not None and translation.string:
                message.string = translation.string
    return catalogue


def write(catalogue: Catalog) -> None:
    """Write the PO file. The fixed date in the header keeps it stable."""
    written = io.BytesIO()
    write_po(written, catalogue, width=0, omit_header=True, include_lineno=False)
    CATALOGUE.parent.mkdir(parents=True, exist_ok=True)
    CATALOGUE.write_bytes(HEADER.encode() + written.getvalue())


def unfinished(catalogue: Catalog) -> list[str]:
    """The ids of texts without a complete translation."""
    return [str(message.id) for message in catalogue if message.id and not _complete(message.string)]


def unused() -> list[str]:
    """The ids of translations that no text of the program asks for."""
    used = extracted()
    return [str(entry.id) for entry in current() if entry.id and used.get(entry.id, entry.context) is None]


def _calls(file: IO[bytes], keywords: Container[str], *_: object, **__: object) -> Iterator[Call]:
    """An extraction method for Babel. Its own tokenizes in Python, which takes five times as long as ``ast``."""
    source = file.read()
    if b"msg" not in source:
        return
    calls = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call))
    for call in sorted(calls, key=lambda call: (call.lineno, call.col_offset)):
        if isinstance(call.func, ast.Name) and call.func.id in keywords:
            literals = tuple(argument.value if isinstance(argument, ast.Constant) else None for argument in call.args)
            yield call.lineno, call.func.id, literals, []


def _complete(string: object) -> bool:
    return all(string) if isinstance(string, tuple | list) else bool(string)


def _empty() -> Catalog:
    return Catalog(locale="cs", charset="utf-8", fuzzy=False)


def main(arguments: list[str]) -> int:
    """Update or check; see the module's text."""
    if "--check" in arguments:
        missing, extra = unfinished(merged()), unused()
        for text in missing:
            print(f"not translated: {text}")
        for text in extra:
            print(f"not used: {text}")
        return 1 if missing or extra else 0
    catalogue = merged()
    write(catalogue)
    print(f"{len(catalogue)} texts, {len(unfinished(catalogue))} without translation")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
