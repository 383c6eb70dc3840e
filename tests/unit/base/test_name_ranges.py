"""A range of names stands for no name outside the list."""

import pytest

from designer.base.name_ranges import as_ranges


@pytest.mark.parametrize(
    ("names", "printed"),
    [
        ("HV01 HV02 HV04", "HV01 HV02 HV04"),
        ("P8 P9 P10 P12 S13", "P8–P10 P12 S13"),
        ("hv01-dc1 hv02-dc1 hv03-dc1", "hv01-dc1–hv03-dc1"),
        ("r1n1 r1n2 r3n1", "r1n1 r1n2 r3n1"),
        ("ash birch cedar", "ash birch cedar"),
    ],
)
def test_only_consecutively_numbered_names_form_a_range(names, printed):
    assert as_ranges(names.split(), most_named=2, dash="–") == printed.split()
