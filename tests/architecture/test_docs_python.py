"""The example and the public names of docs/python.md work as the page says."""

import re
from importlib import import_module
from pathlib import Path

import pytest

from designer.assets.loader import sample_bytes

PAGE = (Path(__file__).resolve().parents[2] / "docs" / "python.md").read_text(encoding="utf-8")


def code_block(language: str, heading: str = "Example") -> str:
    section = PAGE.partition(f"## {heading}\n")[2]
    return section.partition(f"```{language}\n")[2].partition("```")[0]


@pytest.mark.every_case
def test_the_example_prints_what_the_page_shows(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "article.geocluster").write_bytes(sample_bytes("article"))
    monkeypatch.chdir(tmp_path)

    exec(code_block("python"), {})

    assert capsys.readouterr().out == code_block("text")
    assert (tmp_path / "article.pdf").read_bytes().startswith(b"%PDF-")


def test_the_example_of_the_graph_prints_what_the_page_shows(tmp_path, monkeypatch, capsys):
    (tmp_path / "three-variants.geocluster").write_bytes(sample_bytes("three-variants"))
    monkeypatch.chdir(tmp_path)

    exec(code_block("python", "The topology as a graph"), {})

    assert capsys.readouterr().out == code_block("text", "The topology as a graph")


def test_every_listed_name_can_be_imported() -> None:
    rows = re.findall(r"^\| `(designer[\w.]+)` \| ([^|]+) \|", PAGE, re.MULTILINE)
    listed = [(module, name) for module, names in rows for name in re.findall(r"\w+", names)]

    assert listed
    assert [(module, name) for module, name in listed if not hasattr(import_module(module), name)] == []
