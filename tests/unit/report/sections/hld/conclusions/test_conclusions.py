"""The chapters of the high-level design open with conclusions that are true of the design."""

import pytest

from designer.assessment.assess import Assessment
from designer.report.chapter import Chapter
from designer.report.sections.hld.conclusions.servers import servers_conclusion
from designer.report.sections.hld.conclusions.storage import storage_conclusion
from tests.support.designs import with_settings
from tests.support.documents import registers_beside
from tests.support.plain_texts import plain, text_of
from tests.support.shipped import gathered
from tests.support.unstretched import replicated, single_site
from tests.support.write_loads import writing
from tests.unit.report.test_stated_facts import SHAPES, loaded


def servers(design):
    return plain(servers_conclusion(Assessment(design)))


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("shape", "failure"), [(SHAPES[0], "the loss of a site"), (SHAPES[2], "the failure of one server")]
)
def test_the_servers_name_the_hardest_case(shape, failure):
    assert servers(loaded(20, 4, shape)).endswith(f"{failure}.")


@pytest.mark.every_case
def test_the_storage_says_how_the_data_is_copied_in_each_architecture():
    designs = loaded(20), replicated(2, 1, vms=4), single_site(2, vms=4)
    mirrored, lagging, alone = (plain(storage_conclusion(Assessment(design))) for design in designs)

    assert "is synchronous" in mirrored
    assert "asynchronously" in lagging
    assert "at one site" in alone


@pytest.mark.every_case
def test_a_mirror_that_the_link_cannot_carry_is_not_said_to_confirm_writes():
    design = with_settings(writing(loaded(20), 500), "requirements", max_link_mbit=100)

    text = plain(storage_conclusion(Assessment(design)))

    assert "cannot work" in text
    assert "confirmed" not in text


@pytest.mark.every_case
def test_tests_are_cited_only_beside_the_test_plan_and_ids_only_if_a_text_refers_to_them():
    evidence = gathered("article")

    assert "T-11" in text_of(registers_beside(evidence, Chapter.TESTS))
    assert "T-11" not in text_of(registers_beside(evidence, Chapter.SUMMARY))
    assert "req-01" not in text_of(registers_beside(evidence, Chapter.SUMMARY, Chapter.TESTS))
