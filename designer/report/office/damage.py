"""Distinguish a damaged Word or PowerPoint template from a bug of ours.

Only ``DamagedTemplateError`` is reported as damage. A reader raises it where it checks a value, and
``library_parsing`` where a library fails. Any other exception is a bug, and reaches the crash notice.
"""

import zipfile
import zlib
from collections.abc import Iterator
from contextlib import contextmanager

_LIBRARY_ERRORS = (
    *(zipfile.BadZipFile, zlib.error, EOFError, OSError, RuntimeError),  # the archive
    *(SyntaxError, LookupError, ValueError, ArithmeticError, TypeError, AttributeError),  # its parts
)
_LARGEST_NUMBER = 27_273_042_329_600
"""The bound of a coordinate, which is the widest number in DrawingML."""


class DamagedTemplateError(Exception):
    """A part, element or value of a template is missing or invalid. The format's reader words it for the user."""


@contextmanager
def library_parsing(*own_errors: type[Exception]) -> Iterator[None]:
    """Turn a library's exception in the ``with`` block into ``DamagedTemplateError``.

    ``own_errors`` are that library's own exception classes. Put no code of ours in the block, or its bugs would be
    reported as damage.
    """
    errors: tuple[type[Exception], ...] = (*_LIBRARY_ERRORS, *own_errors)
    try:
        yield
    except errors as error:
        raise DamagedTemplateError from error


def whole_number(value: str | int | None) -> int:
    """Return an attribute's value as a number. Raises ``DamagedTemplateError`` if it is missing or no such number."""
    try:
        number = int("" if value is None else value)
    except ValueError as error:
        raise DamagedTemplateError(value) from error
    if abs(number) > _LARGEST_NUMBER:
        raise DamagedTemplateError(value)
    return number
