"""Split the drawing instructions of a page or form into operations, by chapters 7.2 and 8.9.7 of ISO 32000-1."""

import re
from collections.abc import Iterator

from designer.base.record import record

_REGULAR = rb"[^\s\0/\[\]()<>{}%]"
_NAME = re.compile(rb"/%b+" % _REGULAR)
_ESCAPE = re.compile(rb"#([0-9A-Fa-f]{2})")
_TOKEN = re.compile(rb"%%[^\r\n]*|<<|<[^<>]*>|/%b*|[(\[]|%b+" % (_REGULAR, _REGULAR))
_OPERATOR = re.compile(rb"""(?!true|false|null|BI)[A-Za-z'"]""")
_STRING_DELIMITER = re.compile(rb"\\.|[()]", re.DOTALL)
_END_OF_IMAGE = re.compile(rb"[\s\0>]EI(?=\s[\s -~]{10}|(?:\s[\s -~]*)?\Z)")
"""Finds the ``EI`` that ends an inline image. Its data may hold these letters too, but hardly before readable text."""


@record
class Operation:
    """An operator with its operands, such as ``(Hello) Tj``, which is between ``start`` and ``end``."""

    operator: bytes
    operands: tuple[bytes, ...]
    """The first token of each operand; a string is only its opening parenthesis."""
    start: int
    end: int


def operations(instructions: bytes) -> Iterator[Operation]:
    """Yield the operations in order. An inline image, from ``BI`` to ``EI``, is one with the operator ``ID``."""
    start = position = 0
    operands: list[bytes] = []
    while token := _TOKEN.search(instructions, position):
        text, position = token[0], token.end()
        if text == b"(":
            position = _end_of_string(instructions, position)
        elif text == b"ID":
            end = _END_OF_IMAGE.search(instructions, position)
            position = end.end() if end else len(instructions)
        if _OPERATOR.match(text):
            yield Operation(text, tuple(operands), start, position)
            start, operands = position, []
        elif not text.startswith(b"%"):
            operands.append(text)


def names_in(instructions: bytes) -> set[bytes]:
    """Return everything in the instructions that looks like a PDF name, such as ``/F1``, with its escapes decoded."""
    return {unescaped(name) for name in set(_NAME.findall(instructions))}


def unescaped(name: bytes) -> bytes:
    return _ESCAPE.sub(lambda escape: bytes.fromhex(escape[1].decode()), name)


def _end_of_string(instructions: bytes, start: int) -> int:
    """Return the position after a string, which may hold pairs of parentheses."""
    depth = 1
    for delimiter in _STRING_DELIMITER.finditer(instructions, start):
        if delimiter[0] == b"(":
            depth += 1
        elif delimiter[0] == b")":
            depth -= 1
        if depth == 0:
            return delimiter.end()
    return len(instructions)
