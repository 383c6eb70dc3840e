"""A document speaks for the architect, about this design only, and says a thing once."""

import re
from collections import Counter
from functools import cache

import pytest

from designer.analysis.caveats import caveats
from designer.base.texts import ENGLISH, msg, sentences
from designer.model.products import product_named
from designer.report.chapter import Chapter
from designer.report.content import Bullets, Column, Paragraph, Section, Table, texts_in
from designer.report.evidence import Evidence
from designer.report.profile import Profile
from designer.report.repetition import without_repetition
from tests.support.documents import assemble, texts_of
from tests.support.evidence import evidence_of
from tests.support.product_designs import design_on
from tests.support.shipped import gathered

SMALL_ACTIVE_ACTIVE = "small active-active"
SAMPLES = (
    "article",
    SMALL_ACTIVE_ACTIVE,
    "storage-replica",
    "s2d-campus",
    pytest.param("active-active", marks=pytest.mark.slow),
)
SHOP_TALK = re.compile(
    r"waive|in the project|too many cases|unverified|design check|regenerated|(been|is) entered|prices entered"
    r"|\blink (Replication|LAN|Path)|over Replication\b(?! link)|\(2016 and later\)",
    re.IGNORECASE,
)
MOST_REPEATS = 7
"""The vote count after a site's loss opens six rows of the failure table, and the quorum chapter states it once."""


@cache
def evidence(sample: str) -> Evidence:
    if sample == SMALL_ACTIVE_ACTIVE:
        return evidence_of(design_on(product_named("activecluster")))
    return gathered(sample)


@cache
def document(sample: str, profile: Profile = Profile.HLD):
    return assemble(evidence(sample), profile, "")


def text(sample: str, profile: Profile = Profile.HLD) -> str:
    return "\n".join(map(ENGLISH.render, texts_of(document(sample, profile))))


@pytest.mark.slow
@pytest.mark.parametrize("profile", [Profile.HLD, pytest.param(Profile.LLD, marks=pytest.mark.slow)])
@pytest.mark.parametrize("sample", SAMPLES)
def test_the_program_does_not_talk_to_the_client(sample: str, profile: Profile):
    assert [line for line in text(sample, profile).splitlines() if SHOP_TALK.search(line)] == []


@pytest.mark.parametrize("sample", SAMPLES)
def test_no_long_sentence_is_repeated_many_times(sample: str):
    found = Counter(re.split(r"(?<=\.) |\n", text(sample)))

    assert {s: n for s, n in found.items() if n > MOST_REPEATS and s.endswith(".") and len(s.split()) > 9} == {}


@pytest.mark.parametrize("sample", SAMPLES)
def test_every_caveat_stands_once(sample: str):
    """With its chapter on assumptions, the low-level design has all. The high-level design has the main ones."""
    applying = caveats(evidence(sample).chosen.design)
    with_assumptions = assemble(evidence(sample), Profile.LLD, "", also=(Chapter.ASSUMPTIONS,))
    low_level, high_level = "\n".join(map(ENGLISH.render, texts_of(with_assumptions))), text(sample)

    counts = {caveat.id: low_level.count(str(caveat.text)) for caveat in applying}

    assert counts == dict.fromkeys(counts, 1)
    assert [caveat.id for caveat in applying if high_level.count(str(caveat.text)) > 1] == []


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("sample", "foreign"),
    [
        ("article", "Witness arbitration|A race for the witness is assumed"),
        (SMALL_ACTIVE_ACTIVE, "Dependency tree"),
        ("s2d-campus", "HBA|LUN map"),
    ],
)
def test_text_for_other_designs_is_left_out(sample: str, foreign: str):
    assert re.findall(foreign, text(sample)) == []


@pytest.mark.every_case
def test_a_section_of_repeated_caveats_disappears():
    caveat = msg("Caveat.")
    first = Paragraph(sentences(msg("Result."), caveat))

    assert without_repetition((first, Section("Limits", (Bullets((caveat,)),))), {caveat}) == (first,)


@pytest.mark.every_case
def test_only_the_rows_that_had_a_shared_sentence_refer_to_its_note():
    rows = [sentences(msg("Row {n}.", n=n), msg("Shared.") if n else None) for n in range(8)]
    rows[1] = msg("Quoted: {row}", row=rows[1])

    blocks = without_repetition((Table("T", (Column("C"),), tuple((row,) for row in rows), "Own note."),), ())

    found = set(map(ENGLISH.render, texts_in(blocks)))
    assert {"Row 0.", "Quoted: Row 1. See (a) below the table.", "Row 5. See (a) below the table."} < found
    assert "(a) Shared. Own note." in found
