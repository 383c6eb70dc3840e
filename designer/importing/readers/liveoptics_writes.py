"""A VM's write rates from its row in Live Optics' sheet VM Performance.

The sheet cuts its MB/s down to whole numbers, so a VM that writes 400 KB/s shows 0. But “Average KB/sec” has reads and
writes together in a finer unit. The writes are taken to have the same share of that as of the IOPS, as far as the whole
numbers allow: writes that show 1 MB/s lie between 1 and 2.
"""

from designer.importing.parsing.table import InventoryRow

_KIB_PER_MIB = 1024


def write_rates(row: InventoryRow) -> tuple[float | None, float | None]:
    """Return the average and the peak in MiB/s. A zero that nothing confirms is no measurement, and gives None."""
    average = _average_mib_s(row)
    peak = row.amount("Peak Write MB/s")
    if not peak:
        return average, None
    return average, max(peak, average or 0)


def _average_mib_s(row: InventoryRow) -> float | None:
    shown = row.amount("Avg Write MB/s", "Average Write MB/s")
    if shown is None or not shown.is_integer():
        return shown

    total_kib_s = row.amount("Average KB/sec")
    write_iops = row.amount("Avg Write IOPS")
    if not total_kib_s:
        is_idle = total_kib_s == 0 and not write_iops
        return shown if shown or is_idle else None

    # Where the IOPS show nothing, all that the reads leave counts as written.
    total = total_kib_s / _KIB_PER_MIB
    estimate = total
    read_iops = row.amount("Avg Read IOPS")
    if read_iops and write_iops is not None:
        estimate = total * write_iops / (read_iops + write_iops)

    shown_reads = row.amount("Avg Read MB/s", "Average Read MB/s")
    if shown_reads is not None:
        estimate = total - _within_truncated(total - estimate, shown_reads)
    return round(_within_truncated(estimate, shown), 6)


def _within_truncated(estimate: float, shown: float) -> float:
    return min(max(estimate, shown), shown + 1)
