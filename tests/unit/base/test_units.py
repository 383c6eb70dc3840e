"""Integer quantities, conversions with their rounding, and their text in both languages."""

import pytest

from designer.assets.translations import translator
from designer.base import units
from designer.base.texts import ENGLISH


@pytest.mark.parametrize(
    ("value", "expected"),
    [(0, 0), (1, 1_000_000), (0.000_000_4, 0), (0.000_000_5, 1), (-1.5, -1_500_000), (36.6, 36_600_000)],
)
def test_seconds_become_whole_microseconds(value, expected):
    assert units.microseconds(value) == expected


def test_microseconds_become_seconds():
    assert units.seconds(51_700_000) == 51.7


def test_a_line_of_one_gigabit_moves_119_mib_a_second():
    # 10^9 bits / 8 / 2^20 = 119.209...
    assert units.mib_per_second(1000) == pytest.approx(119.2093, abs=1e-4)
    assert units.mib_per_second(1000, 0.94) == pytest.approx(112.0567, abs=1e-4)


@pytest.mark.parametrize(
    ("message", "english", "czech"),
    [
        (units.memory_text(512), "512\u00a0MiB", "512\u00a0MiB"),
        (units.memory_text(1024), "1\u00a0GiB", "1\u00a0GiB"),
        (units.memory_text(1536), "1.5\u00a0GiB", "1,5\u00a0GiB"),
        (units.memory_text(-2048), "-2\u00a0GiB", "-2\u00a0GiB"),
        (units.seconds_text(8.84), "8.8\u00a0s", "8,8\u00a0s"),
        (units.seconds_text(12, 0), "12\u00a0s", "12\u00a0s"),
        (units.milliseconds_text(1500), "1.5\u00a0ms", "1,5\u00a0ms"),
        (units.milliseconds_text(1234), "1.23\u00a0ms", "1,23\u00a0ms"),
        (units.rate_text(100), "100\u00a0Mbit/s", "100\u00a0Mbit/s"),
        (units.rate_text(2500), "2.5\u00a0Gbit/s", "2,5\u00a0Gbit/s"),
        (units.percent_text(83), "83\u00a0%", "83\u00a0%"),
        (units.percent_text(99.99, 2), "99.99\u00a0%", "99,99\u00a0%"),
    ],
)
def test_quantities_are_shown_with_their_unit(message, english, czech):
    assert ENGLISH.render(message) == english
    assert translator("cs").render(message) == czech


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("memory_mib", 512, "512\u00a0MiB"),
        ("memory_mib", 1 << 40, "1\u00a0EiB"),
        ("size_gib", 3 << 10, "3\u00a0TiB"),
        ("memory_mib", 1025, "1,025\u00a0MiB"),
        ("save_rate_mib_s", 1_000_000, "1,000,000\u00a0MiB/s"),
        ("rate_mbit", 10_000_000, "10,000\u00a0Gbit/s"),
        ("rtt_us", 10_000_000, "10\u00a0s"),
        ("retry_period_ms", 0xFFFF_FFFF, "4,294,967,295\u00a0ms"),
        ("stale_s", 31_536_000, "365\u00a0d"),
        ("distance_km", 40_000, "40,000\u00a0km"),
        ("buffer_percent", 0, "0\u00a0%"),
    ],
)
def test_a_limit_is_shown_in_the_unit_of_its_field(name, value, expected):
    assert str(units.with_unit(name, value)) == expected


@pytest.mark.parametrize("name", ["votes", "paths", "vcpus", "weight", "x"])
def test_counts_have_no_unit(name):
    assert units.with_unit(name, 7) == 7


@pytest.mark.parametrize(
    ("time_us", "expected"),
    [
        (0, "0\u00a0s"),
        (300_000, "300\u00a0ms"),
        (8_810_000, "8.8\u00a0s"),
        (999_000, "1\u00a0s"),
        (37_500_000, "38\u00a0s"),
        (59_700_000, "1\u00a0min"),
        (75_000_000, "1.3\u00a0min"),
        (102_000_000, "1.7\u00a0min"),
        (5_990_000_000, "1.7\u00a0h"),
        (206_000_000, "3.4\u00a0min"),
        (3_686_000_000, "61\u00a0min"),
        (55_376_983_569, "15\u00a0h"),
    ],
)
def test_durations(time_us: int, expected: str) -> None:
    assert ENGLISH.render(units.duration_text(time_us)) == expected


@pytest.mark.parametrize(
    ("time_s", "expected"),
    [(0, "0 s"), (0.125, "125 ms"), (1.25, "1.25 s"), (255, "255 s"), (6300, "105 min"), (7200, "2 h")],
)
def test_settings_and_targets_are_not_rounded(time_s: float, expected: str) -> None:
    assert str(units.exact_duration_text(units.microseconds(time_s))) == expected.replace(" ", "\u00a0")
