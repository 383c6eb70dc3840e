"""An older high-level design keeps the chapters that it printed without naming them."""

from designer.model.project_data.authoring import Outline, OwnPassage
from designer.model.project_data.register import DocumentDetails
from designer.persistence.migrations.ticked_chapters import with_printed_chapters_ticked
from designer.report.outline import ordered_chapters, printed_chapters
from designer.report.profile import Profile


def printed_of_three(details):
    printed = printed_chapters(with_printed_chapters_ticked(details), Profile.HLD)
    return {"directory", "security", "monitoring"}.intersection(printed)


def test_a_stored_outline_keeps_its_order_and_the_chapters_that_it_did_not_untick():
    outline = Outline(profile="hld", order=("backup", "storage", "summary"), omitted=("security",))
    details = DocumentDetails(outlines=(outline,))

    assert printed_of_three(details) == {"directory", "monitoring"}
    assert ordered_chapters(with_printed_chapters_ticked(details), Profile.HLD) == ordered_chapters(
        details, Profile.HLD
    )


def test_without_an_outline_only_a_reworded_chapter_is_printed():
    reworded = DocumentDetails(passages=(OwnPassage(name="security/conclusion", language="en", text="Ours"),))

    assert printed_of_three(reworded) == {"security"}
    assert printed_of_three(DocumentDetails()) == set()
