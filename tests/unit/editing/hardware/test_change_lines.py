"""A change of size is reported against the size that the variant had."""

import pytest

from designer.editing.hardware.change_lines import hardware_changes
from designer.editing.requirements.table import GROWTH
from designer.planning.generate import generate
from tests.support.open_questions import variant_on


@pytest.mark.slow
def test_a_standby_array_grows_from_the_capacity_that_it_had():
    design = variant_on("hyper-v-replica", (2, 2), vms=100)
    (had_gib,) = {array.planned_gib for array in design.arrays}
    grown = GROWTH.write(design, {"": 100})

    lines = map(str, hardware_changes(grown, generate(grown)))

    assert any(line.startswith(f"Array capacity: {had_gib // 1024}\u00a0TiB →") for line in lines)
