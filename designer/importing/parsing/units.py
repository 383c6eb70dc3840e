"""Infer the one unit of a column whose heading and cells name none."""

from collections.abc import Sequence
from statistics import median_low

from designer.importing.parsing.table import number

LEAST_MIB_PER_VCPU = 128
_VM_MIB_FROM, _HOST_MIB_FROM = 2048, 16_384
_FEW = 0.1


def bare_size(cell: object, *, decimal_comma: bool = False) -> float | None:
    """Read a positive number without a unit; “8.192” is a size in MiB rather than a fraction of a GiB."""
    grouped = number(cell, whole=True)
    size = grouped if grouped and not grouped % 512 else number(cell, decimal_comma=decimal_comma)
    return size if size is not None and size > 0 else None


def memory_unit(values: Sequence[float], *, of_hosts: bool = False) -> str:
    """Return the unit in which the positive values are the most plausible memory sizes."""
    if not values:
        return "gib"
    middle = median_low(values)
    if middle >= 1 << (32 if of_hosts else 27):
        return "bytes"
    if middle >= 1 << (24 if of_hosts else 21):
        return "kib"
    if of_hosts:
        return "mib" if middle >= _HOST_MIB_FROM / 2 else "gib"
    return "mib" if max(values) >= _VM_MIB_FROM or (min(values) >= 128 and middle >= 512) else "gib"


def mixes_units(values: Sequence[float], *, of_hosts: bool = False) -> bool:
    """Return whether some memory sizes make sense only in MiB, and more than a few only in GiB."""
    mib_from = _HOST_MIB_FROM if of_hosts else _VM_MIB_FROM
    small = sum(value <= mib_from / (8 if of_hosts else 32) for value in values)
    return small > _FEW * len(values) and max(values) >= mib_from


def bound_unit(values: Sequence[float], startup_unit: str) -> str:
    """Return the unit of a minimum, maximum or demand. Beside a startup memory in MiB, 128 is not 128 GiB."""
    if startup_unit == "bytes" and max(values, default=0) >= 1 << 22:
        return startup_unit
    follows = startup_unit in {"mb", "mib", "gb", "gib"} and max(values, default=0) < _VM_MIB_FROM
    return startup_unit if follows else memory_unit(values)


def disk_unit(values: Sequence[float]) -> str:
    """Return the unit in which the positive values are the most plausible disk sizes."""
    middle = median_low(values) if values else 0
    if middle >= 1 << 28:
        return "bytes"
    return "mib" if middle >= 16_384 or (middle > 8192 and not any(value % 1024 for value in values)) else "gib"
