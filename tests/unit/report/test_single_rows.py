"""A table of one row as a list of facts or a sentence."""

from copy import replace

from designer.base.texts import ENGLISH, msg
from designer.report.content import Column, Facts, Paragraph, Table, texts_in
from designer.report.single_rows import without_single_rows


def test_one_row_becomes_facts_with_the_caption_and_the_note_but_without_dashes():
    columns = (Column("Link"), Column("Route"), Column("Rate"))
    table = Table("Links", columns, (("LAN", "–", "1 Gbit/s"),), "Assumed.", name="links")

    facts, note = blocks = tuple(without_single_rows((table,)))

    assert (type(facts), facts.name, note.name) == (Facts, "links", "links/note")
    assert list(filter(None, texts_in(blocks))) == ["Links", "Link", "LAN", "Rate", "1 Gbit/s", "Assumed."]


def test_one_cell_becomes_a_sentence_and_two_rows_stay_a_table():
    one, two = (Table("Risks", (Column("Risk"),), (("It rains.",),) * count) for count in (1, 2))

    sentence, table = without_single_rows((one, two))

    assert (type(sentence), ENGLISH.render(sentence.label), sentence.text) == (Paragraph, "Risks.", "It rains.")
    assert table is two


def test_a_table_with_a_sentence_of_its_own_prints_that_and_keeps_the_architects_caption():
    columns = (Column("Guest OS"), Column("VMs"))
    table = Table(msg("Guest operating systems"), columns, (("Linux", "4"),), sentence="All VMs run Linux.")

    generated, reworded = without_single_rows((table, replace(table, caption="Systems")))

    assert (generated.label, generated.text) == ("", "All VMs run Linux.")
    assert (ENGLISH.render(reworded.label), reworded.text) == ("Systems.", "All VMs run Linux.")
