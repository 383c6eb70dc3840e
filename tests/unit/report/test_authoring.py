"""The architect's text, order and template reach the document."""

import base64

import pypdfium2
import pytest

from designer.assets.translations import translator
from designer.base.errors import DesignerError
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project import Project
from designer.model.project_data.authoring import MAX_LOGO_BYTES, ChapterText, Paper, Template
from designer.model.project_data.register import DocumentDetails
from designer.persistence.template_file import load_template, save_template
from designer.planning.blueprint import Blueprint, build
from designer.report.authored import authored_chapter
from designer.report.branding import read_logo
from designer.report.chapter import chapters_of
from designer.report.content import Paragraph, Section, texts_in, walk
from designer.report.contrast import legible
from designer.report.markdown import blocks_of
from designer.report.outline import arranged, omitted_chapters, ordered_chapters, with_own_chapter
from designer.report.profile import Profile
from tests.support.bare_documents import bare_document
from tests.support.documents import assemble, gather, pdf
from tests.support.written_files import image_file

_ENGLISH = translator("en")


def _typeset(markdown, template=None):
    document = bare_document(Section("Chapter", blocks_of(markdown)), template=template or Template())
    return pypdfium2.PdfDocument(pdf(document, _ENGLISH, BundledRuler()))


def test_text_opens_a_chapter_and_headed_text_closes_it():
    details = DocumentDetails(chapters=(ChapterText(chapter="quorum", title="Votes", markdown="first\n# Last\nend"),))

    blocks = authored_chapter("quorum", [Section("Quorum", (Paragraph("generated"),))], details, _ENGLISH)

    assert [text for text in texts_in(blocks) if text] == ["Votes", "first", "generated", "Last", "end"]


def test_a_chapter_without_generated_content_appears_only_with_text():
    details = DocumentDetails(chapters=(ChapterText(chapter="changes", markdown="None yet."),))

    assert authored_chapter("changes", [None], DocumentDetails(), _ENGLISH) == ()
    blocks = authored_chapter("changes", [None], details, _ENGLISH.knowing({"None yet.": "Zatím žádné."}))
    assert list(map(str, texts_in(blocks))) == ["Changes", "Zatím žádné."]


def test_a_stored_order_ignores_unknown_chapters_and_gains_missing_ones():
    default = [chapter.value for chapter in chapters_of(Profile.HLD)]
    details = arranged(DocumentDetails(), Profile.HLD, ["gone", default[-1], *default[:2], *default[3:-1]], ())

    assert list(ordered_chapters(details, Profile.HLD)) == [default[-1], *default[:-1]]
    assert ordered_chapters(details, Profile.LLD) == chapters_of(Profile.LLD)


@pytest.mark.every_case
def test_the_document_follows_the_outline():
    details, key = with_own_chapter(DocumentDetails(), Profile.HLD, "Support", "summary")
    details = details.with_text(details.text_of(key).evolve(markdown="Call us."))
    order = ordered_chapters(details, Profile.HLD)
    details = arranged(details, Profile.HLD, ["quorum", *order], set(order) - {"quorum", key})
    project = Project(designs=(build(Blueprint(1, 1, vms=1)),), document=details)

    blocks = assemble(gather(project, _ENGLISH, BundledRuler()), Profile.HLD, "").blocks

    found = [(block.number, block.chapter) for block in walk(blocks) if isinstance(block, Section) and block.chapter]
    assert found == [("1", "quorum"), ("2", key)]
    assert key in omitted_chapters(details, Profile.LLD)


@pytest.mark.parametrize("kind", ["PNG", "JPEG"])
def test_every_page_takes_the_template(kind):
    logo = base64.b64encode(image_file(kind)).decode()

    pages = _typeset("text", Template(company="Acme <b>", footer="Reg. 42", logo=logo, paper=Paper.LETTER))

    for page in pages:
        assert page.get_size() == (8.5 * 72, 11 * 72)
        assert "Acme <b>" in page.get_textpage().get_text_range()
        assert len(list(page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE]))) == 1
    assert "Reg. 42" in pages[1].get_textpage().get_text_range()


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize(
    "markdown",
    [
        "<b>x</b> & [a](https://example.com/?a=1&b=2) END",
        "word " * 3000 + "END",
        "- " + "word " * 3000 + "END",
        "x" * 3000 + " END",
        "```\n" + "y" * 500 + "\n\n" * 80 + "END\n```",
        "|" + "a|" * 70 + "\n|" + "-|" * 70 + "\n\nEND",
        "a|b\n-|-\n" + "word " * 3000 + "|c\n\nEND",
        "word " * 3000 + "|b\n-|-\nc|d\n\nEND",
        "".join(f"{'  ' * depth}- item\n" for depth in range(20)) + "\nEND",
        "# " + "long " * 2000 + "\nEND",
        "-\n-\n\n#\n\n> END",
    ],
    ids=lambda markdown: markdown[:12],
)
def test_awkward_text_is_typeset_to_its_end(markdown):
    assert "END" in "".join(page.get_textpage().get_text_range() for page in _typeset(markdown))


def test_only_pale_colours_are_darkened():
    """#767676 is the lightest grey with a contrast of 4.5 on white."""
    assert legible("767676") == "767676"
    assert "707070" <= legible("FFFFFF") <= "767676"


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (image_file("GIF"), "logo-unreadable"),
        (image_file()[:50], "logo-unreadable"),
        (image_file() + bytes(MAX_LOGO_BYTES), "logo-too-large"),
    ],
    ids=["gif", "cut", "large"],
)
def test_a_bad_logo_is_refused(data, code):
    with pytest.raises(DesignerError) as refused:
        read_logo(data)

    assert refused.value.code == code


def test_a_template_survives_its_file(tmp_path):
    template = Template(company="Žluťoučký", logo=base64.b64encode(image_file()).decode(), paper=Paper.LETTER)
    save_template(template, tmp_path / "brand.json")

    assert load_template(tmp_path / "brand.json") == template


@pytest.mark.parametrize(
    ("text", "expected_text"),
    [
        ('{"format": "geocluster/template",}', "damaged at line 1"),
        ("[]", "not a document template"),
        ("{", "not a document template"),
        ('{"format": "geocluster/template", "accent_colour": "red"}', "Accent colour"),
    ],
)
def test_a_bad_template_file_names_the_cause(tmp_path, text, expected_text):
    (tmp_path / "brand.json").write_text(text, "utf-8")

    with pytest.raises(DesignerError, match=expected_text):
        load_template(tmp_path / "brand.json")
