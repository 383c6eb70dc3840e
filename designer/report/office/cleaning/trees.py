"""Edit XML that python-docx or python-pptx has parsed. Names are local ones, since each knows other prefixes."""

from collections.abc import Iterable, Iterator
from typing import Any

Element = Any
"""An lxml element, or an object of python-docx or python-pptx that has no types."""

RELATIONSHIP = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}"
VML = "{urn:schemas-microsoft-com:vml}"


def local_name(name: str) -> str:
    """Return the name of an element or attribute without its namespace."""
    return name.rpartition("}")[2]


def named(root: Element, *names: str) -> list[Element]:
    """Return the elements in the tree that have one of these names, in any namespace."""
    return list(root.iter(*(f"{{*}}{name}" for name in names)))


def enclosing(element: Element, *names: str) -> Element | None:
    """Return the nearest ancestor with one of these names."""
    return next(element.iterancestors(*(f"{{*}}{name}" for name in names)), None)


def references(root: Element) -> Iterator[tuple[Element, str, str]]:
    """Yield each reference to a relationship: its element, its attribute and the relationship's id."""
    path = f".//@*[namespace-uri() = '{RELATIONSHIP[1:-1]}' or local-name() = 'relid']"
    for key in filter(None, root.xpath(path)):  # SmartArt has empty ones
        yield key.getparent(), key.attrname, str(key)


def remove(unwanted: Iterable[Element]) -> None:
    """Remove the elements, unless they are roots or were removed before."""
    for element in list(unwanted):
        if (parent := element.getparent()) is not None:
            parent.remove(element)


def replace(element: Element, others: Iterable[Element]) -> None:
    """Put the others, which may be its own children, in the element's place."""
    for other in list(others):
        element.addprevious(other)
    remove([element])


def remove_older_copies(element: Element) -> None:
    """Remove the copies for older readers that Office keeps of the shapes around the element."""
    for alternatives in list(element.iterancestors("{*}AlternateContent")):
        remove(alternatives.findall("{*}Fallback"))
