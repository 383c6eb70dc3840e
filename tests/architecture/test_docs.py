"""The manual agrees with the code: generated pages are current, and every cited page, heading and file exists."""

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from designer.analysis.caveats import CAVEATS
from designer.analysis.sources import SOURCES
from designer.persistence.migrations.chain import SCHEMA

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
PAGES = sorted([*ROOT.glob("*.md"), *DOCS.rglob("*.md"), *(ROOT / "packaging").glob("*.md")])
CODE = sorted(path for folder in ("designer", "tests", "packaging") for path in (ROOT / folder).rglob("*.py"))

CITATION = re.compile(r"(?<![\w/-])docs/[\w/-]+\.md(?:#[\w-]+)?")
LINK = re.compile(r"\]\((?!https?:)([^)\s]+)\)")
QUOTED_PATH = re.compile(r"`((?:designer|tests|packaging|resources)/[\w./-]+)`")


def text(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def anchors(page: Path) -> set[str]:
    headings = re.findall(r"^#+ (.+)$", text(page), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def unresolved(citing: Path, pattern: re.Pattern[str], base: Path) -> Iterator[str]:
    for target in sorted(set(pattern.findall(text(citing)))):
        name, _, anchor = target.partition("#")
        path = base / name if name else citing
        if not path.exists() or (anchor and anchor not in anchors(path)):
            yield f"{citing.relative_to(ROOT)}: {target}"


@pytest.mark.every_case
def test_the_generated_pages_are_current() -> None:
    script = ROOT / "packaging" / "reference.py"

    done = subprocess.run([sys.executable, script, "--check"], capture_output=True, encoding="utf-8", check=False)

    assert (done.returncode, done.stdout + done.stderr) == (0, "")


@pytest.mark.every_case
def test_every_cited_page_and_heading_exists() -> None:
    assert any(CITATION.search(text(path)) for path in CODE)
    assert [target for path in (*CODE, *PAGES) for target in unresolved(path, CITATION, ROOT)] == []


@pytest.mark.every_case
def test_every_link_resolves() -> None:
    assert [target for page in PAGES for target in unresolved(page, LINK, page.parent)] == []


def test_every_quoted_path_exists() -> None:
    assert [target for page in PAGES for target in unresolved(page, QUOTED_PATH, ROOT)] == []


def test_the_index_lists_every_page() -> None:
    index = DOCS / "README.md"
    listed = {DOCS / target for target in LINK.findall(text(index))}

    assert set(DOCS.rglob("*.md")) - listed == {index}


def test_the_pages_cite_only_known_sources() -> None:
    cited = {number for page in DOCS.rglob("*.md") for number in re.findall(r"\bS\d+\b", text(page))}

    assert cited <= SOURCES.keys()


def test_the_decision_table_has_the_rows_of_the_code() -> None:
    code = text(ROOT / "designer" / "infrastructure" / "storage" / "failover_table.py")
    documented = re.findall(r"^\| (D\d+) \|", text(DOCS / "model" / "storage.md"), re.MULTILINE)

    assert set(documented) == set(re.findall(r'"(D\d+)"', code))


def test_every_caveat_is_a_known_limit() -> None:
    page = text(DOCS / "model" / "limits.md")

    assert [caveat.id for caveat in CAVEATS if f"`{caveat.id}`" not in page] == []


def test_every_file_format_is_described() -> None:
    formats = re.findall(r"^\| (\d+) \|", text(DOCS / "older-files.md"), re.MULTILINE)

    assert list(map(int, formats)) == list(range(1, SCHEMA + 1))
