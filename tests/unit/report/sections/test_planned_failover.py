"""The planned failover of two clusters in the high-level design."""

import pytest

from designer.base.units import duration_text, microseconds
from designer.report.sections.planned_failover import planned_failover_section
from tests.support.estates import estate
from tests.support.evidence import evidence_of


@pytest.mark.slow
def test_one_sentence_and_a_table_give_the_times_of_the_assessment():
    variant = evidence_of(estate("hyper-v-replica", (2, 2), 4)).chosen
    switch = variant.assessment.site_switch
    downtime, total = (duration_text(microseconds(time_s)) for time_s in (switch.downtime_s, switch.total_s))

    opening, table = planned_failover_section(variant, briefly=True).blocks

    assert str(opening.text).endswith(f"{downtime}.")
    assert ". " not in str(opening.text)
    assert [table.rows[-2][1].text, table.rows[-1][1]] == [downtime, total]
    assert downtime != total
