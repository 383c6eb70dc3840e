"""Whose words are printed, and what is to check, after each kind of change."""

from functools import cache

import pytest

from designer.assessment.assess import Assessment
from designer.base.errors import EditRefused
from designer.base.texts import ENGLISH, msg
from designer.editing.commands.authoring import SetLeadingRisks
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.commands.templates import LoadTemplate
from designer.model.project import Project
from designer.model.project_data.company_template import passage_key
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.persistence.codec import decode, encode
from designer.report.content import Callout, Column, Paragraph, Section, Table, texts_in
from designer.report.handover.checklist import checklist
from designer.report.handover.export import export_handover, handed_over_passages
from designer.report.handover.order import HandoverOrder
from designer.report.sections.story.risks import leading_risks
from designer.report.templates.contents import template_entries, template_of
from designer.report.wording.applying import with_own_wording
from designer.report.wording.edits import confirming, using_generated
from designer.report.wording.names import with_full_names
from designer.report.wording.notices import quoted
from designer.report.wording.passages import passages_in
from designer.report.wording.states import PassageState
from tests.support.estates import estate
from tests.support.own_wording import printed, reworded, slide_texts, states_of, to_check, writer_of
from tests.support.restores import with_policy
from tests.support.shipped import sample_project

NEED, MINE = "summary/need", "Orders must flow again within the hour."
TITLE = "slides/need/title"


@cache
def with_vms(count=4, storage="active-active", design_id="a"):
    return Project(designs=(estate(storage, (2, 2), count).evolve(id=design_id, label=design_id.upper() * 3),))


def moved(project, other):
    """Return the other project's variants with this one's document."""
    return other.evolve(document=project.document)


def decided(project, decide, name, language="en"):
    return decide(states_of(project, language)[name], project).apply(project)


def deck_of(project):
    return writer_of(project).deck(lambda _share: None)


@cache
def mine():
    """The need is reworded, and the slide's title for it is confirmed."""
    return decided(reworded(with_vms(), {NEED: MINE}), confirming, TITLE)


@pytest.mark.slow
class TestChecking:
    def test_the_text_replaces_the_generated_one_also_after_saving(self):
        project = decode(encode(mine()), "file")

        assert MINE in printed(project)
        assert "4 virtual machines (VMs) must" in printed(with_vms())
        assert "4 virtual machines (VMs) must" not in printed(project)
        assert not to_check(project)

    def test_a_changed_generated_text_is_to_check_and_a_draft_prints_the_own_one(self):
        grown = moved(mine(), with_vms(5))
        state = states_of(grown)[NEED]

        assert to_check(grown) == {NEED}
        assert ("4 virtual" in state.replaced, "5 virtual" in state.passage.generated) == (True, True)
        assert MINE in printed(grown)
        assert not to_check(decided(grown, confirming, NEED))
        assert decided(grown, using_generated, NEED).document.passages[0].name == TITLE

    def test_a_hidden_passage_is_to_check_too(self):
        hidden = reworded(with_vms(), {NEED: " "})

        assert "virtual machines (VMs) must" not in printed(hidden)
        assert to_check(moved(hidden, with_vms(5))) == {NEED}

    def test_another_variant_gets_the_generated_text_only_where_that_differs(self):
        assert MINE in printed(moved(mine(), with_vms(design_id="b")))

        other = moved(mine(), with_vms(5, design_id="b"))

        assert to_check(other) == {NEED}
        assert MINE not in printed(other)
        assert MINE in printed(decided(other, confirming, NEED))

    def test_another_language_is_decided_apart(self):
        assert to_check(mine(), "cs") == {NEED}
        assert MINE not in printed(mine(), "cs")

        czech = decided(mine(), using_generated, NEED, "cs")

        assert not to_check(czech, "cs")
        assert MINE in printed(czech)

    def test_a_passage_that_is_no_longer_generated_keeps_its_text_unprinted(self):
        project = reworded(with_vms(), {"summary/risk-replication-then-site": MINE})
        as_replica = moved(project, with_vms(storage="hyper-v-replica"))

        assert not to_check(as_replica)
        assert MINE not in printed(as_replica)
        assert MINE in printed(moved(as_replica, with_vms()))

    def test_no_version_is_issued_while_a_passage_is_to_check(self, tmp_path):
        with pytest.raises(EditRefused, match="1 text is to check: summary/need"):
            export_handover(moved(mine(), with_vms(5)), HandoverOrder(tmp_path / "out", {}, version="1.0"))

        assert not list(tmp_path.iterdir())

    def test_a_stored_summary_prints_as_typed_until_it_is_reworded_or_reset(self):
        project = SetDocumentDetail("summary", "Keep *all* running.").apply(with_vms())

        assert "Keep *all* running." in printed(project)
        assert (states_of(project)[NEED].own, to_check(project)) == ("Keep *all* running.", set())
        assert "Keep *all*" not in printed(reworded(project, {NEED: MINE}))
        assert decided(project, using_generated, NEED) == with_vms()


@pytest.mark.slow
class TestSlides:
    def test_the_short_form_is_to_check_until_it_is_decided_and_after_each_rewording(self):
        assert to_check(reworded(with_vms(), {NEED: MINE})) == {TITLE}
        assert to_check(reworded(mine(), {NEED: "Within two hours."})) == {TITLE}
        assert not to_check(reworded(reworded(mine(), {NEED: "Within two hours."}), {TITLE: "Two hours"}))

    def test_the_slides_and_their_notes_have_the_own_wording_and_nothing_hidden(self):
        texts = {
            NEED: MINE,
            "summary/price": "It costs **little**.",
            "summary/risk-replication-then-site": "",
            TITLE: "One hour",
        }

        before, after = slide_texts(deck_of(with_vms())), slide_texts(deck_of(reworded(with_vms(), texts)))

        assert after["need"].startswith("One hour\n")
        assert MINE in after["need"]
        assert "It costs little." in after["decision"]
        for topic, generated in (
            ("need", "4 virtual machines"),
            ("decision", "awaits"),
            ("risks", "while replication is down"),
        ):
            assert (generated in before[topic], generated in after[topic]) == (True, False)

    def test_a_text_that_does_not_fit_is_reported_and_not_cut(self):
        long_text = " ".join(f"Sentence {number}." for number in range(900))
        writer = writer_of(reworded(with_vms(), {NEED: long_text}))

        assert long_text in slide_texts(writer.deck(lambda _share: None))["need"]
        assert list(map(str, writer.warnings())) == ["Slide 2 has more text than fits in a readable size. Shorten it."]


@pytest.mark.slow
def test_an_unnamed_product_is_described_in_plain_words_and_its_passages_suit_a_template():
    project = reworded(with_vms(), {"storage/conclusion": ""})

    assert "Generic" not in printed(with_vms()) + printed(with_vms(), "cs")
    assert "2 arrays; active-active replication" in printed(with_vms()).replace("\u00a0", " ")
    assert [entry.key for entry in template_entries(project)] == [passage_key(project.document.passages[0])]


def test_a_notice_quotes_a_text_without_its_markdown():
    assert quoted("**478,500 GBP** all in, for erp_db_1") == "478,500 GBP all in, for erp_db_1"


@pytest.mark.slow
class TestRisks:
    OWN = RegisterEntry(id="r-1", kind=RegisterKind.RISK, text="The lease ends in May.", mitigation="Renew it.")

    def with_only(self, *keys):
        project = with_vms().evolve(registers=(self.OWN,))
        usual = leading_risks(project, Assessment(project.designs[0]))
        return SetLeadingRisks(keys, declined=tuple(risk.key for risk in usual if risk.key not in keys)).apply(project)

    def test_a_grave_risk_of_another_design_follows_the_chosen_ones(self):
        replica = next(design for design in sample_project("stretch-or-replicate").designs if design.replica)

        keys = [risk.key for risk in leading_risks(self.with_only("own-r-1"), Assessment(replica))]

        assert keys[:2] == ["own-r-1", "servers"]

    def test_the_chosen_risks_lead_in_their_order_and_a_vanished_one_is_skipped(self):
        project = self.with_only("own-r-1", "gone", "arrays")

        printed = [name for name, state in states_of(project).items() if not state.passage.is_optional]
        names = [name for name in printed if name.startswith(("summary/risk-", "slides/risks/"))]

        assert names[:2] == ["summary/risk-own-r-1", "summary/risk-arrays"]
        assert names[2:5] == ["slides/risks/title", "slides/risks/own-r-1", "slides/risks/arrays"]
        assert states_of(project)["summary/risk-own-r-1"].passage.generated == (
            "The lease ends in May. Mitigation: Renew it."
        )

    def test_the_slide_keeps_the_order_of_own_generated_and_reworded_risks(self):
        project = self.with_only("own-r-1", "arrays", "replication-then-site", "all-links")
        deck = deck_of(reworded(project, {"slides/risks/arrays": "Both arrays can fail."}))

        table, *_ = next(slide for slide in deck.slides if slide.topic == "risks").parts
        _, own, mine, *generated = ([cell.text for cell in row] for row in table.rows)

        assert own == ["The lease ends in May.", "Mitigation: Renew it."]
        assert mine == ["Both arrays can fail."]
        assert "while replication is down" in generated[0][0]
        assert table.cell_widths(table.rows[2]) == (pytest.approx(table.box.width),)

    def test_export_says_that_a_loss_of_data_is_hidden(self):
        def notices(project):
            writer = writer_of(project)
            return " ".join(str(item.text) for item in checklist(writer.subject, handed_over_passages(writer)))

        assert "loss of data" in notices(reworded(with_vms(), {"summary/risk-replication-then-site": ""}))
        assert "ransomware" in notices(SetLeadingRisks((), ("ransomware",)).apply(sample_project("three-variants")))
        assert "hidden" not in notices(reworded(with_vms(), {"summary/diagram": ""}))
        # A synchronous mirror loses no data with a site, and these two passages say so.
        assert "hidden" not in notices(reworded(with_vms(), {"summary/tiers": "", "summary/data-loss": ""}))
        replicated = Project(designs=(estate("hyper-v-replica", (2, 2), 8),))
        assert "loss of data" in notices(reworded(replicated, {"summary/data-loss": ""}))
        # Ransomware can destroy a backup that is not immutable. That is an open point, but misses no target.
        exposed = Project(designs=(with_policy(with_vms().designs[0], immutable_days=0),))
        assert "which tells of a loss of data" in notices(reworded(exposed, {"summary/open-points": ""}))


@pytest.mark.slow
class TestTemplates:
    def test_only_wording_without_a_value_of_the_project_is_carried(self):
        texts = {
            "capacity/heading": "Hosts for Umbrella",
            "summary/risks": "Risks",
            NEED: MINE,
            "storage/heading": "Disks",
        }
        project = SetDocumentDetail("customer", "Umbrella").apply(reworded(with_vms(), texts))

        entries = {entry.key: entry for entry in template_entries(project) if entry.key.startswith("passage:")}
        template = template_of(project, {key for key, entry in entries.items() if not entry.doubt})
        next_client = LoadTemplate(template).apply(with_vms(9, design_id="b"))

        assert entries.keys() == {"passage:en:capacity/heading", "passage:en:storage/heading"}
        assert "\nDisks\n" in printed(next_client)
        assert "Umbrella" not in printed(next_client)
        assert not to_check(next_client)

    def test_wording_for_a_passage_with_figures_starts_unticked_and_is_to_check_in_the_next_project(self):
        own = {"implementation/conclusion": "We test everything before production depends on it."}
        firm = reworded(with_vms(), own)
        (entry,) = template_entries(firm)

        template = template_of(firm, {entry.key})
        next_client = LoadTemplate(template).apply(with_vms(9, design_id="b"))

        assert entry.doubt is not None
        assert not firm.document.passages[0].is_general
        assert template.passages[0].generated == ""
        assert own["implementation/conclusion"] in printed(next_client)
        assert to_check(next_client) == set(own)

    def test_the_projects_own_wording_stays_unless_it_is_ticked(self):
        firm = reworded(with_vms(), {"storage/heading": "Disks"})
        key = passage_key(firm.document.passages[0])
        project = reworded(with_vms(), {"storage/heading": "Arrays"})

        kept, replaced = (
            LoadTemplate(template_of(firm, {key}), frozenset(keys)).apply(project) for keys in ((), {key})
        )

        assert [kept.document.passages[0].text, replaced.document.passages[0].text] == ["Arrays", "Disks"]


@pytest.mark.parametrize(
    ("block", "markdown", "texts"),
    [
        (Section("Old", (Paragraph("Body"),), name="x"), "*New* {title}\n\nMore", ["New {title}", "More", "Body"]),
        (Section("Old", (Paragraph("Body"),), name="x"), "1. Scope", ["1. Scope", "Body"]),
        (Section("Old", (Paragraph("Body"),), name="x"), "", ["Body"]),
        (Callout("Title", "Old", name="x"), "Sign:\n\n- one\n- two", ["Title", "Sign:\n– one\n– two"]),
        (Table("Old", (Column("A"),), (("1",),), name="x"), "<b>New</b>", ["<b>New</b>", "A", "1"]),
        (Table("Old", (Column("A"),), (("1",),), "Note", name="x"), "", []),
    ],
)
def test_a_heading_a_caption_and_a_callout_take_plain_text(block, markdown, texts):
    passage = passages_in((block,), ENGLISH)[0]
    states = {"x": PassageState(passage, "en", "a", own=markdown)}

    assert list(filter(None, texts_in(with_own_wording((block,), states, ())))) == texts


@pytest.mark.parametrize("text", ["vm_* and [x](y) cost 2 * 3", "1. is no list", "# no heading", "a_b &amp; `c` \\d"])
def test_the_text_to_start_from_prints_as_the_generated_one(text):
    block = Paragraph(msg("{name}", name=text), label="Why.", name="x")
    passage = passages_in((block,), ENGLISH)[0]
    unlabelled = passages_in((Paragraph(text, name="x"),), ENGLISH)[0]

    for start in (passage, unlabelled):
        states = {"x": PassageState(start, "en", "a", own=start.markdown)}
        assert list(texts_in(with_own_wording((block,), states, ()))) == [start.generated]


def test_paragraphs_that_follow_each_other_under_one_name_are_one_passage():
    blocks = with_full_names((Paragraph("One.", name="x"), Paragraph("Two.", name="x"), Paragraph("End.")), "c")
    [passage] = passages_in(blocks, ENGLISH)
    states = {"c/x": PassageState(passage, "en", "a", own="Mine.")}

    assert passage.generated == "One.\nTwo."
    assert list(filter(None, texts_in(with_own_wording(blocks, states, ())))) == ["Mine.", "End."]
