"""Which own texts are to check once the client's facts or the documented variant's bill have changed."""

import gzip
from functools import cache
from pathlib import Path

import pytest

from designer.base.errors import EditRefused
from designer.costs.parts import parts_of
from designer.editing.commands.authoring import SetChapterText
from designer.editing.commands.templates import LoadTemplate
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import GROWTH
from designer.model.note import Note, Waiver
from designer.model.prices import NamedCost, Price
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText, Outline
from designer.model.project_data.company_template import CompanyTemplate
from designer.model.project_data.register import DocumentDetails, RegisterEntry, RegisterKind, Revision, Translation
from designer.model.surroundings import Arrow, ExternalBox
from designer.persistence.codec import decode, encode
from designer.report.templates.contents import template_entries
from designer.report.wording.basis import basis_of
from designer.report.wording.outdated import ConfirmTexts, can_outdate_texts, missing_bases, outdated_texts, with_bases
from designer.report.wording.states import CheckReason
from tests.support.client_facts import edited
from tests.support.designs import changed, with_settings
from tests.support.estates import estate
from tests.support.own_wording import reworded, states_of, to_check
from tests.support.price_lists import server, with_list
from tests.support.tiers import TEST, tiered

PRICE = "We deliver the cluster for 132,936 EUR."
REASON = "The client wants it."
RELEASED = Path(__file__).parents[3] / "released"


@cache
def variants():
    """The ranking is spared: Gold is recommended, with a reason."""
    designs = (
        estate("active-active", (2, 2), 4).evolve(id="gold", label="Gold"),
        estate("active-active", (1, 1), 4).evolve(id="silver", label="Silver"),
    )
    return Project(designs=designs, recommended="gold", recommendation_reason=REASON)


def with_scope(text, project=None):
    return SetChapterText("scope", text).apply(project or variants())


def noted(project):
    """Do what the window and ``update`` do before an edit."""
    return with_bases(project, missing_bases(project))


def grown(project):
    return project.evolve(designs=tuple(GROWTH.write(design, {"": 77}) for design in project.designs))


def with_server_price(project, design_id, amount):
    kind = parts_of(project.design(design_id))[0].kind
    return project.evolve(prices=project.prices.with_price(kind, Price(once=amount)))


def outdated_but_reason(project, design_id="gold"):
    return [text for text in outdated_texts(project, design_id) if text.text != REASON]


def flagged(project, design_id="gold"):
    return [text.text for text in outdated_but_reason(project, design_id)]


def test_the_reason_for_the_recommendation_is_to_check_without_a_figure():
    project = noted(variants())

    assert not outdated_texts(project, "gold")
    assert [text.text for text in outdated_texts(grown(project), "gold")] == [REASON]


@pytest.mark.parametrize(
    ("text", "is_flagged"),
    [
        (PRICE, True),
        ("All 40 VMs are monitored.", True),
        ("See ISO 27001.", True),
        ("We recommend Silver.", True),
        ("It rests on Storage Replica.", True),
        ("We supply the Brick model.", True),
        ("We deliver, install and hand over four servers.", False),
    ],
)
def test_a_digit_or_a_name_counts_and_nothing_else(text, is_flagged):
    project = noted(with_scope(text, with_list(variants(), server(32, 512, 9000, name="Brick"))))

    assert flagged(project) == []
    assert flagged(grown(project)) == [text] * is_flagged


def test_the_typed_name_of_another_replication_product_counts():
    design = estate("other-replication", (2, 1), 2)
    cluster = design.cluster.evolve(replica=design.cluster.replica.evolve(product_name="Mirrorit"))
    project = noted(with_scope("You license Mirrorit.", Project(designs=(design.evolve(cluster=cluster),))))

    assert flagged(grown(project), design.id) == ["You license Mirrorit."]


def test_every_place_in_which_the_architect_types_is_checked():
    project = variants()
    gold = project.design("gold").evolve(
        description="9 racks",
        notes=(Note(id="note-1", text="7 m\n\n8 ports"), Note(id="note-2", text="10 m")),
        waivers=(Waiver(rule="QU03", reason="11 votes"),),
    )
    risk = RegisterEntry(id="risk-1", kind=RegisterKind.RISK, text="5 weeks", mitigation="6 spares")
    details = project.document.evolve(
        title="1 cluster",
        summary="2 sites",
        decision_asked="3 million",
        chapters=(ChapterText(chapter="own-1", title="13 steps", markdown="14 days"),),
        revisions=(Revision(version="0.9", date="2027-01-01", change="It cost 99 then."),),
    )
    prices = project.prices.evolve(named_costs=(NamedCost(name="12 days of work"),))
    project = project.with_design(gold).evolve(
        document=details, registers=(risk,), prices=prices, recommendation_reason="4 servers"
    )

    found = flagged(grown(noted(project)))

    assert sorted(int("".join(filter(str.isdigit, text))) for text in found) == list(range(1, 15))


def test_an_imports_sentence_is_not_the_architects_until_it_is_edited():
    entry = RegisterEntry(id="asm-1", kind=RegisterKind.ASSUMPTION, text="Each VM changes 10 MiB/s.", reason="CSV")
    details = variants().document.with_translations([Translation(text=entry.text, language="cs", said="10 MiB/s")])

    def flagged_with(entry):
        return flagged(grown(noted(variants().evolve(document=details, registers=(entry,)))))

    assert flagged_with(entry) == []
    assert flagged_with(entry.evolve(text="Each changes 20 MiB/s.")) == ["Each changes 20 MiB/s."]


@pytest.mark.parametrize(
    ("change", "is_flagged"),
    [
        (lambda project: with_server_price(project, "gold", 11_111), True),
        (lambda project: edited(project, SetFact("gold", "distance", 61)), True),
        (lambda project: project.with_design(changed(project.designs[0], "vms", "vm-01", vcpus=7)), True),
        (lambda project: project.with_design(changed(project.designs[0], "nodes", "p1", memory_mib=2**21)), True),
        (lambda project: project.with_design(changed(project.designs[1], "nodes", "p1", memory_mib=2**21)), False),
        (lambda project: project.with_design(changed(project.designs[0], "vms", "vm-01", node="s2")), False),
        (lambda project: edited(project, SetFact("gold", "confirmed", value=True, key="growth")), False),
        (lambda project: decode(encode(project), "saved"), False),
    ],
    ids=["price", "distance", "vm", "server", "rival", "placement", "confirmed", "reopened"],
)
def test_only_a_fact_or_the_documented_bill_outdates_a_text(change, is_flagged):
    project = noted(with_scope(PRICE))

    assert flagged(change(project)) == [PRICE] * is_flagged
    assert can_outdate_texts(project, change(project)) or not is_flagged


def test_a_text_is_outdated_in_the_document_about_another_variant():
    assert flagged(noted(with_scope("We recommend Gold.")), "silver") == ["We recommend Gold."]


@pytest.mark.every_case
def test_a_text_is_written_for_the_variant_that_ranks_first():
    """The 1+1 stands last, but costs less."""
    designs = [with_settings(design, "targets", restart_on_site=False) for design in variants().designs]
    project = noted(with_scope(PRICE, Project(designs=tuple(designs))))

    assert (flagged(project, "silver"), flagged(project, "gold")) == ([], [PRICE])


def test_a_new_paragraph_does_not_confirm_the_others():
    project = grown(noted(with_scope(PRICE)))

    assert flagged(noted(with_scope(f"Dear client,\n\n{PRICE}\n\nSupport is 24/7.", project))) == [PRICE]
    assert flagged(noted(with_scope("We deliver it for 148,484 EUR.", project))) == []


def test_confirming_stores_the_corrections_and_holds_until_the_next_change():
    project = grown(noted(with_scope(f"- Our offer\n    - is firm\n\n{PRICE}\n\nSupport is 24/7.")))
    price, support = outdated_but_reason(project)

    project = ConfirmTexts("gold", ((price, "It costs 148,484 EUR."), (support, support.text))).apply(project)

    scope = project.document.text_of("scope").markdown
    assert scope == "- Our offer\n    - is firm\n\nIt costs 148,484 EUR.\n\nSupport is 24/7."
    assert flagged(project) == []
    assert flagged(with_server_price(project, "gold", 1)) == ["It costs 148,484 EUR.", "Support is 24/7."]


def test_names_and_labels_on_the_drawing_are_no_statements():
    frame = ExternalBox(id="box-1", name="Phase 2 purchase", is_frame=True)
    box = ExternalBox(id="box-2", name="Firewall 7", detail="Rack 8")
    project = variants()
    arrow = Arrow(id="arrow-1", name="TCP 443", a="box-2", b=project.design("gold").nodes[0].id)
    project = project.with_design(project.design("gold").evolve(boxes=(frame, box), arrows=(arrow,)))

    assert flagged(grown(noted(project))) == []


def test_the_reason_for_the_star_is_not_to_check_in_a_document_about_another_variant():
    project = noted(variants())
    other = next(design for design in project.designs if design.id != project.recommended)

    assert [text.name for text in outdated_texts(grown(project), project.recommended)] == ["reason"]
    assert outdated_texts(project, other.id) == []


def test_a_correction_reaches_every_variant_that_shows_the_note_and_a_bad_one_is_refused():
    note = Note(id="note-1", text="40 users")
    project = variants().evolve(designs=tuple(design.evolve(notes=(note,)) for design in variants().designs))
    project = grown(noted(project))
    (text,) = outdated_but_reason(project)

    corrected = ConfirmTexts("gold", ((text, "70 users"),)).apply(project)

    assert [design.notes[0].text for design in corrected.designs] == ["70 users"] * 2
    with pytest.raises(EditRefused, match="Diagram: the text is too long"):
        ConfirmTexts("gold", ((text, "7" * 100_000),)).apply(project)


def test_a_templates_text_with_a_digit_starts_unticked_and_is_to_check_in_the_next_project():
    chapter = ChapterText(chapter="scope", markdown="We supply Dell R660 servers.\n\nWe install them.")
    (entry,) = template_entries(with_scope(chapter.markdown))

    project = LoadTemplate(CompanyTemplate(chapters=(chapter,))).apply(variants())

    assert str(entry.doubt) == "Its figures may hold only for this client"
    assert flagged(project) == flagged(noted(project)) == ["We supply Dell R660 servers."]


def test_the_basis_of_a_stored_design_is_the_same_in_every_release():
    """Another fingerprint would put every stored text up for checking; a migration must then convert them."""
    project = decode(gzip.decompress((RELEASED / "issued-by-0.8.0.geocluster.gz").read_bytes()), "old")

    assert basis_of(project, "two-plus-one") == "312b7ebdf688f8a5"


@pytest.mark.slow
class TestPassages:
    @staticmethod
    def alone():
        return Project(designs=variants().designs[:1])

    def test_a_figure_that_the_generated_text_happens_to_hold_is_checked_too(self):
        project = reworded(self.alone(), {"outages/failback": "The sites are 20 km apart."})

        assert to_check(project) == set()
        assert to_check(edited(project, SetFact("gold", "distance", 60))) == {"outages/failback"}

    def test_a_templates_passage_is_to_check_until_it_is_confirmed(self):
        own = {"implementation/way-back": "We supply Dell R660 servers."}
        first = reworded(self.alone(), own)
        (entry,) = template_entries(first)

        second = LoadTemplate(CompanyTemplate(passages=first.document.passages)).apply(self.alone())

        assert entry.doubt is not None
        assert to_check(second) == set(own)
        assert to_check(reworded(second, own)) == set()

    def test_an_english_heading_is_not_printed_in_czech_although_the_generated_ones_are_equal(self):
        ticked = DocumentDetails(outlines=(Outline(profile="hld", order=("monitoring",)),))
        project = reworded(self.alone().evolve(document=ticked), {"monitoring/heading": "Keeping watch"})

        state = states_of(project, "cs")["monitoring/heading"]

        assert (state.passage.generated, state.is_to_check, state.printed_own) == ("Monitoring", True, None)


def test_outdated_figures_are_known_also_where_the_generated_text_has_changed():
    project = noted(reworded(variants(), {"networks/traffic": "The link has room for 20 % growth."}))

    state = states_of(grown(project))["networks/traffic"]

    assert not states_of(project)["networks/traffic"].has_outdated_facts
    assert (state.check_reason, state.has_outdated_facts) == (CheckReason.CHANGED, True)


def test_the_name_of_a_tier_can_become_outdated():
    text = "The Test tier fails over too."
    with_tier = variants().evolve(designs=tuple(tiered(design, (TEST, slice(1))) for design in variants().designs))

    assert flagged(grown(noted(with_scope(text)))) == []
    assert flagged(grown(noted(with_scope(text, with_tier)))) == [text]


@pytest.mark.parametrize(("name", "is_flagged"), [("summary/terms", True), ("scope/covered", False)])
def test_a_sentence_without_a_figure_is_to_check_only_in_the_summary(name, is_flagged):
    project = noted(reworded(variants(), {name: "Nobody has to step in."}))

    state = states_of(grown(project))[name]

    assert not states_of(project)[name].is_to_check
    assert state.is_to_check is is_flagged
