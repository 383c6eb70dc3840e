"""Copy an immutable value with some fields changed: ``replace(Size(3, 1), height=2)``.

A value that exists only in memory is a frozen ``msgspec.Struct``. It is a frozen dataclass instead if it has a
``cached_property``, or a field that equality ignores. Callers need not know which.
"""

import dataclasses
from typing import TYPE_CHECKING

from msgspec import Struct, structs

__all__ = ["replace"]

if TYPE_CHECKING:
    from dataclasses import replace  # noqa: TID251 - only for this one do type checkers check the fields
else:

    def replace(value: object, /, **changes: object) -> object:
        """WORKAROUND(``copy.replace`` does this, from Python 3.13)."""
        if isinstance(value, Struct):
            return structs.replace(value, **changes)
        return dataclasses.replace(value, **changes)  # noqa: TID251 - the one caller
