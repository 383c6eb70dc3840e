"""The space that one repository needs, with a full backup every week.

The formula is fitted to published answers of a backup vendor's calculator, none for more than 14 TiB of data. With
block cloning, a further full backup takes only the blocks that have changed. So 1,000 GiB that change by 5 % a day and
reduce by half, kept for 14 days, take one full backup of 500 GiB and 20 increments of 25: 1,000 GiB in all.
"""

from math import ceil, inf

from designer.base.units import GIB_PER_TIB
from designer.model.backup import BackupPolicy

MOST_FITTED_GIB = 14 * GIB_PER_TIB
_INCREMENTS_IN_A_MONTH = 5
_INCREMENTS_IN_A_YEAR = 18
"""The same blocks change again and again, so a cloned monthly or yearly point takes only this many increments."""
_WORKING_SHARES = ((10, 1.05), (20, 0.66), (100, 0.40), (500, 0.25), (inf, 0.10))
"""The share of the data up to each size, in TiB, that is added as working space."""


def retained_gib(policy: BackupPolicy, full_gib: float, increment_gib: float, lock_days: int = 0) -> float:
    """Return the space of all restore points. A week is deleted only once its last point has expired."""
    weeks = ceil(max(policy.retention_days, lock_days) / 7) + 1
    daily_points = 7 * weeks
    # The newest monthly and yearly points are among the shorter-lived ones.
    monthly_points = max(policy.monthly_points - daily_points // 30, 0)
    yearly_points = max(policy.yearly_points - policy.monthly_points // 12, 0)

    if not policy.block_cloning:
        full_backups = weeks + monthly_points + yearly_points
        return full_backups * full_gib + (daily_points - weeks) * increment_gib
    daily_gib = full_gib + (daily_points - 1) * increment_gib
    monthly_gib = monthly_points * min(full_gib, _INCREMENTS_IN_A_MONTH * increment_gib)
    yearly_gib = yearly_points * min(full_gib, _INCREMENTS_IN_A_YEAR * increment_gib)
    return daily_gib + monthly_gib + yearly_gib


def working_gib(policy: BackupPolicy, used_today_gib: float) -> float:
    """Return the room for merging backups. Its share falls in bands."""
    space_gib = 0.0
    counted_gib = 0.0
    for most_tib, share in _WORKING_SHARES:
        in_band_gib = min(used_today_gib, most_tib * GIB_PER_TIB) - counted_gib
        space_gib += share * in_band_gib
        counted_gib += in_band_gib
    return space_gib / policy.reduction
