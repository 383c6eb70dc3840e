"""Sizes and times agree with published figures, whose numbered sources are in docs/backup.md.

The calculator's first answer, the working space and the rates are from [3], its other answers from [4], the size
without block cloning from [1], and the restore from [5]. The calculator's four answers were used to fit the formula, so
they do not test it independently. The change and growth in [4] are inferred from its file sizes, and the reduction in
[5] from its times.
"""

import pytest

from designer.infrastructure.backup.plan import BackupLoad
from designer.infrastructure.backup.sizing import retained_gib, working_gib
from designer.model.backup import BackupPolicy

TIB = 1024
GB = 1e9 / 2**30


def published(figure):
    return pytest.approx(figure, rel=0.04)


@pytest.mark.parametrize(
    ("data", "retention", "tib"),
    [
        ((10, 0.03, 10), (30, 12, 1), 26.59),
        ((1, 0.05, 33.1), (14, 0, 0), 1.9),
        ((1, 0.05, 0), (7, 0, 5), 3.6),
        ((13.32, 0.10, 0), (7, 2, 0), 28.3),
    ],
)
def test_a_repository_has_the_size_that_the_vendors_calculator_gave(data, retention, tib):
    used_tib, change_share, growth_percent = data
    days, months, years = retention
    policy = BackupPolicy(retention_days=days, monthly_points=months, yearly_points=years)

    assert BackupLoad(policy, used_tib * TIB, change_share, growth_percent).repository_gib() == published(tib * TIB)


def test_the_working_space_of_ten_tib():
    assert working_gib(BackupPolicy(), 10 * TIB) == published(5.25 * TIB)


def test_without_block_cloning_each_week_has_a_whole_backup():
    assert retained_gib(BackupPolicy(retention_days=30, block_cloning=False), 400, 20) == published(3040)


def test_the_rates_that_fill_a_window_of_eight_hours():
    """The job reads 10.92 MiB/s and writes 5.46. A link is used up to 80 %."""
    load = BackupLoad(BackupPolicy(restore_mb_s=10.92 * 1.048576), 10 * TIB, 0.03)

    assert load.reading_s == published(8 * 3600)
    assert 0.8 * load.copy_need_mbit == published(5.46 * 8.388608)


def test_a_restore_over_a_slow_link():
    """The source uses 60 % of 1 Mbit/s, which is 80 % of 0.75."""
    assert BackupLoad(BackupPolicy(), 0, 0).transfer_s(10 * GB, link_mbit=0.75) == published(18.5 * 3600)
