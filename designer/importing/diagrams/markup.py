"""Safe parsing of untrusted XML and HTML labels."""

import re
from html.parser import HTMLParser
from xml.etree.ElementTree import Element, ParseError

from defusedxml.ElementTree import fromstring

from designer.importing.diagrams.limits import refuse_crowded
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents

_MAX_COORDINATE = 1e6
_OUTERMOST = re.compile(r"<(?:\w+:)?(\w+)")
_HEAD = 10_000
_BLOCKS = frozenset({"div", "p", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6"})
_IGNORED_TAGS = frozenset({"style", "script"})


def outermost(contents: Contents) -> str:
    """Return the root tag without parsing the rest; empty if the file is not XML."""
    head = (contents.text or "")[:_HEAD]
    match = _OUTERMOST.search(head) if head.lstrip().startswith("<") else None
    return "" if match is None else match[1]


def parsed(data: bytes | str, name: str) -> Element:
    """Parse XML and strip the namespaces from tags and attributes.

    Raises ``InventoryUnreadable``, citing the file ``name``, if it is malformed, declares entities or has too many
    shapes.
    """
    refuse_crowded(data, name)
    try:
        root: Element = fromstring(data)
    except (ParseError, ValueError, LookupError) as error:
        raise errors.damaged(name) from error
    for element in root.iter():
        element.tag = _local(element.tag)
        if any(key.startswith("{") for key in element.attrib):
            element.attrib = {_local(key): value for key, value in element.attrib.items()}
    return root


def number(text: str | None, default: float = 0.0) -> float:
    """Parse a coordinate; return the default if it is missing, invalid or implausibly large."""
    try:
        value = float(text or default)
    except ValueError:
        return default
    return value if abs(value) < _MAX_COORDINATE else default


def text_of_html(markup: str) -> str:
    """Convert an HTML label to plain text."""
    if "<" not in markup and "&" not in markup:
        return markup
    reader = _LabelReader()
    reader.feed(markup)
    reader.close()
    return "".join(reader.parts)


class _LabelReader(HTMLParser):
    """Collects text, starting a new line for each block element."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.parts: list[str] = []
        self._unread = 0
        self._is_line_over = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: ARG002 - html.parser's
        if tag in _IGNORED_TAGS:
            self._unread += 1
        elif tag == "br":
            self.parts.append("\n")
        self._is_line_over |= tag in _BLOCKS

    def handle_endtag(self, tag: str) -> None:
        if tag in _IGNORED_TAGS and self._unread:
            self._unread -= 1
        self._is_line_over |= tag in _BLOCKS

    def handle_data(self, data: str) -> None:
        if self._unread:
            return
        if self._is_line_over and self.parts and not self.parts[-1].endswith("\n"):
            self.parts.append("\n")
        self._is_line_over = False
        self.parts.append(data)


def _local(tag: str) -> str:
    return tag.rpartition("}")[2]
