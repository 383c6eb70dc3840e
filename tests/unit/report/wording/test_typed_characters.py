"""Products, paths and wildcards are printed as the architect types them, and deliberate Markdown still works."""

import io
import re

import docx
import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.texts import ENGLISH
from designer.editing.commands.authoring import SetChapterText
from designer.model.project import Project
from designer.report.content import Column, Paragraph, Section, Table, texts_in
from designer.report.markdown import blocks_of
from designer.report.profile import Profile
from designer.report.wording.applying import with_own_wording
from designer.report.wording.passages import passages_in
from designer.report.wording.states import PassageState
from tests.support.estates import estate
from tests.support.own_wording import reworded, slide_texts, writer_of
from tests.support.written_files import pdf_text

TYPED = (
    r"We order 4*2*16 cores. The witness is \\fs01\quorum.",
    "2 * 8 * 4, 2*CPU and 4*NIC, (2+2)*16*(1+1), CPU*2 and NIC*4, 2**8 to 2**10",
    r"C:\ClusterStorage\_logs, D:\_logs, C:\Program Files\_logs and C:\Data\*.vhdx or D:\*.iso",
    r"\\fs01\c$, \\fs01, (\\10.0.0.1\$share), \\?\Volume{1}\, CONTOSO\admin and ..\..\bin",
    "sql_01_a and sql_02_b, _ldap._tcp.dc._msdcs",
    "*.contoso.com and sql*, *.vhdx,*.avhdx, *.*, vm-*, sql-*, 10.0.*.* and *-prod or test-*",
    "<server>, <host:port>, <user@domain>, &copy and R&D",
    "> 5 ms is too slow",
    ">= 10 Gbit/s",
    "# of VMs",
)
BLOCKS = {
    "paragraph": Paragraph("Old", name="x"),
    "heading": Section("Old", (), name="x"),
    "caption": Table("Old", (Column(""),), (("",),), name="x"),
}


def printed_for(block, markdown):
    (passage,) = passages_in((block,), ENGLISH)
    states = {"x": PassageState(passage, "en", "a", own=markdown)}
    return list(filter(None, texts_in(with_own_wording((block,), states, ()))))


@pytest.mark.parametrize("typed", TYPED)
def test_every_kind_of_passage_prints_the_typed_characters(typed):
    assert [printed_for(block, typed) for block in BLOCKS.values()] == [[typed]] * len(BLOCKS)
    assert list(texts_in(blocks_of(f"- {typed}\n\n|{typed} |\n|-|"))) == [typed, typed]


@pytest.mark.parametrize("typed", ["__init__ and _logs_", "+ 20 % growth", "1) Scope", "> Plan B", "Pool[1](a)", "---"])
def test_a_heading_and_a_caption_have_no_lists_quotations_or_links(typed):
    assert printed_for(BLOCKS["heading"], typed) == printed_for(BLOCKS["caption"], typed) == [typed]


def test_a_path_keeps_its_last_backslash_at_the_end_of_a_line():
    assert printed_for(BLOCKS["paragraph"], "C:\\Data\\\nnext\\\nlast") == ["C:\\Data\\ next\nlast"]


@pytest.mark.parametrize(
    ("markdown", "bold", "italic"),
    [
        ("**4*2*16** and *2*8*.", "4*2*16", "2*8"),
        (r"**\\fs01\quorum\** (*C:\Data*)", "\\\\fs01\\quorum\\", r"C:\Data"),
        ("**Geo**cluster, „*není*“", "Geo", "není"),
        ("__one__, _two_ and ***both***", "oneboth", "twoboth"),
        ("*for *.contoso.com only*", "", "for *.contoso.com only"),
    ],
)
def test_deliberate_emphasis_works(markdown, bold, italic):
    (prose,) = blocks_of(markdown)

    assert "".join(span.text for span in prose.spans if span.bold) == bold
    assert "".join(span.text for span in prose.spans if span.italic) == italic


def as_offered_by_0_8_0(text):
    return re.sub(r"[\\*`\[\]]|(?<!\w)_|_(?!\w)|&(?=#?\w+;)|^[#>+-]", r"\\\g<0>", text)


@pytest.mark.parametrize(
    "generated", [*TYPED, r"vm_* in [a] .\runbook.ps1 or HKLM:\Software, \Processor(_Total)\% Time"]
)
def test_a_stored_text_with_escapes_prints_no_stray_backslashes(generated):
    stored = as_offered_by_0_8_0(generated) + r" and \\fs02\new"

    assert [printed_for(block, stored) for block in BLOCKS.values()] == [[generated + r" and \\fs02\new"]] * len(BLOCKS)


def test_a_stored_path_with_escapes_may_have_been_extended_without_them():
    assert printed_for(BLOCKS["paragraph"], r"\\\\fs01\\quorum\new C:\\Data\new") == [r"\\fs01\quorum\new C:\Data\new"]


@pytest.mark.parametrize("generated", [r"4*2*16 on \\fs01\c$", r"2 * 8 in C:\Data\_logs", "*.contoso.com, vm_* <host>"])
def test_the_editor_starts_without_escapes(generated):
    assert passages_in((Paragraph(generated, name="x"),), ENGLISH)[0].markdown == generated


_PIECES = (*"\\\\**_ `[]()<>&#;:.-+$!~@|", "a", "1", "C:", "amp", " ", "\\\\", "http://")
_LINES = st.lists(st.sampled_from(_PIECES), min_size=1, max_size=12).map("".join).map(str.strip).filter(bool)


@pytest.mark.slow
@given(text=_LINES, label=_LINES)
def test_the_editor_s_text_always_prints_as_the_generated_one(text, label):
    for block in (Paragraph(text, name="x"), Paragraph(text, label=label, name="x"), Section(text, (), name="x")):
        (passage,) = passages_in((block,), ENGLISH)
        assert printed_for(block, passage.markdown) == [passage.generated]


@pytest.mark.slow
def test_the_pdf_the_word_file_and_the_slides_have_the_characters():
    typed = r"4*2*16 \\fs01\c$ <server> &copy"
    names = ("summary/need", "summary/decision", "storage/heading", "architecture/diagram", "slides/need/title")
    project = Project(designs=(estate("active-active", (2, 2), 4),))
    project = reworded(project, {name: f"{name} {typed}" for name in names})
    writer = writer_of(SetChapterText("capacity", f"chapter {typed}").apply(project))

    in_pdf = pdf_text(writer.write(Profile.HLD, "pdf", lambda _share: None))
    word_file = docx.Document(io.BytesIO(writer.write(Profile.HLD, "docx", lambda _share: None)))
    word_text = "".join(word_file.element.xpath(".//w:t/text()"))
    slide = slide_texts(writer.deck(lambda _share: None))["need"]

    for name in (*names[:-1], "chapter"):
        assert f"{name} {typed}" in in_pdf
        assert f"{name} {typed}" in word_text
    assert slide.startswith(f"slides/need/title {typed}\n")
    assert f"summary/need {typed}" in slide
