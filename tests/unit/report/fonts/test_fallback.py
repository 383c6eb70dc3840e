"""Characters that the bundled fonts lack, with one made-up font installed."""

import io
from pathlib import Path

import pytest
from fontTools.fontBuilder import FontBuilder
from fontTools.ttLib import TTFont
from pypdf import PdfReader

from designer.base.texts import ENGLISH
from designer.cli.main import main
from designer.drawing.diagram.compose import compose
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import BundledRuler, font_bytes
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Code, Commands, Paragraph, Prose, Section, Span
from designer.report.fonts.installed import FOLDERS_VARIABLE
from designer.report.fonts.ruler import FallbackRuler, screen_warnings
from tests.support.content_trees import document_of
from tests.support.documents import pdf


@pytest.fixture(autouse=True)
def installed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Install a damaged font, and one that draws 東, 京, ש and ก as a monospaced W."""
    font = TTFont(io.BytesIO(font_bytes(Face.MONO)))
    letter = font.getBestCmap()[ord("W")]
    FontBuilder(font=font).setupCharacterMap(dict.fromkeys(map(ord, "東京שก"), letter))
    font.save(tmp_path / "b.ttf")
    (tmp_path / "a.ttf").write_bytes(font_bytes(Face.MONO)[:300])
    monkeypatch.setenv(FOLDERS_VARIABLE, str(tmp_path))


def design_named(name: str):
    design = build(Blueprint(1, 1))
    return design.evolve(nodes=(design.nodes[0].evolve(name=name), *design.nodes[1:]))


@pytest.mark.every_case
def test_an_installed_font_measures_and_prints_what_the_bundled_one_lacks():
    ruler = FallbackRuler()
    blocks = (Paragraph("a東京b"), Commands("c東京d"), Prose((Span("e東京f", bold=True),)), Code("g東京h"))

    text = PdfReader(io.BytesIO(pdf(document_of(Section("i東京j", blocks)), ENGLISH, ruler))).pages[1].extract_text()

    assert text.count("東京") == 5
    assert ruler.width("東京", 10) == pytest.approx(12)
    assert ruler.warnings() == ()


def test_the_rest_is_named_with_the_reason():
    ruler = FallbackRuler()

    pdf(document_of(Paragraph("東한"), Prose((Span("שก"),))), ENGLISH, ruler)

    absent, shaped = map(str, ruler.warnings())
    assert ": 한 (U+D55C). Install" in absent
    assert "right-to-left" in shaped
    assert "ש (U+05E9) and ก (U+0E01)" in shaped


@pytest.mark.every_case
def test_an_exported_diagram_falls_back_and_warns(tmp_path: Path, capsys: pytest.CaptureFixture[str]):
    save(Project(designs=(design_named("東京한"),)), tmp_path / "p.geocluster")

    assert main(["draw", str(tmp_path / "p.geocluster"), "-o", str(tmp_path / "p.pdf")]) == 0

    assert "東京?" in PdfReader(tmp_path / "p.pdf").pages[0].extract_text()
    assert "U+D55C" in capsys.readouterr().err


@pytest.mark.parametrize(("name", "count"), [("東京", 1), ("why?", 0)])
def test_an_image_from_the_screen_warns_only_of_replaced_characters(name, count):
    design = design_named(name)

    assert len(screen_warnings(compose(design, BundledRuler(), ENGLISH), design)) == count


def test_a_control_character_is_to_be_removed_and_needs_no_font():
    ruler = FallbackRuler()
    ruler.missing("Title\x07")

    (warning,) = map(str, ruler.warnings())

    assert "U+0007. Remove them." in warning
