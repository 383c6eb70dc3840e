"""Every format and language of the high-level design says the same."""

import io
import re

import docx
import pytest

from designer.assets.translations import translator
from designer.base.texts import ENGLISH, LANGUAGES, Message
from designer.drawing.graphics.ruler import BundledRuler
from designer.planning.blueprint import Blueprint, build
from designer.report.content import texts_in
from designer.report.languages import document_translators
from designer.report.office.word.writer import word
from designer.report.profile import Profile
from designer.report.sections.hld.outages import outages_chapter
from tests.support.documents import assemble, gather, pdf
from tests.support.evidence import evidence_of
from tests.support.pool_designs import campus
from tests.support.shipped import sample_project
from tests.support.unstretched import replicated, single_site
from tests.support.written_files import pdf_text


def letters(text):
    return re.sub(r"\W", "", text).casefold()


@pytest.mark.slow
@pytest.mark.parametrize("name", ["article", "stretch-or-replicate"])
def test_pdf_and_word_print_the_same_messages_in_each_language(name):
    project, ruler, messages = sample_project(name), BundledRuler(), []
    for language in LANGUAGES:
        words = document_translators(project.document, translator(language))[0]
        tree = assemble(gather(project, words, ruler), Profile.HLD, "")
        file = docx.Document(io.BytesIO(word(tree, words, ruler)))
        in_pdf = letters(pdf_text(pdf(tree, words, ruler)))
        in_word = letters("".join(file.element.xpath(".//w:t/text()")))
        texts = list(map(words.render, texts_in(tree.blocks)))
        messages.append([skeleton(text) for text in texts_in(tree.blocks)])

        assert [text for text in texts if (letters(text) in in_pdf) != (letters(text) in in_word)] == []
        assert file.styles["Status Good Strong"].font.bold
        assert file.element.xpath(".//w:rStyle[@w:val='StatusGoodStrong']")
    assert messages[0] == messages[1]


def skeleton(value):
    """A message with its figures, but without the user's texts, which are already translated."""
    if isinstance(value, Message):
        return value.text, skeleton(value.params)
    if isinstance(value, tuple):
        return tuple(map(skeleton, value))
    return bool(value) if isinstance(value, str) else value


@pytest.mark.slow
@pytest.mark.parametrize(
    ("design", "site"),
    [
        (lambda: build(Blueprint(2, 2, vms=2)), r"\d+ min, with manual recovery\|none"),
        (campus, r"[\d.]+ (s|min)\|none"),
        (lambda: replicated(2, 2, vms=2), r"\d+ min, with manual recovery\|[\d.]+ min\|"),
        (lambda: single_site(2, vms=2), r"until repair\|possible"),
    ],
)
def test_the_achieved_rto_and_rpo_need_no_targets(design, site):
    chapter = outages_chapter(evidence_of(design()))
    text = "|".join(map(ENGLISH.render, texts_in(chapter.blocks[1:2]))).replace("\u00a0", " ")

    assert re.search(rf"RTO.*RPO.*\|(a site or its storage|a rack)\|[^|]*\|{site}", text)
