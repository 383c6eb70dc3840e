"""The tutorials' commands work as shown, and the labels that they print in bold exist."""

import re
import shlex
from pathlib import Path

import pytest

from designer.assets.manual import page_html, page_names
from tests.e2e.test_readme import plain, shown
from tests.support.processes import ROOT, command

_WRITTEN = {
    "article": {"migration.html": b"<!doctype html", "cluster.pdf": b"%pdf-"},
    "inventory": {"plan.docx": b"pk"},
    "change": {"1.0/hld.pdf": b"%pdf-", "1.1/hld.pdf": b"%pdf-"},
    "firm": {"word-template.docx": b"pk"},
}


@pytest.mark.slow
@pytest.mark.parametrize("name", _WRITTEN)
def test_the_commands_give_what_the_tutorial_shows(tmp_path: Path, name: str) -> None:
    for words, passages in shown(f"docs/tutorials/{name}.md"):
        done = command(*shlex.split(words), cwd=tmp_path)
        answer = plain((done.stdout + done.stderr).decode())

        assert done.returncode == (1 if words == "check bare.geocluster" else 0), (words, answer)
        assert [passage for passage in passages if passage not in answer] == [], words

    for file, start in _WRITTEN[name].items():
        assert (tmp_path / file).read_bytes().lower().startswith(start)


@pytest.mark.parametrize("name", ["drawing", "patch-night", *_WRITTEN])
def test_every_label_is_a_text_of_the_program(name: str) -> None:
    catalogue = (ROOT / "resources" / "locale" / "cs" / "geocluster.po").read_text(encoding="utf-8")
    texts = set(re.findall(r'^msgid "(.+)"$', catalogue.replace('"\n"', "").replace("&", ""), re.MULTILINE))
    page = (ROOT / "docs" / "tutorials" / f"{name}.md").read_text(encoding="utf-8")
    labels = {label for bold in re.findall(r"\*\*(.+?)\*\*", " ".join(page.split())) for label in bold.split(" › ")}

    assert len(labels) > 15
    assert labels - texts == set()


@pytest.mark.slow
def test_the_help_viewer_shows_every_screenshot() -> None:
    docs = ROOT / "docs"
    pages = "".join(page_html(name) for name in page_names())
    shown_images = {docs / name for name in re.findall(r'<img src="(.+?)"', pages)}

    assert shown_images == set(docs.rglob("images/*"))
