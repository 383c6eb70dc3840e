"""The chapter list names each chapter as the document heads it."""

import pytest

from designer.base.texts import ENGLISH
from designer.planning.blueprint import Blueprint, build
from designer.report.content import Section, walk
from designer.report.outline import listed_title
from designer.report.profile import Profile
from tests.support.documents import assemble
from tests.support.evidence import evidence_of


@pytest.mark.slow
@pytest.mark.parametrize(("profile", "variants"), [(Profile.HLD, 2), *((profile, 1) for profile in Profile)])
def test_the_listed_titles_are_the_headings(profile, variants):
    evidence = evidence_of(*(build(Blueprint(nodes + 1, 1, vms=1)) for nodes in range(variants)))

    blocks = assemble(evidence, profile, "").blocks

    chapters = [block for block in walk(blocks) if isinstance(block, Section) and block.chapter]
    headings = {chapter.chapter: ENGLISH.render(chapter.title) for chapter in chapters}
    assert ("variants" in headings) is (variants > 1 or profile is not Profile.HLD)
    assert {key: ENGLISH.render(listed_title(evidence.project, profile, key)) for key in headings} == headings
