"""The summary's cards: what they say, how they are reworded, and how the page makes room."""

from copy import replace
from functools import cache

import pytest

from designer.base.texts import ENGLISH
from designer.model.project import Project
from designer.report.assemble import assemble_chapters
from designer.report.cards import is_card, with_card_rows
from designer.report.content import Look, Section, Table
from designer.report.document import DocumentWriter
from designer.report.profile import Profile
from designer.report.subject import find_subject
from designer.report.wording.edits import rewording
from tests.support.designs import with_settings
from tests.support.office_files import parts_of
from tests.support.plain_texts import pdf_pages, prose_of
from tests.support.shipped import sample_project
from tests.support.unstretched import single_site

pytestmark = [pytest.mark.slow, pytest.mark.every_case]

PRICED = "stretch-or-replicate"


@cache
def subject_of(sample: str):
    return find_subject(sample_project(sample), with_comparison=True)


def writer_with(sample: str, passages=()) -> DocumentWriter:
    subject = subject_of(sample)
    project = subject.project.evolve(document=subject.project.document.evolve(passages=tuple(passages)))
    return DocumentWriter(replace(subject, project=project), ENGLISH)


@cache
def states_of(sample: str):
    return {state.name: state for state in writer_with(sample).passages(Profile.HLD)}


def reworded(sample: str, texts: dict[str, str]) -> DocumentWriter:
    states = states_of(sample)
    return writer_with(sample, [rewording(states[f"summary/{name}"], text).passage for name, text in texts.items()])


def summary_of(writer: DocumentWriter) -> Section:
    printed = ["summary"]
    tree = assemble_chapters(writer.evidence, Profile.HLD, "", printed, generated={}).tree
    return next(block for block in tree.blocks if isinstance(block, Section) and block.chapter == "summary")


def plain(*texts) -> str:
    return " ".join(" ".join(map(ENGLISH.render, texts)).split())


def cards(summary: Section) -> list[str]:
    (row,) = with_card_rows([block for block in summary.blocks if is_card(block)])
    return [plain(card.figure, card.meaning) for card in row.cards]


def pages_of(writer: DocumentWriter) -> list[str]:
    return [" ".join(page.split()) for page in pdf_pages(writer.write(Profile.HLD, "pdf", lambda _share: None))]


def test_without_a_price_the_servers_lead_and_the_votes_are_mentioned():
    summary = summary_of(writer_with("three-variants"))

    assert cards(summary) == [
        "3 servers the price will follow from the suppliers' quotations",
        "2.7 min of downtime if a site is lost",
        "No data lost if a site is lost",
    ]
    assert "We recommend 2 servers in Praha and 1 in Kolín" in prose_of(summary)
    assert "Microsoft advises sites of equal size" in prose_of(summary)
    assert "quorum" not in prose_of(summary)
    assert "100 %" not in prose_of(summary)
    # Three risks, and the votes besides: they must not push out a failure that leaves every VM off.
    assert [len(block.row_names) for block in summary.blocks if isinstance(block, Table)] == [3]
    assert "A site is lost, and then a server fails all 10 VMs stay off" in prose_of(summary)


def test_the_price_adds_up_and_the_tier_that_fares_worse_is_reported():
    summary = summary_of(writer_with(PRICED))
    price, _, loss = cards(summary)

    # 604,200 + 5 × 49,100
    assert price == "849,700 EUR over 5 years (example prices): 604,200 EUR to buy, and 49,100 EUR a year"
    assert loss.startswith("7.4 min")
    assert "The Test VMs are restored from backup in 77 h, and lose 29 h" in prose_of(summary)


def test_one_site_promises_no_more_than_the_restart_of_a_server():
    project = Project(designs=(with_settings(single_site(vms=4), "targets", covers_site_loss=False),))
    summary = summary_of(DocumentWriter(find_subject(project, with_comparison=False), ENGLISH))
    _, downtime, loss = cards(summary)

    assert "if a server fails" in downtime
    assert loss.endswith("if a server fails")
    assert "The site is lost 4 VMs stay off until repair possible" in prose_of(summary)


@pytest.mark.parametrize("own", ["", "Our offer has the price."])
def test_a_price_that_is_hidden_or_retyped_does_not_come_back_in_a_card(own):
    summary = summary_of(reworded(PRICED, {"price": own}))

    assert cards(summary)[0] == "5 servers to run 120 virtual machines"
    assert [is_card(block) for block in summary.blocks[4:8]] == [True, True, True, False]
    assert "EUR" not in prose_of(summary)
    assert own in prose_of(summary)


def test_a_card_and_the_headline_keep_their_look_when_they_are_retyped():
    summary = summary_of(reworded(PRICED, {"price": "**800,000 EUR** fixed", "recommendation": "Buy five.\n\nSoon."}))

    assert cards(summary)[0] == "800,000 EUR fixed"
    assert len(cards(summary)) == 3
    assert [block.look for block in summary.blocks[:2]] == [Look.HEADLINE, Look.BODY]


def test_each_card_is_a_place_of_its_own_in_the_preview():
    regions = writer_with(PRICED).pages(Profile.HLD, lambda _share: None).regions
    boxes = {region.name: region.rectangle for region in regions}
    price, downtime, loss = (boxes[f"summary/{name}"] for name in ("price", "downtime", "data-loss"))

    assert price.right < downtime.x < downtime.right < loss.x
    assert price.y == downtime.y == loss.y


def test_a_long_summary_loses_its_picture_and_then_takes_a_second_page():
    long, longer = (pages_of(reworded(PRICED, {"need": "word " * count})) for count in (200, 900))

    assert "Decision requested" in long[2]
    assert "Figure" not in long[2]
    assert "Figure 1 " in " ".join(long[3:])
    assert "Decision requested" in longer[3]


def test_a_picture_with_the_architects_caption_stays():
    pages = pages_of(reworded(PRICED, {"need": "word " * 300, "diagram": "Our two rooms"}))

    assert "Our two rooms" in " ".join(pages[2:4])


@pytest.mark.parametrize(("count", "has_picture"), [(10, True), (400, False)])
def test_word_has_the_same_summary(count, has_picture):
    data = reworded("active-active", {"need": "word " * count}).write(Profile.HLD, "docx", lambda _share: None)
    body = parts_of(data)["word/document.xml"].decode()

    summary = body[body.index("We recommend 3") : body.index("Decision requested")]
    assert summary.partition("</w:tbl>")[0].count("<w:tc>") == 3
    assert "1,049,200" in summary
    assert ("<w:drawing>" in summary) == has_picture


def test_a_reworded_risk_spans_its_row_and_the_others_keep_their_cells():
    summary = summary_of(reworded(PRICED, {"risk-ransomware": "We keep tapes in a safe."}))
    table = next(block for block in summary.blocks if isinstance(block, Table) and block.row_names)
    rows = dict(zip(table.row_names, table.rows, strict=True))

    assert rows.pop("summary/risk-ransomware").own_text.spans[0].text == "We keep tapes in a safe."
    assert any(isinstance(row, tuple) for row in rows.values())


def test_a_hidden_table_of_open_points_takes_its_title_along():
    assert "Open points" in prose_of(summary_of(reworded("small-survivor", {})))
    assert "Open points" not in prose_of(summary_of(reworded("small-survivor", {"open-points": ""})))


def test_a_hidden_table_of_assumptions_takes_its_title_along():
    assert "Please confirm" in prose_of(summary_of(reworded("small-survivor", {"open-points": ""})))
    assert "Please confirm" not in prose_of(summary_of(reworded("small-survivor", {"assumed": ""})))
