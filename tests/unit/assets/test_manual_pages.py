"""The manual's pages as the help viewer gets them."""

import re
from pathlib import Path

import pytest

from designer.analysis.run import RULES
from designer.assets import manual


@pytest.mark.slow
def test_every_link_leads_to_a_page_and_anchor() -> None:
    pages = {name: manual.page_html(name) for name in manual.page_names()}
    known = {*pages, *(f"{name}#{at}" for name, html in pages.items() for at in re.findall('name="(.*?)"', html))}
    links = {(name, to) for name, html in pages.items() for to in re.findall('href="(?!http|mailto)(.*?)"', html)}
    assert len(links) > 100
    assert {(name, to) for name, to in links if to not in known} == set()


@pytest.mark.every_case
def test_every_rule_has_an_entry_with_a_remedy() -> None:
    entries = dict(re.findall(r'<h3><a name="(\w+)">(.*?)(?=<h[23]>|\Z)', manual.page_html("rules.md"), re.DOTALL))
    assert [rule.id for rule in RULES if "Remedy:" not in entries.get(rule.id.lower(), "")] == []
    assert "Add a file share witness at a third site." in entries["qu01"]


def test_a_page_refers_to_nothing_outside_the_manual(tmp_path: Path, monkeypatch) -> None:
    root = tmp_path.resolve() / "docs"
    (root / "examples").mkdir(parents=True)
    monkeypatch.setattr(manual, "manual_root", lambda: root)
    for name in ("../LICENSE.md", "../out.png", "examples/a.md"):
        (root / name).touch()
    (root / "a.md").write_text(
        "<!-- note -->\n\n# A `b`, c\n\n# A b, c\n\n[terms](../LICENSE.md) [one](examples/a.md) ![out](../out.png) "
        "![web](https://example.org/a.png) <img src='b.png'>",
        "utf-8",
    )
    html = manual.page_html("a.md")
    assert re.findall('name="(.*?)"', html) == ["a-b-c", "a-b-c-1"]
    assert "terms (<code>LICENSE.md</code> in the source code)" in html
    assert "examples/a.md</code> in the source code" in html
    assert not re.search("<img|href|note", html)
    assert manual.page_names() == ("a.md",)
    with pytest.raises(FileNotFoundError):
        manual.page_html("../LICENSE.md")
